"""Domains: the finite types with which a model declares its variables and the parameters of its actions.

A scalar domain encodes its values as the integers `low..high`, called codes, which are all that the checker sees. False
and true are 0 and 1, named members are 0, 1, …, and the `none` of an option is one below the lowest value. A composite
domain (a record, map, set or sequence) is a tree whose leaves are scalars. `leaves` lists them, and a state stores one
cell for each leaf.

    >>> Option(Scalarset("Replica", 3)).size
    4
    >>> [str(leaf.path) for leaf in leaves(Map(Scalarset("Replica", 2), Record(up=Bool())))]
    ['[A].up', '[B].up']

A proof for all sizes declares the same domains with unknown bounds, as in `Range(0, log_size - 1)`. A limit, count or
capacity that is typed `int` is then a symbolic number. It supports arithmetic, but raises an error where Python needs
its value, as `hash` does. That is why `Range`, `Scalarset` and `Option` define their own hashes.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cache, cached_property
from itertools import accumulate
from typing import Any, ClassVar, TypeAlias

from tidegauge.model.errors import ModelError

Json: TypeAlias = "bool | int | str | list[Json] | dict[str, Json] | None"

BOOL = "bool"
INT = "int"


class Scalar:
    """A finite range of integer codes. Subclasses say what the codes mean."""

    __slots__ = ()

    low: int
    high: int
    # These turn codes into the objects that a model computes with. Their modules import this one, and so set them.
    _member: ClassVar[Callable[..., Any]]  # `scalars.member`
    _members: ClassVar[Callable[..., Iterator[Any]]]  # `internal.draft._iterate_members`

    def __iter__(self) -> Iterator[Any]:
        """Its members, as symbolic constants: `all_of(state.up[node] for node in Node)`."""
        # With unknown bounds, that generator gets one variable that stands for every node, while `list(Node)` needs the
        # real members. `_members` tells the two apart by the code that the caller's frame is running.
        return self._members(sys._getframe(1))

    def __getitem__(self, value: Json) -> Any:
        """One member: `Role["leader"]`."""
        try:
            return self._member(self.code_of(value))
        except ValueError as error:
            raise ModelError(str(error)) from None

    def __or__(self, other: object) -> Option:
        return Option(self) if other is None else NotImplemented

    __ror__ = __or__

    @property
    def sort(self) -> str:
        """What the values may be compared with: `bool`, `int`, or the name of an enumeration or scalarset."""
        raise NotImplementedError

    @property
    def without_none(self) -> Scalar:
        """The inner domain of an option, and otherwise the domain itself."""
        return self

    @property
    def _has_unknown_size(self) -> bool:
        """Whether this is a scalarset of unknown size, as the replicas are in a proof for every cluster."""
        return False

    @property
    def size(self) -> int:
        return self.high - self.low + 1

    @property
    def bits(self) -> int:
        """Bits that a packed value takes; a domain of one member takes none."""
        return (self.size - 1).bit_length()

    def codes(self) -> range:
        return range(self.low, self.high + 1)

    def covers(self, low: int, high: int) -> bool:
        """Return whether every integer of `low..high` is a code of this domain. That is true of an empty range."""
        return low > high or (self.low <= low and high <= self.high)

    def show(self, code: int) -> str:
        """Return the value's text in traces and reports."""
        return str(code)

    def to_json(self, code: int) -> Json:
        return code

    def code_of(self, value: Json) -> int:
        """The inverse of `to_json`; raises `ValueError` for what is no member."""
        if isinstance(value, bool) or not isinstance(value, int) or not self.low <= value <= self.high:
            raise ValueError(f"{value!r} is not in {self}")
        return value

    def __str__(self) -> str:
        return f"{self.low}..{self.high}"


def shown_outside(domain: Scalar, code: int) -> str:
    """Return the text of a code outside the domain. Where members have names, such a code can only be none."""
    return str(code) if domain.sort == INT else "none"


def _require_nonempty(domain: Scalar) -> None:
    if domain.size < 1:
        raise ModelError(f"the domain {domain} is empty", instead="A range needs low <= high, other domains a member")


def _require_unreserved_name(name: str) -> None:
    if name in (BOOL, INT):
        raise ModelError(f"a domain cannot be named {name!r}", instead="Name it after what its members are")


