"""Parses the small text files in a broker's log directory for `tidegauge disk`: checkpoints, properties and JSON.

A damaged file raises `Malformed`, whose message is a clause for the report. The formats are those of Kafka's
CheckpointFile, MetaProperties, PartitionMetadataFile, CleanShutdownFileHandler and FileQuorumStateStore.
"""

from __future__ import annotations

import json
import os
import sys
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any

from tidegauge.checker.study.operations.configuration import parse_properties
from tidegauge.checker.study.operations.disk.encoding import Malformed
from tidegauge.model.errors import UsageError
from tidegauge.model.text_files import decode_text

#: A larger file cannot be one of these files.
_MAX_BYTES = 2**26
_FIRST_READ_BYTES = 2**12
_IDENTITY_KEYS = ("node.id", "broker.id", "cluster.id", "directory.id")


@dataclass(frozen=True, slots=True)
class Identity:
    """`meta.properties`: whose directory it is. Ids are base64; Kafka before 3.7 has no directory id."""

    node: int
    cluster: str
    directory: str | None = None


def text_of_file(file: Path) -> str:
    """Read a small file as text. Raises `OSError`, `Malformed`."""
    return _decode(content_of(file))


def content_of(file: Path | str) -> bytes:
    """Read a small file as bytes. Raises `OSError`, `Malformed`."""
    descriptor = os.open(file, os.O_RDONLY)  # a file object costs more than reading such a file
    content = b""
    try:
        while len(content) <= _MAX_BYTES and (piece := os.read(descriptor, _FIRST_READ_BYTES + len(content))):
            content += piece
    finally:
        os.close(descriptor)
    if len(content) > _MAX_BYTES:
        raise Malformed("it is larger than 64 MiB")
    return content


def _decode(content: bytes) -> str:
    try:
        return decode_text(content, "")
    except UsageError as error:
        raise Malformed("it is not text") from error


def checkpoint(file: Path) -> tuple[tuple[str, ...], ...]:
    """Read a checkpoint's entries as tuples of words. An empty file, created but never written, has no entries."""
    return _parse_checkpoint(content_of(file))


def _parse_checkpoint(content: bytes) -> tuple[tuple[str, ...], ...]:
    lines = [line.strip() for line in _decode(content).splitlines()]
    if not lines:
        return ()
    if lines[0] != "0":
        raise Malformed(f"its first line should be 0, the version, and is {lines[0][:40]!r}")
    count = _parse_number(lines[1]) if len(lines) > 1 else -1
    entries = tuple(tuple(line.split()) for line in lines[2:] if line.strip())
    if count != len(entries):
        raise Malformed(f"it announces {max(count, 0)} entries and has {len(entries)}")
    return entries


def offsets_by_partition(file: Path) -> dict[str, int]:
    """Read a checkpoint with lines `topic partition offset`, and return the offsets by `topic-partition`."""
    rows = _parse_rows(content_of(file), 3, "topic partition offset")
    return {sys.intern(f"{topic}-{partition}"): offset for topic, partition, offset in rows}


@lru_cache(maxsize=1)  # the next replica usually has the same file
def parse_epoch_starts(content: bytes) -> tuple[tuple[int, int], ...]:
    return tuple((_parse_number(epoch), start) for epoch, start in _parse_rows(content, 2, "epoch offset"))


def _parse_rows(content: bytes, columns: int, form: str) -> list[tuple[Any, ...]]:
    rows = _parse_checkpoint(content)
    if any(len(row) != columns for row in rows):
        raise Malformed(f"an entry is not of the form `{form}`")
    return [(*row[:-1], _parse_number(row[-1])) for row in rows]


def properties(file: Path) -> dict[str, str]:
    """Read Java properties in the simple form that Kafka writes: `name=value` lines and comments."""
    lines = (line for line in text_of_file(file).splitlines() if not line.startswith("#"))
    return {name.strip(): value.strip() for name, equals, value in (line.partition("=") for line in lines) if equals}


def identity(file: Path) -> Identity:
    """Read `meta.properties`."""
    try:
        settings = parse_properties(text_of_file(file), file.name, _IDENTITY_KEYS)
    except UsageError as error:
        raise Malformed("it is not a properties file") from error
    values = {name: setting.text.strip() for name, setting in settings.items()}
    node = values.get("node.id", values.get("broker.id"))
    if node is None:
        raise Malformed("it has no node.id")
    return Identity(_parse_number(node), values.get("cluster.id", ""), values.get("directory.id"))


def topic_id(file: Path) -> str:
    """Read `partition.metadata`."""
    return parse_topic_id(content_of(file))


@lru_cache(maxsize=1)  # partitions are read topic by topic
def parse_topic_id(content: bytes) -> str:
    words = [line.partition(":") for line in _decode(content).splitlines()]
    ids = [value.strip() for name, _, value in words if name.strip() == "topic_id"]
    if not ids or not ids[0]:
        raise Malformed("it has no topic_id")
    return ids[0]


def broker_epoch_of_clean_stop(file: Path) -> int | None:
    """Read the broker's epoch from `.kafka_cleanshutdown`. Return None for the empty file of Kafka before 3.9."""
    text = text_of_file(file)
    if not text.strip():
        return None
    epoch = _parse_json_object(text).get("brokerEpoch")
    if not isinstance(epoch, int):
        raise Malformed("it has no brokerEpoch")
    return epoch


@dataclass(frozen=True, slots=True)
class QuorumState:
    """`quorum-state`: what a node knew last of the leader of the metadata log, and of its voters if they are fixed."""

    leader: int
    epoch: int
    voters: tuple[int, ...]


def quorum_state(file: Path) -> QuorumState:
    """Read `quorum-state`, in version 0 or 1."""
    document = _parse_json_object(text_of_file(file))
    leader = document.get("leaderId")
    epoch = document.get("leaderEpoch")
    if not isinstance(leader, int) or not isinstance(epoch, int):
        raise Malformed("it has no leaderId and leaderEpoch")
    voters = document.get("currentVoters")
    if not isinstance(voters, list):
        voters = []
    ids = [voter.get("voterId") for voter in voters if isinstance(voter, dict)]
    return QuorumState(leader, epoch, tuple(voter_id for voter_id in ids if isinstance(voter_id, int)))


def _parse_json_object(text: str) -> dict[str, Any]:
    try:
        document = json.loads(text)
    except (ValueError, RecursionError) as error:
        raise Malformed("it is not JSON") from error
    if not isinstance(document, dict):
        raise Malformed("it is not a JSON object")
    return document


def _parse_number(text: str) -> int:
    if not (text.removeprefix("-").isdecimal() and text.isascii() and len(text) < 20):
        raise Malformed(f"{text[:40]!r} is not a number")
    return int(text)
