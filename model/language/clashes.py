"""Conversions that would change a value.

`Option(Range(1, 3))` stores none as 0, so copying its code to or from `Range(0, 3)` would turn one into the other. Each
conversion therefore lists its *clashes*. Where one occurs, a comparison is false and an assignment is a model error.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace

from tidegauge.model.language import expr as ex
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.ranges import Known, assuming, span


@dataclass(frozen=True, slots=True)
class Clash:
    """Occurs where `condition` holds and `value` equals `code`. `what` completes "STEP ... CELL" in an error."""

    value: Expr
    code: int
    what: str
    condition: Expr = ex.TRUE

    @property
    def occurs(self) -> Expr:
        return ex.conjunction((self.condition, ex.equal(self.value, ex.constant(self.code, self.value.sort))))

    def under(self, condition: Expr) -> Clash:
        return replace(self, condition=ex.conjunction((condition, self.condition)))

    def is_possible(self, known: Known) -> bool:
        """False if ranges rule it out."""
        local = None if self.occurs is ex.FALSE else assuming(known, [(self.condition, True)])
        if local is None:
            return False
        low, high = span(self.value, local)
        return low <= self.code <= high


def any_occurs(clashes: Iterable[Clash]) -> Expr:
    return ex.disjunction(clash.occurs for clash in clashes)
