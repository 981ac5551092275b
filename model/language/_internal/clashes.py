"""Conversions that would change a value.

`Option(Range(1, 3))` stores none as 0, so copying its code to or from `Range(0, 3)` would turn one into the other. Each
conversion therefore lists its *clashes*. Where one occurs, a comparison is false and an assignment is a model error.
"""

from __future__ import annotations

import enum
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Leaf, Path
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.parts import Cell
from tidegauge.model.language.ranges import Known, assuming, span

REPLACED = "changes a value that was replaced in"
STRAY = "assigns a member outside the domain to"
MAY_STRAY = "this set may have a member which is outside its domain"
NO_CELL = -1  # stands for the cell of a clash in a computed value


class Misuse(str):
    """The text of a clash that is about a slot for messages, and knows what to write `instead`."""

    instead: str

    def __new__(cls, what: str, instead: str = "") -> Misuse:
        made = super().__new__(cls, what)
        made.instead = instead
        return made


class Raised(Misuse):
    """The text of an exception that plain Python would raise. It is about no cell."""


class Effect(enum.Enum):
    """What a clash does to the rest of its step."""

    STOPS = enum.auto()  # Python would raise here, so no later `require` counts
    CHANGES = enum.auto()  # the leaf holds another value; no `require` counts once it has been read
    LEAVES = enum.auto()  # likewise, but the value is outside the leaf's domain, and harmless if it is never read
    OVERFLOWS = enum.auto()  # an element is lost, which is harmless if it is never needed


@dataclass(frozen=True, slots=True)
class Clash:
    """Occurs where `condition` holds and `value` equals `code`. `what` completes "STEP ... CELL" in an error."""

    value: Expr
    code: int
    what: str
    condition: Expr = ex.TRUE
    _effect: Effect = Effect.CHANGES
    _place: SourceLocation | None = None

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


def error_text(what: str, number: int, cells: Sequence[Leaf | Cell]) -> str:
    """What a step does wrong to a cell. An error about a set is reported for its first cell."""
    if number == NO_CELL:
        return what if isinstance(what, Raised) else f"{what} a set"
    path = cells[number].path
    return f"{what} {Path(path.parts[:-1]) if what == STRAY or isinstance(what, Misuse) else path}"


def any_occurs(clashes: Iterable[Clash]) -> Expr:
    return ex.disjunction(clash.occurs for clash in clashes)
