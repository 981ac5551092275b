"""Reads Kafka's segment files, which are sequences of record batches in format 2 ("magic 2").

`tidegauge disk` compares replicas by their batch headers alone, so `batches` skips the records and needs little memory.
Records are decoded where their content matters, as in the metadata log. The format is that of Kafka's
DefaultRecordBatch and DefaultRecord, unchanged from 0.11 to 4.4.
"""

from __future__ import annotations

import enum
import os
import struct
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.checker.study.operations.disk.encoding import Decoder, Malformed

HEADER: Final = struct.Struct(">qiibIhiqqqhii")
_PREFIX_SIZE: Final = 12  # the offset and the length, which the length does not count
_CRC_START: Final = 21  # the checksum covers what comes after it
_WINDOW: Final = 2**16
_LARGE_BATCH: Final = 2**12  # behind a batch of that size, reading only the next header is cheaper
_MAGIC: Final = 2
_MAGIC_AT: Final = 16
_MIN_LENGTH: Final = HEADER.size - _PREFIX_SIZE
_CODEC_MASK = 0x07
_CONTROL_FLAG = 0x20
_DELETE_HORIZON_FLAG = 0x40

#: A function that returns the CRC32C of some bytes, continuing from the CRC of the bytes before them.
Checksum = Callable[[bytes, int], int]


class Batch(NamedTuple):
    """The header of a batch, field by field as it is on disk. Timestamps are in milliseconds; -1 is none.

    Replicas copy batches byte for byte, and the checksum covers all that the leader does not set: two replicas hold the
    same batch if and only if the headers are equal.
    """

    base_offset: int
    length: int
    epoch: int
    magic: int
    crc: int
    attributes: int
    last_offset_delta: int
    base_timestamp: int
    max_timestamp: int
    producer_id: int
    producer_epoch: int
    base_sequence: int
    record_count: int

    @property
    def end_offset(self) -> int:
        """The offset after the batch's last offset. Compaction does not change it."""
        return self.base_offset + self.last_offset_delta + 1

    @property
    def size(self) -> int:
        """Bytes on disk."""
        return _PREFIX_SIZE + self.length

    @property
    def is_control(self) -> bool:
        return bool(self.attributes & _CONTROL_FLAG)

    @property
    def is_original(self) -> bool:
        """Whether compaction has left it as the leader wrote it."""
        return self.record_count == self.last_offset_delta + 1 and not self.attributes & _DELETE_HORIZON_FLAG


class Ending(enum.Enum):
    """Why the valid batches of a file end before the file does."""

    CUT_OFF = "an incomplete batch"
    ZEROS = "zeros"
    OLD_FORMAT = "a batch in a format from before 0.11, which has no epochs"
    NONSENSE = "bytes that are no batch"
    CHECKSUM = "a batch whose checksum is wrong"


@dataclass(frozen=True, slots=True)
class Tail:
    """The invalid rest of a file after its last complete batch: `size` bytes from `position` on."""

    file: Path
    position: int
    size: int
    ending: Ending


def batches(file: Path, tails: list[Tail] | None = None, checksum: Checksum | None = None) -> Iterator[Batch]:
    """Yield the complete batches of a segment, and append any invalid rest to `tails`. Raises `OSError`."""
    descriptor = os.open(file, os.O_RDONLY | os.O_CLOEXEC)
    try:
        size = os.fstat(descriptor).st_size
        position = window_start = 0
        window = b""
        read_size = _WINDOW
        while position < size:
            if position - window_start + HEADER.size > len(window):
                window_start = position
                window = os.pread(descriptor, read_size, position)
            try:
                # This is `Batch._make`, without the cost of a Python call.
                batch = tuple.__new__(Batch, HEADER.unpack_from(window, position - window_start))
            except struct.error:
                batch = None
            ending = _check_header(batch, size - position) or (
                checksum and batch and _verify_checksum(checksum, descriptor, batch, position)
            )
            if batch is None or ending:
                if tails is not None:
                    tails.append(Tail(file, position, size - position, ending or Ending.CUT_OFF))
                return
            yield batch
            position += _PREFIX_SIZE + batch.length
            read_size = _WINDOW if batch.length < _LARGE_BATCH else HEADER.size
    finally:
        os.close(descriptor)


