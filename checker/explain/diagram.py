"""Lays out a trace as a diagram of messages between participants, which the exporters of pictures and graphs draw.

A trace has only states and steps, so the arrows must be reconstructed. Kafka's model has no queues, but can list the
messages in flight in a state (`in_flight`). Suppose that a fetch from B to A is first listed after step 3,
and is gone after step 6. That gives one `Flight`, sent at 3 and ended at 6. It was received if step 6 is its delivery,
and lost otherwise. It is marked late if another message from B to A overtook it.

Each action may also draw arrows and notes for its own step. Those are matched with the flights, so that no message
appears twice. An `Event` is the appearance of a flight in one step's row of the diagram.

For each step, `_follow_listed_messages` ends the delivered flights, pairs the listed messages with old or new flights,
and builds the row. A model may also keep messages in real variables (`Messages`). `record_messages` lists those,
`follow` merges the two sources, and `diagram_of` adds the participants.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from tidegauge.checker.core.trace import Trace
from tidegauge.model.errors import ModelError
from tidegauge.model.language import callbacks
from tidegauge.model.language.drawing import Lane
from tidegauge.model.language.flights import Flight, record_messages
from tidegauge.model.language.messages.messages import networks
from tidegauge.model.language.messages.network import Dropped, InFlight
from tidegauge.model.language.sequence_diagram import Message, Note
from tidegauge.model.language.show import drawn_step, snapshot
from tidegauge.model.language.values.arguments import arguments_of


@dataclass(frozen=True, slots=True)
class Event:
    """The start or the end of a flight, or both, with the step's own words for it if it has any."""

    flight: Flight
    text: str = ""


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
        """Describe the messages in flight after a step. Equal messages to several receivers share an entry."""
        receivers: dict[tuple[str, str], list[str]] = {}
        for flight in self.flights:
            if flight.is_in_flight(number) and not (only_new and flight.is_in_flight(number - 1)):
                text = f"{flight.message.text}, {flight.describe_origin(number)}"
                receivers.setdefault((flight.message.sender, text), []).append(flight.message.receiver)
        return [f"{sender} → {', '.join(names)}: {text}" for (sender, text), names in receivers.items()]

    def label_end(self, event: Event) -> str:
        """Return the text for the end of an arrow."""
        flight = event.flight
        # The event has this step's words for the message. They may be empty, or only the end of the message's own
        # text, as "offset 1" is of "fetch, offset 1". The message's text then says more.
        text = flight.message.text if flight.message.text.endswith(event.text) else event.text
        if flight.is_lost and not event.text:
            text = f"{flight.fate if self.networks else 'never applied'}: {text}"
        if flight.is_late:
            return f"LATE, {flight.describe_origin()}: {text}"
        return f"{text}, {flight.describe_origin()}" if self.networks and flight.sent != flight.ended else text


def diagram_of(
    trace: Trace, lanes: Sequence[Lane], losses: Iterable[tuple[str, str]], needs_messages: bool = True
) -> Diagram | None:
    """Build the diagram, or return None if it needs messages and has none.

    Participants stand in the order of their lanes (their rows in the picture of a state).
    """
    flights, rows = follow(trace)
    if needs_messages and not flights and trace.protocol._presentation.in_flight is None:
        return None
    mentioned_names = [name for flight in flights for name in _channel(flight.message)]
    mentioned_names += [name for row in rows for event in row if isinstance(event, Note) for name in event.over]
    # A lane and a message may spell a name in different case.
    spellings = {name.casefold(): name for name in mentioned_names}
    damage = dict(losses)
    network_names = tuple(networks(trace.protocol.variables))
    # Any log (`cells`) is drawn in a run of Kafka alone. A design's own messages may not concern an idle broker at all.
    has_all_logs = not (network_names and mentioned_names)
    lane_names = [
        lane.name
        for lane in lanes
        if lane.name.casefold() in spellings
        or (lane.cells is not None and (has_all_logs or lane.cells or lane.name in damage))
    ]
    participants = tuple(
        dict.fromkeys((*(spellings.get(name.casefold(), name) for name in lane_names), *mentioned_names))
    )
    return Diagram(participants, tuple(flights), tuple(rows), damage, network_names)


