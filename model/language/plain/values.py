"""Lets a model use ordinary Python values, such as None and tuples, in branches that depend on the state.

The checker turns a user's function into formulas by running it on placeholders for the state, through both branches of
each `if`. After `x = 1 if up else 2`, `merge_branches` makes x the one formula `where(up, 1, 2)`. No formula can stand
for `None if up else 2`, so that gives `Either(up, None, 2)`, which keeps the cases apart.

The placeholders are `Truth` (a bool), `Number`, `Member` (a name, such as a replica) and `Composite` (a container). A
domain is a declared type: `Range` for integers, or `Option` if None is allowed. Placeholders have two implementations,
and `is_symbolic` and `symbolic_draft()` detect the one for proofs in which the model's bounds are unknown.

None has these forms:

    None or `none`              in every state; `none` is the modelling language's word for it
    `Either(up, None, 2)`       where `up` holds
    a scalar of an `Option`     where it has the integer just below its range, usually -1

A real -1, such as Kafka's `UNDEFINED`, must not pass for None. So `split_none` separates the two on reading, and
`convert_for_storing` checks them on writing. `refuse` rejects the user's code outright, while `fail_if` records an
error only for the states that meet a condition.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import wraps
from typing import Any, Final, NoReturn

from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import INT, Map, Option, Range, Record, Sequence
from tidegauge.model.language.messages.message_values import KindValue, MessageValue
from tidegauge.model.language.plain.files import VALUE_CLASSES, is_rewritten
from tidegauge.model.language.plain.paths import (
    DISABLED,
    both,
    either,
    fail_if,
    fold_condition,
    negated,
    refuse,
    require_condition,
    run_if,
)
from tidegauge.model.language.quantifiers import where
from tidegauge.model.language.scalars import Choice, Member, Number, Scalarlike, Truth, none
from tidegauge.model.language.staging.draft import Draft, drafts, symbolic_draft
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.values.composites import Composite
from tidegauge.model.language.values.containers import MapValue, copy_of
from tidegauge.model.language.values.sets import SetValue
from tidegauge.model.language.values.sizeless import is_same, is_symbolic

_MAX_CASES: Final = 80
_TEST_FOR_NONE: Final = "Test it first, as in `x is not None and x > 0`"
_USE_COMPARISONS: Final = "Write it with comparisons, `if` and comprehensions; the manual lists what works on the state"
SEE_VALUES: Final = 'To see a value, write print(f"{value}"), and run `tidegauge replay --python`'


class Opaque:
    """The base of values that only this package can interpret. Python's own `bool` and `==` on them are refused."""

    __hash__: Any = None

    def _refuse(self, *_: object) -> NoReturn:
        refuse("this operation needs a value that does not depend on the state", "Do it in each branch of an `if`")

    __bool__: Any = _refuse
    __eq__: Any = lambda self, _: self._refuse()  # with the advice of a subclass


class Either(Opaque):
    """One of two values that have no common form. If it may be None, `then` is None and `otherwise` is not."""

    def __init__(self, test: Any, then: Any, otherwise: Any) -> None:
        self.test = test
        self.then = then
        self.otherwise = otherwise
        self.cases: int = sum(side.cases if isinstance(side, Either) else 1 for side in (then, otherwise))
        if self.cases > _MAX_CASES:
            instead = "Build a list with a comprehension, or keep a key and look it up later"
            refuse(f"more than {_MAX_CASES} paths choose the object that a name stands for", instead)


STATE_DEPENDENT_TYPES: Final = (Scalarlike, Composite, Opaque, KindValue, MessageValue)


def choose(test: Any, then: Callable[[], Any], otherwise: Callable[[], Any]) -> Any:
    """Run a conditional expression. A branch gives `DISABLED` if it is never taken, or always fails a `require`."""
    then_value = run_if(test, then)
    else_value = run_if(negated(test), otherwise)
    if then_value is else_value is DISABLED:
        # Neither branch can finish, so the step cannot be taken on this path.
        require_condition(False)
    if then_value is DISABLED:
        return else_value
    return then_value if else_value is DISABLED else merge_branches(test, then_value, else_value)


def in_each_case(function: Callable[..., Any]) -> Callable[..., Any]:
    """Decorate a function so that it runs on both sides of each `Either` argument, and the results are merged.

    An `Either` that only says whether a value is None is passed on as it is.
    """

    @wraps(function)
    def apply(*args: Any) -> Any:
        index = next(
            (index for index, arg in enumerate(args) if isinstance(arg, Either) and arg.then is not None), None
        )
        if index is None:
            return function(*args)
        before = args[:index]
        value, *after = args[index:]
        return choose(
            value.test, lambda: apply(*before, value.then, *after), lambda: apply(*before, value.otherwise, *after)
        )

    return apply


