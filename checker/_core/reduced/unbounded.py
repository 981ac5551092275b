"""A search for any number of epochs or crashes.

It runs in a *window*, which is the protocol at finite bounds. A reduction renames the epochs in each state, so that
those no longer in use can be used again. If the window never fills, the search has covered every number.

`Reduced.budgets` has the proved *refunds*: the rewrites that give back the unused units of a bound. It is empty if
they are not proved. A budget's `left` is how many units of its bound a state has left.

What the probe, a short search without reductions, has found is *settled*. A *query* is a condition that the user asks
about without writing an invariant.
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
from tidegauge.checker._core.reduced.advice import proof_advice
from tidegauge.checker._core.reduced.probe import interruption_of, probe, settled_by
from tidegauge.checker._core.reduced.resumed import reduced_as_begun
from tidegauge.checker._core.reduced.search import PROVING, ReducedSearch, may_reduce, search_reduced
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

#: States of the unreduced search for witnesses, and of the search that stands in when the window is not proved.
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

    The search is complete only if the renaming is proved and the window never fills. Raises `UsageError` if the options
    or properties need an unreduced search.
    """
    if not may_reduce(protocol, options):
        raise UsageError(
            "an unbounded search needs reductions, and checks only invariants and witnesses",
            instead="Give a number, or leave out liveness properties, --coverage, --no-reductions and symmetry options",
        )
    # The reason, if one is known in advance, why this search can find a trace but never be complete.
    obstacle = None
    if spec.code or spec.queries:  # a proof sees only the window, and these may treat larger numbers differently
        obstacle = _announced(Stopped.CUSTOM_CODE, spec, clock)
    probed = _probed(protocol, symmetry, options, clock)
    settled = _plain_witnesses(spec, probed)
    # Further proofs wait if a counterexample is likely, or if they could use up a limit before one is found.
    is_limited = clock.deadline is not None or options.memory_limit is not None
    is_hurried = options.fail_fast or is_limited or any(name in probed for name in protocol.invariant_names)
    try:
        with clock.phase(PROVING):
            reduced = reduced_as_begun(protocol, symmetry, options, settled, spec.unbounded)
        is_proved = partial(_is_proved_beyond_window, spec, reduced, settled, options, clock)
        may_be_complete = not obstacle and reduced.budgets and (is_hurried or is_proved())
        if not (obstacle or may_be_complete):
            obstacle = _announced(Stopped.UNPROVED, spec, clock)
    except KeyboardInterrupt as interruption:
        raise LimitReached(reason_of(interruption), PROVING) from interruption
    if not reduced.budgets:
        options = replace(options, max_states=options.max_states or _UNPROVED_STATES)
    search = search_reduced(protocol, reduced, options, clock, cluster)
    # Even a search that ran to its end is complete only if all is proved, and the window never filled.
    stopped = search.exploration.stopped
    if not reduced.budgets:
        stopped = Stopped.UNPROVED if stopped in (None, Stopped.MAX_STATES) else stopped
    elif search.exploration.first[len(reduced.protocol.invariants) - 1] is not None:  # the window's own invariant
        stopped = Stopped.WINDOW_FULL
    elif stopped is None:
        try:
            if obstacle:
                stopped = obstacle
            elif is_hurried and not is_proved():
                stopped = Stopped.UNPROVED
        except KeyboardInterrupt as interruption:
            stopped = reason_of(interruption)
    exploration = replace(search.exploration, stopped=stopped)
    return WindowSearch(protocol, search.packing, exploration, search.packed_representative, reduced, settled, spec)


def settled_witnesses(
    spec: Spec, protocol: Protocol, symmetry: SymmetryCertificate | None, options: Options, clock: Clock
) -> Mapping[str, Trace]:
    """The witnesses that a short unreduced search of the window reaches."""
    return _plain_witnesses(spec, _probed(protocol, symmetry, options, clock))


def _probed(
    protocol: Protocol, symmetry: SymmetryCertificate | None, options: Options, clock: Clock
) -> Mapping[str, Trace]:
    """The traces that a short unreduced search finds, by name. Raises `LimitReached` if it is interrupted."""
    found = probe(protocol, symmetry, replace(options, reduce_above=_PROBE_STATES, fail_fast=False), clock)
    if stopped := interruption_of(found):
        raise LimitReached(stopped, "searching")
    return settled_by(found)


def _plain_witnesses(spec: Spec, probed: Mapping[str, Trace]) -> Mapping[str, Trace]:
    """The traces to witnesses other than queries.

    Violations and queries are left to the unbounded search, which may find a shorter trace.
    """
    return {name: trace for name, trace in probed.items() if trace.is_of_witness and name not in spec.sought}


