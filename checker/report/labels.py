"""Short labels that several reports share, for a source location and for a finding of the gate (the CI check)."""

from __future__ import annotations

from tidegauge.checker.commands.suite.gated import GatedSpec
from tidegauge.checker.core.result.finding_kinds import Effect, Finding, FindingKind


def end_of(place: str, room: int) -> str:
    """Cut a location from the left to `room` columns, but no fewer than 20, so that its file name and line stay."""
    return place if len(place) <= max(room, 20) else f"…{place[1 - max(room, 20) :]}"


def describe_kind(gated: GatedSpec, finding: Finding) -> str:
    """Name a finding's kind for a reader. JSON keeps the released name, which is less exact for a machine."""
    subject = gated.result.findings.subject if gated.result else ""
    labels = {
        FindingKind.UNREALISTIC: FindingKind.UNREALISTIC.json_name,
        FindingKind.CHANGED: subject,
        FindingKind.NOT_COMPARED: f"{subject} not compared",
    }
    return finding.gate_name if finding.is_inconclusive else labels.get(finding.kind, finding.gate_name)


def choose_level(finding: Finding, lowest_level: str) -> str:
    """Return the level of a finding on a pull request. What the user intends needs no action, and so no warning."""
    if finding.kind is FindingKind.CHANGED:
        return lowest_level
    return "error" if finding.effect is Effect.FAILS else "warning"
