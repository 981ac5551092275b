"""Static types that let mypy check code that reads and assigns a model's symbolic state.

The state's attributes are resolved at run time, so a type checker knows nothing of them. `model/kafka/state.py`
therefore describes them with classes like this one:

    class Replica(RecordValue):
        epoch: Field[Number, Number | int]      # reads as a symbolic number, and may be assigned a plain one

These types serve only as annotations. At run time, the protocol's declared variables determine what the state has.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, Protocol, TypeVar

Read = TypeVar("Read", covariant=True)
Assigned = TypeVar("Assigned", contravariant=True)
Key = TypeVar("Key", covariant=True)
Entry = TypeVar("Entry", covariant=True)


class Field(Protocol[Read, Assigned]):
    """A field of a record that reads as the type `Read`, and accepts the wider type `Assigned`."""

    def __get__(self, record: object, kind: object = None) -> Read: ...

    def __set__(self, record: object, value: Assigned) -> None: ...


class Table(Protocol[Key, Entry]):
    """A symbolic map with known types of keys and entries."""

    def __iter__(self) -> Iterator[Key]: ...

    def __getitem__(self, key: object) -> Entry: ...

    def get(self, key: object, default: object) -> Entry: ...

    def __setitem__(self, key: object, entry: object) -> None: ...

    def mapped(self, entry: Callable[[Key, Entry], object]) -> Any: ...
