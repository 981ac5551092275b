"""Summarises a finished breadth-first search for the report, apart from its verdicts.

`searches.py` calls `summarise_search`. The summary has the numbers of states, the symmetry reduction that was used, and
the actions that were never enabled. Two options add work: `--symmetry=audit` repeats the search without symmetry to
compare the results, and `--coverage` counts how often each guard is true. `Group` is a group of permutations of the
replicas.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from math import factorial, prod
from typing import TYPE_CHECKING

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped, blame_stop
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.result.outcome import Explored, Outcome, SymmetryUsed
from tidegauge.checker.core.search.audit import audit
from tidegauge.checker.core.search.exhaustive import Search, by_action
from tidegauge.checker.core.search.reduced.search import ReducedSearch
from tidegauge.checker.options import Options
from tidegauge.model.errors import InternalError
from tidegauge.model.language.protocol import Protocol

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.prover import SymmetryReport
    from tidegauge.checker.core.result.coverage import Coverage
    from tidegauge.checker.core.search.explore.core.coverage_counts import Cover


def summarise_search(check: BoundedCheck, search: Search, symmetry_report: SymmetryReport | None) -> Outcome:
    """Return the outcome of a search without verdicts. Audit the symmetry and count coverage, if the options say so."""
    options = check.options
    group = symmetry_report.certificate.group if symmetry_report else Group()  # `Group()` means no symmetry
    notes = _explain_missing_symmetry(search.protocol, symmetry_report, options)
    inconclusive_reasons = []
    if options.symmetry == "audit" and symmetry_report:
        audit_result = audit(search, group, options, check.clock)
        if isinstance(audit_result, InconclusiveReason):
            inconclusive_reasons.append(audit_result)
        elif audit_result:
            notes.append(audit_result)
    outcome = Outcome(
        explored=count_explored(search),
        symmetry=describe_symmetry(group, notes),
        invariants=(),
        witnesses={},
        never_enabled=_find_dead_actions(search, check.allowed_idle),
        reservations=tuple(inconclusive_reasons),
        sought=check.queried_witnesses,
    )
    # A reduced search has merged states in further ways than by symmetry, and the report lists those reductions.
    if isinstance(search, ReducedSearch):
        outcome = replace(outcome, reductions=search.reduced.certificate.results)
    if not options.coverage or search.exploration.fault is not None:
        return outcome
    coverage, stop_reason = _measure_coverage(search, group, options, check.clock)
    if coverage is not None:
        outcome = _add_coverage(outcome, coverage)
    # An incomplete search already has its reason for stopping, and needs no second reason.
    if stop_reason is None or not outcome.explored.complete:
        return outcome
    gap = "Coverage was not counted to the end"
    return outcome.with_reason(blame_stop(ReasonKind.REQUEST, gap, stop_reason))


def count_explored(search: Search) -> Explored:
    protocol = search.protocol
    exploration = search.exploration
    # `single` marks a model in which nothing can happen. One stored state does not show that if it stands for several
    # initial states, or if a reduction has merged states.
    has_one_state = exploration.distinct == 1 and len(set(protocol.initial)) == 1
    return Explored(
        distinct=exploration.distinct,
        generated=exploration.generated,
        depth=exploration.depth,
        stopped=exploration.stopped,
        seconds=exploration.seconds,
        steps_taken=by_action(protocol, exploration.steps_taken),
        single=has_one_state and not isinstance(search, ReducedSearch),
        kept=exploration.kept,
    )


def actions_ever_taken(steps_taken: Mapping[str, int]) -> set[str]:
    return {name for name, count in steps_taken.items() if count}


def _find_dead_actions(search: Search, excused_actions: Sequence[str]) -> tuple[str, ...]:
    """Return the actions that a complete search never took, except those that these bounds make impossible."""
    if not search.exploration.complete:
        return ()
    times_taken = by_action(search.protocol, search.exploration.steps_taken)
    taken = search.protocol._add_resumed_actions([name for name, count in times_taken.items() if count])
    dead_actions = (action.name for action in search.protocol.actions if action.possible and action.name not in taken)
    return tuple(name for name in dead_actions if name not in excused_actions)


def describe_symmetry(group: Group, notes: Sequence[str] = ()) -> SymmetryUsed:
    return SymmetryUsed(group.name, group.order, proved=not group.is_trivial, notes=tuple(notes))


def _explain_missing_symmetry(
    protocol: Protocol, symmetry_report: SymmetryReport | None, options: Options
) -> list[str]:
    """Say why the search has less symmetry than the protocol declares."""
    if options.symmetry == "off":
        return ["Symmetry is switched off."]
    permutations = prod(factorial(scalarset.size) for scalarset in protocol.scalarsets)
    if protocol.wants_fairness and permutations > 1:
        return [f"Liveness is checked without symmetry: up to {permutations:,} times as many states."]
    if symmetry_report is None:
        return ["There is nothing to permute."]
    # Each refutation says why some permutation is no symmetry, and `unknowns` says what the prover left open.
    return [*map(str, symmetry_report.refutations), *symmetry_report.unknowns]


# Coverage


def _measure_coverage(
    search: Search, group: Group, options: Options, clock: Clock
) -> tuple[Coverage | None, Stopped | None]:
    """Count how often each action is enabled, and how often each conjunct of its guard decides that.

    The counts include the permutations of each stored state. Also return what ended the counting early, if anything.
    """
    from tidegauge.checker.core.result.coverage import counters_of, coverage_of, guards_of
    from tidegauge.checker.core.search.compile.coverage import compile_coverage
    from tidegauge.checker.core.search.explore.core.coverage_counts import Cover

    guards = guards_of(search.protocol)
    counter = None
    try:
        with clock.phase("compiling"):
            compiled_guards = compile_coverage(
                search.packing, guards, group, options.kept(), search.exploration.distinct
            )
            counter = Cover(compiled_guards, counters_of(guards))
        with clock.phase("counting coverage"):
            stop_reason = _count_stored_states(counter, search, clock)
    except KeyboardInterrupt as interruption:
        stop_reason = reason_of(interruption)
    if counter is None:
        return None, stop_reason
    is_complete = stop_reason is None and search.exploration.complete
    return coverage_of(guards, counter.counters, counter.states, is_complete), stop_reason


def _count_stored_states(counter: Cover, search: Search, clock: Clock) -> Stopped | None:
    """Add the stored states block by block, so that Ctrl-C is noticed."""
    for _ in counter.add(search.exploration.store.blocks()):
        if clock.observer.interrupted():
            return Stopped.INTERRUPTED
    return None


def _add_coverage(outcome: Outcome, coverage: Coverage) -> Outcome:
    """Add the coverage to an outcome. Raises `InternalError` if its counts contradict those of the search."""
    # The counts are comparable only without symmetry, since coverage includes the states that symmetry skips.
    if coverage.complete and outcome.symmetry.order == 1:
        times_taken = {action_counts.action: action_counts.taken for action_counts in coverage.actions}
        if (coverage.states, times_taken) != (outcome.explored.distinct, outcome.explored.steps_taken):
            raise InternalError("coverage was counted over other states or steps than were found")
    return replace(outcome, coverage=coverage)
