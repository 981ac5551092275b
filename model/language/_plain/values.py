"""Values that depend on the path taken, and `None`."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import wraps
from typing import Any, Final, NoReturn

from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.composites import Composite
from tidegauge.model.language._internal.containers import MapValue, copy_of
from tidegauge.model.language._internal.draft import Draft, drafts, symbolic_draft
from tidegauge.model.language._internal.message_values import KindValue, MessageValue
from tidegauge.model.language._internal.sets import SetValue
from tidegauge.model.language._internal.sizeless import is_same, is_symbolic
from tidegauge.model.language._plain.files import VALUE_CLASSES, is_rewritten
from tidegauge.model.language._plain.paths import (
    DISABLED,
    both,
    decided,
    demand,
    either,
    fail_if,
    negated,
    refuse,
    under,
)
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.scalars import note_opaque
from tidegauge.model.language.domains import INT, Map, Option, Range, Record, Sequence
from tidegauge.model.language.quantifiers import where
from tidegauge.model.language.scalars import Choice, Member, Number, Scalarlike, Truth, none

_MOST_CASES: Final = 80
_TEST_IT: Final = "Test it first, as in `x is not None and x > 0`"
_COMPARE: Final = "Write it with comparisons, `if` and comprehensions; the manual lists what works on the state"
SEE_VALUES: Final = "To see values, step through the model with `tidegauge explore`, or run `explain --full` on a trace"


class Opaque:
    """Python itself must not look at it."""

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
        self.cases: int = sum(each.cases if isinstance(each, Either) else 1 for each in (then, otherwise))
        if self.cases > _MOST_CASES:
            instead = "Build a list with a comprehension, or keep a key and look it up later"
            refuse(f"more than {_MOST_CASES} paths choose the object that a name stands for", instead)


STAGED: Final = (Scalarlike, Composite, Opaque, KindValue, MessageValue)


def choose(test: Any, then: Callable[[], Any], otherwise: Callable[[], Any]) -> Any:
    one = under(test, then)
    other = under(negated(test), otherwise)
    if one is other is DISABLED:
        demand(False)
    if one is DISABLED:
        return other
    return one if other is DISABLED else merged(test, one, other)


def in_each_case(function: Callable[..., Any]) -> Callable[..., Any]:
    """The function is never given an `Either`, except for one that says whether a value is None."""

    @wraps(function)
    def apply(*given: Any) -> Any:
        at = next((at for at, each in enumerate(given) if isinstance(each, Either) and each.then is not None), None)
        if at is None:
            return function(*given)
        before = given[:at]
        value, *after = given[at:]
        return choose(
            value.test, lambda: apply(*before, value.then, *after), lambda: apply(*before, value.otherwise, *after)
        )

    return apply


# None


def _is_option(value: Any) -> bool:
    """A number is optional only if it was declared so. The language's functions use none for -1."""
    if not is_symbolic(value):
        return isinstance(value.domain, Option) and not isinstance(value, Choice)
    domain = value._origin
    if domain is None and value._term.op in (t.Op.VARIABLE, t.Op.ELEMENT):
        domain = symbolic_draft().declared(value._term)
    return isinstance(domain, Option) or (domain is None and isinstance(value, Member))


def split(value: Any) -> tuple[Any, Any]:
    """Where a value is None, and what it is elsewhere. A member keeps its own none."""
    if value is None or value is none:
        return True, None
    if isinstance(value, Either) and value.then is None:
        return value.test, value.otherwise
    if isinstance(value, Number) and _is_option(value):
        return decided(value == none), value + 0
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
    missing, rest = split(value)
    return either(missing, is_none(rest)) if isinstance(value, Either) else missing


def present(value: Any) -> Any:
    """The value, for an operation that None does not have."""
    missing, rest = split(value)
    if rest is None:
        refuse("this uses None as a value", _TEST_IT)
    fail_if(missing, "uses None as a value", _TEST_IT)
    return rest


def as_number(value: Any) -> Any:
    if isinstance(value, Truth):
        return merged(value, 1, 0)
    return int(value) if isinstance(value, bool) else value


def is_number(value: object) -> bool:
    return isinstance(value, Number | Truth | int)


