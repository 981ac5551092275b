"""Checks a protocol for any number of leader epochs or crashes, although a search can visit only finitely many states.

The search runs at small bounds, called the window, and reuses numbers. With a window of three epochs, a state that
mentions only epochs 0 and 2 is stored with 0 and 1, which frees 2 for the next election. If the window never fills, the
search has covered any number of elections.

`_decide/methods/searches.py` calls `unbounded_search`, which has three stages. A short ordinary search, the probe,
finds the easy witnesses (states that the spec wants to be reachable), which are then settled. A solver proves that
renumbering and the other shortcuts, together called reductions, change no behaviour. Then the main search runs. Its
paths have reused numbers, so `WindowSearch` turns them back into real runs, with epochs 0, 1, 2, 3 and so on.

Any bug that the search reports is real. But the search counts as complete only if all of these hold:

1. The spec has no custom code, and no queries (conditions that the user asks to reach, or never to reach). A test such
   as `epoch < 7` there may always be true in the window, so no proof would notice that it depends on the numbers.
2. The renumbering is proved. `reduced.budgets` then has an entry for each bound whose numbers are reused.
3. It is also proved in a wider window; see `_is_proved_beyond_window`.
4. The window never fills. The reduced protocol has an extra last invariant that says so.

Time and memory limits arrive as a subclass of `KeyboardInterrupt`, which `reason_of` tells from Ctrl-C.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import product
from typing import TYPE_CHECKING, Final

from tidegauge.checker._base.limits import LimitReached, reason_of
from tidegauge.checker._base.notes import warn_cannot_hold
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.prove.certificate import SymmetryCertificate
from tidegauge.checker._core.prove.reductions.stage import Reduced
from tidegauge.checker._core.reduced.probe import interruption_of, probe, settled_by
from tidegauge.checker._core.reduced.resumed import reduced_as_begun
from tidegauge.checker._core.reduced.search import PROVING, ReducedSearch, may_reduce, search_reduced
from tidegauge.checker._core.reduced.suggest_proof import proof_advice
from tidegauge.checker._core.results.exercise import with_situations
from tidegauge.checker._core.search import symmetry_report
from tidegauge.checker._core.trace import Trace, replay
from tidegauge.checker._core.trace.completion import completed
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.checker.spec.unbounded import proof_window
from tidegauge.model.errors import InternalError, UsageError
from tidegauge.model.language.evaluate import apply, enabled, evaluate, successors
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step

if TYPE_CHECKING:
    from tidegauge.checker._core.explore.cluster.proxy import ClusterProxy

#: The limits on states for the probe, and for the bounded search that runs if the recycling is not proved.
_PROBE_STATES: Final = 100_000
_UNPROVED_STATES: Final = 20_000_000


def unbounded_search(
    spec: Spec,
    protocol: Protocol,
    symmetry: SymmetryCertificate | None,
    options: Options,
    clock: Clock,
    cluster: ClusterProxy | None,
) -> ReducedSearch:
    """Search `protocol`, which is the spec's window, for any value of the unbounded bounds.

    Raise `UsageError` if the options or properties need an unreduced search.
    """
    if not may_reduce(protocol, options):
        raise UsageError(
            "an unbounded search needs reductions, and checks only invariants and witnesses",
            instead="Give a number, or leave out liveness properties, --coverage, --no-reductions and symmetry options",
        )
    incomplete_reason = None  # set if it is known in advance that the search cannot be complete
    if spec.code or spec.queries:  # condition 1
        incomplete_reason = _warn_incomplete(Stopped.CUSTOM_CODE, spec, clock)
    probe_traces = _run_probe(protocol, symmetry, options, clock)
    settled = _select_witness_traces(spec, probe_traces)
    # The wider proof follows the search if a bug is likely, or if it could use up a limit before one is found.
    is_limited = clock.deadline is not None or options.memory_limit is not None
    should_defer_proof = (
        options.fail_fast or is_limited or any(name in probe_traces for name in protocol.invariant_names)
    )
    try:
        with clock.phase(PROVING):
            # Prove the reductions. A resumed search must use those with which it began.
            reduced = reduced_as_begun(protocol, symmetry, options, settled, spec.unbounded)
        prove_wider_window = partial(_is_proved_beyond_window, spec, reduced, settled, options, clock)
        if not incomplete_reason:  # conditions 2 and 3
            is_proved_so_far = bool(reduced.budgets)
            if is_proved_so_far and not should_defer_proof:
                is_proved_so_far = prove_wider_window()
            if not is_proved_so_far:
                incomplete_reason = _warn_incomplete(Stopped.UNPROVED, spec, clock)
    except KeyboardInterrupt as interruption:
        raise LimitReached(reason_of(interruption), PROVING) from interruption
    if not reduced.budgets:
        options = replace(options, max_states=options.max_states or _UNPROVED_STATES)
    search = search_reduced(protocol, reduced, options, clock, cluster)
    # A stop reason of None would claim that the search is complete, so replace it if a condition fails.
    window_invariant = len(reduced.protocol.invariants) - 1
    stop_reason = search.exploration.stopped
    if not reduced.budgets:
        stop_reason = Stopped.UNPROVED if stop_reason in (None, Stopped.MAX_STATES) else stop_reason
    elif search.exploration.first[window_invariant] is not None:  # some state violates it
        stop_reason = Stopped.WINDOW_FULL
    elif stop_reason is None:
        try:
            if incomplete_reason:
                stop_reason = incomplete_reason
            elif should_defer_proof and not prove_wider_window():
                stop_reason = Stopped.UNPROVED
        except KeyboardInterrupt as interruption:
            stop_reason = reason_of(interruption)
    exploration = replace(search.exploration, stopped=stop_reason)
    return WindowSearch(protocol, search.packing, exploration, search.packed_representative, reduced, settled, spec)


def settled_witnesses(
    spec: Spec, protocol: Protocol, symmetry: SymmetryCertificate | None, options: Options, clock: Clock
) -> Mapping[str, Trace]:
    """Return traces to the witnesses that a short unreduced search of the window reaches."""
    return _select_witness_traces(spec, _run_probe(protocol, symmetry, options, clock))


def _run_probe(
    protocol: Protocol, symmetry: SymmetryCertificate | None, options: Options, clock: Clock
) -> Mapping[str, Trace]:
    """Return the traces that a short unreduced search finds, by name. Raise `LimitReached` if it is interrupted."""
    probe_result = probe(protocol, symmetry, replace(options, reduce_above=_PROBE_STATES, fail_fast=False), clock)
    if stop_reason := interruption_of(probe_result):
        raise LimitReached(stop_reason, "searching")
    return settled_by(probe_result)


def _select_witness_traces(spec: Spec, probe_traces: Mapping[str, Trace]) -> Mapping[str, Trace]:
    """Return the traces to the witnesses that only have to be reachable somehow.

    The user sees the traces to violations and to queries (`spec.sought`). Those are left to the main search, which has
    more epochs and so may find shorter ones.
    """
    return {name: trace for name, trace in probe_traces.items() if trace.is_of_witness and name not in spec.sought}


def _is_proved_beyond_window(
    spec: Spec, reduced: Reduced, settled: Mapping[str, Trace], options: Options, clock: Clock
) -> bool:
    """Return whether the same reductions and symmetry can be proved in a wider window.

    The window fits the stored states, in which values that nothing will read are reset. In a real run, each broker may
    still hold old epochs in such variables. The proof must cover those states too, so it gets extra epochs per broker.
    """
    if "epochs" not in spec.unbounded:
        return True
    try:
        with clock.phase("staging"):
            # `with_situations` adds the witnesses that show whether the invariants were put to the test.
            wide_protocol = with_situations(spec._resized(proof_window(spec.protocol_source)).protocol())
    except UsageError:  # its states are too large
        return False
    report = symmetry_report(wide_protocol, options, clock)
    with clock.phase(PROVING):
        symmetry = report.certificate if report else None
        wide_reduced = reduced_as_begun(wide_protocol, symmetry, options, settled, spec.unbounded)
    # A certificate lists what was proved. Its `group` has the permutations of replicas that the search treats as equal.
    used_reductions = [reduction for reduction in reduced.certificate.results if reduction.is_used]
    wide_reductions = [reduction for reduction in wide_reduced.certificate.results if reduction.is_used]
    return used_reductions == wide_reductions and reduced.certificate.group == wide_reduced.certificate.group


def _warn_incomplete(incomplete_reason: Stopped, spec: Spec, clock: Clock) -> Stopped:
    """Warn that this search cannot be complete, and return the reason."""
    impossible = "end in `holds`" if spec.invariants else "show that a state is unreachable"
    message = f"{spec.name}: this search can find a trace but cannot {impossible}: {incomplete_reason.text}."
    warn_cannot_hold(clock.observer, f"{message} {proof_advice(spec, spec.invariants)}".rstrip())
    return incomplete_reason


@dataclass(frozen=True, slots=True)
class WindowSearch(ReducedSearch):
    """An unbounded search. Each trace is replayed on the unreduced protocol, with the epochs and crashes it needs."""

    spec: Spec

    def _trace_at(self, predicate: Predicate, index: int) -> Trace | None:
        """Return the trace to a stored state, at bounds that fit it.

        Return None for a violation that exists only because of the window's size. Such a search is never complete.
        """
        # The stored path has each state as packed words, with the step that led to it.
        start, steps, units_used = self._follow_stored_path(
            [self.packing.unpack(words) for words, _ in self.exploration.path(index)]
        )
        # If condition 1 or 2 fails, the window's size may matter, so the run must also exist at bounds above it.
        if not self.reduced.budgets or self.spec.code or self.spec.queries:
            window = self.spec.all_bounds()
            larger_bounds = {name: max(window[name], units_used.get(name, 0)) + 1 for name in self.spec.unbounded}
            return self._replay_at_bounds(predicate.name, start, steps, larger_bounds)
        for spare in (0, 1):  # some invariants apply only while another election is possible
            bounds = {name: max(1, units + spare) for name, units in units_used.items()}
            if trace := self._replay_at_bounds(predicate.name, start, steps, bounds):
                return trace
        raise InternalError(f"the unbounded search meets {predicate.name}, and the evaluator finds no such run")

    def _replay_at_bounds(
        self, name: str, start: int, steps: Sequence[Step], bounds: Mapping[str, int]
    ) -> Trace | None:
        """Replay the steps at these bounds, and return the trace if it violates or reaches the predicate `name`.

        The stored steps have renumbered arguments, such as epochs, so every value is tried for those.
        """
        with sized_for_proofs():  # allows larger states, since a replay does not pack them
            protocol = with_situations(self.spec._resized(bounds).protocol())
        initial_state = protocol.initial[start]
        renumbered_parameters = {budget.parameter for budget in self.reduced.budgets}
        for goal in (*protocol.invariants, *protocol.witnesses):
            if goal.name != name:
                continue
            for run in _iter_matching_runs(protocol, initial_state, steps, renumbered_parameters):
                # For an invariant of steps, the search stops just before the violating step, which `completed` adds.
                trace = completed(replay(protocol, goal, initial_state, run))
                # An invariant must be false at the end, and a witness true.
                if trace.is_counterexample != trace.is_of_witness:
                    return replace(trace, bounds=tuple(bounds.items()))
        return None

    def _follow_stored_path(self, path: Sequence[State]) -> tuple[int, list[Step], dict[str, int]]:
        """Follow a stored path without permuting the replicas.

        Return the index of its initial state, its steps, and how much of each bound it uses.
        """
        protocol = self.reduced.protocol
        budgets = self.reduced.budgets
        # `representative` gives the form in which the search stores a state. `left.high` is the whole of a bound.
        start = [self.representative(initial_state) for initial_state in protocol.initial].index(path[0])
        state = protocol.initial[start]
        steps = []
        units_used = {budget.bound: budget.left.high - evaluate(budget.left, state) for budget in budgets}
        for stored_state in path[1:]:
            # Reset dead values and renumber the epochs, as the search did before it stored the state.
            for rewrite in protocol.rewrites:
                if enabled(rewrite, state):
                    state = apply(protocol, rewrite, state)
            transition = next(
                (
                    (candidate, after)
                    for candidate, after in successors(protocol, state)
                    if self.representative(after) == stored_state
                ),
                None,
            )
            if transition is None:
                raise InternalError("the search took a step that the evaluator does not know")
            step, successor = transition
            # Count only what the steps use, and not what renumbering gives back: an unreduced run needs all of it.
            for budget in budgets:
                units_used[budget.bound] += evaluate(budget.left, state) - evaluate(budget.left, successor)
            steps.append(step)
            state = successor
        return start, steps, units_used


def _iter_matching_runs(
    protocol: Protocol, state: State, pattern: Sequence[Step], renamed: set[str]
) -> Iterator[list[Step]]:
    """Yield the runs that differ from the pattern only in the `renamed` parameters, with the highest values first."""
    if not pattern:
        yield []
        return
    action = protocol.action_named[pattern[0].action]
    choices = []
    for parameter, code in zip(action.parameters, pattern[0].arguments, strict=True):
        if parameter.name in renamed:
            choices.append(list(parameter.domain.codes())[::-1])
        else:
            choices.append([code])
    for arguments in product(*choices):
        number = protocol.step_numbers.get((action.name, arguments))
        if number is None:  # the step was dropped because it is never enabled
            continue
        step = protocol.steps[number]
        if enabled(step, state):
            for rest in _iter_matching_runs(protocol, apply(protocol, step, state), pattern[1:], renamed):
                yield [step, *rest]
