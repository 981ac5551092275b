"""Looks for a stuck state although the spec does not select `Recoverability`, since idle code keeps any invariant."""

from __future__ import annotations

from contextlib import suppress
from typing import Final

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.checks.checklist import show_final_stage
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.recovery_check import RECOVERY_ERRORS, RecoveryCheck
from tidegauge.checker.checks.rows import Plan, Row
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.methods.plans.conditions import unless
from tidegauge.checker.methods.plans.recovery_plans import STUCK_STATE_SEARCH
from tidegauge.checker.options import Options
from tidegauge.checker.review.conditions import is_violated, was_aborted
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.toml_file import INVARIANTS, PROGRESS
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.recovery import RECOVERABILITY


def omits_recovery(spec: Spec) -> bool:
    """Whether a user's code could keep every invariant by doing nothing, and the user has not asked to allow that.

    A query, a narrower selection and `progress = []` ask for less.
    """
    data = spec.document.data
    has_user_code = not all(SourceLocation(str(path), 0).is_ours for path in spec.protocol_source.code)
    is_narrowed = not {*data.get(INVARIANTS, ()), *data.get(PROGRESS, ())} <= {*spec.invariants}
    if not has_user_code or is_narrowed or spec.queries or data.get(PROGRESS) == []:
        return False
    if traits_of(spec.protocol_source).can_get_stuck_as_shipped():
        return False
    return RECOVERABILITY not in spec.invariants and RECOVERABILITY in spec.vocabulary()._on_request


def search_although_unselected(conclusion: Conclusion, plan: Plan) -> None:
    """Look for a stuck state although `Recoverability` is not selected, and record it as a violation."""
    show_final_stage("No stuck state", conclusion.build_outcome(), conclusion.clock.observer)
    if verdict := find_stuck_state(conclusion.spec, conclusion.options, conclusion.clock, plan):
        conclusion.record_recovery(verdict)


def find_stuck_state(spec: Spec, options: Options, clock: Clock, plan: Plan) -> InvariantOutcome | None:
    """Run the plan for a spec that need not select `Recoverability`, and return the verdict if it has a stuck state."""
    with suppress(*RECOVERY_ERRORS):
        optional_properties = spec.vocabulary()._on_request
        if RECOVERABILITY in optional_properties:
            finite_spec = spec.window()  # recovery needs a number in place of `--epochs unbounded`
            check = RecoveryCheck(finite_spec, options, clock).run_plan(plan)
            verdict = check.verdict_or_raise()  # a search that a limit has cut short must not count as finished
            return verdict if verdict.trace else None
    return None


def wants_stuck_state_search(conclusion: Conclusion) -> bool:
    """A spec that expects a violation admits a fault already."""
    spec = conclusion.spec
    return conclusion.command.seeks_stuck_state and spec._expects_all_to_hold and omits_recovery(spec)


UNASKED_STALL_SEARCH: Final = Row(
    "unasked stall search",
    search_although_unselected,
    when=[wants_stuck_state_search, unless(is_violated), unless(was_aborted)],
    plan=STUCK_STATE_SEARCH,
)
