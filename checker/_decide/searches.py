"""The breadth-first methods. Their traces are shortest ones, and a search that is complete decides everything."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Final

from tidegauge.checker._decide.counts import explored_by, summary_of
from tidegauge.checker._decide.inquiry import Inquiry
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker._evidence.scope import Scope
from tidegauge.checker._evidence.verdict import Evidence, Exhausted, Ran, Reached, best_trace
from tidegauge.checker.cache import Cache
from tidegauge.checker.explore._origin.spec_origin import origin_of
from tidegauge.checker.limits import LimitReached
from tidegauge.checker.observer import Clock
from tidegauge.checker.options import QUICK, SEARCH, Options
from tidegauge.checker.outcome import Outcome, SymmetryUsed, unfinished
from tidegauge.checker.prove.group import Group
from tidegauge.checker.reduced.probe import interruption_of
from tidegauge.checker.reduced.search import CutShort, best_search, may_reduce
from tidegauge.checker.reduced.unbounded import WindowSearch, unbounded_search
from tidegauge.checker.search import Search, by_action, gathered, symmetry_report
from tidegauge.checker.verdict import Stopped
from tidegauge.model.language.protocol import Protocol

if TYPE_CHECKING:
    from tidegauge.checker.explore.cluster.proxy import ClusterProxy
    from tidegauge.checker.prove.prover import SymmetryReport
    from tidegauge.checker.spec import ExpectedCounts, Spec

SHORT: Final = 50_000
#: After a failed proof, a search that ends within this many states is cheaper than anything else.
SECOND_SEARCH: Final = 1_000_000
#: Nearly every wrong policy fails within this many.
FIRST_STATES: Final = 1_500_000
#: Divided by a model's size, the states that cost about as much as a long turn of learning.
_THIRD_SEARCH: Final = 200_000_000_000
_MOST_IN_THIRD: Final = 30_000_000
#: The states that the last search of `quick` may store.
LAST_SEARCH: Final = 5_000_000
SIZES: Final = "sizes"
#: Ends of a search that do not matter if it has found all its targets.
HARMLESS: Final = (Stopped.ANSWERED, Stopped.FAIL_FAST, Stopped.MAX_STATES, Stopped.DEPTH, Stopped.MEMORY_LIMIT)


def short_search(inquiry: Inquiry) -> Iterator[Evidence]:
    """Spares a proof that would fail, and shows whether the model is large."""
    if inquiry.options.method == QUICK:
        is_useful = not inquiry.is_shipped or bool(inquiry.expected_violated)
    else:
        is_useful = not inquiry.is_shipped and bool(inquiry.provable)
    yield from first_states(inquiry, SHORT) if is_useful and inquiry.undecided and inquiry.is_searchable else ()


def second_search(inquiry: Inquiry) -> Iterator[Evidence]:
    """A model that is small enough, or is forecast to be, is simply searched."""
    from tidegauge.checker.explore.core.forecast import expected_states

    if inquiry.is_large and inquiry.undecided and not inquiry.account.learned:
        yield from trial_search(inquiry, SECOND_SEARCH)
        forecast = expected_states(inquiry.levels) if inquiry.levels[1:] else None
        if (
            not inquiry.searched
            and inquiry.refutable
            and forecast
            and SECOND_SEARCH < affordable(inquiry) >= forecast[1]
        ):
            yield from trial_search(inquiry, affordable(inquiry))


def third_search(inquiry: Inquiry) -> Iterator[Evidence]:
    """So is a larger one whose states are cheap. After learning, `auto` leaves that to its last search."""
    if inquiry.is_large and inquiry.undecided and (inquiry.options.method == QUICK or not inquiry.account.learned):
        states = affordable(inquiry)
        yield from trial_search(inquiry, states) if states > 2 * SECOND_SEARCH else ()


def affordable(inquiry: Inquiry) -> int:
    return min(_THIRD_SEARCH // inquiry.size, inquiry.options.max_states or _MOST_IN_THIRD, _MOST_IN_THIRD)


def if_complete(inquiry: Inquiry, states: int | None) -> Iterator[Evidence]:
    """The search of every state, which ends the inquiry only if it is complete within this many."""
    counts, found = _searched(inquiry, inquiry.watched, replace(inquiry.options, max_states=states))
    if (stopped := counts.explored.stopped) is None:
        inquiry.searched = counts
    yield from found
    if stopped in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT):
        raise LimitReached(stopped, "searching")


def last_search(inquiry: Inquiry) -> Iterator[Evidence]:
    """For `certify`: whatever counterexample the last search of `quick` would find."""
    if inquiry.is_large and inquiry.undecided:
        yield from first_states(inquiry, inquiry.options.max_states or LAST_SEARCH)


def first_states(inquiry: Inquiry, states: int) -> Iterator[Evidence]:
    """Counterexamples among them. If there is none, that is stored, so that a stored proof needs no compiler."""
    options, clock, goals = inquiry.options, inquiry.clock, inquiry.protocol.invariants
    most, cache = min(states, options.max_states or states), options.kept()
    if (counts := recall(cache, key := inquiry.key(__name__, most), Outcome)) is None:
        prepared, every = inquiry.prepared, (1 << len(goals)) - 1
        with clock.phase("searching", minds_memory=True):
            small = replace(options, max_states=most, workers=1, scratch=None)
            stops = options.fail_fast or options.method == QUICK
            search = prepared.search(small, clock.observer, stop_mask=every * stops, enough=every)
        if stopped := interruption_of(search):
            raise LimitReached(stopped, "searching")
        with clock.phase("replaying", to_the_end=True):
            found = [inquiry.reached(trace, SEARCH) for trace in map(search.trace_to, goals) if trace]
        yield from found
        group = inquiry.symmetry.group if inquiry.symmetry else Group()
        counts = Outcome(explored_by(search), SymmetryUsed(group.name, group.order, not group.is_trivial), (), {}, ())
        if not found and counts.explored.stopped in (None, Stopped.MAX_STATES):
            remember(cache, key, counts)
    inquiry.opening = counts
    inquiry.is_large = counts.explored.stopped is Stopped.MAX_STATES and most >= SHORT
    yield inquiry.ran([name for name, count in counts.explored.steps_taken.items() if count])


def full_search(inquiry: Inquiry) -> Iterator[Evidence]:
    """Every state, whatever is found on the way."""
    options = inquiry.options
    if options.checkpoint or options.resume:
        options = replace(options, _origin=origin_of(inquiry.spec, inquiry.protocol, inquiry.watched))
    inquiry.searched, found = _searched(inquiry, inquiry.watched, options)
    yield from found


def first_look(inquiry: Inquiry) -> Iterator[Evidence]:
    """Counterexamples, until every invariant has one, in a model that is known to be large."""
    most, names = inquiry.options.max_states or FIRST_STATES, frozenset(inquiry.protocol.invariant_names)
    workers = max(1, inquiry.options.workers - (most <= FIRST_STATES))  # a second worker may need a core meanwhile
    options = replace(inquiry.options, max_states=most, workers=workers, _until=names)
    if not recall(options.kept(), key := inquiry.key(__name__, most, "in vain"), bool):
        inquiry.searched, found = _searched(inquiry, inquiry.watched, options)
        yield from found
        remember(options.kept(), key, inquiry.searched.explored.stopped is Stopped.MAX_STATES and not inquiry.refuted)


def search_for_fault(inquiry: Inquiry) -> Iterator[Evidence]:
    """The width search has no trace to a model error that it meets."""
    yield from trial_search(inquiry, 2 * LAST_SEARCH) if inquiry.has_fault else ()


def search_if_proved(inquiry: Inquiry) -> Iterator[Evidence]:
    yield from () if inquiry.unproved else remaining_search(inquiry)


def remaining_search(inquiry: Inquiry) -> Iterator[Evidence]:
    """For what is not proved, until all of it is found."""
    options = inquiry.options
    if not (inquiry.unproved or inquiry.unreached or inquiry.protocol.progress):
        return
    # A spec that states `quick` is content with any trace, so the gate does not fill the memory to shorten one.
    is_content = bool(inquiry.spec and inquiry.spec.method == QUICK) and not inquiry.needs_shortest
    is_sampled = not inquiry.undecided and any(inquiry.verdict(each).method == QUICK for each in inquiry.refuted)
    is_capped = options.max_states is None and (options.method == QUICK or (is_content and is_sampled))
    counts, found = _for_remainder(inquiry, replace(options, max_states=LAST_SEARCH) if is_capped else options)
    if is_capped and counts.explored.stopped is Stopped.MAX_STATES:
        counts = replace(counts, _advice=f"Under quick it is {LAST_SEARCH:,}; --max-states raises it.")
    inquiry.searched = counts
    yield from found


def trial_search(inquiry: Inquiry, states: int) -> Iterator[Evidence]:
    """The remaining search, if it ends within this many states. Otherwise only its counterexamples count."""
    most = min(states, inquiry.options.max_states or states)
    counts, found = _for_remainder(inquiry, replace(inquiry.options, max_states=most, scratch=None, cluster=None))
    if counts.explored.stopped in (Stopped.MAX_STATES, Stopped.MEMORY_LIMIT):
        yield from (each for each in found if isinstance(each, Reached) and not each.trace.is_of_witness)
    else:
        inquiry.searched = counts
        yield from found


def _for_remainder(inquiry: Inquiry, options: Options) -> tuple[Outcome, list[Evidence]]:
    protocol, is_quick = replace(inquiry.watched, invariants=inquiry.unproved), options.method == QUICK
    targets = () if protocol.progress else (*protocol.invariants, *inquiry.unreached)  # liveness needs every state
    options = replace(options, fail_fast=options.fail_fast or is_quick, _until=frozenset(each.name for each in targets))
    counts, found = _searched(inquiry, protocol, options)
    stopped = counts.explored.stopped
    if targets and stopped in HARMLESS and all(best_trace(each, found) for each in targets):
        stopped = Stopped.SETTLED
    elif is_quick and stopped is Stopped.FAIL_FAST:
        stopped = Stopped.FIRST_FOUND
    return replace(counts, explored=replace(counts.explored, stopped=stopped)), found


def _searched(inquiry: Inquiry, protocol: Protocol, options: Options) -> tuple[Outcome, list[Evidence]]:
    inquiry.make_room()
    clock = inquiry.clock
    with gathered(options, clock) as cluster:
        report = None if protocol.wants_fairness else symmetry_report(protocol, options, clock)
        try:
            search = _search(cluster, protocol, report, options, clock, inquiry.spec)
        except CutShort as limit:
            inquiry.limit = limit
            return unfinished((), limit.stopped), [inquiry.reached(each, SEARCH) for each in limit.settled.values()]
        inquiry.levels = search.exploration.level_sizes[:-1]
        is_unbounded = isinstance(search, WindowSearch)
        scope = Scope.of(search.protocol, inquiry.spec) if is_unbounded else inquiry.scope_of(search.protocol)
        counts, found = summary_of(inquiry, search, report), list[Evidence]()
        if protocol.progress:
            from tidegauge.checker.progress.findings import Findings

            found, reason = Findings(search, options.kept())._evidence(scope, clock)
            counts = counts.with_reason(reason) if reason else counts
        with clock.phase("replaying", to_the_end=True):
            return replace(counts, fault=search.fault()), [*found, *_evidence(search, scope)]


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
    size = _Size(options.kept(), f"{protocol.content_hash}-{order}{'-reduced' * may_reduce(protocol, options)}")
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
