"""Lets a model use sets, as in `isr.has(leader)` or `isr.add(follower)`, without knowing what they contain.

During staging, a set is one Boolean formula, or flag, for each value that its type (`_domain`) allows. With the
replicas A and B, `isr.has(leader)` becomes "leader is A and A's flag is set, or leader is B and B's flag is set". Each
value has an integer code, and an `index` is a formula for an item's code, which lies between `index.low` and
`index.high`.

`add`, `remove` and `clear` overwrite the flags of a state variable. `including`, `without`, `union` and the like build
a temporary set. Questions return a `Truth`, which wraps a formula with its structure and source line for reports.

A temporary set may hold a value that its type does not allow, called a stray: `isr.including(leader)` contains none in
the states without a leader. Strays get extra flags, and are an error only if the set is assigned to the state.
"""

from __future__ import annotations

import inspect
import itertools
from collections.abc import Callable, Iterator

from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Bool, Scalar, Set, shown_outside
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.formula import Binding, Formula, Shape
from tidegauge.model.language.scalars import Member, Number, Truth, as_truth, lift_key, member, number
from tidegauge.model.language.shapes import describe
from tidegauge.model.language.staging.draft import Reliance, draft_of, or_symbolic, read_nothing
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.unsupported import lacks
from tidegauge.model.language.values.composites import Composite, Value, lift_composite, load, stray_members
from tidegauge.model.language.values.methods import strict
from tidegauge.model.language.values.set_overflow import Stray, stray, strays_of
from tidegauge.model.language.values.sources import Computed

MOST_SUBSETS = 4_096


