"""Short labels that several reports share, for a source location and for a finding of the gate (the CI check)."""

from __future__ import annotations

from tidegauge.checker._commands.suite.judgement import Finding, Kind, SpecResult


def end_of(place: str, room: int) -> str:
    """Cut a location from the left to `room` columns, but no fewer than 20, so that its file name and line stay."""
    return place if len(place) <= max(room, 20) else f"…{place[1 - max(room, 20) :]}"


def is_warning(judged: SpecResult, finding: Finding) -> bool:
    """Whether to show a finding as a warning: it is inconclusive, or a notice, which does not fail the gate."""
    return finding.is_inconclusive or finding in judged.notices


def label_of(judged: SpecResult, finding: Finding) -> str:
    """`different counts`, `notice (action not seen)`."""
    kind = describe_kind(judged, finding)
    return f"notice ({kind})" if finding in judged.notices else kind


def describe_kind(judged: SpecResult, finding: Finding) -> str:
    """Name a finding's kind for a reader. JSON keeps the released value, which is less exact for a machine."""
    kind: str = finding.kind.value
    if not (judged.spec and judged.outcome and finding.kind in (Kind.RESTRICTED, Kind.CHANGED, Kind.UNCOMPARED)):
        return kind
    findings = judged.outcome._findings(judged.spec)
    if any((step.action, step.place) == (finding.name, finding.place) for step in findings._unrealistic_steps):
        return "unrealistic step"
    return kind.replace("custom code", findings.subject)


def choose_level(judged: SpecResult, finding: Finding, lowest_level: str) -> str:
    """Return the level of a finding on a pull request. What the user intends needs no action, and so no warning."""
    if finding.kind is Kind.CHANGED:
        return lowest_level
    return "warning" if is_warning(judged, finding) else "error"
