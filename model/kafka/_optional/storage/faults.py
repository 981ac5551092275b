"""Crashes that break the storage contract, as `conform crashes` finds them on Kafka's classes.

Each choice adds one kind of crash, to show what it costs. They do not cover all that Kafka's recovery can do, so an
invariant that holds with one says nothing about Kafka. Those that replace a log need fixed bounds.

A variable `own` is the state of one replica. `features` has the spec's choice of Kafka's behaviours.

The contract is what the model otherwise assumes: a crash leaves a prefix of the log, with an epoch cache that fits it.
Each action here damages the log or the cache, and then calls the ordinary `lose_power` with the length to keep.

Source: LocalLog.roll and truncateTo, LeaderEpochFileCache.truncateFromEndAsyncFlush, LogLoader.recoverLog,
LogSegment.recover (4.3.1, read and run).
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.context import bounds, features
from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka._extension.handlers import announce, hook
from tidegauge.model.kafka._optional.storage import display as text
from tidegauge.model.kafka._protocol.failures import count_loss, lose_power
from tidegauge.model.kafka._protocol.state import log_domain
from tidegauge.model.kafka.core.state import Offset, Replica, State
from tidegauge.model.language import Map, Number, Option, action, any_of, record, require, where
from tidegauge.model.language._internal.sizeless import in_turn

FEATURES: Final = (
    Feature(
        "storage_fault",
        ("none", "segment-hole", "lagging-epoch-file", "undone-truncation"),
        "a kind of crash after which the recovered log breaks the storage contract",
        (
            (
                "crash=power with flush=never with epoch_cache=at-election with retention=none with compaction=none "
                "with batches=one-record with retries=none"
            ),
        ),
    ),
)


def _lose_power_with(state: State, replica: Replica, entries: Sequence[object], length: Number) -> None:
    """Handlers see the new log as a truncation and appends, and then a power loss that keeps it."""
    own = state.replicas[replica]
    own.log.truncate(0)
    hook("truncate", own)
    for entry in entries:
        own.log.append(entry)
    own.log.truncate(length)
    for index in own.log.offsets:
        announce("append", state, replica, index, when=index < length)
    if features.limits_losses:
        # `lose_power` will keep the whole log and count no loss, so the bound on losses is charged here.
        count_loss(state, length > 0)
    lose_power(state, replica, length)


@action(describe=text.describe_hole)
def lose_power_after_roll(state: State, replica: Replica, offset: Offset) -> None:
    """A segment loses its last record, and the next segment survives. An unused record id stands for the hole."""
    log = state.replicas[replica].log
    require(offset < bounds.log_size, log.has(offset), state.next_record < bounds.records)
    entries = [
        record(id=where(index == offset, state.next_record, log[index].id), epoch=log[index].epoch)
        for index in log.offsets
    ]
    state.next_record = state.next_record + 1
    _lose_power_with(state, replica, entries, log.length)


def write_epoch_file(state: State, replica: Replica) -> None:
    state.replicas[replica].epoch_file = state.replicas[replica].epoch_cache


def start_on_disk(state: State) -> None:
    write = write_epoch_file if features.storage_fault == "lagging-epoch-file" else settle_on_disk
    for replica in in_turn(state.replicas):
        write(state, replica)


def write_new_entry(state: State, replica: Replica, offset: Offset) -> None:
    """Only a record that starts an epoch writes the file at once."""
    own = state.replicas[replica]
    starts_epoch = any_of(own.epoch_cache[epoch] == offset for epoch in own.epoch_cache)
    own.epoch_file = where(starts_epoch, own.epoch_cache, own.epoch_file)


@action(describe=text.describe_lagging_file)
def crash_before_epoch_file(state: State, replica: Replica) -> None:
    """The process dies before the background task that writes a truncated epoch cache."""
    own = state.replicas[replica]
    # Unless the file would load as a different cache, this is an ordinary crash.
    require(epoch_cache.truncated(own.epoch_file, own.log.length) != own.epoch_cache)
    own.epoch_cache = own.epoch_file
    lose_power(state, replica, own.log.length)


@action(describe=text.describe_write_back)
def write_back(state: State, replica: Replica) -> None:
    """The operating system writes the segment to the disk."""
    own = state.replicas[replica]
    require(own.up, own.written_back != own.log)
    own.written_back = own.log


def settle_on_disk(state: State, replica: Replica) -> None:
    state.replicas[replica].written_back = state.replicas[replica].log


@action(describe=text.describe_undone_truncation)
def lose_power_after_truncation(state: State, replica: Replica) -> None:
    """The segment is as it was last written back, but the epoch file is current. Recovery only adds newer epochs."""
    own = state.replicas[replica]
    old = own.written_back
    # The disk must hold a record that the log has since dropped or replaced.
    require(any_of(old.has(index) & (~own.log.has(index) | (old[index] != own.log[index])) for index in old.offsets))
    for index in old.offsets:
        is_newer = old.has(index) & (old[index].epoch > epoch_cache.latest(own.epoch_cache))
        own.epoch_cache = where(
            is_newer, epoch_cache.assigned(own.epoch_cache, old[index].epoch, index), own.epoch_cache
        )
    _lose_power_with(state, replica, [old[index] for index in old.offsets], old.length)


def install(model: Model) -> None:
    match model.features.storage_fault:
        case "segment-hole":
            model.add(lose_power_after_roll)
        case "lagging-epoch-file":
            model.replica_variables(
                epoch_file=(Map(model.epoch, Option(model.offset), _is_sparse=True), "The epoch cache on disk.")
            )
            model.on("start", start_on_disk)
            model.on("append", write_new_entry)
            model.on("become_leader", write_epoch_file)
            model.on("crash", write_epoch_file)
            model.add(crash_before_epoch_file)
        case "undone-truncation":
            model.replica_variables(written_back=(log_domain(model), "The log when it last reached the disk."))
            model.on("start", start_on_disk)
            model.on("crash", settle_on_disk)
            model.on("stop", settle_on_disk)
            model.add(write_back, lose_power_after_truncation)