class SetValue(Composite):
    """A subset. `has` asks, `add` and `remove` change the state, `including` and `without` compute another set."""

    # The flags are stored in `_source`, from the position `_base` on. The source is the state, whose flags `_assign`
    # overwrites, or a read-only `Computed`.

    __slots__ = ("_is_updated",)  # set on what `|=` gives, which Python then assigns to where it came from
    _domain: Set

    __add__ = lacks("+ of sets", "Write a | b")

    def members(self) -> Iterator[Value]:
        """Everything that could be a member."""
        return map(self._member, (*self._domain.element.codes(), *stray_members(self)))

    def __iter__(self) -> Iterator[Value]:
        raise ModelError(
            "a symbolic set cannot be iterated",
            where=here(),
            instead="Write all_of(implies(s.has(x), ...) for x in s.members()), or s.all(lambda x: ...)",
        )

    def __contains__(self, item: object) -> bool:
        raise ModelError("`in` would need the set's value while staging", where=here(), instead="Write s.has(x)")

    def __len__(self) -> int:
        raise ModelError("len() would need the set's value while staging", where=here(), instead="Write s.size")

    def has(self, item: object) -> Truth:
        """Whether `item` is a member. An item that may be outside the domain, or none, is not a member in those states;
        one that is always outside is an error."""
        element = self._domain.element
        # `lift_key` gives the expression for the item's code.
        index = lift_key(item, element)
        if _is_never_in(index, element) and not stray_members(self) and not isinstance(item, Stray):
            # The item can never be a member, which looks like a mistake. But `(x != none) & s.has(x)` evaluates both
            # sides even if x is none. So return a dummy value, and refuse the model only if something depends on it.
            obligation = Reliance(index, element, "the argument of has()", here(), "Pass a value of the set's domain")
            return Truth(Formula(Shape.ATOM, read_nothing(obligation, Bool()), place=here()))
        matches = (ex.conjunction((self._has_code(index, code), flag)) for code, flag in self._flags())
        # For a known item, such as replica A, the answer is simply that item's flag.
        if index.is_constant and type(item) is Member:  # as in most calls
            matches = (flag for code, flag in self._flags() if code == index.value)
        return Truth(Formula(Shape.ATOM, ex.disjunction(matches), place=here()))

    def including(self, item: object) -> SetValue:
        """The set with one more member. That may be outside the domain, as long as the set is not assigned."""
        index = self._element_of(item)
        # Start from the updated flags of the domain and the old strays, since the loop below decides on all strays.
        flags = dict(self._including(index)._flags()) | stray_members(self)
        # Add a flag for each value outside the domain that the item may have.
        for code, flag in strays_of(index, self._domain.element).items():
            flags[code] = ex.disjunction((flags.get(code, ex.FALSE), flag))
        return _make_set(self._domain, flags)

    def _including(self, index: Expr) -> SetValue:
        """Set the item's flag if it has one. Unlike `including`, this never adds a stray."""
        return self._map_flags(lambda code, flag: ex.disjunction((flag, self._has_code(index, code))))

    def without(self, item: object) -> SetValue:
        index = self._element_of(item)
        return self._map_flags(lambda code, flag: ex.conjunction((flag, ex.negate(self._has_code(index, code)))))

    def union(self, other: object) -> SetValue:
        """Everything in this set or the other."""
        return combine_sets(self._domain, self, other, lambda a, b: ex.disjunction((a, b)))

    def minus(self, other: object) -> SetValue:
        """Everything in this set but not in the other."""
        return combine_sets(self._domain, self, other, lambda a, b: ex.conjunction((a, ex.negate(b))))

    def intersection(self, other: object) -> SetValue:
        return combine_sets(self._domain, self, other, lambda a, b: ex.conjunction((a, b)))

    def filter(self, holds: Callable[[Value], Truth | bool]) -> SetValue:
        """The members that satisfy `holds`."""
        return self._map_flags(lambda code, flag: ex.conjunction((flag, as_truth(holds(self._member(code))).expr)))

    __or__ = __ror__ = union
    __and__ = __rand__ = intersection
    __sub__ = minus

    def __ior__(self, other: object) -> SetValue:  # type: ignore[misc]  # mypy misreads the aliases above
        return self._become(self | other)

    def __iand__(self, other: object) -> SetValue:  # type: ignore[misc]  # mypy misreads the aliases above
        return self._become(self & other)

    def __isub__(self, other: object) -> SetValue:  # type: ignore[misc]  # mypy misreads the aliases above
        return self._become(self - other)

    def _become(self, result: SetValue) -> SetValue:
        """Finish `|=`, `&=` or `-=`. A set in the state changes in place, and a temporary set is like a frozenset."""
        is_in_state = bool(self._source._addresses(self._base))
        if not is_in_state:
            return result
        draft = draft_of("a set")
        explicitly_assigned = draft.assigned.keys() - draft.augmented_cells
        self._assign(self._domain, 0, result)
        self._is_updated = True
        draft.augmented_cells = draft.assigned.keys() - explicitly_assigned
        return self

    def __le__(self, other: object) -> Truth:
        return self.minus(other).is_empty

    def __ge__(self, other: object) -> Truth:
        return self.union(other) <= self

    def __lt__(self, other: object) -> Truth:
        return (self <= other) & (self != other)

    def __gt__(self, other: object) -> Truth:
        return (self >= other) & (self != other)

    def just(self, item: object) -> SetValue:
        """The set whose one and only member is `item`."""
        return empty_set(self._domain.element).including(item)

    def add(self, item: object) -> None:
        element = self._domain.element
        # The state has no flag for a stray. `rely_on` asks for a later check that the item's possible values all fit.
        self._source.rely_on(lift_key(item, element), element, "the added member")
        self._assign(self._domain, 0, self._including(self._element_of(item)))

    def remove(self, item: object) -> None:
        self._assign(self._domain, 0, self.without(item))

    def clear(self) -> None:
        self._assign(self._domain, 0, self.minus(self))

    @property
    def size(self) -> Number:
        total = ex.constant(0)
        for _, flag in self._flags():
            total = ex.add(total, ex.choose(flag, ex.constant(1), ex.constant(0)))
        return number(total)

    @property
    def is_empty(self) -> Truth:
        flags = (flag for _, flag in self._flags())
        return Truth(Formula(Shape.ATOM, ex.negate(ex.disjunction(flags)), place=here()))

    def is_just(self, item: object) -> Truth:
        """Whether `item` is the one and only member."""
        if stray_members(self):
            return self == self.just(item)
        index = self._element_of(item)
        is_equal = self == empty_set(self._domain.element)._including(index)
        # `_including` drops an item outside the domain, which would make the empty set pass.
        return is_equal if self._domain.element.covers(index.low, index.high) else is_equal & ~self.is_empty

    def all(self, holds: Callable[[Value], Truth | bool]) -> Truth:
        """Whether every member satisfies `holds`."""
        return self._quantify(Shape.ALL, holds)

    def any(self, holds: Callable[[Value], Truth | bool]) -> Truth:
        """Whether some member satisfies `holds`."""
        return self._quantify(Shape.ANY, holds)

    def _quantify(self, shape: Shape, holds: Callable[[Value], Truth | bool]) -> Truth:
        """Build `all` or `any` with a labelled part for each member, so that a report can name the member at fault."""
        variable_name = next(iter(inspect.signature(holds).parameters), "")
        parts = []
        # Each part is "x is a member implies holds(x)" for `all`, and "x is a member and holds(x)" for `any`.
        for code, flag in self._flags():
            body = as_truth(holds(self._member(code)))
            guard = ex.negate(flag) if shape is Shape.ALL else flag
            combine = ex.disjunction if shape is Shape.ALL else ex.conjunction
            bindings = (Binding(variable_name, repr(self._member(code))),)
            subformulas = (Formula(Shape.ATOM, flag, place=here()), body.formula)
            part_shape = Shape.IMPLIES if shape is Shape.ALL else Shape.ALL
            parts.append(Formula(part_shape, combine((guard, body.expr)), subformulas, bindings, here()))
        junction = ex.conjunction if shape is Shape.ALL else ex.disjunction
        return Truth(Formula(shape, junction(part.expr for part in parts), tuple(parts), place=here()))

    def _element_of(self, item: object) -> Expr:
        """Convert an item to an expression, and refuse an item that can never be in the domain."""
        index = lift_key(item, self._domain.element)
        element = self._domain.element
        if _is_never_in(index, element) and not isinstance(item, Stray):
            raise ModelError(f"{shown_outside(element, index.low)} is never in {describe(self._domain)}", where=here())
        return index

    def _flags(self) -> Iterator[tuple[int, Expr]]:
        for position, code in enumerate(self._domain.element.codes()):
            yield code, self._source.load(self._base + position)
        yield from stray_members(self).items()

    def _member(self, code: int) -> Value:
        element = self._domain.element
        return member(element, code) if code in element.codes() else stray(element, code)

    def _has_code(self, index: Expr, code: int) -> Expr:
        return ex.equal(index, ex.constant(code, index.sort))

    def _map_flags(self, flag_of: Callable[[int, Expr], Expr]) -> SetValue:
        flags = list(self._flags())  # all are read before `flag_of` runs
        return _make_set(self._domain, {code: flag_of(code, flag) for code, flag in flags})


