"""Adapts the model's consumer and idempotent producer to logs in which two records can form one batch.

Suppose that a batch has the offsets 0 and 1, and a replica truncates to 1. Kafka removes the whole batch, yet sets the
log end to 1, where the next record then goes. Offset 0 is now a gap, at which `is_stored` is false. The consumer
reads one record at a time and would be stuck there, so `consumer_skips_gap` moves it to 1 and reads that record.

The producer sends and retries a batch as one message with one sequence number, whereas Kafka numbers each record.
`write_batch` attaches the message only to the batch's last record. The code for single records in `retries.py` thus
looks at that record to tell whether the batch is in a log, committed or deleted, which gives the same answer as Kafka.

`install` runs when the model is assembled, with the spec's settings as `features`. Both actions reuse the action for a
single record, which `model.provide` hands to them as the keyword parameter `_consume` or `_write_half`. `records` and
`log_size` are the model's limits on records written and on a log's length.

Source (4.3.1, read): LocalLog.read; UnifiedLog.analyzeAndValidateProducerState; ProducerStateEntry.findDuplicateBatch;
ProducerAppendInfo.checkSequence.
"""

from __future__ import annotations

from tidegauge.model.kafka.deletion import IsStored
from tidegauge.model.kafka.state import Offset, Replica, State
from tidegauge.model.language import action, all_of, implies, require
from tidegauge.model.language.marks import Function
from tidegauge.model.study.display import clients as text
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.optional.clients.consumers import log_start
from tidegauge.model.study.optional.clients.retries import MessageId, remember
from tidegauge.model.study.optional.storage import FIRST, SECOND
from tidegauge.model.study.optional.storage.batches import begin_batch


@action(describe=text.describe_fetch_over_gap, draws=text.draw_fetch, fair="weak")
def consumer_skips_gap(
    state: State, replica: Replica, offset: Offset, *, is_stored: IsStored, _consume: Function
) -> None:
    """The consumer fetches where a truncation has left a gap, and gets the next record, at `offset`."""
    position = state.consumer.position
    # The position must not have been deleted by retention, and every offset from there up to `offset` must be a gap.
    require(log_start(state.replicas[replica]) <= position.offset, position.offset < offset)
    skipped = (gap_offset for gap_offset in state.replicas[replica].log.offsets if gap_offset < offset)
    require(
        all_of(implies(position.offset <= gap_offset, ~is_stored(state, replica, gap_offset)) for gap_offset in skipped)
    )
    position.offset = offset
    _consume(state, replica, offset)


@action(describe=text.describe_write_batch, draws=text.draw_write_batch)
def write_batch(
    state: State, leader: Replica, message: MessageId, *, records: int, log_size: int, _write_half: Function
) -> None:
    """A produce request with two records, or its retry, arrives. The leader checks and appends it as a whole."""
    # Mark the next two records as the halves of one batch, and then run the producer's `write` for each. Both calls
    # append a record. Only FIRST checks the sequence number, and only SECOND notes that the message is written.
    begin_batch(state, leader, records, log_size)
    for half in (FIRST, SECOND):
        _write_half(state, leader, message, _half=half)


def remember_batch(state: State, follower: Replica) -> None:
    """A restarted log has no producer state but that of the batch that it was restarted with."""
    # Note the log's last record as one by which the broker can recognise a retry as a duplicate.
    remember(state, follower, state.replicas[follower].log.length - 1)


def install(model: Model) -> None:
    features = model.features
    if features.batches == "one-record":
        return
    if features.consumer != "none":
        # `_as_part` gives a function that runs an existing action inside a larger step.
        model.provide(_consume=model._as_part("consumer_fetches"))
        model.add(consumer_skips_gap)
        # Many specs have no gap, so it is not reported if this action is never enabled.
        model.optional.add("consumer_skips_gap")
    if features.retries != "none":
        model.provide(_write_half=model._as_part("write"))
        # `storage/batches.py` has added an action of this name, for a producer that never retries.
        model.replace("write_batch", write_batch)
        # With retention, a follower that is behind the leader's log start drops its log, and begins again with a
        # fetched batch. Which action does that depends on whether fetch responses can be delayed.
        if features.retention != "none":
            is_late = features.fetch_answers == "may-be-late"
            model.after("restart_at_received_batch" if is_late else "restart_at_batch", remember_batch)
