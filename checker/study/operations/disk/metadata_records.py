"""Decodes the records of the KRaft metadata log that concern partitions and brokers, for `metadata_log.py`.

`FIELDS` restates Kafka's schemas (metadata/src/main/resources/common/metadata) for the versions of 3.9 to 4.4. Records
and tagged fields that are not listed are skipped.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Final, TypeAlias

from tidegauge.checker.study.operations.disk.encoding import Decoder, Malformed

Read: TypeAlias = Callable[[Decoder], Any]

_FRAME_VERSION: Final = 1
NO_LEADER: Final = -1
LEADER_UNCHANGED: Final = -2


class Kind(enum.Enum):
    """Which record it is; the number is its API key."""

    REGISTER_BROKER = 0
    UNREGISTER_BROKER = 1
    TOPIC = 2
    PARTITION = 3
    CONFIG = 4
    PARTITION_CHANGE = 5
    FENCE_BROKER = 7
    UNFENCE_BROKER = 8
    REMOVE_TOPIC = 9
    FEATURE_LEVEL = 12
    BROKER_REGISTRATION_CHANGE = 17
    NO_OP = 20
    BEGIN_TRANSACTION = 23
    END_TRANSACTION = 24
    ABORT_TRANSACTION = 25
    CLEAR_ELR = 28


@dataclass(frozen=True, slots=True)
class MetadataRecord:
    """One change of the cluster's metadata. A tagged field that was not written is not among the fields."""

    kind: Kind
    version: int
    fields: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Field:
    """A field of a record: how it is read, since which version it exists, and its tag if it is optional."""

    name: str
    read: Read
    since: int = 0
    tag: int | None = None


def _number_reader(code: str) -> Read:
    return lambda decoder: decoder.number(code)


def _boolean(decoder: Decoder) -> bool:
    return bool(decoder.number("b"))


def _required_string(decoder: Decoder) -> str:
    text = decoder.string()
    if text is None:
        raise Malformed("a string is null that must not be")
    return text


def _uuids(decoder: Decoder) -> tuple[str, ...] | None:
    return decoder.array(decoder.uuid)


def _struct_array_reader(*fields: Field) -> Read:
    """Return a reader for an array of structures, each with tagged fields at its end."""

    def structure(decoder: Decoder) -> dict[str, Any]:
        values = {field.name: field.read(decoder) for field in fields}
        decoder.tagged()
        return values

    return lambda decoder: decoder.array(lambda: structure(decoder))


_int32_array = Decoder.int32s
_int8, _int16, _int32, _int64 = map(_number_reader, "bhiq")
_ENDPOINTS: Final = _struct_array_reader(
    Field("name", _required_string),
    Field("host", _required_string),
    Field("port", _number_reader("H")),
    Field("security_protocol", _int16),
)
_FEATURES: Final = _struct_array_reader(
    Field("name", _required_string), Field("min_supported_version", _int16), Field("max_supported_version", _int16)
)
_BROKER: Final = (Field("broker_id", _int32), Field("broker_epoch", _int64))

