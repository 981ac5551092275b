"""Finds out whether a machine, which is safe as configured, is also safe in other clusters.

A leader that commits as soon as `len(isr) >= 2` is safe with min ISR 2, and wrong with min ISR 3.

`prove_for_any_cluster` tries an induction with the cluster unknown. In the example, the commit breaks a claim. That is
only a CTI, since the state before the step may be unreachable.

`search_other_clusters` then looks for a real violation, first in the smallest cluster with that CTI, and then in seven
clusters of up to five replicas. A violation there changes no verdict. It becomes a warning, with the command that
reproduces it.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial
from itertools import product
from typing import TYPE_CHECKING, Final

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.text import listed
from tidegauge.checker.core.prove.places import is_library_code
from tidegauge.checker.core.result.evidence.verdict import Evidence, InductiveProof
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.meaning import cluster_text
from tidegauge.checker.decide.checks.bounded import BoundedCheck, Faulty
from tidegauge.checker.decide.checks.diagnostics import (
    ClaimsDropped,
    ClusterAssumption,
    ClusterProofFailure,
    ClusterSearched,
    ClustersRefused,
    ClusterStepFailed,
    ClusterViolated,
    HistoryNeeded,
)
from tidegauge.checker.decide.checks.machine import MAX_SEARCHED_SIZE, MachineCheck
from tidegauge.checker.decide.checks.rows import MethodResult, Plan, Row
from tidegauge.checker.decide.checks.spec_variants import (
    BOUNDS_ERRORS,
    derive_spec,
    for_search_only,
    list_edited_actions,
)
from tidegauge.checker.decide.methods.findings import shortcuts
from tidegauge.checker.decide.methods.findings.undone import make_version
from tidegauge.checker.decide.methods.harsher import VersionResult, check_version, replay_at
from tidegauge.checker.decide.methods.sizes import all_sizes_proof
from tidegauge.checker.decide.methods.walks import Walks
from tidegauge.checker.decide.outcome.lowered_runs import report_lowered_run
from tidegauge.checker.decide.outcome.wording import name_action
from tidegauge.checker.kafka.copies import find_edits
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import CLUSTER, COUNTS

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.all_sizes.attempt import AllSizesAttempt

#: The cluster with a CTI is the likeliest to have a bug, so it gets this many times the budget of another.
_CTI_BUDGET_FACTOR: Final = 12
#: Half of a budget, but at most so many states, goes to a search for shallow bugs. The rest goes to random walks.
_MAX_SAMPLED_STATES: Final = 3_000_000


def prove_for_any_cluster(check: MachineCheck, solver_budget: int | None = None) -> Iterator[MethodResult]:
    """Yield a proof for any cluster and all sizes, and a diagnostic for whatever fell short.

    An attempt ends in one of four ways:

    - The model or the solver refuses the unknown sizes.
    - A step fails, which gives a CTI.
    - The induction succeeds, but is rejected because the edit forbids runs in other clusters. For example, the guard
      `len(isr) <= 3` blocks nothing with three replicas, but would hide runs with five.
    - No step fails. The attempt's `certificate`, if there is one, then lists the invariants that are proved.
    """
    from tidegauge.checker.core.prove.all_sizes.solver import SolverContext, solver_tuning
    from tidegauge.checker.decide.methods.sizes.assumptions import AssumptionCheck
    from tidegauge.checker.decide.methods.sizes.proof_setup import start_proof

    # The proof selects its lemmas at small sizes. It needs a form of the model that leaves the cluster unknown.
    small_spec = check.spec_at(check.bounds_table.SMALL)
    edits = find_edits(small_spec)
    parameterized_source = edits.in_any_cluster() if edits else None
    # Some shipped models lack that form, and the proof assumes min ISR <= replicas. Neither is about the edit, so no
    # reason is recorded.
    if parameterized_source is None or not check.min_isr_fits_replicas:
        return
    if check.auxiliaries.has_history:
        yield HistoryNeeded()
        return
    try:
        with solver_tuning():
            parameterized_spec = replace(small_spec, protocol_source=parameterized_source)
            solver = SolverContext(budget=solver_budget)
            attempt = start_proof(
                parameterized_spec,
                check.symbolic_bounds,
                check.options,
                check.clock,
                solver,
                certify_lemmas=False,  # only the invariants get a verdict
                auxiliaries=check.auxiliaries,
            )
            check.note_unedited(attempt.unedited_actions)
            # Advancing this generator runs the proof, up to the first step that fails.
            if next(attempt.failed_steps(), None):
                yield _locate_cti(attempt, check.clock)
                return
        if attempt.certificate:
            comparison = AssumptionCheck(check, attempt.encodings, attempt.unedited_actions)
            findings = [*comparison.list_findings()]
            if assumptions := [finding for finding in findings if isinstance(finding, ClusterAssumption)]:
                yield assumptions[0]
                return
            yield from findings
            comparison.note_excluded(
                attempt.induction, InductiveProof.for_all_sizes(attempt.certificate, small_spec).scope
            )
    except BOUNDS_ERRORS as error:
        yield ClustersRefused(error.what, error.where)
        return
    yield from _conclude_attempt(check, attempt, small_spec)


def _conclude_attempt(
    check: MachineCheck, attempt: AllSizesAttempt, small_spec: Spec
) -> Iterator[Evidence | ClusterProofFailure]:
    """Yield what an attempt without a failed step has proved, and which claims it has dropped.

    The user has asked about the invariants, so dropped lemmas are named only if no invariant was dropped.
    """
    unproved_names = [name for name in attempt.failures if name in check.invariant_names] or [*attempt.failures]
    if unproved_names:
        yield ClaimsDropped({name: attempt.failures[name] for name in unproved_names})
    if attempt.certificate:
        proof = InductiveProof.for_all_sizes(attempt.certificate, small_spec)
        # Use this proof's lemmas to show that the shortcuts are still safe, which spares the user a warning.
        shortcuts.prove_for_all_sizes(check, attempt.induction, proof.scope)
        yield proof


def _locate_cti(attempt: AllSizesAttempt, clock: Clock) -> ClusterStepFailed:
    """Return the step at which the proof failed, and the smallest cluster in which that step fails."""
    from tidegauge.checker.core.prove.all_sizes.audit import MAX_REPLICAS
    from tidegauge.checker.core.prove.induction import IN_DOMAINS

    claim = None if attempt.failure.name == IN_DOMAINS else attempt.failure.name
    action = attempt.failure.step.partition("(")[0]
    with clock.phase("trying other clusters"):
        cluster = attempt.induction.smallest_failing_cluster(attempt.failure, MAX_REPLICAS)
    return ClusterStepFailed(action, claim, cluster, is_fault=action not in attempt.protocol.action_named)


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


def is_inductive(check: MachineCheck, spec: Spec) -> bool:
    """Whether a cheap test shows that induction holds at the bounds of this spec.

    Unedited actions preserve Kafka's lemmas in every cluster, so only the edited actions and the initial state are
    tested. Any other lemma or invariant would have to be tested at every action, which takes longer than the walks.
    """
    protocol = check.base_check.protocol
    has_only_kafkas_claims = all(is_library_code(claim.place) for claim in (*protocol.lemmas, *protocol.invariants))
    # The shipped lemmas must have sufficed as they are. `_terms` has the user's replacements for functions that those
    # lemmas call, which change what the lemmas say.
    if protocol._terms or not (check.written_lemmas_suffice and has_only_kafkas_claims):
        return False
    edited_actions = list_edited_actions(check.spec, check.base_check.notes)
    if check.edits.is_unedited and not edited_actions:
        return True  # nothing is left to test
    # None would mean that the sizes are too large to tell.
    return all_sizes_proof.has_cti(check.clock, spec, edited_actions) is False


def search_for_loss(check: MachineCheck, spec: Spec, max_states: int, plan: Plan) -> VersionResult:
    """Look for a violation at the bounds of `spec`, first by `plan` and then by random walks."""
    plan = [*plan, Row("walks", partial(_walk, check.base_check, max_states))]
    result = check_version(for_search_only(spec), plan, check.options, check.clock)
    if not result.violation:
        return result
    used_bounds = check.bounds_table.measure_run(result.trace.protocol, result.trace.states)
    return replay_at(result, [{name: used_bounds[name] for name in check.symbolic_bounds}])


def _walk(base_check: BoundedCheck, max_states: int, check: BoundedCheck) -> Iterator[Evidence]:
    """Walk on a version that is staged only for a search. The base check knows which actions are disturbances."""
    walks = Walks(base_check, sampled_states=min(max_states // 2, _MAX_SAMPLED_STATES))
    walks.staged = check
    walks.advance(max_states)
    if walks.trace:
        yield check.confirm_trace(walks.trace, QUICK)
    elif walks.model_error:
        yield Faulty(check.scope, goals=(), error=walks.model_error)
