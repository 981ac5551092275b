"""Looks for a violation of a machine's invariants in other clusters, if its proof is for only one.

The search begins in the smallest cluster in which the induction for any cluster has failed, and goes on to seven
clusters of up to five replicas. A violation there changes no verdict. It becomes a warning, with the command that
reproduces it.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from itertools import product
from typing import TYPE_CHECKING, Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.checks.diagnostics import (
    ClusterAssumption,
    ClusterSearched,
    ClusterStepFailed,
    ClusterViolated,
)
from tidegauge.checker.checks.machine import MAX_SEARCHED_SIZE, MachineCheck
from tidegauge.checker.checks.rows import MethodResult, Plan, Row
from tidegauge.checker.checks.spec_variants import (
    BOUNDS_ERRORS,
    derive_spec,
    states_cluster,
)
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.meaning import cluster_text, is_for_any_cluster
from tidegauge.checker.methods.harsher import search_for_loss
from tidegauge.checker.methods.larger_ctis import is_inductive
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.plans.harsher import IN_ANOTHER_CLUSTER
from tidegauge.checker.review.clusters.wording import name_action
from tidegauge.checker.review.lowered_runs import report_lowered_run
from tidegauge.checker.review.shortcuts.undone import make_version
from tidegauge.checker.spec.proof import CLUSTER, COUNTS

if TYPE_CHECKING:
    pass

#: The cluster with a CTI is the likeliest to have a bug, so it gets this many times the budget of another.
_CTI_BUDGET_FACTOR: Final = 12


def search_other_clusters(check: MachineCheck, max_states: int, search_plan: Plan) -> Iterator[MethodResult]:
    """Search each cluster in which induction is not known to hold, and stop at the first violation.

    A search gets deeper in short logs, so those come first. Then come bounds above the numbers in the edit, which
    may have to be lowered for that.
    """
    failure = check.latest(ClusterStepFailed)
    cti_cluster = None
    if failure and failure.claim:  # a model error suggests no violation to search for
        cti_cluster = failure.cluster
    needs_shortcut = failure is not None and failure.is_fault
    clusters = [*filter(None, dict.fromkeys((cti_cluster, *check.bounds_table.OTHER_CLUSTERS)))]
    searchable = check.lowered or check
    sizes = searchable.size_above_numbers, searchable.size_for_paths
    specs = {}
    versions = (check.spec, 1), *((searchable.spec, size if size <= MAX_SEARCHED_SIZE else 1) for size in sizes)
    for (version, least_size), cluster in product(versions, clusters):
        bounds = {**version.all_bounds(), **check.bounds_table.in_cluster(*cluster, check.symbolic_bounds)}
        # Faults count from 1, unlike offsets and epochs, so one fewer is enough.
        bounds |= {name: max(bounds[name], least_size - (name in COUNTS)) for name in check.symbolic_bounds}
        specs[cluster, *bounds.values()] = version, cluster, bounds
    unsearched = set()
    for version, cluster, bounds in specs.values():
        result = None  # it stays None if the model or the search refuses the sizes
        with check.stages.show_side_work("Searching other clusters"), suppress(*BOUNDS_ERRORS):
            spec = derive_spec(version, bounds, check.invariant_names)
            if cluster != cti_cluster and is_inductive(check, spec):
                continue
            if cluster == cti_cluster and needs_shortcut:
                spec = make_version(spec, check.edits.list_undoings(), check.invariant_names)
            budget = _CTI_BUDGET_FACTOR * max_states if cluster == cti_cluster else max_states
            result = search_for_loss(check, spec, budget, search_plan)
        if result is None or result.gap or (check.options.depth and not result.violation):  # no walks under --depth
            unsearched.add(cluster)
        elif not result.violation:
            yield ClusterSearched(cluster)
        elif version is check.spec:
            run_bounds = {name: dict(result.trace.bounds)[name] for name in (*CLUSTER, *check.symbolic_bounds)}
            yield ClusterViolated(cluster, result.trace.predicate.name, len(result.trace.steps), run_bounds)
            return
        else:
            yield report_lowered_run(check.spec, result.trace, check.clock.observer)
            return
    yield Finding(FindingKind.CHECKED, f"The clusters were {listed([*map(str, clusters)])}.", Requirement.CLUSTERS)
    if problem := _find_search_gap(check, max(sizes), sorted(unsearched)):
        text = f"Other clusters are open: {problem} If your design is for one cluster, state it under [bounds]."
        yield Finding(FindingKind.OPEN, text, requirements=(Requirement.CLUSTERS,))


def _find_search_gap(check: MachineCheck, size: int, unsearched: list[tuple[int, int]]) -> str:
    """Say why the silence of the searches does not count, or return "" if it does."""
    if size > MAX_SEARCHED_SIZE:
        line = check.edits.locate_largest_number()
        return f"no search reaches all cases of the edit at {line.portable}. Make its numbers smaller."
    if unsearched:
        return f"with {cluster_text(*unsearched[0])}, the design is too large to search, or has a model error."
    if (failure := check.latest(ClusterStepFailed)) and failure.is_fault:
        return f"in some of them, the lemmas may not survive {name_action(failure.action)}."
    if assumption := check.latest(ClusterAssumption):
        return assumption.description
    return ""


def leaves_other_clusters_open(check: MachineCheck) -> bool:
    """The spec states no cluster, and there is no proof for any cluster."""
    return not states_cluster(check.spec) and not all(is_for_any_cluster(verdict._bounds) for verdict in check.verdicts)


#: A worker may rehearse this row, so `ahead.py` lists all that it reads of earlier results.
OTHER_CLUSTERS: Final = Row(
    "other clusters",
    search_other_clusters,
    when=[leaves_other_clusters_open],
    budget=budgets.CLUSTER_WALKS,
    plan=IN_ANOTHER_CLUSTER,
)
