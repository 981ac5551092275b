"""The expressions in which a protocol's guards, updates and properties are represented.

Running a model's functions on symbolic values (staging) builds them, and the evaluator, the compiler and the solvers
read them. They use a closed set of operations on the cells of a state, each of which holds one small integer.

An expression is immutable. It knows its sort (`bool`, `int`, or the name of a domain with named members) and the range
`low..high` of its values. Equal expressions are the same object (hash-consing), so a back end can cache by identity.
The constructors below are the only way to make one. Each checks its operands' sorts, and folds what their ranges
decide:

    >>> log_end = read(0, INT, 0, 2)
    >>> add(log_end, constant(1)).high
    3
    >>> less(log_end, constant(3)) is TRUE
    True
"""

from __future__ import annotations

import enum
from collections.abc import Iterable, Iterator
from functools import lru_cache
from typing import Any, Final, TypeAlias
from weakref import WeakValueDictionary

from tidegauge.model.errors import ModelError
from tidegauge.model.language.domains import BOOL, INT

SHOWN_DEPTH: Final = 4
SHOWN_ARGS: Final = 4

# Staging makes the same few thousand expressions over and over. The limit lets those of earlier protocols be freed.
_memoised = lru_cache(maxsize=8_192)


class Op(enum.Enum):
    """The operations. Every back end has one case for each, and ends in `assert_never`."""

    CONSTANT = "constant"  # value
    READ = "read"  # value = the cell's number
    NOT = "not"
    AND = "and"  # two or more arguments
    OR = "or"  # two or more arguments
    EQUAL = "equal"  # two arguments of one sort
    LESS = "less"  # two integers
    ADD = "add"  # two integers
    SUBTRACT = "subtract"  # two integers
    MULTIPLY = "multiply"  # two integers
    IF = "if"  # condition, then, else: both branches of one sort

    __hash__ = object.__hash__  # an enum's own is written in Python


# Looking up a member of an enum takes longer than using it.
_CONSTANT = Op.CONSTANT
_NOT = Op.NOT
_AND = Op.AND
_OR = Op.OR


class Expr:
    """One node. Compare with `is`."""

    __slots__ = ("__weakref__", "args", "high", "low", "op", "sort", "value")

    op: Op
    args: tuple[Expr, ...]
    value: int
    sort: str
    low: int
    high: int

    @property
    def is_constant(self) -> bool:
        return self.op is _CONSTANT

    def __reduce__(self) -> tuple[Any, ...]:
        """Unpickle through the table of nodes, so that equal expressions stay one object."""
        return _restored, (self.op, self.args, self.value, self.sort, self.low, self.high)

    def __repr__(self) -> str:
        return self._abbreviate(SHOWN_DEPTH)

    def _abbreviate(self, depth: int) -> str:
        """Format the top of the expression only. Nodes are shared, so the full text may be exponentially long."""
        if self.op in (Op.CONSTANT, Op.READ):
            return f"{self.op.value}({self.value})"
        shown_count = SHOWN_ARGS if depth else 0
        operands = [arg._abbreviate(depth - 1) for arg in self.args[:shown_count]]
        if len(operands) < len(self.args):
            operands.append("…")
        return f"{self.op.value}({', '.join(operands)})"


_NodeKey: TypeAlias = "tuple[Op, tuple[Expr, ...], int, str, int, int]"

# Every live node by its content. The references are weak: nothing can be observed through this table.
_nodes: WeakValueDictionary[_NodeKey, Expr] = WeakValueDictionary()


@_memoised
def _node(op: Op, args: tuple[Expr, ...], value: int, sort: str, low: int, high: int) -> Expr:
    """Return the unique node with these parts. `value` is 0 unless it is a constant or a read."""
    node = Expr()
    key = op, args, value, sort, low, high
    node.op, node.args, node.value, node.sort, node.low, node.high = key
    return _nodes.setdefault(key, node)


def _restored(*parts: Any) -> Expr:
    return _node(*parts)


@_memoised
def constant(value: int, sort: str = INT) -> Expr:
    return _node(Op.CONSTANT, (), value, sort, value, value)


TRUE = constant(1, BOOL)
FALSE = constant(0, BOOL)


def truth(value: bool) -> Expr:
    return TRUE if value else FALSE


