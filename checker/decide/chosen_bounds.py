"""Runs the check of a machine that leaves its size to the checker: at its base bounds, and then for all sizes.

A temporal (liveness) property needs a graph of every state, and so is decided only at the base bounds. In both specs
and outcomes, the field `invariants` lists both kinds of property.

A plan does not raise at a timeout or Ctrl-C, but saves that in `check.limit`.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.choose_plan import resolve_method
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.group import RecoveryGroup
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.decide.outcome.sizes import (
    build_machine_outcome,
)
from tidegauge.checker.decide.plans.bounded import WITNESSES_AFTER_EARLY_END
from tidegauge.checker.decide.plans.machine import MACHINE
from tidegauge.checker.decide.stated_bounds import STAGE_TITLES, check_at_stated_bounds, show_checklist
from tidegauge.checker.methods.bounded_outcome import interrupted_outcome
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ModelFault


def check_at_chosen_bounds(
    spec: Spec, options: Options, clock: Clock, command: Command, recovery: RecoveryGroup | None
) -> Outcome:
    # Leave out the temporal properties (`progress`). The list gets shorter only if the spec selects some.
    invariant_names = [name for name in spec.invariants if name not in spec.vocabulary().progress]
    if len(invariant_names) < len(spec.invariants):
        return _check_machine_and_liveness(spec, invariant_names, options, clock, command, recovery)
    return _check_machine(spec, options, clock, command, recovery)


def _at_fixed_bounds(spec: Spec) -> Spec:
    """Replace the method "all-sizes" with `quick`, which keeps the spec's bounds and accepts any counterexample."""
    return replace(spec, method=QUICK)


def _check_machine(
    spec: Spec, options: Options, clock: Clock, command: Command, recovery: RecoveryGroup | None
) -> Outcome:
    """Decide a machine's invariants at its base bounds, and then at larger bounds."""
    try:
        base_check = BoundedCheck.from_spec(
            spec, resolve_method(_at_fixed_bounds(spec), options, command), clock, command
        )
        # The two checks appear to the user as one.
        stages = show_checklist(clock, recovery, *STAGE_TITLES, "Larger sizes")
        base_check = replace(base_check, recovery=recovery, is_announced=True, stages=stages, stops_at_model_error=True)
        check = MachineCheck(
            spec,
            spec.invariants,
            options,
            clock,
            command,
            base_check=base_check,
            recovery=recovery,
            is_announced=True,
            stages=stages,
        )
        check.run_plan(MACHINE)
        if not check.is_refuted:
            # The plan may have ended before finding the witnesses.
            base_check.run_plan(WITNESSES_AFTER_EARLY_END, to_the_end=True)
        return build_machine_outcome(check)
    except LimitReached as limit:
        return interrupted_outcome(spec.invariants, limit, clock)
    except ModelFault as model_error:
        raise spec.rephrase(model_error) from model_error


def _check_machine_and_liveness(
    spec: Spec,
    invariant_names: Sequence[str],
    options: Options,
    clock: Clock,
    command: Command,
    recovery: RecoveryGroup | None,
) -> Outcome:
    """Decide all of a machine's properties at its base bounds, and then the invariants at larger bounds."""
    base_outcome = check_at_stated_bounds(_at_fixed_bounds(spec), options, clock, command, recovery)
    # Larger sizes are worth trying only if every invariant holds at the base bounds.
    if any(prop.verdict is not Verdict.HOLDS for prop in base_outcome.invariants if prop.name in invariant_names):
        return base_outcome
    # A temporal property is violated, and this command needs only one counterexample.
    if base_outcome.verdict is Verdict.VIOLATED and command.may_stop_early:
        return base_outcome

    larger_outcome = _check_machine(replace(spec, invariants=tuple(invariant_names)), options, clock, command, recovery)
    return _merge_machine_outcomes(spec, invariant_names, base_outcome, larger_outcome)


def _merge_machine_outcomes(
    spec: Spec, invariant_names: Sequence[str], base_outcome: Outcome, larger_outcome: Outcome
) -> Outcome:
    """Join the verdicts on the invariants at larger sizes with those on the temporal properties at the base bounds."""
    base_bounds = tuple(spec.used_bounds().items())
    temporal_verdicts = (
        replace(prop, _bounds=base_bounds) for prop in base_outcome.invariants if prop.name not in invariant_names
    )
    verdicts = (*larger_outcome.invariants, *temporal_verdicts)
    if larger_outcome.verdict is Verdict.VIOLATED:
        return replace(larger_outcome, invariants=verdicts)
    # The report describes the search at the base bounds. From the larger sizes it needs the warnings, and the list of
    # the model's simplifications that were proved safe, which a later phase would otherwise warn about.
    warnings = larger_outcome._search_findings
    proof_notes = larger_outcome._account
    report_notes = replace(
        base_outcome._account, safe_shortcuts=proof_notes.safe_shortcuts, unedited_actions=proof_notes.unedited_actions
    )
    merged_outcome = replace(base_outcome, invariants=verdicts, _search_findings=warnings, _account=report_notes)
    # The merged outcome cannot pass if either part did not.
    return replace(merged_outcome, reservations=(*base_outcome.reservations, *larger_outcome.reasons))
