"""Marks each property that holds only within bounds which the checker has chosen. This code is trusted.

A user of TLC writes the bounds, and so knows them. A machine's user has written none, and no search can show that they
suffice. So such a verdict gives no pass until the spec accepts it, under `within_bounds`.
"""

from __future__ import annotations

from collections.abc import Iterator

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.meaning import is_for_all_sizes, scope_text
from tidegauge.checker.decide.checks.conclusion import Conclusion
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