def read(cell: int, sort: str, low: int, high: int) -> Expr:
    """The value of cell number `cell`; a cell with one possible value is a constant."""
    return constant(low, sort) if low == high else _node(Op.READ, (), cell, sort, low, high)


@_memoised
def negate(arg: Expr) -> Expr:
    _require_sort(BOOL, arg)
    if arg.is_constant:
        return truth(not arg.value)
    if arg.op is Op.NOT:
        return arg.args[0]
    return _node(Op.NOT, (arg,), 0, BOOL, 0, 1)


def conjunction(args: Iterable[Expr]) -> Expr:
    return (_junction_of_tuple if type(args) is tuple else _junction)(_AND, args, TRUE, FALSE)


def disjunction(args: Iterable[Expr]) -> Expr:
    return (_junction_of_tuple if type(args) is tuple else _junction)(_OR, args, FALSE, TRUE)


def _junction(op: Op, args: Iterable[Expr], neutral: Expr, absorbing: Expr) -> Expr:
    """Build a flat AND or OR without duplicates. An operand together with its negation gives the `absorbing`
    constant.
    """
    parts: dict[Expr, None] = {}
    negated_parts = set()
    for operand in args:
        if operand is neutral:
            continue
        if operand is absorbing:
            return absorbing
        if operand.sort != BOOL:
            _require_sort(BOOL, operand)
        for arg in operand.args if operand.op is op else (operand,):
            if arg.op is _NOT:
                if arg.args[0] in parts:
                    return absorbing
                negated_parts.add(arg.args[0])
            elif arg in negated_parts:
                return absorbing
            parts[arg] = None
    if not parts:
        return neutral
    if len(parts) == 1:
        return next(iter(parts))
    return _node(op, tuple(parts), 0, BOOL, 0, 1)


# Only a tuple of operands can be a cache key. Other iterables are consumed lazily.
_junction_of_tuple: Any = _memoised(_junction)


@_memoised
def equal(left: Expr, right: Expr) -> Expr:
    _require_same_sort(left, right)
    if left is right:
        return TRUE
    if left.high < right.low or right.high < left.low:
        return FALSE
    # A constant goes to the right, here and in sums and products, so that later code need look only there.
    if left.is_constant:
        left, right = right, left
    if left.sort == BOOL and right.is_constant:
        return left if right.value else negate(left)
    return _node(Op.EQUAL, (left, right), 0, BOOL, 0, 1)


@_memoised
def less(left: Expr, right: Expr) -> Expr:
    _require_sort(INT, left, right)
    if left is right or left.low >= right.high:
        return FALSE
    if left.high < right.low:
        return TRUE
    return _node(Op.LESS, (left, right), 0, BOOL, 0, 1)


def at_most(left: Expr, right: Expr) -> Expr:
    return negate(less(right, left))


@_memoised
def add(left: Expr, right: Expr) -> Expr:
    _require_sort(INT, left, right)
    if left.is_constant:
        left, right = right, left
    if left.is_constant:
        return constant(left.value + right.value)
    if right.is_constant and right.value == 0:
        return left
    if right.is_constant and left.op is Op.ADD and left.args[1].is_constant:
        return add(left.args[0], constant(left.args[1].value + right.value))
    return _node(Op.ADD, (left, right), 0, INT, left.low + right.low, left.high + right.high)


def subtract(left: Expr, right: Expr) -> Expr:
    _require_sort(INT, left, right)
    if right.is_constant:
        return add(left, constant(-right.value))
    if left is right:
        return constant(0)
    return _node(Op.SUBTRACT, (left, right), 0, INT, left.low - right.high, left.high - right.low)


def multiply(left: Expr, right: Expr) -> Expr:
    _require_sort(INT, left, right)
    if left.is_constant:
        left, right = right, left
    if left.is_constant:
        return constant(left.value * right.value)
    if right.is_constant and right.value in (0, 1):
        return left if right.value else right
    corners = [a * b for a in (left.low, left.high) for b in (right.low, right.high)]
    return _node(Op.MULTIPLY, (left, right), 0, INT, min(corners), max(corners))


