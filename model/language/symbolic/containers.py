"""The records, maps, sets and sequences that a model's functions see when the bounds are unknown.

A search stores a log of capacity 3 as a length and three slots, using the base classes in `internal`. Proofs for all
sizes and the export to TLA+ do not know the capacity. So these subclasses have the same methods, but build formulas
(`Term`) over whole containers. `state.log.append(x)` assigns `APPEND(log, x)` to the log. It also adds a check that the
log is not full to `symbolic_draft()`, the record of the running action.

Every method follows one pattern: `term_of` turns its arguments into terms, the module `t` builds a larger term, and
`wrap` turns that into an object for the model's code. What no term can express raises `Refused`.

Python cannot loop over an unknown number of members. So `isr.all(lambda r: up[r])` calls the lambda once, on a variable
r. A `Loop` holds r and its range, and `loop.closed(Op.ALL, …)` gives "for all r in isr: up[r]". Likewise,
`Span(every(domain))` is an iterable that gives a quantifier one variable for all values of a type.

A body such as `RANKS[r.position] > 0` needs a real r, and raises `Refused`. The model's function is then run again,
with that body listed in the draft's `unrolled`. This gives "(A in isr implies …) and (B in isr implies …)".
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator
from functools import reduce
from typing import Any

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language.domains import Domain, Map, Range, Record, Scalar, Sequence, Set
from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.symbolic import loops
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.loops import Members, Span
from tidegauge.model.language.symbolic.scalars import (
    CONTAINERS,
    PYTHON,
    Refused,
    Value,
    every,
    term_of,
    unsupported,
    wrap,
)
from tidegauge.model.language.symbolic.terms import Op, Term
from tidegauge.model.language.values import containers, sets


def _is_never_negative(number: Term) -> bool:
    if number.op is Op.IF:
        # The operands of an `IF` are its test and its two branches.
        return all(map(_is_never_negative, number.args[1:]))
    return number.op is Op.LENGTH or t.compare(Op.AT_MOST, t.ZERO, number) is t.TRUE


class _Container(Value):
    """A container that is either a computed value, such as `a | b`, or a part of the state, such as `state.log`.

    For a computed value, `_held` is its term. Otherwise it is a `Place`: a reference into the state, with `read()`,
    `write(term)`, and `part(...)` for a field or entry. A place is read anew at each use, so that `log = state.log`
    sees later appends, as in Python. `_domain` is the container's declared type.
    """

    # An inherited method that works on single scalars needs `_source`, and is thereby refused.
    _source: Any = property(unsupported("this operation"))
    _domain: Any
    _held: Any
    __hash__: Any

    def __init__(self, term_or_place: Any) -> None:
        # Bypass `RecordValue.__setattr__`, which would take these for fields of the model.
        object.__setattr__(self, "_held", term_or_place)
        object.__setattr__(self, "_domain", term_or_place.domain)

    @property
    def _term(self) -> Term:  # type: ignore[override]  # never assigned here
        term: Term = self._held if isinstance(self._held, Term) else self._held.read()
        return term

    def __copy__(self) -> Any:
        return wrap(self._term)

    def _get(self, selector: str | Term, domain: Domain) -> Any:
        """Return a field or an entry. A scalar is read now, while a container of the state stays a reference."""
        # A number's term does not keep its declared type. The value carries that as its origin, which later tells
        # whether -1 means None.
        origin = domain if isinstance(domain, Scalar) else None
        if isinstance(self._held, Term):
            return wrap(
                t.field(self._held, selector) if isinstance(selector, str) else t.entry(self._held, selector), origin
            )
        place = self._held.part(selector, domain)
        return wrap(place.read(), origin) if origin else CONTAINERS[type(domain)](place)

    @property
    def _place(self) -> Any:
        if isinstance(self._held, Term):
            raise ModelError("this is a computed value, not a part of the state", where=here())
        return self._held

    def _set(self, selector: str | Term, domain: Domain, value: object) -> None:
        """Assign to a field or an entry."""
        place = self._place.part(selector, domain)
        # Skip the write if the value already refers to this very place, as it does at the end of `a.b |= c`.
        if not (isinstance(value, _Container) and not isinstance(value._held, Term) and value._held.is_at(place)):
            # With `replaces`, existing references to a container in this place keep its old value.
            place.write(term_of(value, domain), replaces=not isinstance(domain, Scalar))


class RecordValue(_Container, containers.RecordValue):
    def _declared(self, name: str) -> Domain:
        fields: dict[str, Domain] = self._domain.fields
        if name not in fields:
            raise ModelError(f"there is no variable or field {name!r}", where=here(), instead=nearest(name, fields))
        return fields[name]

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):
            raise AttributeError(name)
        return self._get(name, self._declared(name))

    def __setattr__(self, name: str, value: object) -> None:
        self._set(name, self._declared(name), value)


class _Entries(Span):
    """The result of a map's `values()` or `items()`, with `pick(key, value)` for each key."""

    def __init__(self, table: MapValue, pick: Callable[[Any, Any], Any]) -> None:
        super().__init__(every(table._domain.key), lambda key: pick(key, table[key]), table)
        self._pick = pick

    def _copy_of(self) -> Span:
        """Return the same view of a snapshot of the map, which later assignments do not affect."""
        return _Entries(containers.copy_of(self._table), self._pick)


