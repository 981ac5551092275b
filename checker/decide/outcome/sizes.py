"""Turns a check that has tried several sizes of a model into the one `Outcome` that the user sees.

Suppose that a user adds the guard `offset > 5` to a machine, whose spec has logs of 3 records. The checker first
decides the invariants at those base bounds, and then tries to prove them for all sizes. If that fails, the result
holds for logs of 3, and a note says why there is no stronger one.

The outcome also has notes on clusters, since a proof for all sizes may cover only one.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.text import listed
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict, blame_stop
from tidegauge.checker.checks.bounded import CHECK_ENDING_LIMITS
from tidegauge.checker.checks.diagnostics import (
    ClusterProofFailure,
    ClusterSearched,
    ClusterViolated,
    CoveredActions,
    SizeProofFailure,
)
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.checks.spec_variants import states_cluster
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.meaning import is_for_any_cluster
from tidegauge.checker.core.result.outcome import Outcome, unfinished
from tidegauge.checker.decide.outcome.bounded import build_bounded_outcome
from tidegauge.checker.decide.outcome.wording import (
    SINGLE_CLUSTER_PREFIX,
    describe_cluster_failure,
    describe_size_failures,
)
from tidegauge.checker.decide.sizes.all_sizes_proof import prove_for_all_sizes
from tidegauge.checker.decide.sizes.standard_invariants import list_standard_verdicts
from tidegauge.checker.methods.walks import get_model_error
from tidegauge.checker.options import AUTO, QUICK
from tidegauge.checker.review.clusters.wording import describe_cluster_violation
from tidegauge.checker.spec.proof import ALL_SIZES, SIZES
from tidegauge.model.language.symbolic.terms import REPLICAS_BOUND

_LEARNED_LEMMAS_REASON: Final = "The proof needs learned lemmas, which hold for one size."


def _build_all_sizes_outcome(check: MachineCheck, limiting_bounds: Collection[str]) -> Outcome:
    """Return the check's verdicts, with the statistics and vacuity results of one of its subchecks.

    The `limiting_bounds` of that subcheck's outcome are usually the fixed bounds. A warning is right for
    `len(isr) >= 4` with three replicas, but needless for `offset > 5`, which a proof for all sizes covers.
    """
    spec = check.spec
    invariants = check.verdicts
    # Keep the verdicts as partial results, in case the check is cut short from here on.
    current_results().record(invariants)
    verdicts = {prop.verdict for prop in invariants}
    # After a proof, show the subcheck at the base bounds, from which it began.
    shown_check = check.last_subcheck if check.is_refuted or check.is_undecided else check.base_check
    statistics = build_bounded_outcome(shown_check or check.base_check, AUTO, limiting_bounds)
    # Whether the bounds have exercised each invariant. That says nothing while the verdict is open.
    exercises = {prop.name: prop.exercise for prop in statistics.invariants if not check.is_undecided}
    stop_reason = statistics.explored.stopped if verdicts == {Verdict.HOLDS} else _choose_stop_reason(check, verdicts)
    advice = ""
    if stop_reason is Stopped.SOME_SIZES:  # neither a proof for all sizes nor a counterexample
        advice = _explain_partial_result(check)
        # Drop the counts, which are about one size only, but keep the notes on the proof (`_account`).
        statistics = replace(unfinished((), stop_reason), _account=statistics._account)
    # The report shows the bounds of a counterexample, and otherwise shows the symbolic bounds as unbounded.
    shown_spec = (
        statistics._spec
        if statistics._spec and Verdict.VIOLATED in verdicts
        else replace(spec, unbounded=check.symbolic_bounds)
    )
    return replace(
        statistics,
        explored=replace(statistics.explored, stopped=reason_of(check.limit) if check.limit else stop_reason),
        invariants=tuple(replace(prop, exercise=exercises.get(prop.name)) for prop in invariants),
        phases=check.clock.seconds,
        method=ALL_SIZES,
        _spec=replace(shown_spec, invariants=spec.invariants, expect=spec.expect),
        _advice=advice,
    )._with_findings(*check.caveats)


def _choose_stop_reason(check: MachineCheck, verdicts: set[Verdict]) -> Stopped:
    """Return the reason why the check has ended, given that not every property holds."""
    leaves_recovery_open = check.recovery and check.command.may_stop_early
    if Verdict.INCONCLUSIVE not in verdicts and not leaves_recovery_open:
        return Stopped.SETTLED
    return Stopped.REFUTED if check.is_refuted_elsewhere or Verdict.VIOLATED in verdicts else Stopped.SOME_SIZES


def _explain_partial_result(check: MachineCheck) -> str:
    """Say what is known within bounds, and why no more is. The report names a limit itself."""
    if check.limit and reason_of(check.limit) in CHECK_ENDING_LIMITS:
        return check.describe_bounded_proofs()
    return f"{check.describe_bounded_proofs()} {_explain_size_failures(check)}".strip()


def _explain_size_failures(check: MachineCheck) -> str:
    return describe_size_failures(check.all_of(SizeProofFailure))


def build_machine_outcome(check: MachineCheck) -> Outcome:
    """Return the outcome of a machine, with notes on the sizes and clusters that its verdicts do not cover."""
    current_results().record(check.verdicts)
    # 1. It is refuted beyond the base bounds.
    if check.is_refuted and check.last_subcheck is not check.base_check:
        return _build_all_sizes_outcome(check, check.fixed_bounds)
    # 2. All that is known is about the base bounds.
    if check.is_refuted or check.is_undecided:
        return _add_standard_proofs(check, _build_bounded_outcome(check))._with_findings(*check.caveats)
    # 3. It is proved for all sizes.
    holds_in_any_cluster = all(is_for_any_cluster(verdict._bounds) for verdict in check.verdicts)
    leaves_clusters_open = not (holds_in_any_cluster or states_cluster(check.spec))
    # `len(isr) > 3` needs no warning, since other numbers of replicas were tried or not asked for.
    limiting_bounds = check.fixed_bounds - {REPLICAS_BOUND}
    # But lemmas that were learned from sampled states (`suggestion`) often fit one cluster only. They do not show which
    # other cluster to search, so then `len(isr) > 3` keeps its warning.
    if leaves_clusters_open and check.base_check.notes.suggestion:
        limiting_bounds = check.fixed_bounds
    notes = [_describe_audit_gap(check)]
    outcome = _build_all_sizes_outcome(check, limiting_bounds)
    # A counterexample in another cluster needs no further explanation.
    if leaves_clusters_open and not check.latest(ClusterViolated):
        notes.append(_explain_single_cluster(check))
    return _add_size_notes(check, outcome, " ".join(filter(None, notes)))


def _describe_audit_gap(check: MachineCheck) -> str:
    """Return a warning if the code has a constant that is too large for the audit, and otherwise an empty text."""
    from tidegauge.checker.core.prove.all_sizes.audit import LARGEST_CONSTANT

    if check.limit or check.largest_constant_and_line is None:  # after a limit, start no further work
        return ""
    constant, location = check.largest_constant_and_line
    location_text = f" at {location.portable}" if location else ""
    if constant > LARGEST_CONSTANT:
        return f"The audit of this proof does not reach the number {constant}{location_text}."
    return ""


def _explain_single_cluster(check: MachineCheck) -> str:
    """Say why the proof covers only the spec's number of replicas and min ISR."""
    # `in_any_cluster` is None if even the unedited machine has no proof for any cluster, so the edit is not at fault.
    # A spec whose min ISR exceeds its replicas could have no such proof with any machine.
    if check.edits.in_any_cluster() is None and check.min_isr_fits_replicas:
        return f"{SINGLE_CLUSTER_PREFIX}, as it always is for this machine."
    if failure := check.latest(ClusterProofFailure):
        return describe_cluster_failure(failure)
    return ""


