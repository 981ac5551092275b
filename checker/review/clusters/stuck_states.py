"""Looks for a stuck state in other clusters, which no proof of recovery covers."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.checks.checklist import CAVEATS_TITLE, Checklist
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.diagnostics import ClusterViolated
from tidegauge.checker.checks.rows import Plan, Row
from tidegauge.checker.checks.spec_variants import bounds_table_of, derive_spec, states_cluster
from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.meaning import cluster_text
from tidegauge.checker.core.trace.compact import run_of
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.lowered import lower_for_requirements
from tidegauge.checker.methods.harsher import VersionResult, check_version
from tidegauge.checker.methods.plans.harsher import STUCK_VERSION
from tidegauge.checker.review.clusters.wording import describe_cluster_violation
from tidegauge.checker.review.conditions import has_good_verdict, recovery_holds
from tidegauge.checker.review.lowered_runs import report_lowered_run
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.lowered_bounds import LARGEST_SEARCHED
from tidegauge.checker.spec.proof import CLUSTER, COUNTS, SIZES
from tidegauge.model.language.recovery import RECOVERABILITY


def search_other_clusters(conclusion: Conclusion, plan: Plan) -> Iterator[Finding | Difference]:
    """Report the first cluster with a stuck state. As for a loss, the verdict stays.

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


def asks_for_any_cluster(conclusion: Conclusion) -> bool:
    return conclusion.tried_all_sizes and conclusion.spec._expects_all_to_hold and not states_cluster(conclusion.spec)


STUCK_CLUSTERS: Final = Row(
    "stuck in other clusters",
    search_other_clusters,
    when=[has_good_verdict, recovery_holds, asks_for_any_cluster],
    plan=STUCK_VERSION,
)
