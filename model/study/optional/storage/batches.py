"""Adds batches of two records to the Kafka model, for specs that set `batches=up-to-two`.

The core model moves one record at a time, whereas Kafka writes, fetches, commits and loses whole batches. That matters
when an offset falls inside a batch. If a batch has offsets 0 and 1 and a follower truncates to 1, Kafka removes both
records, yet sets the log end to 1. The model keeps the first half in the log, where it stands for a gap.

`state.batched_records` marks each record as alone, or as the FIRST or SECOND half of a batch. The actions for one
record get further guards, so that they cannot split a batch. An action for a batch calls them within its own step
through `run_handler`, and passes `_is_part=True` to lift those guards.

`install` adds all this while the model is built. An action's keyword parameters are filled in by name, with the spec's
bounds and with whatever a module has passed to `model.provide`.

Source (4.3.1, read): UnifiedLog.append, LocalLog.truncateTo, Partition.appendRecordsToFollowerOrFutureReplica.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Final, NamedTuple

from tidegauge.model.kafka.conditions import presumes_leadership
from tidegauge.model.kafka.deletion import IsStored
from tidegauge.model.kafka.epoch_cache import EpochCache
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.state import Offset, Replica, State
from tidegauge.model.language import (
    Map,
    Number,
    Range,
    Truth,
    action,
    all_of,
    any_of,
    implies,
    invariant,
    late,
    lemma,
    maximum,
    minimum,
    reachable,
    require,
    where,
)
from tidegauge.model.language.marks import Function
from tidegauge.model.study.extension.assembly import Model, structural
from tidegauge.model.study.extension.features import rule_feature
from tidegauge.model.study.extension.handlers import Unfinished, hook, run_handler
from tidegauge.model.study.optional.clients.ledger import NO_LEDGER
from tidegauge.model.study.optional.storage import FIRST, SECOND
from tidegauge.model.study.optional.storage import display as text
from tidegauge.model.study.optional.storage.deletion import UNDELAYED, WITH_LEDGER, allow_deletion, record_fetch
from tidegauge.model.study.optional.storage.log_start import AdvanceStart, announce_restart, begin_at
from tidegauge.model.study.proofs.reductions import follows_old_epoch, leads_old_epoch
from tidegauge.model.study.roles.fetch import Response, read


# Whether the replica's log has that half (FIRST or SECOND) of a batch at the offset.
def is_half(half: int, state: State, replica: Replica, offset: Number | int) -> Truth:
    log = state.replicas[replica].log
    return any_of((offset == at) & log.has(at) & (state.batched_records[log[at].id] == half) for at in log.offsets)


def is_inside_batch(state: State, replica: Replica, offset: Number | int) -> Truth:
    return is_half(SECOND, state, replica, offset)


# Actions


@dataclass(frozen=True, slots=True)
class Single:
    """The actions for one record, from which those for a batch are composed."""

    write: Function
    commit: Function
    fetch: Function


@action(describe=text.describe_write_batch)
def write_batch(state: State, leader: Replica, *, single: Single, records: int, log_size: int) -> None:
    """The leader appends a batch of two records."""
    begin_batch(state, leader, records, log_size)
    run_handler(single.write, state, leader)
    run_handler(single.write, state, leader)


def begin_batch(state: State, leader: Replica, records: int, log_size: int) -> None:
    # There must be room for two more records. Mark the next two record ids as the halves of a batch.
    require(state.next_record < records - 1, state.replicas[leader].log.length < log_size - 1)
    first = state.next_record
    state.batched_records = state.batched_records.mapped(
        lambda record, half: where(record == first, FIRST, where(record == first + 1, SECOND, half))
    )


@action(describe=text.describe_commit_batch, fair="weak")
def commit_batch(state: State, leader: Replica, *, single: Single) -> None:
    """The high watermark passes both records of a batch."""
    require(is_inside_batch(state, leader, state.replicas[leader].high_watermark + 1))
    run_handler(single.commit, state, leader, _is_part=True)
    run_handler(single.commit, state, leader, _is_part=True)


@action(describe=lambda _before, _after, leader: f"{leader} advances its high watermark over a gap.", fair="weak")
def commit_gap(state: State, leader: Replica, *, single: Single) -> None:
    """The high watermark passes what a truncation left of a batch. Nothing is acknowledged or becomes visible."""
    offset = state.replicas[leader].high_watermark
    require(is_half(FIRST, state, leader, offset), ~is_inside_batch(state, leader, offset + 1))
    # `NO_LEDGER` turns off the bookkeeping of what clients have seen or had acknowledged.
    run_handler(single.commit, state, leader, producer=NO_LEDGER, _is_part=True)


@action(describe=text.describe_fetch_batch, draws=text.draw_fetch_batch, fair="weak")
def fetch_batch(state: State, follower: Replica, leader: Replica, *, single: Single) -> None:
    """A follower fetches a batch of two records from its first offset."""
    second = state.replicas[follower].log.length + 1
    require(is_inside_batch(state, leader, second))
    fetch_both_halves(state, follower, leader, single, lambda: read(state.replicas[leader], second))


def fetch_both_halves(
    state: State, follower: Replica, leader: Replica, single: Single, rest: Callable[[], Response]
) -> None:
    own = state.replicas[follower]
    second = own.log.length + 1
    # Fetch the first record in the usual way, and append the second from `rest()` without the leader's part. Users'
    # code may listen for these events and must not see half a batch, so `Unfinished` holds the events back.
    with Unfinished() as fetch:
        run_handler(single.fetch, state, follower, leader, _is_part=True)
    # `rest` is a function so that it can read the leader's state as the first fetch and its handlers have left it.
    response = rest()
    own.log.append(response.entries[0].record)
    own.high_watermark = maximum(own.high_watermark, minimum(response.high_watermark, own.log.length))
    # Now tell the listeners of the first append, of the second, and last of the response.
    fetch.finish("append")
    hook("append", state, follower, second)
    fetch.finish()


@action(describe=text.describe_restart_at_batch, draws=text.draw_fetch_batch, fair="weak")
def restart_at_batch(
    state: State,
    follower: Replica,
    leader: Replica,
    *,
    single: Single,
    batch_restart: Function,
    epoch_cache: EpochCache,
    advance_start: AdvanceStart,
) -> None:
    """KAFKA-6975: a follower gets a batch that spans its log end, and restarts its log at the batch's first offset."""
    second = state.replicas[follower].log.length
    source = state.replicas[leader]
    require(second > 0, is_inside_batch(state, leader, second))
    require(batch_restart(state, follower))

    def batch() -> Batch:
        return Batch(source.log, source.log_start, source.high_watermark)

    restart_with(state, follower, leader, single, batch, epoch_cache, advance_start)


