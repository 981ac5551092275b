"""Follows each message of a protocol's `Messages` variables through a trace, for `diagram.py` to draw as an arrow.

Suppose that step 2 puts a vote from A to B into such a variable, and that B handles it in step 5. The vote's content is
a `Letter`. Its journey is a `Flight`, sent at 2 and ended at 5, and each of the two steps gets an `Event` for it.

A step can use a message in two ways, which both count as its arrival. It has `received` a message that is one of its
arguments, and `read` any other message that it depends on, as when it counts votes. Neither need remove the message.
"""

from __future__ import annotations

from dataclasses import dataclass, replace

from tidegauge.checker.core.trace import Trace
from tidegauge.model.language.messages.messages import RECEIVER, networks
from tidegauge.model.language.messages.traffic import Letter, Traffic, actors, count_messages, name_endpoint, traffic
from tidegauge.model.language.sequence_diagram import Message, Note
from tidegauge.model.language.show import draw_message


@dataclass(eq=False, slots=True)
class Flight:
    """One copy of a message, with the numbers of the steps that send and end it. Step 0 is the initial state."""

    message: Message
    sent: int
    ended: int | None = None
    is_lost: bool = False
    is_late: bool = False  # `diagram.py` sets this if another message between the same participants overtakes it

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
    """Return the flights, and for each step the events before and after those that the step draws itself."""
    protocol = trace.protocol
    tracker = _FlightTracker(trace)
    if networks(protocol.variables):
        initial = [
            letter for letter, copies in count_messages(protocol, trace.states[0]).items() for _ in range(copies)
        ]
        # Step 0 sends the messages that are in the network initially, and does nothing else.
        tracker.record_step(0, Traffic(received=[], read=[], sent=initial, removed=[], fault=""), actors=())
        for number, step in enumerate(trace.steps, start=1):
            transition = protocol, step, trace.states[number - 1], trace.states[number]
            # `traffic` lists what the step receives, reads, sends and removes, and `actors` names who takes it.
            tracker.record_step(number, traffic(*transition), actors(*transition))
    return tracker.finish_flights(), tracker.rows


class _FlightTracker:
    """Collects flights step by step.

    If a message names no sender or receiver, the step's first actor stands in, or else the name of the variable.
    """

    def __init__(self, trace: Trace) -> None:
        self._protocol = trace.protocol
        self._receipts: list[_Row] = [[] for _ in trace.states]
        self._losses_and_sends: list[_Row] = [[] for _ in trace.states]
        self.rows = list(zip(self._receipts, self._losses_and_sends, strict=True))
        self._in_network: dict[Letter, list[Flight]] = {}  # one for each copy, the oldest first
        self._flights: list[Flight] = []

    def record_step(self, number: int, step_traffic: Traffic, actors: tuple[str, ...]) -> None:
        # A fault of the network loses or duplicates a message, and delivers nothing.
        delivered: list[Letter] = []
        if not step_traffic.fault:
            delivered = [*step_traffic.received, *step_traffic.read]
        for letter in delivered:
            receiver = name_endpoint(self._protocol, letter, RECEIVER)
            # If a step of C's only tests a message to B, the message has not arrived. That doubt does not arise if it
            # is addressed to nobody, or if its kind has one fixed receiver, such as the controller.
            has_fixed_receiver = RECEIVER in letter.kind.ends
            if not receiver or receiver in actors or has_fixed_receiver:
                self._receive(number, letter, receiver or [*actors, letter.variable][0])
        # Receipts have ended their flights above, so a removed message whose flight is still open was lost.
        for letter in step_traffic.removed:
            flight = self._in_network[letter].pop(0)
            if step_traffic.fault:
                flight = self._reopen(flight)
            if flight.ended is None:
                flight.ended = number
                flight.is_lost = True
                if flight.message.receiver:
                    text = f"lost: {flight.message.text}" if step_traffic.fault else ""
                    self._losses_and_sends[number].append(Event(flight, text))
        for letter in step_traffic.sent:
            message = draw_message(self._protocol, letter)
            flight = Flight(replace(message, sender=message.sender or [*actors, letter.variable][0]), number)
            # a duplicate starts where the oldest copy did
            if step_traffic.fault:
                flight = Flight(self._in_network[letter][0].message, self._in_network[letter][0].sent)
            self._in_network.setdefault(letter, []).append(flight)
            self._flights.append(flight)

    def _receive(self, number: int, letter: Letter, receiver: str) -> None:
        """End the flight of the message's oldest copy at this step."""
        flight = self._reopen(self._in_network[letter][0])
        flight.message = replace(flight.message, receiver=receiver)
        flight.ended = number
        self._receipts[number].append(Event(flight))

    def _reopen(self, flight: Flight) -> Flight:
        """If an earlier step has received this copy and left it in the network, begin a second arrow at its start."""
        if flight.ended is not None:
            flight = Flight(flight.message, flight.sent)
            self._flights.append(flight)
        return flight

    def finish_flights(self) -> list[Flight]:
        """Add the event that starts each flight, and return the flights that have a receiver.

        An arrow is labelled at its end, or at its start if it never ends. A message without a receiver becomes a note.
        """
        for flight in self._flights:
            message = flight.message
            row = self._losses_and_sends[flight.sent]
            if not message.receiver:
                row.append(Note((message.sender,), f"sends {message.text}"))
            else:
                row.append(Event(flight, f"{message.text} to {message.receiver}" if flight.ended is None else ""))
        return [flight for flight in self._flights if flight.message.receiver]
