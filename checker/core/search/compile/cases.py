"""Splits the updates of a step by the value of a computed index, so that `expand.py` can emit a `switch`.

A compiled protocol has no arrays, only scalar variables called cells. So `records[epoch] = x` becomes an update of
every record, `records[i] = x if epoch == i else records[i]`, and reading a record becomes a chain of such tests. For a
known `epoch`, few updates remain. Branching on `epoch` once is therefore faster than making every test.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final, TypeAlias

from tidegauge.model.language import expr as ex
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.staging.step_invariants import rebuild_node

#: Pairs of a cell's number and its new value.
Updates: TypeAlias = Sequence[tuple[int, Expr]]

#: With fewer updates that test the index, a branch costs more than it saves.
_MIN_TESTING_UPDATES: Final = 8
#: Each case is rebuilt from all updates, so the time to compile grows with the square of this.
_MAX_CASES: Final = 8


@dataclass(frozen=True, slots=True)
class CaseSplit:
    """A step's updates, divided into the `common` updates and the `cases` for each value of the `index`."""

    index: Expr
    common: Updates
    cases: dict[int, Updates]


def split(updates: Updates) -> CaseSplit | None:
    """Split the updates by the index that most of them test. Return None if that would not pay."""
    test_counts = Counter(index for _, value in updates for index in dict.fromkeys(_iter_tested_indexes(value)))
    index, test_count = max(test_counts.items(), key=lambda index_and_count: index_and_count[1], default=(ex.TRUE, 0))
    # `low` and `high` are the least and the greatest value that an expression can have.
    if test_count < _MIN_TESTING_UPDATES or index.high - index.low >= _MAX_CASES:
        return None
    dependent_nodes = {index: None}  # an ordered set, in which each node follows its arguments
    for node in ex.walk(value for _, value in updates):
        if any(arg in dependent_nodes for arg in node.args):
            dependent_nodes[node] = None
    # For each value of the index, substitute it in the dependent nodes, which simplifies them.
    cases: dict[int, Updates] = {}
    for index_value in range(index.low, index.high + 1):
        simplified = {index: ex.constant(index_value, index.sort)}
        # The first node is the index itself. `rebuild_node` folds constants, so `x if 1 == 2 else y` becomes `y`.
        for node in list(dependent_nodes)[1:]:
            simplified[node] = rebuild_node(node, tuple(simplified.get(arg, arg) for arg in node.args))
        cases[index_value] = [(cell, simplified[value]) for cell, value in updates if value in simplified]
    return CaseSplit(index, [(cell, value) for cell, value in updates if value not in dependent_nodes], cases)


def _iter_tested_indexes(value: Expr) -> Iterator[Expr]:
    """Yield the subexpressions that the outermost conditions of `value` compare with a constant."""
    # The arguments of an EQUAL are its two sides, and those of an IF are its condition and its two branches.
    if value.op is Op.EQUAL and value.args[1].is_constant:
        yield value.args[0]
    elif value.op in (Op.IF, Op.NOT, Op.AND, Op.OR):
        for condition in value.args[:1] if value.op is Op.IF else value.args:  # an IF's branches are no conditions
            if condition.op in (Op.EQUAL, Op.NOT):
                yield from _iter_tested_indexes(condition)