class Batch(NamedTuple):
    """A `log` that has the batch at its offsets, and the rest of the response."""

    log: Any
    log_start: Number
    high_watermark: Number


# Replace the follower's log by the batch alone. Say that the batch has offsets 4 and 5, and the follower's empty log
# starts and ends at 5, which is `second`. Afterwards its log ends at 6 and starts at 4, or at the leader's log start if
# that is higher. `batch` is a function because a delayed response builds it in the follower's log, which must wait
# until the ordinary fetch has run.
def restart_with(
    state: State,
    follower: Replica,
    leader: Replica,
    single: Single,
    batch: Callable[[], Batch],
    epoch_cache: EpochCache,
    advance_start: AdvanceStart,
) -> None:
    own = state.replicas[follower]
    second = own.log.length
    # The ordinary fetch supplies the guards and the leader's part. The record that it appends is overwritten below, so
    # cancel that event before users' handlers hear of it.
    with Unfinished() as fetch:
        run_handler(single.fetch, state, follower, leader, _is_part=True)
    fetch.cancel("append")
    source = batch()
    # In the example: copy offsets 0 to 5, note the batch's epoch at 4, and hide 0 to 3 below the log start.
    begin_at(own, source.log, second + 1)
    epoch_cache.appended(own, source.log[second].epoch, second - 1)
    advance_start(own, maximum(second - 1, source.log_start))
    own.high_watermark = maximum(own.log_start, minimum(source.high_watermark, second + 1))
    announce_restart(state, follower)
    fetch.finish()


@action(describe=text.describe_append_overlap, draws=text.draw_fetch_batch, fair="weak")
def append_overlapping_batch(state: State, follower: Replica, leader: Replica, *, single: Single) -> None:
    """KAFKA-3919: a follower appends a batch that begins below its log end."""
    require(is_inside_batch(state, leader, state.replicas[follower].log.length))
    run_handler(single.fetch, state, follower, leader, _is_part=True)


# The core actions stop at the borders of batches, except as parts of the actions above


def commits_one(state: State, leader: Replica, *, _is_part: bool = False) -> None:
    require(_is_part or ~is_half(FIRST, state, leader, state.replicas[leader].high_watermark))


def fetches_one(state: State, follower: Replica, leader: Replica, *, _is_part: bool = False) -> None:
    offset = state.replicas[follower].log.length
    if not _is_part:
        require(~is_inside_batch(state, leader, offset), ~is_inside_batch(state, leader, offset + 1))


# A power loss keeps the first `kept` entries of a log, and must not cut between the halves of a stored batch.
def loses_whole_batches(state: State, replica: Replica, kept: Offset, *, is_stored: IsStored) -> None:
    # A cut at 0 splits nothing. Nor does a cut after a first half that retention has already deleted.
    if kept > 0:
        require(~(is_inside_batch(state, replica, kept) & is_stored(state, replica, kept - 1)))


