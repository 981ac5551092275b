"""Decodes Kafka's binary encoding: fixed-width numbers, varints, compact strings and arrays, and tagged fields.

The readers of record batches and metadata records use it. A compact value starts with its length plus 1, or 0 for null.
"""

from __future__ import annotations

import base64
import struct
from collections.abc import Callable
from functools import cache, lru_cache
from typing import Final, TypeVar

Item = TypeVar("Item")

_LONGEST_VARINT: Final = 10  # bytes of 7 bits each, for 64 bits


class Malformed(Exception):
    """Bytes or text that are not what they should be. The message is a clause: `a string ends after the record`."""


class Decoder:
    """Reads values one after the other. Everything raises `Malformed` where the bytes run out or make no sense."""

    def __init__(self, data: bytes) -> None:
        self._data = bytes(data)
        self.position = 0

    @property
    def is_at_end(self) -> bool:
        return self.position == len(self._data)

    def take(self, length: int) -> bytes:
        """Read the next `length` bytes."""
        chunk = self._data[self.position : self.position + length]
        if len(chunk) != length:
            raise Malformed(f"{length} bytes are announced where {len(self._data) - self.position} are left")
        self.position += length
        return chunk

    def number(self, code: str) -> int:
        """Read a big-endian number. `code` is a format letter of `struct`."""
        layout = _big_endian(code)
        return int(layout.unpack(self.take(layout.size))[0])

    def int32s(self) -> tuple[int, ...] | None:
        """Read a compact array of 32-bit integers, which may be null."""
        length = self.uvarint() - 1
        return None if length < 0 else _unpack_int32s(self.take(4 * length))

    def uvarint(self) -> int:
        """Read an unsigned number in groups of 7 bits, the lowest group first."""
        position = self.position
        if position < len(self._data) and self._data[position] < 0x80:  # nearly all have one byte
            self.position = position + 1
            return self._data[position]
        value = 0
        for group in range(_LONGEST_VARINT):
            byte = self.take(1)[0]
            value |= (byte & 0x7F) << 7 * group
            if byte < 0x80:
                return value
        raise Malformed("a number does not end")

    def varint(self) -> int:
        """Read a signed number in zig-zag encoding: 0, -1, 1, -2, …"""
        value = self.uvarint()
        return (value >> 1) ^ -(value & 1)

    def uuid(self) -> str:
        """Read a UUID, and return it as Kafka prints it: in URL-safe base64, without padding."""
        return _format_uuid(self.take(16))

    def string(self) -> str | None:
        """Read a compact string, which may be null."""
        length = self.uvarint() - 1
        if length < 0:
            return None
        try:
            return self.take(length).decode()
        except UnicodeDecodeError as error:
            raise Malformed("a string is not UTF-8") from error

    def array(self, item: Callable[[], Item]) -> tuple[Item, ...] | None:
        """Read a compact array, which may be null, by calling `item` for each element."""
        length = self.uvarint() - 1
        return None if length < 0 else tuple(item() for _ in range(length))

    def tagged(self) -> dict[int, bytes]:
        """Read the tagged fields at the end of a message, and return their raw bytes by tag."""
        return {self.uvarint(): self.take(self.uvarint()) for _ in range(self.uvarint())}


@cache
def _big_endian(code: str) -> struct.Struct:
    return struct.Struct(f">{code}")


# Broker lists and the ids of topics and directories recur, so caching them saves both time and memory.


@lru_cache(maxsize=4096)
def _unpack_int32s(data: bytes) -> tuple[int, ...]:
    return struct.unpack(f">{len(data) // 4}i", data)


@lru_cache(maxsize=4096)
def _format_uuid(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")
