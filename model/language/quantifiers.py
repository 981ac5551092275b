"""The quantifiers, aggregates and conditionals that a model uses in place of `all`, `any`, `min`, `max` and `if`.

A model's functions run once, on symbolic values that stand for all states, so these functions build expressions.
`all_of`, `any_of` and `count` take conditions or one iterable of them. From a generator, the first two also read the
loop variables, so that a violated invariant can say for which replica and offset it fails:

    all_of(agree(leader, follower, offset) for follower in state.replicas for offset in log.offsets)

A generator among several arguments stands for its items, as if written with `*`. `@strict` catches a function that is
used without being called. `@or_symbolic` switches to another implementation when the bounds are unknown.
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
from tidegauge.model.language.domains import INT, Bool, Option, Range, Scalar, Set
from tidegauge.model.language.formula import Binding, Formula, Shape
from tidegauge.model.language.margins import compared
from tidegauge.model.language.runs import Claim
from tidegauge.model.language.scalars import Choice, Number, Scalarlike, Truth, as_truth, lift, none, number, wrap
from tidegauge.model.language.staging.draft import note_choice, or_symbolic
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.values.composites import (
    ChoiceOfContainers,
    Composite,
    Value,
    lift_composite,
    load,
    stray_members,
)
from tidegauge.model.language.values.containers import copy_of, view
from tidegauge.model.language.values.methods import strict
from tidegauge.model.language.values.sets import combine_sets
from tidegauge.model.language.values.sources import Computed

# Tells `lift`, which converts a value to an expression, to expect an integer. The limits do not matter.
_ANY_INTEGER = Range(0, 0)


@strict
@or_symbolic
def all_of(*conditions: Any) -> Truth:
    """Return whether every condition holds, which is true if there are none. Temporal formulas give their
    conjunction.
    """
    return _combine_conditions(Shape.ALL, conditions)


@strict
@or_symbolic
def any_of(*conditions: Any) -> Truth:
    """Return whether some condition holds, which is false if there are none."""
    return _combine_conditions(Shape.ANY, conditions)


@strict
@or_symbolic
def implies(condition: Any, consequence: Any) -> Truth:
    """Whether `consequence` holds wherever `condition` does."""
    premise = as_truth(condition)
    conclusion = as_truth(consequence)
    expr = ex.disjunction((ex.negate(premise.expr), conclusion.expr))
    # A `Formula` keeps the parts for reports. A condition is `fixed` if it depends on parameters alone.
    return Truth(
        Formula(Shape.IMPLIES, expr, (premise.formula, conclusion.formula), place=here()),
        premise.fixed and conclusion.fixed,
    )


@strict
@or_symbolic
def count(*conditions: Any) -> Number:
    """How many of the conditions hold."""
    total = ex.constant(0)
    for condition, _ in _list_conditions(conditions):
        total = ex.add(total, ex.choose(as_truth(condition).expr, ex.constant(1), ex.constant(0)))
    return number(total)


@strict
@or_symbolic
def where(condition: Any, then: Value, otherwise: Value) -> Value:
    """`then` in the states where the condition holds, `otherwise` in the others."""
    # Record the branch for coverage reports. `where` has a single case, which is number 0.
    note_choice(as_truth(condition).expr, 0)
    return _merge_values(condition, then, otherwise)


def _merge_values(condition: Any, then: Value, otherwise: Value) -> Value:
    """Build `where` without recording a branch for coverage."""
    test = as_truth(condition).expr
    if isinstance(then, Composite):
        return _merge_containers(test, then, otherwise, container=then)
    if isinstance(otherwise, Composite):
        return _merge_containers(test, then, otherwise, container=otherwise)
    if isinstance(then, dict) and isinstance(otherwise, dict) and then.keys() == otherwise.keys():
        return {name: _merge_values(condition, then[name], otherwise[name]) for name in then}
    domain = _find_common_domain(then, otherwise)
    choice = ex.choose(test, lift(then, domain), lift(otherwise, domain))
    # An option stores none just below its range. So `where(c, 2, none)` must give -1 to a variable of 0..3, but 0 to
    # one of 1..3. A `Choice` keeps the alternatives until the variable is known.
    if isinstance(domain, Option) and domain.sort == INT:
        return Choice(choice, domain, (test, then, otherwise))
    return number(choice) if isinstance(domain, Range) else wrap(choice, domain)


def _merge_containers(test: ex.Expr, then: Value, otherwise: Value, container: Composite) -> Value:
    """Merge two alternatives scalar by scalar. `container` is one of them. The other may be a literal, such as `[]`."""
    domain = container._domain
    # A set has a flag for each value of its type. `epochs.including(epoch + 1)` may also have a stray member, for which
    # there is no flag, and which only `combine_sets` keeps.
    if isinstance(domain, Set) and (stray_members(then) or stray_members(otherwise)):
        merged = combine_sets(domain, then, otherwise, lambda a, b: ex.choose(test, a, b))
    else:
        # The other alternative need only fit the container's type in the states in which it is chosen.
        if container is then:
            is_otherwise = ex.negate(test)
            then_scalars = load(container)
            else_scalars = lift_composite(otherwise, domain, is_otherwise)
        else:
            else_scalars = load(container)
            then_scalars = lift_composite(then, domain, test)
        scalars = tuple(ex.choose(test, a, b) for a, b in zip(then_scalars, else_scalars, strict=True))
        merged = view(domain, Computed(scalars), base=0)  # a container that consists of these scalars
    # After `log = state.log; state.log = where(c, [], log)`, the local must still refer to the state's log where c is
    # false. So the result remembers its alternatives for that assignment.
    return view(domain, ChoiceOfContainers(merged, test, then, otherwise), base=0)


@strict
@or_symbolic
def first(cases: Iterable[tuple[Any, Value]], *, otherwise: Value) -> Value:
    """Return the value of the first `(condition, value)` pair whose condition holds, or else `otherwise`."""
    case_list = list(cases)
    no_earlier_match = ex.TRUE
    for case, (condition, _) in enumerate(case_list):
        test = as_truth(condition).expr
        note_choice(ex.conjunction((no_earlier_match, test)), case)
        no_earlier_match = ex.conjunction((no_earlier_match, ex.negate(test)))
    # A merge gives a copy, so the result must be a copy without any cases too.
    result = otherwise if case_list else copy_of(otherwise)
    for condition, value in reversed(case_list):
        result = _merge_values(condition, value, result)
    return result


@strict
@or_symbolic
def minimum(*values: Any) -> Number:
    """The smallest of the integers given, or of one iterable of them."""
    return _min_or_max(ex.minimum_of, values)


@strict
@or_symbolic
def maximum(*values: Any) -> Number:
    """The largest of the integers given, or of one iterable of them."""
    return _min_or_max(ex.maximum_of, values)


def _min_or_max(pick: Callable[[ex.Expr, ex.Expr], ex.Expr], values: tuple[Any, ...]) -> Number:
    is_one_iterable = len(values) == 1 and not isinstance(values[0], Scalarlike | int)
    items = list(values[0] if is_one_iterable else _flatten_generators(values))
    if not items:
        raise ModelError("minimum() and maximum() need at least one value", where=here(), instead="Give one value")
    best = lift(items[0], _ANY_INTEGER)
    for operand, item in enumerate(items[1:]):
        # `minimum(length, 5)` never picks 5 if logs are short. `compared` records both sides for a warning about that,
        # and "<>" says that each should be able to win. The records are matched by number across different bounds, so
        # the items of an iterable, whose length may vary, share one number.
        comparison_number = 0 if is_one_iterable else operand
        lhs, rhs = compared(best, "<>", lift(item, _ANY_INTEGER), comparison_number)
        best = pick(lhs, rhs)
    return number(best)


def _combine_conditions(shape: Shape, conditions: tuple[Any, ...]) -> Truth:
    place = here()
    items = list(_list_conditions(conditions))
    # A `Claim` is a temporal formula. Each of its goals is labelled with the loop's values, for reports.
    if shape is Shape.ALL and items and all(isinstance(part, Claim) for part, _ in items):
        claims = (
            replace(part, goal=_add_bindings(part.goal, loop_values))
            for claim, loop_values in items
            for part in claim.conjuncts
        )
        return cast(Truth, reduce(operator.and_, claims))  # a union would burden every caller that has conditions
    truths = [as_truth(condition) for condition, _ in items]
    parts = tuple(_add_bindings(truth.formula, bindings) for truth, (_, bindings) in zip(truths, items, strict=True))
    combine = ex.conjunction if shape is Shape.ALL else ex.disjunction
    formula = Formula(shape, combine(truth.expr for truth in truths), parts, place=place)
    return Truth(formula, all(truth.fixed for truth in truths))


def _add_bindings(formula: Formula, bindings: tuple[Binding, ...]) -> Formula:
    if not bindings:
        return formula
    return Formula(formula.shape, formula.expr, formula.parts, (*bindings, *formula.bindings), formula.place)


def _list_conditions(conditions: tuple[Any, ...]) -> Iterator[tuple[Any, tuple[Binding, ...]]]:
    """Yield each condition with the values of the loop variables for which it was generated, if those are known."""
    if len(conditions) == 1 and isinstance(conditions[0], GeneratorType):
        generator = conditions[0]
        for condition in generator:
            yield condition, _read_loop_variables(generator)
    elif len(conditions) == 1 and not isinstance(conditions[0], Scalarlike | bool | Claim):
        yield from ((condition, ()) for condition in conditions[0])
    else:
        yield from ((condition, ()) for condition in _flatten_generators(conditions))


def _flatten_generators(values: tuple[Any, ...]) -> Iterator[Any]:
    for value in values:
        yield from value if isinstance(value, GeneratorType) else (value,)


def _read_loop_variables(generator: GeneratorType[Any, Any, Any]) -> tuple[Binding, ...]:
    """Return the current values of a generator's loop variables, without the variables of enclosing functions."""
    bindings = []
    for name, value in inspect.getgeneratorlocals(generator).items():
        if name in generator.gi_code.co_freevars:
            continue
        if isinstance(value, int) and not isinstance(value, bool):
            bindings.append(Binding(name, str(value)))
        elif isinstance(value, Scalarlike) and value.expr.is_constant:
            bindings.append(Binding(name, value.domain.show(value.expr.value)))
    return tuple(bindings)


def _find_common_domain(*values: object) -> Scalar:
    """Return the domain in which to read both alternatives, which is an option if either may be none."""
    domains = [value.domain for value in values if isinstance(value, Scalarlike)]
    if domains:
        options = [domain for domain in domains if isinstance(domain, Option)]
        has_none = none in [value for value in values if not isinstance(value, Scalarlike)]
        if options:
            return options[0]
        return Option(domains[0]) if has_none else domains[0]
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
