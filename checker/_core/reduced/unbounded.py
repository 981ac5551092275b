"""A search for any number of epochs or crashes. It runs in a finite window, whose unused part is given back."""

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
    """`protocol` is the spec's window. The search is complete only if the renaming is proved and the window never
    fills. Raises `UsageError` for what needs an unreduced search."""
    if not may_reduce(protocol, options):
        raise UsageError(
            "an unbounded search needs reductions, and checks only invariants and witnesses",
            instead="Give a number, or leave out liveness properties, --coverage, --no-reductions and symmetry options",
        )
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
        if not (obstacle or (reduced.budgets and (is_hurried or is_proved()))):
            obstacle = _announced(Stopped.UNPROVED, spec, clock)
    except KeyboardInterrupt as interruption:
        raise LimitReached(reason_of(interruption), PROVING) from interruption
    if not reduced.budgets:
        options = replace(options, max_states=options.max_states or _UNPROVED_STATES)
    search = search_reduced(protocol, reduced, options, clock, cluster)
    stopped = search.exploration.stopped
    if not reduced.budgets:
        stopped = Stopped.UNPROVED if stopped in (None, Stopped.MAX_STATES) else stopped
    elif search.exploration.first[len(reduced.protocol.invariants) - 1] is not None:
        stopped = Stopped.WINDOW_FULL
    elif stopped is None:
        try:
            stopped = obstacle or (Stopped.UNPROVED if is_hurried and not is_proved() else None)
        except KeyboardInterrupt as interruption:
            stopped = reason_of(interruption)
    exploration = replace(search.exploration, stopped=stopped)
    parts = protocol, search.packing, exploration, search.packed_representative, reduced, settled
    return WindowSearch(*parts, spec)


def settled_witnesses(
    spec: Spec, protocol: Protocol, symmetry: SymmetryCertificate | None, options: Options, clock: Clock
) -> Mapping[str, Trace]:
    """The witnesses that a short unreduced search of the window reaches."""
    return _plain_witnesses(spec, _probed(protocol, symmetry, options, clock))


def _probed(
    protocol: Protocol, symmetry: SymmetryCertificate | None, options: Options, clock: Clock
) -> Mapping[str, Trace]:
    found = probe(protocol, symmetry, replace(options, reduce_above=_PROBE_STATES, fail_fast=False), clock)
    if stopped := interruption_of(found):
        raise LimitReached(stopped, "searching")
    return settled_by(found)


def _plain_witnesses(spec: Spec, probed: Mapping[str, Trace]) -> Mapping[str, Trace]:
    """Violations and queries are left to the unbounded search, which may have a shorter trace."""
    return {name: trace for name, trace in probed.items() if trace.is_of_witness and name not in spec.sought}


def _is_proved_beyond_window(
    spec: Spec, reduced: Reduced, settled: Mapping[str, Trace], options: Options, clock: Clock
) -> bool:
    """Before it is normalised, a state holds more epochs than the window, so the proofs are repeated where they fit."""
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
    used, proved = ([each for each in one.certificate.results if each.is_used] for one in (reduced, again))
    return used == proved and reduced.certificate.group == again.certificate.group


def _announced(obstacle: Stopped, spec: Spec, clock: Clock) -> Stopped:
    lack = "end in `holds`" if spec.invariants else "show that a state is unreachable"
    message = f"{spec.name}: this search can find a trace but cannot {lack}: {obstacle.text}."
    warn_cannot_hold(clock.observer, f"{message} {proof_advice(spec, spec.invariants)}".rstrip())
    return obstacle


@dataclass(frozen=True, slots=True)
class WindowSearch(ReducedSearch):
    """Its traces are replayed on the unreduced protocol with as many epochs and crashes as each one takes."""

    spec: Spec

    def _trace_at(self, predicate: Predicate, index: int) -> Trace | None:
        """None for a violation that exists only because of the window's size; such a search is never complete."""
        start, steps, used = self._walk([self.packing.unpack(words) for words, _ in self.exploration.path(index)])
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
        with sized_for_proofs():  # a replay packs no states
            protocol = with_situations(self.spec._resized(bounds).protocol())
        first = protocol.initial[start]
        renamed = {each.parameter for each in self.reduced.budgets}
        for goal in (each for each in (*protocol.invariants, *protocol.witnesses) if each.name == name):
            for run in _runs_like(protocol, first, steps, renamed):
                trace = completed(replay(protocol, goal, first, run))
                if trace.is_counterexample != trace.is_of_witness:
                    return replace(trace, bounds=tuple(bounds.items()))
        return None

    def _walk(self, path: Sequence[State]) -> tuple[int, list[Step], dict[str, int]]:
        """The initial state and steps of a stored path under constant names, and how much of each bound it uses."""
        protocol = self.reduced.protocol
        budgets = self.reduced.budgets
        start = [self.representative(each) for each in protocol.initial].index(path[0])
        state = protocol.initial[start]
        steps = []
        used = {each.bound: each.left.high - evaluate(each.left, state) for each in budgets}
        for stored in path[1:]:
            for rewrite in protocol.rewrites:
                state = apply(protocol, rewrite, state) if enabled(rewrite, state) else state
            found = next((each for each in successors(protocol, state) if self.representative(each[1]) == stored), None)
            if found is None:
                raise InternalError("the search took a step that the evaluator does not know")
            for each in budgets:
                used[each.bound] += evaluate(each.left, state) - evaluate(each.left, found[1])
            steps.append(found[0])
            state = found[1]
        return start, steps, used


def _runs_like(protocol: Protocol, state: State, pattern: Sequence[Step], renamed: set[str]) -> Iterator[list[Step]]:
    """Runs that differ from the pattern only in the `renamed` parameters, highest values first."""
    if not pattern:
        yield []
        return
    action = protocol.action_named[pattern[0].action]
    pairs = zip(action.parameters, pattern[0].arguments, strict=True)
    choices = (list(each.domain.codes())[::-1] if each.name in renamed else [code] for each, code in pairs)
    for arguments in product(*choices):
        number = protocol.step_numbers.get((action.name, arguments))
        if number is not None and enabled(step := protocol.steps[number], state):
            for rest in _runs_like(protocol, apply(protocol, step, state), pattern[1:], renamed):
                yield [step, *rest]
