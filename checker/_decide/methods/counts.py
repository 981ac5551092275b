"""What a breadth-first search has to report besides verdicts: counts, symmetry, idle actions and coverage."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from math import factorial, prod
from typing import TYPE_CHECKING

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind, Stopped
from tidegauge.checker._core.audit import audit
from tidegauge.checker._core.prove.group import Group
from tidegauge.checker._core.reduced.search import ReducedSearch
from tidegauge.checker._core.results.outcome import Explored, Outcome, SymmetryUsed
from tidegauge.checker._core.search import Search, by_action
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker.options import Options
from tidegauge.model.errors import InternalError
from tidegauge.model.language.protocol import Protocol

if TYPE_CHECKING:
    from tidegauge.checker._core.explore.core.coverage_counts import Cover
    from tidegauge.checker._core.prove.prover import SymmetryReport
    from tidegauge.checker._core.results.coverage import Coverage


def summary_of(check: BoundedCheck, search: Search, report: SymmetryReport | None) -> Outcome:
    """Return the outcome of a search, without verdicts and witnesses.

    It audits the symmetry and counts coverage, if the options ask for that."""
    options = check.options
    group = report.certificate.group if report else Group()  # of permutations; the default is no symmetry
    notes = _symmetry_notes(search.protocol, report, options)
    reservations = []
    if options.symmetry == "audit" and report:
        audited = audit(search, group, options, check.clock)
        if isinstance(audited, InconclusiveReason):
            reservations.append(audited)
        elif audited:
            notes.append(audited)
    outcome = Outcome(
        explored=explored_by(search),
        symmetry=symmetry_used(group, notes),
        invariants=(),
        witnesses={},
        never_enabled=_never_enabled(search, check.allowed_idle),
        reservations=tuple(reservations),
        sought=check.sought,
    )
    if isinstance(search, ReducedSearch):
        outcome = replace(outcome, reductions=search.reduced.certificate.results)
    if not options.coverage or search.exploration.fault is not None:
        return outcome
    covered, cut_short = _covered(search, group, options, check.clock)
    if covered is not None:
        outcome = _with_coverage(outcome, covered)
    if cut_short is None or not outcome.explored.complete:
        return outcome
    why = f"Coverage was not counted to the end: {cut_short.text}."
    return outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, why, cut_short))


def explored_by(search: Search) -> Explored:
    """Return the counts of a search."""
    protocol = search.protocol
    exploration = search.exploration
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


def taken_at_all(steps_taken: Mapping[str, int]) -> set[str]:
    """Return the actions whose count is not zero."""
    return {name for name, count in steps_taken.items() if count}


def _never_enabled(search: Search, allowed: Sequence[str]) -> tuple[str, ...]:
    """Return the actions that a complete search never took, except those that these bounds make impossible."""
    if not search.exploration.complete:
        return ()
    taken = by_action(search.protocol, search.exploration.steps_taken)
    idle = (action.name for action in search.protocol.actions if action.possible and not taken[action.name])
    return tuple(name for name in idle if name not in allowed)


def symmetry_used(group: Group, notes: Sequence[str] = ()) -> SymmetryUsed:
    return SymmetryUsed(group.name, group.order, proved=not group.is_trivial, notes=tuple(notes))


def _symmetry_notes(protocol: Protocol, report: SymmetryReport | None, options: Options) -> list[str]:
    """Say why the search has less symmetry than the protocol declares."""
    if options.symmetry == "off":
        return ["Symmetry is switched off."]
    permutations = prod(factorial(scalarset.size) for scalarset in protocol.scalarsets)
    if protocol.wants_fairness and permutations > 1:
        return [f"Liveness is checked without symmetry: up to {permutations:,} times as many states."]
    if report is None:
        return ["There is nothing to permute."]
    return [*map(str, report.refutations), *report.unknowns]


# Coverage


def _covered(search: Search, group: Group, options: Options, clock: Clock) -> tuple[Coverage | None, Stopped | None]:
    """Count how often each action is enabled, and how often each conjunct of its guard decides that.

    The counts are over all states that the search stands for. Also return what ended the counting early, if any."""
    from tidegauge.checker._core.compile.coverage import compile_coverage
    from tidegauge.checker._core.explore.core.coverage_counts import Cover
    from tidegauge.checker._core.results.coverage import counters_of, coverage_of, guards_of

    guards = guards_of(search.protocol)
    cover = None
    try:
        with clock.phase("compiling"):
            native = compile_coverage(search.packing, guards, group, options.kept(), search.exploration.distinct)
            cover = Cover(native, counters_of(guards))
        with clock.phase("counting coverage"):
            cut_short = _count(cover, search, clock)
    except KeyboardInterrupt as interruption:
        cut_short = reason_of(interruption)
    if cover is None:
        return None, cut_short
    complete = cut_short is None and search.exploration.complete
    return coverage_of(guards, cover.counters, cover.states, complete), cut_short


def _count(cover: Cover, search: Search, clock: Clock) -> Stopped | None:
    """Add the stored states block by block, so that Ctrl-C is noticed."""
    for _ in cover.add(search.exploration.store.blocks()):
        if clock.observer.interrupted():
            return Stopped.INTERRUPTED
    return None


def _with_coverage(outcome: Outcome, covered: Coverage) -> Outcome:
    """Add the coverage to an outcome. Raises `InternalError` if its counts contradict those of the search."""
    if covered.complete and outcome.symmetry.order == 1:
        taken = {each.action: each.taken for each in covered.actions}
        if (covered.states, taken) != (outcome.explored.distinct, outcome.explored.steps_taken):
            raise InternalError("coverage was counted over other states or steps than were found")
    return replace(outcome, coverage=covered)
