"""Keeps the outcome that a gate reports if a spec's worker is stopped or dies. Such an outcome never passes.

A check hands over an outcome only at a few points of its plan. A proof that it announces in between is added here, so
that the report does not take back a line with `So far`.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.result.meaning import is_for_all_sizes
from tidegauge.checker.core.result.outcome import InvariantOutcome, Outcome, unfinished


class InterimOutcome:
    def __init__(self, names: Iterable[str]) -> None:
        self._outcome = unfinished(names, Stopped.INTERRUPTED)
        self._proofs: dict[str, InvariantOutcome] = {}

    def record_outcome(self, outcome: Outcome) -> None:
        """Start from this outcome. Its verdicts overrule earlier proofs, which a later search may have put in doubt."""
        self._outcome = outcome
        for verdict in outcome.invariants:
            self._proofs.pop(verdict.name, None)

    def record_announcement(self, verdict: InvariantOutcome) -> bool:
        """Add a proof, or withdraw one that a violation overturns. Return whether the outcome has changed."""
        if verdict.verdict is not Verdict.HOLDS:
            return self._proofs.pop(verdict.name, None) is not None
        # An invariant that holds at the base bounds is not yet decided if the spec asks about all sizes.
        is_decided = verdict.is_about_runs or is_for_all_sizes(verdict._bounds)
        if is_decided:
            self._proofs[verdict.name] = verdict
        return is_decided

    def build_outcome(self) -> Outcome:
        if not self._proofs:
            return self._outcome
        verdicts = ({verdict.name: verdict for verdict in self._outcome.invariants} | self._proofs).values()
        # The advice says within which bounds the undecided invariants are proved.
        is_undecided = any(verdict.verdict is Verdict.INCONCLUSIVE for verdict in verdicts)
        return replace(self._outcome, invariants=tuple(verdicts), _advice=self._outcome._advice if is_undecided else "")
