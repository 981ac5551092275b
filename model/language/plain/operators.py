"""Implements Python's operators for models in plain Python, whose values may be formulas over an unknown state.

The checker runs a model's function once for all states, so `leader is not None and epoch > 0` must give a formula and
not a bool. Python cannot overload `and`, `not` or `is`, so the source is rewritten into calls of this module. `a + b`
becomes `binary("Add", a, b)`, with the operator named as in `ast`. `a and b` becomes `junction(True, a, lambda: b)`, so
that errors and effects of `b` count only in the states where `a` is true. Comparisons go through `compare`.

An operand is an ordinary (concrete) Python value, or a formula such as a `Number`. `(1, 2) if up else (3,)` has no
single formula, and gives an `Either` of the two objects. `@in_each_case` runs a function on both and merges the
results.

Whether an operand is None may depend on the state too. `split_none` gives that condition, and the value otherwise:

    None, or the language's `none`      True, None
    `None if up else 2`, an `Either`    up, 2
    an optional `state.epoch`           "it is -1, the code for None", a new `Number` that is not optional
    anything else                       False, the same object

The last row includes an optional name (`Member`), such as `state.leader`, whose None only `is_none` detects. `binary`,
`compare_order` and `contains` make None an error, and then leave each case to a private function.

`refuse` raises an error with advice for the model's author. The `note_…` calls change no result. They feed the reports
on coverage and on comparisons that the bounds are too small to reach.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Collection
from functools import partial
from typing import Any, Final

from tidegauge.model.language.domains import Enum
from tidegauge.model.language.messages.message_values import KindValue, MessageValue
from tidegauge.model.language.plain.identity import RELATIONS
from tidegauge.model.language.plain.items import (
    Item,
    Items,
    as_list,
    as_operand,
    flat_map_items,
    has_any,
    items_of,
    map_items,
    quantify,
)
from tidegauge.model.language.plain.ordering import SortedList
from tidegauge.model.language.plain.paths import (
    DISABLED,
    both,
    either,
    fail_if,
    fold_condition,
    negated,
    note_branches,
    refuse,
    run_if,
)
from tidegauge.model.language.plain.thresholds import note_edges, note_reach, note_threshold
from tidegauge.model.language.plain.values import (
    SEE_VALUES,
    STATE_DEPENDENT_TYPES,
    Either,
    as_number,
    choose,
    collapse_for_reading,
    concrete,
    convert_for_storing,
    in_each_case,
    is_concrete,
    is_none,
    is_number,
    merge_branches,
    parts_of,
    split_none,
    unwrap_optional,
)
from tidegauge.model.language.quantifiers import all_of
from tidegauge.model.language.scalars import Member, Number, Scalarlike, Truth, none
from tidegauge.model.language.staging.draft import drafts, note_choice, symbolic_draft
from tidegauge.model.language.values.composites import Composite
from tidegauge.model.language.values.containers import MapValue, RecordValue, SequenceValue
from tidegauge.model.language.values.sets import SetValue, empty_set
from tidegauge.model.language.values.sizeless import is_symbolic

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
    """Return the condition that `bool(value)` is true."""
    if isinstance(value, Truth | bool):
        return value
    if isinstance(value, Either):
        # The decorator lets through only an `Either` that is None where its `test` holds.
        return both(negated(value.test), truth(value.otherwise))
    if isinstance(value, Member) and _has_empty_name(value):
        return both(negated(is_none(value)), value != "")
    if isinstance(value, Scalarlike):
        # Adding 0 turns an optional number into an ordinary one, whose 0 cannot be mistaken for none.
        return both(negated(is_none(value)), not isinstance(value, Number) or value + 0 != 0)
    if isinstance(value, SetValue | SequenceValue):
        return negated(value.is_empty)
    # A `KindValue` is one kind of message, and `Items` is a collection whose members depend on the state.
    if callable(value) or isinstance(value, KindValue) or (isinstance(value, Items) and value.is_iterator):
        refuse("this is always true", "Call a function, give items to any(...), or write `is not None`")
    if isinstance(value, MapValue | Items):
        return has_any(items_of(value))
    return isinstance(value, RecordValue) or (value is not none and bool(value))


def _has_empty_name(member: Any) -> bool:
    """Return whether the member's type has the name "", which is the only name that Python counts as false."""
    domain = member._term.domain if is_symbolic(member) else member.domain
    names = domain.without_none
    return isinstance(names, Enum) and "" in names.members


