"""Judges a machine's stored outcome by today's `durable` and `reliable`, so that a changed list needs no new check.

No invariant depends on those lists. `durable` only silences a warning. `reliable` says which messages the proof of
recovery may rely on, so an outcome may leave today's question open. This code is trusted.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace

from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.review.comparison.design import find_code_findings
from tidegauge.checker.review.comparison.examples import find_examples
from tidegauge.checker.review.disk.durable import check_durable_declared
from tidegauge.checker.review.findings import gather_findings
from tidegauge.checker.review.network.lost_messages import list_undeclared_kinds
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import DURABLE, RELIABLE


def apply_declarations(spec: Spec, outcome: Outcome, lost_kinds: Collection[str], has_moved: bool) -> Outcome | None:
    """Return the outcome under the spec's declarations, or None if they ask a new question.

    `lost_kinds` are the kinds of message that were not declared reliable when the outcome was found. If the key
    `reliable` `has_moved` since, a warning about it would name the wrong line.
    """
    code_findings = find_code_findings(spec, outcome)
    caveats = [finding for finding in (*code_findings.found, *outcome._search_findings) if isinstance(finding, Finding)]
    undeclared_kinds = {*list_undeclared_kinds(spec)}
    # Recovery from the loss of some kinds covers fewer kinds too. A stall does not, since it may need them all.
    has_survived_losses = not any(_is_about(caveat, [RELIABLE]) for caveat in caveats)
    is_covered = not undeclared_kinds or (has_survived_losses and undeclared_kinds <= {*lost_kinds})
    # With fewer losses, a proof for all sizes may succeed, and so close the thresholds.
    has_open_threshold = any(
        Requirement.THRESHOLDS in caveat.requirements or caveat.kind is FindingKind.BOUNDED for caveat in caveats
    )
    if (has_open_threshold or not is_covered) and undeclared_kinds != {*lost_kinds}:
        return None
    if has_moved and not is_covered:
        return None
    keys = [DURABLE, RELIABLE] if is_covered else [DURABLE]
    variables = [*dict.fromkeys(caveat.name for caveat in caveats if caveat.kind is FindingKind.KEPT)]
    findings = (*_drop_warnings(code_findings.found, keys), *check_durable_declared(spec, variables))
    # A restriction has no example yet if it was declared at the time.
    examples = find_examples(spec, gather_findings(spec, replace(outcome, _code_findings=code_findings)))
    return replace(
        outcome,
        _code_findings=replace(code_findings, found=findings),
        _search_findings=(*_drop_warnings(outcome._search_findings, keys), *examples),
    )


def _is_about(finding: Finding | Difference, keys: Collection[str]) -> bool:
    return finding.kind in (FindingKind.UNDECLARED, FindingKind.LOSSES_OPEN) and finding.name in keys


def _drop_warnings(findings: Iterable[Finding | Difference], keys: Collection[str]) -> tuple[Finding | Difference, ...]:
    return tuple(finding for finding in findings if not _is_about(finding, keys))
