"""Looks for a stuck state beyond the bounds within which recovery is proved."""

from __future__ import annotations

from typing import Final

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.recovery_check import RECOVERY_ERRORS, RecoveryCheck
from tidegauge.checker.checks.rows import Plan, Row
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.plans.recovery_plans import STUCK_STATE_SEARCH
from tidegauge.checker.options import Options
from tidegauge.checker.review.conditions import (
    has_open_bounds,
    is_violated,
    recovery_holds_within_bounds,
)
from tidegauge.checker.review.scopes import spec_above_edited_constants
from tidegauge.checker.review.thresholds import edited_branches
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ModelFault


def search_longer_logs(conclusion: Conclusion, plan: Plan) -> None:
    """Run the plan with longer logs and more crashes. A stuck state replaces the verdict on recovery.

    Suppose that an edit refuses every write once a log has 3 records. If the bounds allow only 3, that looks like a
    full log, which counts as recovered without a further write. Only a longer log shows that the partition is stuck.
    Likewise, a counter that runs out at the third crash does no harm within two crashes.
    """
    try:
        if violation := find_stuck_at_larger_bounds(conclusion.spec, conclusion.options, conclusion.clock, plan):
            conclusion.record_recovery(violation)
    except ModelFault:
        if not is_violated(conclusion):  # as in any search, a counterexample is reported before a model error
            raise


def find_stuck_at_larger_bounds(spec: Spec, options: Options, clock: Clock, plan: Plan) -> InvariantOutcome | None:
    """Run the plan on `spec_above_edited_constants`, and return the verdict if it has found a stuck state.

    The user has asked about recovery, so a timeout or other limit propagates, and makes the check inconclusive.
    A `ModelFault` propagates too, since it has ended the search and so may hide a stuck state.
    """
    try:
        if larger_spec := spec_above_edited_constants(spec):
            check = RecoveryCheck(larger_spec, options, clock)
            verdict = check.run_plan(plan).verdict_or_raise()
            is_refuted = bool(verdict.trace)
            return verdict if is_refuted else None
    except ModelFault as model_error:
        raise check.extended_spec.rephrase(model_error) from model_error
    except RECOVERY_ERRORS:
        pass
    return None


# Without this row, KAFKA-12996 is not found, since its faulty branch needs four records.
_EDITED_BRANCHES: Final = Row("edited branches", edited_branches.search_after_branches, budget=budgets.BRANCH_SAMPLE)


LONGER_LOGS: Final = Row(
    "longer logs",
    search_longer_logs,
    when=[recovery_holds_within_bounds, has_open_bounds],
    plan=[*STUCK_STATE_SEARCH, _EDITED_BRANCHES],
)
