"""Python's operators."""

from __future__ import annotations

import operator
from collections.abc import Callable, Collection
from functools import partial
from typing import Any, Final

from tidegauge.model.language._internal.composites import Composite
from tidegauge.model.language._internal.containers import MapValue, RecordValue, SequenceValue
from tidegauge.model.language._internal.draft import drafts, note_choice, symbolic_draft
from tidegauge.model.language._internal.message_values import KindValue, MessageValue
from tidegauge.model.language._internal.sets import SetValue, empty_set
from tidegauge.model.language._internal.sizeless import is_symbolic
from tidegauge.model.language._plain.identity import RELATIONS
from tidegauge.model.language._plain.items import (
    Item,
    Items,
    as_list,
    as_operand,
    expanded,
    has_any,
    items_of,
    mapped,
    quantify,
)
from tidegauge.model.language._plain.paths import DISABLED, both, decided, either, fail_if, negated, refuse, under
from tidegauge.model.language._plain.thresholds import note_edges, note_reach, note_threshold
from tidegauge.model.language._plain.values import (
    SEE_VALUES,
    STAGED,
    Either,
    as_it_is,
    as_number,
    choose,
    concrete,
    in_each_case,
    is_concrete,
    is_none,
    is_number,
    merged,
    parts_of,
    present,
    split,
    stored,
)
from tidegauge.model.language.quantifiers import all_of
from tidegauge.model.language.scalars import Member, Number, Scalarlike, Truth, none

_OPERATORS: Final[dict[str, Callable[..., Any]]] = {
    "Add": operator.add,
    "Sub": operator.sub,
    "Mult": operator.mul,
    "Div": operator.truediv,
    "FloorDiv": operator.floordiv,
    "Mod": operator.mod,
    "Pow": operator.pow,
    "BitAnd": operator.and_,
    "BitOr": operator.or_,
}


@in_each_case
def truth(value: Any) -> Any:
    if isinstance(value, Truth | bool):
        return value
    if isinstance(value, Either):
        return both(negated(value.test), truth(value.otherwise))
    if isinstance(value, Scalarlike):
        return both(negated(is_none(value)), not isinstance(value, Number) or value + 0 != 0)
    if isinstance(value, SetValue | SequenceValue):
        return negated(value.is_empty)
    if callable(value) or isinstance(value, KindValue) or (isinstance(value, Items) and value.is_iterator):
        refuse("this is always true", "Call a function, give items to any(...), or write `is not None`")
    if isinstance(value, MapValue | Items):
        return has_any(items_of(value))
    return isinstance(value, RecordValue) or (value is not none and bool(value))


def decision(value: Any) -> Any:
    """The condition of an `if`, which coverage reports on."""
    test = decided(truth(value))
    if isinstance(test, Truth) and not symbolic_draft():
        note_choice(test.expr, 0)
    return test


def only(test: Any, rest: Callable[[], Any]) -> Items:
    """The `if` of a comprehension."""
    found = expanded([Item(None, decided(truth(test)))], lambda _: items_of(rest()))
    return Items("view", lambda _: found)


def check(value: Any) -> None:
    fail_if(negated(truth(value)), "fails an assertion", "Correct the assertion, or handle the case with `if`")


def junction(is_and: bool, left: Any, *rest: Callable[[], Any]) -> Any:
    for operand in rest:
        test = truth(left)
        right = under(test if is_and else negated(test), operand)
        if right is DISABLED:
            break
        if isinstance(left, Truth | bool) and isinstance(right, Truth | bool):
            left = both(left, right) if is_and else either(left, right)
        else:
            left = merged(test, right, left) if is_and else merged(test, split(left)[1], right)
    return left


def unary(name: str, value: Any) -> Any:
    if name == "Not":
        return negated(truth(value))
    if name == "Invert":
        refuse("~ does not negate a condition in Python", "Write `not`")
    return binary("Sub" if name == "USub" else "Add", 0, value)


def binary(name: str, left: Any, right: Any) -> Any:
    left, right = map(present, (left, right))
    if name == "Add" and _is_list(left) and _is_list(right):
        return as_list(items_of(left) + items_of(right))
    return _binary(name, as_it_is(left), as_it_is(right))


@in_each_case
def _binary(name: str, left: Any, right: Any) -> Any:
    left = as_operand(left)
    right = as_operand(right)
    if name == "BitXor" and any(isinstance(each, SetValue) for each in (left, right)):
        return _binary("Sub", left, right) | _binary("Sub", right, left)
    if name not in _OPERATORS:
        refuse("this operator is not supported in a function of the state", "Write it with !=, *, //, | or -")
    apply = _OPERATORS[name]
    pair = left, right
    if name in ("FloorDiv", "Mod") and type(left) is type(right) is int:
        note_reach(left, right)
    if is_number(left) and is_number(right):
        return apply(*pair) if name.startswith("Bit") else apply(*map(as_number, pair))
    if isinstance(left, SetValue) or isinstance(right, SetValue):
        left = left if isinstance(left, SetValue) else empty_set(right._domain.element) | left
        return apply(left, right)
    return apply(*(concrete(pair, SEE_VALUES) if isinstance(left, str) else concrete(pair)))


def _is_list(value: object) -> bool:
    if isinstance(value, Either):
        return _is_list(value.then) and _is_list(value.otherwise)
    return isinstance(value, list | SequenceValue) or (isinstance(value, Items) and value.kind == "list")


# Comparisons


