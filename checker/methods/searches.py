"""The breadth-first searches of a check. They find shortest counterexamples, and decide everything if they finish.

A full search can be very slow, so a check follows a plan that mixes limited searches with proofs. For example, a short
search finds no bug, induction proves one of two invariants, and `search_remainder` then looks only for a violation of
the other. Hence the variants:

    run_short_search     counterexamples among the first states, without reductions
    search_large_model   a counterexample for every invariant, in a model that is known to be large
    try_complete_search  every state, if there are few enough
    search_all_states    every state
    search_remainder     only what induction has not proved, and the witnesses that have no trace
    try_remainder        the same within a budget, so that other searches and proofs may follow

`check` has the model, the user's options and the results so far. It `is_quick` if one counterexample is enough. Its
`with_coverage_goals` is the model with extra witnesses (conditions that some run must reach), which show that the
invariants are not trivially true.

A search yields `Reached` for a trace, `Exhausted` if there can be none, and `Counted` for its statistics. Statistics
that are marked `is_final` end the plan, and tell the report why the search stopped. Other statistics do neither, so a
search that yields those must raise `LimitReached` after Ctrl-C or the time limit.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from math import inf
from typing import TYPE_CHECKING, Final

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.notes import Provisional, report_interim_result
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.checks.bounded import BoundedCheck, Counted, names_of
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.evidence.verdict import ActionsTaken, Evidence, Exhausted, Reached, best_trace
from tidegauge.checker.core.result.outcome import Outcome, unfinished
from tidegauge.checker.core.search.exhaustive import Search, ViolationListener, by_action, gathered, symmetry_report
from tidegauge.checker.core.search.explore.origin.spec_origin import origin_of
from tidegauge.checker.core.search.reduced.probe import interruption_of
from tidegauge.checker.core.search.reduced.search import CutShort, best_search, may_reduce
from tidegauge.checker.methods.search_statistics import (
    actions_ever_taken,
    count_explored,
    describe_symmetry,
    summarise_search,
)
from tidegauge.checker.options import SEARCH, Options
from tidegauge.model.language.protocol import Protocol

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.prover import SymmetryReport
    from tidegauge.checker.core.search.explore.cluster.proxy import ClusterProxy
    from tidegauge.checker.spec import Spec

#: The kind of the cache entries that have the number of states of a complete search.
STATE_COUNT_KIND: Final = "sizes"
#: Reasons for a search to stop that do not matter if it has found all its targets.
HARMLESS_STOP_REASONS: Final = (
    Stopped.ANSWERED,  # it has a trace for everything that it was told to find
    Stopped.FAIL_FAST,
    Stopped.MAX_STATES,
    Stopped.DEPTH,
    Stopped.MEMORY_LIMIT,
)


def estimate_state_count(check: BoundedCheck) -> float:
    """Estimate the model's states from the level sizes of the last search. Return the high end of the estimate."""
    from tidegauge.checker.core.search.explore.core.forecast import expected_states

    level_sizes = check.search_statistics[0].level_sizes
    if len(level_sizes) > 1 and (estimate := expected_states(level_sizes)):
        return estimate[1]
    return inf


def try_complete_search(check: BoundedCheck, max_states: int | None) -> Iterator[Evidence]:
    """Search every state. That ends the plan only if the search finishes within `max_states`."""
    summary, evidence = _search_and_collect(
        check, check.with_coverage_goals, replace(check.options, max_states=max_states)
    )
    yield replace(summary, is_final=summary.stop_reason is None)
    yield from evidence
    if summary.stop_reason in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT):  # not final, so the plan would go on
        raise LimitReached(summary.stop_reason, "searching")


