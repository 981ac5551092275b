"""Writes Kafka's files as brokers do: the other direction of `tidegauge disk`, for tests of it."""

from __future__ import annotations

import base64
import json
import struct
from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

import crc32c

from tidegauge.checker.study.operations.disk.batches import HEADER, Batch, Record
from tidegauge.checker.study.operations.disk.metadata_records import FIELDS, Kind

TOPIC_ID = "AAAAAAAAAAAAAAAAAAAAAA"


# Numbers and strings


def uvarint(value: int) -> bytes:
    groups = bytearray()
    while value >= 0x80:
        groups.append(value & 0x7F | 0x80)
        value >>= 7
    return bytes([*groups, value])


def varint(value: int) -> bytes:
    return uvarint((value << 1) ^ (value >> 63))


def uuid(text: str) -> bytes:
    return base64.urlsafe_b64decode(f"{text}==")


def string(text: str | None) -> bytes:
    return uvarint(0) if text is None else uvarint(len(text.encode()) + 1) + text.encode()


def array(items: Sequence[Any] | None, item: Callable[[Any], bytes]) -> bytes:
    return uvarint(0) if items is None else uvarint(len(items) + 1) + b"".join(map(item, items))


# Batches and records


def data(value: bytes | None) -> bytes:
    return varint(-1) if value is None else varint(len(value)) + value


def record(found: Record, base_offset: int, base_timestamp: int) -> bytes:
    headers = b"".join(data(name) + data(value) for name, value in found.headers)
    head = b"\0" + varint(found.timestamp - base_timestamp) + varint(found.offset - base_offset)
    body = head + data(found.key) + data(found.value) + varint(len(found.headers)) + headers
    return varint(len(body)) + body


def batch_bytes(batch: Batch, records: bytes) -> bytes:
    """The batch with these records; its length and its checksum are made to fit."""
    length = HEADER.size - 12 + len(records)
    unsigned = HEADER.pack(*batch._replace(length=length, crc=0)) + records
    return unsigned[:17] + struct.pack(">I", crc32c.crc32c(unsigned[21:])) + unsigned[21:]


def batch(offset: int, epoch: int, values: Sequence[bytes] = (b"x",), attributes: int = 0, timestamp: int = 0) -> bytes:
    """A batch of a record for each value, from `offset` on."""
    found = [Record(offset + delta, timestamp, None, value, ()) for delta, value in enumerate(values)]
    last = max(len(values) - 1, 0)
    head = Batch(offset, 0, epoch, 2, 0, attributes, last, timestamp, timestamp, -1, -1, -1, len(values))
    return batch_bytes(head, b"".join(record(each, offset, timestamp) for each in found))


def log(*entries: tuple[int, int, str]) -> bytes:
    """A batch of one record for each offset, epoch and text."""
    return b"".join(batch(offset, epoch, [text.encode()]) for offset, epoch, text in entries)


# Metadata records


def _number(code: str) -> Callable[[Any], bytes]:
    return lambda value: struct.pack(f">{code}", value)


_WRITERS: dict[str, Callable[[Any], bytes]] = {
    "text": string,
    "uuid": uuid,
    "int32s": lambda value: array(value, _number("i")),
    "uuids": lambda value: array(value, uuid),
    "flag": _number("b"),
    **{code: _number(code) for code in "bhiqH"},
}

#: How each field is written, by its name; what is not listed is an int32.
TYPES: Mapping[str, str] = {
    **dict.fromkeys(("name", "resource_name", "value", "rack", "reason", "topic_name"), "text"),
    **dict.fromkeys(("topic_id", "incarnation_id"), "uuid"),
    **dict.fromkeys(("isr", "replicas", "removing_replicas", "adding_replicas"), "int32s"),
    **dict.fromkeys(("eligible_leader_replicas", "last_known_elr"), "int32s"),
    **dict.fromkeys(("directories", "log_dirs", "cordoned_log_dirs"), "uuids"),
    **dict.fromkeys(("is_migrating_zk_broker",), "flag"),
    **dict.fromkeys(("leader_recovery_state", "resource_type"), "b"),
    "feature_level": "h",
    "broker_epoch": "q",
    "end_points": "end_points",
    "features": "features",
}
_ENDPOINT = {"name": "text", "host": "text", "port": "H", "security_protocol": "h"}
_FEATURE = {"name": "text", "min_supported_version": "h", "max_supported_version": "h"}


