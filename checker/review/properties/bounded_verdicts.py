"""Marks each property that holds only within bounds which the checker has chosen. This code is trusted.

A user of TLC writes the bounds, and so knows them. A machine's user has written none, and no search can show that they
suffice. So such a verdict gives no pass until the spec accepts it, under `within_bounds`.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain
from typing import Final

from tidegauge.checker.base.text import agreeing, listed
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.meaning import declaration_advice, is_for_all_sizes, line_in_own_file, scope_text
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.review.conditions import (
    has_good_verdict,
    has_open_bounds,
)
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import WITHIN_BOUNDS
from tidegauge.model.language.recovery import RECOVERABILITY


def mark_bounded_verdicts(conclusion: Conclusion) -> Iterator[Finding]:
    """The marks do not depend on the spec's key, so a stored result serves after the user has added that."""
    queries = {query.name for query in conclusion.spec.queries}  # no spec can list one, so its answer states the bounds
    for verdict in (verdict for verdict in conclusion.build_outcome().invariants if verdict.name not in queries):
        if verdict.verdict is Verdict.HOLDS and not is_for_all_sizes(verdict._bounds):
            scope = scope_text(verdict._bounds or tuple(conclusion.spec.used_bounds().items()))
            yield Finding(FindingKind.BOUNDED, scope, verdict.name)
            if verdict.name == RECOVERABILITY and (reason := _explain_bounded_recovery(conclusion)):
                yield Finding(FindingKind.SIZES, f"{RECOVERABILITY} has no proof for all sizes: {reason.rstrip('.')}.")


def _explain_bounded_recovery(conclusion: Conclusion) -> str:
    recovery = conclusion.recovery
    assert recovery is not None
    if recovery.invariant_proof is None:
        return "that builds on such a proof of the invariants"
    return (recovery.lossy_check or recovery).why_bounded or recovery.why_bounded


def ask_to_accept_bounds(spec: Spec, outcome: Outcome) -> Iterator[Finding]:
    """Leave open the properties that hold only within bounds of the checker's choice, unless the spec accepts those."""
    findings = Findings(outcome._search_findings)
    accepted_names = spec.document.data.get(WITHIN_BOUNDS, [])
    names_by_scope: dict[str, list[str]] = {}
    for mark in findings.caveats(FindingKind.BOUNDED):
        if mark.name not in accepted_names:
            names_by_scope.setdefault(mark.text, []).append(mark.name)
    if names_by_scope and not findings.caveats(FindingKind.OTHER_CLUSTER):
        names = [*accepted_names, *chain(*names_by_scope.values())]
        advice = declaration_advice(WITHIN_BOUNDS, names, line_in_own_file(spec, WITHIN_BOUNDS))
        facts = (
            f"{listed(names)} {agreeing(len(names), 'hold')} only {scope}." for scope, names in names_by_scope.items()
        )
        text = " ".join((*facts, findings.text(FindingKind.SIZES), f"To accept that a longer run may fail, {advice}."))
        yield Finding(FindingKind.UNACCEPTED_BOUNDS, text, WITHIN_BOUNDS, requirements=(Requirement.PROPERTIES,))


def needs_accepted_bounds(conclusion: Conclusion) -> bool:
    """A design would pass on such bounds."""
    return has_open_bounds(conclusion) and has_good_verdict(conclusion)


CHOSEN_BOUNDS: Final = Row("chosen bounds", mark_bounded_verdicts, when=[needs_accepted_bounds])
