"""The comparisons that an operation implies. For `_margins`, `x in range(5)` has the same threshold as `x < 5`."""

from __future__ import annotations

from typing import Any

from tidegauge.model.language._internal.containers import MapValue
from tidegauge.model.language._internal.draft import symbolic_draft
from tidegauge.model.language._margins import How, compared
from tidegauge.model.language._plain.items import Items
from tidegauge.model.language._plain.values import split
from tidegauge.model.language.expr import constant
from tidegauge.model.language.scalars import Number


def note_threshold(left: Any, how: How, right: Any, operand: int = 0) -> None:
    if not symbolic_draft() and all(type(each) is int or isinstance(each, Number) for each in (left, right)):
        one, other = (constant(each) if type(each) is int else each.expr for each in (left, right))
        compared(one, how, other, operand)


def note_reach(number: int, limit: int) -> None:
    """A Python number must reach this limit. It need not also fall short of it, since it may be a bound."""
    for each in (number, min(number, limit - 1)):
        note_threshold(each, "<", limit)


def note_edges(item: Any, items: Any) -> None:
    """Where `item in items` changes as the item grows."""
    _, item = split(item)
    edges: list[Any] = []
    if isinstance(items, Items):
        edges = [*items.edges]
    if isinstance(items, range):
        edges = [each + (items.step < 0) for each in (items.start, items.stop)]
    elif isinstance(items, tuple | list | set | frozenset | dict):
        numbers = {each for each in items if type(each) is int}
        edges = sorted(numbers ^ {each + 1 for each in numbers}, reverse=True)  # the top keeps its site as gaps close
    elif isinstance(items, MapValue) and not symbolic_draft():
        for key in items:
            note_threshold(item, "==", key)
    for operand, edge in enumerate(edges):
        note_threshold(item, "<", edge, operand)
