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
_MAX_DEPTH = 5
_EMPTY: Interval = (1, 0)


def facts(guard: Iterable[Expr]) -> Known:
    """Return the narrower ranges that hold wherever every conjunct of the guard does."""
    conjuncts = list(guard)
    ranges: Known = {}
    for _ in range(_ROUNDS):
        for conjunct in conjuncts:
            _assume(conjunct, True, ranges)
    return ranges


def span(expr: Expr, known: Known, depth: int = _MAX_DEPTH) -> Interval:
    """Return an interval with every value that `expr` can have within the `known` ranges. If low > high, it has
    none.
    """
    low, high = known.get(expr, (expr.low, expr.high))
    if depth == 0 or not expr.args:
        return low, high
    derived_low, derived_high = _derive_from_operands(expr, known, depth - 1)
    return max(low, derived_low), min(high, derived_high)


def _derive_from_operands(expr: Expr, ranges: Known, depth: int) -> Interval:
    match expr.op:
        case Op.ADD:
            (lhs_low, lhs_high), (rhs_low, rhs_high) = (span(arg, ranges, depth) for arg in expr.args)
            return lhs_low + rhs_low, lhs_high + rhs_high
        case Op.SUBTRACT:
            (lhs_low, lhs_high), (rhs_low, rhs_high) = (span(arg, ranges, depth) for arg in expr.args)
            return lhs_low - rhs_high, lhs_high - rhs_low
        case Op.IF:
            return _join_intervals(
                _span_of_branch(expr, True, ranges, depth), _span_of_branch(expr, False, ranges, depth)
            )
        case _:
            return expr.low, expr.high


def _join_intervals(interval: Interval, other: Interval) -> Interval:
    if interval[0] > interval[1]:
        return other
    return interval if other[0] > other[1] else (min(interval[0], other[0]), max(interval[1], other[1]))


def _span_of_branch(expr: Expr, outcome: bool, ranges: Known, depth: int) -> Interval:
    condition, then, otherwise = expr.args
    narrowed = assuming(ranges, [(condition, outcome)])
    if narrowed is None:
        return _EMPTY
    return span(then if outcome else otherwise, narrowed, depth)


def assuming(known: Known, conditions: Iterable[tuple[Expr, bool]]) -> Known | None:
    """Return the ranges narrowed by assuming each condition true or false, or None if that is contradictory."""
    narrowed = dict(known)
    for condition, holds in conditions:
        _assume(condition, holds, narrowed)
    return None if any(low > high for low, high in narrowed.values()) else narrowed


def _assume(fact: Expr, holds: bool, ranges: Known) -> None:
    _narrow(fact, int(holds), int(holds), ranges)
    match fact.op:
        case Op.NOT:
            _assume(fact.args[0], not holds, ranges)
        case Op.AND if holds:
            for part in fact.args:
                _assume(part, True, ranges)
        case Op.OR if not holds:
            for part in fact.args:
                _assume(part, False, ranges)
        case Op.LESS if holds:
            _assume_ordered(fact.args[0], fact.args[1], 1, ranges)
        case Op.LESS:
            _assume_ordered(fact.args[1], fact.args[0], 0, ranges)
        case Op.EQUAL if holds:
            _assume_ordered(fact.args[0], fact.args[1], 0, ranges)
            _assume_ordered(fact.args[1], fact.args[0], 0, ranges)
        case Op.EQUAL:
            _assume_unequal(fact.args[0], fact.args[1], ranges)
        case _:
            pass


def _assume_ordered(lower: Expr, upper: Expr, gap: int, ranges: Known) -> None:
    """Narrow both sides by the fact `lower + gap <= upper`."""
    _narrow(lower, None, _look_up_range(upper, ranges)[1] - gap, ranges)
    _narrow(upper, _look_up_range(lower, ranges)[0] + gap, None, ranges)


def _look_up_range(expr: Expr, ranges: Known) -> Interval:
    """Return an expression's recorded range. Its operands are not examined, so that assuming a fact stays cheap."""
    return ranges.get(expr, (expr.low, expr.high))


def _assume_unequal(expr: Expr, excluded: Expr, ranges: Known) -> None:
    """Shrink a range by one if the excluded value is a constant at either end of it."""
    if excluded.is_constant:
        low, high = _look_up_range(expr, ranges)
        _narrow(expr, low + 1 if excluded.value == low else None, high - 1 if excluded.value == high else None, ranges)


def _narrow(expr: Expr, low: int | None, high: int | None, ranges: Known) -> None:
    """Intersect an expression's range with `low..high`, where None is no limit. A range for `x + 1` also narrows x."""
    if expr.is_constant:
        return
    old_low, old_high = ranges.get(expr, (expr.low, expr.high))
    ranges[expr] = (old_low if low is None else max(old_low, low), old_high if high is None else min(old_high, high))
    if expr.op is Op.ADD and expr.args[1].is_constant:
        offset = expr.args[1].value
        _narrow(expr.args[0], None if low is None else low - offset, None if high is None else high - offset, ranges)
