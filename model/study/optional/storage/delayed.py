"""Models fetch responses that carry a batch of two records and arrive some steps after they were sent.

A leader always sends a whole batch. Suppose that its batch is at offsets 4 and 5. A follower that fetched from 4
appends both records (`receive_batch`). A follower that fetched from 5 gets a batch that overlaps its log. It either
discards its log and starts again with that batch (`restart_at_received_batch`), or drops the response (`reject_batch`).

A follower's `answers[leader]` is the response in flight. Its `record` is the id of the record at the fetch offset, and
`other_record` is the other half of that batch, or none. `require` states when a step can be taken.

The model fills in keyword-only parameters by name. `single` has the ordinary actions for one record, which the actions
here reuse. `batch_restart` says whether a follower may restart its log, and exists only if old records can be deleted
(retention). `epoch_cache` and `advance_start` update the epoch cache and the log start offset.

Source (4.3.1, read): Partition.readRecords and appendRecordsToFollowerOrFutureReplica;
ReplicaFetcherThread.processPartitionData; AbstractFetcherThread.processFetchRequest.
"""

from __future__ import annotations

from tidegauge.model.kafka.epoch_cache import EpochCache
from tidegauge.model.kafka.state import Answer, Replica, State
from tidegauge.model.language import Truth, action, any_of, copy_of, first, late, none, reachable, record, require
from tidegauge.model.language.marks import Function
from tidegauge.model.language.scalars import as_truth
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.optional.storage import SECOND
from tidegauge.model.study.optional.storage import display as text
from tidegauge.model.study.optional.storage.batches import (
    Batch,
    Single,
    fetch_both_halves,
    is_inside_batch,
    restart_with,
)
from tidegauge.model.study.optional.storage.log_start import AdvanceStart
from tidegauge.model.study.proofs.reductions import follows_old_epoch
from tidegauge.model.study.roles.fetch import Entry, Response, is_awaited
from tidegauge.model.study.roles.state import forget_answer


def send_whole_batch(state: State, follower: Replica, leader: Replica) -> None:
    """The leader reads the batch that has the fetch offset, even if that begins below it."""
    broker = state.replicas[follower]
    log = state.replicas[leader].log
    # Try each offset `second` at which the leader may hold the second half of a batch. If the follower's log ends at
    # either half, the response gets the other half too. `first` picks the case whose condition is true.
    cases = (
        ((broker.log.length == asked) & is_inside_batch(state, leader, second), log[other].id)
        for second in log.offsets[1:]
        for asked, other in ((second - 1, second), (second, second - 1))
    )
    broker.answers[leader].other_record = first(cases, otherwise=none)


def send_no_batch(state: State, follower: Replica, leader: Replica) -> None:
    # A response that reports diverging logs has no records.
    state.replicas[follower].answers[leader].other_record = none


def receives_one(state: State, follower: Replica, leader: Replica, *, _is_part: bool = False) -> None:
    # The action for one record must not split a batch, unless a batch's action runs it as its first half (`_is_part`).
    require(_is_part or state.replicas[follower].answers[leader].other_record == none)


def _overlaps(state: State, answer: Answer) -> Truth:
    """The batch in the response begins below the fetch offset."""
    # Each record is marked as alone, or as the first or second half of a batch.
    halves = state.batched_records
    return any_of((answer.record == record_id) & (halves[record_id] == SECOND) for record_id in halves)


@action(describe=text.describe_receive_batch, draws=text.draw_receive_batch, fair="weak")
def receive_batch(state: State, follower: Replica, leader: Replica, *, single: Single) -> None:
    """The follower appends the batch of two records in the response."""
    broker = state.replicas[follower]
    answer = state.replicas[follower].answers[leader]
    require(follower != leader, answer.other_record != none, ~_overlaps(state, answer))
    require(broker.log.capacity > 1)  # otherwise no leader can have written a batch
    # The ordinary action receives the first record, and clears the response. So first save the second record as an
    # `Entry(offset, record, epoch for the cache)`, which `fetch_both_halves` appends afterwards.
    second = Entry(broker.log.length + 1, record(id=answer.other_record, epoch=answer.epoch), answer.epoch)
    rest = Response(answer.high_watermark, [second])
    fetch_both_halves(state, follower, leader, single, lambda: rest)