class MapValue(_Container, containers.MapValue):
    def __iter__(self) -> Iterator[Any]:
        # The caller's frame tells whether a quantifier is iterating, which gets one variable for all keys.
        return Span(every(self._domain.key)).iterated_by(sys._getframe(1))

    def keys(self) -> Any:
        return Span(every(self._domain.key))

    def values(self) -> Any:
        return _Entries(self, lambda _, value: value)

    def items(self) -> Any:
        return _Entries(self, lambda key, value: (key, value))

    def __getitem__(self, key: object) -> Any:
        return self._get(term_of(key, self._domain.key), self._domain.value)

    def __setitem__(self, key: object, value: object) -> None:
        self._set(term_of(key, self._domain.key), self._domain.value, value)

    def get(self, key: object, default: object) -> Any:
        # The result is a computed value, which would not follow later changes to a container in the state.
        if not isinstance(self._domain.value, Scalar) and not isinstance(self._held, Term):
            raise Refused("get() refers to a container that may still change", "Write copy_of(m).get(key, default)")
        return loops.where(wrap(t.has(every(self._domain.key), term_of(key, self._domain.key))), self[key], default)

    def mapped(self, entry: Callable[[Any, Any], object]) -> Any:
        """Return a map with the same keys, and with `entry(key, value)` in place of each value."""
        domain = self._domain
        new_map = t.lowest(self._domain)  # a map of default values
        # This yields one result with a variable for the key or, if `entry` is unrolled, a result for each real key.
        results = loops.apply_over_range(every(domain.key), lambda key: entry(key, self[key]), site=entry)
        for loop, key, value in results:
            term = term_of(value, domain.value)
            if loop is None:  # unrolled, so fill in this one key
                new_map = t.with_part(new_map, key, term)
            elif term is term_of(self[wrap(key)]):  # `entry` changes nothing
                new_map = self._term
            else:  # `{key: term for key in keys}`
                new_map = loop.closed(Op.MAPPED, domain, term)
        return wrap(new_map)


class SequenceValue(_Container, containers.SequenceValue[Any]):
    @property
    def length(self) -> Any:
        return wrap(t.length(self._term))

    @property
    def offsets(self) -> Any:
        capacity = self._domain.capacity
        if isinstance(capacity, int):
            return range(capacity)
        # With a known capacity, the offsets are Python ints. `PYTHON` makes these behave alike: `~(offset > 0)` is
        # refused, since `~` does not negate a Python bool.
        return Span(every(Range(0, capacity - 1)), lambda offset: wrap(offset._term, origin=PYTHON))

    def has(self, offset: Any) -> Any:
        return (wrap(term_of(offset, t.INTEGER)) >= 0) & (offset < self.length)

    def __getitem__(self, offset: object) -> Any:
        # `slot` is the elements' type, in which a replica may also be none, as it is beyond the sequence's end.
        return wrap(t.node(Op.ELEMENT, self._domain.slot, self._term, term_of(offset)))

    def _changed(self, op: Op, operand: Term) -> Term:
        return t.node(op, self._domain, self._term, operand)

    def append(self, element: object) -> None:
        symbolic_draft().check(term_of(self.length < self.capacity), "appends to a full sequence")
        self._place.write(self._changed(Op.APPEND, term_of(element, self._domain.element)))

    def truncate(self, to: object) -> None:
        kept_count = term_of(to)
        symbolic_draft().check(t.compare(Op.AT_MOST, t.ZERO, kept_count), "truncates at a negative offset")
        # The `lowest` value of a sequence or set is the empty one.
        self._place.write(t.lowest(self._domain) if kept_count is t.ZERO else self._changed(Op.TAKE, kept_count))

    def pop(self, offset: object = None) -> Any:
        # `TAKE` and `DROP`, which are `s[:n]` and `s[n:]`, can remove only an end.
        if not (offset is None or (isinstance(offset, int) and offset in (0, -1))):
            raise Refused("pop() at this offset has no symbolic form", "Pop the first or the last element")
        symbolic_draft().check(term_of(self.length > 0), "pops from an empty sequence")
        # Popping the first element leaves `s[1:]`. Otherwise `remainder` is None, and `s[:length - 1]` is written.
        element, remainder = (self[0], self.drop(1)._term) if offset == 0 else (self.last, None)
        self._place.write(remainder or self._changed(Op.TAKE, term_of(self.length - 1)))
        return element

    def _slice(self, op: Op, count: object) -> Any:
        if not _is_never_negative(term_of(count)):
            raise Refused("this count may be negative", "Give a constant or a length", term_of(count))
        return wrap(self._changed(op, term_of(count)))

    def take(self, count: object) -> Any:
        return self._slice(Op.TAKE, count)

    def drop(self, count: object) -> Any:
        return self._slice(Op.DROP, count)

    def any(self, holds: Callable[[Any], Any]) -> Any:
        return loops.any_of(self.has(offset) & holds(self[offset]) for offset in self.offsets)

    def all(self, holds: Callable[[Any], Any]) -> Any:
        return loops.all_of(loops.implies(self.has(offset), holds(self[offset])) for offset in self.offsets)


