"""Decides `Recoverability` after the other properties, and passes the verdict to `Conclusion.record_recovery`."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.notes import report_partial_outcome
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped
from tidegauge.checker.checks.checklist import RECOVERY_TITLE, show_final_stage
from tidegauge.checker.checks.conclusion import NOT_CHECKED, Conclusion
from tidegauge.checker.checks.diagnostics import RecoveryModelError
from tidegauge.checker.checks.rows import Plan
from tidegauge.checker.core.prove.answers import RecoveryNotProved
from tidegauge.checker.core.prove.circuit import TooWide
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.recovery import RECOVERABILITY


def decide_recovery(conclusion: Conclusion, plan: Plan) -> Iterator[RecoveryModelError]:
    """Run the plan on the check of `Recoverability`, and record the verdict or the reason why there is none."""
    assert conclusion.recovery is not None
    _announce_main_verdicts(conclusion)
    try:
        verdict = conclusion.recovery.decide_once(plan)
    except ModelFault as model_error:
        yield RecoveryModelError(conclusion.recovery.extended_spec.rephrase(model_error))
        conclusion.build_outcome().or_fault()  # raises the model error, unless there is a counterexample too
    except KeyboardInterrupt as interruption:
        stop_reason = reason_of(interruption)
        _record_inconclusive(conclusion, stop_reason.text, stop_reason)
        raise
    except TooWide as error:  # a number has too many values for the SAT encoding
        _record_inconclusive(conclusion, error.what)
    except RecoveryNotProved as error:
        _record_inconclusive(conclusion, str(error))
    else:
        conclusion.record_recovery(verdict)


def _announce_main_verdicts(conclusion: Conclusion) -> None:
    """Show the verdicts on the other properties, and hand them over in case this process is stopped during recovery."""
    assert conclusion.main_outcome is not None
    observer = conclusion.clock.observer
    conclusion.announce()
    show_final_stage(RECOVERY_TITLE, conclusion.main_outcome, observer)
    report_partial_outcome(observer, conclusion.main_outcome)


def _record_inconclusive(conclusion: Conclusion, cause: str, stop_reason: Stopped | None = None) -> None:
    gap = f"{RECOVERABILITY} is not decided"
    reason = InconclusiveReason(ReasonKind.REQUEST, f"{gap}: {cause}.", stop_reason, f"{gap}.")
    conclusion.record_recovery(replace(NOT_CHECKED, remark="neither proved nor refuted"), reason)
