"""Networks, their kinds of message, and the messages in flight, as docs/language.md describes them.

A kind keeps a list of messages for each key. Under `per_pair` the key is the sender and the receiver, and the oldest
message comes first. Otherwise the list has the copies of one message.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import chain
from typing import Any

from tidegauge.model.runtime.domains import FixedName, Record, Scalar
from tidegauge.model.runtime.journal import ABSENT, write
from tidegauge.model.runtime.values import Container, Fields


@dataclass
class MessageKind:
    message: Record
    per_pair: int = 0
    bag: int = 0
    is_lossy: bool = False
    is_duplicating: bool = False

    @cached_property
    def fixed_names(self) -> dict[str, str]:
        return {name: field.values[0] for name, field in self.message.fields.items() if isinstance(field, FixedName)}

    @cached_property
    def keys(self) -> dict[str, Scalar]:
        fields = self.message.fields
        names = {"sender", "receiver"} if self.per_pair else fields.keys() - self.message.struct.__payload__
        return {name: field for name, field in fields.items() if name in names and type(field) is Scalar}

    def read_key(self, fields: Mapping[str, Any]) -> tuple[Any, ...]:
        return tuple(fields[name] for name in self.keys)

    def make_default(self) -> MessageSet:
        return self.convert(())

    def convert(self, value: Any) -> MessageSet:
        table: dict[object, list[Any]] = {}
        for message in map(self.message.convert, value):
            table.setdefault(self.read_key(vars(message)), []).append(message)
        return MessageSet(table, self)


class Network(Record):
    def __init__(self, kinds: dict[str, MessageKind]) -> None:
        super().__init__(type("Net", (Fields,), {"__record__": self}), kinds)

    def per_pair(self, most: int, *kinds: str) -> Network:
        return self._change_kinds(kinds, per_pair=most, is_lossy=True)

    def bag(self, copies: int, *kinds: str) -> Network:
        return self._change_kinds(kinds, bag=copies)

    def lossy(self, *kinds: str) -> Network:
        return self._change_kinds(kinds, is_lossy=True)

    def duplicating(self, *kinds: str) -> Network:
        return self._change_kinds(kinds, is_duplicating=True)

    def _change_kinds(self, names: tuple[str, ...], **options: Any) -> Network:
        return Network(self.fields | {name: replace(self.fields[name], **options) for name in names or self.fields})


def has_fields(message: Any, fields: dict[str, Any]) -> bool:
    return all(getattr(message, name) == value for name, value in fields.items())


class MessageSet(Container):
    """The messages of one kind. A design may loop over them only inside `any` and `all`."""

    __class_getitem__: Any = classmethod(lambda _cls, struct: struct)

    def __iter__(self) -> Iterator[Any]:
        return chain.from_iterable(self._data.values())

    def __len__(self) -> int:
        return sum(map(len, self._data.values()))

    def __contains__(self, message: object) -> bool:
        return message in iter(self)

    def __repr__(self) -> str:
        return repr(list(self))

    def list_with_key(self, fields: dict[str, Any]) -> list[Any]:
        return list(self._data.get(self._domain.read_key(fields), ()))

    def replace_with_key(self, fields: dict[str, Any], messages: list[Any]) -> None:
        write(self._data, self._domain.read_key(fields), messages or ABSENT)

    def send(self, message: Any = None, /, **fields: Any) -> None:
        kind = self._domain
        message = kind.message.convert(kind.fixed_names | (vars(message) if message else fields))
        messages = self.list_with_key(vars(message))
        if kind.per_pair:
            messages = [*messages, message][-kind.per_pair :]
        elif messages and message not in messages:
            raise ValueError(f"{message} has the key of {messages[0]}. Discard that first, or use per_pair")
        elif 0 < kind.bag <= len(messages):
            raise ValueError(f"the bag has no room for another {message}. Raise its bound")
        elif kind.bag or not messages:
            messages.append(message)
        self.replace_with_key(vars(message), messages)

    def broadcast(self, receivers: Iterable[Any] | None = None, /, **fields: Any) -> None:
        for receiver in self._domain.keys["receiver"] if receivers is None else receivers:
            self.send(receiver=receiver, **fields)

    def discard(self, message: Any = None, /, **fields: Any) -> None:
        if message is None or fields:
            for selected in self._select(getattr(message, "__dict__", {}) | fields):
                self.discard(selected)
            return
        messages = self.list_with_key(vars(message))
        remaining = [other for other in messages if other is not message]
        # If the step has already removed this very message, the oldest equal message stands for it.
        if remaining == messages and message in messages:
            remaining.remove(message)
        self.replace_with_key(vars(message), remaining)

    def any(self, holds: Callable[[Any], object] = bool, /, **fields: Any) -> bool:
        return any(map(holds, self._select(fields)))

    def all(self, holds: Callable[[Any], object], /, **fields: Any) -> bool:
        return all(map(holds, self._select(fields)))

    def count(self, holds: Callable[[Any], object] = bool, /, **fields: Any) -> int:
        messages = self if self._domain.bag else self._select({})
        return sum(1 for message in messages if has_fields(message, fields) and holds(message))

    def _select(self, fields: dict[str, Any]) -> list[Any]:
        """List the messages with these fields, without their further copies."""
        messages = self if self._domain.per_pair else (copies[0] for copies in self._data.values())
        return [message for message in messages if has_fields(message, fields)]