def scan_past_damage(tail: Tail, offset: int) -> Iterator[Batch]:
    """Yield the batches from `offset` on that follow the damage, found by their magic byte. Raises `OSError`."""
    window_start = tail.position + 1
    end = tail.position + tail.size
    with tail.file.open("rb") as file:
        while window_start + HEADER.size <= end:
            window = os.pread(file.fileno(), _WINDOW, window_start)
            last_header_start = len(window) - HEADER.size
            if last_header_start < 0:
                return
            cursor = 0
            while (magic := window.find(_MAGIC, cursor + _MAGIC_AT, last_header_start + _MAGIC_AT + 1)) >= 0:
                cursor = magic - _MAGIC_AT
                batch = Batch._make(HEADER.unpack_from(window, cursor))
                is_near = 0 <= batch.base_offset - offset < 2**31  # as in any one segment
                # Any byte may be 2, so also demand a plausible offset and a record count that matches the offsets.
                is_valid = is_near and batch.is_original and not _check_header(batch, end - window_start - cursor)
                if is_valid:
                    yield batch
                cursor += batch.size if is_valid else 1
            window_start += max(cursor, last_header_start + 1)


def _check_header(batch: Batch | None, bytes_left: int) -> Ending | None:
    """Return why the header starts no complete batch, or None if it does. `bytes_left` counts from its start."""
    if batch is None:
        return Ending.CUT_OFF
    if (
        batch.magic == _MAGIC
        and _MIN_LENGTH <= batch.length <= bytes_left - _PREFIX_SIZE
        and batch.last_offset_delta >= 0
    ):
        return None
    if not any(batch):
        return Ending.ZEROS
    if 0 <= batch.magic < _MAGIC and batch.length > 0:
        return Ending.OLD_FORMAT
    is_cut = batch.magic == _MAGIC and batch.length > bytes_left - _PREFIX_SIZE
    return Ending.CUT_OFF if is_cut else Ending.NONSENSE


def _verify_checksum(checksum: Checksum, descriptor: int, batch: Batch, batch_start: int) -> Ending | None:
    """Return the fault that the checksum shows, if any. The batch is read in pieces, since it may be large."""
    crc = 0
    position = batch_start + _CRC_START
    end = batch_start + batch.size
    while position < end:
        piece = os.pread(descriptor, min(2**20, end - position), position)
        if not piece:
            return Ending.CUT_OFF
        crc = checksum(piece, crc)
        position += len(piece)
    return None if crc == batch.crc else Ending.CHECKSUM


# The records of uncompressed batches


class Record(NamedTuple):
    """A record of a batch. `timestamp` is in milliseconds; headers are names and values."""

    offset: int
    timestamp: int
    key: bytes | None
    value: bytes | None
    headers: tuple[tuple[bytes, bytes | None], ...]


def with_records(file: Path, tails: list[Tail] | None = None) -> Iterator[tuple[Batch, bytes]]:
    """Yield each batch with the bytes of its records. This reads the whole file, so it suits small files."""
    with file.open("rb") as stream:
        position = 0
        for batch in batches(file, tails):
            stream.seek(position + HEADER.size)
            yield batch, stream.read(batch.size - HEADER.size)
            position += batch.size


def records(batch: Batch, data: bytes) -> Iterator[Record]:
    """Decode the records of an uncompressed batch. Raises `Malformed`."""
    if batch.attributes & _CODEC_MASK:
        raise Malformed("a batch is compressed that never is")
    decoder = Decoder(data)
    for _ in range(batch.record_count):
        length = decoder.varint()
        end = decoder.position + length
        decoder.number("b")  # attributes, unused
        timestamp = batch.base_timestamp + decoder.varint()
        offset = batch.base_offset + decoder.varint()
        key = _read_nullable_bytes(decoder)
        value = _read_nullable_bytes(decoder)
        headers = tuple(
            (_read_nullable_bytes(decoder) or b"", _read_nullable_bytes(decoder)) for _ in range(decoder.varint())
        )
        if decoder.position != end:
            raise Malformed(f"the record at offset {offset} has not the length that it says")
        yield Record(offset, timestamp, key, value, headers)


def _read_nullable_bytes(decoder: Decoder) -> bytes | None:
    length = decoder.varint()
    return None if length < 0 else decoder.take(length)
