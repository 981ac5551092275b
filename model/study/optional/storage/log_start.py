"""Adds to the Kafka model the deletion of a log's oldest records, by retention or DeleteRecords.

Say that a leader has committed offsets 0 to 2, and a follower outside the ISR has only offset 0. In `delete_records`,
the leader moves its log start to 2. The follower can no longer fetch offset 1, so in `restart_log` it drops its log and
begins again at 2. Time and size are not modelled: a replica may delete at any moment. The log start survives crashes.

A log is a list indexed by offset, so deleted entries stay in it, and the function `is_stored` says which really exist.
`state.deleted_records` remembers what was deleted on purpose, so that the invariants do not count it as lost. `own` is
one replica's state, and `state.visible` has a key for every offset.

`install` adds all this to a model whose settings (`features`) ask for retention. What it passes to `model.provide`
reaches the actions as keyword parameters. `advance_start` raises a log start and trims the epoch cache. The three
settings in `_RULES` each select a function: Kafka's behaviour, or that of an old bug. What a fetch, a truncation and a
crash do with the log start is in their own files.

Source (4.3.1, read): UnifiedLog.deletableSegments, maybeIncrementLogStartOffset, truncateFullyAndStartAt, truncateTo;
Partition.readRecords; AbstractFetcherThread.fetchOffsetAndTruncate; ReplicaFetcherThread.processPartitionData.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, TypeAlias

from tidegauge.model.kafka.deletion import from_log_start
from tidegauge.model.kafka.display.retention import describe_delete_records, describe_restart_log, draw_restart_log
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.lemmas.retention import log_starts_below_high_watermark, log_starts_skip_only_deleted
from tidegauge.model.kafka.properties import log_start_in_range
from tidegauge.model.kafka.state import Offset, Replica, ReplicaState, State
from tidegauge.model.language import (
    Number,
    Truth,
    action,
    all_of,
    any_of,
    full_set,
    late,
    minimum,
    require,
    where,
)
from tidegauge.model.language.marks import Function
from tidegauge.model.language.values.sizeless import in_turn, is_symbolic
from tidegauge.model.study.extension.assembly import Model, structural
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.features import rule_feature
from tidegauge.model.study.extension.handlers import Unfinished, announce, run_handler
from tidegauge.model.study.extension.loader import OFFSET
from tidegauge.model.study.optional.storage import display as text
from tidegauge.model.study.optional.storage.deletion import (
    UNDELAYED,
    WITH_LEDGER,
    allow_deletion,
    note_deleted,
    record_fetch,
)
from tidegauge.model.study.proofs.reductions import follows_old_epoch, is_behind
from tidegauge.model.study.roles.fetch import fetches, raise_log_start
from tidegauge.model.study.roles.follower import truncate_log

AdvanceStart: TypeAlias = Callable[[ReplicaState, Number], None]
OffsetRule: TypeAlias = Callable[..., Number]


# Actions


@action(describe=describe_delete_records)
def delete_records(
    state: State, replica: Replica, offset: Offset, *, retention_limit: OffsetRule, advance_start: AdvanceStart
) -> None:
    """Retention at any replica, or DeleteRecords at the leader, moves the log start offset."""
    own = state.replicas[replica]
    require(own.leader_epoch.is_some)
    require(own.log_start < offset, offset <= own.log.length)
    require(offset <= retention_limit(state, replica))
    expire(state, own, offset)
    advance_start(own, offset)


def _is_below_start(state: State, follower: Replica, leader: Replica) -> Truth:
    # The default test for OFFSET_OUT_OF_RANGE. The fixes in `fetch_range.py` also cover a fetch at the log start.
    start: Number = state.replicas[leader].log_start
    return state.replicas[follower].log.length < start


@action(describe=describe_restart_log, draws=draw_restart_log, fair="weak")
def restart_log(
    state: State,
    follower: Replica,
    leader: Replica,
    *,
    restarted_high_watermark: OffsetRule,
    advance_start: AdvanceStart,
    _is_out_of_range: Callable[[State, Replica, Replica], Truth] = _is_below_start,
) -> None:
    """OFFSET_OUT_OF_RANGE: the leader's log starts after the follower's ends, so the follower restarts there."""
    # Require that a fetch reaches the leader and passes its epoch check. `@takes` adds the keyword `fetch_fencing`, by
    # which a user's call can replace that check.
    fetches(state, follower, leader)
    own = state.replicas[follower]
    source = state.replicas[leader]
    require(_is_out_of_range(state, follower, leader))
    # This comes first because the rule may read the old high watermark, which `begin_at` resets.
    high_watermark = restarted_high_watermark(state, follower, source.log_start)
    begin_at(own, source.log, source.log_start)
    advance_start(own, source.log_start)
    own.high_watermark = high_watermark
    announce_restart(state, follower)


@action(describe=text.describe_racing_fetch)
def fetch_during_deletion(
    state: State,
    follower: Replica,
    leader: Replica,
    offset: Offset,
    *,
    fetch_one: Function,
    _delete: Function,
    response_log_start: OffsetRule,
    advance_start: AdvanceStart,
) -> None:
    """The leader's log start moves after it has read a follower's records, and before it completes the response."""
    at_read = state.replicas[leader].log_start
    # Run the ordinary fetch within this step. `Unfinished` holds back users' handlers of it until `finish`, when the
    # follower has its new log start.
    with Unfinished() as fetch:
        run_handler(fetch_one, state, follower, leader)
    # Run `delete_records` too. `_is_part` lifts the guard that a spec with batches adds to it.
    _delete(state, leader, offset, _is_part=True)
    advance_start(state.replicas[follower], response_log_start(state, leader, at_read))
    fetch.finish()


def expire(state: State, own: ReplicaState, end: Number) -> None:
    """Note the committed records from the log start up to `end` as deleted on purpose. The log does not change.

    With compaction, they also go into `expired_records`, so that invariants can tell which feature removed a record.
    """
    log = own.log
    deleted = state.deleted_records

    def expires(offset: Number | int) -> Truth:
        return all_of(own.log_start <= offset, offset < minimum(end, own.high_watermark))

    # A proof for all sizes cannot build a set in a loop, so it gets one formula. The loop below adds the same records.
    if is_symbolic(end) and not features.has_expired_records:
        records = full_set(deleted._domain.element)
        gone = records.filter(
            lambda record: any_of(expires(index) & log.has(index) & (log[index].id == record) for index in log.offsets)
        )
        state.deleted_records = deleted.union(gone)
        return
    for offset in in_turn(log.offsets):
        note_deleted(state, own, offset, expires(offset))
        if features.has_expired_records:
            expired = state.expired_records
            state.expired_records = where(expires(offset) & log.has(offset), expired.including(log[offset].id), expired)


def begin_at(own: ReplicaState, history: Any, end: Number) -> None:
    """Replace the log by the first `end` entries of the log `history`, so that the next record gets the offset `end`.

    Those entries are padding, which the caller hides by raising the log start.
    """
    # Truncating also resets what depends on the old log, such as the high watermark and the epoch cache.
    truncate_log(own, 0)
    own.log = history
    own.log.truncate(end)


def announce_restart(state: State, replica: Replica) -> None:
    """A restarted log has grown from nothing to its end."""
    # Tell users' handlers of "append" about each offset, as if the records had been fetched.
    log = state.replicas[replica].log
    for offset in in_turn(state.visible):
        announce("append", state, replica, offset, when=log.has(offset))


def is_done_truncating(state: State, follower: Replica, *_: Any) -> None:
    require(~state.replicas[follower].truncating)


# Properties and reductions


# `late(action)(condition)` lets a search skip the action where the condition holds. Here the follower is in an old
# leader epoch, so it could have taken the step before that epoch ended.
restarts_in_old_epoch: Final = late(restart_log)(follows_old_epoch.function)


# Rules


def up_to_high_watermark(state: State, replica: Replica) -> Number:
    """Only committed records are removed."""
    return state.replicas[replica].high_watermark


def up_to_log_end(state: State, replica: Replica) -> Number:
    return state.replicas[replica].log.length


def the_given_start(state: State, replica: Replica, log_start: Number) -> Number:
    """The log start offset that the leader had when it served the request."""
    return log_start


LIMITS: Final = {"high-watermark": up_to_high_watermark, "log-end": up_to_log_end}
# Each setting has a name, a description, its prerequisites, its functions with the default first, and the parameters
# and result type for a user's own function. `UNDELAYED` demands that fetch responses are never late, and `WITH_LEDGER`
# that the model tracks fetch offsets and acknowledgements.
_NEEDS: Final = ("retention=delete",)
_RULES: Final = (
    rule_feature(
        "retention_limit", "how far retention may delete (KAFKA-5634)", _NEEDS, LIMITS, "state replica", OFFSET
    ),
    rule_feature(
        "restarted_high_watermark",
        "the high watermark of a log restarted at the leader's log start (KAFKA-9491)",
        _NEEDS,
        {"log-start": the_given_start, "kept": lambda state, follower, _: state.replicas[follower].high_watermark},
        "state follower log_start",
        OFFSET,
    ),
    rule_feature(
        "response_log_start",
        "when the log start offset in a fetch response is read (KAFKA-7104)",
        tuple(f"retention=delete with {need}" for need in UNDELAYED),
        {"with-records": the_given_start, "afterwards": lambda state, leader, _: state.replicas[leader].log_start},
        "state leader log_start",
        OFFSET,
    ),
)
FEATURES: Final = (
    Feature(
        "retention", ("none", "delete"), "whether retention and DeleteRecords move the log start offset", WITH_LEDGER
    ),
    *_RULES,
)


def install(model: Model) -> None:
    features = model.features
    if features.retention == "none":
        return
    # Declare `deleted_records` and `is_stored`. The latter is then narrowed to the offsets from the log start on.
    allow_deletion(model)
    model.replica_variables(log_start=model.offset)
    model.provide(advance_start=raise_log_start, **{feature.name: model.chosen(feature) for feature in _RULES})
    model.wrap("is_stored", from_log_start)
    model.add(delete_records, restart_log, log_start_in_range, log_starts_below_high_watermark)
    # Lemmas are helper invariants for proofs. The proof that `late` steps can be skipped may use a `structural` one.
    model.add(log_starts_skip_only_deleted, *structural(log_starts_below_high_watermark))
    # The search may also skip deletions at a broker that has yet to learn the current leader epoch.
    model.add(late(delete_records)(is_behind), restarts_in_old_epoch)
    if features.response_log_start != "with-records":  # otherwise the race equals a fetch followed by a deletion
        model.add(fetch_during_deletion)
        # `_as_part` turns an action into a function, so that the race can run a fetch and a deletion in one step.
        model.provide(fetch_one=model._as_part(record_fetch(model)), _delete=model._as_part(delete_records))
    # Where truncation is a phase of its own, a follower must finish it before it fetches.
    if features.truncates != "on-fetch":
        model.before(restart_log, is_done_truncating)