def decision(value: Any) -> Any:
    """Return the condition of an `if`, and record it for coverage reports."""
    test = fold_condition(truth(value))
    # A constant test has become a bool and is no branch. Runs with unknown bounds (`symbolic_draft`) record no
    # coverage.
    if isinstance(test, Truth) and not symbolic_draft():
        # An `if` has a single case, which is number 0.
        note_choice(test.expr, 0)
    note_branches(test)
    return test


def only(test: Any, rest: Callable[[], Any]) -> Items:
    """Run the `if` clause of a comprehension. `rest` computes the items that the clause guards."""
    # One dummy item that is there where the test holds makes `rest` run under that condition.
    items = flat_map_items([Item(None, fold_condition(truth(test)))], lambda _: items_of(rest()))
    return Items(kind="view", make=lambda _site: items)  # a collection of just these items


def check(value: Any) -> None:
    """Run an `assert` statement."""
    fail_if(negated(truth(value)), "fails an assertion", "Correct the assertion, or handle the case with `if`")


def junction(is_and: bool, lhs: Any, *rest: Callable[[], Any]) -> Any:
    """Run `and` or `or`. As in Python, the result is one of the operands, and need not be a bool."""
    for operand in rest:
        test = truth(lhs)
        rhs = run_if(test if is_and else negated(test), operand)
        # The operand never runs to its end, so the result is the value so far.
        if rhs is DISABLED:
            break
        if isinstance(lhs, Truth | bool) and isinstance(rhs, Truth | bool):
            lhs = both(lhs, rhs) if is_and else either(lhs, rhs)
        else:
            # `x or 0` gives x only where x is true, and so not None.
            lhs = merge_branches(test, rhs, lhs) if is_and else merge_branches(test, _without_none(lhs), rhs)
    return lhs


def _without_none(value: Any) -> Any:
    _, content = split_none(value)
    return content


def _is_optional(number: Any) -> bool:
    return _without_none(number) is not number


def unary(name: str, value: Any) -> Any:
    if name == "Not":
        return negated(truth(value))
    if name == "Invert":
        refuse("~ does not negate a condition in Python", "Write `not`")
    return binary("Sub" if name == "USub" else "Add", 0, value)


def binary(name: str, lhs: Any, rhs: Any) -> Any:
    # None as an operand is a model error. `collapse_for_reading` merges an `Either` of containers into one.
    lhs, rhs = map(unwrap_optional, (lhs, rhs))
    if name == "Add" and _is_list(lhs) and _is_list(rhs):
        return as_list(items_of(lhs) + items_of(rhs))
    return _apply_binary(name, collapse_for_reading(lhs), collapse_for_reading(rhs))


@in_each_case
def _apply_binary(name: str, lhs: Any, rhs: Any) -> Any:
    # `as_operand` turns a dict's `keys()` into a set.
    lhs = as_operand(lhs)
    rhs = as_operand(rhs)
    if name == "BitXor" and any(isinstance(side, SetValue) for side in (lhs, rhs)):
        return _apply_binary("Sub", lhs, rhs) | _apply_binary("Sub", rhs, lhs)
    if name not in _OPERATORS:
        refuse("this operator is not supported in a function of the state", "Write it with !=, *, //, | or -")
    apply = _OPERATORS[name]
    operands = lhs, rhs
    # `a // b` is always 0 unless the bounds let `a` reach `b`, so record that for the report.
    if name in ("FloorDiv", "Mod") and type(lhs) is type(rhs) is int:
        note_reach(lhs, rhs)
    if is_number(lhs) and is_number(rhs):
        # Arithmetic counts a condition as 0 or 1, while `&` and `|` keep it a condition.
        return apply(*operands) if name.startswith("Bit") else apply(*map(as_number, operands))
    if isinstance(lhs, SetValue) or isinstance(rhs, SetValue):
        # Convert a Python set on the left, by adding it to an empty set of the right side's type.
        lhs = lhs if isinstance(lhs, SetValue) else empty_set(rhs._domain.element) | lhs
        return apply(lhs, rhs)
    # Leave anything else to Python, which needs operands that do not depend on the state. If a string is being built,
    # the error says how else to see values.
    return apply(*(concrete(operands, SEE_VALUES) if isinstance(lhs, str) else concrete(operands)))


