"""Finds the turning point of a counterexample: the step after which the violation is unavoidable.

`frames.py` highlights that step if it knows no better explanation. The violation is avoidable from a state if some
continuation ends, or loops, without ever violating the invariant. If the search for such a continuation is too large,
the result is only the last step that changed a value in the failing condition, and is labelled as that.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from tidegauge.checker.core.trace import Trace
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import evaluate, successors
from tidegauge.model.language.protocol import State
from tidegauge.model.language.show import show_state
from tidegauge.model.language.staging.step_invariants import StepInvariant

#: How many states may be examined, for all states of the trace together, so that a trace prints quickly.
MOST_STATES: Final = 20_000


@dataclass(frozen=True, slots=True)
class TurningPoint:
    """`step` counts from 1; `is_computed` says whether it is known that the violation could be avoided until then, and
    no longer after it."""

    step: int
    is_computed: bool


def turning_point(trace: Trace, most_states: int = MOST_STATES) -> TurningPoint | None:
    """The turning point, or none if there is no step to name: the initial state violates the invariant, the violation
    was never avoidable, or nothing that the failing part reads ever changed."""
    # A liveness property (`is_about_runs`) is violated by a whole run, so there is no bad state to avoid.
    if not trace.is_counterexample or not trace.steps or trace.is_about_runs:
        return None
    if isinstance(trace.predicate, StepInvariant):  # the last step is the violation itself
        return None
    try:
        turning_step = _search_turning_step(trace, most_states)
    except (_StateLimitReached, ModelFault):  # a model error off the trace is irrelevant here
        changing_step = _find_last_change(trace)
        return TurningPoint(changing_step, False) if changing_step else None
    return TurningPoint(turning_step, True) if turning_step else None


def turning_text(turning: TurningPoint, trace: Trace) -> str:
    """The turning point of the trace, and how it was determined."""
    name = trace.predicate.name
    if not turning.is_computed:
        return f"Step {turning.step} is the last to change a value in the failing condition."
    return f"Turning point: after step {turning.step}, every continuation within the bounds violates {name}."


class _StateLimitReached(Exception):
    """More states than may be looked at."""


def _search_turning_step(trace: Trace, most_states: int) -> int:
    """The first step after which the violation is unavoidable, or 0 if it always was. Searches from the end: what is
    unavoidable after one step is unavoidable after the next."""
    search = _EscapeSearch(trace, most_states)
    for number in range(len(trace.steps) - 1, -1, -1):
        if search.has_way_out(trace.states[number]):
            return number + 1
    return 0


class _EscapeSearch:
    """Depth-first, since most continuations that avoid the violation are short. States from which it is unavoidable are
    remembered between calls."""

    def __init__(self, trace: Trace, most_states: int) -> None:
        self._protocol = trace.protocol
        self._invariant = trace.predicate.expr
        self._doomed_states: set[State] = set()
        self._states_left = most_states

    def has_way_out(self, start: State) -> bool:
        """Whether some continuation of `start` never violates the invariant. Raises `_StateLimitReached`."""
        if self._is_doomed(start):
            return False
        path: list[tuple[State, Iterator[State]]] = [self._expand_state(start)]
        on_path = {start}
        while path:
            state, untried_successors = path[-1]
            after = next((successor for successor in untried_successors if not self._is_doomed(successor)), None)
            if after is None:
                self._doomed_states.add(state)
                on_path.discard(state)
                path.pop()
            elif after in on_path or not self._can_go_on(after):
                # The run can loop forever or ends here, and has not violated the invariant.
                return True
            else:
                on_path.add(after)
                path.append(self._expand_state(after))
        return False

    def _is_doomed(self, state: State) -> bool:
        return state in self._doomed_states or not evaluate(self._invariant, state)

    def _expand_state(self, state: State) -> tuple[State, Iterator[State]]:
        if not self._states_left:
            raise _StateLimitReached
        self._states_left -= 1
        return state, self._generate_successors(state)

    def _can_go_on(self, state: State) -> bool:
        return next(self._generate_successors(state), None) is not None

    def _generate_successors(self, state: State) -> Iterator[State]:
        """The successors of a state. A step that changes nothing is left out: it does not avoid the violation."""
        return (after for _, after in successors(self._protocol, state) if after != state)


def _find_last_change(trace: Trace) -> int:
    """The last step that changed a value the failing part looks at; 0 if none did."""
    # The readings are the variables that the failing part of the invariant reads.
    paths = {reading.path for reading in trace.reason().readings}
    values_by_state = [
        [value for path, value in show_state(trace.protocol, state) if path in paths] for state in trace.states
    ]
    return max(
        (number for number in range(1, len(values_by_state)) if values_by_state[number] != values_by_state[number - 1]),
        default=0,
    )
