"""Reads and writes a spec's table `[initial]`, which gives the Kafka model another state to start from.

    [initial]
    leader_epoch = 1
    eligible = ["B"]
    committed = ["m0", "m1"]
    A = { log = ["m0(e0)"], high_watermark = 1 }
    B = { log = ["m0(e0)", "m1(e0)"], high_watermark = 1 }

As in printed traces, `m1(e0)` is record 1, written in leader epoch 0. A key that is left out is none, empty, 0 or
false, except that a missing epoch cache is derived from the log. Results and traces store the table, and reports print
it.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any, Final

from tidegauge.checker.spec.table import Table, shown
from tidegauge.model.errors import nearest
from tidegauge.model.kafka import Initial, InitialReplica
from tidegauge.model.language.domains import individual_name

#: The keys whose value is one replica, the keys with several, and all keys of the partition and of a replica.
ONE: Final = ("leader", "last_leader")
SEVERAL: Final = ("isr", "eligible", "fenced", "removed", "adding")
OF_PARTITION: Final = ("leader_epoch", *ONE, *SEVERAL, "committed")
OF_REPLICA: Final = ("log", "high_watermark", "epoch_cache", "up", "clean")

# The patterns of a record (`m0`), of a record in a log (`m0(e0)`) and of an epoch (`e0`).
RECORD: Final = r"^m([0-9]{1,3})$"
IN_LOG: Final = r"^m([0-9]{1,3})\(e([0-9]{1,3})\)$"
EPOCH: Final = r"^e([0-9]{1,3})$"


def initial_from(table: Table, replicas: int) -> Initial:
    """Parse the table for this many replicas. Raises `SpecError`, with the line, for what cannot be read.

    The table's methods check a value's type as they read it. `want_only` refuses unknown keys, `count(key, 0)` reads an
    optional integer of at least 0, and `table.table(key)` reads an optional nested table.
    """
    # Replicas are named A, B, C, … in the table, and numbered from 0 in the model.
    names = [individual_name(number) for number in range(replicas)]
    table.want_only((*OF_PARTITION, *names))
    return Initial(
        replicas=tuple(_parse_replica_state(table.table(name)) for name in names),
        leader_epoch=table.count("leader_epoch", 0) or 0,
        leader=_parse_replica_name(table, "leader", names),
        isr=_parse_replica_names(table, "isr", names),
        eligible=_parse_replica_names(table, "eligible", names),
        last_leader=_parse_replica_name(table, "last_leader", names),
        fenced=_parse_replica_names(table, "fenced", names),
        removed=_parse_replica_names(table, "removed", names),
        adding=_parse_replica_names(table, "adding", names),
        committed=tuple(number for (number,) in _parse_pattern_list(table, "committed", RECORD, "m0")),
    )


def _parse_replica_name(table: Table, key: str, names: list[str]) -> int | None:
    if key not in table.values:
        return None
    name = table.text(key)
    if name not in names:
        raise table.error(f"there is no replica {shown(name)}", key, instead=nearest(name, names))
    return names.index(name)


def _parse_replica_names(table: Table, key: str, names: list[str]) -> tuple[int, ...]:
    """Return the numbers of the listed replicas. An unknown name is refused, and a missing key gives none."""
    return tuple(names.index(name) for name in table.names(key, names, "replica", []))


def _parse_replica_state(table: Table | None) -> InitialReplica:
    if table is None:
        return InitialReplica()
    table.want_only(OF_REPLICA)
    log = tuple((record, epoch) for record, epoch in _parse_pattern_list(table, "log", IN_LOG, "m0(e0)"))
    return InitialReplica(
        log=log,
        high_watermark=table.count("high_watermark", 0) or 0,
        epoch_cache=_parse_epoch_cache(table.table("epoch_cache"), log),
        up=table.flag("up"),
        clean=table.flag("clean"),
    )


def _parse_pattern_list(table: Table, key: str, pattern: str, example: str) -> Iterator[tuple[int, ...]]:
    """Yield the numbers that the pattern's groups match, for each string in the list under `key`."""
    values = table.values.get(key, [])
    if not isinstance(values, list):
        raise table.error(f"{key} is {shown(values)}", key, instead=f'Write a list: ["{example}"]')
    for index, value in enumerate(values):
        match = re.fullmatch(pattern, value) if isinstance(value, str) else None
        if match is None:
            raise table.error(f"{key} contains {shown(value)}", key, index, instead=f'Write it as "{example}"')
        yield tuple(map(int, match.groups()))


def _parse_epoch_cache(table: Table | None, log: tuple[tuple[int, int], ...]) -> tuple[tuple[int, int], ...]:
    if table is None:
        return epochs_of(log)
    for key in table.values:
        if re.fullmatch(EPOCH, key) is None:
            raise table.error(f"there is no epoch {shown(key)}", key, instead="Write epochs as e0, e1, …")
    return tuple(sorted((int(key[1:]), table.count(key, 0) or 0) for key in table.values))


def epochs_of(log: tuple[tuple[int, int], ...]) -> tuple[tuple[int, int], ...]:
    """Each epoch in a log, with its first offset."""
    starts: dict[int, int] = {}
    for offset, (_, epoch) in enumerate(log):
        starts.setdefault(epoch, offset)
    return tuple(starts.items())


# The reverse direction


def initial_document(initial: Initial) -> dict[str, Any]:
    """Return the table from which `initial_from` would read this state."""
    entries = {
        "leader_epoch": initial.leader_epoch,
        **{key: _replica_name(getattr(initial, key)) for key in ONE},
        **{key: [individual_name(member) for member in getattr(initial, key)] for key in SEVERAL},
        "committed": [f"m{record}" for record in initial.committed],
    }
    replicas = {individual_name(number): _replica_document(replica) for number, replica in enumerate(initial.replicas)}
    return {**_drop_defaults(entries), **replicas}


def _replica_name(member: int | None) -> str | None:
    return None if member is None else individual_name(member)


def _replica_document(replica: InitialReplica) -> dict[str, Any]:
    entries: dict[str, Any] = {
        "log": [f"m{record}(e{epoch})" for record, epoch in replica.log],
        "high_watermark": replica.high_watermark,
        "up": replica.up,
        "clean": replica.clean,
    }
    if replica.epoch_cache == epochs_of(replica.log):
        return _drop_defaults(entries)
    # An epoch cache is written even if it is empty, since a missing one would be derived from the log.
    return _drop_defaults(entries) | {"epoch_cache": {f"e{epoch}": start for epoch, start in replica.epoch_cache}}


def _drop_defaults(entries: Mapping[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in entries.items() if value not in (None, [], 0)}


def initial_text(document: Mapping[str, Any]) -> str:
    """Put the table into words: `leader epoch 1, eligible B, …; A: log m0(e0), high watermark 1; B: …`."""
    partition = {key: value for key, value in document.items() if key in OF_PARTITION}
    replicas = {key: value for key, value in document.items() if key not in OF_PARTITION}
    parts = [f"{name}: {_format_entries(replica) or 'nothing'}" for name, replica in replicas.items()]
    return "; ".join(filter(None, [_format_entries(partition), *parts]))


def _format_entries(entries: Mapping[str, Any]) -> str:
    return ", ".join(f"{key.replace('_', ' ')}{_value_text(value)}" for key, value in entries.items())


def _value_text(value: Any) -> str:
    match value:
        case True:
            return ""
        case dict():
            return "".join(f" {epoch} from {start}" for epoch, start in value.items()) or " empty"
        case list():
            return f" {' '.join(value)}"
        case _:
            return f" {value}"