def _is_proved_beyond_window(
    spec: Spec, reduced: Reduced, settled: Mapping[str, Trace], options: Options, clock: Clock
) -> bool:
    """Whether the same reductions and symmetry can be proved in a wider window.

    That is needed because a state may hold more epochs than the window has, until it is normalised.
    """
    if "epochs" not in spec.unbounded:
        return True
    try:
        with clock.phase("staging"):
            wide = with_situations(spec._resized(proof_window(spec.protocol_source)).protocol())
    except UsageError:  # its states are too large
        return False
    report = symmetry_report(wide, options, clock)
    with clock.phase(PROVING):
        symmetry = report.certificate if report else None
        again = reduced_as_begun(wide, symmetry, options, settled, spec.unbounded)
    used = [each for each in reduced.certificate.results if each.is_used]
    proved = [each for each in again.certificate.results if each.is_used]
    return used == proved and reduced.certificate.group == again.certificate.group


def _announced(obstacle: Stopped, spec: Spec, clock: Clock) -> Stopped:
    """Warn that the obstacle keeps this search from being complete, and return the obstacle."""
    impossible = "end in `holds`" if spec.invariants else "show that a state is unreachable"
    message = f"{spec.name}: this search can find a trace but cannot {impossible}: {obstacle.text}."
    warn_cannot_hold(clock.observer, f"{message} {proof_advice(spec, spec.invariants)}".rstrip())
    return obstacle


@dataclass(frozen=True, slots=True)
class WindowSearch(ReducedSearch):
    """An unbounded search. Each trace is replayed on the unreduced protocol, with the epochs and crashes it needs."""

    spec: Spec

    def _trace_at(self, predicate: Predicate, index: int) -> Trace | None:
        """The trace to a stored state, at bounds that fit it.

        Returns None for a violation that exists only because of the window's size. Such a search is never complete.
        """
        start, steps, used = self._walk([self.packing.unpack(words) for words, _ in self.exploration.path(index)])
        # In these cases the window's size may matter, so the run must also exist at bounds above it.
        if not self.reduced.budgets or self.spec.code or self.spec.queries:
            window = self.spec.all_bounds()
            larger = {name: max(window[name], used.get(name, 0)) + 1 for name in self.spec.unbounded}
            return self._replayed(predicate.name, start, steps, larger)
        for spare in (0, 1):  # some invariants apply only while another election is possible
            bounds = {name: max(1, units + spare) for name, units in used.items()}
            if trace := self._replayed(predicate.name, start, steps, bounds):
                return trace
        raise InternalError(f"the unbounded search meets {predicate.name}, and the evaluator finds no such run")

    def _replayed(self, name: str, start: int, steps: Sequence[Step], bounds: Mapping[str, int]) -> Trace | None:
        """Replay the steps at these bounds, with any values of renamed parameters that violate or reach the goal."""
        with sized_for_proofs():  # a replay packs no states
            protocol = with_situations(self.spec._resized(bounds).protocol())
        first = protocol.initial[start]
        renamed = {each.parameter for each in self.reduced.budgets}
        for goal in (*protocol.invariants, *protocol.witnesses):
            if goal.name != name:
                continue
            for run in _runs_like(protocol, first, steps, renamed):
                trace = completed(replay(protocol, goal, first, run))
                # An invariant must be false at the end, and a witness true.
                if trace.is_counterexample != trace.is_of_witness:
                    return replace(trace, bounds=tuple(bounds.items()))
        return None

    def _walk(self, path: Sequence[State]) -> tuple[int, list[Step], dict[str, int]]:
        """Follow a stored path without permuting the replicas.

        Returns the index of its initial state, its steps, and how much of each bound it uses.
        """
        protocol = self.reduced.protocol
        budgets = self.reduced.budgets
        start = [self.representative(each) for each in protocol.initial].index(path[0])
        state = protocol.initial[start]
        steps = []
        used = {each.bound: each.left.high - evaluate(each.left, state) for each in budgets}
        for stored in path[1:]:
            for rewrite in protocol.rewrites:
                if enabled(rewrite, state):
                    state = apply(protocol, rewrite, state)
            taken = next((each for each in successors(protocol, state) if self.representative(each[1]) == stored), None)
            if taken is None:
                raise InternalError("the search took a step that the evaluator does not know")
            step, after = taken
            for each in budgets:
                used[each.bound] += evaluate(each.left, state) - evaluate(each.left, after)
            steps.append(step)
            state = after
        return start, steps, used


def _runs_like(protocol: Protocol, state: State, pattern: Sequence[Step], renamed: set[str]) -> Iterator[list[Step]]:
    """Runs that differ from the pattern only in the `renamed` parameters, highest values first."""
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
        if number is None:  # staging has found that it is never enabled
            continue
        step = protocol.steps[number]
        if enabled(step, state):
            for rest in _runs_like(protocol, apply(protocol, step, state), pattern[1:], renamed):
                yield [step, *rest]
