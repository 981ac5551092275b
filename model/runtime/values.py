"""The values of a state, which behave as docs/language.md says: they store copies, and iterate in ascending order.

The containers build on `collections.abc`, so that every method that changes one ends in `journal.write`.
"""

from __future__ import annotations

from collections.abc import (
    ItemsView,
    Iterable,
    Iterator,
    KeysView,
    MutableMapping,
    MutableSequence,
    MutableSet,
    ValuesView,
)
from types import SimpleNamespace
from typing import Any, ClassVar

from tidegauge.model.runtime.journal import ABSENT, report_stray, write


def _sort_scalars(values: Iterable[Any]) -> list[Any]:
    return sorted(values, key=lambda value: (value is not None, value))


class Name(str):
    """An individual or a member of an `Enum`. It equals its text, but sorts in the order of its declaration."""

    order: ClassVar[tuple[str, ...]]

    def __lt__(self, other: str) -> bool:
        return self.order.index(self) < self.order.index(other)

    def __gt__(self, other: str) -> bool:
        return self.order.index(self) > self.order.index(other)

    def __le__(self, other: str) -> bool:
        return not self > other

    def __ge__(self, other: str) -> bool:
        return not self < other


class Fields(SimpleNamespace):
    """An instance of a `Struct`, or a network."""

    __record__: ClassVar[Any]

    def __setattr__(self, name: str, value: Any) -> None:
        # After `own.isr |= ...`, other names for that set must still refer to the state.
        if value is not getattr(self, name):
            write(vars(self), name, self.__record__.fields[name].convert(value))

    def __deepcopy__(self, _memo: object) -> Any:
        return self.__record__.convert(self)


class Container:  # noqa: PLW1641  # mutable, so it has no hash
    """Holds a dict or a list, whose content `domain.convert` has already copied."""

    def __init__(self, data: Any, domain: Any) -> None:
        self._data = data
        self._domain = domain

    def __len__(self) -> int:
        return len(self._data)

    def __contains__(self, value: object) -> bool:
        return value in self._data

    def __iter__(self) -> Iterator[Any]:
        return iter(_sort_scalars(self._data))

    def __reversed__(self) -> Iterator[Any]:
        return iter(list(self)[::-1])

    def __eq__(self, other: object) -> bool:
        return bool(self._data == other)

    def __deepcopy__(self, _memo: object) -> Any:
        return self.copy()

    def copy(self) -> Any:
        return self._domain.convert(self)


class SortedSet(Container, MutableSet[Any]):  # noqa: PLW1641  # as above
    """Any set of a design. A set that is not part of the state has no domain."""

    def __init__(self, members: Iterable[Any] = (), domain: Any = None) -> None:
        super().__init__(dict.fromkeys(members), domain)

    def __eq__(self, other: object) -> bool:
        return bool(self._data.keys() == other)

    def __repr__(self) -> str:
        return f"{{{', '.join(map(repr, self))}}}" if self else "set()"

    def add(self, value: Any) -> None:
        if self._domain:
            value = self._domain.member.convert(value)
        write(self._data, value, None)

    def discard(self, value: Any) -> None:
        write(self._data, value, ABSENT)

    def copy(self) -> SortedSet:
        return SortedSet(self)

    union = MutableSet.__or__
    intersection = MutableSet.__and__


class _SortedKeys(KeysView[Any]):
    _from_iterable: Any = SortedSet  # the result of an operator such as `&`
    __reversed__ = Container.__reversed__


class _SortedValues(ValuesView[Any]):
    __reversed__ = Container.__reversed__


class _SortedItems(ItemsView[Any, Any]):
    __reversed__ = Container.__reversed__


class SortedDict(Container, MutableMapping[Any, Any]):
    def __repr__(self) -> str:
        return repr(dict(self))

    def __getitem__(self, key: Any) -> Any:
        return self._data[key]

    def __setitem__(self, key: Any, value: Any) -> None:
        if value is not self._data.get(key, ABSENT):
            write(self._data, self._domain.key.convert(key), self._domain.entry.convert(value))

    def __delitem__(self, key: Any) -> None:
        if self._domain.is_full:
            raise TypeError("a FullDict cannot lose a key. Assign None, or another value")
        if key not in self:
            raise KeyError(key)
        write(self._data, key, ABSENT)

    def keys(self) -> KeysView[Any]:
        return _SortedKeys(self)

    def values(self) -> ValuesView[Any]:
        return _SortedValues(self)

    def items(self) -> ItemsView[Any, Any]:
        return _SortedItems(self)


class BoundedList(Container, MutableSequence[Any]):
    def __repr__(self) -> str:
        return repr(self._data)

    def __iter__(self) -> Iterator[Any]:
        return iter(self._data)

    def __getitem__(self, index: Any) -> Any:
        return self._data[index]

    def __setitem__(self, index: Any, value: Any) -> None:
        raise TypeError("the elements of a BoundedList are read-only. Assign the whole list")

    def __delitem__(self, index: Any) -> None:
        remaining = list(self)
        del remaining[index]
        write(self._data, slice(None), remaining)

    def insert(self, index: int, value: Any) -> None:
        start, _, _ = slice(index, None).indices(len(self))
        write(self._data, slice(start, None), [self._domain.element.convert(value), *self[start:]])
        self.check_length()

    def truncate(self, length: int) -> None:
        if length < 0:
            raise ValueError("a list cannot have a negative length")
        write(self._data, slice(length, None), [])

    def check_length(self) -> None:
        if len(self) > self._domain.capacity:
            report_stray(f"a list exceeds its capacity of {self._domain.capacity}", is_final=True)

    @property
    def offsets(self) -> range:
        return range(self._domain.capacity)

    @property
    def is_full(self) -> bool:
        return len(self) not in self.offsets
