"""The group of temporal properties in a check of all sizes. They need every state, so they get small bounds."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._decide.groups.group import Group
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec


@dataclass
class LivenessCheck(Group):
    """The check of the temporal properties in `names`. Its result is the `outcome` of its last search."""

    spec: Spec
    names: Sequence[str]
    options: Options
    clock: Clock
    #: The largest constant in the actions. It is set before the plan runs, since it takes a staging to find.
    largest_number: int = field(default=0, init=False)
    outcome: Outcome | None = field(default=None, init=False)

    @property
    def holds(self) -> bool:
        return self.outcome is not None and self.outcome.verdict is Verdict.HOLDS

    @property
    def is_refuted(self) -> bool:
        return self.outcome is not None and self.outcome.verdict is Verdict.VIOLATED

    @property
    def is_over(self) -> bool:
        return self.outcome is not None and not self.holds
