"""Decides `Recoverability` after the other properties, and runs further searches for a stuck state.

`plans/conclusion.py` calls these functions. They pass a verdict to `Conclusion.record_recovery`, or yield a caveat.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.notes import report_partial_outcome
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.text import listed
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped
from tidegauge.checker.core.prove.answers import RecoveryNotProved
from tidegauge.checker.core.prove.circuit import TooWide
from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.meaning import cluster_text
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.core.trace.compact import run_of
from tidegauge.checker.decide.checks.checklist import CAVEATS_TITLE, RECOVERY_TITLE, Checklist, show_final_stage
from tidegauge.checker.decide.checks.conclusion import NOT_CHECKED, Conclusion
from tidegauge.checker.decide.checks.diagnostics import ClusterViolated, RecoveryModelError
from tidegauge.checker.decide.checks.recovery_check import RECOVERY_ERRORS, RecoveryCheck
from tidegauge.checker.decide.checks.rows import Plan
from tidegauge.checker.decide.checks.spec_variants import bounds_table_of, derive_spec
from tidegauge.checker.decide.methods.harsher import MANY_CRASHES, VersionResult, check_version
from tidegauge.checker.decide.outcome.lowered_runs import report_lowered_run
from tidegauge.checker.decide.outcome.wording import describe_cluster_violation
from tidegauge.checker.kafka.copies import find_edits, get_edits
from tidegauge.checker.kafka.lowered import lower_for_requirements
from tidegauge.checker.options import AUTO, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.lowered_bounds import LARGEST_SEARCHED
from tidegauge.checker.spec.proof import ALL_SIZES, CLUSTER, COUNTS, SIZES
from tidegauge.checker.spec.symbolic import fixed_fault_counts
from tidegauge.checker.spec.toml_file import INVARIANTS, PROGRESS
from tidegauge.model.errors import ModelFault, SourceLocation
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


def spec_above_edited_constants(spec: Spec) -> Spec | None:
    """Return a machine's spec with longer logs and more crashes, or None if the user has chosen its bounds."""
    edits = find_edits(spec)
    # Only the method "all-sizes" lets the checker choose other bounds.
    if not edits or spec.method != ALL_SIZES:
        return None
    bounds = bounds_table_of(spec).for_stuck_states(edits.largest_number())
    if edits.may_count():
        bounds = {**bounds, "crashes": MANY_CRASHES}
    # The crashes and losses that the user has stated stay as they are.
    raised_bounds = {name: size for name, size in bounds.items() if name not in fixed_fault_counts(spec)}
    return replace(spec._resized(raised_bounds), method=AUTO) if raised_bounds else None


def search_longer_logs(conclusion: Conclusion, plan: Plan) -> None:
    """Run the plan with longer logs and more crashes. A stuck state replaces the verdict on recovery.

    Suppose that an edit refuses every write once a log has 3 records. If the bounds allow only 3, that looks like a
    full log, which counts as recovered without a further write. Only a longer log shows that the partition is stuck.
    Likewise, a counter that runs out at the third crash does no harm within two crashes.
    """
    if violation := find_stuck_at_larger_bounds(conclusion.spec, conclusion.options, conclusion.clock, plan):
        conclusion.record_recovery(violation)


def find_stuck_at_larger_bounds(spec: Spec, options: Options, clock: Clock, plan: Plan) -> InvariantOutcome | None:
    """Run the plan on `spec_above_edited_constants`, and return the verdict if it has found a stuck state.

    The user has asked about recovery, so a timeout or other limit propagates, and makes the check inconclusive.
    """
    with suppress(*RECOVERY_ERRORS):
        if larger_spec := spec_above_edited_constants(spec):
            verdict = RecoveryCheck(larger_spec, options, clock).run_plan(plan).verdict_or_raise()
            is_refuted = bool(verdict.trace)
            return verdict if is_refuted else None
    return None


def search_other_clusters(conclusion: Conclusion, plan: Plan) -> Iterator[Finding | Difference]:
    """Look for a stuck state in other clusters, which no proof of recovery covers. As for a loss, the verdict stays.

    The real numbers are searched even if there is a lowered copy, which lacks the longer runs below a large number.
    """
    spec = conclusion.spec
    check = conclusion.machine_check
    needs_larger_size = check.list_search_sizes() and check.largest_threshold <= LARGEST_SEARCHED
    sized_spec = check.spec_for_paths if needs_larger_size else spec
    with Checklist(conclusion.clock.observer, CAVEATS_TITLE).show_side_work("Searching other clusters"):
        for cluster, result in _search_each_cluster(conclusion, sized_spec, plan):
            if result.violation:
                yield _report_stuck_cluster(spec, cluster, result)
                return
            if result.gap:
                yield _leave_cluster_open(cluster, result.gap)
        yield from _search_lowered_clusters(conclusion, plan)
    text = f"Only a search has looked for a stuck state, in {listed([*map(str, check.bounds_table.STUCK_CLUSTERS)])}."
    yield Finding(FindingKind.CHECKED, text, Requirement.CLUSTERS)


def _search_lowered_clusters(conclusion: Conclusion, plan: Plan) -> Iterator[Finding | Difference]:
    """Search the other clusters again with lowered numbers, and at sizes that reach those."""
    if lowered := conclusion.machine_check.lowered:
        for cluster, result in _search_each_cluster(conclusion, lowered.spec_for_paths, plan):
            if result.violation:
                yield report_lowered_run(conclusion.spec, result.trace, conclusion.clock.observer)
                return
            if result.gap and lower_for_requirements(conclusion.spec):
                yield _leave_cluster_open(cluster, result.gap)


def _search_each_cluster(
    conclusion: Conclusion, spec: Spec, plan: Plan
) -> Iterator[tuple[tuple[int, int], VersionResult]]:
    # Staging the whole original in each cluster would take longer than the search.
    spec = replace(spec, protocol_source=get_edits(spec).trusting_unedited())
    for cluster in bounds_table_of(spec).STUCK_CLUSTERS:
        version = derive_spec(spec, dict(zip(CLUSTER, cluster, strict=True)), [RECOVERABILITY])
        yield cluster, check_version(version, plan, conclusion.options, conclusion.clock)


def _report_stuck_cluster(spec: Spec, cluster: tuple[int, int], result: VersionResult) -> Finding:
    assert result.violation is not None
    bounds = {name: result.violation.bounds[name] for name in (*CLUSTER, *SIZES, *COUNTS)}
    violation = ClusterViolated(cluster, RECOVERABILITY, len(result.trace.steps), bounds)
    text = f"{describe_cluster_violation(violation, spec)} The run is: {'; '.join(run_of(result.trace))}."
    text += " If your design is for one cluster, state it under [bounds]."
    return Finding(FindingKind.OTHER_CLUSTER, text, requirements=(Requirement.CLUSTERS,))


def _leave_cluster_open(cluster: tuple[int, int], gap: str) -> Finding:
    text = f"Recovery is open with {cluster_text(*cluster)}. {gap} State your cluster under [bounds]."
    return Finding(FindingKind.OPEN, text, requirements=(Requirement.CLUSTERS,))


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
