"""The mark with which a machine adds a condition to the goal of `Recoverability`."""

from __future__ import annotations

from tidegauge.model.language.marks import Function, PredicateFunction, Role


class RecoveredFunction(PredicateFunction):
    """A function marked with `@recovered`."""


def recovered(function: Function) -> PredicateFunction:
    """Mark a condition that a recovered partition must meet too. List it under `progress` in a machine."""
    return RecoveredFunction(function, Role.ALWAYS_REACHABLE)
