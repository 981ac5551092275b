"""Describes the steps of the consumer, acknowledgements and the idempotent producer in a printed trace.

Each function gets the states before and after a step, and the action's arguments. `describe_*` returns a sentence, and
`draw_*` the arrows and notes of a sequence diagram. `with_*` adds a lane (a row) to the picture of a state.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Final

from tidegauge.model.kafka.display.lanes import without
from tidegauge.model.kafka.display.phrases import epoch_starts
from tidegauge.model.language.drawing import Badge, CellText, Drawer, Fact, Lane, Role
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note, StepDrawer
from tidegauge.model.language.show import Snapshot

CONSUMER: Final = "Consumer"


def with_consumer(lanes: Drawer) -> Drawer:
    """Add a lane with the records that the consumer has before its position."""

    def draw(state: Snapshot) -> tuple[Lane, ...]:
        return *lanes(without(state, "consumer", "committed_position", "reassignment_epochs")), _draw_consumer_lane(
            state
        )

    return draw


def _draw_consumer_lane(state: Snapshot) -> Lane:
    consumer = state.consumer
    # `read` has the record that the consumer got at each offset, without an id where it skipped the offset.
    records = list(consumer.position.read.values())[: max(0, consumer.position.offset)]
    cells = (
        CellText(record.id, record.epoch, f"e{record.epoch}") if record.id else CellText("skip") for record in records
    )
    badges = [Badge(consumer.phase, Role.DOWN if consumer.phase == "failed" else Role.NOTE)]
    if source := consumer.preferred or consumer.leader:
        badges.append(Badge(f"at {source}"))
    if consumer.leader_epoch is not None:
        badges.append(Badge(f"epoch {consumer.leader_epoch}"))
    facts = [Fact("position", _format_position(consumer.position))]
    if hasattr(state, "committed_position"):
        facts.append(Fact("committed", _format_position(state.committed_position)))
    return Lane("consumer", tuple(cells), badges=tuple(badges), facts=tuple(facts))


def _format_position(position: Snapshot) -> str:
    return f"offset {position.offset} ({'no epoch' if position.epoch is None else f'epoch {position.epoch}'})"


def _format_metadata(state: Snapshot) -> str:
    consumer = state.consumer
    epoch = ", without an epoch" if consumer.leader_epoch is None else f" epoch {consumer.leader_epoch}"
    pending = "; validation is pending" if consumer.phase == "validating" else ""
    return f"learns that {consumer.leader} leads{epoch}{pending}"


def _format_outcome(after: Snapshot) -> str:
    consumer = after.consumer
    if consumer.phase != "fetching":
        return "raises an error" if consumer.phase == "failed" else "must reset its position"
    return f"{'keeps' if consumer.error == 'ok' else 'rewinds to'} {_format_position(consumer.position)}"


def _exchange(replica: str, request: str, response: str) -> tuple[Drawn, ...]:
    return Message(CONSUMER, replica, request), Message(replica, CONSUMER, response, is_answer=True)


def _fetch(before: Snapshot, replica: str, response: str) -> tuple[Drawn, ...]:
    return _exchange(replica, f"fetch from offset {before.consumer.position.offset}", response)


def as_note(describe: Callable[..., str]) -> StepDrawer:
    """Draw a step that involves no replica as its sentence."""
    return lambda *states, **parameters: (Note((CONSUMER,), describe(*states, **parameters)),)


def describe_refresh(before: Snapshot, after: Snapshot, epoch: int) -> str:
    return f"The consumer {_format_metadata(after)}."


def draw_refresh(before: Snapshot, after: Snapshot, epoch: int) -> tuple[Drawn, ...]:
    return (Note((CONSUMER,), _format_metadata(after)),)


def describe_validate(before: Snapshot, after: Snapshot, leader: str) -> str:
    starts = epoch_starts(before.replicas[leader].epoch_cache)
    asked_epoch = before.consumer.position.epoch
    outcome = _format_outcome(after)
    return f"The consumer asks {leader} (epoch cache: {starts}) where epoch {asked_epoch} ends, and {outcome}."


def draw_validate(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    request = f"OffsetsForLeaderEpoch {before.consumer.position.epoch}"
    return *_exchange(leader, request, "EpochEndOffset"), Note((CONSUMER,), _format_outcome(after))


def describe_fetch(before: Snapshot, after: Snapshot, replica: str, offset: int) -> str:
    return f"The consumer reads {before.replicas[replica].log[offset].id} at offset {offset} from {replica}."


def describe_fetch_over_gap(before: Snapshot, after: Snapshot, replica: str, offset: int) -> str:
    fetch = describe_fetch(before, after, replica, offset)
    return f"{fetch} It skips a gap from offset {before.consumer.position.offset}."


def draw_fetch(before: Snapshot, after: Snapshot, replica: str, offset: int) -> tuple[Drawn, ...]:
    fetched = before.replicas[replica].log[offset]
    return _fetch(before, replica, f"{fetched.id} of epoch {fetched.epoch}")


def describe_out_of_range(before: Snapshot, after: Snapshot, leader: str) -> str:
    side = f"beyond {leader}'s log end" if after.consumer.error == "beyond_end" else f"below {leader}'s log start"
    return f"The consumer fetches offset {before.consumer.position.offset}, {side}, and {_format_outcome(after)}."


def draw_out_of_range(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return *_fetch(before, leader, "OFFSET_OUT_OF_RANGE"), Note((CONSUMER,), _format_outcome(after))


def describe_reset(before: Snapshot, after: Snapshot, leader: str) -> str:
    return f"The consumer resets to offset {after.consumer.position.offset}, which {leader} lists."


def draw_reset(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return _exchange(leader, "ListOffsets", f"offset {after.consumer.position.offset}")


def describe_redirect(before: Snapshot, after: Snapshot, leader: str, follower: str) -> str:
    return f"{leader} redirects the consumer to {follower}."


def draw_redirect(before: Snapshot, after: Snapshot, leader: str, follower: str) -> tuple[Drawn, ...]:
    return _fetch(before, leader, f"preferred read replica {follower}")


def describe_return(before: Snapshot, after: Snapshot) -> str:
    return f"The consumer stops fetching from {before.consumer.preferred}, and returns to {after.consumer.leader}."


def describe_commit(before: Snapshot, after: Snapshot) -> str:
    return f"The consumer commits {_format_position(after.committed_position)}."


def describe_restart(before: Snapshot, after: Snapshot, epoch: int) -> str:
    position = _format_position(after.committed_position)
    return f"A new consumer starts at the committed {position}, and {_format_metadata(after)}."


def describe_acknowledge(before: Snapshot, after: Snapshot, leader: str) -> str:
    acknowledged_ids = [name for name, offset in after.acknowledged.items() if offset != before.acknowledged[name]]
    watermark = after.replicas[leader].high_watermark
    text = f"{leader}, at high watermark {watermark}, completes delayed produce requests"
    return (
        f"{text}: {' and '.join(acknowledged_ids)} is acknowledged."
        if acknowledged_ids
        else f"{text}: too few replicas are in sync."
    )


def draw_acknowledge(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return (Note((leader,), "completes delayed produce requests"),)


PRODUCER: Final = "Producer"


def _format_message(state: Snapshot, message: str) -> str:
    batch = state.messages[message]
    return f"{message} (producer epoch {batch.bumps}, sequence {batch.sequence})"


def _format_append(after: Snapshot, leader: str) -> str:
    log = after.replicas[leader].log
    return f"appends it as {log[-1].id} at offset {len(log) - 1} in epoch {log[-1].epoch}"


def _format_arrival(before: Snapshot, leader: str, message: str) -> str:
    retry = "a retry of " if any(record.message == message for record in before.produced_records.values()) else ""
    return f"{leader} receives {retry}{_format_message(before, message)}"


def describe_write(before: Snapshot, after: Snapshot, leader: str, message: str) -> str:
    return f"{_format_arrival(before, leader, message)}, and {_format_append(after, leader)}."


def draw_write(before: Snapshot, after: Snapshot, leader: str, message: str) -> tuple[Drawn, ...]:
    return Message(PRODUCER, leader, _format_message(before, message)), Note((leader,), _format_append(after, leader))


def _format_batch_append(after: Snapshot, leader: str) -> str:
    log = after.replicas[leader].log
    return f"appends it as {log[-2].id} and {log[-1].id} at offset {len(log) - 2} in epoch {log[-1].epoch}"


def describe_write_batch(before: Snapshot, after: Snapshot, leader: str, message: str) -> str:
    return f"{_format_arrival(before, leader, message)}, and {_format_batch_append(after, leader)}."


def draw_write_batch(before: Snapshot, after: Snapshot, leader: str, message: str) -> tuple[Drawn, ...]:
    return Message(PRODUCER, leader, _format_message(before, message)), Note(
        (leader,), _format_batch_append(after, leader)
    )


def describe_response(before: Snapshot, after: Snapshot, leader: str, message: str) -> str:
    if after.messages[message].status == "acknowledged":
        return f"The producer learns from {leader} that {message} is committed."
    return f"{leader} refuses {_format_message(before, message)}, which follows no batch that it remembers."


def draw_response(before: Snapshot, after: Snapshot, leader: str, message: str) -> tuple[Drawn, ...]:
    return (Message(leader, PRODUCER, f"{message} {_status(after.messages[message])}", is_answer=True),)


def describe_rejection(before: Snapshot, after: Snapshot, message: str) -> str:
    return f"{message} fails with a non-retriable error, such as MESSAGE_TOO_LARGE."


def describe_bump(before: Snapshot, after: Snapshot) -> str:
    pending = [_format_message(after, name) for name, batch in after.messages.items() if batch.status == "pending"]
    return f"The producer bumps its epoch, and renumbers {' and '.join(pending) or 'nothing'}."


def _status(batch: Snapshot) -> str:
    return str(batch.status).replace("_", " ")


def with_producer(lanes: Drawer) -> Drawer:
    """Add a line for the producer, and name the messages in each log."""

    def with_messages(state: Snapshot, lane: Lane) -> Lane:
        if lane.name not in state.replicas:
            return lane
        log = state.replicas[lane.name].log
        message_names = " ".join(state.produced_records[record.id].message or "-" for record in log)
        return replace(lane, badges=(*lane.badges, Badge(message_names))) if message_names else lane

    def draw(state: Snapshot) -> tuple[Lane, ...]:
        other_lanes = lanes(without(state, "messages", "produced_records", "producer"))
        facts = (Fact(name, f"sequence {batch.sequence}, {_status(batch)}") for name, batch in state.messages.items())
        producer_lane = Lane("producer", badges=(Badge(f"producer epoch {state.producer.bumps}"),), facts=tuple(facts))
        return *(with_messages(state, lane) for lane in other_lanes), producer_lane

    return draw
