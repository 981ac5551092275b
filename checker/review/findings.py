"""Gathers the findings of a finished check. It stages nothing, and compares no steps."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.findings import Findings, attach_declarations
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.review.properties.bounded_verdicts import ask_to_accept_bounds
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import LARGER_SIZES, RESTRICTS
from tidegauge.model.language.recovery import RECOVERABILITY


def gather_findings(spec: Spec, outcome: Outcome) -> Findings:
    """Return all findings, together with the spec's list of intended restrictions, which need no warning."""
    assert outcome._code_findings is not None
    findings = *outcome._code_findings.found, *outcome._search_findings, *outcome._vacuity_caveats()
    findings += (*ask_to_accept_bounds(spec, outcome),)
    return replace(
        attach_declarations(spec, tuple(dict.fromkeys(findings))), recovers=_is_recovery_shown(spec, outcome)
    )


def _is_recovery_shown(spec: Spec, outcome: Outcome) -> bool:
    """`Recoverability` holds, and the spec excuses no condition that its check has failed to reach."""
    if f"{RECOVERABILITY}:{LARGER_SIZES}" in spec.document.data.get(RESTRICTS, ()):
        return False
    verdicts = (verdict for verdict in outcome.invariants if verdict.name == RECOVERABILITY)
    return any(verdict.verdict is Verdict.HOLDS and not verdict.unexercised for verdict in verdicts)
