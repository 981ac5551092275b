"""What a check has established so far. That is its result if Ctrl-C or a limit ends it outside a plan."""

from __future__ import annotations

from collections.abc import Iterable
from contextvars import ContextVar
from dataclasses import dataclass, field, replace
from typing import Final

from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.results.outcome import InvariantOutcome, Outcome, unfinished
from tidegauge.checker._decide.groups.announcer import Announcer
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec import Spec


@dataclass
class Known:
    """The verdicts of the running check so far. Each group notes its own once its plan has run."""

    verdicts: dict[str, InvariantOutcome] = field(default_factory=dict)
    #: Whether Ctrl-C has ended any plan, even one whose result is optional. No further plan starts then.
    is_interrupted: bool = False
    #: None unless a user waits for this check's results.
    announcer: Announcer | None = None

    def note(self, verdicts: Iterable[InvariantOutcome]) -> None:
        self.verdicts |= {each.name: each for each in verdicts}

    def outcome(self, spec: Spec, stopped: Stopped) -> Outcome:
        """Give the outcome of a check that ends before its groups have made one."""
        nothing = unfinished(spec.invariants, stopped)
        verdicts = tuple(self.verdicts.get(each.name, each) for each in nothing.invariants)
        outcome = replace(nothing, invariants=verdicts, method=QUICK)
        for each in verdicts:
            if each.trace and each.trace.bounds:  # the report shows the bounds of its counterexample
                return replace(outcome, _spec=spec._resized(dict(each.trace.bounds)))
        return outcome


KNOWN: Final = ContextVar[Known]("known")


def known() -> Known:
    """Give the record of the running check. Outside one, nobody reads it."""
    return KNOWN.get(Known())