def _is_list(value: object) -> bool:
    if isinstance(value, Either):
        return _is_list(value.then) and _is_list(value.otherwise)
    return isinstance(value, list | SequenceValue) or (isinstance(value, Items) and value.kind == "list")


# Comparisons


def compare(lhs: Any, name: str, operand: Callable[[], Any], *rest: Any) -> Any:
    """Run a comparison. For a chain such as `a < b < c`, `rest` has the further operators and delayed operands."""
    rhs = operand()
    if type(lhs) is type(rhs) is int:  # a loop's index may have a threshold too
        # `a > b` and its negation `a <= b` both ask whether `b < a`.
        lower, upper = (rhs, lhs) if name in ("Gt", "LtE") else (lhs, rhs)
        note_threshold(lower, "==" if name in ("Eq", "NotEq") else "<", upper)
    if name in _POSITIVE_FORMS:
        holds = negated(_TESTS[_POSITIVE_FORMS[name]](lhs, rhs))
    else:
        holds = _TESTS[name](lhs, rhs) if name in _TESTS else compare_order(name, lhs, rhs)
    return junction(True, holds, partial(compare, rhs, *rest)) if rest else holds


@in_each_case
def equal(lhs: Any, rhs: Any) -> Any:
    """Run `==`. Two values are equal if both are None, or if neither is and their contents are equal."""
    if _is_stored_alike(lhs, rhs) or _is_stored_alike(rhs, lhs):
        return lhs == rhs
    # There are three cases: one side is always None, neither ever is, or it depends on the state.
    lhs_cases, rhs_cases = map(split_none, (lhs, rhs))
    lhs_is_none, lhs_value = lhs_cases
    rhs_is_none, rhs_value = rhs_cases
    if lhs_value is None or rhs_value is None:
        return is_none(rhs if lhs_value is None else lhs)
    if lhs_is_none is False and rhs_is_none is False:
        return _equal_values(as_operand(lhs_value), as_operand(rhs_value))
    are_equal = both(negated(either(lhs_is_none, rhs_is_none)), equal(lhs_value, rhs_value))
    # `lhs_is_none` would miss an optional name that is None.
    return either(both(is_none(lhs), is_none(rhs)), are_equal)


def _is_stored_alike(number: Any, other: Any) -> bool:
    """Return whether `==` on two stored integers is right without a separate test for None.

    "0..2 or None" is stored as -1..2. That can be compared directly with the same type, or with a number that is never
    negative. But a real -1 would be mistaken for None.
    """
    if type(number) is not Number or type(other) not in (Number, int):
        return False
    if not _is_optional(other) and _is_optional(number):
        # None is the option's lowest code, so the other number must always lie above that.
        return bool((other if isinstance(other, int) else other.expr.low) > number.domain.low)
    return number.domain == getattr(other, "domain", None)


def _equal_values(lhs: Any, rhs: Any) -> Any:
    """Compare two values, of which neither is None."""
    operands = lhs, rhs
    if is_number(lhs) and is_number(rhs) and not all(isinstance(side, Truth | bool) for side in operands):
        return as_number(lhs) == as_number(rhs)
    # A container may be on either side. Comparing it with `{}` or `[]` tests for emptiness, and comparing it with
    # another dict, list or tuple is refused. Anything else is first converted to the container's type.
    for container, other in (operands, operands[::-1]):
        match container, other:
            case (MapValue(), dict()) | (SequenceValue(), list()) if not other:
                return negated(truth(container))
            case SequenceValue(), SortedList():
                return other.equals(container)
            case Composite() | MessageValue() | dict(), dict() | list() | tuple() | Items():
                refuse("these containers cannot be compared", "Compare their parts, as in (r.id, r.epoch) == (0, 1)")
            case Composite(), _:
                return container == convert_for_storing(other, container._domain)
    # Python's own containers and dataclasses are compared part by part, if any part is symbolic.
    lhs_parts, rhs_parts = map(parts_of, operands)
    if lhs_parts is None or rhs_parts is None or is_concrete(operands):
        return lhs == rhs
    if type(lhs) is not type(rhs) and not all(isinstance(side, tuple) for side in operands):
        return False
    return len(lhs_parts) == len(rhs_parts) and all_of([*map(equal, lhs_parts, rhs_parts)])


