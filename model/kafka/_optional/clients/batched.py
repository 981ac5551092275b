"""The consumer and the idempotent producer with batches of two records.

A consumer may stop or resume inside a batch, so it still reads one record at a time. A message of the producer is a
whole batch, which its last record stands for: that one is in a log, below a high watermark or at or after a log start
exactly if Kafka counts the batch so. Sequence numbers count batches, where Kafka's count records.

`features` has the spec's choice of Kafka's behaviours.

A truncation inside a batch leaves a gap, an offset at which `is_stored` is false. `install` adapts the clients of a
model that has batches. What it passes to `model.provide` reaches the actions as keyword parameters.

Source (4.3.1, read): LocalLog.read; UnifiedLog.analyzeAndValidateProducerState; ProducerStateEntry.findDuplicateBatch;
ProducerAppendInfo.checkSequence.
"""

from __future__ import annotations

from tidegauge.model.kafka._display import clients as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._optional.clients.consumers import log_start
from tidegauge.model.kafka._optional.clients.retries import MessageId, remember
from tidegauge.model.kafka._optional.storage import FIRST, SECOND
from tidegauge.model.kafka._optional.storage.batches import begin_batch
from tidegauge.model.kafka._optional.storage.deletion import IsStored
from tidegauge.model.kafka.core.state import Offset, Replica, State
from tidegauge.model.language import action, all_of, implies, require
from tidegauge.model.language.marks import Function


@action(describe=text.describe_fetch_over_gap, draws=text.draw_fetch, fair="weak")
def consumer_skips_gap(
    state: State, replica: Replica, offset: Offset, *, is_stored: IsStored, _consume: Function
) -> None:
    """The consumer fetches where a truncation has left a gap, and gets the next record, at `offset`."""
    position = state.consumer.position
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
    # Mark the next two records as the halves of one batch, and then run the producer's `write` for each.
    begin_batch(state, leader, records, log_size)
    for half in (FIRST, SECOND):
        _write_half(state, leader, message, _half=half)


def remember_batch(state: State, follower: Replica) -> None:
    """A restarted log has no producer state but that of the batch that it was restarted with."""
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
        model.replace("write_batch", write_batch)
        if features.retention != "none":
            is_late = features.fetch_answers == "may-be-late"
            model.after("restart_at_received_batch" if is_late else "restart_at_batch", remember_batch)