# None


def _is_option(value: Any) -> bool:
    """Return whether a scalar may be None, judging by the declared type that it was read from."""
    if not is_symbolic(value):
        # Tidegauge's own functions write `where(found, epoch, none)` to mean "the epoch or -1". The result, a `Choice`,
        # has an optional type, but the user must be able to compute with it as a number.
        return isinstance(value.domain, Option) and not isinstance(value, Choice)
    # With unknown bounds, `_origin` is the domain that the value was read from, if that is known. A named value
    # (`Member`) of unknown origin is assumed to be optional.
    domain = value._origin
    if domain is None and value._term.op in (t.Op.VARIABLE, t.Op.ELEMENT):
        domain = symbolic_draft().declared(value._term)
    return isinstance(domain, Option) or (domain is None and isinstance(value, Member))


def _drop_optional_type(number: Any) -> Any:
    """Return the same number, typed as never None. The result of any arithmetic has such a type."""
    return number + 0


def split_none(value: Any) -> tuple[Any, Any]:
    """Return the condition that a value is None, and what it is otherwise. An optional `Member` is left whole."""
    if value is None or value is none:
        return True, None
    if isinstance(value, Either) and value.then is None:
        return value.test, value.otherwise
    if isinstance(value, Number) and _is_option(value):
        return fold_condition(value == none), _drop_optional_type(value)
    if isinstance(value, SetValue | MapValue) and not is_symbolic(value):
        keys = value._domain.element if isinstance(value, SetValue) else value._domain.key
        if isinstance(keys, Option):
            refuse("a key or a member of a set cannot be an Option", "Keep the case of None in a variable of its own")
    return False, value


@in_each_case
def is_none(value: Any) -> Any:
    if isinstance(value, Choice):
        refuse("this number does not tell None from -1", "Compare it with UNDEFINED, or compute it with `if`")
    if isinstance(value, Scalarlike):
        return _is_option(value) and value == none
    missing, content = split_none(value)
    return either(missing, is_none(content)) if isinstance(value, Either) else missing


def unwrap_optional(value: Any) -> Any:
    """Return the value for an operation that None does not support. It is a model error where the value is None."""
    missing, content = split_none(value)
    if content is None:
        refuse("this uses None as a value", _TEST_FOR_NONE)
    fail_if(missing, "uses None as a value", _TEST_FOR_NONE)
    return content


def as_number(value: Any) -> Any:
    if isinstance(value, Truth):
        return merge_branches(value, 1, 0)
    return int(value) if isinstance(value, bool) else value


def is_number(value: object) -> bool:
    return isinstance(value, Number | Truth | int)


# Merging


def parts_of(value: Any) -> list[Any] | None:
    """List the parts of a tuple, a list, a dict or a registered dataclass. Return None for any other value."""
    if isinstance(value, tuple) or type(value) in (list, dict):
        return list(value.values() if isinstance(value, dict) else value)
    return [getattr(value, name) for name in value.__match_args__] if type(value) in VALUE_CLASSES else None


def with_parts(template: Any, parts: list[Any]) -> Any:
    """Return a container like `template` with these contents. This is the inverse of `parts_of`."""
    if isinstance(template, dict):
        return dict(zip(template, parts, strict=True))
    return type(template)(parts) if type(template) in (tuple, list) else type(template)(*parts)


def is_reference(value: Any) -> bool:
    """Whether it is a container of the state, which may still change."""
    if not isinstance(value, Composite):
        return False
    container: Any = value
    if is_symbolic(value):
        is_computed = isinstance(container._held, t.Term)  # a formula such as `a | b`, and not a place in the state
        return not is_computed
    is_whole_state = isinstance(value._source, Draft)
    return is_whole_state or bool(value._source._addresses(value._base))  # its possible positions in the state