def _make_set(domain: Set, flags: dict[int, Expr]) -> SetValue:
    """Build a set from flags by code. The flags of codes outside the domain become its strays."""
    domain_flags = tuple(flags.pop(code) for code in domain.element.codes())
    return SetValue(domain, Computed(domain_flags, flags), 0)


def combine_sets(domain: Set, left_set: object, right_set: object, combine: Callable[[Expr, Expr], Expr]) -> SetValue:
    """Combine two sets flag by flag, including their strays."""
    sides = []
    for operand in (left_set, right_set):
        # Get the operand's flags, converting it first unless it is a set of this very type.
        flags = (
            load(operand)
            if isinstance(operand, SetValue) and operand._domain == domain
            else lift_composite(operand, domain)
        )
        sides.append(dict(zip(domain.element.codes(), flags, strict=True)) | stray_members(operand))
    left_flags, right_flags = sides
    return _make_set(
        domain,
        {
            code: combine(left_flags.get(code, ex.FALSE), right_flags.get(code, ex.FALSE))
            for code in left_flags | right_flags
        },
    )


def _is_never_in(value: Expr, domain: Scalar) -> bool:
    return value.high < domain.low or domain.high < value.low


# `@strict` catches a forgotten call, and `@or_symbolic` switches to another implementation for unknown bounds.
@strict
@or_symbolic
def empty_set(element: Scalar) -> SetValue:
    """Return the empty set over the scalar domain `element`."""
    return SetValue(Set(element), Computed((ex.FALSE,) * element.size), 0)


@strict
@or_symbolic
def full_set(element: Scalar) -> SetValue:
    """Return the set of all values of the scalar domain `element`."""
    return SetValue(Set(element), Computed((ex.TRUE,) * element.size), 0)


@strict
@or_symbolic
def subsets(element: Scalar) -> list[SetValue]:
    """Every subset of a domain, to quantify over."""
    if Set(element).element.size >= MOST_SUBSETS.bit_length():
        problem = f"{element} has more than {MOST_SUBSETS:,} subsets"
        raise ModelError(problem, where=here(), instead="Count instead: 2 * votes.size > nodes")
    choices = itertools.product((ex.FALSE, ex.TRUE), repeat=element.size)
    return [SetValue(Set(element), Computed(flags), 0) for flags in choices]
