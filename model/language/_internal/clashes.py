"""Represents a model error that occurs in some states only, as a `Clash` with the condition under which it occurs.

An action is staged once for all states, so such an error cannot simply be raised. Operations on symbolic values attach
clashes to the cells (the scalars of the state) that they assign, and `updates` builds the clashes into the step.

The name comes from conversions in which two codes clash. `Option(Range(1, 3))` stores none as 0, so copying a code to
or from `Range(0, 3)` would confuse none with the number 0. Where that occurs, a comparison is false and an assignment
is a model error.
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

# Texts for errors. A stray is a member of a computed set that lies outside the set's domain.
REPLACED = "changes a value that was replaced in"
STRAY = "assigns a member outside the domain to"
MAY_STRAY = "this set may have a member which is outside its domain"
NO_CELL = -1  # stands for the cell of a clash in a computed value


class Misuse(str):
    """The text of a clash about a slot for messages, with advice on what to write `instead`."""

    instead: str

    def __new__(cls, what: str, instead: str = "") -> Misuse:
        text = super().__new__(cls, what)
        text.instead = instead
        return text


class Raised(Misuse):
    """The text of an exception that plain Python would raise. It is about no cell."""


class Effect(enum.Enum):
    """What a clash does to the rest of its step."""

    STOPS = enum.auto()  # Python would raise here, so no later `require` counts
    CHANGES = enum.auto()  # the cell holds a wrong value; no `require` counts once it has been read
    LEAVES = enum.auto()  # likewise, but the value leaves the domain, and is harmless if never read
    OVERFLOWS = enum.auto()  # an element is lost, which is harmless if it is never needed


@dataclass(frozen=True, slots=True)
class Clash:
    """An error that occurs in the states where `condition` holds and `value` equals `code`.

    `what` stands between the names of the step and the cell in the message, as "assigns none to" does.
    """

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
        """Restrict the clash to the states in which a further condition holds."""
        return replace(self, condition=ex.conjunction((condition, self.condition)))

    def is_possible(self, known: Known) -> bool:
        # `assuming` narrows the ranges to where the condition is true, and gives None if it cannot be. `span` then
        # bounds the value within those ranges.
        """Return False if interval analysis, starting from the `known` ranges of expressions, rules the clash out."""
        narrowed_ranges = None if self.occurs is ex.FALSE else assuming(known, [(self.condition, True)])
        if narrowed_ranges is None:
            return False
        low, high = span(self.value, narrowed_ranges)
        return low <= self.code <= high


def error_text(what: str, number: int, cells: Sequence[Leaf | Cell]) -> str:
    """Describe what a step does wrong to a cell. An error about a whole set is attached to the set's first cell."""
    if number == NO_CELL:
        return what if isinstance(what, Raised) else f"{what} a set"
    path = cells[number].path
    # Dropping the last part of the cell's path names the whole set, or the whole slot of a message.
    return f"{what} {Path(path.parts[:-1]) if what == STRAY or isinstance(what, Misuse) else path}"


def any_occurs(clashes: Iterable[Clash]) -> Expr:
    return ex.disjunction(clash.occurs for clash in clashes)
