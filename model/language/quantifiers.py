"""Quantifiers and aggregates: conjunction, disjunction, counting, extremes and choice by condition.

`all_of`, `any_of` and `count` take conditions or one iterable of them. Of a generator the first two also learn the
names and values of its loop variables, so that a violated invariant can say for which replica and offset it fails:

    all_of(agree(leader, follower, offset) for follower in state.replicas for offset in log.offsets)

A generator among several arguments stands for its items, as if written with `*`.
"""

from __future__ import annotations

import inspect
import operator
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import reduce
from types import GeneratorType
from typing import Any, cast

from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.composites import Composite, Either, Value, lift_composite, load, stray_members
from tidegauge.model.language._internal.containers import copy_of, view
from tidegauge.model.language._internal.draft import note_choice, or_symbolic
from tidegauge.model.language._internal.methods import strict
from tidegauge.model.language._internal.sets import combined_sets
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._internal.sources import Computed
from tidegauge.model.language._margins import compared
from tidegauge.model.language.domains import INT, Bool, Option, Range, Scalar, Set
from tidegauge.model.language.formula import Binding, Formula, Shape
from tidegauge.model.language.runs import Claim
from tidegauge.model.language.scalars import Choice, Number, Scalarlike, Truth, as_truth, lift, none, number, wrap

_NUMBER = Range(0, 0)


@strict
@or_symbolic
def all_of(*conditions: Any) -> Truth:
    """Whether every condition holds (true of none). Of temporal formulas, it gives their conjunction."""
    return _junction(Shape.ALL, conditions)


@strict
@or_symbolic
def any_of(*conditions: Any) -> Truth:
    """Whether some condition holds (false of none)."""
    return _junction(Shape.ANY, conditions)


@strict
@or_symbolic
def implies(condition: Any, consequence: Any) -> Truth:
    """Whether `consequence` holds wherever `condition` does."""
    left = as_truth(condition)
    right = as_truth(consequence)
    expr = ex.disjunction((ex.negate(left.expr), right.expr))
    return Truth(Formula(Shape.IMPLIES, expr, (left.formula, right.formula), place=here()), left.fixed and right.fixed)


@strict
@or_symbolic
def count(*conditions: Any) -> Number:
    """How many of the conditions hold."""
    total = ex.constant(0)
    for condition, _ in _items(conditions):
        total = ex.add(total, ex.choose(as_truth(condition).expr, ex.constant(1), ex.constant(0)))
    return number(total)


@strict
@or_symbolic
def where(condition: Any, then: Value, otherwise: Value) -> Value:
    """`then` in the states where the condition holds, `otherwise` in the others."""
    note_choice(as_truth(condition).expr, 0)
    return _either(condition, then, otherwise)


def _either(condition: Any, then: Value, otherwise: Value) -> Value:
    test = as_truth(condition).expr
    for value, other in ((then, otherwise), (otherwise, then)):
        if isinstance(value, Composite):
            if isinstance(value._domain, Set) and (stray_members(then) or stray_members(otherwise)):
                made = combined_sets(value._domain, then, otherwise, lambda a, b: ex.choose(test, a, b))
            else:
                is_other = ex.negate(test) if value is then else test
                pairs = zip(load(value), lift_composite(other, value._domain, is_other), strict=True)
                made = view(value._domain, Computed(tuple(_choose(test, value is then, a, b) for a, b in pairs)), 0)
            return view(value._domain, Either(made, test, then, otherwise), 0)
    if isinstance(then, dict) and isinstance(otherwise, dict) and then.keys() == otherwise.keys():
        return {name: _either(condition, then[name], otherwise[name]) for name in then}
    domain = _domain_of(then, otherwise)
    chosen = ex.choose(test, lift(then, domain), lift(otherwise, domain))
    if isinstance(domain, Option) and domain.sort == INT:
        return Choice(chosen, domain, (test, then, otherwise))
    return number(chosen) if isinstance(domain, Range) else wrap(chosen, domain)


def _choose(test: ex.Expr, in_order: bool, value: ex.Expr, other: ex.Expr) -> ex.Expr:
    return ex.choose(test, value, other) if in_order else ex.choose(test, other, value)


@strict
@or_symbolic
def first(cases: Iterable[tuple[Any, Value]], *, otherwise: Value) -> Value:
    """The value of the first case whose condition holds, else `otherwise`."""
    listed = list(cases)
    none_before = ex.TRUE
    for case, (condition, _) in enumerate(listed):
        test = as_truth(condition).expr
        note_choice(ex.conjunction((none_before, test)), case)
        none_before = ex.conjunction((none_before, ex.negate(test)))
    result = otherwise if listed else copy_of(otherwise)
    for condition, value in reversed(listed):
        result = _either(condition, value, result)
    return result


