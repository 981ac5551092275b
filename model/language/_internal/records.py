"""Where a record is, as conditions on the state. A counterexample that loses one reports its history from these."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from tidegauge.model.language.expr import Expr


@dataclass(frozen=True, slots=True)
class Whereabouts:
    """`stored` and `down` have a condition for each replica, by name."""

    acknowledged: Expr
    committed: Expr
    stored: Mapping[str, Expr]
    down: Mapping[str, Expr]
