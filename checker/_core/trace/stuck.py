"""Decides whether a state is *stuck*: whether no benign run from it recovers. A run is *benign* if it has no faults.

Recovery is a list of *milestones*, and a state's *height* is the number of them that it has reached in order. The
evaluator tries every benign run. This check is trusted, unlike the heuristics that suggest stuck states.

`Recoverability` has two *clauses*: in one every broker restarts, and in the other stopped brokers stay down. Each lists
its milestones, and its benign steps with the condition under which each counts. It demands recovery only from a state
that `qualifies`, such as one with enough running brokers. Where `at_bound` holds, a bound alone may disable a step.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Container, Iterable, Iterator
from functools import cache, lru_cache
from heapq import heappop, heappush
from operator import itemgetter
from typing import Final, NamedTuple

from tidegauge.checker._base.limits import want_time
from tidegauge.model.errors import UndecidedTraceError
from tidegauge.model.language._internal.recovery import Clause, Recovery
from tidegauge.model.language.evaluate import apply, evaluate
from tidegauge.model.language.expr import TRUE, Expr, Op, cells_read
from tidegauge.model.language.protocol import Protocol, State, Step

#: The most states that are examined to confirm that one is stuck. With more, the trace is undecided.
MOST_STATES: Final = 30_000


def conjuncts(condition: Expr) -> tuple[Expr, ...]:
    """The parts of a conjunction. `TRUE` has none, and any other condition is its own only part."""
    if condition.op is Op.AND:
        return condition.args
    if condition is TRUE:
        return ()
    return (condition,)


def _remembering(expr: Expr) -> Callable[[State], int]:
    """A function that evaluates the expression in a state, once for each combination of the cells that it reads."""
    read = itemgetter(*cells_read(expr) or (0,))  # `itemgetter` needs at least one index
    known = dict[object, int]()

    def value(state: State) -> int:
        key = read(state)
        result = known.get(key)
        if result is None:
            result = known[key] = evaluate(expr, state)
        return result

    return value


class Runs:
    """The benign runs under one clause of `Recoverability`."""

    def __init__(self, protocol: Protocol, clause: Clause) -> None:
        self.protocol = protocol
        self.clause = clause
        #: `value(expr)(state)` evaluates an expression, and remembers the result.
        self.value = cache(_remembering)
        #: Each benign step, the test of whether it counts, and each condition of its guard with its test.
        self._guards = [
            (step, self.value(is_benign), [(part, self.value(part)) for part in conjuncts(step.enabled)])
            for step, is_benign in clause.benign
        ]

    def height(self, state: State) -> int:
        """How many milestones hold before the first that does not."""
        milestones = self.clause.milestones
        return next((at for at, each in enumerate(milestones) if not self.value(each.expr)(state)), len(milestones))

    def enabled(self, state: State, waived: Container[Expr] = ()) -> Iterator[Step]:
        """Yield the benign steps that are enabled in the state, ignoring the `waived` conditions of their guards."""
        for step, is_benign, parts in self._guards:
            for part, holds in parts:
                if not holds(state) and part not in waived:
                    break
            else:
                if is_benign(state):
                    yield step

    def after(self, step: Step, state: State) -> State:
        """The state after a step, whether or not it is enabled. Like `apply`, but with remembered values."""
        after = list(state)
        for update in step.updates:
            after[update.cell] = value = self.value(update.value)(state)
            if value != state[update.cell] and value not in self.protocol.cells[update.cell].domain.codes():
                return apply(self.protocol, step, state)  # which raises the model error
        return tuple(after)

    def reach(
        self, starts: Iterable[State], known: Collection[State] = (), waived: Container[Expr] = ()
    ) -> Iterator[tuple[State, int]]:
        """Yield each reachable state that is not `known`, with its height. Higher states are expanded first."""
        # A heap, ordered by falling height and then by the order in which states were found.
        queue = sorted((-self.height(each), 0, each) for each in starts if each not in known)
        seen = {*known, *(each for *_, each in queue)}
        while queue:
            want_time()
            negated_height, _, state = heappop(queue)
            yield state, -negated_height
            for step in self.enabled(state, waived):
                successor = self.after(step, state)
                if successor not in seen:
                    seen.add(successor)
                    heappush(queue, (-self.height(successor), len(seen), successor))

    def trap(self, start: State, known: Collection[State] = ()) -> dict[State, int] | None:
        """The heights of all states that benign runs reach from `start`, or None if one of them has recovered.

        The `known` states are stuck, and are left out. Raises `UndecidedTraceError` if there are too many others, or if
        a bound may be what prevents recovery.
        """
        heights: dict[State, int] = {}
        for state, height in self.reach([start], known):
            if height == len(self.clause.milestones):
                return None
            heights[state] = height
            if len(heights) > MOST_STATES:
                raise UndecidedTraceError(f"more than {MOST_STATES:,} states follow the trace, so it may not be stuck")
        if any(map(self.value(self.clause.at_bound), heights)):
            raise UndecidedTraceError("a bound stops the recovery after the trace, so it may not be stuck")
        return heights


class Stall(NamedTuple):
    """A set of states that benign steps cannot leave, and in which none has recovered. Each has its height."""

    runs: Runs
    states: dict[State, int]


@lru_cache(maxsize=4)
def _known(_: Clause) -> dict[State, Stall | None]:
    """The cache of `stall_at` for one clause. A report asks about the same state many times."""
    return {}


def stall_at(protocol: Protocol, recovery: Recovery, state: State) -> Stall | None:
    """The stall that begins in this state, under the first clause that it violates. None if the state is not stuck.

    Raises `UndecidedTraceError` and `ModelFault`.
    """
    undecided = None
    for clause in (each for each in recovery.clauses if evaluate(each.qualifies, state)):
        known = _known(clause)
        if state not in known:
            try:
                runs = Runs(protocol, clause)
                trap = runs.trap(state)
                known[state] = Stall(runs, trap) if trap else None
            except UndecidedTraceError as error:
                undecided = error
        if stall := known.get(state):
            return stall
    if undecided:
        raise undecided
    return None
