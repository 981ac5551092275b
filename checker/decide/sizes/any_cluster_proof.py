"""Tries to prove a machine's invariants by an induction in which the cluster is unknown.

A leader that commits as soon as `len(isr) >= 2` is safe with min ISR 2, and wrong with min ISR 3. Its commit breaks a
claim. That is only a CTI, since the state before the step may be unreachable, so `review/clusters/` then searches.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.checks.diagnostics import (
    ClaimsDropped,
    ClusterAssumption,
    ClusterProofFailure,
    ClustersRefused,
    ClusterStepFailed,
    HistoryNeeded,
)
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.rows import MethodResult
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS
from tidegauge.checker.core.result.evidence.verdict import Evidence, InductiveProof
from tidegauge.checker.kafka.copies import find_edits
from tidegauge.checker.review.shortcuts import erasure_checks
from tidegauge.checker.spec import Spec

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.all_sizes.attempt import AllSizesAttempt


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
    from tidegauge.checker.decide.sizes.proof_setup import start_proof
    from tidegauge.checker.review.comparison.all_sizes import AssumptionCheck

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
        erasure_checks.prove_for_all_sizes(check, attempt.induction, proof.scope)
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
