"""More protocols whose progress others have published: those in which something waits in a queue."""

from __future__ import annotations

from typing import Any

from liveness_models import taking

from tidegauge.model.language import (
    Map,
    Option,
    Protocol,
    Range,
    Set,
    action,
    all_of,
    always_eventually,
    invariant,
    leads_to,
    none,
    progress,
    protocol,
    require,
    where,
)


@progress
def sent_is_received(state: Any) -> Any:
    return leads_to((state.sent == 0) & (state.send_bit != state.acknowledged), state.received == 0)


def alternating_bit(receiving: str = "strong", length: int = 2) -> Protocol:
    """Values over channels that lose messages ("Specifying Systems", 14.3): what is sent is received if receiving is
    strongly fair. Weak fairness is not enough, as a channel may be empty again and again."""
    bit, value, place = Range(0, 1), Range(0, 1), Range(0, length - 1)

    @action
    @taking(value)
    def send_new(state: Any, v: Any) -> None:
        require(state.acknowledged == state.send_bit, has_room(state.messages))
        state.sent = v
        state.send_bit = 1 - state.send_bit
        append(state.messages, 2 * state.send_bit + v)

    @action(fair="weak")
    def send_again(state: Any) -> None:
        require(state.acknowledged != state.send_bit, has_room(state.messages))
        append(state.messages, 2 * state.send_bit + state.sent)

    @action(fair=receiving)
    def receive(state: Any) -> None:
        message = state.messages[0]
        require(message.is_some)
        state.receive_bit = where(message >= 2, 1, 0)
        state.received = where((message == 1) | (message == 3), 1, 0)
        drop(state.messages, 0)

    @action(fair="weak")
    def acknowledge(state: Any) -> None:
        require(has_room(state.answers))
        append(state.answers, state.receive_bit)

    @action(fair=receiving)
    def hear_answer(state: Any) -> None:
        answer = state.answers[0]
        require(answer.is_some)
        state.acknowledged = where(answer == 1, 1, 0)
        drop(state.answers, 0)

    @action
    @taking(place, Range(0, 1))
    def lose(state: Any, p: Any, is_answer: Any) -> None:
        queue = state.answers if int(is_answer) else state.messages
        require(queue[p].is_some)
        drop(queue, int(p))

    @taking(bit, value, value)
    def start(state: Any, b: Any, sent: Any, received: Any) -> None:
        state.send_bit, state.receive_bit, state.acknowledged = b, b, b
        state.sent, state.received = sent, received

    queues = {"messages": Map(place, Option(Range(0, 3))), "answers": Map(place, Option(bit))}
    bits = dict.fromkeys(("send_bit", "acknowledged", "receive_bit", "sent", "received"), bit)
    actions = [send_new, send_again, receive, acknowledge, hear_answer, lose]
    return protocol(
        "alternating_bit", variables={**queues, **bits}, actions=actions, progress=[sent_is_received], initial=start
    )


@invariant
def one_writer_alone(state: Any) -> Any:
    return (state.writers.size <= 1) & (state.readers.is_empty | state.writers.is_empty)


@progress
def everybody_reads(state: Any) -> Any:
    return always_eventually(state.readers.has(0))


@progress
def everybody_writes(state: Any) -> Any:
    return always_eventually(state.writers.has(0))


@progress
def nobody_reads_for_ever(state: Any) -> Any:
    return always_eventually(~state.readers.has(0))


def readers_writers(actors: int = 3, is_fair: bool = True) -> Protocol:
    """Requests are served in the order in which they come (tlaplus/Examples, ReadersWriters): everybody reads and
    writes again and again."""
    actor, place = Range(0, actors - 1), Range(0, 2 * actors - 1)
    request = Range(0, 2 * actors - 1)  # the actor, and as many more for who wants to write
    fair = "weak" if is_fair else None

    @action(fair="weak")
    @taking(request)
    def ask(state: Any, r: Any) -> None:
        require(all_of(state.waiting[p] != r for p in state.waiting))
        append(state.waiting, r)

    @action(fair=fair)
    @taking(request)
    def serve(state: Any, r: Any) -> None:
        require(state.waiting[0] == r, state.writers.is_empty)
        number = int(r)
        if number < actors:
            state.readers.add(number)
        else:
            require(state.readers.is_empty)
            state.writers.add(number - actors)
        drop(state.waiting, 0)

    @action(fair="weak")
    @taking(actor)
    def stop(state: Any, a: Any) -> None:
        require(state.readers.has(a) | state.writers.has(a))
        state.readers.remove(a)
        state.writers.remove(a)

    return protocol(
        "readers_writers",
        variables={"readers": Set(actor), "writers": Set(actor), "waiting": Map(place, Option(request))},
        actions=[ask, serve, stop],
        invariants=[one_writer_alone],
        progress=[everybody_reads, everybody_writes, nobody_reads_for_ever],
    )


def has_room(queue: Any) -> Any:
    return queue[len(list(queue)) - 1] == none


def append(queue: Any, value: Any) -> None:
    """Put a value into the first place that is free."""
    held = [queue[place] for place in queue]
    for place, each in enumerate(held):
        is_next = (each == none) & (held[place - 1] != none) if place else each == none
        queue[place] = where(is_next, value, each)


def drop(queue: Any, place: int) -> None:
    """Take a value out; those behind it move up."""
    held = [queue[each] for each in queue]
    for each in range(place, len(held)):
        queue[each] = held[each + 1] if each + 1 < len(held) else none
