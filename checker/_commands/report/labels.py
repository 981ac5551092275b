"""How reports label a finding or a place."""

from __future__ import annotations

from tidegauge.checker._commands.suite.judgement import Finding, SpecResult


def end_of(place: str, room: int) -> str:
    """As much of a place as fits, which keeps its file and line."""
    return place if len(place) <= max(room, 20) else f"…{place[1 - max(room, 20) :]}"


def is_warning(judged: SpecResult, finding: Finding) -> bool:
    return finding.is_inconclusive or finding in judged.notices


def label_of(judged: SpecResult, finding: Finding) -> str:
    """`different counts`, `notice (action not seen)`."""
    return f"notice ({finding.kind.value})" if finding in judged.notices else finding.kind.value
