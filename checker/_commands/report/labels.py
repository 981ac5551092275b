"""Short labels that several reports share, for a source location and for a finding of the gate (the CI check)."""

from __future__ import annotations

from tidegauge.checker._commands.suite.judgement import Finding, SpecResult


def end_of(place: str, room: int) -> str:
    """Cut a location from the left to `room` columns, but no fewer than 20, so that its file name and line stay."""
    return place if len(place) <= max(room, 20) else f"…{place[1 - max(room, 20) :]}"


def is_warning(judged: SpecResult, finding: Finding) -> bool:
    """Whether to show a finding as a warning: it is inconclusive, or a notice, which does not fail the gate."""
    return finding.is_inconclusive or finding in judged.notices


def label_of(judged: SpecResult, finding: Finding) -> str:
    """`different counts`, `notice (action not seen)`."""
    return f"notice ({finding.kind.value})" if finding in judged.notices else finding.kind.value
