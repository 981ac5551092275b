"""One spec with the outcome of its check: a row in the tables of `compare`, of a sweep and of the HTML reports."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property

from tidegauge.checker._core.results.outcome import Outcome, surprise
from tidegauge.checker._core.trace.trace_file import crashes_used
from tidegauge.checker.spec import Spec


@dataclass(frozen=True)  # no slots, since `cached_property` needs a `__dict__`
class Row:
    """A spec, at the bounds it was checked with. `traces` are the texts of the trace files, by invariant; the outcome
    has none of its own, so a row can be handed to another process."""

    spec: Spec
    outcome: Outcome
    traces: Mapping[str, str] = field(default_factory=dict)
    _is_cached: bool = field(default=False, kw_only=True)

    @cached_property
    def crashes(self) -> Mapping[str, int]:
        """How many crashes there are in the shortest violation, by invariant."""
        return {name: crashes_used(text) for name, text in self.traces.items()}

    @property
    def differs(self) -> bool:
        """Whether some invariant is not as the spec expects; nothing is expected of a spec that was changed."""
        return any(surprise(self.spec, invariant) for invariant in self.outcome.invariants)
