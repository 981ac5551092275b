"""The breadth-first methods. Their traces are shortest ones, and a search that is complete decides everything.

They differ in what they look for, and in when they stop:

    first_states       the short search: counterexamples among the first states, without reductions
    first_look         a counterexample for every invariant, in a model that is known to be large
    if_complete        every state, if there are few enough
    full_search        every state
    remaining_search   only what induction has not proved, and the witnesses that have no trace
    trial_search       the same within a budget, so that other methods may follow

Each yields a `Counted`, which says how much it has explored, beside its evidence on the goals.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from math import inf
from typing import TYPE_CHECKING, Final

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
from tidegauge.checker._core.results.outcome import Outcome, unfinished
from tidegauge.checker._core.search import Search, by_action, gathered, symmetry_report
from tidegauge.checker._decide.groups.bounded import BoundedCheck, Counted, names_of
from tidegauge.checker._decide.methods.counts import explored_by, summary_of, symmetry_used, taken_at_all
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import SEARCH, Options
from tidegauge.model.language.protocol import Protocol

if TYPE_CHECKING:
    from tidegauge.checker._core.explore.cluster.proxy import ClusterProxy
    from tidegauge.checker._core.prove.prover import SymmetryReport
    from tidegauge.checker.spec import Spec

#: The kind of the cache entries that have the number of states of a complete search.
SIZES: Final = "sizes"
#: Reasons for a search to stop that do not matter if it has found all its targets.
HARMLESS: Final = (Stopped.ANSWERED, Stopped.FAIL_FAST, Stopped.MAX_STATES, Stopped.DEPTH, Stopped.MEMORY_LIMIT)


def forecast(check: BoundedCheck) -> float:
    """Estimate the model's states from the level sizes of the last search. Return the high end of the estimate."""
    from tidegauge.checker._core.explore.core.forecast import expected_states

    levels = check.counted[0].levels
    if len(levels) > 1 and (expected := expected_states(levels)):
        return expected[1]
    return inf


def if_complete(check: BoundedCheck, states: int | None) -> Iterator[Evidence]:
    """Search every state. That ends the plan only if it takes no more than this many."""
    counted, found = _searched(check, check.with_coverage_goals, replace(check.options, max_states=states))
    yield replace(counted, is_final=counted.stopped is None)
    yield from found
    if counted.stopped in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT):
        raise LimitReached(counted.stopped, "searching")


