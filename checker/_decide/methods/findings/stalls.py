"""Decides `Recoverability` after the other properties, and runs further searches for a stuck state.

A state is stuck if no run without faults leads from it to recovery, as when no broker can ever become leader again.
`Recoverability` says that no reachable state is stuck.

`plans/conclusion.py` calls these functions with the `Conclusion`, which collects the results of a check, and with a
plan: the list of searches and proofs to run. They leave their result in `conclusion.recovery_verdict`, or add a
warning. A machine is a user's edited copy of a shipped state machine.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import Final

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.notes import tell_decided
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import listed, steps_text
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.checker._core.prove.answers import Unproved
from tidegauge.checker._core.prove.circuit import TooWide
from tidegauge.checker._core.results.outcome import InvariantOutcome
from tidegauge.checker._decide.command import Stalls
from tidegauge.checker._decide.groups.checklist import announce_last
from tidegauge.checker._decide.groups.conclusion import Conclusion
from tidegauge.checker._decide.groups.other_bounds import table_of
from tidegauge.checker._decide.groups.recovery import FAILURES, RecoveryCheck
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker.options import AUTO, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.meaning import is_for_all_sizes
from tidegauge.checker.spec._internal.symbolic import kept_counts
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.model.errors import ModelFault
from tidegauge.model.language._internal.recovery import RECOVERABILITY

NOT_CHECKED: Final = InvariantOutcome(RECOVERABILITY, Verdict.INCONCLUSIVE, is_about_runs=True, remark="not checked")


def decide_recovery(check: Conclusion, plan: Plan) -> None:
    """Run the plan on the check of `Recoverability`, and record the verdict or the reason why there is none."""
    assert check.recovery is not None
    _announce(check)
    try:
        check.on_recovery = check.recovery.settled(plan)
    except ModelFault as model_error:
        check.fault = check.spec.rephrase(model_error)
        check.outcome().or_fault()  # raises the model error, unless there is a counterexample too
    except KeyboardInterrupt as interruption:
        stop_reason = reason_of(interruption)
        _leave_open(check, stop_reason.text, stop_reason)
        raise
    # a number has too many values for the SAT encoding
    except TooWide as error:
        _leave_open(check, error.what)
    except Unproved as error:
        _leave_open(check, str(error))


def _announce(check: Conclusion) -> None:
    """Tell the user, and a waiting gate, the verdicts on the other properties."""
    assert check.first is not None
    observer = check.clock.observer
    check.announce()
    announce_last(RECOVERABILITY, check.first, observer)
    tell_decided(observer, check.first)


def _leave_open(check: Conclusion, why: str, stopped: Stopped | None = None) -> None:
    check.on_recovery = replace(NOT_CHECKED, remark="neither proved nor refuted")
    check.reasons.append(InconclusiveReason(ReasonKind.REQUEST, f"{RECOVERABILITY} is not decided: {why}.", stopped))


def thresholds(check: Conclusion) -> None:
    """Record comparisons such as `offset > 5` that the bounds of the recovery proof are too small to trigger.

    If the invariants are proved for all sizes, such a threshold only adds a remark to the verdict. Otherwise the
    verdict is marked as not exercised, that is, possibly vacuous.
    """
    assert check.recovery is not None
    assert check.first is not None
    assert check.on_recovery is not None
    with check.clock.phase("staging"):
        unreached = out_of_reach(check.recovery.own.spec or check.spec)
    main_verdicts = check.first.invariants
    if unreached and main_verdicts and all(is_for_all_sizes(verdict._bounds) for verdict in main_verdicts):
        locations = listed([*dict.fromkeys(threshold._threshold for threshold in unreached.values())])
        provisos = (*check.on_recovery._provisos, f"These bounds do not reach the threshold at {locations}.")
        check.on_recovery = replace(check.on_recovery, _provisos=provisos)
    else:
        check.thresholds = unreached


def above_the_edit(spec: Spec) -> Spec | None:
    """Return a machine's spec with longer logs and more crashes, or None if no constant in its edit calls for them."""
    edits = traits_of(spec.protocol_source).edits()
    if not edits or spec.method != SIZELESS:
        return None
    bounds = table_of(spec).for_stalls(edits.largest_number())
    # The crashes and losses that the user has stated stay as they are.
    raised_bounds = {name: size for name, size in bounds.items() if name not in kept_counts(spec)}
    return replace(spec._resized(raised_bounds), method=AUTO) if raised_bounds else None


def in_longer_logs(check: Conclusion, plan: Plan) -> None:
    """Run the plan with longer logs and more crashes. A stuck state replaces the verdict on recovery.

    Recovery needs no write to a full log, so the spec's bounds hide a machine that stops writing at just their log
    size. They also hide a counter that runs out at the next crash.
    """
    check.on_recovery = stall_above_the_edit(check.spec, check.options, check.clock, plan) or check.on_recovery


def stall_above_the_edit(spec: Spec, options: Options, clock: Clock, plan: Plan) -> InvariantOutcome | None:
    """Run the plan on `spec_above_edited_constants`, and return the verdict if it has found a stuck state."""
    with suppress(*FAILURES):
        if larger_spec := above_the_edit(spec):
            verdict = RecoveryCheck(larger_spec, options, clock).run_plan(plan).result()
            return verdict if verdict.trace else None
    return None


def unasked(check: Conclusion, plan: Plan) -> None:
    """Look for a stuck state although `Recoverability` is not selected. The command says whether to fail or to warn."""
    announce_last("No stuck state", check.outcome(), check.clock.observer)
    verdict = stall_in(check.spec, check.options, check.clock, plan)
    if verdict and check.command.stalls is Stalls.FAIL:
        check.on_recovery = verdict
    elif verdict:
        check.notes.append(Caveat(CaveatKind.STALL, f"{stall_text(verdict)} --invariant {RECOVERABILITY} shows how."))


def stall_in(spec: Spec, options: Options, clock: Clock, plan: Plan) -> InvariantOutcome | None:
    """Run the plan for a spec that need not select `Recoverability`, and return the verdict if it has a stuck state.

    Return None if the protocol has no such property, or after an error or a limit.
    """
    with suppress(*FAILURES):
        if RECOVERABILITY in spec.vocabulary()._on_request:
            check = RecoveryCheck(spec.window(), options, clock).run_plan(plan)
            return check.result() if check.is_refuted else None
    return None


def stall_text(verdict: InvariantOutcome) -> str:
    assert verdict.trace is not None
    return f"The partition can be stuck after {steps_text(len(verdict.trace.steps))}. {verdict.trace.ending}"