@strict
@or_symbolic
def minimum(*values: Any) -> Number:
    """The smallest of the integers given, or of one iterable of them."""
    return _extreme(ex.minimum_of, values)


@strict
@or_symbolic
def maximum(*values: Any) -> Number:
    """The largest of the integers given, or of one iterable of them."""
    return _extreme(ex.maximum_of, values)


def _extreme(pick: Callable[[ex.Expr, ex.Expr], ex.Expr], values: tuple[Any, ...]) -> Number:
    only_one = len(values) == 1 and not isinstance(values[0], Scalarlike | int)
    items = list(values[0] if only_one else _spread(values))
    if not items:
        raise ModelError("minimum() and maximum() need at least one value", where=here(), instead="Give one value")
    result = lift(items[0], _NUMBER)
    for operand, item in enumerate(items[1:]):
        result = pick(*compared(result, "<>", lift(item, _NUMBER), 0 if only_one else operand))
    return number(result)


def _junction(shape: Shape, conditions: tuple[Any, ...]) -> Truth:
    place = here()
    items = list(_items(conditions))
    if shape is Shape.ALL and items and all(isinstance(each, Claim) for each, _ in items):
        claims = (replace(each, goal=_bound(each.goal, names)) for claim, names in items for each in claim.conjuncts)
        return cast(Truth, reduce(operator.and_, claims))  # a union would burden every caller that has conditions
    truths = [as_truth(condition) for condition, _ in items]
    parts = tuple(_bound(truth.formula, bindings) for truth, (_, bindings) in zip(truths, items, strict=True))
    combine = ex.conjunction if shape is Shape.ALL else ex.disjunction
    formula = Formula(shape, combine(truth.expr for truth in truths), parts, place=place)
    return Truth(formula, all(truth.fixed for truth in truths))


def _bound(formula: Formula, bindings: tuple[Binding, ...]) -> Formula:
    if not bindings:
        return formula
    return Formula(formula.shape, formula.expr, formula.parts, (*bindings, *formula.bindings), formula.place)


def _items(conditions: tuple[Any, ...]) -> Iterator[tuple[Any, tuple[Binding, ...]]]:
    if len(conditions) == 1 and isinstance(conditions[0], GeneratorType):
        generator = conditions[0]
        for condition in generator:
            yield condition, _bindings(generator)
    elif len(conditions) == 1 and not isinstance(conditions[0], Scalarlike | bool | Claim):
        yield from ((condition, ()) for condition in conditions[0])
    else:
        yield from ((condition, ()) for condition in _spread(conditions))


def _spread(values: tuple[Any, ...]) -> Iterator[Any]:
    for value in values:
        yield from value if isinstance(value, GeneratorType) else (value,)


def _bindings(generator: GeneratorType[Any, Any, Any]) -> tuple[Binding, ...]:
    """The loop variables: what the generator sees of the functions around it is not one of them."""
    found = []
    for name, value in inspect.getgeneratorlocals(generator).items():
        if name in generator.gi_code.co_freevars:
            continue
        if isinstance(value, int) and not isinstance(value, bool):
            found.append(Binding(name, str(value)))
        elif isinstance(value, Scalarlike) and value.expr.is_constant:
            found.append(Binding(name, value.domain.show(value.expr.value)))
    return tuple(found)


def _domain_of(*values: object) -> Scalar:
    found = [value.domain for value in values if isinstance(value, Scalarlike)]
    if found:
        options = [domain for domain in found if isinstance(domain, Option)]
        maybe_none = none in [value for value in values if not isinstance(value, Scalarlike)]
        if options:
            return options[0]
        return Option(found[0]) if maybe_none else found[0]
    if all(isinstance(value, bool) for value in values):
        return Bool()
    numbers = [value for value in values if value is not none]
    if numbers and all(isinstance(value, int) and not isinstance(value, bool) for value in numbers):
        return Range(0, 0) if len(numbers) == len(values) else Option(Range(0, 0))
    raise ModelError(
        "the two alternatives have no common type",
        where=here(),
        instead='Give two values of one domain, and name it for one of them: Role["leader"]',
    )


__all__ = ["all_of", "any_of", "count", "first", "implies", "maximum", "minimum", "where"]