@action(describe=text.describe_restart_at_received_batch, draws=text.draw_receive_batch, fair="weak")
def restart_at_received_batch(
    state: State,
    follower: Replica,
    leader: Replica,
    *,
    single: Single,
    batch_restart: Function,
    epoch_cache: EpochCache,
    advance_start: AdvanceStart,
) -> None:
    """KAFKA-6975: the batch in the response spans the follower's log end, and it restarts its log with that batch."""
    broker = state.replicas[follower]
    answer = state.replicas[follower].answers[leader]
    # The batch's second half belongs at the follower's log end, and so `other_record` is its first half.
    second = broker.log.length
    records = [record(id=record_id, epoch=answer.epoch) for record_id in (answer.other_record, answer.record)]
    log_start = answer.log_start
    high_watermark = answer.high_watermark
    require(follower != leader, second > 0, answer.other_record != none, _overlaps(state, answer))
    require(batch_restart(state, follower), broker.log.capacity > 1)

    # For the batch at 4 and 5, `restart_with` does three things:
    # 1. It runs the ordinary receipt, for its guards. That clears the response, whose fields were thus read above.
    # 2. It calls `batch` for a log with the two records at 4 and 5. A log is a list indexed by offset, so the
    #    follower's old entries serve as padding at 0 to 3.
    # 3. It moves the log start past that padding, which is how the model discards records.
    def batch() -> Batch:
        broker.log.truncate(second - 1)
        for entry in records:
            broker.log.append(entry)
        return Batch(copy_of(broker.log), log_start, high_watermark)

    restart_with(state, follower, leader, single, batch, epoch_cache, advance_start)


@action(describe=text.describe_reject_batch, draws=text.draw_receive_batch, fair="weak")
def reject_batch(state: State, follower: Replica, leader: Replica, *, batch_restart: Function | None = None) -> None:
    """The batch in the response begins below the follower's log end, so nothing of the response is applied. Kafka's
    follower then stops fetching until the next leader epoch; the model's may fetch again."""
    answer = state.replicas[follower].answers[leader]
    # A response is awaited if the follower still follows this leader, and its log still ends at the fetch offset.
    require(follower != leader, is_awaited(state, follower, leader), _overlaps(state, answer))
    require(batch_restart is None or ~as_truth(batch_restart(state, follower)))
    forget_answer(answer)


@reachable
def batch_in_flight(state: State) -> Truth:
    """A fetch response with a batch of two records is on its way."""
    replicas = state.replicas
    return any_of(
        replicas[follower].answers[leader].other_record.is_some for follower in replicas for leader in replicas
    )


def install(model: Model) -> None:
    # Extend the model only if the spec chooses both delayed responses and batches.
    features = model.features
    if features.fetch_answers != "may-be-late":
        return
    if features.batches != "one-record":
        # These functions run within the step of the named action, after or before its own code.
        model.after("send_fetch", send_whole_batch)
        model.after("send_diverging_fetch", send_no_batch)
        model.before("receive_record", receives_one)
        receiving = [receive_batch, reject_batch]
        if features.retention != "none":
            receiving.append(restart_at_received_batch)
        # `late` only speeds up searches. They may skip these steps while the follower's leader epoch is out of date,
        # since the steps could have been taken earlier in the run.
        model.add(*receiving, late(*receiving)(follows_old_epoch.function), batch_in_flight)
        # Many specs have no overlapping batch, so do not warn if this action is never enabled.
        model.optional.add("reject_batch")
