"""Keeps the structure of a condition as the user wrote it, so that a report can explain why it is false.

Expressions are simplified and shared, so they no longer show that they were written as "for every member of the ISR and
every offset". The language's operators and quantifiers therefore build a `Formula` beside each expression, with its
parts, their source lines and the values of quantified variables. A report can then say that an invariant fails for
replica B at offset 1. Only `expr` decides whether the condition holds.
"""

from __future__ import annotations

import enum
from dataclasses import dataclass, fields

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.expr import Expr


class Shape(enum.Enum):
    """How the parts of a formula make up its truth."""

    ATOM = "atom"  # a comparison, or whatever has no parts worth reporting
    ALL = "all"
    ANY = "any"
    NOT = "not"
    IMPLIES = "implies"  # two parts: if the first holds, so does the second
    STEPS = "steps"  # whether steps are enabled: it reads nearly everything, so its reads are not reported


@dataclass(frozen=True, slots=True)
class Binding:
    """A quantified variable and the value it has in one part, as readers see it."""

    name: str
    shown: str


@dataclass(frozen=True, slots=True, init=False)
class Formula:
    """`bindings` are the quantified values for which this part stands; `place` is the line it was written on."""

    shape: Shape
    expr: Expr
    parts: tuple[Formula, ...] = ()
    bindings: tuple[Binding, ...] = ()
    place: SourceLocation | None = None

    def __init__(
        self,
        shape: Shape,
        expr: Expr,
        parts: tuple[Formula, ...] = (),
        bindings: tuple[Binding, ...] = (),
        place: SourceLocation | None = None,
    ) -> None:
        # Every condition makes a formula, and the `__init__` of a frozen dataclass takes twice as long as these
        # setters.
        _set_shape(self, shape)
        _set_expr(self, expr)
        _set_parts(self, parts)
        _set_bindings(self, bindings)
        _set_place(self, place)

    def __hash__(self) -> int:
        return hash(self.expr)  # the generated method visits every part, and a lemma has thousands


_set_shape, _set_expr, _set_parts, _set_bindings, _set_place = (
    vars(Formula)[field.name].__set__ for field in fields(Formula)
)
