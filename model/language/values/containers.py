"""The records, maps and sequences through which a model's functions read and change `state`.

Those functions are staged: they run once, on expressions instead of values, to yield formulas for all states. So
`state.nodes[state.leader]` cannot look anything up. It gives "node A if the leader is A, else node B if …", which is
built with `ex.choose(test, then, otherwise)`.

The state is a flat array of expressions, called leaves. A `Source` is such an array, with `load(i)` and `store(i, x)`,
and `Computed` is one for a temporary value. A container is only a window on a source: it starts at index `_base`, and
its type, `_domain`, gives the layout. For example, a sequence of up to two numbers is [length, slot 0, slot 1].
`append(7)` stores "7 if length == i, else the old value" in each slot i, and then length + 1. `view` makes the window
for a type, and the `lift…` functions convert a user's value to expressions.

An error that occurs in some states only, such as popping from an empty sequence, cannot be raised here. Instead,
`forbid(leaf, Clash(expr, code, what))` makes the step an error in the states where `expr == code`.

An append to a full sequence is not yet such an error. The length grows and the element is lost, but the action may
still truncate the sequence. So once that may have happened (`has_overflowed`), each operation that reads elements tells
`read_overflow` in which states it would need the lost one. The step fails in those states.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from copy import copy
from operator import is_
from typing import Any, Final, Generic, TypeVar, cast

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Domain, Map, Option, Range, Record, Scalar, Sequence, Set
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.missing_values import lowest
from tidegauge.model.language.ranges import assuming, span
from tidegauge.model.language.scalars import (
    Choice,
    Number,
    Truth,
    clashes_of,
    lift,
    lift_key,
    member,
    number,
    wrap,
)
from tidegauge.model.language.shapes import leaves_of, length_domain, width
from tidegauge.model.language.staging.clashes import Clash, Effect
from tidegauge.model.language.staging.draft import (
    Reliance,
    has_overflowed,
    known_so_far,
    popped,
    read_nothing,
    read_overflow,
)
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.values.composites import Composite, Value, converted, lift_composite, load
from tidegauge.model.language.values.methods import strict
from tidegauge.model.language.values.sets import SetValue, full_set
from tidegauge.model.language.values.sources import (
    Candidate,
    Chosen,
    Computed,
    DefaultLeaves,
    Elements,
    Source,
    refuse_element,
)

Element = TypeVar("Element")


class RecordValue(Composite):
    """A value of a `Record` domain, whose fields are read and assigned as attributes."""

    __slots__ = ()
    _domain: Record

    def __getattr__(self, name: str) -> Value:
        if name.startswith("__"):
            raise AttributeError(name)
        # A layout is the field's domain and the offset of its first leaf. The inherited `_replace` assigns there, and
        # existing references to a container in that field keep its old value.
        layout = self._domain.places.get(name)
        return _view_part(layout[0], self._source, self._base + layout[1]) if layout else self._undeclared(name)

    def __setattr__(self, name: str, value: object) -> None:
        if layout := self._domain.places.get(name):
            self._replace(*layout, value)
        else:
            self._undeclared(name, value)

    def _undeclared(self, name: str, *_assigned: object) -> Value:
        return self._field(name)  # raises; the compatibility code may derive the field instead

    def _field(self, name: str) -> tuple[Domain, int]:
        """Return a field's domain and the offset of its first leaf."""
        layout = self._domain.places.get(name)
        if layout is None:
            problem = f"there is no variable or field {name!r}"
            raise ModelError(problem, where=here(), instead=nearest(name, self._domain.fields))
        return layout


class _LiveEntries(list[Any]):
    """The list that `values()` and `items()` return.

    Like a dict's view, it gives each entry as it is when the iteration reaches it. Once the list itself has been
    changed, it behaves as a plain list.
    """

    def __init__(self, entries: Callable[[], Iterator[Any]]) -> None:
        super().__init__(entries())
        self._entries = entries
        self._original_items = self[:]

    def __iter__(self) -> Iterator[Any]:
        is_unchanged = len(self) == len(self._original_items) and all(map(is_, self[:], self._original_items))
        return self._entries() if is_unchanged else super().__iter__()


