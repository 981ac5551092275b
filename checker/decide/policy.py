"""Checks a spec that is no machine, but leaves its bounds to the checker, as that of a truncation policy does.

Its invariants and `Recoverability` are decided as an edit of the small machine, and so for any cluster. A bound, a
query or a method on the command line asks for the full model at fixed bounds instead.

A temporal property such as `TruncationEnds` needs the graph of all states. So it is searched last, at a few bounds that
are small enough for that.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Final, TypeAlias

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.observer import Clock, Observer
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Verdict
from tidegauge.checker.checks.choose_plan import tries_all_sizes
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.constants import find_largest_constant
from tidegauge.checker.checks.spec_variants import bounds_table_of, derive_spec
from tidegauge.checker.core.result.exercise import with_thresholds
from tidegauge.checker.core.result.outcome import SKIPPED, InvariantOutcome, Outcome, unfinished
from tidegauge.checker.decide.stated_bounds import check_at_stated_bounds
from tidegauge.checker.options import QUICK, SEARCH, Options
from tidegauge.checker.review.comparison.design import with_code_findings
from tidegauge.checker.review.thresholds.comparisons import out_of_reach
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import ALL_SIZES, SIZES
from tidegauge.model.language.recovery import RECOVERABILITY

_Decide: TypeAlias = Callable[[Spec, Options, Observer, Command], Outcome]

_NEEDS_CERTIFY: Final = (
    "Larger sizes are open, since check proves them only for a policy on the rules and properties of "
    f'strong/policy-kip-279. Write method = "{QUICK}", and all_sizes = true under [certify].'
)


def is_policy_spec(spec: Spec) -> bool:
    return spec.document.data.get("method") == ALL_SIZES and not spec._is_machine


def check_policy(spec: Spec, options: Options, observer: Observer, command: Command, decide: _Decide) -> Outcome:
    """Decide every property of the spec. `decide` runs the three phases of an ordinary check."""
    temporal_names = [name for name in spec.invariants if name in spec.vocabulary().progress and name != RECOVERABILITY]
    other_names = tuple(name for name in spec.invariants if name not in temporal_names)
    if not (other_names or spec.queries):
        if spec.method != ALL_SIZES and not spec._is_unsized:  # the given size must be meant for these properties
            return decide(spec, options, observer, command)
        return _check_liveness(spec, temporal_names, options, options.clock(observer))

    expectations = {name: spec.expect[name] for name in other_names if name in spec.expect}
    other_spec = replace(spec, invariants=other_names, expect=expectations)
    outcome = _check_other_properties(other_spec, options, observer, command, decide)
    if temporal_names:
        outcome = _add_liveness(outcome, spec, temporal_names, options, observer)
    shown_spec = outcome._spec and replace(outcome._spec, invariants=spec.invariants, expect=spec.expect)
    return replace(outcome, _spec=shown_spec)


def _check_other_properties(
    spec: Spec, options: Options, observer: Observer, command: Command, decide: _Decide
) -> Outcome:
    from tidegauge.checker.kafka.machine.policies import convert_outcome, convert_to_machine

    asks_for_all_sizes = tries_all_sizes(spec, options, command)
    if asks_for_all_sizes and (machine_spec := convert_to_machine(spec)):
        # No command gets shortest counterexamples here, so the first one ends the check.
        machine_command = command if command.judges_idle else replace(command, may_stop_early=True)
        outcome = decide(machine_spec, options, observer, machine_command)
        return with_code_findings(spec, convert_outcome(outcome, machine_spec, spec))
    outcome = decide(replace(spec, method=QUICK, _is_unsized=False), options, observer, command)
    if asks_for_all_sizes and spec.method == ALL_SIZES and outcome.verdict is Verdict.HOLDS:
        return outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, _NEEDS_CERTIFY))
    return outcome


def _add_liveness(outcome: Outcome, spec: Spec, names: Sequence[str], options: Options, observer: Observer) -> Outcome:
    """Add the verdicts on the temporal properties. A stuck state does not spare them, since they may say more."""
    has_loss = any(verdict.trace and not verdict.is_about_runs for verdict in outcome.invariants)
    if outcome.was_interrupted or (has_loss and spec._expects_all_to_hold):
        skipped = (InvariantOutcome(name, Verdict.INCONCLUSIVE, is_about_runs=True, remark=SKIPPED) for name in names)
        return replace(outcome, invariants=(*outcome.invariants, *skipped))
    liveness = _check_liveness(spec, names, options, options.clock(observer))
    new_reasons = (reason for reason in liveness.reasons if reason not in outcome.reasons)
    # The report shows the bounds of one spec, which must be those of a counterexample if there is one.
    only_liveness_fails = liveness.verdict is Verdict.VIOLATED and outcome.verdict is not Verdict.VIOLATED
    return replace(
        outcome,
        invariants=(*outcome.invariants, *liveness.invariants),
        reservations=(*outcome.reservations, *new_reasons),
        _spec=liveness._spec if only_liveness_fails else outcome._spec,
    )


def _check_liveness(spec: Spec, names: Sequence[str], options: Options, clock: Clock) -> Outcome:
    """Search every state at each of the small bounds, until one gives no pass."""
    try:
        small_specs = _list_searchable_specs(spec, names, clock)
        # These searches need the whole graph in memory. Symmetry reduction is unsound for liveness.
        options = replace(options, scratch=None, checkpoint=None, resume=None, cluster=None, workers=1)
        options = replace(options, method=SEARCH, coverage=False, symmetry="off")
        for small_spec in small_specs:
            outcome = check_at_stated_bounds(small_spec, options, clock, Command(tests_vacuity=False))
            # At such small bounds, an action that never runs or a variable that is never written is no mistake.
            outcome = replace(outcome, never_enabled=(), never_written=(), _spec=small_spec)
            if outcome.verdict is not Verdict.HOLDS:
                return outcome
        with clock.phase("staging"):
            thresholds = out_of_reach(small_specs[0], SIZES)  # the first spec has the longest logs
    except KeyboardInterrupt as interruption:
        return unfinished(names, reason_of(interruption))
    # Drop the advice on which bound to raise, since the user cannot raise these bounds.
    return with_thresholds(outcome, {name: replace(threshold, bound="") for name, threshold in thresholds.items()})


def _list_searchable_specs(spec: Spec, names: Sequence[str], clock: Clock) -> list[Spec]:
    table = bounds_table_of(spec)
    largest_constant, _ = find_largest_constant(spec, clock) or (table.DEFAULT_LARGEST_CONSTANT, None)
    bare_spec = replace(spec, reachable=(), queries=())
    return [derive_spec(bare_spec, bounds, names) for bounds in table.for_liveness(largest_constant)]
