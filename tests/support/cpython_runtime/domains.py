"""Reads a machine's type annotations as domains, each of which gives a default value and encodes values.

`encode` returns nested dicts of integers, such as `{LENGTH: 1, 0: {"id": 2, "epoch": 0}}` for a log with one record.
It raises `ValueError` for a value outside the domain, which is a model error.
"""

from dataclasses import dataclass
from functools import lru_cache
from itertools import product
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin

from cpython_runtime.values import BoundedList, IndividualType, Messages, MessageSet, SortedDict

LENGTH = "#"


class Scalar:
    """Booleans, numbers or names. Their codes count up from `first_code`."""

    def __init__(self, values, first_code=0):
        self.values = tuple(values)
        self.first_code = first_code
        self.codes = {value: code for code, value in enumerate(self.values, first_code)}

    def add_none(self):
        return Scalar((None, *self.values), self.first_code - 1)

    def make_default(self):
        return self.values[0]

    def encode(self, value):
        if value not in self.codes:
            raise ValueError(f"{value!r} is outside its domain")
        return self.codes[value]


@dataclass
class Record:
    struct: type
    fields: dict

    def make_default(self):
        return self.struct(**{name: field.make_default() for name, field in self.fields.items()})

    def encode(self, value):
        return {name: field.encode(getattr(value, name)) for name, field in self.fields.items()}


@dataclass
class Set:
    member: Scalar

    def make_default(self):
        return set()

    def list_subsets(self):
        """Return the domain of a parameter that is a set. A subset's code has one bit for each member."""
        subsets = [frozenset()]
        for member in self.member.values:
            subsets += [subset | {member} for subset in subsets]
        return Scalar(subsets)

    def encode(self, value):
        flags = dict.fromkeys(self.member.codes.values(), False)
        for member in value:
            flags[self.member.encode(member)] = True
        return {LENGTH: len(value), **flags}


@dataclass
class List:
    element: Any
    capacity: int

    def make_default(self):
        return BoundedList((), self.capacity)

    def encode(self, value):
        if len(value) > self.capacity:
            raise ValueError("a list is longer than its capacity")
        return {LENGTH: len(value), **dict(enumerate(map(self.element.encode, value)))}


@dataclass
class Map:
    """A dict that has every key."""

    key: Scalar
    entry: Any

    def make_default(self):
        return SortedDict((key, self.entry.make_default()) for key in self.key.values)

    def encode(self, value):
        return {self.key.encode(key): self.entry.encode(entry) for key, entry in value.items()}


class SparseMap(Map):
    """A dict that may lack keys. A missing entry has the code of None."""

    def make_default(self):
        return SortedDict()

    def encode(self, value):
        return dict.fromkeys(self.key.codes.values(), self.entry.first_code - 1) | super().encode(value)


class MessageKind:
    """Messages with `per_pair`. Each pair is encoded as `capacity` slots, and a slot holds one copy or none."""

    def __init__(self, message, capacity):
        self.message = message
        self.capacity = capacity
        self.sender = message.fields["sender"]
        self.receiver = message.fields["receiver"]

    def make_default(self):
        pairs = product(self.sender.values, self.receiver.values)
        return MessageSet((pair, BoundedList((), self.capacity)) for pair in pairs)

    def encode(self, value):
        table = {code: {} for code in self.sender.codes.values()}
        for (sender, receiver), messages in value.items():
            slots = {position: {"copies": 0} for position in range(self.capacity)}
            for position, message in enumerate(messages):
                slot = {"copies": 1, **self.message.encode(message)}
                del slot["sender"], slot["receiver"]
                slots[position] = slot
            table[self.sender.encode(sender)][self.receiver.encode(receiver)] = slots
        return table


@lru_cache(maxsize=256)
def read_domain(annotation):
    origin = get_origin(annotation)
    arguments = get_args(annotation)
    if annotation is bool:
        return Scalar((False, True))
    if isinstance(annotation, IndividualType):
        return Scalar(annotation)
    if origin is Literal:
        return Scalar(arguments)
    if origin is Annotated:
        return _read_annotated(*arguments[:2])
    if origin in (Union, UnionType):
        (inner,) = set(arguments) - {NoneType}
        return read_domain(inner).add_none()
    if origin is not None:
        container = {set: Set, dict: SparseMap, SortedDict: Map}[origin]
        return container(*map(read_domain, arguments))
    return Record(annotation, {name: _read_field(annotation, name) for name in annotation.__annotations__})


def _read_annotated(base, scalar):
    if get_origin(base) is BoundedList:
        (element,) = get_args(base)
        return List(read_domain(element), capacity=scalar.values[-1])
    return scalar


def _read_field(struct, name):
    annotation = struct.__annotations__[name]
    if issubclass(struct, Messages):
        (message,) = get_args(annotation)
        return MessageKind(read_domain(message), struct.capacity)
    return read_domain(annotation)
