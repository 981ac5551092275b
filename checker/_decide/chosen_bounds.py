"""Runs a check for which the user has left the model's size to the checker (`method = "all-sizes"`).

Suppose that a spec selects the invariant `Durability` and the temporal (liveness) property `TruncationEnds`. The first
can be proved for all sizes. The second needs a graph of every state, and so small bounds. That takes two checks, which
are merged into one `Outcome`: "`Durability` holds for all sizes, and `TruncationEnds` at these bounds". In both specs
and outcomes, the field `invariants` lists both kinds of property.

The caller has turned the command line into a member of `Sizes`, which says how to decide the invariants:

    check SPEC                        ALL              look for a bug, and try a proof for all sizes
    check SPEC --never EXPR           GIVEN            stay at the bounds that the spec and the flags give
    check SPEC --replicas 2           LONGER_LOGS      look for a bug with longer logs, and go on as for GIVEN
    check SPEC --records 3            FEWER_REPLICAS   look for a bug with fewer replicas, and go on as for GIVEN
    check SPEC --invariant TEMPORAL   LIVENESS         there are no invariants to decide
    check machine.py                  MACHINE          begin at the base bounds, then go larger

SPEC uses the full Kafka model.

Each case runs a plan, such as `POLICY` for ALL, on a check object, which collects the results. A plan does not raise at
a timeout or Ctrl-C, but saves that in `check.limit`. Work at the spec's own bounds can also go to
`check_at_stated_bounds`, the ordinary check of one size.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tidegauge.checker._base.limits import LimitReached, reason_of
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import InconclusiveReason, Verdict
from tidegauge.checker._core.results.outcome import Outcome, unfinished
from tidegauge.checker._decide.ahead import warm_cache
from tidegauge.checker._decide.choose_plan import Sizes, resolve_method
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.bounded import CHECK_ENDING_LIMITS, BoundedCheck
from tidegauge.checker._decide.groups.group import RecoveryGroup
from tidegauge.checker._decide.groups.machine import MachineCheck
from tidegauge.checker._decide.outcome.bounded import build_bounded_outcome, interrupted_outcome
from tidegauge.checker._decide.outcome.sizes import (
    build_all_sizes_outcome,
    build_liveness_outcome,
    build_machine_outcome,
)
from tidegauge.checker._decide.partial_results import current_results
from tidegauge.checker._decide.plans.bounded import WITNESSES_AFTER_EARLY_END
from tidegauge.checker._decide.plans.machine import MACHINE
from tidegauge.checker._decide.plans.policy import FEWER_REPLICAS, LIVENESS, LONGER_LOGS, POLICY
from tidegauge.checker._decide.stated_bounds import STAGE_TITLES, check_at_stated_bounds, show_checklist
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ModelFault


def check_at_chosen_bounds(
    sizes: Sizes, spec: Spec, options: Options, clock: Clock, command: Command, recovery: RecoveryGroup | None
) -> Outcome:
    """Check a spec in the way that the table above gives for `sizes`."""
    # Leave out the temporal properties (`progress`). The list gets shorter only if the spec selects some.
    invariant_names = [name for name in spec.invariants if name not in spec.vocabulary().progress]
    if sizes is Sizes.MACHINE and len(invariant_names) < len(spec.invariants):
        return _check_machine_and_liveness(spec, invariant_names, options, clock, command, recovery)
    if sizes is Sizes.MACHINE:
        return _check_machine(spec, options, clock, command, recovery)
    check = AllSizesCheck(spec, invariant_names, options, clock, command, recovery=recovery, is_announced=True)
    if sizes is Sizes.LIVENESS:
        return build_liveness_outcome(check.run_plan([LIVENESS]))
    if sizes is Sizes.ALL:
        return _check_full_model(check)
    if sizes is Sizes.LONGER_LOGS:
        # The user's bounds, such as `--replicas 2`, leave the length of logs open, so try longer logs first.
        check.run_plan(LONGER_LOGS)
        if check.is_refuted or check.limit:
            return build_all_sizes_outcome(check, check.fixed_bounds)
    return _check_at_given_bounds(check, tries_fewer_replicas=sizes is Sizes.FEWER_REPLICAS)


def _at_fixed_bounds(spec: Spec) -> Spec:
    """Replace the method "all-sizes" with `quick`, which keeps the spec's bounds and accepts any counterexample."""
    return replace(spec, method=QUICK)


