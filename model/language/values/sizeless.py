"""Helpers with which one piece of Kafka's model works both when its sizes are known and when they are not.

A model's functions are staged in two ways. Ordinary staging knows the bounds, so `[f(i) for i in log.offsets]` is a
real list. Staging for proofs for all sizes, which this file calls symbolic, leaves the bounds unknown, so that list has
no length. The model writes `listed(f, log.offsets)` instead. That gives a list in the first case, and in the second a
`Span`: a range paired with a function, which a quantifier can run over.

The two stagings also represent formulas differently. An ordinary value holds an `expr`. A symbolic value holds a
`_term`, which `term_of` takes out and `wrap` turns into a value again. Each staging records what the running function
does in a draft, and `symbolic_draft()` is None in ordinary staging.

The functions up to `by_parameters` are for single values and conditions. The rest replace Python's lists and loops.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable, Iterator
from itertools import combinations, permutations
from typing import Any, Protocol, TypeVar, cast, overload

from tidegauge.model.language.expr import FALSE
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.quantifiers import all_of, implies, where
from tidegauge.model.language.scalars import Number, Truth
from tidegauge.model.language.staging.draft import draft_of, symbolic_draft
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.loops import Pairs, Span, all_but
from tidegauge.model.language.symbolic.scalars import Value, every, term_of, wrap

Item = TypeVar("Item", covariant=True)


class Listed(Protocol[Item]):
    """A list whose length may depend on a bound, and whose positions may be the variables of loops."""

    def __iter__(self) -> Iterator[Item]: ...

    @overload
    def __getitem__(self, index: slice[Any, Any, Any], /) -> Listed[Item]: ...

    @overload
    def __getitem__(self, index: int | Number, /) -> Item: ...


def is_symbolic(value: object) -> bool:
    """Return whether a value belongs to the staging with unknown bounds."""
    return isinstance(value, Value)


def is_same(one: Any, other: Any) -> bool:
    """Whether two scalars were computed in the same way."""
    # Equal formulas are the same object.
    return bool(one._term is other._term if is_symbolic(one) else one.expr is other.expr)


def is_false(condition: Any) -> bool:
    """Whether staging has found that it never holds."""
    return bool(condition._term is t.FALSE if is_symbolic(condition) else condition.expr is FALSE)


def current_path_condition() -> Any:
    """The condition of the `when` blocks around the code that is being staged."""
    draft = symbolic_draft()
    return wrap(draft._scope) if draft else Truth(Formula(Shape.ATOM, draft_of("a condition")._scope))


def bounds_watch() -> Callable[[], bool]:
    """Return a test of whether the action that is being staged symbolically may depend on the bounds.

    Kafka's model chooses its election actions by trying a user's rule at fixed bounds. That choice is valid for all
    sizes only if the rule reads no bound, and no number such as a log's length. To find out, the model stages an action
    whose guard is that rule. The action calls this first, and the returned test reads its draft after it has ended.
    """
    draft = symbolic_draft()
    return lambda: draft.has_seen_numbers or any(term.op is t.Op.BOUND for term in t.walk(draft.guard))


def marked_unless(condition: Any, number: Any, mark: Callable[[Any], Any]) -> Any:
    """Return `where(condition, number, mark(number))`, where `mark` encodes that something has gone wrong.

    For example, an offset beyond the log end is subtracted from a huge negative constant, to fail a range check.

    A plain `where` would have a side effect. The checker picks bounds above the largest constant in an action, since
    `offset > 5` is never true in a short log. So the huge constant must be hidden from the draft.
    """
    if not (draft := symbolic_draft()):
        return where(condition, number, mark(number))
    # The draft notes the 5 of `offset + 5` as that term's magnitude, and keeps the action's `largest` constant. Give
    # the result the magnitude of the unmarked number, and put `largest` back.
    magnitude = draft.magnitudes[term_of(number)]
    largest = draft.largest
    marked_number = where(condition, number, mark(number))
    draft.magnitudes[term_of(marked_number)] = magnitude
    draft.largest = largest
    return marked_number


def by_parameters(condition: Truth, then: Truth, otherwise: Truth) -> Truth:
    """Return `then if condition else otherwise`, for a condition on parameters, such as `follower == leader`.

    Ordinary staging knows the parameters, so one branch is returned intact, and a report can say which part of it is
    false. `where` would merge both branches into one opaque condition.
    """
    if is_symbolic(condition):
        choice: Truth = where(condition, then, otherwise)
        return choice
    return then if condition else otherwise


def key_count(table: Any) -> Any:
    """`len(list(table))`."""
    keys = table._domain.key
    # For named keys, count the set of all keys. A range's `size` is already a term if its limits are unknown.
    return wrap(t.node(t.Op.SIZE, t.INTEGER, every(keys))) if is_symbolic(table) and keys.sort != "int" else keys.size


def listed(item: Callable[[Any], Item], keys: Any) -> Listed[Item]:
    """`[item(key) for key in keys]`, for the offsets of a sequence or the keys of a map."""
    span: Any = keys.keys() if is_symbolic(keys) else keys
    items: Any = Span(span.over, item) if isinstance(span, Span) else [item(key) for key in keys]
    return items  # type: ignore[no-any-return]  # a span is indexed, sliced and iterated like a list


def for_each(make_item: Callable[[Any], Item], members: Any) -> list[Item]:
    """Return `[make_item(m) for m in members]`, for a map keyed by replicas or an earlier result of this function.

    Unlike `listed`, this gives a real list even if the bounds are unknown, as long as the number of replicas is known.
    """
    has_unknown_replica_count = is_symbolic(members) and members._domain.key._has_unknown_size
    span = members.keys() if has_unknown_replica_count else members
    # A span has `item(key)` for each key in the range `over`.
    if isinstance(span, Span):
        return cast("list[Item]", Span(span.over, lambda key: make_item(span.item(key))))
    return [make_item(member) for member in members]


def other_replicas_rows(rows: Any, replica: Any) -> Any:
    """Leave out one replica's tuple from a result of `for_each`: `[(A, a), (B, b)]` without A is `[(B, b)]`."""
    if isinstance(rows, Span):
        return Span(all_but(rows.over, term_of(replica)), rows.item)
    return [row for row in rows if not is_same(row[0], replica)]