def run_short_search(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Run the short search, which looks for counterexamples among the first so many states.

    A search that finds none is cached, so that a check with a cached proof need not compile the protocol.
    """
    clock = check.clock
    goals = check.protocol.invariants
    state_limit = check.cap_states(states)
    key = check.make_cache_key(__name__, state_limit)
    statistics = recall(check.cache, key, Outcome)
    if statistics is None:
        compiled_protocol = check.compiled_protocol
        # So few states need neither parallel workers nor a `scratch` folder to spill to.
        options = replace(check.options, max_states=state_limit, workers=1, scratch=None)
        all_invariants = (1 << len(goals)) - 1  # a bit for each invariant
        # It stops at a violation of any invariant in `stop_mask`, or once all those in `enough` are violated.
        stop_mask = all_invariants if options.fail_fast or check.is_quick else 0
        with clock.phase("searching", minds_memory=True):
            search = compiled_protocol.search(options, clock.observer, stop_mask=stop_mask, enough=all_invariants)
        if stop_reason := interruption_of(search):
            raise LimitReached(stop_reason, "searching")
        # Confirm each counterexample by replaying it. `to_the_end` lifts the limits, so that none is lost.
        with clock.phase("replaying", to_the_end=True):
            evidence = [check.confirm_trace(trace, SEARCH) for trace in map(search.trace_to, goals) if trace]
        yield from evidence
        group = check.symmetry.group if check.symmetry else Group()
        statistics = Outcome(
            count_explored(search), describe_symmetry(group), invariants=(), witnesses={}, never_enabled=()
        )
        # Cache only a search that found nothing, and either finished or used its whole budget.
        if not evidence and statistics.explored.stopped in (None, Stopped.MAX_STATES):
            remember(check.cache, key, statistics)
    yield Counted(check.scope, goals=(), statistics=statistics, budget=states)
    yield check.make_coverage_evidence(actions_ever_taken(statistics.explored.steps_taken))


def search_all_states(check: BoundedCheck) -> Iterator[Evidence]:
    """Search every state, whatever is found on the way."""
    options = check.options
    if options.checkpoint or options.resume:
        # A checkpoint records what was being checked, so that the search can be resumed later.
        options = replace(options, _origin=origin_of(check.spec, check.protocol, check.with_coverage_goals))
    summary, evidence = _search_and_collect(check, check.with_coverage_goals, options)
    yield summary
    yield from evidence


def search_large_model(check: BoundedCheck, budget: int) -> Iterator[Evidence]:
    """Search until every invariant has a counterexample, or the budget is spent.

    A search that reaches its limit on states with no invariant violated is cached, so that the next check skips it.
    """
    state_limit = check.options.max_states or budget
    key = check.make_cache_key(__name__, state_limit, "in vain")
    if recall(check.cache, key, bool):
        return
    workers = check.options.workers
    # A second process may be preparing the check's later proofs (`ahead.py`), so leave it a core. But if the user
    # has asked for a longer search with `--max-states`, that search gets every core.
    if state_limit <= budget:
        workers -= 1
    names = frozenset(check.protocol.invariant_names)
    # The search ends once every predicate in `_until` has a trace.
    options = replace(check.options, max_states=state_limit, workers=max(1, workers), _until=names)
    summary, evidence = _search_and_collect(check, check.with_coverage_goals, options)
    yield summary
    yield from evidence
    was_in_vain = summary.stop_reason is Stopped.MAX_STATES and not check.violated_invariants
    remember(check.cache, key, was_in_vain)


def search_remainder(check: BoundedCheck, budget: int | None) -> Iterator[Evidence]:
    """Search for what is not proved, until all of it is found. `--max-states` overrides the budget."""
    users_limit = check.options.max_states
    summary, evidence = _search_open_goals(check, replace(check.options, max_states=users_limit or budget))
    if budget and not users_limit and summary.stop_reason is Stopped.MAX_STATES:
        advice = f"Under quick it is {budget:,}, unless --max-states is given."
        summary = replace(summary, statistics=replace(summary.statistics, _advice=advice))
    yield summary
    yield from evidence


def try_remainder(check: BoundedCheck, budget: int) -> Iterator[Evidence]:
    """Search for what is not proved. If the budget runs out, keep only the counterexamples, and let the plan go on."""
    # This is only a trial, so it gives up when memory is full, and does not spread to the disk or to other computers.
    options = replace(check.options, max_states=check.cap_states(budget), scratch=None, cluster=None)
    summary, evidence = _search_open_goals(check, options)
    if summary.stop_reason in (Stopped.MAX_STATES, Stopped.MEMORY_LIMIT):
        summary = replace(summary, is_final=False)
        # The witnesses are left to the end of the plan, which has searches for them.
        evidence = [finding for finding in evidence if isinstance(finding, Reached) and not finding.trace.is_of_witness]
    yield summary
    yield from evidence


def _search_open_goals(check: BoundedCheck, options: Options) -> tuple[Counted, list[Evidence]]:
    """Search until each unproved invariant and each unreached witness has a trace."""
    protocol = replace(check.with_coverage_goals, invariants=check.unproved_invariants)
    targets = []
    if not protocol.progress:  # liveness needs every state
        targets = [*protocol.invariants, *check.unreached_witnesses]
    options = replace(options, fail_fast=options.fail_fast or check.is_quick, _until=frozenset(names_of(targets)))
    summary, evidence = _search_and_collect(check, protocol, options)
    stop_reason = summary.stop_reason
    # Restate for the report why the search stopped.
    if targets and stop_reason in HARMLESS_STOP_REASONS and all(best_trace(target, evidence) for target in targets):
        stop_reason = Stopped.SETTLED  # everything is proved or found, so the unseen states leave nothing open
    elif check.is_quick and stop_reason is Stopped.FAIL_FAST:
        stop_reason = Stopped.FIRST_FOUND  # do not blame `--fail-fast`, which was switched on above
    explored = replace(summary.statistics.explored, stopped=stop_reason)
    return replace(summary, statistics=replace(summary.statistics, explored=explored)), evidence


def _search_and_collect(check: BoundedCheck, protocol: Protocol, options: Options) -> tuple[Counted, list[Evidence]]:
    """Run a search, and decide the temporal properties on its graph. Return its statistics and its other evidence."""
    check.release_paused_engines()  # if memory is short, free what earlier attempts at lemmas or deep bugs still hold
    clock = check.clock
    # `cluster` stands for the computers of a distributed search, and is None for a local search.
    with gathered(options, clock) as cluster:
        # Fairness is about particular replicas, which symmetry reduction would confuse.
        symmetry_proof = None if protocol.wants_fairness else symmetry_report(protocol, options, clock)
        try:
            search = _run_search(cluster, protocol, symmetry_proof, options, clock, check.spec, _make_listener(check))
        except CutShort as limit:  # the traces that were found before the limit still count
            check.limit = limit
            summary = Counted(check.scope, goals=(), statistics=unfinished((), limit.stopped), is_final=True)
            return summary, [check.confirm_trace(trace, SEARCH) for trace in limit.settled.values()]
        scope = check.scope_of(search.protocol)
        statistics = summarise_search(check, search, symmetry_proof)
        evidence: list[Evidence] = []
        # `progress` has the temporal properties, such as liveness, which are decided on the graph of stored states.
        if protocol.progress:
            from tidegauge.checker.core.search.progress.findings import Findings

            cache = options.kept()
            evidence, reason = Findings(search, cache)._check_all(scope, clock)
            if reason:
                statistics = statistics.with_reason(reason)
        with clock.phase("replaying", to_the_end=True):
            statistics = replace(statistics, fault=search.fault())
            # The last level may be unfinished.
            level_sizes = search.exploration.level_sizes[:-1]
            summary = Counted(check.scope, goals=(), statistics=statistics, level_sizes=level_sizes, is_final=True)
            return summary, [*evidence, *_extract_evidence(search, scope)]


def _make_listener(check: BoundedCheck) -> ViolationListener | None:
    """Return a function that tells a waiting user of each new violation, since a search yields none before its end."""
    if not (check.announces_during_search and current_results().announcer):
        return None
    known_names = {*names_of(check.violated_invariants)}

    def announce_violations(names: Sequence[str]) -> None:
        for name in (name for name in names if name not in known_names):
            known_names.add(name)
            text = f"So far: the search has found a violation of {name}. Still open: the rest of the search."
            report_interim_result(check.clock.observer, Provisional(text))

    return announce_violations


def _extract_evidence(search: Search, scope: Scope) -> Iterator[Evidence]:
    """Yield what a search shows about each invariant and witness, and which actions it took.

    A violation counts even if the search also met a model error. It came first, on a level that the search had stored
    before it took the faulty step."""
    for goal in (*search.protocol.invariants, *search.protocol.witnesses):
        if trace := search.trace_to(goal):
            yield Reached(scope, (goal,), trace)
        elif search.exploration.complete:
            yield Exhausted(scope, (goal,))
    steps_taken = by_action(search.protocol, search.exploration.steps_taken)
    yield ActionsTaken(scope, (), frozenset(actions_ever_taken(steps_taken)))


def _run_search(
    cluster: ClusterProxy | None,
    protocol: Protocol,
    symmetry_proof: SymmetryReport | None,
    options: Options,
    clock: Clock,
    spec: Spec | None,
    on_violated: ViolationListener | None,
) -> Search:
    """Run the kind of search that fits the spec.

    The expected number of states comes from an earlier search, or else from the spec. It serves only to show progress.
    """
    symmetry = symmetry_proof.certificate if symmetry_proof else None
    group_order = symmetry.group.order if symmetry else 1
    key_suffix = "-reduced" if may_reduce(protocol, options) else ""
    cache = options.kept()
    key = f"{protocol.content_hash}-{group_order}{key_suffix}"
    expected_states = None
    if (cached_count := cache.load(STATE_COUNT_KIND, key)) is not None:
        expected_states = int(cached_count)
    elif spec and spec.counts is not None:
        # With symmetry, the search stores one state of each orbit (the states that differ only by renaming).
        expected_states = spec.counts.orbits if group_order > 1 else spec.counts.distinct
    if expected_states is not None:
        clock.observer.expecting(expected_states)
    search = best_search(protocol, symmetry, options, clock, cluster, on_violated)
    if search.exploration.complete:
        cache.store(STATE_COUNT_KIND, key, str(search.exploration.distinct).encode())
    return search