def type_of(kind: Kind, name: str) -> str:
    """Fenced and in controlled shutdown are flags at registration, and small numbers in a change."""
    if name in ("fenced", "in_controlled_shutdown"):
        return "flag" if kind is Kind.REGISTER_BROKER else "b"
    return TYPES.get(name, "i")


def _structures(fields: Mapping[str, str]) -> Callable[[Any], bytes]:
    def structure(value: Mapping[str, Any]) -> bytes:
        return b"".join(_WRITERS[kind](value[name]) for name, kind in fields.items()) + uvarint(0)

    return lambda values: array(values, structure)


_WRITERS |= {"end_points": _structures(_ENDPOINT), "features": _structures(_FEATURE)}


def metadata(kind: Kind, version: int, fields: Mapping[str, Any], unknown: Mapping[int, bytes] | None = None) -> bytes:
    """The value of a record of the metadata log; `unknown` are tagged fields of a later version."""
    known = [field for field in FIELDS[kind] if version >= field.since]
    plain = b"".join(_WRITERS[type_of(kind, f.name)](fields[f.name]) for f in known if f.tag is None)
    tagged = {
        f.tag: _WRITERS[type_of(kind, f.name)](fields[f.name]) for f in known if f.tag is not None and f.name in fields
    }
    every = sorted({**tagged, **(unknown or {})}.items())
    tail = uvarint(len(every)) + b"".join(uvarint(tag) + uvarint(len(value)) + value for tag, value in every)
    return uvarint(1) + uvarint(kind.value) + uvarint(version) + plain + tail


# Directories


def checkpoint(entries: Iterable[Sequence[object]]) -> str:
    rows = [" ".join(map(str, entry)) for entry in entries]
    return "\n".join(["0", str(len(rows)), *rows, ""])


def write_broker(  # a directory has that many files
    folder: Path,
    node: int,
    logs: Mapping[str, bytes],
    high_watermarks: Mapping[str, int] | None = None,
    caches: Mapping[str, Sequence[tuple[int, int]]] | None = None,
    clean_epoch: int | None = None,
    metadata_log: bytes | None = None,
    voters: Sequence[int] = (1,),
) -> Path:
    """A broker's directory, with one segment for each `topic-partition`."""
    folder.mkdir(parents=True)
    (folder / "meta.properties").write_text(f"#\n#a day\nnode.id={node}\nversion=1\ncluster.id=c\n", encoding="utf-8")
    marks = [(*name.rsplit("-", 1), offset) for name, offset in (high_watermarks or {}).items()]
    (folder / "replication-offset-checkpoint").write_text(checkpoint(marks), encoding="utf-8")
    if clean_epoch is not None:
        (folder / ".kafka_cleanshutdown").write_text(f'{{"version":0,"brokerEpoch":{clean_epoch}}}', encoding="utf-8")
    for name, content in {**logs, **({"__cluster_metadata-0": metadata_log} if metadata_log else {})}.items():
        (folder / name).mkdir()
        (folder / name / f"{0:020}.log").write_bytes(content)
        (folder / name / "leader-epoch-checkpoint").write_text(
            checkpoint((caches or {}).get(name, ())), encoding="utf-8"
        )
        (folder / name / "partition.metadata").write_text(
            "version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAA\n", encoding="utf-8"
        )
    if metadata_log:
        state = {"leaderId": 1, "leaderEpoch": 1, "currentVoters": [{"voterId": each} for each in voters]}
        (folder / "__cluster_metadata-0/quorum-state").write_text(json.dumps(state), encoding="utf-8")
    return folder
