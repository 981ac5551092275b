"""Messages that outlast a step. A protocol lists those of a state, and pictures follow each from state to state."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any, TypeAlias

from tidegauge.model.language.sequence_diagram import Message, Note

#: A question about a step, given its action's name, its arguments by name and a snapshot of the state after it.
StepTest: TypeAlias = Callable[[str, Mapping[str, Any], Any], bool]


@dataclass(frozen=True, slots=True)
class InFlight:
    """A message is sent by the step after which it is first listed. If it leaves the list without `arrives` being true
    of the step, it is lost, as it is when a step `replaces` it by an equal one.

    `is_uncertain` is for a state that does not tell whether the message has been sent or received. It then counts only
    if it was in flight before the step, or if the step draws a message between the same participants.
    `may_be_skipped` is for one that a later message usually makes obsolete: that does not count as being late.
    `has_parts` is for a response that is received piece by piece: what is listed right after a receipt is its rest.
    """

    message: Message
    arrives: StepTest
    replaces: StepTest = lambda *_: False
    is_uncertain: bool = False
    may_be_skipped: bool = False
    has_parts: bool = False


#: What is in flight in a snapshot. Of equal messages, the one that was sent first comes first.
Network: TypeAlias = Callable[[Any], Iterable[InFlight]]


@dataclass(frozen=True, slots=True)
class Dropped(Note):
    """A message that one step sends and loses. Formats that cannot draw that show the note."""

    message: Message
