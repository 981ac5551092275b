"""How the reports of `gate` label a finding."""

from __future__ import annotations

from tidegauge.checker.suite._internal.judgement import Finding, SpecResult


def is_warning(judged: SpecResult, finding: Finding) -> bool:
    return finding.is_inconclusive or finding in judged.notices


def label_of(judged: SpecResult, finding: Finding) -> str:
    """`different counts`, `notice (action not seen)`."""
    return f"notice ({finding.kind.value})" if finding in judged.notices else finding.kind.value