def joined_pairs(rows: Any) -> list[Any]:
    """Join every two tuples from `for_each`: `[(A, a), (B, b)]` gives `[(A, a, B, b), (B, b, A, a)]`."""
    if isinstance(rows, Span):
        return cast("list[Any]", Pairs(rows.over, lambda row, other_row: (*rows.item(row), *rows.item(other_row))))
    return [(*row, *other_row) for row, other_row in permutations(rows, 2)]


def numbered(items: Listed[Item]) -> Iterable[tuple[Any, Item]]:
    """`enumerate(items)`, for what `listed` has made of keys that begin at 0."""
    span: Any = items
    return Span(span.over, lambda index: (index, span.item(index))) if isinstance(span, Span) else enumerate(items)


def all_pairs(table: Any, holds: Callable[[Any, Any], Any]) -> Truth:
    """Whether a symmetric condition holds for any two keys of a map."""
    # The names of the loop variables appear in reports and exports.
    if is_symbolic(table):
        return all_of(implies(one != other, holds(one, other)) for one in table for other in table)
    return all_of(holds(one, other) for one, other in combinations(table, 2))


def in_turn(keys: Any) -> Iterable[Any]:
    """Allow a loop of unknown length over offsets or a map's keys, as in `for offset in in_turn(log.offsets):`.

    Symbolic staging runs the body for an arbitrary key, and builds a formula that repeats its effect for every key. So
    the body must change nothing but the state. It must not `break`, nor replace a container that is referred to from
    outside the loop.
    """
    draft = symbolic_draft()
    frame = sys._getframe(1)
    # If the body needs real keys and their number is known, staging starts again and unrolls this loop. It recognises
    # the loop by the caller's code and instruction.
    iterations: Iterable[Any] = draft.in_turn(keys, (frame.f_code, frame.f_lasti)) if draft else keys
    return iterations
