"""The formulas of a proof for all sizes: integers, functions of integers, and four binders over `low <= i < high`.

`lowering.py` builds these formulas from the model, and `solver.py` passes them to z3. A binder is a universal
quantifier, a count, or a choice of an index. The state is a set of unknown functions, each identified by a `Cell`. For
example, this says that no record of a log has an epoch above e:

    for_all("log_size", ZERO, length, lambda i: at_most(node(CELL, INT, (i,), epoch), e))

There is no node for OR or "exists": both are written with NOT. Formulas are hash-consed, so equal formulas are one
object and are compared with `is`. The functions that build them simplify as they go.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Iterable, Iterator
from itertools import count
from typing import Any, Final, NamedTuple
from weakref import WeakValueDictionary

from tidegauge.model.errors import InternalError
from tidegauge.model.language.domains import BOOL, INT
from tidegauge.model.language.symbolic.terms import REPLICAS_BOUND


class Kind(enum.IntEnum):
    """The operation at the root of a formula."""

    # The digests in the shipped records of proofs include these numbers, so changing one calls for `make records`.
    QUOTIENT = 0  # by a positive constant, rounded down
    CONSTANT = enum.auto()
    BOUND = enum.auto()  # one of the model's bounds, which is unknown but has a least value
    VARIABLE = enum.auto()
    CELL = enum.auto()  # an unknown, or an unknown function of its arguments
    NOT = enum.auto()
    AND = enum.auto()
    ADD = enum.auto()
    NEGATIVE = enum.auto()
    LESS = enum.auto()
    EQUAL = enum.auto()
    IF = enum.auto()
    # Binders, whose arguments are low, high and a body. They come last, so `kind >= ALL` tests for one.
    ALL = enum.auto()
    LEAST = enum.auto()  # the first i for which the body holds, or low - 1
    BEST = enum.auto()  # an i for which the body is largest
    COUNT = enum.auto()  # the number of i for which the body holds. The range is never empty


QUOTIENT, CONSTANT, BOUND, VARIABLE, CELL, NOT, AND, ADD, NEGATIVE, LESS, EQUAL, IF, ALL, LEAST, BEST, COUNT = Kind
#: The start of the path of each unknown that `skolem_replica` makes.
_SKOLEM_TAG: Final = "a name"


class Cell(NamedTuple):
    """Identifies an unknown, or an unknown function, by its `path`.

    The other fields only guide the choice of instances. `indexed_by` and `up_to` name the bounds on its arguments and
    on its value. `distance` says how far an auxiliary unknown is from the goal.
    """

    path: tuple[Any, ...]
    indexed_by: tuple[str, ...] = ()
    up_to: str = ""
    distance: int | None = None


class Formula:
    """One node of a formula. Only the function `node` makes instances.

    `free` has the free variables. `binder_depth` counts nested binders, and `level` is the highest number of their
    variables.

    The `value` of a binder is its variable. The `value` of a variable is a pair: its number, and the name of the bound
    that it ranges up to. Bound variables have positive numbers, and fresh variables have negative numbers.
    """

    __slots__ = ("__weakref__", "args", "binder_depth", "free", "kind", "level", "sort", "value")

    kind: Kind
    args: tuple[Formula, ...]
    value: Any
    sort: str
    free: frozenset[Formula]
    binder_depth: int
    level: int

    def __reduce__(self) -> tuple[Any, ...]:
        """Unpickle through `node`, so that another process also has one object for equal formulas."""
        return node, (self.kind, self.sort, self.args, self.value)


_nodes: WeakValueDictionary[object, Formula] = WeakValueDictionary()
_substitution_cache: dict[tuple[Formula, Formula, Formula], Formula] = {}
_fresh_numbers = count(1)
_NO_VARIABLES: Final[frozenset[Formula]] = frozenset()


def clear_substitution_cache() -> None:
    _substitution_cache.clear()


def node(kind: Kind, sort: str, args: tuple[Formula, ...] = (), value: Any = None) -> Formula:
    """Return the one formula with these parts, without simplifying it."""
    key = (kind, sort, args, value)
    if (formula := _nodes.get(key)) is None:
        formula = _nodes[key] = Formula()
        formula.kind, formula.sort, formula.args, formula.value = key
        free = frozenset([formula]) if kind is VARIABLE else _NO_VARIABLES
        height = level = 0
        for arg in args:
            free = free | arg.free if free else arg.free  # shares the argument's set where it can
            if arg.binder_depth:
                height = max(height, arg.binder_depth)
                level = max(level, arg.level)
        if kind >= ALL:
            free = free - {value}
            height += 1
            level = max(level, value.value[0])  # the number of the binder's variable
        formula.free = free
        formula.binder_depth = height
        formula.level = level
    return formula


def constant(value: int, sort: str = INT) -> Formula:
    return node(CONSTANT, sort, (), int(value))


TRUE = constant(1, BOOL)
FALSE = constant(0, BOOL)
ZERO = constant(0)
ONE = constant(1)
MINUS_ONE = constant(-1)


def fresh_variable(bound_name: str = "") -> Formula:
    """Return a new variable, which ranges up to the bound of that name."""
    return node(VARIABLE, INT, (), (-next(_fresh_numbers), bound_name))


def unknown(cell: Cell) -> Formula:
    """Return an unknown integer."""
    return node(CELL, INT, (), cell)


def skolem_replica(number: int) -> Formula:
    """Return a Skolem constant for a replica. Constants with different numbers stand for different replicas."""
    return unknown(Cell((_SKOLEM_TAG, number), up_to=REPLICAS_BOUND, distance=0))


def is_skolem_replica(formula: Formula) -> bool:
    return formula.kind is CELL and formula.value.path[0] == _SKOLEM_TAG


def bound_name_of(binder: Formula) -> str:
    """Return the name of the bound that the binder's variable ranges up to."""
    bound_name: str = binder.value.value[1]
    return bound_name


