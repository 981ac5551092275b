"""Optional crashes that damage a log in ways that the model otherwise rules out, to show what each would cost.

The model normally assumes a storage contract: a crash leaves a prefix of the log, with a leader epoch cache that fits
it. `tidegauge conform crashes` finds exceptions in Kafka's real classes, and a spec adds one by setting
`storage_fault`:

    segment-hole         the log [a, b, c] comes back with a gap in place of b
    lagging-epoch-file   the log was truncated, but the epoch cache comes back as it was before
    undone-truncation    [a, b] was truncated to [a], but comes back as [a, b]

`install` adds the chosen crash as an `@action`, a step that may happen whenever its `require` holds. The step damages
one replica's variables (`own`), and then calls the ordinary `lose_power` with the length to keep. The last two faults
need a variable for what is on disk, which the callbacks registered with `model.on` keep up to date.

These faults do not cover all that Kafka's recovery can do, so an invariant that holds with one says nothing about
Kafka. Those that replace a log need fixed bounds.

Source: LocalLog.roll and truncateTo, LeaderEpochFileCache.truncateFromEndAsyncFlush, LogLoader.recoverLog,
LogSegment.recover (4.3.1, read and run).
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.state import Offset, Replica, State
from tidegauge.model.language import Map, Number, Option, action, any_of, record, require, where
from tidegauge.model.language.values.sizeless import in_turn
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.extension.context import bounds, features
from tidegauge.model.study.extension.handlers import announce, hook
from tidegauge.model.study.optional.storage import display as text
from tidegauge.model.study.roles.failures import count_loss, lose_power
from tidegauge.model.study.roles.state import log_domain

# The setting's name, its choices, its help text, and the other settings that a fault requires.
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
    """Crash the replica, and leave it with the first `length` of these entries as its log.

    Other parts of the model follow the log through callbacks, which `hook` and `announce` run. So the change is
    presented to them as events that they know: a truncation to nothing, appends, and a power loss.
    """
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
    # The model's logs cannot have gaps, so put in a record that no other log has.
    entries = [
        record(id=where(index == offset, state.next_record, log[index].id), epoch=log[index].epoch)
        for index in log.offsets
    ]
    state.next_record = state.next_record + 1
    _lose_power_with(state, replica, entries, log.length)


def write_epoch_file(state: State, replica: Replica) -> None:
    state.replicas[replica].epoch_file = state.replicas[replica].epoch_cache


def start_on_disk(state: State) -> None:
    # In the initial state, the disk agrees with memory.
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
    # Recovery scans the restored records, and adds a cache entry for each epoch above the cache's latest.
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
