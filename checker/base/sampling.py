"""Statistics of the partial searches, which look for a counterexample without visiting every state.

Such a search may use smaller bounds than the spec's. Its counterexample then counts only if it carries over to the
spec's bounds. The field names are keys of the released JSON.
"""

from __future__ import annotations

from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True)
class Sampling:
    """`found_at` are the smaller bounds at which the counterexample was found. `only_smaller` has, for an invariant,
    smaller bounds with a counterexample that did not carry over to the spec's."""

    slices: int = 0
    states: int = 0
    found_at: dict[str, int] = field(default_factory=dict)
    by_walk: bool = False
    only_smaller: dict[str, dict[str, int]] = field(default_factory=dict)


def flags_text(bounds: dict[str, int]) -> str:
    return " ".join(f"--{name.replace('_', '-')} {value}" for name, value in bounds.items())


def only_smaller_text(invariant: str, bounds: dict[str, int]) -> str:
    return f"{invariant} is violated with {flags_text(bounds)}, by steps that do not carry over to these bounds."
