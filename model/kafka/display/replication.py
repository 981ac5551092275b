"""Describes the steps of leaders and followers in a printed trace.

Each function gets the states before and after a step, and the action's arguments. `describe_X` returns a sentence for
the action X, such as "B becomes follower of A in epoch 1 and keeps its log." `draw_X` returns the arrows and notes of a
sequence diagram. The helper `cut` supplies phrases such as "truncates nothing (log end 2)".

Many functions look alike, because versions of the model divide a follower's work into different actions:

    become_follower, replicate   it truncates as soon as it learns of a leader, and then copies records
    adopt_leader, truncate       it keeps its log at first, and truncates in a later step
    follow, ask_and_truncate     it asks the leader where its last epoch ends, and truncates by the answer
    fetch_*                      a fetch and its response are one step, with an action for each outcome
    send_fetch, receive_*        they are two steps, between which the response waits in `answers[leader]`
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Final, TypeAlias

from tidegauge.model.kafka.display.phrases import (
    control_message,
    cut,
    epoch_starts,
    fetch_arrows,
    truncation_note,
    watermark,
)
from tidegauge.model.kafka.epoch_cache import UNDEFINED
from tidegauge.model.language.messages.network import Dropped
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import Snapshot

#: The states do not show what was said within a step. Given a state, a follower and a leader, this recomputes the epoch
#: asked about, and the epoch and end offset of the response. It is None in a protocol that only borrows Kafka's
#: actions, whose texts then omit these numbers.
Lookup: TypeAlias = Callable[[Snapshot, str, str], Sequence[int]] | None


def draw_follow(before: Snapshot, after: Snapshot, follower: str, leader: str, epoch: int) -> tuple[Drawn, ...]:
    return control_message(after, follower, epoch), *truncation_note(before, after, follower)


def draw_fetch_record(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    record = after.replicas[follower].log[-1]
    return fetch_arrows(before, follower, leader, f"{record.id} of epoch {record.epoch}, {_watermark(before, leader)}")


def describe_follow(before: Snapshot, after: Snapshot, follower: str, leader: str, epoch: int) -> str:
    text = f"{follower} becomes follower of {leader} in epoch {epoch}"
    if after.replicas[follower].truncating:
        return f"{text}; truncation is pending."
    return f"{text} and {cut(before, after, follower)}."


def describe_ask_and_truncate(
    before: Snapshot, after: Snapshot, follower: str, leader: str, *, _lookup: Lookup = None
) -> str:
    suffix = ", and must ask again" if after.replicas[follower].truncating else ""
    if _lookup:
        asked_epoch, epoch, end = _lookup(before, follower, leader)
        return (
            f"To truncate, {follower} asks {leader} where epoch {asked_epoch} ends; "
            f"{leader}'s epoch cache is {_format_cache(before, leader)}. "
            f"{leader} returns {_end_text(epoch, end)}. "
            f"{_format_truncation(before, after, follower, asked_epoch, epoch)}{suffix}."
        )
    return f"{follower} asks {leader} where {follower}'s last epoch ends, and {cut(before, after, follower)}{suffix}."


def draw_ask_and_truncate(
    before: Snapshot, after: Snapshot, follower: str, leader: str, *, _lookup: Lookup = None
) -> tuple[Drawn, ...]:
    if _lookup:
        asked_epoch, epoch, end = _lookup(before, follower, leader)
        request = _draw_request(before, follower, leader, f"OffsetsForLeaderEpoch: epoch {asked_epoch}")
        response = _end_text(epoch, end)
    else:
        request = (Message(follower, leader, "OffsetsForLeaderEpoch"),)
        response = "EpochEndOffset"
    exchange = *request, Message(leader, follower, response, is_answer=True)
    drawing = *exchange, *truncation_note(before, after, follower)
    if after.replicas[follower].truncating:
        return *drawing, Note((follower,), "must ask again")
    return drawing


def describe_fetch_record(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    replica = after.replicas[follower]
    fetched = f"{replica.log[-1].id} at offset {len(replica.log) - 1}"
    return f"{follower} fetches {fetched} from {leader}; {watermark(before, after, follower)}."


def describe_fetch_nothing(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    text = f"{follower} fetches from {leader} at log end {len(after.replicas[follower].log)}"
    return f"{text}, and {leader} records that offset; {watermark(before, after, follower)}."


def draw_fetch_nothing(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return fetch_arrows(before, follower, leader, f"no record, {_watermark(before, leader)}")


def describe_fetch_out_of_range(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    return f"{follower} fetches beyond {leader}'s log end, and {cut(before, after, follower)}."


def draw_fetch_out_of_range(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    answer = f"out of range: log end {len(before.replicas[leader].log)}"
    return *fetch_arrows(before, follower, leader, answer), *truncation_note(before, after, follower)


def _watermark(before: Snapshot, leader: str) -> str:
    """The leader answers with what it knew before the fetch."""
    return f"high watermark {before.replicas[leader].high_watermark}"


def describe_become_leader(before: Snapshot, after: Snapshot, leader: str, epoch: int) -> str:
    replica = after.replicas[leader]
    end = len(replica.log)
    return f"{leader} becomes leader of epoch {epoch} with log end {end} and high watermark {replica.high_watermark}."


def draw_become_leader(before: Snapshot, after: Snapshot, leader: str, epoch: int) -> tuple[Drawn, ...]:
    replica = after.replicas[leader]
    text = f"leads epoch {epoch}: log end {len(replica.log)}, high watermark {replica.high_watermark}"
    return control_message(after, leader, epoch), Note((leader,), text)


def describe_write(before: Snapshot, after: Snapshot, leader: str) -> str:
    text = f"{leader} {draw_write(before, after, leader)[0].text}"
    record = after.replicas[leader].log[-1]
    return f"{text}, and acknowledges it at once." if _is_newly_acknowledged(before, after, record) else f"{text}."


def draw_write(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    log = after.replicas[leader].log
    return (Note((leader,), f"appends {log[-1].id} at offset {len(log) - 1} in epoch {log[-1].epoch}"),)


def describe_advance_high_watermark(before: Snapshot, after: Snapshot, leader: str) -> str:
    replica = after.replicas[leader]
    committed = replica.log[replica.high_watermark - 1]
    isr = ", ".join(replica.isr)
    acknowledged = " and acknowledged" if _is_newly_acknowledged(before, after, committed) else ""
    text = f"{leader} advances its high watermark to {replica.high_watermark}"
    return f"{text}: {committed.id} is committed{acknowledged} with ISR {{{isr}}}."


def draw_advance_high_watermark(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    replica = after.replicas[leader]
    committed = replica.log[replica.high_watermark - 1].id
    return (Note((leader,), f"advances its high watermark to {replica.high_watermark}: {committed} is committed"),)


def _is_newly_acknowledged(before: Snapshot, after: Snapshot, record: Snapshot) -> bool:
    """Whether the step acknowledges the record; not all variants have acknowledgements."""
    ledgers = (getattr(state, "acknowledged", {}) for state in (before, after))
    old, new = (ledger.get(record.id) for ledger in ledgers)
    return old is None and new is not None


def describe_fetch_diverging(
    before: Snapshot, after: Snapshot, follower: str, leader: str, *, _lookup: Lookup = None
) -> str:
    if _lookup:
        asked_epoch, epoch, end = _lookup(before, follower, leader)
        exchange = _format_diverging_fetch(before, follower, leader, asked_epoch, epoch, end)
        return f"{exchange}. {_format_truncation(before, after, follower, asked_epoch, epoch)}."
    return f"{follower} fetches, {leader} returns a diverging epoch, and {follower} {cut(before, after, follower)}."


def draw_fetch_diverging(
    before: Snapshot, after: Snapshot, follower: str, leader: str, *, _lookup: Lookup = None
) -> tuple[Drawn, ...]:
    if _lookup:
        asked_epoch, epoch, end = _lookup(before, follower, leader)
        response = Message(leader, follower, f"diverging {_end_text(epoch, end)}", is_answer=True)
        return (
            *_draw_diverging(before, follower, leader, asked_epoch),
            response,
            *truncation_note(before, after, follower),
        )
    return *fetch_arrows(before, follower, leader, "diverging epoch"), *truncation_note(before, after, follower)


def describe_fetch_unanswered(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    end = len(after.replicas[follower].log)
    return f"{follower} fetches from {leader} at offset {end}, and the response is lost."


def draw_fetch_unanswered(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    lost = Dropped((leader,), "the response is lost", Message(leader, follower, "fetch response", is_answer=True))
    return *draw_send_fetch(before, after, follower, leader), lost


def describe_send_fetch(
    before: Snapshot, after: Snapshot, follower: str, leader: str, *, _lookup: Lookup = None
) -> str:
    replica = after.replicas[follower]
    if replica.answers[leader].diverges_at is None:
        outcome = f"{leader} records that offset, and its response is in flight"
    elif _lookup:
        fetch_text = _format_diverging_fetch(before, follower, leader, *_lookup(before, follower, leader))
        return f"{fetch_text}; the response is in flight."
    else:
        outcome = f"{leader} finds that the logs diverge, and its response is in flight"
    return f"{follower} fetches from {leader} at offset {len(replica.log)}: {outcome}."


def draw_send_fetch(
    before: Snapshot, after: Snapshot, follower: str, leader: str, *, _lookup: Lookup = None
) -> tuple[Drawn, ...]:
    if _lookup and after.replicas[follower].answers[leader].diverges_at is not None:
        return _draw_diverging(before, follower, leader, _lookup(before, follower, leader)[0])
    return (Message(follower, leader, f"fetch from offset {len(before.replicas[follower].log)}"),)


def answer_text(answer: Snapshot) -> str:
    if answer.diverges_at is not None:
        return f"diverging {_end_text(answer.epoch, answer.diverges_at)}"
    payload = "no record" if answer.record is None else f"{answer.record} of epoch {answer.epoch}"
    return f"{payload}, high watermark {answer.high_watermark}"


def _end_text(epoch: int | None, offset: int | None) -> str:
    end = "no end offset" if offset in (None, UNDEFINED) else f"end offset {offset}"
    return f"{end}, no epoch" if epoch in (None, UNDEFINED) else f"epoch {epoch}, {end}"


def _format_cache(state: Snapshot, name: str) -> str:
    return f"[{epoch_starts(state.replicas[name].epoch_cache)}]"


def _format_truncation(before: Snapshot, after: Snapshot, follower: str, asked_epoch: int, epoch: int) -> str:
    """If the response is about another epoch, the follower looks that up in its own cache."""
    cache_clause = "" if epoch in (asked_epoch, UNDEFINED) else f", whose cache is {_format_cache(before, follower)},"
    return f"{follower}{cache_clause} {cut(before, after, follower)}"


def _format_diverging_fetch(
    before: Snapshot, follower: str, leader: str, asked_epoch: int, epoch: int, end: int
) -> str:
    request = (
        f"{follower} fetches from {leader} at offset {len(before.replicas[follower].log)} with last epoch {asked_epoch}"
    )
    response = f"{leader} returns diverging {_end_text(epoch, end)}"
    return f"{request}; {leader}'s epoch cache is {_format_cache(before, leader)}. {response}"


def _draw_request(before: Snapshot, follower: str, leader: str, text: str) -> tuple[Drawn, ...]:
    return Note((leader,), f"epoch cache {_format_cache(before, leader)}"), Message(follower, leader, text)


def _draw_diverging(before: Snapshot, follower: str, leader: str, asked_epoch: int) -> tuple[Drawn, ...]:
    text = f"fetch from offset {len(before.replicas[follower].log)}, last epoch {asked_epoch}"
    cache, request = _draw_request(before, follower, leader, text)
    return request, cache  # a late response starts at the note, and must not leave before the request arrives


# The functions that are given a `_lookup` when Kafka's model is built.
WITH_LOOKUP: Final = (
    *(describe_ask_and_truncate, describe_fetch_diverging, describe_send_fetch),
    *(draw_ask_and_truncate, draw_fetch_diverging, draw_send_fetch),
)
