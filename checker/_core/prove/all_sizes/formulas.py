"""Hash-consed formulas over integers and functions of integers, with four binders over `low <= i < high`."""

from __future__ import annotations

import enum
from collections.abc import Callable, Iterable, Iterator
from itertools import count
from typing import Any, Final, NamedTuple
from weakref import WeakValueDictionary

from tidegauge.model.errors import InternalError
from tidegauge.model.language._symbolic.terms import CROWD
from tidegauge.model.language.domains import BOOL, INT


class Kind(enum.IntEnum):
    CONSTANT = enum.auto()
    BOUND = enum.auto()
    VARIABLE = enum.auto()
    CELL = enum.auto()  # an unknown, or an unknown function of its arguments
    NOT = enum.auto()
    AND = enum.auto()
    ADD = enum.auto()
    NEGATIVE = enum.auto()
    LESS = enum.auto()
    EQUAL = enum.auto()
    IF = enum.auto()
    # Binders, of low, high and a body
    ALL = enum.auto()
    LEAST = enum.auto()  # the first i for which the body holds, or low - 1
    BEST = enum.auto()  # an i for which the body is largest
    COUNT = enum.auto()  # the number of i for which the body holds. The range is never empty


CONSTANT, BOUND, VARIABLE, CELL, NOT, AND, ADD, NEGATIVE, LESS, EQUAL, IF, ALL, LEAST, BEST, COUNT = Kind
_NAME: Final = "a name"


class Cell(NamedTuple):
    """`indexed_by` and `up_to` name the bounds on its arguments and on its value. With `distance`, which says how far
    an auxiliary unknown is from the goal, they only guide the choice of instances."""

    path: tuple[Any, ...]
    indexed_by: tuple[str, ...] = ()
    up_to: str = ""
    distance: int | None = None


class Formula:
    """`height` counts nested binders, and `level` is the highest number of their variables. The `value` of a binder is
    its variable, whose own is a number and the name of the bound that it ranges up to."""

    __slots__ = ("__weakref__", "args", "free", "height", "kind", "level", "sort", "value")

    kind: Kind
    args: tuple[Formula, ...]
    value: Any
    sort: str
    free: frozenset[Formula]
    height: int
    level: int

    def __reduce__(self) -> tuple[Any, ...]:
        """Another process must also have one object for equal formulas."""
        return node, (self.kind, self.sort, self.args, self.value)


_nodes: WeakValueDictionary[object, Formula] = WeakValueDictionary()
_results: dict[tuple[Formula, Formula, Formula], Formula] = {}
_numbers = count(1)
_CLOSED: Final[frozenset[Formula]] = frozenset()


def forget() -> None:
    """Free what has been remembered for speed."""
    _results.clear()


def node(kind: Kind, sort: str, args: tuple[Formula, ...] = (), value: Any = None) -> Formula:
    key = (kind, sort, args, value)
    if (made := _nodes.get(key)) is None:
        made = _nodes[key] = Formula()
        made.kind, made.sort, made.args, made.value = key
        free, height, level = frozenset([made]) if kind is VARIABLE else _CLOSED, 0, 0
        for arg in args:
            free = free | arg.free if free else arg.free
            if arg.height:
                height, level = max(height, arg.height), max(level, arg.level)
        if kind >= ALL:
            free, height, level = free - {value}, height + 1, max(level, value.value[0])
        made.free, made.height, made.level = free, height, level
    return made


def constant(value: int, sort: str = INT) -> Formula:
    return node(CONSTANT, sort, (), int(value))


TRUE, FALSE, ZERO, ONE, MINUS_ONE = constant(1, BOOL), constant(0, BOOL), constant(0), constant(1), constant(-1)


def fresh(up_to: str = "") -> Formula:
    return node(VARIABLE, INT, (), (-next(_numbers), up_to))


def name(number: int) -> Formula:
    """An unknown integer that differs from every other name (see `naming`)."""
    return node(CELL, INT, (), Cell((_NAME, number), (), CROWD, 0))


def is_name(a: Formula) -> bool:
    return a.kind is CELL and a.value.path[0] == _NAME


def sort_of(binder: Formula) -> str:
    """The bound that its variable ranges up to."""
    up_to: str = binder.value.value[1]
    return up_to


def negate(a: Formula) -> Formula:
    if a.kind is CONSTANT:
        return FALSE if a.value else TRUE
    return a.args[0] if a.kind is NOT else node(NOT, BOOL, (a,))


def conjuncts(a: Formula) -> tuple[Formula, ...]:
    return a.args if a.kind is AND else () if a is TRUE else (a,)


def both(*args: Formula) -> Formula:
    parts = dict.fromkeys([part for arg in args for part in conjuncts(arg)])
    for part in parts:
        if part is FALSE or (part.kind is NOT and part.args[0] in parts):
            return FALSE
    return node(AND, BOOL, tuple(parts)) if len(parts) > 1 else next(iter(parts), TRUE)