@_memoised
def choose(condition: Expr, then: Expr, otherwise: Expr) -> Expr:
    """`then` where `condition` holds, else `otherwise`."""
    _require_sort(BOOL, condition)
    _require_same_sort(then, otherwise)
    if condition.is_constant:
        return then if condition.value else otherwise
    if condition.op is Op.NOT:
        return choose(condition.args[0], otherwise, then)
    then = _skip_repeated_test(condition, then, 1)
    otherwise = _skip_repeated_test(condition, otherwise, 2)
    if then is otherwise:
        return then
    if then.sort == BOOL and (then.is_constant or otherwise.is_constant):
        return _choose_truth(condition, then, otherwise)
    low = min(then.low, otherwise.low)
    high = max(then.high, otherwise.high)
    return _node(Op.IF, (condition, then, otherwise), 0, then.sort, low, high)


def _skip_repeated_test(condition: Expr, branch: Expr, side: int) -> Expr:
    """If a branch tests the same condition again, return its own branch on that side (1 for then, 2 for else)."""
    return branch.args[side] if branch.op is Op.IF and branch.args[0] is condition else branch


def _choose_truth(condition: Expr, then: Expr, otherwise: Expr) -> Expr:
    """Express a choice between conditions, of which one is constant, with AND or OR."""
    if then.is_constant:
        operands = (condition, otherwise) if then.value else (negate(condition), otherwise)
        return disjunction(operands) if then.value else conjunction(operands)
    return disjunction((negate(condition), then)) if otherwise.value else conjunction((condition, then))


@_memoised
def minimum_of(left: Expr, right: Expr) -> Expr:
    """The smaller of two integers, with the tight range that a plain `choose` would lose."""
    return _narrow_range(choose(less(right, left), right, left), min(left.low, right.low), min(left.high, right.high))


@_memoised
def maximum_of(left: Expr, right: Expr) -> Expr:
    return _narrow_range(choose(less(left, right), right, left), max(left.low, right.low), max(left.high, right.high))


def _narrow_range(expr: Expr, low: int, high: int) -> Expr:
    if expr.op is not Op.IF or (expr.low >= low and expr.high <= high):
        return expr
    return _node(Op.IF, expr.args, 0, expr.sort, max(low, expr.low), min(high, expr.high))


def forget() -> None:
    """Clear the constructors' caches, before another protocol is staged.

    1, `True` and a member of an `int` enum are the same key but print differently. So a constant that an earlier
    protocol left behind could change the next protocol's content hash.
    """
    for constructor in (_node, constant, negate, equal, less, add, choose, minimum_of, maximum_of, _junction_of_tuple):
        constructor.cache_clear()
    _find_cells_read.cache_clear()  # its keys keep constants alive too


def walk(roots: Iterable[Expr], *, _known: dict[Expr, Any] | None = None) -> Iterator[Expr]:
    """Yield every node below the roots once, operands first.

    Nodes in `_known` are skipped. That is a table in which the caller enters each node that it gets.
    """
    seen = {} if _known is None else _known
    stack: list[tuple[Expr | None, Iterator[Expr]]] = [(None, iter(list(roots)))]
    while stack:
        for arg in stack[-1][1]:
            if arg not in seen:
                stack.append((arg, iter(arg.args)))
                break
        else:
            if (node := stack.pop()[0]) is not None:
                yield node
                seen.setdefault(node)


def shifted(roots: Iterable[Expr], by: int) -> dict[Expr, Expr]:
    """Map every node below the roots to a copy that reads cell `n + by` in place of cell `n`."""
    copies: dict[Expr, Expr] = {}
    for node in walk(roots):
        args = tuple(copies[arg] for arg in node.args)
        value = node.value + by if node.op is Op.READ else node.value
        copies[node] = _node(node.op, args, value, node.sort, node.low, node.high)
    return copies


def cells_read(expr: Expr) -> tuple[int, ...]:
    """The numbers of the cells that `expr` reads, ascending."""
    return _find_cells_read(expr)


@_memoised
def _find_cells_read(expr: Expr) -> tuple[int, ...]:
    return tuple(sorted({node.value for node in walk([expr]) if node.op is Op.READ}))


def _require_sort(sort: str, *args: Expr) -> None:
    for arg in args:
        if arg.sort != sort:
            raise ModelError(f"a value of type {arg.sort} is used where {sort} is needed")


def _require_same_sort(lhs: Expr, rhs: Expr) -> None:
    if lhs.sort != rhs.sort:
        raise ModelError(f"a value of type {lhs.sort} cannot be compared or mixed with one of type {rhs.sort}")