def compare(left: Any, name: str, operand: Callable[[], Any], *rest: Any) -> Any:
    right = operand()
    if type(left) is type(right) is int:  # a loop's index may have a threshold too
        one, other = (right, left) if name in ("Gt", "LtE") else (left, right)
        note_threshold(one, "==" if name in ("Eq", "NotEq") else "<", other)
    if name in _POSITIVE:
        holds = negated(_TESTS[_POSITIVE[name]](left, right))
    else:
        holds = _TESTS[name](left, right) if name in _TESTS else ordered(name, left, right)
    return junction(True, holds, partial(compare, right, *rest)) if rest else holds


@in_each_case
def equal(left: Any, right: Any) -> Any:
    if _is_stored_alike(left, right) or _is_stored_alike(right, left):
        return left == right
    lhs_cases, rhs_cases = map(split, (left, right))
    lacks_left, one = lhs_cases
    lacks_right, other = rhs_cases
    if one is None or other is None:
        return is_none(right if one is None else left)
    if lacks_left is False and lacks_right is False:
        return _equal_values(as_operand(one), as_operand(other))
    are_equal = both(negated(either(lacks_left, lacks_right)), equal(one, other))
    return either(both(is_none(left), is_none(right)), are_equal)


def _is_stored_alike(one: Any, other: Any) -> bool:
    """Whether the codes of two numbers tell if they are equal, even if one is None."""
    if type(one) is not Number or type(other) not in (Number, int):
        return False
    if split(other)[1] is other and split(one)[1] is not one:  # only the first is an option
        return bool((other if isinstance(other, int) else other.expr.low) > one.domain.low)
    return one.domain == getattr(other, "domain", None)


def _equal_values(left: Any, right: Any) -> Any:
    pair = left, right
    if is_number(left) and is_number(right) and not all(isinstance(each, Truth | bool) for each in pair):
        return as_number(left) == as_number(right)
    for container, other in (pair, pair[::-1]):
        match container, other:
            case (MapValue(), dict()) | (SequenceValue(), list()) if not other:
                return negated(truth(container))
            case Composite() | MessageValue() | dict(), dict() | list() | tuple() | Items():
                refuse("these containers cannot be compared", "Compare their parts, as in (r.id, r.epoch) == (0, 1)")
            case Composite(), _:
                return container == stored(other, container._domain)
    ours, theirs = map(parts_of, pair)
    if ours is None or theirs is None or is_concrete(pair):
        return left == right
    if type(left) is not type(right) and not all(isinstance(each, tuple) for each in pair):
        return False
    return len(ours) == len(theirs) and all_of([*map(equal, ours, theirs)])


def ordered(name: str, left: Any, right: Any) -> Any:
    return _ordered(name, present(left), present(right))


@in_each_case
def _ordered(name: str, left: Any, right: Any) -> Any:
    if isinstance(left, tuple) and isinstance(right, tuple):
        if not left or not right:
            return RELATIONS[name](len(left), len(right))
        heads = left[0], right[0]
        tails = left[1:], right[1:]
        return choose(equal(*heads), partial(_ordered, name, *tails), partial(ordered, name, *heads))
    if isinstance(left, STAGED) or isinstance(right, STAGED):
        return RELATIONS[name](as_number(as_operand(left)), as_number(as_operand(right)))
    return RELATIONS[name](concrete(left), concrete(right))


def _identical(left: Any, right: Any) -> Any:
    for value, mark in ((left, right), (right, left)):
        if mark is None or mark is none:
            return is_none(value)
    return refuse("`is` compares Python objects, not values of the state", "Write ==, or compare with None")


def contains(item: Any, items: Any) -> Any:
    return _contains(item, as_it_is(present(items)))


@in_each_case
def _contains(item: Any, items: Any) -> Any:
    note_edges(item, items)
    if isinstance(items, str) or (is_concrete(items) and is_concrete(item) and isinstance(items, Collection)):
        return concrete(item) in items
    if isinstance(items, SetValue) and isinstance(item, Member | str) and decided(is_none(item)) is not True:
        return items.has(item)
    # Read one entry, so that the turns of a loop stay independent. Ordinary staging keeps its content hashes.
    is_key = isinstance(item, Number) or (isinstance(item, Member) and is_symbolic(item))
    if isinstance(items, MapValue) and items._domain._is_sparse and is_key:
        missing, key = split(item)
        return both(negated(missing), items.get(key, none) != none)
    if isinstance(items, MapValue) and isinstance(item, Number | Member) and getattr(drafts[-1], "shows_gaps", False):
        # This run checks that no missing key is read. Only a test of the range shows it that a read is guarded.
        keys = items._domain.key
        is_some = negated(is_none(item))
        if not items._domain._is_sparse:
            return both(is_some, isinstance(item, Member) or (item + 0 >= keys.low) & (item + 0 <= keys.high))
    if isinstance(item, SetValue | SequenceValue | MapValue | list):  # which a set or a dict could not hash
        refuse("`in` cannot look for a container", "Write any(x == each for each in items)")
    listed = sorted(items, key=repr) if isinstance(items, set | frozenset) else items  # whatever the hash seed
    return quantify(mapped(items_of(listed), partial(equal, item)), is_all=False)


_TESTS: Final[dict[str, Callable[[Any, Any], Any]]] = {"Eq": equal, "Is": _identical, "In": contains}
_POSITIVE: Final = {"NotEq": "Eq", "IsNot": "Is", "NotIn": "In"}