def deletes_whole_batches(state: State, replica: Replica, offset: Offset, *, _is_part: bool = False) -> None:
    """Only DeleteRecords, at the leader, can put the log start inside a batch."""
    require(_is_part or presumes_leadership(state, replica) | ~is_inside_batch(state, replica, offset))


# Narrow the test of whether a replica stores a record: a first half without its second half is only a gap.
def unless_torn(usual: IsStored) -> IsStored:
    def is_untorn(state: State, replica: Replica, offset: Number | int) -> Truth:
        is_stored = usual(state, replica, offset)
        return is_stored & implies(is_half(FIRST, state, replica, offset), is_inside_batch(state, replica, offset + 1))

    return is_untorn


# Properties and reductions


@invariant
def offsets_increase(state: State) -> Truth:
    """No batch in a log begins at an offset that the previous batch has used."""
    return all_of(
        implies(is_inside_batch(state, replica, offset), is_half(FIRST, state, replica, offset - 1))
        for replica in state.replicas
        for offset in state.visible
    )


# Only records that have been written are marked as halves. To show that the order of two writes does not matter, the
# checker swaps their record numbers, and must know that unused numbers have no marks.
@lemma
def batched_records_were_written(state: State) -> Truth:
    """Lets two writes exchange their record numbers."""
    return all_of(
        implies(state.batched_records[record_id] > 0, record_id < state.next_record)
        for record_id in state.batched_records
    )


@reachable
def batch_committed(state: State) -> Truth:
    """A batch of two records is committed."""
    return any_of(
        is_inside_batch(state, replica, state.replicas[replica].high_watermark - 1) for replica in state.replicas
    )


# `late(actions)(condition)` lets a search skip the actions where the condition holds. Here the broker is in an old
# leader epoch, so it could have taken the step before that epoch ended.
batches_in_old_epoch: Final = late(write_batch, commit_batch, commit_gap)(leads_old_epoch.function)
fetches_in_old_epoch: Final = follows_old_epoch.function


def if_log_is_empty(state: State, follower: Replica) -> Truth:
    """An empty log has nothing to lose by restarting."""
    return all_of(state.replicas[follower].log_start == state.replicas[follower].log.length)


# These are the settings that a spec can choose. Each lists the other settings that it needs, of which any entry will
# do. `WITH_LEDGER` are those that track acknowledgements, and `UNDELAYED` those without late fetch responses.
_RESTART: Final = rule_feature(
    "batch_restart",
    "whether a follower restarts its log for a batch that spans its log end (KAFKA-6975)",
    ("batches=up-to-two with retention=delete",),
    {"if-empty": if_log_is_empty, "never": lambda *_: False},
    "state follower",  # the parameters of a user's own function
)
FEATURES: Final = (
    Feature("batches", ("one-record", "up-to-two"), "how many records a batch can have", WITH_LEDGER),
    Feature(
        "overlapping_batch",
        ("rejected", "appended"),
        "what a follower does with a batch that begins below its log end (KAFKA-3919)",
        tuple(f"batches=up-to-two with {need}" for need in UNDELAYED),
    ),
    _RESTART,
)


def install(model: Model) -> None:
    if model.features.batches == "one-record":
        return
    # This adds the test `is_stored`, which is narrowed below.
    allow_deletion(model)
    model.variables(batched_records=(Map(model.record, Range(0, SECOND)), "A record is 0 alone, 1 first, 2 second."))
    # Look up the actions that commit and fetch one record, and make them and `write` callable within a larger step.
    commit = model.get("advance_high_watermark")
    fetch = record_fetch(model)
    model.provide(single=Single(*map(model._as_part, ("write", commit, fetch))))
    model.before(commit, commits_one)
    model.on("power_loss", loses_whole_batches)
    model.wrap("is_stored", unless_torn)
    fetching = [fetch_batch]
    if model.features.overlapping_batch == "appended":
        fetching.append(append_overlapping_batch)
    if model.features.retention != "none":
        fetching.append(restart_at_batch)
        model.provide(batch_restart=model.chosen(_RESTART))
        model.before("delete_records", deletes_whole_batches)
    model.add(write_batch, commit_batch, commit_gap, offsets_increase, batch_committed)
    # A `structural` lemma serves only to prove that skipping steps is sound.
    model.add(batches_in_old_epoch, *structural(batched_records_were_written))
    if model.features.fetch_answers != "may-be-late":  # otherwise `delayed.py` has the fetches
        model.before(fetch, fetches_one)
        model.add(*fetching, late(*fetching)(fetches_in_old_epoch))
    # A model may never have a gap, so do not warn if this action never runs.
    model.optional.add("commit_gap")
    text.redraw(model, text.draw_batches, "batched_records")