@dataclass(frozen=True, slots=True)
class Bool(Scalar):
    """The domain of a flag, which starts as false."""

    low: int = field(default=0, init=False)
    high: int = field(default=1, init=False)

    sort = BOOL

    def show(self, code: int) -> str:
        return "yes" if code else "no"

    def to_json(self, code: int) -> Json:
        return bool(code)

    def code_of(self, value: Json) -> int:
        if not isinstance(value, bool):
            raise ValueError(f"{value!r} is not true or false")
        return int(value)

    def __str__(self) -> str:
        return "boolean"


@dataclass(frozen=True, slots=True)
class Range(Scalar):
    """The integers `low..high`. `label` is how traces name a value: `Range(0, 2, label="m{}")` shows m0, m1, m2."""

    low: int
    high: int
    label: str = field(default="{}", compare=False)
    sort = INT

    def __post_init__(self) -> None:
        _require_nonempty(self)
        if "{}" not in self.label:
            raise ModelError(f"the label {self.label!r} is the same for every value", instead="Write {} for the number")

    def show(self, code: int) -> str:
        return self.label.format(code)

    def __hash__(self) -> int:
        # `Annotated[int, Range(…)]` hashes the range, so with an unknown limit fall back on identity.
        return hash((self.low, self.high)) if type(self.low) is type(self.high) is int else id(self)


class _Named(Scalar):
    """The base of enumerations and scalarsets, whose members have names and the codes 0, 1, …"""

    __slots__ = ()

    name: str

    @property
    def members(self) -> tuple[str, ...]:
        raise NotImplementedError

    @property
    def sort(self) -> str:
        return self.name

    def show(self, code: int) -> str:
        return self.members[code]

    def to_json(self, code: int) -> Json:
        return self.members[code]

    def code_of(self, value: Json) -> int:
        if value not in self.members:
            raise ValueError(f"{value!r} is not one of {', '.join(self.members)}")
        return self.members.index(str(value))

    def __str__(self) -> str:
        return f"{self.name}({', '.join(self.members)})"


@dataclass(frozen=True, slots=True)
class Enum(_Named):
    """Named alternatives, each with a meaning of its own: `Enum("Phase", ("idle", "preparing"))`."""

    name: str
    members: tuple[str, ...]
    low: int = field(default=0, init=False)
    high: int = field(default=0, init=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "members", tuple(self.members))
        object.__setattr__(self, "high", len(self.members) - 1)
        _require_unreserved_name(self.name)
        _require_nonempty(self)
        if len(set(self.members)) < len(self.members):
            raise ModelError(f"{self} names a member twice", instead="Give every member a name of its own")


@dataclass(frozen=True, slots=True)
class Scalarset(_Named):
    """Interchangeable individuals, such as replicas: `Scalarset("Replica", 3)` has the members A, B and C.

    Being a scalarset justifies no reduction by itself: the prover decides which permutations are symmetries.
    """

    name: str
    count: int
    low: int = field(default=0, init=False)
    high: int = field(default=0, init=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "high", self.count - 1)
        _require_unreserved_name(self.name)
        _require_nonempty(self)

    @property
    def members(self) -> tuple[str, ...]:
        return tuple(map(individual_name, range(self.count)))

    @property
    def _has_unknown_size(self) -> bool:
        # The count is then a symbolic number, whose attribute `_crowd` holds a hashable term for it.
        return hasattr(self.count, "_crowd")

    def __hash__(self) -> int:
        # Only the number of replicas may be unknown. Any other unknown count raises its error here.
        return hash((self.name, getattr(self.count, "_crowd", self.count)))


@cache
def individual_name(index: int) -> str:
    """A, B, …, Z, A1, B1, …"""
    letter = chr(ord("A") + index % 26)
    return letter if index < 26 else f"{letter}{index // 26}"


