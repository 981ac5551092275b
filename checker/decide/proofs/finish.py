"""Turns what `certify` has established into a `Result`, in which only a proof makes an invariant hold."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.result.certify.result import Certification
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.outcome import unfinished
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.review.comparison.design import collect_findings
from tidegauge.checker.review.findings import gather_findings
from tidegauge.checker.spec.toml_file import PROGRESS
from tidegauge.model.language.recovery import RECOVERABILITY


def finish_certification(proof: Certification) -> Result:
    """Even a false invariant is only inconclusive here. The report suggests the `check` that gives its verdict."""
    spec = proof.spec
    # A limit that comes after the proof has cut short only the warnings.
    stop_reason = Stopped.SETTLED if proof.is_proved else proof.stopped or Stopped.UNPROVED
    outcome = unfinished(spec.invariants, stop_reason, proof.phases)
    proved = {claim.name: claim.verdict for claim in proof.invariants if claim.is_proved and proof.in_domains}
    verdicts = tuple(proved.get(verdict.name) or verdict for verdict in outcome.invariants)
    findings = collect_findings(spec, proof.stopped, proof.any_size)
    gaps = (Finding(FindingKind.PROOF_GAP, text) for text in _list_gaps(proof))
    outcome = replace(
        outcome,
        invariants=verdicts,
        never_enabled=proof._idle,
        _unseen=proof._unseen,
        _code_findings=replace(findings, found=(*gaps, *findings.found, *proof._findings)),
    )
    return Result(spec, outcome, gather_findings(spec, outcome), proof=proof)


def _list_gaps(proof: Certification) -> Iterator[str]:
    """Say how the statement that was proved differs from what the user asked for."""
    if RECOVERABILITY in proof.spec.document.data.get(PROGRESS, ()):
        yield f"certify leaves out {RECOVERABILITY}; check and gate decide it."
    yield from proof._thresholds
    for name in proof.inherited:
        yield f"As in the proof of its base, {name} stay bounded. To try any number, add --{name} unbounded."