# Merging


def parts_of(value: Any) -> list[Any] | None:
    """Of a tuple, a list, a dict or a dataclass such as `Cut`."""
    if isinstance(value, tuple) or type(value) in (list, dict):
        return list(value.values() if isinstance(value, dict) else value)
    return [getattr(value, each) for each in value.__match_args__] if type(value) in VALUE_CLASSES else None


def with_parts(like: Any, parts: list[Any]) -> Any:
    if isinstance(like, dict):
        return dict(zip(like, parts, strict=True))
    return type(like)(parts) if type(like) in (tuple, list) else type(like)(*parts)


def is_reference(value: Any) -> bool:
    """Whether it is a container of the state, which may still change."""
    if not isinstance(value, Composite):
        return False
    held: Any = value
    if is_symbolic(value):
        return not isinstance(held._held, t.Term)
    return isinstance(value._source, Draft) or bool(value._source._addresses(value._base))


def merged(test: Any, one: Any, other: Any) -> Any:
    """`one if test else other`."""
    test = decided(test)
    pair = one, other
    if one is other or isinstance(test, bool):
        return other if test is False else one
    if type(one) is type(other) and type(one) in (int, str) and one == other:
        return one
    if all(isinstance(each, Truth | bool) for each in pair):
        return _merged_conditions(test, one, other)
    if any(isinstance(each, Member) for each in pair) and any(each is None for each in pair):
        return _where(test, *(none if each is None else each for each in pair))
    then_cases, else_cases = map(split, pair)
    lacks_one, one = then_cases
    lacks_other, other = else_cases
    if one is None:
        rest = other
    elif other is None:
        rest = one
    else:
        rest = _merged_values(test, one, other)
    missing = decided(merged(test, lacks_one, lacks_other))
    if missing is False:
        return rest
    return None if missing is True else Either(missing, None, rest)


def _merged_conditions(test: Any, one: Any, other: Any) -> Any:
    """Unlike `where`, a junction keeps its parts for reports."""
    one, other = (
        known if type(each) is type(test) and is_same(test, each) else each
        for each, known in ((one, True), (other, False))
    )
    if isinstance(other, bool):
        test = negated(test)
        one, other = other, one
    if not isinstance(one, bool):
        return _where(test, one, other)
    if one is other:
        return one
    return either(test, other) if one else both(negated(test), other)


def _merged_values(test: Any, one: Any, other: Any) -> Any:
    pair = one, other
    if all(isinstance(each, Truth | bool) for each in pair):
        return merged(test, one, other)
    if all(is_number(each) and not isinstance(each, Truth | bool) for each in pair):
        return _merged_numbers(test, one, other)
    if type(one) is type(other) and (parts := parts_of(one)) is not None:
        others = parts_of(other) or []
        if [*one] == [*other] if isinstance(one, dict) else len(parts) == len(others):
            return with_parts(one, [merged(test, *each) for each in zip(parts, others, strict=True)])
    if _have_one_domain(one, other) or _have_one_domain(other, one):
        with suppress(ModelError):  # a name or a number that the domain lacks
            return _where(test, one, other)
    return Either(test, one, other)


def _have_one_domain(one: Any, other: Any) -> bool:
    if isinstance(one, Member):
        return isinstance(other, Member | str)
    if not isinstance(one, Composite) or is_reference(one) or is_reference(other):
        return False
    if not isinstance(other, Composite):
        return isinstance(one, SetValue) and isinstance(other, set | frozenset)
    is_named = all(isinstance(each, SetValue) and each._domain.element.sort != INT for each in (one, other))
    return one._domain is other._domain or (is_named and one._domain == other._domain)


def _merged_numbers(test: Any, one: Any, other: Any) -> Any:
    for holds, constant, value in ((test, one, other), (negated(test), other, one)):
        is_default = isinstance(constant, int) and type(value) is Number and not is_symbolic(test)
        if is_default and holds.expr is ex.equal(value.expr, ex.constant(constant)):
            return value  # `-1 if x is None else x`
    made = _where(test, one, other)
    return made + 0 if is_symbolic(made) else made


