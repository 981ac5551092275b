"""Evaluates expressions in many states at once, with numpy.

A batch of states is a matrix with a row for each cell and a column for each state. The value of an expression has the
same columns, or a single column if it is constant. As in the evaluator, a truth value is 0 or 1.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import cache, reduce
from typing import Any, TypeAlias, assert_never

import numpy as np

from tidegauge.model.language.expr import Expr, Op

Array: TypeAlias = Any  # a numpy array, whose element type depends on the protocol's ranges
Values: TypeAlias = dict[Expr, Array]


@cache
def choose_integer_type(low: int, high: int) -> np.dtype[Any]:
    """Return the narrowest signed type that holds this range, with room to add 1."""
    return np.min_scalar_type(min(low, -abs(high)) - 2)


def evaluate_nodes(nodes: Iterable[Expr], states: Array, flipped_atoms: Sequence[Expr] = ()) -> Values:
    """Evaluate nodes that come in the order of `walk`, with arguments first.

    With `flipped_atoms`, a value that depends on those conditions has a row for each. Row i is the value that it would
    have if condition i alone had the opposite result. So one pass evaluates all these mutants.
    """
    flips = dict(zip(flipped_atoms, np.eye(len(flipped_atoms), dtype=np.int8), strict=True))
    values: Values = {}
    for node in nodes:
        value = _compute_node(node, [values[argument] for argument in node.args], states)
        values[node] = value ^ flips[node][:, None] if node in flips else value
    return values


def _compute_node(node: Expr, operands: list[Array], states: Array) -> Array:
    match node.op:
        case Op.CONSTANT:
            return np.array([node.value], choose_integer_type(node.low, node.high))
        case Op.READ:
            return states[node.value]
        case Op.NOT:
            return operands[0] ^ 1
        case Op.AND:
            return reduce(np.bitwise_and, operands)
        case Op.OR:
            return reduce(np.bitwise_or, operands)
        case Op.EQUAL:
            return np.equal(*operands).view(np.int8)
        case Op.LESS:
            return np.less(*operands).view(np.int8)
        case Op.ADD | Op.SUBTRACT | Op.MULTIPLY:
            operation = {Op.ADD: np.add, Op.SUBTRACT: np.subtract, Op.MULTIPLY: np.multiply}[node.op]
            return operation(*operands, dtype=choose_integer_type(node.low, node.high))
        case Op.IF:
            condition, then, otherwise = operands
            # `-condition` has all bits set or none. Unlike `np.where`, a mask needs no branch for each element.
            return otherwise ^ ((then ^ otherwise) & -condition)
        case _:
            assert_never(node.op)


def are_all_true(conditions: Iterable[Expr], values: Values) -> Array:
    """Return a mask of the states in which every condition holds."""
    return reduce(np.bitwise_and, (values[condition] for condition in conditions), np.ones(1, np.int8)) == 1
