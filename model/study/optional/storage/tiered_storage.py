"""Tiered storage (KIP-405): leaders copy committed segments to a shared store, and replicas delete their local copies.

Say that the leader of epoch 1 has offsets 0 to 2. `copy_segment` uploads 0 and 1, as the segment with `epoch=1`,
`first=0` and `end=2`. `delete_local` then raises its `local_start` to 2, while its `log_start` stays 0. An empty
follower can no longer fetch those records, and must `rebuild_from_tier`. Finally retention removes the segment, by
`expire_segment` and `delete_segment`. The model keeps deleted records in `log`, and only moves the two starts.

The store is `state.remote_epochs`. Its entry for epoch 1 has that leader's `log` up to offset 2, and `ends[0] == 2`.
Where no segment begins, `ends` has `none`, which compares as -1. So `maximum(end, 0)` turns an end into a plain offset.

Segments of different leaders may overlap and, after an unclean election, disagree. A segment is in a replica's lineage
if its epochs fit that replica's epoch cache, which has each epoch's first offset. Remote metadata is always current,
and only the current leader deletes remote segments.

`install` adds all this to the model, which passes in the keyword-only parameters by name. Each of `_RULES` is such a
parameter, for which a spec chooses Kafka's behaviour with or without a bug. Two more are shared with retention:
`advance_start` raises a log start, and `is_stored` says whether an offset can be read. `@takes` adds a keyword by which
a user's call can replace a rule that the function's helpers use. `own` is one replica's state, and a loop over
`state.visible` runs over all offsets.

Source (4.3.1, read): RemoteLogManager, TierStateMachine.buildRemoteLogAuxState, UnifiedLog.truncateTo,
ReplicaManager.handleOffsetOutOfRangeError.
"""

from __future__ import annotations

from typing import Any, Final

from tidegauge.model.kafka.conditions import is_true_leader, presumes_leadership
from tidegauge.model.kafka.deletion import IsStored, is_deleted_at
from tidegauge.model.kafka.epoch_cache import epoch_at, of_log, trimmed
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.state import Epoch, Offset, Replica, ReplicaState, State
from tidegauge.model.language import (
    Map,
    Number,
    Option,
    Range,
    Record,
    Sequence,
    Truth,
    action,
    all_of,
    any_of,
    implies,
    invariant,
    lemma,
    maximum,
    minimum,
    none,
    reachable,
    require,
    where,
)
from tidegauge.model.language.marks import Function
from tidegauge.model.study.core.rules import always
from tidegauge.model.study.extension.assembly import Model, structural
from tidegauge.model.study.extension.features import rule_feature
from tidegauge.model.study.extension.loader import OFFSET
from tidegauge.model.study.optional.storage import display as text
from tidegauge.model.study.optional.storage.deletion import UNDELAYED
from tidegauge.model.study.optional.storage.log_start import (
    AdvanceStart,
    OffsetRule,
    announce_restart,
    begin_at,
    expire,
    is_done_truncating,
)
from tidegauge.model.study.optional.storage.remote_segments import (
    Segment,
    first_remote_offset,
    is_in_lineage,
    is_wholly_in_lineage,
    of_any_lineage,
    segment_at,
    segments,
    within_own_epoch,
)
from tidegauge.model.study.roles.fetch import checked, fetches


def _existing(state: State, epoch: Epoch, first: Offset) -> Segment:
    """Return the segment, and disable the calling action if there is no such segment."""
    require(first < state.remote_epochs[epoch].log.capacity)
    segment = segment_at(state, epoch, first)
    require(segment.end.is_some)
    return segment


# Actions


@action(describe=text.describe_copy_segment, draws=text.draw_copy_segment)
def copy_segment(
    state: State, leader: Replica, epoch: Epoch, first: Offset, end: Offset, *, copied_offset: OffsetRule
) -> None:
    """A leader copies the next committed segment. Replicas roll segments independently, so its first may overlap an
    earlier leader's."""
    broker = state.replicas[leader]
    copied = state.remote_epochs[epoch]
    require(first < end)
    require(presumes_leadership(state, leader), broker.leader_epoch == epoch)
    # `resume` is the first offset still to be copied. The segment must contain it, be on the local disk, be committed,
    # and not overlap this leader's earlier segments.
    resume = maximum(copied_offset(state, leader), broker.local_start)
    require(broker.local_start <= first, copied.log.length <= first, first <= resume)
    require(resume < end, end <= broker.high_watermark)
    # An epoch's segments share one copy of the log, and each is stored only as a range of it.
    copied.log = broker.log
    copied.log.truncate(end)
    copied.ends[first] = end