def negate(formula: Formula) -> Formula:
    if formula.kind is CONSTANT:
        return FALSE if formula.value else TRUE
    return formula.args[0] if formula.kind is NOT else node(NOT, BOOL, (formula,))


def conjuncts(formula: Formula) -> tuple[Formula, ...]:
    if formula.kind is AND:
        return formula.args
    if formula is TRUE:
        return ()
    return (formula,)


def and_(*args: Formula) -> Formula:
    """Return the conjunction, flattened and without repeats. Its parts keep their order."""
    parts = dict.fromkeys([part for arg in args for part in conjuncts(arg)])
    for part in parts:
        if part is FALSE or (part.kind is NOT and part.args[0] in parts):
            return FALSE
    if len(parts) > 1:
        return node(AND, BOOL, tuple(parts))
    return next(iter(parts), TRUE)


def or_(*args: Formula) -> Formula:
    return negate(and_(*map(negate, args)))


def implies(a: Formula, b: Formula) -> Formula:
    return negate(and_(a, negate(b)))


def split_offset(number: Formula) -> tuple[Formula, int]:
    """Split a number into a formula and a constant, whose sum it is."""
    if number.kind is ADD and number.args[1].kind is CONSTANT:
        return number.args[0], number.args[1].value
    if number.kind is CONSTANT:
        return ZERO, number.value
    return number, 0


def add(a: Formula, b: Formula) -> Formula:
    """Return the sum, with its constants gathered into one last argument, where `split_offset` finds them."""
    a, a_offset = split_offset(a)
    b, b_offset = split_offset(b)
    if a is ZERO:
        variable_part = b
    elif b is ZERO:
        variable_part = a
    else:
        variable_part = node(ADD, INT, (a, b))
    offset = a_offset + b_offset
    if variable_part is ZERO:
        return constant(offset)
    return node(ADD, INT, (variable_part, constant(offset))) if offset else variable_part


def negative(a: Formula) -> Formula:
    return constant(-a.value) if a.kind is CONSTANT else node(NEGATIVE, INT, (a,))


def subtract(a: Formula, b: Formula) -> Formula:
    return add(a, negative(b))


def less(a: Formula, b: Formula) -> Formula:
    """Return `a < b`. It is decided at once if the two differ by a constant, or by a bound's least value."""
    a_base, a_offset = split_offset(a)
    b_base, b_offset = split_offset(b)
    if a_base is b_base:  # only the offsets differ
        return TRUE if a_offset < b_offset else FALSE
    # A `BOUND` node's `value.least` is the least value of that bound. If `log_size` is at least 1, then `0 < log_size`
    # is true, and `log_size < 1` is false.
    if a_base is ZERO and b_base.kind is BOUND and a_offset < b_base.value.least + b_offset:
        return TRUE
    if b_base is ZERO and a_base.kind is BOUND and a_base.value.least + a_offset >= b_offset:
        return FALSE
    return node(LESS, BOOL, (a, b))


def at_most(a: Formula, b: Formula) -> Formula:
    return negate(less(b, a))