def _build_bounded_outcome(check: MachineCheck) -> Outcome:
    """Return the ordinary outcome of the base check, amended by what became of the attempts at larger sizes."""
    base_check = check.base_check
    # The spec must accept the sizes, so only the fixed bounds can keep a verdict from being exercised.
    outcome = build_bounded_outcome(base_check, QUICK, check.fixed_bounds)
    # Notes on larger sizes only qualify a pass.
    if base_check.undecided_invariants or base_check.violated_invariants or check.is_refuted_elsewhere:
        return outcome
    if check.limit:  # a pass must not depend on a resource limit
        stop_reason = reason_of(check.limit)
        if stop_reason is not Stopped.SOME_SIZES:
            return outcome.with_reason(blame_stop(ReasonKind.REQUEST, "Larger sizes are open", stop_reason))
        text = f"Larger sizes are open: {_explain_size_failures(check)}"
        return outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, text, stop_reason))
    return _add_size_notes(
        check, outcome, f"{_explain_missing_proof(check)} {_describe_unreached_number(check)}".strip()
    )


def _add_standard_proofs(check: MachineCheck, outcome: Outcome) -> Outcome:
    """Give each standard invariant its proof for all sizes, if it has one although another invariant has none."""
    proved = {verdict.name: verdict for verdict in list_standard_verdicts(check) if verdict.verdict is Verdict.HOLDS}
    if not proved or check.is_refuted or check.limit:
        return outcome
    for verdict in outcome.invariants:
        if verdict.name in proved:
            proved[verdict.name] = replace(proved[verdict.name], exercise=verdict.exercise)
    others = listed([name for name in check.invariant_names if name not in proved])
    findings = (
        finding._replace(text=f"For {others}: {finding.text}") if finding.kind is FindingKind.SIZES else finding
        for finding in outcome._search_findings
    )
    verdicts = (proved.get(verdict.name, verdict) for verdict in outcome.invariants)
    outcome = replace(outcome, invariants=tuple(verdicts), _search_findings=tuple(findings))
    return outcome._with_findings(Finding(FindingKind.SIZES, _describe_audit_gap(check)))