@action(describe=text.describe_delete_local)
def delete_local(state: State, replica: Replica, offset: Offset, *, copied_offset: OffsetRule) -> None:
    """Local retention deletes segments that the replica considers copied. The log start offset stays."""
    broker = state.replicas[replica]
    require(broker.leader_epoch.is_some)
    require(broker.local_start < offset, offset <= broker.high_watermark, offset <= copied_offset(state, replica))
    broker.local_start = offset


@action(describe=text.describe_expire_segment)
def expire_segment(
    state: State,
    leader: Replica,
    epoch: Epoch,
    first: Offset,
    *,
    lineage_test: Function,
    remote_expiry: Function,
    advance_start: AdvanceStart,
) -> None:
    """Retention expires the oldest remote segment of the leader's lineage."""
    broker = state.replicas[leader]
    segment = _existing(state, epoch, first)
    require(is_true_leader(state, leader))
    require(segment.covers(broker.log_start), segment.end <= broker.high_watermark)
    require(lineage_test(segment.epochs(broker), segment.end, broker.epoch_cache, broker.log.length))
    # Either the log start moves and `delete_segment` follows, or (KAFKA-15352) the segment goes and the start stays. In
    # both cases, `expire` tells the invariants that the records are deleted on purpose.
    moves_start = remote_expiry(state, leader)
    expire(state, broker, segment.end)
    advance_start(broker, where(moves_start, maximum(segment.end, 0), broker.log_start))
    state.remote_epochs[epoch].ends[first] = where(moves_start, segment.end, none)


@action(describe=text.describe_expire_segment, fair="weak")
def delete_segment(state: State, leader: Replica, epoch: Epoch, first: Offset) -> None:
    """The leader deletes the remote segments below its log start, oldest first."""
    segment = _existing(state, epoch, first)
    copied = state.remote_epochs[epoch]
    require(is_true_leader(state, leader))
    require(segment.end <= state.replicas[leader].log_start)
    require(~any_of(other.end.is_some & (other.end < segment.end) for other in segments(state)))
    copied.ends[first] = none
    # Forget the records beyond the last segment, which would only tell states apart.
    copied.log.truncate(maximum(0, *(copied.ends[offset] for offset in copied.ends)))


@action(describe=text.describe_rebuild, draws=text.draw_rebuild, fair="weak")
def rebuild_from_tier(state: State, follower: Replica, leader: Replica, epoch: Epoch, first: Offset) -> None:
    """OFFSET_MOVED_TO_TIERED_STORAGE: the follower restarts its log after the segment that precedes the leader's local
    log, and takes its epoch cache from that segment."""
    fetches(state, follower, leader)
    broker = state.replicas[follower]
    source = state.replicas[leader]
    segment = _existing(state, epoch, first)
    # The follower's next offset is one that the leader has only remotely.
    require(source.log_start <= broker.log.length, broker.log.length < source.local_start)
    require(segment.has(source.local_start - 1, epoch_at(source.epoch_cache, source.local_start - 1)))
    end = maximum(segment.end, 0)
    # The local log is now empty and begins at `end`. The segment's records fill the offsets below that.
    begin_at(broker, segment.log, end)
    broker.epoch_cache = trimmed(of_log(broker.epoch_cache, broker.log), source.log_start)
    broker.log_start, broker.local_start, broker.high_watermark = source.log_start, end, end
    # Tell users' handlers of "append" about each offset of the new log.
    announce_restart(state, follower)


# What the core actions do with a tiered log


def does_not_diverge(state: State, follower: Replica, leader: Replica, *_: Any) -> None:
    # A follower whose log diverges must truncate before it can rebuild.
    require(~checked(state, follower, leader).diverging)


def is_local(state: State, follower: Replica, leader: Replica) -> None:
    # An ordinary fetch is served only from the leader's local log.
    require(state.replicas[follower].log.length >= state.replicas[leader].local_start)


def only_at_leader(state: State, replica: Replica, offset: Offset) -> None:
    """Allow `delete_records` only at a leader. With tiering it means DeleteRecords, as retention is `delete_local`."""
    require(presumes_leadership(state, replica))


def note_expiry(state: State, leader: Replica, *_: Any) -> None:
    """Remember the highest log start that any leader has set, so that `log_is_readable` excuses what is below it."""
    # The invariant cannot use the current leader's own start, since that leader may have missed the deletion.
    state.expired_below = maximum(state.expired_below, state.replicas[leader].log_start)


