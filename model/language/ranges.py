"""Interval analysis: works out the ranges of expressions in the states where a step's guard holds.

It shows that most assignments stay inside their variable's domain. For n in 0..3, `n + 1` may be 4. Under the guard `n
< 3`, `facts` narrows n to 0..2, and `span` then gives 1..3 for the sum.

Only simple comparisons are used, so a range may be too wide, but never too narrow. An assignment that is not shown to
be in range is checked whenever the step is taken.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TypeAlias

from tidegauge.model.language.expr import Expr, Op

Interval: TypeAlias = tuple[int, int]
# The ranges that have been narrowed. Any other expression has its own `low..high`. Conditions are 0 or 1.
Known: TypeAlias = dict[Expr, Interval]

_ROUNDS = 3  # facts such as x < y sharpen one another; a few rounds reach what guards in practice say
# How deep an expression is looked into. Each alternative is examined twice, so the work doubles with every level.
_DEPTH = 5
_EMPTY: Interval = (1, 0)


def facts(guard: Iterable[Expr]) -> Known:
    """Return the narrower ranges that hold wherever every conjunct of the guard does."""
    conjuncts = list(guard)
    ranges: Known = {}
    for _ in range(_ROUNDS):
        for conjunct in conjuncts:
            _learn(conjunct, True, ranges)
    return ranges


def span(expr: Expr, known: Known, depth: int = _DEPTH) -> Interval:
    """Return an interval with every value that `expr` can have within the `known` ranges. If low > high, it has
    none.
    """
    low, high = known.get(expr, (expr.low, expr.high))
    if depth == 0 or not expr.args:
        return low, high
    derived_low, derived_high = _computed(expr, known, depth - 1)
    return max(low, derived_low), min(high, derived_high)


def _computed(expr: Expr, known: Known, depth: int) -> Interval:
    match expr.op:
        case Op.ADD:
            (lhs_low, lhs_high), (rhs_low, rhs_high) = (span(arg, known, depth) for arg in expr.args)
            return lhs_low + rhs_low, lhs_high + rhs_high
        case Op.SUBTRACT:
            (lhs_low, lhs_high), (rhs_low, rhs_high) = (span(arg, known, depth) for arg in expr.args)
            return lhs_low - rhs_high, lhs_high - rhs_low
        case Op.IF:
            return _either(_branch(expr, True, known, depth), _branch(expr, False, known, depth))
        case _:
            return expr.low, expr.high


def _either(interval: Interval, other: Interval) -> Interval:
    if interval[0] > interval[1]:
        return other
    return interval if other[0] > other[1] else (min(interval[0], other[0]), max(interval[1], other[1]))


def _branch(expr: Expr, outcome: bool, known: Known, depth: int) -> Interval:
    condition, then, otherwise = expr.args
    narrowed = assuming(known, [(condition, outcome)])
    if narrowed is None:
        return _EMPTY
    return span(then if outcome else otherwise, narrowed, depth)


def assuming(known: Known, conditions: Iterable[tuple[Expr, bool]]) -> Known | None:
    """Return the ranges narrowed by assuming each condition true or false, or None if that is contradictory."""
    narrowed = dict(known)
    for condition, holds in conditions:
        _learn(condition, holds, narrowed)
    return None if any(low > high for low, high in narrowed.values()) else narrowed


def _learn(fact: Expr, holds: bool, known: Known) -> None:
    _narrow(fact, int(holds), int(holds), known)
    match fact.op:
        case Op.NOT:
            _learn(fact.args[0], not holds, known)
        case Op.AND if holds:
            for part in fact.args:
                _learn(part, True, known)
        case Op.OR if not holds:
            for part in fact.args:
                _learn(part, False, known)
        case Op.LESS if holds:
            _order(fact.args[0], fact.args[1], 1, known)
        case Op.LESS:
            _order(fact.args[1], fact.args[0], 0, known)
        case Op.EQUAL if holds:
            _order(fact.args[0], fact.args[1], 0, known)
            _order(fact.args[1], fact.args[0], 0, known)
        case Op.EQUAL:
            _differ(fact.args[0], fact.args[1], known)
        case _:
            pass


def _order(left: Expr, right: Expr, gap: int, known: Known) -> None:
    """Narrow both sides by the fact `lower + gap <= upper`."""
    _narrow(left, None, _now(right, known)[1] - gap, known)
    _narrow(right, _now(left, known)[0] + gap, None, known)


def _now(expr: Expr, known: Known) -> Interval:
    """Return an expression's recorded range. Its operands are not examined, so that assuming a fact stays cheap."""
    return known.get(expr, (expr.low, expr.high))


def _differ(left: Expr, right: Expr, known: Known) -> None:
    """Shrink a range by one if the excluded value is a constant at either end of it."""
    if right.is_constant:
        low, high = _now(left, known)
        _narrow(left, low + 1 if right.value == low else None, high - 1 if right.value == high else None, known)


def _narrow(expr: Expr, low: int | None, high: int | None, known: Known) -> None:
    """Intersect an expression's range with `low..high`, where None is no limit. A range for `x + 1` also narrows x."""
    if expr.is_constant:
        return
    old_low, old_high = known.get(expr, (expr.low, expr.high))
    known[expr] = (old_low if low is None else max(old_low, low), old_high if high is None else min(old_high, high))
    if expr.op is Op.ADD and expr.args[1].is_constant:
        offset = expr.args[1].value
        _narrow(expr.args[0], None if low is None else low - offset, None if high is None else high - offset, known)