class SetValue(_Container, sets.SetValue):
    def members(self) -> Any:
        """Return every possible member, as the base class does. The caller tests with `has` which are in the set.

        That is the whole element type, so refuse a set such as `epochs.including(epoch + 1)`, which may exceed it.
        """
        domain = every(self._domain.element)
        # Only a set that lists its members (`Op.SET`), as `including` makes, can bring in such a member.
        added_members = (item for term in t.walk([self._term]) if term.op is Op.SET for item in term.args)
        if all(t.has(domain, term) is t.TRUE for term in added_members):
            return Members(domain)  # a `Span` that can be used only once, like the base class's iterator
        instead = "Loop over the members' whole range, and test whether each is in the set"
        raise Refused("members() of a computed set has no symbolic form", instead)

    def has(self, item: object) -> Any:
        return wrap(t.has(self._term, term_of(item, self._domain.element)))

    def just(self, item: object) -> Any:
        return wrap(t.node(Op.SET, self._domain, term_of(item, self._domain.element)))

    def _combine(self, op: Op, other: object) -> Any:
        return wrap(t.combine(op, self._term, term_of(other, self._domain)))

    def union(self, other: object) -> Any:
        return self._combine(Op.UNION, other)

    def minus(self, other: object) -> Any:
        return self._combine(Op.MINUS, other)

    def intersection(self, other: object) -> Any:
        return self._combine(Op.INTERSECTION, other)

    __or__ = __ror__ = union
    __and__ = __rand__ = intersection
    __sub__ = minus

    def including(self, item: object) -> Any:
        return self.union(self.just(item))

    def without(self, item: object) -> Any:
        return self.minus(self.just(item))

    def _become(self, result: Any) -> Any:
        """Finish `|=`, `&=` or `-=`, which change a set of the state in place."""
        if isinstance(self._held, Term):
            return result
        self._held.write(result._term)
        return self

    def add(self, item: object) -> None:
        self._place.write(self.including(item)._term)

    def remove(self, item: object) -> None:
        self._place.write(self.without(item)._term)

    def clear(self) -> None:
        self._place.write(t.lowest(self._domain))

    @property
    def size(self) -> Any:
        return wrap(t.node(Op.SIZE, t.INTEGER, self._term))

    @property
    def is_empty(self) -> Any:
        return self == set()

    def is_just(self, item: object) -> Any:
        return self == self.just(item)

    def _bind_members(self, op: Op, holds: Callable[[Any], Any]) -> Any:
        """Build the formula for `all`, `any` or `filter`, as `op` says, with the user's predicate `holds`."""
        set_term = self._term
        if getattr(holds, "__code__", type(holds)) in symbolic_draft().unrolled:
            return self._unroll_members(op, holds)
        ((loop, _variable, condition),) = loops.apply_over_range(set_term, holds, site=holds)
        assert loop is not None
        body = term_of(condition, t.BOOLEAN)
        # This gives "the members for which `body` is true", or "`body` is true for all (or some) members".
        return wrap(loop.closed(op, self._domain, body) if op is Op.FILTER else loops.quantify_loops(op, [loop], body))

    def _unroll_members(self, op: Op, holds: Callable[[Any], Any]) -> Any:
        """Call `holds` on each possible member. `apply_over_range` can unroll a type, but not a set of the state."""
        cases = [(member, self.has(member), holds(member)) for member in list(self.members())]
        if op is Op.FILTER:
            parts = (
                loops.where(is_member & condition, self.just(member), set()) for member, is_member, condition in cases
            )
            return reduce(SetValue.union, parts)
        if op is Op.ALL:
            return loops.all_of([loops.implies(is_member, condition) for _, is_member, condition in cases])
        return loops.any_of([is_member & condition for _, is_member, condition in cases])

    def all(self, holds: Callable[[Any], Any]) -> Any:
        return self._bind_members(Op.ALL, holds)

    def any(self, holds: Callable[[Any], Any]) -> Any:
        return self._bind_members(Op.ANY, holds)

    def filter(self, holds: Callable[[Any], Any]) -> Any:
        return self._bind_members(Op.FILTER, holds)


# Tell `wrap` which class to use for each kind of domain.
CONTAINERS.update({Record: RecordValue, Map: MapValue, Sequence: SequenceValue, Set: SetValue})