def _explain_missing_proof(check: MachineCheck) -> str:
    """Say why invariants that hold at the base bounds have no proof for all sizes."""
    if check.base_check.unproved_invariants:  # only a complete search has shown that they hold
        return "The written lemmas do not prove the invariants, so there is no proof for all sizes."
    has_added_lemmas = bool(check.base_check.notes.learned)
    are_from_templates = bool(check.base_check.notes.guesses)  # unlike learned lemmas, these fit any size
    if not has_added_lemmas or are_from_templates:
        return _explain_size_failures(check)
    reason = _LEARNED_LEMMAS_REASON
    if check.has_run(prove_for_all_sizes):
        reason += f" {_explain_size_failures(check)}"
    return reason


def _describe_unreached_number(check: MachineCheck) -> str:
    """A user who accepts the bounds should know if a line such as `offset > 5` does nothing within them."""
    constant, location = check.largest_constant_and_line or (0, None)
    if location and constant >= min(check.spec.all_bounds()[name] for name in SIZES):
        return f"These bounds may not reach the number {constant} at {location.portable}."
    return ""


def _add_size_notes(check: MachineCheck, outcome: Outcome, sizes_note: str) -> Outcome:
    """Add the notes on sizes and clusters, and withdraw the warnings about actions that do run at larger bounds."""
    if model_error := get_model_error(check):
        sizes_note += f" A longer run has a model error: {model_error}"
    violation = check.latest(ClusterViolated)
    searched_clusters = sorted({search.cluster for search in check.all_of(ClusterSearched)})
    if searched_clusters and not violation:
        clusters = listed([*map(str, searched_clusters)])
        sizes_note = f"{sizes_note} A short search found no loss with (replicas, min ISR) = {clusters}.".lstrip()
    caveats = [Finding(FindingKind.SIZES, sizes_note)]
    if violation:
        text = describe_cluster_violation(violation, check.spec)
        caveats.append(Finding(FindingKind.OTHER_CLUSTER, text, requirements=(Requirement.CLUSTERS,)))
    covered_actions = {name for actions in check.all_of(CoveredActions) for name in actions.names}
    dead_actions = tuple(name for name in outcome.never_enabled if name not in covered_actions)
    uncovered_actions = tuple(name for name in outcome._unseen if name not in covered_actions)
    return replace(outcome, never_enabled=dead_actions, _unseen=uncovered_actions)._with_findings(*caveats)
