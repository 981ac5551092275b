"""Types with which a protocol tells sequence diagrams about messages that take several steps to arrive.

Kafka's model has no queues, so it supplies a `Network` function that works out from a state which messages are in
flight. `explain/diagram.py` compares the lists of consecutive states, to draw each message from the step that sends it
to the step that receives or loses it. None of this affects a verdict.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple, TypeAlias

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.sequence_diagram import Message, Note

#: A question about a step, given its action's name, its arguments by name and a snapshot of the state after it.
StepTest: TypeAlias = Callable[[str, Mapping[str, Any], Any], bool]


@dataclass(frozen=True, slots=True)
class InFlight:
    """A message in flight. It counts as sent by the step after which it is first listed."""

    message: Message
    # Whether a step receives the message. If it leaves the list in any other step, it is lost.
    arrives: StepTest
    # Whether a step loses the message by sending an equal one, which the list alone would not show.
    replaces: StepTest = lambda *_: False
    # True if the state does not tell whether the message has been sent or received. It then counts only if it was in
    # flight before the step, or if the step draws a message between the same participants.
    is_uncertain: bool = False
    # True if a later message usually makes this one obsolete, which then does not count as being late.
    may_be_skipped: bool = False
    # True for a response that is received piece by piece. What is listed right after a receipt is its remainder.
    has_parts: bool = False


#: What is in flight in a snapshot. Of equal messages, the one that was sent first comes first.
Network: TypeAlias = Callable[[Any], Iterable[InFlight]]


@dataclass(frozen=True, slots=True)
class Dropped(Note):
    """A message that one step sends and loses. Formats that cannot draw that show the note."""

    message: Message


class CutStep(NamedTuple):
    """How to show a step that is cut short because its request or its response is lost."""

    sentence: str
    drawing: tuple[Message | Note, ...]
    place: SourceLocation | None  # the first assignment that takes no effect
