"""Splits the updates of a step by an index that it computes.

`records[epoch] = …` is staged as an update of every record, each with its own test of `epoch`, and reading one is a
chain of choices. For a known `epoch` few updates are left, so the code branches on it once.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final, TypeAlias

from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.step_invariants import rebuilt
from tidegauge.model.language.expr import Expr, Op

#: Each is a cell's number and its new value.
Updates: TypeAlias = Sequence[tuple[int, Expr]]

#: With fewer updates that test the index, a branch costs more than it saves.
_FEWEST: Final = 8
#: Each case is rebuilt from all updates, so the time to compile grows with the square of this.
_MOST_CASES: Final = 8


@dataclass(frozen=True, slots=True)
class Split:
    """The updates that are `common` to all values of the `index`, and the others for each value."""

    index: Expr
    common: Updates
    cases: dict[int, Updates]


def split(updates: Updates) -> Split | None:
    """Split the updates by the index that most of them test. Returns None if that would not pay."""
    tested = Counter(index for _, value in updates for index in dict.fromkeys(_indexes(value)))
    index, count = max(tested.items(), key=lambda each: each[1], default=(ex.TRUE, 0))
    if count < _FEWEST or index.high - index.low >= _MOST_CASES:
        return None
    dependent = {index: None}  # an ordered set, in which each node follows its arguments
    for node in ex.walk(value for _, value in updates):
        if any(arg in dependent for arg in node.args):
            dependent[node] = None
    # For each value of the index, substitute it in the dependent nodes, which simplifies them.
    cases: dict[int, Updates] = {}
    for number in range(index.low, index.high + 1):
        known = {index: ex.constant(number, index.sort)}
        for node in list(dependent)[1:]:
            known[node] = rebuilt(node, tuple(known.get(arg, arg) for arg in node.args))
        cases[number] = [(cell, known[value]) for cell, value in updates if value in known]
    return Split(index, [(cell, value) for cell, value in updates if value not in dependent], cases)


def _indexes(value: Expr) -> Iterator[Expr]:
    """Yield the numbers that the expression's outermost conditions compare with a constant."""
    if value.op is Op.EQUAL and value.args[1].is_constant:
        yield value.args[0]
    elif value.op in (Op.IF, Op.NOT, Op.AND, Op.OR):
        for condition in value.args[:1] if value.op is Op.IF else value.args:  # an IF's branches are no conditions
            if condition.op in (Op.EQUAL, Op.NOT):
                yield from _indexes(condition)