def first_states(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Make a short search: look for counterexamples among the first so many states.

    Finding none is stored, so that a check with a stored proof needs no compiler."""
    clock = check.clock
    goals = check.protocol.invariants
    most = check.capped(states)
    key = check.key(__name__, most)
    counts = recall(check.cache, key, Outcome)
    if counts is None:
        prepared = check.prepared
        options = replace(check.options, max_states=most, workers=1, scratch=None)
        every = (1 << len(goals)) - 1  # a bit for each invariant
        # It stops at a violation of any invariant in `stop_mask`, or once all those in `enough` are violated.
        stop_mask = every if options.fail_fast or check.is_quick else 0
        with clock.phase("searching", minds_memory=True):
            search = prepared.search(options, clock.observer, stop_mask=stop_mask, enough=every)
        if stopped := interruption_of(search):
            raise LimitReached(stopped, "searching")
        with clock.phase("replaying", to_the_end=True):
            found = [check.reached(trace, SEARCH) for trace in map(search.trace_to, goals) if trace]
        yield from found
        group = check.symmetry.group if check.symmetry else Group()
        counts = Outcome(explored_by(search), symmetry_used(group), invariants=(), witnesses={}, never_enabled=())
        if not found and counts.explored.stopped in (None, Stopped.MAX_STATES):
            remember(check.cache, key, counts)
    yield Counted(check.scope, (), counts, budget=states)
    yield check.ran(taken_at_all(counts.explored.steps_taken))


def full_search(check: BoundedCheck) -> Iterator[Evidence]:
    """Search every state, whatever is found on the way."""
    options = check.options
    if options.checkpoint or options.resume:
        options = replace(options, _origin=origin_of(check.spec, check.protocol, check.with_coverage_goals))
    counted, found = _searched(check, check.with_coverage_goals, options)
    yield counted
    yield from found


def first_look(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Search a model that is known to be large, until every invariant has a counterexample. Finding none is stored."""
    most = check.options.max_states or states
    key = check.key(__name__, most, "in vain")
    if recall(check.cache, key, bool):
        return
    workers = check.options.workers
    if most <= states:  # a second worker may need a core meanwhile
        workers -= 1
    names = frozenset(check.protocol.invariant_names)
    options = replace(check.options, max_states=most, workers=max(1, workers), _until=names)
    counted, found = _searched(check, check.with_coverage_goals, options)
    yield counted
    yield from found
    remember(check.cache, key, counted.stopped is Stopped.MAX_STATES and not check.refuted)


def remaining_search(check: BoundedCheck, states: int | None) -> Iterator[Evidence]:
    """Search for what is not proved, until all of it is found. `--max-states` overrides the budget."""
    users_limit = check.options.max_states
    counted, found = _for_remainder(check, replace(check.options, max_states=users_limit or states))
    if states and not users_limit and counted.stopped is Stopped.MAX_STATES:
        advice = f"Under quick it is {states:,}; --max-states raises it."
        counted = replace(counted, counts=replace(counted.counts, _advice=advice))
    yield counted
    yield from found


def trial_search(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Make the remaining search, if it ends within this many states. Otherwise only its counterexamples count."""
    options = replace(check.options, max_states=check.capped(states), scratch=None, cluster=None)
    counted, found = _for_remainder(check, options)
    if counted.stopped in (Stopped.MAX_STATES, Stopped.MEMORY_LIMIT):
        counted = replace(counted, is_final=False)
        found = [each for each in found if isinstance(each, Reached) and not each.trace.is_of_witness]
    yield counted
    yield from found


def _for_remainder(check: BoundedCheck, options: Options) -> tuple[Counted, list[Evidence]]:
    """Search until each unproved invariant and each unreached witness has a trace."""
    protocol = replace(check.with_coverage_goals, invariants=check.unproved)
    targets = []
    if not protocol.progress:  # liveness needs every state
        targets = [*protocol.invariants, *check.unreached]
    options = replace(options, fail_fast=options.fail_fast or check.is_quick, _until=frozenset(names_of(targets)))
    counted, found = _searched(check, protocol, options)
    stopped = counted.stopped
    if targets and stopped in HARMLESS and all(best_trace(each, found) for each in targets):
        stopped = Stopped.SETTLED
    elif check.is_quick and stopped is Stopped.FAIL_FAST:
        stopped = Stopped.FIRST_FOUND
    explored = replace(counted.counts.explored, stopped=stopped)
    return replace(counted, counts=replace(counted.counts, explored=explored)), found


def _searched(check: BoundedCheck, protocol: Protocol, options: Options) -> tuple[Counted, list[Evidence]]:
    """Run a search, and decide the temporal properties on its graph. Return its counts and its other evidence."""
    check.make_room()
    clock = check.clock
    with gathered(options, clock) as cluster:
        report = None if protocol.wants_fairness else symmetry_report(protocol, options, clock)
        try:
            search = _search(cluster, protocol, report, options, clock, check.spec)
        except CutShort as limit:  # the traces that were found before it still count
            check.limit = limit
            counted = Counted(check.scope, (), unfinished((), limit.stopped), is_final=True)
            return counted, [check.reached(each, SEARCH) for each in limit.settled.values()]
        is_unbounded = isinstance(search, WindowSearch)
        scope = Scope.of(search.protocol, check.spec) if is_unbounded else check.scope_of(search.protocol)
        counts = summary_of(check, search, report)
        found: list[Evidence] = []
        if protocol.progress:
            from tidegauge.checker._core.progress.findings import Findings

            found, reason = Findings(search, options.kept())._evidence(scope, clock)
            if reason:
                counts = counts.with_reason(reason)
        with clock.phase("replaying", to_the_end=True):
            counts = replace(counts, fault=search.fault())
            # The last level may be unfinished.
            levels = search.exploration.level_sizes[:-1]
            return Counted(check.scope, (), counts, levels, is_final=True), [*found, *_evidence(search, scope)]


def _evidence(search: Search, scope: Scope) -> Iterator[Evidence]:
    """Yield what a search shows about each invariant and witness, and which actions it took.

    A violation counts even if the search also met a model error. It came first, on a level that the search had stored
    before it took the faulty step."""
    for goal in (*search.protocol.invariants, *search.protocol.witnesses):
        if trace := search.trace_to(goal):
            yield Reached(scope, (goal,), trace)
        elif search.exploration.complete:
            yield Exhausted(scope, (goal,))
    steps_taken = by_action(search.protocol, search.exploration.steps_taken)
    yield Ran(scope, (), frozenset(taken_at_all(steps_taken)))


def _search(
    cluster: ClusterProxy | None,
    protocol: Protocol,
    report: SymmetryReport | None,
    options: Options,
    clock: Clock,
    spec: Spec | None,
) -> Search:
    """Run the kind of search that fits the spec.

    The progress report gets the number of states from an earlier search, or else from the spec. Nothing else does."""
    symmetry = report.certificate if report else None
    order = symmetry.group.order if symmetry else 1
    if spec and spec.unbounded:
        return unbounded_search(spec, protocol, symmetry, options, clock, cluster)
    reduced = "-reduced" if may_reduce(protocol, options) else ""
    cache = options.kept()
    key = f"{protocol.content_hash}-{order}{reduced}"
    expected = None
    if (stored := cache.load(SIZES, key)) is not None:
        expected = int(stored)
    elif spec and spec.counts is not None:
        expected = spec.counts.orbits if order > 1 else spec.counts.distinct
    if expected is not None:
        clock.observer.expecting(expected)
    search = best_search(protocol, symmetry, options, clock, cluster)
    if search.exploration.complete:
        cache.store(SIZES, key, str(search.exploration.distinct).encode())
    return search