def _where(test: Any, one: Any, other: Any) -> Any:
    """Coverage lists the user's `if`, and not each value that it chooses."""
    choices = getattr(drafts[-1], "choices", [])
    known = len(choices)
    made = where(test, one, other)
    del choices[known:]
    return made


def as_it_is(value: Any) -> Any:
    """For a use that only reads: a choice between containers becomes one, where their copies can be merged."""
    if not isinstance(value, Either):
        return value
    sides = map(as_it_is, (value.then, value.otherwise))
    return merged(value.test, *(copy_of(each) if isinstance(each, Composite) else each for each in sides))


def for_the_state(value: Any) -> Any:
    """With the language's none in place of None."""
    if value is None:
        return none
    if isinstance(value := as_it_is(value), Either) and value.then is None:
        if not isinstance(value.otherwise, Number | Member | int) or isinstance(value.otherwise, bool):
            return for_the_state(present(value))
        is_symbolic_number = symbolic_draft() and is_number(value.otherwise)
        return _where(value.test, -1 if is_symbolic_number else none, value.otherwise)
    if callable(value) and not is_rewritten(value):
        refuse("this function is not plain Python", "Call it, or pass a lambda")
    if isinstance(value, Opaque):
        value._refuse()
    parts = parts_of(value)
    return value if parts is None else with_parts(value, [*map(for_the_state, parts)])


def stored(value: Any, domain: object, is_part: bool = False) -> Any:
    """A value for a place of this domain. The language would take None and -1 for each other, at any depth."""
    value = as_it_is(value)
    missing, rest = split(value)
    match domain, rest:
        case Record(fields=fields), dict():
            return {name: stored(each, fields.get(name), is_part=True) for name, each in present(value).items()}
        case Sequence(element), list():
            return [stored(each, element) for each in present(value)]
        case Sequence(), Opaque() if not isinstance(rest, Either):
            refuse("a list whose length depends on the state cannot be stored", "Append its items in a loop")
        case (Map(), dict()) | (Sequence(), tuple()):
            refuse(f"a {type(rest).__name__} cannot be stored here", "Write a list, or assign and del single entries")
        case Option(none=code), Number() | int():
            instead = "Write `None if x == UNDEFINED else x`"
            fail_if(both(negated(missing), rest + 0 == code), f"uses {code} in place of None", instead)
        case Range(low=int(low)), _ if is_part and low >= 0:
            return for_the_state(value)  # None is outside the range, which the step reports
        case _, Composite() if not symbolic_draft():
            _want_alike(rest._domain, domain)
    return for_the_state(present(value) if isinstance(domain, Range) else value)


def _want_alike(one: Any, other: Any) -> None:
    """In containers of these domains, one code must not stand for two of None, a number and a missing key."""
    match one, other:
        case Record(), Record():
            for name, each in one.fields.items():
                _want_alike(each, other.fields.get(name))
        case Sequence(), Sequence():
            _want_alike(one.element, other.element)
        case Map(), Map() if one._is_sparse == other._is_sparse:
            _want_alike(one.value, other.value)
        case (Map(), Map()) | (Option(), Range()) | (Range(), Option()):
            refuse("only one of these containers is a Dict, or can hold None", "Declare both with the same domain")


def is_concrete(value: Any) -> bool:
    return not isinstance(value, STAGED) and all(map(is_concrete, parts_of(value) or ()))


def concrete(value: Any, instead: str = _COMPARE) -> Any:
    """The Python value of a parameter, for an operation that has no symbolic form. A member is its name."""
    if isinstance(value, Scalarlike):
        given: Any = value
        node, domain = (given._term, given._term.domain) if is_symbolic(value) else (value.expr, value.domain)
        if node.op in (t.Op.CONSTANT, ex.Op.CONSTANT):
            return None if decided(is_none(value)) else domain.to_json(node.value)
        if is_symbolic(value):
            note_opaque(given._term)
    if isinstance(value, STAGED):
        refuse("this operation needs a value that does not depend on the state", instead)
    parts = None if is_concrete(value) else parts_of(value)
    return value if parts is None else with_parts(value, [concrete(each, instead) for each in parts])
