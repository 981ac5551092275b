"""Records the comparisons that an operation of plain Python implies, such as `x < 5` in `x in range(5)`.

If the bounds keep x below 3, the check never sees that test fail, and the user should be told. `_margins.compared`
collects a model's comparisons for that report. The operators and built-ins of this package call the functions here for
comparisons that would otherwise go unrecorded. Nothing here changes a result.
"""

from __future__ import annotations

from typing import Any

from tidegauge.model.language.expr import constant
from tidegauge.model.language.margins import ComparisonKind, compared
from tidegauge.model.language.plain.items import Items
from tidegauge.model.language.plain.values import split_none
from tidegauge.model.language.scalars import Number
from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.values.containers import MapValue


def note_threshold(lhs: Any, kind: ComparisonKind, rhs: Any, operand: int = 0) -> None:
    """Record a comparison of two numbers, if the bounds are known. `operand` tells apart those of one operation."""
    if not symbolic_draft() and all(type(side) is int or isinstance(side, Number) for side in (lhs, rhs)):
        lhs_expr, rhs_expr = (constant(side) if type(side) is int else side.expr for side in (lhs, rhs))
        compared(lhs_expr, kind, rhs_expr, operand)


def note_reach(number: int, limit: int) -> None:
    """Record that a Python number should reach this limit.

    The number may be a bound, so it need not also fall short. A value below the limit is recorded to cover that side.
    """
    for value in (number, min(number, limit - 1)):
        note_threshold(value, "<", limit)


def note_edges(item: Any, items: Any) -> None:
    """Record the values at which `item in items` changes as the item grows. For (1, 2, 5) they are 1, 3, 5 and 6."""
    # Only the number matters, and not the condition that the item is None.
    _, item = split_none(item)
    edges: list[Any] = []
    if isinstance(items, Items):
        # Among collections that depend on the state, only a range has edges: its start and its end.
        edges = [*items.edges]
    if isinstance(items, range):
        edges = [number + (items.step < 0) for number in (items.start, items.stop)]
    elif isinstance(items, tuple | list | set | frozenset | dict):
        numbers = {number for number in items if type(number) is int}
        # Highest first, so that the top edge keeps its operand number when larger bounds close gaps below it.
        edges = sorted(numbers ^ {number + 1 for number in numbers}, reverse=True)
    elif isinstance(items, MapValue) and not symbolic_draft():
        for key in items:
            note_threshold(item, "==", key)
    for operand, edge in enumerate(edges):
        note_threshold(item, "<", edge, operand)