def follow(trace: Trace) -> tuple[list[Flight], list[tuple[Event | Note, ...]]]:
    """Return all messages in the order of sending, and the events of each step."""
    listed, rows = _follow_listed_messages(trace)
    declared = record_messages(trace.protocol, trace.steps, trace.states).flights
    addressed = [flight for flight in declared if flight.message.receiver]
    for flight in addressed:
        flight.is_late = any(_overtakes(other, flight) for other in (*listed, *addressed))
    rows = [tuple(_add_declared_events(row, declared, number)) for number, row in enumerate(rows)]
    return sorted((*listed, *addressed), key=lambda flight: flight.sent), rows


def _add_declared_events(row: Iterable[Event | Note], flights: list[Flight], number: int) -> Iterator[Event | Note]:
    """Yield a step's arrivals, its own drawing, its losses and its departures.

    An arrow is labelled at its end, or at its start if it never ends. A message without a receiver becomes a note.
    """
    ended = [flight for flight in flights if flight.ended == number and flight.message.receiver]
    yield from (Event(flight) for flight in ended if not flight.is_lost)
    yield from row
    yield from (Event(flight) for flight in ended if flight.is_lost)
    for flight in (flight for flight in flights if flight.sent == number):
        message = flight.message
        if not message.receiver:
            yield Note((message.sender,), f"sends {message.text}")
        elif flight.ended is None:
            place = "in the network for" if flight.reads else "in flight to"  # a reader may have been the receiver
            yield Event(flight, f"{place} {message.receiver}: {flight.label}")
        else:
            yield Event(flight)


def _follow_listed_messages(trace: Trace) -> tuple[list[Flight], list[tuple[Event | Note, ...]]]:
    """Return the flights and the rows for the messages that the model lists or draws."""
    flights: dict[Flight, None] = {}
    rows: list[tuple[Event | Note, ...]] = []
    # Each open flight is kept with the model's entry for it, which can tell whether a step receives the message.
    in_flight: dict[Flight, InFlight] = {}
    for number, state in enumerate(trace.states):
        step_drawing: tuple[Message | Note, ...] = ()
        if number > 0:
            step_drawing = drawn_step(trace.protocol, trace.steps[number - 1], trace.states[number - 1], state)
        try:
            pending_messages = _deliver_and_list(trace, number, in_flight)
        except ModelError as error:
            # The model's display code has failed. Keep the open flights, and show the error as a note.
            pending_messages = [pending for flight, pending in in_flight.items() if flight.ended is None]
            step_drawing = (*step_drawing, Note((), callbacks.remark(error)))
        ended_flights = [flight for flight in in_flight if flight.ended is not None]
        previous_flights = in_flight
        in_flight = _match_flights(in_flight, pending_messages, step_drawing, number)
        # A message that is no longer listed, and was not received, is lost.
        for flight in previous_flights:
            if flight not in in_flight and flight.ended is None:
                flight.ended = number
                flight.is_lost = True
                ended_flights.append(flight)
        new_flights = [flight for flight in in_flight if flight not in previous_flights]
        rows.append(tuple(_order_events(step_drawing, ended_flights, new_flights, number)))
        # Collect the flights in an ordered set, including those that begin and end within this step.
        flights |= dict.fromkeys((*(event.flight for event in rows[-1] if isinstance(event, Event)), *new_flights))
        for flight in ended_flights:
            # It is normal for some messages, such as metadata, to be skipped in favour of a newer one.
            is_skipped = flight.is_lost and previous_flights[flight].may_be_skipped
            if not is_skipped:
                flight.is_late = any(_overtakes(other, flight) for other in flights)
    return list(flights), rows


def _deliver_and_list(trace: Trace, number: int, in_flight: dict[Flight, InFlight]) -> list[InFlight]:
    """End the flights that a step delivers, and return the messages that the model lists after it.

    Both run the model's display code, so they go through `telling.answer`, which turns any failure into a `ModelError`.
    """
    arguments = {"trace": trace, "number": number, "in_flight": in_flight}
    callbacks.answer(
        "following the messages", _end_flights, form=callbacks.anything, snapshots=(), parameters=arguments
    )
    list_messages = trace.protocol._presentation.in_flight or (lambda _: ())
    state = snapshot(trace.protocol, trace.states[number])
    return callbacks.answer("listing the messages", list_messages, form=list, snapshots=(state,))


