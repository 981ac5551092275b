"""What a breadth-first search has to report besides verdicts: counts, symmetry, idle actions and coverage."""

from __future__ import annotations

from collections.abc import Sequence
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
    from tidegauge.checker._core.explore.breadth_first import Exploration
    from tidegauge.checker._core.explore.core.coverage_counts import Cover
    from tidegauge.checker._core.prove.prover import SymmetryReport
    from tidegauge.checker._core.results.coverage import Coverage


def summary_of(check: BoundedCheck, search: Search, report: SymmetryReport | None) -> Outcome:
    """It has no verdicts and no witnesses. Runs the audit and counts coverage, if the options ask for that."""
    options, clock, protocol, exploration = check.options, check.clock, search.protocol, search.exploration
    group = report.certificate.group if report else Group()
    audited = audit(search, group, options, clock) if options.symmetry == "audit" and report else ""
    outcome = Outcome(
        explored=explored_by(search),
        symmetry=_symmetry_used(protocol, report, options, audited),
        invariants=(),
        witnesses={},
        never_enabled=_never_enabled(protocol, exploration, check.allowed_idle),
        reservations=(audited,) if isinstance(audited, InconclusiveReason) else (),
        sought=check.sought,
        reductions=search.reduced.certificate.results if isinstance(search, ReducedSearch) else (),
    )
    if not options.coverage or exploration.fault is not None:
        return outcome
    covered, cut_short = _covered(search, group, options, clock)
    if covered is not None:
        outcome = _with_coverage(outcome, covered)
    if cut_short is None or not outcome.explored.complete:
        return outcome
    why = f"Coverage was not counted to the end: {cut_short.text}."
    return outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, why, cut_short))


def explored_by(search: Search) -> Explored:
    protocol, exploration, is_reduced = search.protocol, search.exploration, isinstance(search, ReducedSearch)
    return Explored(
        distinct=exploration.distinct,
        generated=exploration.generated,
        depth=exploration.depth,
        stopped=exploration.stopped,
        seconds=exploration.seconds,
        steps_taken=by_action(protocol, exploration.steps_taken),
        single=exploration.distinct == 1 and len(set(protocol.initial)) == 1 and not is_reduced,
        kept=exploration.kept,
    )


def _never_enabled(protocol: Protocol, exploration: Exploration, allowed: Sequence[str]) -> tuple[str, ...]:
    """Known only of a complete search; actions without any step at these bounds are not meant."""
    if not exploration.complete:
        return ()
    taken = by_action(protocol, exploration.steps_taken)
    idle = (action.name for action in protocol.actions if action.possible and not taken[action.name])
    return tuple(name for name in idle if name not in allowed)


def _symmetry_used(
    protocol: Protocol, report: SymmetryReport | None, options: Options, audited: str | InconclusiveReason
) -> SymmetryUsed:
    notes = (*_notes(protocol, report, options), *((audited,) if isinstance(audited, str) and audited else ()))
    if report is None:
        return SymmetryUsed("trivial", 1, proved=False, notes=notes)
    group = report.certificate.group
    return SymmetryUsed(group.name, group.order, proved=not group.is_trivial, notes=notes)


def _notes(protocol: Protocol, report: SymmetryReport | None, options: Options) -> tuple[str, ...]:
    if options.symmetry == "off":
        return ("Symmetry is switched off.",)
    times = prod(factorial(scalarset.size) for scalarset in protocol.scalarsets)
    if protocol.wants_fairness and times > 1:
        return (f"Liveness is checked without symmetry: up to {times:,} times as many states.",)
    if report is None:
        return ("There is nothing to permute.",)
    return (*(str(refutation) for refutation in report.refutations), *report.unknowns)


# Coverage


def _covered(search: Search, group: Group, options: Options, clock: Clock) -> tuple[Coverage | None, Stopped | None]:
    """How often actions can be taken and their conjuncts decide, over all states that the search stands for; and what
    ended the counting early, if something did."""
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
    for _ in cover.add(search.exploration.store.blocks()):
        if clock.observer.interrupted():
            return Stopped.INTERRUPTED
    return None


def _with_coverage(outcome: Outcome, covered: Coverage) -> Outcome:
    """What the search has counted must be what was counted now. Raises `InternalError` if it is not."""
    if covered.complete and outcome.symmetry.order == 1:
        taken = {each.action: each.taken for each in covered.actions}
        if (covered.states, taken) != (outcome.explored.distinct, outcome.explored.steps_taken):
            raise InternalError("coverage was counted over other states or steps than were found")
    return replace(outcome, coverage=covered)
