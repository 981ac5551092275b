"""Joins the result for `Recoverability` with the outcome of a spec's other properties."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.notes import tell_decided, tell_so_far
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.processes import Team
from tidegauge.checker._base.text import listed, steps_text
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.checker._core.prove.circuit import TooWide
from tidegauge.checker._core.prove.recovery import Unproved
from tidegauge.checker._core.results.exercise import with_thresholds
from tidegauge.checker._core.results.outcome import InvariantOutcome, Outcome
from tidegauge.checker._decide import plans
from tidegauge.checker._decide.background import proof_from
from tidegauge.checker._decide.choice import needing_search
from tidegauge.checker._decide.groups.checklist import announce_last
from tidegauge.checker._decide.groups.group import Stalls
from tidegauge.checker._decide.groups.recovery import RecoveryCheck, stall_in, stall_in_longer_logs, with_chosen_bounds
from tidegauge.checker._decide.known import known
from tidegauge.checker._decide.methods.findings.lost_messages import after_losses
from tidegauge.checker._decide.methods.known_runs import listed_runs
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker.options import AUTO, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.meaning import is_for_all_sizes
from tidegauge.model._internal.seen import warn
from tidegauge.model.errors import ModelFault, UsageError
from tidegauge.model.language._internal.recovery import RECOVERABILITY

_ENDS_ALL: Final = (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.FAULT)
_AT_FIRST_TRACE: Final = (Stopped.FIRST_FOUND, Stopped.FAIL_FAST, Stopped.REFUTED)
_OPEN: Final = InvariantOutcome(RECOVERABILITY, Verdict.INCONCLUSIVE, is_about_runs=True, remark="not checked")


def without_recovery(spec: Spec, options: Options, clock: Clock) -> tuple[Spec, Options]:
    """Gives the rest of the check. If that is only witnesses and actions, they need no complete search."""
    if spec.unbounded:
        what = f"{RECOVERABILITY} is decided within bounds, not for unbounded {listed(spec.unbounded)}"
        raise UsageError(what, instead="Give a number, or check invariants alone with --invariant")
    others = tuple(name for name in spec.invariants if name != RECOVERABILITY)
    rest = replace(spec, invariants=others, expect={name: spec.expect[name] for name in others if name in spec.expect})
    if others or spec.queries or spec.counts or needing_search(options):
        return rest, options
    return with_chosen_bounds(rest, options, clock), replace(options, method=AUTO)


def teams_proof(check: RecoveryCheck, team: Team) -> InvariantOutcome | None:
    with check.clock.phase("proving recovery"):
        warn(check.roomy._cautions if team.busy else ())  # the worker's
        if team.busy and check.command.tests_vacuity:
            out_of_reach(check.own.spec or check.spec)  # its staging is kept, and the wait is idle
        return proof_from(team)


def with_recovery(outcome: Outcome, check: RecoveryCheck) -> Outcome:
    """Runs the group after the rest, whose `outcome` it completes."""
    spec, clock, command, ends = check.spec, check.clock, check.command, {each.stopped for each in outcome.reasons}
    if check.is_refuted:
        return _joined(spec, replace(outcome, _account=check.own.account), check.result())
    if ends.intersection(_ENDS_ALL) or (command.may_stop_early and ends.intersection(_AT_FIRST_TRACE)):
        return _joined(spec, outcome, check.proof or _OPEN)
    if so_far := [f"{each.name}: {each.verdict.value}." for each in outcome.invariants]:
        tell_so_far(clock.observer, " ".join((*so_far, f"Checking {RECOVERABILITY}.")))
    announce_last(RECOVERABILITY, outcome, clock.observer)
    tell_decided(clock.observer, outcome)
    is_listed = RECOVERABILITY in spec.expect and spec.expect[RECOVERABILITY]._run and not check.options.method
    try:
        own = check.own.spec or spec
        found = check.run_plan([listed_runs(check.own)]).result() if is_listed else check.settled(plans.recovery)
        known().outcome = _joined(spec, outcome, found)
        if found.verdict is Verdict.HOLDS:
            further = stall_in_longer_logs(check) or after_losses(check)
            if isinstance(further, Caveat):
                outcome = outcome._noting(further)
            elif further:
                found = further
        known().outcome = _joined(spec, outcome, found)
        with clock.phase("staging", to_the_end=found.trace is not None):
            missing = out_of_reach(own) if command.tests_vacuity and not found.trace else {}
        if missing and outcome.invariants and all(is_for_all_sizes(each._bounds) for each in outcome.invariants):
            places = listed([*{each._threshold: None for each in missing.values()}])
            found = replace(
                found, _provisos=(*found._provisos, f"These bounds do not reach the threshold at {places}.")
            )
            missing = {}
        return with_thresholds(_joined(spec, replace(outcome, phases=clock.seconds), found), missing)
    except ModelFault as fault:
        return replace(_joined(spec, outcome, _OPEN), fault=spec.rephrase(fault)).or_fault()
    except KeyboardInterrupt as interruption:
        if known().outcome:
            raise
        stopped, why = reason_of(interruption), reason_of(interruption).text
    except (Unproved, TooWide) as error:
        stopped, why = None, error.what if isinstance(error, TooWide) else str(error)
    reason = InconclusiveReason(ReasonKind.REQUEST, f"{RECOVERABILITY} is not decided: {why}.", stopped)
    return _joined(spec, outcome, replace(_OPEN, remark="neither proved nor refuted")).with_reason(reason)


def stall_text(found: InvariantOutcome) -> str:
    assert found.trace is not None
    return f"The partition can be stuck after {steps_text(len(found.trace.steps))}. {found.trace.ending}"


def with_look(spec: Spec, outcome: Outcome, options: Options, clock: Clock, stalls: Stalls) -> Outcome:
    """Searches for a stuck state unasked, and adds it as a violation, or else as a warning."""
    is_over = outcome.verdict is Verdict.VIOLATED or any(each.stopped in _ENDS_ALL for each in outcome.reasons)
    announce_last("No stuck state", outcome, clock.observer)
    if is_over or (found := stall_in(spec, options, clock)) is None:
        return outcome
    if stalls is Stalls.FAIL:
        return _joined(replace(spec, invariants=(*spec.invariants, RECOVERABILITY)), outcome, found)
    warning = f"{stall_text(found)} --invariant {RECOVERABILITY} shows how."
    return outcome._noting(Caveat(CaveatKind.STALL, warning))


def _joined(spec: Spec, outcome: Outcome, found: InvariantOutcome) -> Outcome:
    """Where the checker has chosen the bounds, a report shows those of its counterexample."""
    shown = outcome._spec and replace(outcome._spec, invariants=spec.invariants, expect=spec.expect)
    if shown and found.trace and not any(each.trace for each in outcome.invariants):
        shown = shown._resized(dict(found.trace.bounds))
    return replace(outcome, invariants=(*outcome.invariants, found), _spec=shown)
