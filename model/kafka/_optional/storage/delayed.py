"""Delayed fetch responses with batches. A response keeps the whole batch that the leader read, and the follower judges
it by its own log when it arrives.

`features` has the spec's choice of Kafka's behaviours.

A follower's `answers[leader]` is the response in flight. Its `record` is at the fetch offset, and `other_record` is the
other half of that batch, if any. `single` has the actions for one record, which the actions here run as parts of their
steps (`_is_part`). `batch_restart` says whether a follower may restart its log, and exists only with retention.

Source (4.3.1, read): Partition.readRecords and appendRecordsToFollowerOrFutureReplica;
ReplicaFetcherThread.processPartitionData; AbstractFetcherThread.processFetchRequest.
"""

from __future__ import annotations

from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._optional.storage import SECOND
from tidegauge.model.kafka._optional.storage import display as text
from tidegauge.model.kafka._optional.storage.batches import (
    Batch,
    Single,
    fetch_both_halves,
    is_inside_batch,
    restart_with,
)
from tidegauge.model.kafka._optional.storage.log_start import AdvanceStart
from tidegauge.model.kafka._proofs.reductions import follows_old_epoch
from tidegauge.model.kafka._protocol.fetch import Entry, Response, is_awaited
from tidegauge.model.kafka._protocol.state import forget_answer
from tidegauge.model.kafka.core.rules import EpochCache
from tidegauge.model.kafka.core.state import Answer, Replica, State
from tidegauge.model.language import Truth, action, any_of, copy_of, first, late, none, reachable, record, require
from tidegauge.model.language.marks import Function
from tidegauge.model.language.scalars import as_truth


def send_whole_batch(state: State, follower: Replica, leader: Replica) -> None:
    """The leader reads the batch that has the fetch offset, even if that begins below it."""
    broker, log = state.replicas[follower], state.replicas[leader].log
    # An offset `is_inside_batch` if it holds a second half. The fetch may ask for either half.
    cases = (
        ((broker.log.length == asked) & is_inside_batch(state, leader, second), log[other].id)
        for second in log.offsets[1:]
        for asked, other in ((second - 1, second), (second, second - 1))
    )
    broker.answers[leader].other_record = first(cases, otherwise=none)


def send_no_batch(state: State, follower: Replica, leader: Replica) -> None:
    state.replicas[follower].answers[leader].other_record = none


def receives_one(state: State, follower: Replica, leader: Replica, *, _is_part: bool = False) -> None:
    require(_is_part or state.replicas[follower].answers[leader].other_record == none)


def _overlaps(state: State, answer: Answer) -> Truth:
    """The batch in the response begins below the fetch offset."""
    halves = state.batched_records
    return any_of((answer.record == record_id) & (halves[record_id] == SECOND) for record_id in halves)


@action(describe=text.describe_receive_batch, draws=text.draw_receive_batch, fair="weak")
def receive_batch(state: State, follower: Replica, leader: Replica, *, single: Single) -> None:
    """The follower appends the batch of two records in the response."""
    broker, answer = state.replicas[follower], state.replicas[follower].answers[leader]
    require(follower != leader, answer.other_record != none, ~_overlaps(state, answer))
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
    broker, answer = state.replicas[follower], state.replicas[follower].answers[leader]
    second, records = (
        broker.log.length,
        [record(id=record_id, epoch=answer.epoch) for record_id in (answer.other_record, answer.record)],
    )
    log_start, high_watermark = answer.log_start, answer.high_watermark
    require(follower != leader, second > 0, answer.other_record != none, _overlaps(state, answer))
    require(batch_restart(state, follower))

    # `restart_with` calls this after it has run the ordinary receipt, which clears the response. So the response's
    # fields were read above.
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
    features = model.features
    if features.fetch_answers != "may-be-late":
        return
    if features.batches != "one-record":
        model.after("send_fetch", send_whole_batch)
        model.after("send_diverging_fetch", send_no_batch)
        model.before("receive_record", receives_one)
        receiving = [receive_batch, reject_batch]
        if features.retention != "none":
            receiving.append(restart_at_received_batch)
        # `late` lets a search skip these steps in an old leader epoch, since they could have been taken earlier.
        model.add(*receiving, late(*receiving)(follows_old_epoch.function), batch_in_flight)
        model.optional.add("reject_batch")
