"""The state of the check of temporal properties, for a spec that leaves its bounds to the checker.

Invariants can be proved for all sizes, but liveness checking needs the graph of all states. So `AllSizesCheck` hands
the temporal properties to a `LivenessCheck`, and `methods/sizes/liveness.py` searches them at a few small bounds.
"""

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
    """The check of some temporal properties. Its result is the `outcome` of its last search."""

    spec: Spec
    property_names: Sequence[str]
    options: Options
    clock: Clock
    #: The largest constant in the actions, such as the 5 in `offset > 5`, which guides the choice of bounds.
    largest_constant: int
    outcome: Outcome | None = field(default=None, init=False)

    @property
    def holds(self) -> bool:
        return self.outcome is not None and self.outcome.verdict is Verdict.HOLDS

    @property
    def is_refuted(self) -> bool:
        return self.outcome is not None and self.outcome.verdict is Verdict.VIOLATED

    @property
    def is_over(self) -> bool:
        """Whether to skip the remaining bounds, because a search has found a violation or was inconclusive."""
        return self.outcome is not None and not self.holds