def merge_branches(test: Any, then: Any, otherwise: Any) -> Any:
    """Return the value of `then if test else otherwise`."""
    # There is nothing to merge if the test is a constant, which this turns into a bool, or if the sides are equal.
    test = fold_condition(test)
    sides = then, otherwise
    if then is otherwise or isinstance(test, bool):
        return otherwise if test is False else then
    if type(then) is type(otherwise) and type(then) in (int, str) and then == otherwise:
        return then
    if all(isinstance(side, Truth | bool) for side in sides):
        return _merge_conditions(test, then, otherwise)
    if any(isinstance(side, Member) for side in sides) and any(side is None for side in sides):
        # A member's none cannot be mistaken for a number, so it needs no `Either`.
        return _where_unrecorded(test, *(none if side is None else side for side in sides))
    # Merge "is it None?" and the values separately, so that the result has at most one case for None, at the top.
    then_cases, else_cases = map(split_none, sides)
    then_is_none, then = then_cases
    else_is_none, otherwise = else_cases
    if then is None:
        content = otherwise
    elif otherwise is None:
        content = then
    else:
        content = _merge_non_null(test, then, otherwise)
    missing = fold_condition(merge_branches(test, then_is_none, else_is_none))
    if missing is False:
        return content
    return None if missing is True else Either(missing, None, content)


def _merge_conditions(test: Any, then: Any, otherwise: Any) -> Any:
    """Merge two conditions with "and" or "or" if possible, since these keep their parts for reports, unlike `where`."""
    # A side that is the test itself is known in its own branch.
    then, otherwise = (
        test_outcome if type(side) is type(test) and is_same(test, side) else side
        for side, test_outcome in ((then, True), (otherwise, False))
    )
    # Move a constant side to `then`. `True if t else b` is `t or b`, and `False if t else b` is `not t and b`.
    if isinstance(otherwise, bool):
        test = negated(test)
        then, otherwise = otherwise, then
    if not isinstance(then, bool):
        return _where_unrecorded(test, then, otherwise)
    if then is otherwise:
        return then
    return either(test, otherwise) if then else both(negated(test), otherwise)


def _merge_non_null(test: Any, then: Any, otherwise: Any) -> Any:
    """Merge two values that are not None, into one value if they have a common form, and else into an `Either`."""
    sides = then, otherwise
    if all(isinstance(side, Truth | bool) for side in sides):
        return merge_branches(test, then, otherwise)
    if all(is_number(side) and not isinstance(side, Truth | bool) for side in sides):
        return _merge_numbers(test, then, otherwise)
    # Python containers with the same keys or length are merged element by element.
    if type(then) is type(otherwise) and (then_parts := parts_of(then)) is not None:
        else_parts = parts_of(otherwise) or []
        if [*then] == [*otherwise] if isinstance(then, dict) else len(then_parts) == len(else_parts):
            return with_parts(
                then, [merge_branches(test, *part_pair) for part_pair in zip(then_parts, else_parts, strict=True)]
            )
    if _have_same_domain(then, otherwise) or _have_same_domain(otherwise, then):
        with suppress(ModelError):  # a name or a number that the domain lacks
            return _where_unrecorded(test, then, otherwise)
    return Either(test, then, otherwise)


def _have_same_domain(value: Any, other: Any) -> bool:
    """Return whether `where` can merge the values. It would copy a reference, so references must stay apart."""
    if isinstance(value, Member):
        return isinstance(other, Member | str)
    if not isinstance(value, Composite) or is_reference(value) or is_reference(other):
        return False
    if not isinstance(other, Composite):
        return isinstance(value, SetValue) and isinstance(other, set | frozenset)
    # `==` on domains would compare their limits, which may be unknown bounds. So it is used only for sets of names.
    are_sets_of_names = all(isinstance(side, SetValue) and side._domain.element.sort != INT for side in (value, other))
    return value._domain is other._domain or (are_sets_of_names and value._domain == other._domain)


def _merge_numbers(test: Any, then: Any, otherwise: Any) -> Any:
    """Return one number for `then if test else otherwise`, without a conditional if none is needed."""
    # `c if x == c else x` is just x, whichever branch has the constant.
    for holds, constant, value in ((test, then, otherwise), (negated(test), otherwise, then)):
        is_default = isinstance(constant, int) and type(value) is Number and not is_symbolic(test)
        if is_default and holds.expr is ex.equal(value.expr, ex.constant(constant)):
            return value  # `-1 if x is None else x`
    choice = _where_unrecorded(test, then, otherwise)
    # With unknown bounds, the result may simplify to a bare read of an option, which `_is_option` would split again.
    return _drop_optional_type(choice) if is_symbolic(choice) else choice


def _where_unrecorded(test: Any, then: Any, otherwise: Any) -> Any:
    """Call `where` without recording a branch. Coverage lists the user's `if`, and not each value that it chooses."""
    # `where` appends to the list of branches of the function being run, so remove what it adds.
    choices = getattr(drafts[-1], "choices", [])
    choice_count = len(choices)
    choice = where(test, then, otherwise)
    del choices[choice_count:]
    return choice