@dataclass(frozen=True, slots=True)
class Option(Scalar):
    """A value of `inner`, or none. Among numbers none lies just below them: in `Option(Range(0, 3))` it compares, and
    computes, as -1."""

    inner: Scalar
    low: int = field(default=0, init=False)
    high: int = field(default=0, init=False)

    def __post_init__(self) -> None:
        _require_scalar(self.inner, "the value of an option", "For one value or none, write Sequence(domain, 1)")
        if isinstance(self.inner, Option | Bool):
            raise ModelError(f"an option of {self.inner} is ambiguous", instead="Use an Enum that names the cases")
        object.__setattr__(self, "low", self.inner.low - 1)
        object.__setattr__(self, "high", self.inner.high)

    @property
    def sort(self) -> str:
        return self.inner.sort

    @property
    def without_none(self) -> Scalar:
        return self.inner

    @property
    def _has_unknown_size(self) -> bool:
        return self.inner._has_unknown_size

    def __hash__(self) -> int:
        # For an unknown number of replicas, `high` is symbolic and cannot be hashed.
        return hash(self.inner if self._has_unknown_size else (self.inner, self.low, self.high))

    @property
    def none(self) -> int:
        return self.low

    def show(self, code: int) -> str:
        return "none" if code == self.none else self.inner.show(code)

    def to_json(self, code: int) -> Json:
        return None if code == self.none else self.inner.to_json(code)

    def code_of(self, value: Json) -> int:
        return self.none if value is None else self.inner.code_of(value)

    def __str__(self) -> str:
        return f"none or {self.inner}"


@dataclass(frozen=True, slots=True)
class Map:
    """A total function from a scalar domain to any domain."""

    key: Scalar
    value: Domain
    #: In plain Python, a key whose value is none is absent.
    _is_sparse: bool = field(default=False, compare=False, repr=False, kw_only=True)

    def __post_init__(self) -> None:
        _require_scalar(self.key, "the keys of a map", "For a pair of keys, write Map(A, Map(B, value))")


@dataclass(frozen=True, slots=True)
class Set:
    """The domain of sets of `element`, which must be a scalar domain such as a `Range`. A set starts empty."""

    element: Scalar

    def __post_init__(self) -> None:
        _require_scalar(self.element, "the elements of a set", "For a set of pairs or messages, write Map(A, Set(B))")


@dataclass(frozen=True)
class Sequence:
    """A list of at most `capacity` elements.

    The slots beyond its length hold their lowest value, so that equal sequences are equal states.
    """

    element: Domain
    capacity: int

    @cached_property
    def slot(self) -> Domain:
        """The domain of one slot, which may be unused."""
        return slot_domain(self.element)

    def __post_init__(self) -> None:
        if self.capacity < 0:
            raise ModelError(f"a sequence of capacity {self.capacity} is impossible", instead="Use 0 or more")


@dataclass(frozen=True, init=False, eq=False)
class Record:
    """Named parts: `Record(leader=Option(replicas), isr=Set(replicas))`. `form` is how a whole record is written where
    it stands inside a sequence; by default its fields are listed."""

    fields: Mapping[str, Domain]
    form: str
    _class_name = ""  # of the `Struct` that declares the record, which a generated driver uses too
    _is_actor = False  # whether that class is an `Actor`
    _width = cached_property(lambda self: sum(map(leaf_count, self.fields.values())))

    def __init__(self, /, **fields: Domain) -> None:
        for name in fields:
            if name.startswith("_"):
                raise ModelError(f"a field cannot be named {name!r}", instead="Begin its name with a letter")
        object.__setattr__(self, "fields", fields)
        object.__setattr__(self, "form", "")

    def written(self, form: str) -> Record:
        """Return the same domain with a format for its values in traces, such as `"{id}(e{epoch})"`."""
        record = Record(**self.fields)
        object.__setattr__(record, "form", form)
        return record

    def __eq__(self, other: object) -> bool:
        """The order of the fields counts, since it is the order of the cells; the form does not."""
        return self is other or (isinstance(other, Record) and [*self.fields.items()] == [*other.fields.items()])

    def __hash__(self) -> int:
        return self._hash

    @cached_property
    def _hash(self) -> int:
        """The hash, which is computed once because domains are the keys of many caches."""
        return hash(tuple(self.fields.items()))

    def __getstate__(self) -> dict[str, object]:
        """The state to pickle for another process, in which strings have different hashes."""
        return {"fields": self.fields, "form": self.form}

    @cached_property
    def places(self) -> Mapping[str, tuple[Domain, int]]:
        """The layout of the record: each field's domain, and the number of leaves before the field."""
        offsets = accumulate(map(leaf_count, self.fields.values()), initial=0)
        return {name: (domain, start) for (name, domain), start in zip(self.fields.items(), offsets, strict=False)}