def compare_order(name: str, lhs: Any, rhs: Any) -> Any:
    return _compare_order(name, unwrap_optional(lhs), unwrap_optional(rhs))


@in_each_case
def _compare_order(name: str, lhs: Any, rhs: Any) -> Any:
    # Tuples are in lexicographic order: the first elements decide, unless they are equal.
    if isinstance(lhs, tuple) and isinstance(rhs, tuple):
        if not lhs or not rhs:
            return RELATIONS[name](len(lhs), len(rhs))
        heads = lhs[0], rhs[0]
        tails = lhs[1:], rhs[1:]
        return choose(equal(*heads), partial(_compare_order, name, *tails), partial(compare_order, name, *heads))
    if isinstance(lhs, STATE_DEPENDENT_TYPES) or isinstance(rhs, STATE_DEPENDENT_TYPES):
        return RELATIONS[name](as_number(as_operand(lhs)), as_number(as_operand(rhs)))
    return RELATIONS[name](concrete(lhs), concrete(rhs))


def _is_identical(lhs: Any, rhs: Any) -> Any:
    for value, counterpart in ((lhs, rhs), (rhs, lhs)):
        if counterpart is None or counterpart is none:
            return is_none(value)
    return refuse("`is` compares Python objects, not values of the state", "Write ==, or compare with None")


@in_each_case
def is_singleton(value: Any, singleton: bool | None) -> Any:
    """Run `case None`, `case True` or `case False`. These test identity, so the number 1 does not match True."""
    if singleton is None:
        return is_none(value)
    if isinstance(value, Either):
        return both(negated(value.test), is_singleton(value.otherwise, singleton))
    return isinstance(value, Truth | bool) and (value if singleton else negated(value))


def contains(item: Any, items: Any) -> Any:
    return _contains(item, collapse_for_reading(unwrap_optional(items)))


@in_each_case
def _contains(item: Any, items: Any) -> Any:
    """Run `in`, by a direct lookup if the container has one, and otherwise as `any(item == x for x in items)`."""
    note_edges(item, items)
    if isinstance(items, str) or (is_concrete(items) and is_concrete(item) and isinstance(items, Collection)):
        return concrete(item) in items
    if isinstance(items, SetValue) and isinstance(item, Member | str) and fold_condition(is_none(item)) is not True:
        return items.has(item)
    if isinstance(items, MapValue) and isinstance(item, Number | Member):
        may_lack_keys = items._domain._is_sparse
        # With known bounds, a name is compared with each key below. A lookup would mean the same, but would change the
        # hashes of the formulas, which users have stored.
        if may_lack_keys and (isinstance(item, Number) or is_symbolic(item)):
            return _has_entry(items, item)
        # An extra run of the model's function checks that it reads no missing key. That check sees that `if k in m`
        # protects `m[k]` only if the test has the form `low <= k <= high`.
        is_checking_reads = getattr(drafts[-1], "shows_gaps", False)
        if is_checking_reads:
            keys = items._domain.key
            is_some = negated(is_none(item))
            if not may_lack_keys:
                return both(is_some, isinstance(item, Member) or (item + 0 >= keys.low) & (item + 0 <= keys.high))
    return _equals_any_member(item, items)


def _has_entry(table: MapValue, key: Any) -> Any:
    """Test a dict, which stores none for an absent key. Reading only this entry keeps a loop's turns independent."""
    is_missing, key = split_none(key)
    return both(negated(is_missing), table.get(key, none) != none)


def _equals_any_member(item: Any, items: Any) -> Any:
    if isinstance(item, SetValue | SequenceValue | MapValue | list):  # which a set or a dict could not hash
        refuse("`in` cannot look for a container", "Write any(x == each for each in items)")
    # Sort a set, so that the formula does not depend on the hash seed.
    ordered_items = sorted(items, key=repr) if isinstance(items, set | frozenset) else items
    return quantify(map_items(items_of(ordered_items), partial(equal, item)), is_all=False)


_TESTS: Final[dict[str, Callable[[Any, Any], Any]]] = {"Eq": equal, "Is": _is_identical, "In": contains}
_POSITIVE_FORMS: Final = {"NotEq": "Eq", "IsNot": "Is", "NotIn": "In"}
