"""Keeps `certify` from proving a design that `check` refutes. This code is trusted.

The first proof is about the design as it is written, in which no response is lost. If it succeeds, `certify_design`
runs the searches that `check` makes of harsher versions, and then proves an edited machine with its shortcuts undone.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from dataclasses import replace

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.spec_variants import list_proved_undoings
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext, solver_tuning
from tidegauge.checker.core.result.certify.result import Certification, Status
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.result.findings import attach_declarations
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.decide.proofs.claims import certify_within_bounds
from tidegauge.checker.decide.sizes.proof_setup import start_proof
from tidegauge.checker.kafka.copies import find_edits
from tidegauge.checker.options import Options
from tidegauge.checker.review.plan import REFUTATIONS
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import sized_for_proofs


def certify_design(
    certify: Callable[..., Certification],
    spec: Spec,
    options: Options,
    observer: Observer = SILENT,
    diagnose: bool = True,
) -> Certification:
    """Run `certify`, and let its invariants stay proved only if they are for the harsher design too."""
    proof = certify(spec, options, observer, diagnose)
    if not proof.is_proved:
        return proof
    try:
        with sized_for_proofs():
            proof = _withdraw_refuted(proof, options, observer)
            edits = find_edits(proof.spec)
            if not (edits and proof.is_proved):
                return proof
            undone = list_proved_undoings(proof.spec, edits.actions())
        return _prove_without_shortcuts(proof, undone, options, observer) if undone else proof
    except KeyboardInterrupt as interruption:
        return _keep_proved(replace(proof, stopped=reason_of(interruption)), (), "")


def search_harsher_versions(
    spec: Spec, names: Iterable[str], options: Options, observer: Observer, is_for_all_sizes: bool = False
) -> Conclusion:
    """Run the searches of `check` that can overturn a proof of these invariants."""
    conclusion = Conclusion(spec, options, options.clock(observer), Command())
    verdicts = tuple(InvariantOutcome(name, Verdict.HOLDS) for name in names)
    conclusion.finish_main_phase(replace(unfinished((), Stopped.SETTLED), invariants=verdicts), is_for_all_sizes)
    if limit := conclusion.run_plan(REFUTATIONS).limit:
        raise limit
    return conclusion


def _withdraw_refuted(proof: Certification, options: Options, observer: Observer) -> Certification:
    names = (claim.name for claim in proof.invariants)
    outcome = search_harsher_versions(proof.spec, names, options, observer, bool(proof.any_size)).build_outcome()
    findings = attach_declarations(proof.spec, outcome._search_findings)
    traces = {verdict.name: verdict.trace for verdict in outcome.invariants if verdict.trace}
    if traces or findings.caveats(FindingKind.OPEN):
        proof = _keep_proved(proof, (), findings.text(FindingKind.OPEN))
    claims = (
        replace(claim, status=Status.FALSE, trace=traces[claim.name]) if claim.name in traces else claim
        for claim in proof.invariants
    )
    explanations = findings.caveats(FindingKind.UNDONE, FindingKind.SIZES, FindingKind.ASSUMED_SHORTCUT)
    return replace(proof, invariants=tuple(claims), _findings=tuple(dict.fromkeys(explanations)))


def _prove_without_shortcuts(
    proof: Certification, undone: Collection[str], options: Options, observer: Observer
) -> Certification:
    reason = "proved only with the original's shortcuts, which tidegauge check explains"
    if not proof.any_size:
        with sized_for_proofs():
            version = proof.spec._resized(dict.fromkeys(undone, 1))
        harsher_proof = certify_within_bounds(version, options, observer, diagnose=False)
        names = [claim.name for claim in harsher_proof.invariants if claim.is_proved and harsher_proof.in_domains]
        return _keep_proved(replace(proof, stopped=proof.stopped or harsher_proof.stopped), names, reason)
    with solver_tuning():
        attempt = start_proof(proof.spec, proof.any_size, options, options.clock(observer), SolverContext(), False)
        list(attempt.failed_steps())
    if not attempt.certificate:
        return _keep_proved(proof, (), reason)
    return _keep_proved(proof, [claim.name for claim in attempt.certificate.proved], reason)


def _keep_proved(proof: Certification, names: Collection[str], reason: str) -> Certification:
    claims = (
        claim if claim.name in names else replace(claim, status=Status.UNKNOWN, reason=reason, verdict=None)
        for claim in proof.invariants
    )
    return replace(proof, invariants=tuple(claims))