FIELDS: Final[Mapping[Kind, tuple[Field, ...]]] = {
    Kind.REGISTER_BROKER: (
        Field("broker_id", _int32),
        Field("is_migrating_zk_broker", _boolean, since=2),
        Field("incarnation_id", Decoder.uuid),
        Field("broker_epoch", _int64),
        Field("end_points", _ENDPOINTS),
        Field("features", _FEATURES),
        Field("rack", Decoder.string),
        Field("fenced", _boolean),
        Field("in_controlled_shutdown", _boolean, since=1),
        Field("log_dirs", _uuids, since=3, tag=0),
        Field("cordoned_log_dirs", _uuids, since=4, tag=1),
    ),
    Kind.UNREGISTER_BROKER: _BROKER,
    Kind.TOPIC: (Field("name", _required_string), Field("topic_id", Decoder.uuid)),
    Kind.PARTITION: (
        Field("partition_id", _int32),
        Field("topic_id", Decoder.uuid),
        Field("replicas", _int32_array),
        Field("isr", _int32_array),
        Field("removing_replicas", _int32_array),
        Field("adding_replicas", _int32_array),
        Field("leader", _int32),
        Field("leader_recovery_state", _int8, tag=0),
        Field("leader_epoch", _int32),
        Field("partition_epoch", _int32),
        Field("directories", _uuids, since=1),
        Field("eligible_leader_replicas", _int32_array, since=2, tag=1),
        Field("last_known_elr", _int32_array, since=2, tag=2),
    ),
    Kind.CONFIG: (
        Field("resource_type", _int8),
        Field("resource_name", _required_string),
        Field("name", _required_string),
        Field("value", Decoder.string),
    ),
    Kind.PARTITION_CHANGE: (
        Field("partition_id", _int32),
        Field("topic_id", Decoder.uuid),
        Field("isr", _int32_array, tag=0),
        Field("leader", _int32, tag=1),
        Field("replicas", _int32_array, tag=2),
        Field("removing_replicas", _int32_array, tag=3),
        Field("adding_replicas", _int32_array, tag=4),
        Field("leader_recovery_state", _int8, tag=5),
        Field("eligible_leader_replicas", _int32_array, since=2, tag=6),
        Field("last_known_elr", _int32_array, since=2, tag=7),
        Field("directories", _uuids, since=1, tag=8),
    ),
    Kind.FENCE_BROKER: _BROKER,
    Kind.UNFENCE_BROKER: _BROKER,
    Kind.REMOVE_TOPIC: (Field("topic_id", Decoder.uuid),),
    Kind.FEATURE_LEVEL: (Field("name", _required_string), Field("feature_level", _int16)),
    Kind.BROKER_REGISTRATION_CHANGE: (
        *_BROKER,
        Field("fenced", _int8, tag=0),
        Field("in_controlled_shutdown", _int8, since=1, tag=1),
        Field("log_dirs", _uuids, since=2, tag=2),
        Field("cordoned_log_dirs", _uuids, since=3, tag=3),
    ),
    Kind.NO_OP: (),
    Kind.BEGIN_TRANSACTION: (Field("name", Decoder.string, tag=0),),
    Kind.END_TRANSACTION: (),
    Kind.ABORT_TRANSACTION: (Field("reason", Decoder.string, tag=0),),
    Kind.CLEAR_ELR: (Field("topic_name", _required_string),),
}


def metadata_record(value: bytes) -> MetadataRecord | None:
    """Decode the value of a log record. Return None if its kind is not listed. Raises `Malformed`."""
    decoder = Decoder(value)
    frame = decoder.uvarint()
    key = decoder.uvarint()
    version = decoder.uvarint()
    if frame != _FRAME_VERSION:
        raise Malformed(f"a metadata record is framed in version {frame}")
    if key not in _KNOWN_API_KEYS:
        return None
    kind = Kind(key)
    schema = [field for field in FIELDS[kind] if version >= field.since]
    fields = {field.name: field.read(decoder) for field in schema if field.tag is None}
    tagged = decoder.tagged()
    fields |= {field.name: field.read(Decoder(tagged[field.tag])) for field in schema if field.tag in tagged}
    if not decoder.is_at_end:
        raise Malformed(f"a {kind.name} record is longer than its fields")
    return MetadataRecord(kind, version, fields)


def voters_record(value: bytes) -> tuple[int, ...]:
    """Return the node ids in the control record that lists a dynamic quorum (KIP-853). Raises `Malformed`."""
    decoder = Decoder(value)
    endpoints = _struct_array_reader(
        Field("name", _required_string), Field("host", _required_string), Field("port", _number_reader("H"))
    )
    versions = Field("kraft_versions", lambda reader: (reader.take(4), reader.tagged()))
    read_voters = _struct_array_reader(
        Field("id", _int32), Field("directory", Decoder.uuid), Field("endpoints", endpoints), versions
    )
    # skip the version
    decoder.number("h")
    return tuple(voter["id"] for voter in read_voters(decoder) or ())


_KNOWN_API_KEYS: Final = {kind.value for kind in Kind}
