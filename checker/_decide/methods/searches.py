"""The breadth-first methods. Their traces are shortest ones, and a search that is complete decides everything."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from math import inf
from typing import TYPE_CHECKING, Final

from tidegauge.checker._base.cache import Cache
from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import Evidence, Exhausted, Ran, Reached, best_trace
from tidegauge.checker._core.explore.origin.spec_origin import origin_of
from tidegauge.checker._core.prove.group import Group
from tidegauge.checker._core.reduced.probe import interruption_of
from tidegauge.checker._core.reduced.search import CutShort, best_search, may_reduce
from tidegauge.checker._core.reduced.unbounded import WindowSearch, unbounded_search
from tidegauge.checker._core.results.outcome import Outcome, SymmetryUsed, unfinished
from tidegauge.checker._core.search import Search, by_action, gathered, symmetry_report
from tidegauge.checker._decide.groups.bounded import BoundedCheck, Counted
from tidegauge.checker._decide.methods.counts import explored_by, summary_of
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import QUICK, SEARCH, Options
from tidegauge.model.language.protocol import Protocol

if TYPE_CHECKING:
    from tidegauge.checker._core.explore.cluster.proxy import ClusterProxy
    from tidegauge.checker._core.prove.prover import SymmetryReport
    from tidegauge.checker.spec import ExpectedCounts, Spec

SIZES: Final = "sizes"
#: Ends of a search that do not matter if it has found all its targets.
HARMLESS: Final = (Stopped.ANSWERED, Stopped.FAIL_FAST, Stopped.MAX_STATES, Stopped.DEPTH, Stopped.MEMORY_LIMIT)


def forecast(check: BoundedCheck) -> float:
    """The most states that the levels of the last search lead one to expect."""
    from tidegauge.checker._core.explore.core.forecast import expected_states

    levels = check.counted[0].levels
    expected = expected_states(levels) if levels[1:] else None
    return expected[1] if expected else inf


def if_complete(check: BoundedCheck, states: int | None) -> Iterator[Evidence]:
    """Searches every state, which ends the plan only if that takes no more than this many."""
    counted, found = _searched(check, check.with_coverage_goals, replace(check.options, max_states=states))
    stopped = counted.counts.explored.stopped
    yield from (replace(counted, is_final=stopped is None), *found)
    if stopped in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT):
        raise LimitReached(stopped, "searching")


def first_states(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Looks for counterexamples among them. Finding none is stored, so that a stored proof needs no compiler."""
    options, clock, goals = check.options, check.clock, check.protocol.invariants
    most, cache = min(states, options.max_states or states), options.kept()
    if (counts := recall(cache, key := check.key(__name__, most), Outcome)) is None:
        prepared, every = check.prepared, (1 << len(goals)) - 1
        with clock.phase("searching", minds_memory=True):
            small = replace(options, max_states=most, workers=1, scratch=None)
            stops = options.fail_fast or options.method == QUICK
            search = prepared.search(small, clock.observer, stop_mask=every if stops else 0, enough=every)
        if stopped := interruption_of(search):
            raise LimitReached(stopped, "searching")
        with clock.phase("replaying", to_the_end=True):
            found = [check.reached(trace, SEARCH) for trace in map(search.trace_to, goals) if trace]
        yield from found
        group = check.symmetry.group if check.symmetry else Group()
        counts = Outcome(explored_by(search), SymmetryUsed(group.name, group.order, not group.is_trivial), (), {}, ())
        if not found and counts.explored.stopped in (None, Stopped.MAX_STATES):
            remember(cache, key, counts)
    yield Counted(check.scope, (), counts, budget=states)
    yield check.ran([name for name, count in counts.explored.steps_taken.items() if count])


def full_search(check: BoundedCheck) -> Iterator[Evidence]:
    """Searches every state, whatever is found on the way."""
    options = check.options
    if options.checkpoint or options.resume:
        options = replace(options, _origin=origin_of(check.spec, check.protocol, check.with_coverage_goals))
    counted, found = _searched(check, check.with_coverage_goals, options)
    yield from (counted, *found)


