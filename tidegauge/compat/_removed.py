"""Functions of the checker that old module paths offer, and that the modules behind them no longer have."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from tidegauge.checker._core.restrictions.design import Findings
from tidegauge.checker._core.trace.reason import deciding_paths
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Protocol, State
from tidegauge.model.language.show import show_state


def values_behind(protocol: Protocol, state: State, conditions: Iterable[Expr], names: Any) -> list[str]:
    """Return the locals and the variables that decide these conditions, each with its value."""
    values = dict(show_state(protocol, state))
    paths = deciding_paths(protocol, state, conditions)
    return [*names.numbers, *(names.value(path, values[path]) for path in paths)]


def format_advice(findings: Findings) -> str:
    """Say how to avoid or declare the undeclared restrictions."""
    return " ".join(findings.warn_of_restrictions().values())
