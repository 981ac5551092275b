"""Reads a design's type annotations as domains.

A domain's `make_default` returns its lowest value, apart from the fields that have defaults. Its `convert` returns the
copy of a value that the state stores, and reports to the journal any part of that value which is outside the
domain.
"""

from __future__ import annotations

import typing
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import chain, islice
from numbers import Real
from types import NoneType, UnionType
from typing import Any, Literal, Union, get_args, get_origin

from tidegauge.model.runtime.journal import report_stray
from tidegauge.model.runtime.values import BoundedList, Name, SortedDict, SortedSet


class Scalar:
    """Booleans, numbers or names. A design may loop over this domain, as in `for replica in Replica`.

    The `numbers` come after the other values. They stay a `range`, since a field may have 64 bits.
    """

    def __init__(self, values: Iterable[Any] = (), numbers: range = range(0)) -> None:
        self._stored_values = {value: value for value in values}
        self._numbers = numbers

    @cached_property
    def values(self) -> tuple[Any, ...]:
        """All values, for a parameter of an action."""
        return tuple(self)

    @property
    def highest(self) -> Any:
        return next(reversed(self))

    def __iter__(self) -> Iterator[Any]:
        return chain(self._stored_values, self._numbers)

    def __reversed__(self) -> Iterator[Any]:
        return chain(reversed(self._numbers), reversed(self._stored_values))

    def __len__(self) -> int:
        return len(self._stored_values) + len(self._numbers)

    def __contains__(self, value: Any) -> bool:
        # A range would compare anything but an `int` with each of its numbers in turn.
        is_whole_number = isinstance(value, Real) and value % 1 == 0
        return value in self._stored_values or (is_whole_number and int(value) in self._numbers)

    def __or__(self, _none: None) -> Scalar:
        return Scalar((None, *self._stored_values), self._numbers)

    __ror__ = __or__

    def __repr__(self) -> str:
        values = list(islice(self, 9))
        if len(values) == 9:
            values[2:] = "…", self.highest
        return f"{{{', '.join(map(str, values))}}}"

    def make_default(self) -> Any:
        return next(iter(self))

    def convert(self, value: Any) -> Any:
        if value not in self:
            report_stray(f"{value!r} is outside the domain {self}")
            return value
        return self._stored_values[value] if value in self._stored_values else int(value)


class FixedName(Scalar):
    """The sender or receiver of all messages of a kind, as in `receiver: Literal["Controller"]`."""


def make_names(name: str, members: Iterable[str]) -> Scalar:
    order = tuple(members)
    return Scalar(map(type(name, (Name,), {"order": order}), order))


@dataclass(eq=False)
class Record:
    struct: Any
    fields: dict[str, Any]

    def make_default(self) -> Any:
        parts = {}
        for name, field in self.fields.items():
            # The class assigns a field either its default, as in `up: bool = True`, or its domain.
            assigned = vars(self.struct).get(name, field)
            parts[name] = field.make_default() if assigned is field else field.convert(assigned)
        return self.struct(**parts)

    def convert(self, value: Any) -> Any:
        parts = value if isinstance(value, dict) else vars(value)
        if parts.keys() != self.fields.keys():
            raise TypeError(f"{self.struct.__name__} needs exactly the fields {', '.join(self.fields)}")
        return self.struct(**{name: field.convert(parts[name]) for name, field in self.fields.items()})


@dataclass
class Set:
    member: Scalar

    @cached_property
    def values(self) -> list[frozenset[Any]]:
        """All subsets, for a parameter of an action."""
        subsets: list[frozenset[Any]] = [frozenset()]
        for member in self.member:
            subsets += [subset | {member} for subset in subsets]
        return subsets

    def make_default(self) -> SortedSet:
        return self.convert(())

    def convert(self, value: Any) -> SortedSet:
        return SortedSet(map(self.member.convert, value), self)


@dataclass(eq=False)
class List:
    element: Any
    capacity: int

    def make_default(self) -> BoundedList:
        return self.convert(())

    def convert(self, value: Any) -> BoundedList:
        elements = BoundedList([*map(self.element.convert, value)], self)
        elements.check_length()
        return elements


@dataclass
class Map:
    key: Scalar
    entry: Any
    is_full: bool

    def make_default(self) -> SortedDict:
        if not self.is_full:
            return SortedDict({}, self)
        return SortedDict({key: self.entry.make_default() for key in self.key}, self)

    def convert(self, value: Any) -> SortedDict:
        if self.is_full and len(value) < len(self.key):
            raise ValueError(f"a FullDict needs every key of {self.key}")
        return SortedDict({self.key.convert(key): self.entry.convert(value[key]) for key in value}, self)


def unwrap_alias(value: Any) -> Any:
    """Return the type that a statement such as `type Term = …` names, and any other value as it is."""
    is_alias = isinstance(value, getattr(typing, "TypeAliasType", ()))  # new in Python 3.12
    return unwrap_alias(value.__value__) if is_alias else value


def read_domain(annotation: Any) -> Any:
    """Return an annotation's domain. The substitutes of `Annotated` and `Individual` have already made theirs."""
    annotation = unwrap_alias(annotation)
    annotation = getattr(annotation, "__record__", annotation)
    if isinstance(annotation, Scalar | Record | List):
        return annotation
    if annotation is bool:
        return Scalar((False, True))
    origin = get_origin(annotation)
    match [argument for argument in get_args(annotation) if argument is not NoneType]:
        case [name] if origin is Literal:
            return FixedName([name])
        case [inner] if origin in (Union, UnionType):
            return read_domain(inner) | None
        case [member] if origin in (set, SortedSet):
            return Set(read_domain(member))
        case [key, entry] if origin in (dict, SortedDict):
            return Map(read_domain(key), read_domain(entry), is_full=origin is SortedDict)
    raise TypeError(f"{annotation} has no finite domain. Write a Struct, or a type such as Annotated[int, Range(0, 3)]")