def either(*args: Formula) -> Formula:
    return negate(both(*map(negate, args)))


def implies(a: Formula, b: Formula) -> Formula:
    return negate(both(a, negate(b)))


def split(a: Formula) -> tuple[Formula, int]:
    """A formula and a constant whose sum is this number."""
    if a.kind is ADD and a.args[1].kind is CONSTANT:
        return a.args[0], a.args[1].value
    return (ZERO, a.value) if a.kind is CONSTANT else (a, 0)


def add(a: Formula, b: Formula) -> Formula:
    (a, i), (b, j) = split(a), split(b)
    rest = b if a is ZERO else a if b is ZERO else node(ADD, INT, (a, b))
    return constant(i + j) if rest is ZERO else node(ADD, INT, (rest, constant(i + j))) if i + j else rest


def negative(a: Formula) -> Formula:
    return constant(-a.value) if a.kind is CONSTANT else node(NEGATIVE, INT, (a,))


def less(a: Formula, b: Formula) -> Formula:
    (x, i), (y, j) = split(a), split(b)
    if x is y:
        return TRUE if i < j else FALSE
    if x is ZERO and y.kind is BOUND and i < y.value.least + j:
        return TRUE
    if y is ZERO and x.kind is BOUND and x.value.least + i >= j:
        return FALSE
    return node(LESS, BOOL, (a, b))


def at_most(a: Formula, b: Formula) -> Formula:
    return negate(less(b, a))


def within(a: Formula, low: Formula, high: Formula) -> Formula:
    return both(at_most(low, a), less(a, high))


def equal(a: Formula, b: Formula) -> Formula:
    if a is b or a.kind is b.kind is CONSTANT or (is_name(a) and is_name(b)):
        return TRUE if a is b else FALSE
    if a.sort == BOOL:
        return choose(a, b, negate(b))
    return FALSE if a.sort == INT and TRUE in (less(a, b), less(b, a)) else node(EQUAL, BOOL, (a, b))


def choose(test: Formula, a: Formula, b: Formula) -> Formula:
    if test.kind is CONSTANT or a is b:
        return b if test is FALSE else a
    return both(implies(test, a), either(test, b)) if a.sort == BOOL else node(IF, a.sort, (test, a, b))


def bind(kind: Kind, variable: Formula, low: Formula, high: Formula, body: Formula) -> Formula:
    """The closed variable is numbered above every binder inside, so equal formulas are one object."""
    if kind is ALL and body.kind is AND:
        return both(*(bind(ALL, variable, low, high, part) for part in body.args))
    if kind is ALL and variable not in body.free:
        return implies(less(low, high), body)
    if kind is COUNT and variable not in body.free:
        return choose(body, add(high, negative(low)), ZERO)
    taken = {each.value[0] for each in low.free | high.free | body.free if each is not variable}
    level = next(each for each in count(max(low.level, high.level, body.level) + 1) if each not in taken)
    closed = node(VARIABLE, INT, (), (level, variable.value[1]))
    return node(kind, BOOL if kind is ALL else INT, (low, high, put(body, variable, closed)), closed)


def for_all(up_to: str, low: Formula, high: Formula, body: Callable[[Formula], Formula]) -> Formula:
    variable = fresh(up_to)
    return bind(ALL, variable, low, high, body(variable))


_BUILD: Final[dict[Kind, Callable[..., Formula]]] = {
    NOT: negate,
    AND: both,
    ADD: add,
    NEGATIVE: negative,
    LESS: less,
    EQUAL: equal,
    IF: choose,
}


def put(formula: Formula, variable: Formula, value: Formula) -> Formula:
    """Replace a free variable."""
    if variable not in formula.free:
        return formula
    if formula is variable:
        return value
    if (made := _results.get((formula, variable, value))) is None:
        kind, args = formula.kind, [put(arg, variable, value) for arg in formula.args]
        if kind >= ALL and (formula.value in value.free or formula.value is variable):
            raise InternalError("a binder would capture a variable")
        if kind in _BUILD:
            made = _BUILD[kind](*args)
        elif kind >= ALL and is_name(value):  # a name decides so much that inner binders may be gone
            made = bind(kind, formula.value, *args)
        else:
            made = node(kind, formula.sort, tuple(args), formula.value)
        _results[formula, variable, value] = made
    return made


def body_at(binder: Formula, index: Formula) -> Formula:
    return put(binder.args[2], binder.value, index)


def walk(roots: Iterable[Formula]) -> Iterator[Formula]:
    seen, stack = set(), list(roots)
    while stack:
        if (formula := stack.pop()) not in seen:
            seen.add(formula)
            stack += formula.args
            yield formula
