"""Ways to write what Python's lists and loops would, which also have a symbolic form (see `_symbolic`)."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable, Iterator
from itertools import combinations, permutations
from typing import Any, Protocol, TypeVar, cast, overload

from tidegauge.model.language._internal.draft import draft_of, symbolic_draft
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.loops import Pairs, Span, all_but
from tidegauge.model.language._symbolic.scalars import Value, every, term_of, wrap
from tidegauge.model.language.expr import FALSE
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.quantifiers import all_of, implies, where
from tidegauge.model.language.scalars import Number, Truth

Item = TypeVar("Item", covariant=True)


class Listed(Protocol[Item]):
    """A list whose length may depend on a bound, and whose positions may be the variables of loops."""

    def __iter__(self) -> Iterator[Item]: ...

    @overload
    def __getitem__(self, at: slice[Any, Any, Any], /) -> Listed[Item]: ...

    @overload
    def __getitem__(self, at: int | Number, /) -> Item: ...


def is_symbolic(value: object) -> bool:
    return isinstance(value, Value)


def is_same(one: Any, other: Any) -> bool:
    """Whether two scalars were computed in the same way."""
    return bool(one._term is other._term if is_symbolic(one) else one.expr is other.expr)


def is_false(condition: Any) -> bool:
    """Whether staging has found that it never holds."""
    return bool(condition._term is t.FALSE if is_symbolic(condition) else condition.expr is FALSE)


def in_effect() -> Any:
    """The condition of the `when` blocks around the code that is being staged."""
    draft = symbolic_draft()
    return wrap(draft._scope) if draft else Truth(Formula(Shape.ATOM, draft_of("a condition")._scope))


def bounds_watch() -> Callable[[], bool]:
    """For after symbolic staging: whether this step has looked at a number of the state, or requires something of a
    bound."""
    draft = symbolic_draft()
    return lambda: draft.has_seen_numbers or any(each.op is t.Op.BOUND for each in t.walk(draft.guard))


def marked_unless(condition: Any, number: Any, mark: Callable[[Any], Any]) -> Any:
    """`where(condition, number, mark(number))`. The mark stands for a fault, so its constants are no thresholds."""
    if not (draft := symbolic_draft()):
        return where(condition, number, mark(number))
    magnitude = draft.magnitudes[term_of(number)]
    largest = draft.largest
    made = where(condition, number, mark(number))
    draft.magnitudes[term_of(made)] = magnitude
    draft.largest = largest
    return made


def by_parameters(condition: Truth, then: Truth, otherwise: Truth) -> Truth:
    """`then if condition else otherwise`, for a condition on parameters. Unlike `where`, reports keep its parts."""
    if is_symbolic(condition):
        choice: Truth = where(condition, then, otherwise)
        return choice
    return then if condition else otherwise


def key_count(table: Any) -> Any:
    """`len(list(table))`."""
    keys = table._domain.key
    return wrap(t.node(t.Op.SIZE, t.INTEGER, every(keys))) if is_symbolic(table) and keys.sort != "int" else keys.size


def listed(item: Callable[[Any], Item], keys: Any) -> Listed[Item]:
    """`[item(key) for key in keys]`, for the offsets of a sequence or the keys of a map."""
    span: Any = keys.keys() if is_symbolic(keys) else keys
    made: Any = Span(span.over, item) if isinstance(span, Span) else [item(key) for key in keys]
    return made  # type: ignore[no-any-return]  # a span is indexed, sliced and iterated like a list


def for_each(item: Callable[[Any], Item], among: Any) -> list[Item]:
    """`[item(each) for each in among]`, for a map of replicas or what this has made of one. It is a list unless the
    number of replicas is unknown."""
    span = among.keys() if is_symbolic(among) and among._domain.key._is_crowd else among
    if isinstance(span, Span):
        return cast("list[Item]", Span(span.over, lambda key: item(span.item(key))))
    return [item(each) for each in among]


def others(named: Any, name: Any) -> Any:
    """`for_each` has made tuples that begin with a replica. These are the ones of all other replicas."""
    if isinstance(named, Span):
        return Span(all_but(named.over, term_of(name)), named.item)
    return [each for each in named if not is_same(each[0], name)]


def joined_pairs(named: Any) -> list[Any]:
    """Each two different ones of those tuples, as one."""
    if isinstance(named, Span):
        return cast("list[Any]", Pairs(named.over, lambda one, other: (*named.item(one), *named.item(other))))
    return [(*one, *other) for one, other in permutations(named, 2)]


def numbered(items: Listed[Item]) -> Iterable[tuple[Any, Item]]:
    """`enumerate(items)`, for what `listed` has made of keys that begin at 0."""
    span: Any = items
    return Span(span.over, lambda at: (at, span.item(at))) if isinstance(span, Span) else enumerate(items)


def all_pairs(table: Any, holds: Callable[[Any, Any], Any]) -> Truth:
    """Whether a symmetric condition holds for any two keys of a map."""
    if is_symbolic(table):
        return all_of(implies(one != other, holds(one, other)) for one in table for other in table)
    return all_of(holds(one, other) for one, other in combinations(table, 2))


def in_turn(keys: Any) -> Iterable[Any]:
    """For a `for` statement over offsets or the keys of a map, whose body has no effect but on the state. It must not
    `break`, nor replace a container that is referred to from outside."""
    draft = symbolic_draft()
    frame = sys._getframe(1)
    turns: Iterable[Any] = draft.in_turn(keys, (frame.f_code, frame.f_lasti)) if draft else keys
    return turns