def truncate_tiered(own: ReplicaState) -> None:
    """A truncation below the first local segment restarts the log there."""
    # A full truncation leaves no local record, and clears the epoch cache.
    is_full = own.log.length < own.local_start
    own.log_start = where(is_full, own.log.length, own.log_start)
    own.epoch_cache = own.epoch_cache.mapped(lambda _, start: where(is_full, none, start))
    own.local_start = minimum(own.local_start, own.log.length)


def keep_local_start(state: State, replica: Replica, kept: Offset) -> None:
    # A power loss shortens the log to `kept` records. It can take only local ones.
    require(kept >= state.replicas[replica].local_start)


def load_log_start(
    state: State, replica: Replica, *, loaded_log_start: OffsetRule, advance_start: AdvanceStart
) -> None:
    # After a restart, the spec's rule says where the log starts.
    advance_start(state.replicas[replica], loaded_log_start(state, replica))


def find_log_start(state: State, leader: Replica, *, leader_log_start: OffsetRule, advance_start: AdvanceStart) -> None:
    """Kafka retries until the high watermark allows the offset; the model goes as far as it can at once."""
    broker = state.replicas[leader]
    advance_start(broker, minimum(leader_log_start(state, leader), broker.high_watermark))


def with_local_start(usual: AdvanceStart) -> AdvanceStart:
    # Whenever the log start rises, the local start must keep up with it.
    def advance(own: ReplicaState, offset: Number) -> None:
        usual(own, offset)
        own.local_start = maximum(own.local_start, own.log_start)

    return advance


def in_either_tier(usual: IsStored) -> IsStored:
    """A remote read looks up the offset's epoch in the cache, and then a segment by epoch and offset."""

    def is_stored(state: State, replica: Replica, offset: Number | int) -> Truth:
        broker = state.replicas[replica]
        epoch = epoch_at(broker.epoch_cache, offset)
        is_remote = any_of(
            segment.has(offset, epoch) & (segment.log[offset].id == broker.log[offset].id)
            for segment in segments(state)
        )
        return usual(state, replica, offset) & any_of(broker.local_start <= offset, is_remote)

    return is_stored


# Properties


@invariant
def local_start_in_range(state: State) -> Truth:
    """On every replica, log start offset <= local log start offset <= log end offset."""
    return all_of(
        (state.replicas[replica].log_start <= state.replicas[replica].local_start)
        & (state.replicas[replica].local_start <= state.replicas[replica].log.length)
        for replica in state.replicas
    )


@invariant
def log_is_readable(state: State, *, is_stored: IsStored) -> Truth:
    """The current leader can read each of its committed records, locally or remotely, unless it was deleted on
    purpose and a log start has moved past it."""

    def has_expired(own: ReplicaState, offset: Offset) -> Truth:
        return all_of(offset < state.expired_below, is_deleted_at(state, own, offset))

    return all_of(
        implies(
            is_true_leader(state, leader) & (offset < state.replicas[leader].high_watermark),
            is_stored(state, leader, offset) | has_expired(state.replicas[leader], offset),
        )
        for leader in state.replicas
        for offset in state.visible
    )


@invariant
def log_start_is_current(state: State, *, is_stored: IsStored) -> Truth:
    """The current leader can read from its own log start on. A leader that missed a DeleteRecords violates this."""
    return all_of(
        _can_read_from(state, leader, state.replicas[leader].log_start, is_stored) for leader in state.replicas
    )


def _can_read_from(state: State, leader: Replica, start: Number, is_stored: IsStored) -> Truth:
    end = state.replicas[leader].high_watermark
    readable = all_of(
        implies((start <= offset) & (offset < end), is_stored(state, leader, offset)) for offset in state.visible
    )
    return implies(is_true_leader(state, leader), readable)


@invariant
def segments_can_expire(state: State, *, lineage_test: Function) -> Truth:
    """A remote segment that agrees with the current leader's log from its start on passes the lineage test, without
    which retention never deletes it."""

    def can_expire(own: ReplicaState, segment: Segment) -> Truth:
        agrees = all_of(
            implies(segment.covers(at) & (own.log_start <= at), own.log.has(at) & (own.log[at] == segment.log[at]))
            for at in own.log.offsets
        )
        return implies(
            (own.log_start < segment.end) & agrees,
            lineage_test(segment.epochs(own), segment.end, own.epoch_cache, own.log.length),
        )

    return all_of(
        implies(is_true_leader(state, leader), can_expire(state.replicas[leader], segment_at(state, epoch, first)))
        for leader in state.replicas
        for epoch in state.remote_epochs
        for first in state.visible
    )


@reachable
def record_only_remote(state: State) -> Truth:
    """A replica has deleted its local copy of a record that is still in the log."""
    return any_of(state.replicas[replica].log_start < state.replicas[replica].local_start for replica in state.replicas)