class MapValue(Composite):
    """A value of a `Map` domain, which has one entry for each key. Iterating over it gives the keys."""

    __slots__ = ()
    _domain: Map
    _needs_valid_key = True

    def __iter__(self) -> Iterator[Value]:
        return (member(self._domain.key, code) for code in self._domain.key.codes())

    def keys(self) -> list[Value]:
        return list(self)

    def values(self) -> list[Value]:
        return _LiveEntries(lambda: (self[key] for key in self))

    def items(self) -> list[tuple[Value, Value]]:
        return _LiveEntries(lambda: ((key, self[key]) for key in self))

    def __getitem__(self, key: object) -> Value:
        """The entry of a key that the map has: conditions must rule out every other."""
        return _view_part(self._domain.value, *self._locate_entry(key))

    def get(self, key: object, default: object) -> Value:
        """The entry, or `default` where the map does not have the key."""
        entry_domain = self._domain.value
        if isinstance(entry_domain, Scalar) and clashes_of(default, entry_domain):
            return self._get_with_ambiguous_default(key, default, entry_domain)
        default_leaves = lift_composite(default, entry_domain)
        lowest_key, highest_key = span(lift_key(key, self._domain.key), known_so_far())
        always_has_key = self._domain.key.covers(lowest_key, highest_key)
        # If the key is missing, `s = m.get(key, set()); s.add(x)` changes the default. `DefaultLeaves` allows that.
        read_default: Callable[[int], Expr] = (
            default_leaves.__getitem__ if always_has_key else DefaultLeaves(default_leaves)
        )
        return _view_part(entry_domain, *self._locate_entry(key, read_default))

    def _get_with_ambiguous_default(self, key: object, default: object, entry_domain: Scalar) -> Choice:
        """Implement `get` where none and a number share a code, as in `m.get(key, 0)` if entries are an optional 1..3.

        Such an entry stores none as 0. To tell that from the default, the result remembers its test and both branches.
        """
        stored_value = view(entry_domain, *self._locate_entry(key, lambda _: lowest(entry_domain)))
        has_key = full_set(self._domain.key).has(key).expr
        # Either the entry or the default is optional, and the result has that type.
        option = entry_domain if isinstance(entry_domain, Option) else cast(Choice, default).domain
        result_expr = ex.choose(has_key, stored_value.expr, lift(default, option))
        return Choice(result_expr, cast(Option, option), (has_key, stored_value, default))

    def __setitem__(self, key: object, value: object) -> None:
        Composite(self._domain.value, *self._locate_entry(key))._replace(self._domain.value, 0, value)

    def mapped(self, entry: Callable[[Value, Value], object]) -> MapValue:
        """A map with other values: `entry(key, value)` for each key."""
        exprs = (expr for key in self for expr in lift_composite(entry(key, self[key]), self._domain.value))
        return MapValue(self._domain, Computed(tuple(exprs)), 0)

    def _locate_entry(self, key: object, otherwise: Callable[[int], Expr] | None = None) -> tuple[Source, int]:
        """Return the source and the first leaf of a key's entry. `otherwise` gives the leaves for a missing key."""
        domain = self._domain
        entry_width = width(self._domain.value)
        index = lift_key(key, domain.key)
        # A constant key has a fixed position. Any other key selects each entry under a condition.
        if index.is_constant and domain.key.low <= index.value <= domain.key.high:
            return self._source, self._base + (index.value - domain.key.low) * entry_width
        candidates = tuple(
            (ex.equal(index, ex.constant(code, index.sort)), self._base + position * entry_width)
            for position, code in enumerate(domain.key.codes())
        )
        allowed_keys = domain.key if self._needs_valid_key else Range(index.low, index.high)
        if otherwise is None:
            otherwise = _make_missing_reader(domain.value, index, allowed_keys, "the key of this read", _GIVE_A_DEFAULT)
        return _select_location(self._source, candidates, otherwise, (index, allowed_keys))


class MapWithCheckedKey(MapValue):
    """A map for one access whose key needs no proof, since the caller has made an invalid key a model error."""

    __slots__ = ()
    _needs_valid_key = False