def collapse_for_reading(value: Any) -> Any:
    """Turn an `Either` of containers into one read-only container, if their copies can be merged."""
    if not isinstance(value, Either):
        return value
    sides = map(collapse_for_reading, (value.then, value.otherwise))
    return merge_branches(value.test, *(copy_of(side) if isinstance(side, Composite) else side for side in sides))


def to_language_value(value: Any) -> Any:
    """Convert a value for the language's own operations, with `none` in place of None."""
    if value is None:
        return none
    if isinstance(value := collapse_for_reading(value), Either) and value.then is None:
        # Only numbers and names have a code for None. For any other type, being None here is an error.
        if not isinstance(value.otherwise, Number | Member | int) or isinstance(value.otherwise, bool):
            return to_language_value(unwrap_optional(value))
        # With unknown bounds, none is always stored as -1.
        is_symbolic_number = symbolic_draft() and is_number(value.otherwise)
        return _where_unrecorded(value.test, -1 if is_symbolic_number else none, value.otherwise)
    # A function may be passed on only if it was rewritten to run both branches of its `if` statements.
    if callable(value) and not is_rewritten(value):
        refuse("this function is not plain Python", "Call it, or pass a lambda")
    if isinstance(value, Opaque):
        value._refuse()
    parts = parts_of(value)
    return value if parts is None else with_parts(value, [*map(to_language_value, parts)])


def convert_for_storing(value: Any, domain: object, is_part: bool = False) -> Any:
    """Convert a value for a variable of this domain. The language alone would confuse None and -1, at any depth.

    None for a `Range` normally gets the error "uses None as a value". `is_part` marks a field of a record or a message.
    If its range excludes -1, None is passed on instead, and the step reports that field as out of range.
    """
    value = collapse_for_reading(value)
    missing, content = split_none(value)
    match domain, content:
        case Record(fields=fields), dict():
            return {
                name: convert_for_storing(part, fields.get(name), is_part=True)
                for name, part in unwrap_optional(value).items()
            }
        case Sequence(element), list():
            return [convert_for_storing(part, element) for part in unwrap_optional(value)]
        case Sequence(), Opaque() if not isinstance(content, Either):
            refuse("a list whose length depends on the state cannot be stored", "Append its items in a loop")
        case (Map(), dict()) | (Sequence(), tuple()):
            refuse(
                f"a {type(content).__name__} cannot be stored here", "Write a list, or assign and del single entries"
            )
        case Option(none=code), Number() | int():
            # A number that equals the code of none would read back as None.
            instead = "Write `None if x == UNDEFINED else x`"
            fail_if(
                both(negated(missing), _drop_optional_type(content) == code), f"uses {code} in place of None", instead
            )
        case Range(low=int(low)), _ if is_part and low >= 0:
            return to_language_value(value)
        case _, Composite() if not symbolic_draft():
            # A container of the model is copied as raw integers, so these must mean the same on both sides.
            _require_same_encoding(content._domain, domain)
    return to_language_value(unwrap_optional(value) if isinstance(domain, Range) else value)


def _require_same_encoding(source: Any, target: Any) -> None:
    """Refuse a copy between domains in which one code means different things: None, a number or a missing key."""
    match source, target:
        case Record(), Record():
            for name, field_domain in source.fields.items():
                _require_same_encoding(field_domain, target.fields.get(name))
        case Sequence(), Sequence():
            _require_same_encoding(source.element, target.element)
        case Map(), Map() if source._is_sparse == target._is_sparse:
            _require_same_encoding(source.value, target.value)
        case (Map(), Map()) | (Option(), Range()) | (Range(), Option()):
            refuse("only one of these containers is a Dict, or can hold None", "Declare both with the same domain")


def is_concrete(value: Any) -> bool:
    return not isinstance(value, STATE_DEPENDENT_TYPES) and all(map(is_concrete, parts_of(value) or ()))


def concrete(value: Any, instead: str = _USE_COMPARISONS) -> Any:
    """Return a constant's Python value, such as a parameter's number or name. Refuse what depends on the state."""
    if isinstance(value, Scalarlike):
        scalar: Any = value
        # Look at the placeholder's formula. If that is a literal, decode it.
        node, domain = (scalar._term, scalar._term.domain) if is_symbolic(value) else (value.expr, value.domain)
        if node.op in (t.Op.CONSTANT, ex.Op.CONSTANT):
            return None if fold_condition(is_none(value)) else domain.to_json(node.value)
    if isinstance(value, STATE_DEPENDENT_TYPES):
        refuse("this operation needs a value that does not depend on the state", instead)
    parts = None if is_concrete(value) else parts_of(value)
    return value if parts is None else with_parts(value, [concrete(part, instead) for part in parts])