@lemma
def tiered_offsets_are_in_log(state: State) -> Truth:
    """No log starts beyond its end, and no remote segment ends beyond what its leader has copied."""
    copies = [state.remote_epochs[epoch] for epoch in state.remote_epochs]
    return all_of(
        *(state.replicas[name].log_start <= state.replicas[name].log.length for name in state.replicas),
        *(copied.ends[first] <= copied.log.length for copied in copies for first in copied.ends),
    )


# Rules


def own_log_start(state: State, replica: Replica) -> Any:
    """The replica keeps the log start offset that it had."""
    return state.replicas[replica].log_start


_NEEDS: Final = ("tiering=remote",)
# Each has a name, a description, the features that it needs, its choices (the default first), the parameters of a
# user's own rule, and `OFFSET` if it returns an offset and not a condition.
_RULES: Final = (
    rule_feature(
        "copied_offset",
        "how far a replica considers its log copied (KAFKA-15241)",
        _NEEDS,
        {"own-lineage": within_own_epoch, "any-lineage": of_any_lineage},
        "state replica",
        OFFSET,
    ),
    rule_feature(
        "loaded_log_start",
        "the log start offset of a tiered log after a restart (KAFKA-15351)",
        _NEEDS,
        {"checkpoint": own_log_start, "local-start": lambda state, replica: state.replicas[replica].local_start},
        "state replica",
        OFFSET,
    ),
    rule_feature(
        "leader_log_start",
        "where a new leader gets the log start offset of a tiered log (KAFKA-15351)",
        _NEEDS,
        {"remote": first_remote_offset, "kept": own_log_start},
        "state replica",
        OFFSET,
    ),
    rule_feature(
        "remote_expiry",
        "whether the log start moves before an expired remote segment is deleted (KAFKA-15352)",
        _NEEDS,
        {"start-first": always, "segment-first": lambda *_: False},
        "state leader",
    ),
    rule_feature(
        "lineage_test",
        "which epochs of a remote segment must be in the leader's cache (KAFKA-16511)",
        _NEEDS,
        {"untrimmed-epochs": is_in_lineage, "all-epochs": is_wholly_in_lineage},
        "epochs end cache log_end",
    ),
)
# Tiering needs retention. It is modelled only without compaction and larger batches, and with one of the settings in
# `UNDELAYED`, under which no fetch response is late.
FEATURES: Final = (
    Feature(
        "tiering",
        ("none", "remote"),
        "whether segments are copied to remote storage (KIP-405)",
        ("retention=delete",),
        {"remote": tuple(f"compaction=none with batches=one-record with {need}" for need in UNDELAYED)},
    ),
    *_RULES,
)


def install(model: Model) -> None:
    if model.features.tiering == "none":
        return
    size = model.bounds.log_size
    log = Sequence(Record(id=model.record, epoch=model.epoch).written("{id}(e{epoch})"), size)
    copied = Record(log=log, ends=Map(Range(0, size - 1), Option(model.offset)))
    model.variables(
        remote_epochs=(Map(model.epoch, copied), "Each leader's copied log, and its segments' ends by first offset."),
        expired_below=(model.offset, "History: the highest log start that a leader set on purpose."),
    )
    model.replica_variables(local_start=(model.offset, "The first offset that is stored locally."))
    model.provide(**{feature.name: model.chosen(feature) for feature in _RULES})
    model.wrap("advance_start", with_local_start)
    model.wrap("is_stored", in_either_tier)
    model.add(copy_segment, delete_local, expire_segment, delete_segment, rebuild_from_tier)
    model.add(local_start_in_range, log_is_readable, log_start_is_current, segments_can_expire, record_only_remote)
    # A `structural` lemma serves only to prove that a search's shortcuts are sound.
    model.add(*structural(tiered_offsets_are_in_log))
    # These handlers run as part of the step of the named action or event, so a `require` in one restricts that step.
    model.before(rebuild_from_tier, does_not_diverge if model.features.truncates == "on-fetch" else is_done_truncating)
    model.before("delete_records", only_at_leader)
    model.after("delete_records", note_expiry)
    model.after(expire_segment, note_expiry)
    model.on("fetch", is_local)
    model.on("truncate", truncate_tiered)
    model.on("power_loss", keep_local_start)
    model.on("restart", load_log_start)
    model.on("become_leader", find_log_start)
    # Show both tiers in the pictures of traces, with a row (lane) for the remote store.
    text.redraw(model, text.draw_tiers, "local_start", "remote_epochs", "expired_below")
    model.wrap("lanes", lambda draw_lanes: lambda state: (*draw_lanes(state), text.remote_lane(state)))