class SequenceValue(Composite, Generic[Element]):
    """At most `capacity` elements, numbered from 0. Reading a missing element gives what an unused slot holds: the
    lowest values. Reading one that can never exist is an error."""

    __slots__ = ()
    _domain: Sequence

    @property
    def capacity(self) -> int:
        return self._domain.capacity

    @property
    def length(self) -> Number:
        return Number(self._source.load(self._base), length_domain(self._domain))

    @property
    def offsets(self) -> range:
        """Every offset that an element could have."""
        return range(self.capacity)

    @property
    def is_empty(self) -> Truth:
        return self.length == 0

    @property
    def is_full(self) -> Truth:
        return self.length == self.capacity

    def has(self, offset: object) -> Truth:
        """Whether there is an element at `offset`."""
        index = number(lift(offset, length_domain(self._domain)))
        is_inside = (index >= 0) & (index < self.length)
        return Truth(Formula(Shape.ATOM, is_inside.expr, place=here()))

    def __getitem__(self, offset: object) -> Element:
        if isinstance(offset, slice):
            instead = "Write s.take(n) for s[:n], s.drop(n) for s[n:], or s.pop(0) to remove the first element"
            raise ModelError("a sequence cannot be sliced", where=here(), instead=instead)
        source, base = self._locate_slot(offset)
        length = self.length.expr  # reading an element counts as reading the length, with its errors
        if has_overflowed():
            index = lift(offset, length_domain(self._domain))
            read_overflow(ex.conjunction((ex.at_most(ex.constant(self.capacity), index), ex.less(index, length))))
        slot = self._domain.slot
        # An element is a read-only copy, since a later `pop` may move another element into its slot.
        element: Element = view(slot, source if isinstance(slot, Scalar) else Elements(source._frozen()), base)
        return element

    def __setitem__(self, offset: object, element: object) -> None:
        refuse_element()

    def __iter__(self) -> Iterator[Element]:
        raise ModelError(
            "a symbolic sequence cannot be iterated",
            where=here(),
            instead="Write s.contains(x), s.all(lambda x: ...), or all_of(implies(s.has(i), ...) for i in s.offsets)",
        )

    def __len__(self) -> int:
        raise ModelError("len() would need the sequence's value while staging", where=here(), instead="Write s.length")

    @property
    def last(self) -> Element:
        """The last element or, for an empty sequence, what an unused slot holds."""
        return self[self.length - 1]

    def append(self, element: object) -> None:
        """Add one element at the end. On a full sequence this is a model error: require `~is_full` first."""
        length = self.length
        source, base = self._locate_slot(length)
        # Overwriting a value that nothing has read is refused as a likely mistake. `s.clear(); s.append(x)` does that
        # on purpose, so read the sequence first.
        if length.expr.is_constant and length.expr.value < self.capacity:
            load(self)
        slot_leaves = leaves_of(self._domain.slot)
        leaves = zip(
            converted(element, self._domain.element), leaves_of(self._domain.element), slot_leaves, strict=True
        )
        # In a sequence of replicas, unused slots hold none, so a slot's range check would let an appended none pass.
        # Demand a proof that the element is within its declared type.
        for (expr, _), declared, slot in leaves:
            if declared.domain != slot.domain:
                self._source.rely_on(expr, declared.domain, "the appended value")
        Composite(self._domain.element, source, base)._assign(self._domain.element, 0, element)
        self._source.store(self._base, (length + 1).expr)
        # The sequence overflows where its old length was the capacity.
        self._source.forbid(self._base, Clash(length.expr, self.capacity, _OVERFLOW, _effect=Effect.OVERFLOWS))

    def pop(self, offset: object = None) -> Element:
        """Remove the element at `offset`, by default the last, and return it. It is a model error if there is none."""
        length = self.length
        is_last = offset is None or (isinstance(offset, int) and offset == -1)
        index = length - 1 if is_last else number(lift(offset, length.domain))
        element: Element = copy_of(self[index])
        has_element = self.has(index).expr
        is_overfull = (length > self.capacity).expr
        # 0 and 1 mean false and true. With `STOPS`, the step fails here, whatever it does next.
        self._source.forbid(
            self._base, Clash(has_element, 0, "pops an element that is not below", _effect=Effect.STOPS)
        )
        self._source.forbid(self._base, Clash(is_overfull, 1, _OVERFLOW, _effect=Effect.STOPS))
        old_leaves = self._load_padded_slots()
        slot_width = width(self._domain.slot)
        # Each slot from the index on takes the leaves of the next slot.
        for leaf in range(self.capacity * slot_width):
            stays = ex.less(ex.constant(leaf // slot_width), index.expr)
            self._source.store(self._base + 1 + leaf, ex.choose(stays, old_leaves[leaf], old_leaves[leaf + slot_width]))
        self._source.store(self._base, (length - 1).expr)
        # This only keeps a record of the new length. No result depends on it.
        popped().append(self.length.expr)
        return element

    def __delitem__(self, offset: object) -> None:
        self.pop(offset)

    def clear(self) -> None:
        self.truncate(0)

    def take(self, count: object) -> SequenceValue[Element]:
        """Python's `s[:count]`."""
        kept_count = self._clamp_slice_bound(count)
        old_leaves = self._load_padded_slots()
        slot_width = width(self._domain.slot)
        leaves = range(self.capacity * slot_width)
        new_leaves = (
            ex.choose(
                ex.less(ex.constant(leaf // slot_width), kept_count),
                old_leaves[leaf],
                # The negative index selects the same leaf of the unused slot at the end.
                old_leaves[leaf % slot_width - slot_width],
            )
            for leaf in leaves
        )
        return SequenceValue(self._domain, Computed((kept_count, *new_leaves)), 0)

    def drop(self, count: object) -> SequenceValue[Element]:
        """Python's `s[count:]`."""
        dropped_count = self._clamp_slice_bound(count)
        new_leaves = self._load_padded_slots()
        slot_width = width(self._domain.slot)
        self._note_all_elements_read(ex.less(ex.constant(0), dropped_count), ex.less(dropped_count, self.length.expr))
        # The count is symbolic, so shift by one slot at a time, in the states where more remain to be dropped.
        for shifts_done in self.offsets:
            moves = ex.less(ex.constant(shifts_done), dropped_count)
            new_leaves[:-slot_width] = [
                ex.choose(moves, new_leaves[leaf + slot_width], new_leaves[leaf])
                for leaf in range(self.capacity * slot_width)
            ]
        return SequenceValue(
            self._domain, Computed((ex.subtract(self.length.expr, dropped_count), *new_leaves[:-slot_width])), 0
        )

    def _clamp_slice_bound(self, count: object) -> Expr:
        """Turn a bound of a slice into an offset from 0 to the length. A negative bound counts from the end."""
        bound = lift(count, self.length.domain)
        length = self.length.expr
        if bound.low < 0:
            is_negative = ex.less(bound, ex.constant(0))
            from_end = ex.add(length, bound)
            # Add that case only if the guard so far allows a negative bound that lands after the start.
            facts = assuming(known_so_far(), [(is_negative, True)])
            if facts is not None and span(bound, facts)[0] < 0 < span(from_end, facts)[1]:
                bound = ex.choose(is_negative, from_end, bound)
        return ex.minimum_of(ex.maximum_of(bound, ex.constant(0)), length)

    def _note_all_elements_read(self, *conditions: Expr) -> None:
        """Where the conditions hold, the result depends on every element, even one that exceeded the capacity."""
        if has_overflowed():
            read_overflow(ex.conjunction(((self.length > self.capacity).expr, *conditions)))

    def _load_padded_slots(self) -> list[Expr]:
        """Return the leaves of every slot, followed by those of one unused slot."""
        return [*load(self)[1:], *(lowest(leaf.domain) for leaf in leaves_of(self._domain.slot))]

    def contains(self, element: object) -> Truth:
        return self.any(lambda candidate: candidate == element)

    def any(self, holds: Callable[[Element], Any]) -> Truth:
        """Whether some element satisfies `holds`."""
        self._note_all_elements_read()
        parts = tuple((self.has(offset) & holds(self[offset])).formula for offset in self.offsets)
        return Truth(Formula(Shape.ANY, ex.disjunction(part.expr for part in parts), parts, place=here()))

    def all(self, holds: Callable[[Element], Any]) -> Truth:
        """Whether every element satisfies `holds`."""
        self._note_all_elements_read()
        parts = tuple((~self.has(offset) | holds(self[offset])).formula for offset in self.offsets)
        return Truth(Formula(Shape.ALL, ex.conjunction(part.expr for part in parts), parts, place=here()))

    def truncate(self, to: object) -> None:
        """Keep the elements below offset `to`; there need not be others. A negative offset is a model error."""
        kept_count = lift(to, length_domain(self._domain))
        unused = [lowest(leaf.domain) for leaf in leaves_of(self._domain.slot)]
        # Reset the dropped slots, so that equal sequences have equal leaves.
        for offset in self.offsets:
            stays = ex.less(ex.constant(offset), kept_count)
            base = self._slot_base(offset)
            for leaf, unused_value in enumerate(unused):
                self._source.store(base + leaf, ex.choose(stays, self._source.load(base + leaf), unused_value))
        self._source.store(self._base, ex.minimum_of(self.length.expr, kept_count))
        is_negative = ex.less(kept_count, ex.constant(0))
        # This clash occurs where `is_negative` holds. `LEAVES` says that the length is then outside its domain.
        self._source.forbid(self._base, Clash(ex.TRUE, 1, "assigns a negative number to", is_negative, Effect.LEAVES))

    def _slot_base(self, offset: int) -> int:
        return self._base + 1 + offset * width(self._domain.slot)

    def _locate_slot(self, offset: object) -> tuple[Source, int]:
        """Return the source and the first leaf of the slot at an offset, which may depend on the state."""
        index = lift(offset, length_domain(self._domain))
        if index.is_constant and 0 <= index.value < self.capacity:
            return self._source, self._slot_base(index.value)
        candidates = tuple(
            (ex.equal(index, ex.constant(position)), self._slot_base(position)) for position in self.offsets
        )
        is_never_there = self.capacity > 0 and all(condition is ex.FALSE for condition, _ in candidates)
        # An offset that exists in some state may be read in any state.
        offsets = Range(0, self.capacity - 1) if is_never_there else number(index).domain
        otherwise = _make_missing_reader(
            self._domain.slot, index, offsets, "the offset of this read", "Rule that out first"
        )
        return _select_location(self._source, candidates, otherwise)


_OVERFLOW: Final = "appends beyond the limit of"
_GIVE_A_DEFAULT: Final = "Rule that out first, or give a default: .get(key, default)"


def _make_missing_reader(
    domain: Domain, key: Expr, keys: Scalar, description: str, instead: str
) -> Callable[[int], Expr]:
    """Return a function that gives the leaves of a missing entry or element, which are the lowest values.

    If `key` may be outside `keys`, each read is also recorded, so that staging can check that nothing depends on it.
    """
    leaf_domains = [leaf.domain for leaf in leaves_of(domain)]
    if keys.covers(key.low, key.high):
        return lambda leaf: lowest(leaf_domains[leaf])
    obligation = Reliance(key, keys, description, here(), instead)
    return lambda leaf: read_nothing(obligation, leaf_domains[leaf])


def _select_location(
    source: Source,
    candidates: tuple[Candidate, ...],
    otherwise: Callable[[int], Expr],
    key: tuple[Expr, Scalar] | None = None,
) -> tuple[Source, int]:
    """Return the source and first leaf of the candidate whose condition holds, which may depend on the state."""
    for condition, base in candidates:
        if condition is ex.TRUE:
            return source, base
    possible = tuple((condition, base) for condition, base in candidates if condition is not ex.FALSE)
    # `Chosen` reads and assigns each candidate under its condition, and numbers their leaves from 0.
    return Chosen(source, possible, otherwise, key), 0


#: The classes of values whose domains derive from `Record`.
RECORD_VALUE_CLASSES: Final[dict[type, type[RecordValue]]] = {}


def view(domain: Domain, source: Source, base: int) -> Value:
    """The value of `domain` that the leaves from `base` on hold."""
    match domain:
        case Record():
            return RECORD_VALUE_CLASSES.get(type(domain), RecordValue)(domain, source, base)
        case Map():
            return MapValue(domain, source, base)
        case Set():
            return SetValue(domain, source, base)
        case Sequence():
            return SequenceValue(domain, source, base)
        case Scalar():
            return wrap(source.load(base), domain)


def _view_part(domain: Domain, source: Source, base: int) -> Value:
    """Return a field or an entry.

    After `old = state.log; state.log = []`, `old` must keep its records, as in Python. So a container gets a source of
    its own from `_part`, which gives the old leaves once the container is replaced.
    """
    return wrap(source.load(base), domain) if isinstance(domain, Scalar) else view(domain, source._part(), base)


# `@strict` reports a model that tests or compares the function itself, having forgotten to call it.
@strict
def copy_of(value: Value) -> Value:
    """Return a read-only snapshot of a record, map, set or sequence. Without it, a local variable that refers to such a
    part of the state sees later changes to its contents."""
    if type(value) is dict:
        return {name: copy_of(part) for name, part in value.items()}
    if type(value) in (list, tuple, _LiveEntries):
        return (tuple if isinstance(value, tuple) else list)(map(copy_of, value))
    if hasattr(type(value), "_copy_of"):  # what stands for a list in `_symbolic`
        return value._copy_of()
    return copy(value) if isinstance(value, Composite) else value


@strict
def declares(value: RecordValue, name: str) -> bool:
    """Whether the record's domain has a field of that name."""
    return name in value._domain.fields