def first_look(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Searches a model that is known to be large, until every invariant has a counterexample."""
    most, names = check.options.max_states or states, frozenset(check.protocol.invariant_names)
    workers = max(1, check.options.workers - (most <= states))  # a second worker may need a core meanwhile
    options = replace(check.options, max_states=most, workers=workers, _until=names)
    if not recall(options.kept(), key := check.key(__name__, most, "in vain"), bool):
        counted, found = _searched(check, check.with_coverage_goals, options)
        yield from (counted, *found)
        remember(options.kept(), key, counted.counts.explored.stopped is Stopped.MAX_STATES and not check.refuted)


def remaining_search(check: BoundedCheck, states: int | None) -> Iterator[Evidence]:
    """Searches for what is not proved, until all of it is found. `--max-states` overrides the budget."""
    counted, found = _for_remainder(check, replace(check.options, max_states=check.options.max_states or states))
    if states and not check.options.max_states and counted.counts.explored.stopped is Stopped.MAX_STATES:
        advice = f"Under quick it is {states:,}; --max-states raises it."
        counted = replace(counted, counts=replace(counted.counts, _advice=advice))
    yield from (counted, *found)


def trial_search(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Makes the remaining search, if it ends within this many states. Otherwise only its counterexamples count."""
    most = min(states, check.options.max_states or states)
    counted, found = _for_remainder(check, replace(check.options, max_states=most, scratch=None, cluster=None))
    if counted.counts.explored.stopped in (Stopped.MAX_STATES, Stopped.MEMORY_LIMIT):
        counted = replace(counted, is_final=False)
        found = [each for each in found if isinstance(each, Reached) and not each.trace.is_of_witness]
    yield from (counted, *found)


def _for_remainder(check: BoundedCheck, options: Options) -> tuple[Counted, list[Evidence]]:
    protocol, is_quick = replace(check.with_coverage_goals, invariants=check.unproved), options.method == QUICK
    targets = () if protocol.progress else (*protocol.invariants, *check.unreached)  # liveness needs every state
    options = replace(options, fail_fast=options.fail_fast or is_quick, _until=frozenset(each.name for each in targets))
    counted, found = _searched(check, protocol, options)
    stopped = (counts := counted.counts).explored.stopped
    if targets and stopped in HARMLESS and all(best_trace(each, found) for each in targets):
        stopped = Stopped.SETTLED
    elif is_quick and stopped is Stopped.FAIL_FAST:
        stopped = Stopped.FIRST_FOUND
    return replace(counted, counts=replace(counts, explored=replace(counts.explored, stopped=stopped))), found


def _searched(check: BoundedCheck, protocol: Protocol, options: Options) -> tuple[Counted, list[Evidence]]:
    check.make_room()
    clock = check.clock
    with gathered(options, clock) as cluster:
        report = None if protocol.wants_fairness else symmetry_report(protocol, options, clock)
        try:
            search = _search(cluster, protocol, report, options, clock, check.spec)
        except CutShort as limit:
            check.limit = limit
            counted = Counted(check.scope, (), unfinished((), limit.stopped), is_final=True)
            return counted, [check.reached(each, SEARCH) for each in limit.settled.values()]
        is_unbounded = isinstance(search, WindowSearch)
        scope = Scope.of(search.protocol, check.spec) if is_unbounded else check.scope_of(search.protocol)
        counts, found = summary_of(check, search, report), list[Evidence]()
        if protocol.progress:
            from tidegauge.checker._core.progress.findings import Findings

            found, reason = Findings(search, options.kept())._evidence(scope, clock)
            counts = counts.with_reason(reason) if reason else counts
        with clock.phase("replaying", to_the_end=True):
            counts, levels = replace(counts, fault=search.fault()), search.exploration.level_sizes[:-1]
            return Counted(check.scope, (), counts, levels, is_final=True), [*found, *_evidence(search, scope)]


def _evidence(search: Search, scope: Scope) -> Iterator[Evidence]:
    """A violation that was found together with a model error came first: it was seen on a level that the search had
    stored before it took the faulty step."""
    for goal in (*search.protocol.invariants, *search.protocol.witnesses):
        if trace := search.trace_to(goal):
            yield Reached(scope, (goal,), trace)
        elif search.exploration.complete:
            yield Exhausted(scope, (goal,))
    taken = by_action(search.protocol, search.exploration.steps_taken)
    yield Ran(scope, (), frozenset(name for name, count in taken.items() if count))


def _search(
    cluster: ClusterProxy | None,
    protocol: Protocol,
    report: SymmetryReport | None,
    options: Options,
    clock: Clock,
    spec: Spec | None,
) -> Search:
    symmetry, order = (report.certificate, report.certificate.group.order) if report else (None, 1)
    if spec and spec.unbounded:
        return unbounded_search(spec, protocol, symmetry, options, clock, cluster)
    reduced = "-reduced" if may_reduce(protocol, options) else ""
    size = _Size(options.kept(), f"{protocol.content_hash}-{order}{reduced}")
    if (known := size.known(spec.counts if spec else None, is_reduced=order > 1)) is not None:
        clock.observer.expecting(known)
    search = best_search(protocol, symmetry, options, clock, cluster)
    if search.exploration.complete:
        size.keep(search.exploration.distinct)
    return search


@dataclass(frozen=True, slots=True)
class _Size:
    """How many states a search will store, for progress reports. Nothing else relies on it."""

    cache: Cache
    key: str

    def known(self, counts: ExpectedCounts | None, is_reduced: bool) -> int | None:
        """As an earlier search found it, else as the spec has it."""
        kept = self.cache.load(SIZES, self.key)
        if kept is not None:
            return int(kept)
        return None if counts is None else counts.orbits if is_reduced else counts.distinct

    def keep(self, stored: int) -> None:
        self.cache.store(SIZES, self.key, str(stored).encode())
