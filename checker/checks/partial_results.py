"""Keeps the verdicts that the running check has reached so far, so that Ctrl-C or a resource limit does not lose them.

`check.decided` puts a fresh `PartialResults` in a context variable, and each part of the check records its verdicts
there. If the check is interrupted before it has built an outcome, `Conclusion` builds the outcome from this record.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextvars import ContextVar
from dataclasses import dataclass, field, replace
from typing import Any, Final

from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.checks.announcer import Announcer
from tidegauge.checker.core.result.outcome import InvariantOutcome, Outcome, unfinished
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec import Spec


@dataclass
class PartialResults:
    """The latest verdict on each property, by name, and the state that all parts of one check share."""

    verdicts: dict[str, InvariantOutcome] = field(default_factory=dict)
    #: Whether Ctrl-C has ended any search or proof, even an optional one. No further search or proof starts then.
    is_interrupted: bool = False
    #: Prints verdicts as they arrive. None unless a user waits for this check's results.
    announcer: Announcer | None = None
    #: The `LaterParts` of `ahead.py`. None unless there is a spare worker.
    later_parts: Any = None

    def record(self, verdicts: Iterable[InvariantOutcome]) -> None:
        self.verdicts |= {verdict.name: verdict for verdict in verdicts}

    def build_outcome(self, spec: Spec, stop_reason: Stopped) -> Outcome:
        """Return the outcome of an interrupted check. A property without a recorded verdict is inconclusive."""
        empty_outcome = unfinished(spec.invariants, stop_reason)
        verdicts = tuple(self.verdicts.get(verdict.name, verdict) for verdict in empty_outcome.invariants)
        # The method `QUICK` makes no promise that the counterexamples are shortest ones.
        outcome = replace(empty_outcome, invariants=verdicts, method=QUICK)
        for verdict in verdicts:
            if verdict.trace and verdict.trace.bounds:  # the report shows the bounds of its counterexample
                return replace(outcome, _spec=spec._resized(dict(verdict.trace.bounds)))
        return outcome


PARTIAL_RESULTS: Final = ContextVar[PartialResults]("known")


def current_results() -> PartialResults:
    """Return the record of the running check. Outside a check, return a throwaway record."""
    return PARTIAL_RESULTS.get(PartialResults())
