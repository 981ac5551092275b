"""The way of one message, and the ways of those that a protocol declares with `Messages`."""

from __future__ import annotations

from dataclasses import dataclass

from tidegauge.checker._core.trace import Trace
from tidegauge.model.language._internal.messages import RECEIVER, SENDER, networks
from tidegauge.model.language._internal.traffic import Letter, Traffic, actors, contents, end_of, traffic
from tidegauge.model.language._internal.trees import message_text, shown_message
from tidegauge.model.language.sequence_diagram import Message, Note


@dataclass(eq=False, slots=True)
class Flight:
    """One message. Step 0 is the initial state. It is late if it was overtaken between the same two participants."""

    message: Message
    sent: int
    ended: int | None = None
    is_lost: bool = False
    is_late: bool = False

    @property
    def fate(self) -> str:
        if self.ended is None:
            return "in flight"
        return "lost" if self.is_lost else "received"


@dataclass(frozen=True, slots=True)
class Event:
    """The start or the end of a flight, or both, with the step's own words for it if it has any."""

    flight: Flight
    text: str = ""


_Row = list[Event | Note]


def declared_flights(trace: Trace) -> tuple[list[Flight], list[tuple[_Row, _Row]]]:
    """The flights, and for each step the events before and after what it draws itself."""
    protocol = trace.protocol
    post = _Post(trace)
    if networks(protocol.variables):
        initial = [each for each, copies in contents(protocol, trace.states[0]).items() for _ in range(copies)]
        post.follow(0, Traffic([], [], initial, [], ""), ())
        for number, step in enumerate(trace.steps, start=1):
            taken = protocol, step, trace.states[number - 1], trace.states[number]
            post.follow(number, traffic(*taken), actors(*taken))
    return post.finished(), post.rows


class _Post:
    """A message without a sender or a receiver has the step's first actor in that role, or else its variable."""

    def __init__(self, trace: Trace) -> None:
        self._protocol = trace.protocol
        self.rows: list[tuple[_Row, _Row]] = [([], []) for _ in trace.states]
        self._held: dict[Letter, list[Flight]] = {}  # one for each copy, the oldest first
        self._flights: list[Flight] = []

    def follow(self, number: int, found: Traffic, actors: tuple[str, ...]) -> None:
        # A fault of the network loses or duplicates a message, and delivers nothing.
        delivered = () if found.fault else (*found.received, *found.read)
        for each in delivered:
            receiver = end_of(self._protocol, each, RECEIVER)
            if not receiver or receiver in actors or RECEIVER in each.kind.ends:  # others only look at it
                self._receive(number, each, receiver or [*actors, each.variable][0])
        for each in found.removed:
            flight = self._held[each].pop(0)
            if flight.ended is None:
                flight.ended = number
                flight.is_lost = True
                if flight.message.receiver:
                    self.rows[number][1].append(Event(flight))
        for each in found.sent:
            text = message_text(each.kind, shown_message(each.kind, each.codes), without=(SENDER, RECEIVER))
            sender = end_of(self._protocol, each, SENDER) or [*actors, each.variable][0]
            flight = Flight(Message(sender, end_of(self._protocol, each, RECEIVER), text), number)
            if found.fault:
                flight = Flight(self._held[each][0].message, self._held[each][0].sent)
            self._held.setdefault(each, []).append(flight)
            self._flights.append(flight)

    def _receive(self, number: int, letter: Letter, receiver: str) -> None:
        """A message that stays after its receipt may arrive again, and was not sent again."""
        flight = self._held[letter][0]
        if flight.ended is not None:
            flight = Flight(flight.message, flight.sent)
            self._flights.append(flight)
        flight.message = Message(flight.message.sender, receiver, flight.message.text)
        flight.ended = number
        self.rows[number][0].append(Event(flight))

    def finished(self) -> list[Flight]:
        """An arrow has its text at its end. Without an end that is at its start, and without a receiver in a note."""
        for each in self._flights:
            message = each.message
            row = self.rows[each.sent][1]
            if not message.receiver:
                row.append(Note((message.sender,), f"sends {message.text}"))
            else:
                row.append(Event(each, f"{message.text} to {message.receiver}" if each.ended is None else ""))
        return [each for each in self._flights if each.message.receiver]
