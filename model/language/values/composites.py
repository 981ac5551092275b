"""Makes a model's records, maps, sets and lists compare and assign like Python's, although a state is a row of numbers.

Each container is flattened into scalars, called leaves. Its type, or domain, fixes the layout. A list of up to two
numbers from 0 to 9 has three leaves, its length and two slots, so `state.log = [7]` writes 1, 7, 0. A model's code runs
once for all states, so each leaf is a formula (`Expr`). A leaf of the state is also called a cell.

A `Composite` holds no data. It is a window on a `Source`, an array of leaves with `load` and `store`, which is backed
by the state or by a temporary result (`Computed`). An assignment first flattens the right side with `converted` and its
`_lift` helpers, and then writes the leaves with `_store`. `_assign` does just that, while `_replace` also looks after
older references. The subclasses are in `containers` and `sets`.

A conversion may be wrong in some states only. An optional 1..3 stores none as 0, so assigning it a number x goes wrong
where x is 0. So each converted leaf comes with a list of `Clash(value, code, what, condition)`, which means "the error
`what` occurs where value == code and the optional condition holds". `forbid` registers a clash, to be reported if such
a state is reached. A set also gets a clash for each stray, a member for which its type has no leaf.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any, TypeAlias

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import (
    INT,
    Domain,
    Length,
    Map,
    Option,
    Record,
    Scalar,
    Scalarset,
    Sequence,
    Set,
    shown_outside,
)
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.missing_values import lowest
from tidegauge.model.language.scalars import Truth, clashes_of, lift, lift_key, looks_like_none, want_same_none, wrap
from tidegauge.model.language.shapes import describe, leaves_of, shape_of, slots_of, width
from tidegauge.model.language.staging.clashes import NO_CELL, STRAY, Clash, Effect, any_occurs
from tidegauge.model.language.staging.draft import draft_of, has_overflowed, known_so_far, read_overflow
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.values.methods import StrictMethods, strict
from tidegauge.model.language.values.sources import Computed, Source

Value: TypeAlias = Any  # a symbolic scalar or composite; which one depends on the domain
Leaves: TypeAlias = list[tuple[Expr, list[Clash]]]  # each with the clashes of its conversion


class Composite(StrictMethods):
    """A view of `width(domain)` leaves of a source, from `base` on."""

    __slots__ = ("_base", "_domain", "_source")
    __hash__ = None  # type: ignore[assignment]  # equality is symbolic

    _domain: Domain
    _source: Source
    _base: int

    def __init__(self, domain: Domain, source: Source, base: int) -> None:
        _set_domain(self, domain)
        _set_source(self, source)
        _set_base(self, base)

    def __eq__(self, other: object) -> Truth:  # type: ignore[override]  # symbolic
        # Two containers are equal if all their leaves are, and the other one fits this type without a clash.
        leaf_pairs = list(zip(load(self), converted(other, self._domain), strict=True))
        # An append to a full sequence loses the element, which `read_overflow` makes an error where it matters.
        # If both sides have outgrown a sequence's capacity, the answer depends on the elements that were lost.
        if has_overflowed():
            for (self_leaf, (other_leaf, _)), leaf in zip(leaf_pairs, leaves_of(self._domain), strict=True):
                if isinstance(leaf.path.parts[-1], Length):
                    read_overflow(
                        ex.conjunction(
                            ex.less(ex.constant(leaf.domain.high), length) for length in (self_leaf, other_leaf)
                        )
                    )
        equalities = [ex.equal(self_leaf, other_leaf) for self_leaf, (other_leaf, _) in leaf_pairs]
        has_clash = any_occurs(clash for _, (_, clashes) in leaf_pairs for clash in clashes)
        # A set's members outside its domain would count as clashes. If this side has some too, compare them instead.
        if strays := stray_members(self):
            other_strays = stray_members(other)
            has_clash = ex.FALSE
            equalities += [
                ex.equal(strays.get(code, ex.FALSE), other_strays.get(code, ex.FALSE)) for code in strays | other_strays
            ]
        return Truth(Formula(Shape.ATOM, ex.conjunction((*equalities, ex.negate(has_clash))), place=here()))

    def __ne__(self, other: object) -> Truth:  # type: ignore[override]
        return ~(self == other)

    def __bool__(self) -> bool:
        raise ModelError(
            f"a symbolic {type(self).__name__.removesuffix('Value').lower()} cannot be used as a Python bool",
            where=here(),
            instead="Use is_empty, has(...) or length",
        )

    def __repr__(self) -> str:
        return describe(self._domain)

    def __copy__(self) -> Any:
        return type(self)(self._domain, Computed(load(self), stray_members(self)), 0)

    def __deepcopy__(self, memo: object) -> Any:
        return self.__copy__()

    def _assign(self, domain: Domain, offset: int, value: object) -> None:
        """Change leaves in place, so that existing references to the container see the change."""
        self._store(domain, offset, value, converted(value, domain))

    def _replace(self, domain: Domain, offset: int, value: object) -> None:
        """Assign to a field or an entry, so that older references keep the old container, as in Python.

        After `old = state.log; state.log = []`, `old` must still have the records, although it was a window on the very
        leaves that are overwritten. So such windows are detached first, except where a container is assigned to its own
        location.
        """
        leaves = converted(value, domain)
        if not isinstance(domain, Scalar):
            # Look the entry up as a read would. `targets` maps each cell at which it may begin to the condition that it
            # does. There are several if its key depends on the state.
            entry_source = self._source._part()
            targets = entry_source._addresses(self._base + offset)
            # Python runs `m[k] |= other` as an update in place, which sets `_is_updated`, and then assigns the set to
            # where it already is. That leaves nothing to write, but counts as an assignment.
            if isinstance(domain, Set) and getattr(value, "_is_updated", False) and targets == _find_addresses(value):
                draft_of("a set").augmented_cells.clear()
                return
            _detach_references(entry_source, targets, value, leaf_count=len(leaves))
        self._store(domain, offset, value, leaves)

    def _store(self, domain: Domain, offset: int, value: object, leaves: Leaves) -> None:
        """Write converted leaves to the source, and register their clashes as model errors."""
        # The literal 0 would pass for none in an optional 1..3. Demand that it lies in 1..3, which refuses the model.
        if isinstance(domain, Option) and isinstance(value, int) and looks_like_none(value, domain):
            self._source.rely_on(lift(value, domain), domain.inner, "the assigned value")
        for leaf, (expr, clashes) in enumerate(leaves):
            self._source.store(self._base + offset + leaf, expr)
            for clash in clashes:
                if clash.code >= leaves_of(domain)[leaf].domain.low:
                    # The wrong value is in range, so the range check after the step would not notice it.
                    self._source.forbid(self._base + offset + leaf, clash)
                elif expr.sort == INT:
                    # The range check notices this number, unless the step uses it and then overwrites it. `LEAVES`
                    # reports just that case. A name, such as a replica's, needs no such report: its none has the same
                    # code in every domain, so it cannot be mistaken for a real value.
                    self._source.forbid(self._base + offset + leaf, replace(clash, _effect=Effect.LEAVES))


# These write the three slots directly. A record's `__setattr__` would assign to the model's state, and
# `object.__setattr__` is slow.
_set_base, _set_domain, _set_source = (vars(Composite)[name].__set__ for name in Composite.__slots__)


class ChoiceOfContainers(Computed):
    """The leaves of `where(test, then, otherwise)` on containers.

    It remembers each container of the state that it may be, with the condition and the leaves that the container had.
    """

    def __init__(self, value: Composite, test: Expr, then: object, otherwise: object) -> None:
        super().__init__(load(value), stray_members(value))
        self.origins = [
            (ex.conjunction((is_taken, condition)), origin, load(origin))
            for is_taken, branch in ((test, then), (ex.negate(test), otherwise))
            for condition, origin in _list_origins(branch)
        ]


def _detach_references(source: Source, targets: dict[int, Expr], new_value: object, leaf_count: int) -> None:
    """Make the references to the container at `targets` keep its old value, before `new_value` overwrites it.

    The new value may be that very container, as in `me = nodes[n]; nodes[n] = where(c, fresh, me)`. Then other
    references are detached only where c holds, and `me` itself goes on referring to `nodes[n]`.
    """
    replaced_where = dict(targets)
    still_attached = []
    for condition, origin in _list_origins(new_value):
        addresses = _find_addresses(origin)
        # Exclude the states in which the new value is this container, and it already lies at the target.
        for cell in addresses.keys() & targets.keys():
            is_same_cell = ex.TRUE if addresses[cell] is targets[cell] else addresses[cell]
            is_assigned_to_itself = ex.conjunction((condition, is_same_cell))
            replaced_where[cell] = ex.conjunction((replaced_where[cell], ex.negate(is_assigned_to_itself)))
        # The container is one branch of a choice and always lies at the target, like `me` above.
        if addresses == targets and origin is not new_value:
            still_attached.append(origin)
    # `_release` detaches every existing reference, and `_follow` attaches one again.
    source._release(replaced_where, leaf_count)
    for origin in still_attached:
        origin._source._follow()


def _list_origins(value: object) -> list[tuple[Expr, Composite]]:
    """List the containers of the state that a value may be, each with its condition."""
    if not isinstance(value, Composite):
        return []
    if type(value._source) is not ChoiceOfContainers:
        if isinstance(value._source, Computed):
            return []
        return [(ex.TRUE, value)]
    # The choice no longer stands for a container that has changed since, and neither does a part of the choice.
    return [
        (condition, origin)
        for condition, origin, leaves in value._source.origins
        if shape_of(origin._domain) == shape_of(value._domain) and load(origin) == leaves
    ]


def _find_addresses(value: object) -> dict[int, Expr]:
    """Map each cell of the state at which the value may begin to the condition under which it does."""
    return value._source._addresses(value._base) if isinstance(value, Composite) else {}


def stray_members(value: object) -> dict[int, Expr]:
    """Map each member of a computed set that is outside its domain, such as none, to the condition that it is there."""
    return value._source._strays if isinstance(value, Composite) and hasattr(value._source, "_strays") else {}


def load(value: Composite) -> tuple[Expr, ...]:
    """Every leaf of a composite value."""
    return tuple(map(value._source.load, range(value._base, value._base + width(value._domain))))


def lift_composite(value: object, domain: Domain, condition: Expr = ex.TRUE) -> tuple[Expr, ...]:
    """Convert a value that is used where `condition` holds, but is not assigned, to the leaves of a domain.

    There is no cell to report a clash for. So a clash that interval analysis cannot rule out is refused, or for a set
    becomes an error of the whole step.
    """
    leaves = converted(value, domain)
    for (_, clashes), leaf in zip(leaves, leaves_of(domain), strict=True):
        for clash in clashes:
            if not clash.under(condition).is_possible(known_so_far()):
                continue
            if clash.what == STRAY:
                draft_of("a set").forbid(NO_CELL, replace(clash.under(condition), _effect=Effect.STOPS))
            else:
                problem = f"none and {clash.code} cannot be told apart in this value of {leaf.domain}"
                raise ModelError(problem, where=here(), instead="Rule that out first, or use one domain for both")
    return tuple(expr for expr, _ in leaves)


def converted(value: object, domain: Domain) -> Leaves:
    """Convert a symbolic value, a `record(...)`, a Python set or a list to the leaves of `domain` and their clashes."""
    if isinstance(domain, Scalar):
        return [(lift(value, domain), clashes_of(value, domain))]
    if isinstance(value, Composite) and value._domain == domain and stray_members(value):
        # The error occurs wherever a stray's flag holds, and is attached to the set's first leaf.
        clashes = [Clash(ex.TRUE, code=1, what=STRAY, condition=flag) for flag in stray_members(value).values()]
        first_flag, *other_flags = load(value)
        return [(first_flag, clashes), *((flag, []) for flag in other_flags)]
    if isinstance(value, Composite):
        return (
            [(expr, []) for expr in load(value)]
            if value._domain == domain
            else list(_convert_between_domains(value, domain))
        )
    match domain:
        case Record(fields=fields) if isinstance(value, Mapping):
            return _lift_record(value, fields)
        case Set(element) if isinstance(value, set | frozenset):
            return [(flag, []) for flag in _lift_set(value, element)]
        case Sequence(capacity=capacity) if isinstance(value, list | tuple) and len(value) <= capacity:
            return _lift_list(value, domain)
        case _:
            instead = _ADVICE_BY_DOMAIN[type(domain)]
            raise ModelError(f"{value!r} is not a value of {describe(domain)}", where=here(), instead=instead)


_ADVICE_BY_DOMAIN: dict[type[Domain], str] = {
    Record: "Write record(name=value, ...)",
    Map: "Assign to its entries one by one. The explicit dialect also has m.mapped(lambda key, value: ...)",
    Set: "Write empty_set(domain), full_set(domain) or another set, with including(x) and without(x)",
    Sequence: "Write a list or another sequence, or change this one with append(...) and truncate(...)",
}


def _convert_between_domains(value: Composite, domain: Domain) -> Iterator[tuple[Expr, list[Clash]]]:
    """Convert a value to another domain of the same shape.

    Unused slots of a sequence hold the lowest value of their domain, which may differ between the two domains.
    """
    if shape_of(value._domain) != shape_of(domain):
        message = f"{describe(value._domain)} cannot be compared with or assigned to {describe(domain)}"
        if isinstance(domain, Set):
            message += ". In plain Python, filter the right domain: {x for x in Domain if condition}"
        raise ModelError(message, where=here())
    exprs = load(value)
    shapes = leaves_of(value._domain), leaves_of(domain), slots_of(value._domain), slots_of(domain)
    for expr, old_leaf, new_leaf, old_slot, new_slot in zip(exprs, *shapes, strict=True):
        # Check that None keeps its meaning in the new type, and list the states in which it would pass for a number.
        want_same_none(old_leaf.domain, new_leaf.domain)
        clashes = clashes_of(wrap(expr, old_leaf.domain), new_leaf.domain)
        # For a leaf in a sequence, a slot is (leaf of the length, index, domain as declared). Otherwise it is None.
        if old_slot and new_slot:
            _, _, old_element_domain = old_slot
            length_leaf, index, element_domain = new_slot
            is_used = ex.less(ex.constant(index), exprs[length_leaf])
            if old_element_domain != element_domain:
                clashes += _list_none_clashes(expr, element_domain)
            # Only a slot that is in use can be wrong. An unused slot gets the new type's filler.
            clashes = [clash.under(is_used) for clash in clashes]
            expr = (
                expr
                if old_leaf.domain.low == new_leaf.domain.low
                else ex.choose(is_used, expr, lowest(new_leaf.domain))
            )
        yield expr, clashes


def _list_none_clashes(expr: Expr, element_domain: Scalar) -> list[Clash]:
    """Forbid none (code -1) as an element of a sequence of scalarset members, where it marks the unused slots."""
    if isinstance(element_domain, Scalarset):
        return [Clash(expr, -1, "assigns none to")]
    return []


def _lift_list(items: list[Any] | tuple[Any, ...], domain: Sequence) -> Leaves:
    """Flatten a Python list: its length, its items, and the lowest value as a filler in the unused slots."""
    leaves: Leaves = [(ex.constant(len(items)), [])]
    for item in items:
        pairs = zip(converted(item, domain.element), leaves_of(domain.element), strict=True)
        leaves += [(expr, clashes + _list_none_clashes(expr, leaf.domain)) for (expr, clashes), leaf in pairs]
    return leaves + [(lowest(leaf.domain), []) for leaf in leaves_of(domain)[len(leaves) :]]


def _lift_record(value: Mapping[Any, object], fields: Mapping[str, Domain]) -> Leaves:
    for name in value:
        if name not in fields:
            raise ModelError(f"there is no field {name!r}", where=here(), instead=nearest(str(name), fields))
    missing = [name for name in fields if name not in value]
    if missing:
        raise ModelError(f"the record lacks {', '.join(missing)}", where=here(), instead="Give every field a value")
    return [leaf for name, part in fields.items() for leaf in converted(value[name], part)]


def _lift_set(value: set[Any] | frozenset[Any], element: Scalar) -> tuple[Expr, ...]:
    """Flatten a Python set into one Boolean for each possible member."""
    members = {lift_key(item, element).value for item in value}  # a Python set holds constants only
    for code in members.difference(element.codes()):
        raise ModelError(f"{shown_outside(element, code)} is never in a set of {element}", where=here())
    return tuple(ex.truth(code in members) for code in element.codes())


@strict
def record(**fields: object) -> Mapping[str, object]:
    """A record to assign, append or compare: `log.append(record(id=next_id, epoch=epoch))`."""
    return fields