def within(a: Formula, low: Formula, high: Formula) -> Formula:
    """Return `low <= a < high`."""
    return and_(at_most(low, a), less(a, high))


def equal(a: Formula, b: Formula) -> Formula:
    """Return `a == b`. `lowering.has_none` looks for an equation with -1, so none may be rewritten to another form."""
    if a is b:
        return TRUE
    if a.kind is b.kind is CONSTANT:  # a replica is an integer in a lemma about any cluster, so the sorts may differ
        return TRUE if a.value == b.value else FALSE
    if is_skolem_replica(a) and is_skolem_replica(b):  # distinct Skolem constants stand for distinct replicas
        return FALSE
    if a.sort == BOOL:
        return if_else(a, b, negate(b))
    if a.sort == INT and TRUE in (less(a, b), less(b, a)):  # one is known to be less, as in x and x + 1
        return FALSE
    return node(EQUAL, BOOL, (a, b))


def if_else(condition: Formula, a: Formula, b: Formula) -> Formula:
    """Return `a if condition else b`. A choice between Booleans needs no `IF` node."""
    if condition.kind is CONSTANT or a is b:
        return b if condition is FALSE else a
    if a.sort == BOOL:
        return and_(implies(condition, a), or_(condition, b))
    return node(IF, a.sort, (condition, a, b))


def bind(kind: Kind, variable: Formula, low: Formula, high: Formula, body: Formula) -> Formula:
    """Return the binder of this kind, in which the variable ranges over `low <= variable < high`."""
    if kind is ALL and body.kind is AND:  # each conjunct gets its own quantifier, and so its own instances
        return and_(*(bind(ALL, variable, low, high, part) for part in body.args))
    if kind is ALL and variable not in body.free:  # it is also true if the range is empty
        return implies(less(low, high), body)
    if kind is COUNT and variable not in body.free:
        # The body is the same for every index, so the count is high - low or 0.
        return if_else(body, add(high, negative(low)), ZERO)
    # The variable gets the first number that is above every binder inside, and that no free variable has. So it
    # captures nothing, and formulas that differ only in the names of bound variables are one object.
    used_numbers = {other.value[0] for other in low.free | high.free | body.free if other is not variable}
    level = max(low.level, high.level, body.level) + 1
    while level in used_numbers:
        level += 1
    bound_variable = node(VARIABLE, INT, (), (level, variable.value[1]))
    return node(
        kind, BOOL if kind is ALL else INT, (low, high, substitute(body, variable, bound_variable)), bound_variable
    )


def for_all(bound_name: str, low: Formula, high: Formula, body: Callable[[Formula], Formula]) -> Formula:
    """Return the formula that `body(i)` holds for each `low <= i < high`."""
    variable = fresh_variable(bound_name)
    return bind(ALL, variable, low, high, body(variable))


#: For each operation, the function that builds and simplifies it.
BUILDERS: Final[dict[Kind, Callable[..., Formula]]] = {
    NOT: negate,
    AND: and_,
    ADD: add,
    NEGATIVE: negative,
    LESS: less,
    EQUAL: equal,
    IF: if_else,
}


def substitute(formula: Formula, variable: Formula, value: Formula) -> Formula:
    """Substitute a value for a free variable, and simplify the result."""
    if variable not in formula.free:
        return formula
    if formula is variable:
        return value
    if (new_formula := _substitution_cache.get((formula, variable, value))) is None:
        kind = formula.kind
        args = [substitute(arg, variable, value) for arg in formula.args]
        # Capture would silently change the meaning. `bind` numbers the variables to avoid it, so it is a bug.
        if kind >= ALL and (formula.value in value.free or formula.value is variable):
            raise InternalError("a binder would capture a variable")
        if kind in BUILDERS:
            new_formula = BUILDERS[kind](*args)
        # A Skolem constant decides many equations, so inner binders may be gone.
        elif kind >= ALL and is_skolem_replica(value):
            new_formula = bind(kind, formula.value, *args)
        else:
            new_formula = node(kind, formula.sort, tuple(args), formula.value)
        _substitution_cache[formula, variable, value] = new_formula
    return new_formula


def body_at(binder: Formula, index: Formula) -> Formula:
    """Return the binder's body with this index in place of its variable."""
    return substitute(binder.args[2], binder.value, index)


def walk(roots: Iterable[Formula]) -> Iterator[Formula]:
    """Yield each formula below the roots once."""
    seen = set()
    stack = list(roots)
    while stack:
        if (formula := stack.pop()) not in seen:
            seen.add(formula)
            stack += formula.args
            yield formula