Domain: TypeAlias = "Scalar | Map | Set | Sequence | Record"

_USE_A_DOMAIN = "Use Bool(), Range, Enum, Scalarset, Option, Map, Set, Sequence or Record"


def _require_scalar(domain: object, role: str, hint: str) -> None:
    if not isinstance(domain, Scalar):
        description = (
            f"a {type(domain).__name__}" if isinstance(domain, Map | Set | Sequence | Record) else repr(domain)
        )
        raise ModelError(f"{role} cannot be {description}", instead=f"Use Bool(), Range, Enum or Scalarset. {hint}")


@dataclass(frozen=True, slots=True)
class Field:
    """The part of a path that selects a field of a record."""

    name: str


@dataclass(frozen=True, slots=True)
class Key:
    """The part of a path that selects an entry of a map, or the membership of one element in a set."""

    domain: Scalar
    code: int


@dataclass(frozen=True, slots=True)
class Slot:
    """The part of a path that selects one slot of a sequence."""

    index: int


@dataclass(frozen=True, slots=True)
class Length:
    """The part of a path that selects the length of a sequence."""


Part: TypeAlias = "Field | Key | Slot | Length"


@dataclass(frozen=True)
class Path:
    """Where a leaf is: `replicas[A].log[0].epoch`."""

    parts: tuple[Part, ...] = ()

    def __add__(self, part: Part) -> Path:
        return Path((*self.parts, part))

    def __str__(self) -> str:
        return "".join(map(_show_part, self.parts)).removeprefix(".")

    @cached_property
    def names(self) -> tuple[str, ...]:
        """Its parts as readers see them: `replicas`, `A`, `log`, `0`, `epoch`."""
        return tuple(map(_name_part, self.parts))

    @cached_property
    def _variable(self) -> str:
        """The path without its keys and offsets, such as `replicas.log.epoch`."""
        return ".".join(part.name for part in self.parts if isinstance(part, Field))


def _show_part(part: Part) -> str:
    return f".{_name_part(part)}" if isinstance(part, Field | Length) else f"[{_name_part(part)}]"


def _name_part(part: Part) -> str:
    match part:
        case Field(name):
            return name
        case Key(domain, code):
            return domain.show(code)
        case Slot(index):
            return str(index)
        case Length():
            return "length"


@dataclass(frozen=True, slots=True)
class Leaf:
    """One scalar of a composite domain."""

    path: Path
    domain: Scalar


def leaves(domain: Domain, path: Path = Path()) -> Iterator[Leaf]:
    """The scalars that a value of `domain` consists of, in the order of declaration."""
    match domain:
        case Map(key, value):
            for code in key.codes():
                yield from leaves(value, path + Key(key, code))
        case Set(element):
            for code in element.codes():
                yield Leaf(path + Key(element, code), Bool())
        case Sequence(capacity=capacity, slot=slot):
            yield Leaf(path + Length(), Range(0, capacity))
            for index in range(capacity):
                yield from leaves(slot, path + Slot(index))
        case Record(fields=fields):
            for name, part in fields.items():
                yield from leaves(part, path + Field(name))
        case Scalar():
            yield Leaf(path, domain)
        case _:
            raise ModelError(
                f"{path or 'a part'} is declared as {domain!r}, which is not a domain", instead=_USE_A_DOMAIN
            )


def leaf_count(domain: Domain) -> int:
    """The number of leaves, without creating any: a typo may ask for a billion."""
    match domain:
        case Map(key, value):
            return key.size * leaf_count(value)
        case Set(element):
            return element.size
        case Sequence(element, capacity):
            return 1 + capacity * leaf_count(element)
        case Record(fields=fields):
            return sum(map(leaf_count, fields.values()))
        case _:
            return 1


def slot_domain(element: Domain) -> Domain:
    """Return the domain of one slot of a sequence, in which every scalarset becomes an option.

    An unused slot must hold none and not an individual, or permuting the individuals would change the slot.
    """
    match element:
        case Scalarset():
            return Option(element)
        case Map(key, value):
            return Map(key, slot_domain(value), _is_sparse=element._is_sparse)
        case Record(fields=fields):
            return Record(**{name: slot_domain(part) for name, part in fields.items()}).written(element.form)
        case _:
            return element
