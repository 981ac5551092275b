"""A trace as a space-time diagram: each message from the step that sends it to the one that receives or loses it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from tidegauge.checker._core.trace import Trace
from tidegauge.checker._explain.flights import Event as Event
from tidegauge.checker._explain.flights import Flight as Flight
from tidegauge.checker._explain.flights import declared_flights
from tidegauge.model.errors import ModelError
from tidegauge.model.language import telling
from tidegauge.model.language._internal.arguments import arguments_of
from tidegauge.model.language._internal.messages import networks
from tidegauge.model.language._internal.network import Dropped, InFlight
from tidegauge.model.language.drawing import Lane
from tidegauge.model.language.sequence_diagram import Message, Note
from tidegauge.model.language.show import drawn_step, snapshot


@dataclass(frozen=True, slots=True)
class Diagram:
    """`rows` has what each step draws, in order. `losses` says what is wrong with a participant's log at the end.
    `networks` names the protocol's `Messages` variables."""

    participants: tuple[str, ...]
    flights: tuple[Flight, ...]
    rows: tuple[tuple[Event | Note, ...], ...]
    losses: dict[str, str]
    networks: tuple[str, ...] = ()

    def in_flight(self, number: int, only_new: bool = False) -> list[str]:
        """After a step, in words. Equal messages to several receivers share an entry."""
        receivers: dict[tuple[int, str, str], list[str]] = {}
        for each in self.flights:
            is_sent = each.sent == number if only_new else each.sent <= number
            if is_sent and (each.ended is None or number < each.ended):
                key = (each.sent, each.message.sender, each.message.text)
                receivers.setdefault(key, []).append(each.message.receiver)
        return [f"{sender} → {', '.join(names)}: {text}" for (_, sender, text), names in receivers.items()]


def diagram_of(
    trace: Trace, lanes: Sequence[Lane], losses: Iterable[tuple[str, str]], needs_messages: bool = True
) -> Diagram | None:
    """None if it needs messages and has none. Participants stand in the order of their lanes."""
    flights, rows = follow(trace)
    if needs_messages and not flights and trace.protocol._in_flight is None:
        return None
    named = [name for each in flights for name in _channel(each.message)]
    named += [name for row in rows for each in row if isinstance(each, Note) for name in each.over]
    spelled = {name.casefold(): name for name in named}
    shown = [each.name for each in lanes if each.cells is not None or each.name.casefold() in spelled]
    participants = tuple(dict.fromkeys((*(spelled.get(name.casefold(), name) for name in shown), *named)))
    return Diagram(participants, tuple(flights), tuple(rows), dict(losses), tuple(networks(trace.protocol.variables)))


def follow(trace: Trace) -> tuple[list[Flight], list[tuple[Event | Note, ...]]]:
    """All messages in the order of sending, and the events of each step."""
    flights: dict[Flight, None] = {}
    rows: list[tuple[Event | Note, ...]] = []
    flying: dict[Flight, InFlight] = {}
    for number, state in enumerate(trace.states):
        step = trace.steps[number - 1] if number else None
        drawn = drawn_step(trace.protocol, step, trace.states[number - 1], state) if step else ()
        try:
            telling.answer(
                "following the messages",
                _end,
                telling.anything,
                (),
                {"trace": trace, "number": number, "flying": flying},
            )
            network = trace.protocol._in_flight or (lambda _: ())
            listed = telling.answer("listing the messages", network, list, (snapshot(trace.protocol, state),))
        except ModelError as slip:
            listed = [pending for flight, pending in flying.items() if flight.ended is None]
            drawn = (*drawn, Note((), telling.remark(slip)))
        ends = [each for each in flying if each.ended is not None]
        before = flying
        flying = _carried(flying, listed, drawn, number)
        for each in before:
            if each not in flying and each.ended is None:
                each.ended = number
                each.is_lost = True
                ends.append(each)
        starts = [each for each in flying if each not in before]
        rows.append(tuple(_events(drawn, ends, starts, number)))
        flights |= dict.fromkeys((*(each.flight for each in rows[-1] if isinstance(each, Event)), *starts))
        for each in (each for each in ends if not (each.is_lost and before[each].may_be_skipped)):
            each.is_late = any(_overtakes(other, each) for other in flights)
    declared, events = declared_flights(trace)
    for each in declared:
        each.is_late = any(_overtakes(other, each) for other in (*flights, *declared))
    rows = [(*first, *row, *last) for row, (first, last) in zip(rows, events, strict=True)]
    return sorted((*flights, *declared), key=lambda each: each.sent), rows


def _end(trace: Trace, number: int, flying: dict[Flight, InFlight]) -> None:
    """End the flights that a step receives or replaces."""
    if not flying:
        return
    step = trace.steps[number - 1]
    asked = (step.action, arguments_of(trace.protocol, step), snapshot(trace.protocol, trace.states[number]))
    for flight, each in flying.items():
        if each.arrives(*asked) or each.replaces(*asked):
            flight.ended = number
            flight.is_lost = not each.arrives(*asked)


def _carried(
    before: dict[Flight, InFlight], listed: list[InFlight], drawn: Sequence[Message | Note], number: int
) -> dict[Flight, InFlight]:
    """The flight of each listed message: the oldest equal one that has not ended, or else a new one."""
    channels = [_channel(each) for each in drawn if isinstance(each, Message)]
    flying: dict[Flight, InFlight] = {}
    for each in listed:
        equal = [old for old in before if old.message == each.message and old not in flying]
        if each.has_parts:
            equal += [
                old
                for old in before
                if old.ended and before[old].has_parts and _channel(old.message) == _channel(each.message)
            ]
        if waiting := [old for old in equal if old.ended is None]:
            flying[waiting[0]] = each
        elif not each.is_uncertain or _channel(each.message) in channels:
            # A message that stays listed after its receipt may arrive again, and was not sent again.
            flying[Flight(each.message, next((old.sent for old in equal if not old.is_lost), number))] = each
    return flying


def _events(
    drawn: Sequence[Message | Note], ends: list[Flight], starts: list[Flight], number: int
) -> Iterator[Event | Note]:
    """A message that the step draws is one that it receives or sends, or else one that takes no time."""
    arrived = [each for each in ends if not each.is_lost]
    unnamed = [*reversed(arrived), *(each for each in starts if each.sent == number)]
    named: list[Event | Note] = []
    for one in drawn:
        if isinstance(one, Dropped):
            named.append(Event(Flight(one.message, number, number, is_lost=True), one.text))
        elif isinstance(one, Message):
            flight = next((each for each in unnamed if _channel(each.message) == _channel(one)), None)
            unnamed = [each for each in unnamed if each is not flight]
            named.append(Event(flight or Flight(one, number, number), one.text))
        else:
            named.append(one)
    yield from (Event(each) for each in ends if each in unnamed)
    yield from named
    yield from (Event(each) for each in ends if each.is_lost)
    yield from (Event(each) for each in starts if each in unnamed)


def _channel(message: Message) -> tuple[str, str]:
    return message.sender, message.receiver


def _overtakes(other: Flight, one: Flight) -> bool:
    """`other` is sent no sooner and arrives first, or it is sent later and arrives before `one` is dropped."""
    if other.fate != "received" or one.ended is None or _channel(other.message) != _channel(one.message):
        return False
    assert other.ended is not None
    if one.sent == other.sent and one.message.is_answer and other.message.is_answer:  # parts of one response
        return False
    if one.is_lost:
        return one.sent < other.sent and other.ended <= one.ended
    return one.sent <= other.sent and other.ended < one.ended