def _end_flights(trace: Trace, number: int, in_flight: dict[Flight, InFlight]) -> None:
    """End the flights that a step receives, or replaces by an equal message, which the list alone would not show."""
    if not in_flight:
        return
    step = trace.steps[number - 1]
    step_details = (step.action, arguments_of(trace.protocol, step), snapshot(trace.protocol, trace.states[number]))
    for flight, pending in in_flight.items():
        if pending.arrives(*step_details) or pending.replaces(*step_details):
            flight.ended = number
            flight.is_lost = flight.is_replaced = not pending.arrives(*step_details)


def _match_flights(
    before: dict[Flight, InFlight],
    pending_messages: list[InFlight],
    step_drawing: Sequence[Message | Note],
    number: int,
) -> dict[Flight, InFlight]:
    """Give each pending message a flight: the oldest equal flight that has not ended, or else a new flight."""
    channels = [_channel(element) for element in step_drawing if isinstance(element, Message)]
    in_flight: dict[Flight, InFlight] = {}
    for pending in pending_messages:
        matches = [old for old in before if old.message == pending.message and old not in in_flight]
        # A response may be received piece by piece. Its remainder differs in text, but was sent at the same time.
        if pending.has_parts:
            matches += [
                old
                for old in before
                if old.ended and before[old].has_parts and _channel(old.message) == _channel(pending.message)
            ]
        if waiting := [old for old in matches if old.ended is None]:
            in_flight[waiting[0]] = pending
            continue
        # A state may show that a leader wants an ISR change, but not whether its request is on the way. Such an
        # uncertain message starts a flight only if the step draws an arrow between the same participants.
        if pending.is_uncertain and _channel(pending.message) not in channels:
            continue
        # A message that was just received and is still listed can arrive again. Its second arrow starts with the first.
        sent = next((old.sent for old in matches if not old.is_lost), number)
        in_flight[Flight(pending.message, sent)] = pending
    return in_flight


def _order_events(
    step_drawing: Sequence[Message | Note], ends: list[Flight], starts: list[Flight], number: int
) -> Iterator[Event | Note]:
    """Yield a step's events. An arrow that the step draws is matched to a flight, or else arrives at once."""
    arrived = [flight for flight in ends if not flight.is_lost]
    # Each drawn arrow claims the first of these flights that has its sender and receiver. Unclaimed arrivals are shown
    # before the drawing, so claiming the last of several arrivals keeps them in order.
    undrawn_flights = [*reversed(arrived), *(flight for flight in starts if flight.sent == number)]
    drawn_events: list[Event | Note] = []
    for element in step_drawing:
        # The step sends this message and loses it at once.
        if isinstance(element, Dropped):
            drawn_events.append(Event(Flight(element.message, number, number, is_lost=True), element.text))
        elif isinstance(element, Message):
            flight = next(
                (candidate for candidate in undrawn_flights if _channel(candidate.message) == _channel(element)), None
            )
            undrawn_flights = [candidate for candidate in undrawn_flights if candidate is not flight]
            drawn_events.append(Event(flight or Flight(element, number, number), element.text))
        else:
            drawn_events.append(element)
    # The order is: unclaimed arrivals, the step's own drawing, losses, and unclaimed departures.
    yield from (Event(flight) for flight in ends if flight in undrawn_flights)
    yield from drawn_events
    yield from (Event(flight) for flight in ends if flight.is_lost)
    yield from (Event(flight) for flight in starts if flight in undrawn_flights)


def _channel(message: Message) -> tuple[str, str]:
    return message.sender, message.receiver


def _overtakes(other: Flight, flight: Flight) -> bool:
    """Whether `other` is sent no sooner and arrives first, or is sent later and arrives before `flight` is dropped."""
    if other.fate != "received" or flight.ended is None or _channel(other.message) != _channel(flight.message):
        return False
    assert other.ended is not None
    if flight.left_over and (flight.sent, flight.message) == (other.sent, other.message):  # its own earlier arrival
        return False
    if flight.sent == other.sent and flight.message.is_answer and other.message.is_answer:  # parts of one response
        return False
    if flight.is_lost:
        return flight.sent < other.sent and other.ended <= flight.ended
    return flight.sent <= other.sent and other.ended < flight.ended