def _check_full_model(check: AllSizesCheck) -> Outcome:
    """Decide a spec of the full Kafka model for all sizes. A second process fills the cache meanwhile."""
    options = check.options
    titles = ["Searching short runs", "Proof at small bounds", "Proof for all sizes, or searching long runs"]
    if check.temporal_names:
        titles.insert(1, f"{listed(check.temporal_names)} at small bounds")
    check = replace(check, stages=show_checklist(check.clock, check.recovery, *titles))
    later_parts = current_results().later_parts
    if later_parts and options.cache and later_parts.parts.worker_count > bool(check.recovery):
        spec = replace(check.spec, invariants=tuple(check.invariant_names))
        later_parts.start("cache", warm_cache, spec)
    return build_all_sizes_outcome(check.run_plan(POLICY), check.fixed_bounds)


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
    return _add_inconclusive_reasons(merged_outcome, larger_outcome.reasons)


def _add_inconclusive_reasons(outcome: Outcome, reasons: Sequence[InconclusiveReason]) -> Outcome:
    """Add another check's reasons for being inconclusive, so that a merged outcome cannot pass if either part did not.

    `outcome.reasons` is computed: it has what the outcome's own search implies, and then the stored `reservations`.
    """
    return replace(outcome, reservations=(*outcome.reservations, *reasons))


def _check_at_given_bounds(check: AllSizesCheck, tries_fewer_replicas: bool) -> Outcome:
    """Decide the invariants at the spec's bounds, and the temporal properties at small bounds.

    With `tries_fewer_replicas`, first look for a counterexample with fewer replicas, which is much cheaper.
    """
    spec = _at_fixed_bounds(replace(check.spec, invariants=tuple(check.invariant_names)))
    # This copy has the same options and clock, but collects its own results. Its plan lowers the number of replicas.
    early_search = replace(check, spec=spec)
    if tries_fewer_replicas:
        early_search.run_plan(FEWER_REPLICAS)
    if early_search.last_subcheck and early_search.is_refuted:
        # The last subcheck has replayed the counterexample with all replicas.
        outcome = build_bounded_outcome(early_search.last_subcheck, QUICK, early_search.fixed_bounds)
    elif early_search.limit:
        outcome = unfinished(spec.invariants, reason_of(early_search.limit))
    else:
        outcome = check_at_stated_bounds(spec, check.options, check.clock, check.command, check.recovery)
    return _add_liveness(check, outcome) if check.temporal_names else outcome


def _add_liveness(check: AllSizesCheck, outcome: Outcome) -> Outcome:
    """Decide the temporal properties at small bounds, and add their verdicts to the outcome of the invariants."""
    # After Ctrl-C, or with no time, memory or disk left, they stay undecided.
    stop_reason = outcome.explored.stopped
    if stop_reason and stop_reason in CHECK_ENDING_LIMITS:
        liveness = unfinished(check.temporal_names, stop_reason)
    else:
        liveness = build_liveness_outcome(check.run_plan([LIVENESS]))
    new_reasons = [reason for reason in liveness.reasons if reason not in outcome.reasons]
    # The report shows the bounds of one spec, which must be those of the counterexample if there is one.
    only_liveness_fails = liveness.verdict is Verdict.VIOLATED and outcome.verdict is not Verdict.VIOLATED
    shown_spec = liveness._spec if only_liveness_fails else outcome._spec
    merged_outcome = replace(outcome, invariants=(*outcome.invariants, *liveness.invariants), _spec=shown_spec)
    return _add_inconclusive_reasons(merged_outcome, new_reasons)
