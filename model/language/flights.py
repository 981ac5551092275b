"""Lists the messages that a run passes through its `Messages` variables, which include its calls.

Sentences, pictures, graphs and the explorer all read this list. No verdict depends on it.

Suppose that step 2 puts a vote from A to B into such a variable, and that B handles it in step 5. The vote's content is
a `Letter`. Its journey is a `Flight`, sent at 2 and ended at 5.

A message arrives when a step has `received` it as an argument, or when a step of its receiver has `read` it, as in
counting votes. Neither need remove the message. If it then arrives again or is lost, that is a further flight. A step
that is not known to be the receiver's ends no flight by reading, and is only listed in the flight's `reads`.

A timeout sends and delivers nothing. The state keeps a request that has timed out under another kind, but the request
keeps its flight. A response that has timed out is lost.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from tidegauge.model.language.calls.roles import MessageRole, StepRole
from tidegauge.model.language.messages.messages import RECEIVER, networks
from tidegauge.model.language.messages.traffic import (
    Letter,
    Traffic,
    count_messages,
    is_taken_by_another,
    name_actor,
    name_endpoint,
    parameters,
    traffic,
)
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.sequence_diagram import Message
from tidegauge.model.language.show import draw_message, sentence


@dataclass(eq=False, slots=True)
class Flight:
    """One copy of a message, with the numbers of the steps that send and end it. Step 0 is the initial state."""

    message: Message
    sent: int
    ended: int | None = None
    is_lost: bool = False  # it has ended without arriving
    is_late: bool = False  # `diagram.py` sets this if another message between the same participants overtakes it
    is_replaced: bool = False  # it is lost because a newer message has taken its place
    abandoned: int | None = None  # the step since which its caller does not wait for it
    duplicated: int | None = None  # the step in which the network has made this copy
    left_over: int | None = None  # the step that has received the message before, and left it in the network
    reads: tuple[int, ...] = ()  # the steps that have read it, and are not known to be its receiver's

    @property
    def fate(self) -> str:
        if self.ended is None:
            return "in flight"
        if self.is_replaced:
            return "replaced"
        if self.ended in self.reads:  # its receiver may have taken it, or its sender may have taken it back
            return "removed"
        return "lost" if self.is_lost else "received"

    @property
    def label(self) -> str:
        """Its text, for a place that shows its sending but not what has happened to it since."""
        if self.abandoned or self.duplicated or self.reads:
            return f"{self.message.text}, {self.describe_origin()}"
        return self.message.text

    def is_in_flight(self, number: int) -> bool:
        """Whether this copy is on its way after a step."""
        start = self.left_over or self.duplicated or self.sent
        return start <= number and (self.ended is None or number < self.ended)

    def describe_origin(self, number: int | None = None) -> str:
        """Say what tells the message from an equal one, after a step or else at the end of the run."""
        text = f"sent in step {self.sent}" if self.sent else "sent before the start"
        if self.duplicated:
            text += f", duplicated in step {self.duplicated}"
        if reads := [str(step) for step in self.reads if number is None or step <= number]:
            text += f", read in {'step' if len(reads) == 1 else 'steps'} {', '.join(reads)}"
        if self.abandoned is not None and (number is None or self.abandoned <= number):
            caller = self.message.receiver if self.message.is_answer else self.message.sender
            text += f"; {caller} {'does not wait' if self.abandoned == self.sent else 'no longer waits'} for it"
        return text


class MessageHistory:
    """The `flights` of a run so far. A paused action is no message, and is listed under `pauses`.

    If a message names no sender, the step's actor stands in, or else the name of the variable. The same goes for the
    receiver, once the message has arrived.
    """

    def __init__(self, protocol: Protocol, start: State) -> None:
        self.flights: list[Flight] = []
        self.pauses: list[Flight] = []
        self._protocol = protocol
        self._number = 0  # of the last step
        self._in_network: dict[Letter, list[Flight]] = defaultdict(list)  # one for each copy, the oldest first
        for letter, copies in count_messages(protocol, start).items():
            for _ in range(copies):
                self._send(letter)

    def describe_step(self, step: Step, before: State, after: State) -> str:
        """Return the sentence of a further step. It says which message the step takes, if that could be mistaken."""
        text = sentence(self._protocol, step, before, after)
        for letter in parameters(self._protocol, step, before).values():
            flight = self._in_network[letter][letter.older_copies]
            others = self.pauses if letter.is_pause else self.flights
            has_twin = any(other.message == flight.message and other.sent != flight.sent for other in others)
            if letter.is_pause:
                text += f" It has waited since step {flight.sent}." * has_twin
            elif has_twin or flight.abandoned not in (None, flight.sent):
                origin = flight.describe_origin()
                text += f" The {letter.kind.noun} was {origin}." if text.endswith(".") else f" ({origin})"
        return text

    def record_step(self, step: Step, before: State, after: State) -> None:
        self._number += 1
        if not networks(self._protocol.variables):
            return
        messages = traffic(self._protocol, step, before, after)
        actor = name_actor(self._protocol, step, messages)
        if messages.fault == "duplicate":
            (letter,) = messages.received
            original = self._in_network[letter][0]
            self._add(letter, Flight(original.message, original.sent, duplicated=self._number))
            return
        if self._protocol.action_named[step.action]._role is StepRole.TIMEOUT:
            self._time_out(messages)
            return
        if not messages.fault:
            self._deliver(messages, actor)
        for letter in messages.removed:
            self._remove(letter, messages)
        for letter in messages.sent:
            self._send(letter, actor)

    def _time_out(self, messages: Traffic) -> None:
        (awaited,) = messages.received
        flight = self._in_network[awaited].pop(awaited.older_copies)
        flight.abandoned = self._number
        if flight.message.is_answer:
            flight.ended = self._number
            flight.is_lost = True
        for letter in messages.replaced:
            self._remove(letter, messages)
        for letter in messages.sent:
            if letter.is_pause:
                self._send(letter)
            else:
                self._in_network[letter].append(flight)

    def _deliver(self, messages: Traffic, actor: str) -> None:
        for letter in (*messages.received, *messages.read):
            receiver = name_endpoint(self._protocol, letter, RECEIVER)
            # A message to B has not arrived if the step that tests it is not known to be B's.
            is_handled = letter in messages.received and not is_taken_by_another(self._protocol, letter, actor)
            if is_handled or receiver in ("", actor):
                self._receive(letter, receiver or actor or letter.variable)
            elif (flight := self._in_network[letter][letter.older_copies]).ended is None:
                flight.reads += (self._number,)

    def _receive(self, letter: Letter, receiver: str) -> None:
        flight = self._continue_flight(letter)
        flight.message = replace(flight.message, receiver=receiver)
        flight.ended = self._number

    def _continue_flight(self, letter: Letter) -> Flight:
        """Return the message's flight, which is a further one if an earlier step has received the message."""
        copies = self._in_network[letter]
        flight = copies[letter.older_copies]
        if flight.ended is not None:
            flight = copies[letter.older_copies] = replace(flight, ended=None, left_over=flight.ended)
            self.flights.append(flight)
        return flight

    def _remove(self, letter: Letter, messages: Traffic) -> None:
        """Take a message out of the network. It is lost if the network drops it, or if it has never arrived."""
        is_dropped = messages.fault or (letter in messages.replaced and letter not in messages.received)
        if is_dropped and name_endpoint(self._protocol, letter, RECEIVER):
            self._continue_flight(letter)
        flight = self._in_network[letter].pop(letter.older_copies)
        if flight.ended is None:
            flight.ended = self._number
            flight.is_lost = True
            flight.is_replaced = letter in messages.replaced

    def _send(self, letter: Letter, actor: str = "") -> None:
        message = draw_message(self._protocol, letter)
        flight = Flight(replace(message, sender=message.sender or actor or letter.variable), self._number)
        if letter.kind.call and letter.kind.call.role is MessageRole.ABANDONED:
            flight.abandoned = self._number
        self._add(letter, flight)

    def _add(self, letter: Letter, flight: Flight) -> None:
        self._in_network[letter].append(flight)
        (self.pauses if letter.is_pause else self.flights).append(flight)


def record_messages(protocol: Protocol, steps: Sequence[Step], states: Sequence[State]) -> MessageHistory:
    history = MessageHistory(protocol, states[0])
    for transition in zip(steps, states, states[1:], strict=False):
        history.record_step(*transition)
    return history


def describe_steps(protocol: Protocol, steps: Sequence[Step], states: Sequence[State]) -> Iterator[str]:
    """Yield a sentence for each step of a run."""
    history = MessageHistory(protocol, states[0])
    for transition in zip(steps, states, states[1:], strict=False):
        yield history.describe_step(*transition)
        history.record_step(*transition)
