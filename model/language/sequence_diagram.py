"""The arrows and notes with which a model describes a step in the sequence diagram of a trace.

An action supplies them with `@action(draws=...)`. The function takes the states before and after the step and the
action's arguments, and returns what to draw from top to bottom. By default a step is a note with its description.

    def draws(before, after, follower, leader):
        return Message(follower, leader, "fetch"), Message(leader, follower, "one record", is_answer=True)

Participants are identified by name. A member of a scalarset (interchangeable individuals, such as replicas) is `A`, or
`Client A` if the protocol has several scalarsets. Any other name is a participant of its own, such as the controller.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import TypeAlias

__all__ = ["Message"]


@dataclass(frozen=True, slots=True)
class Message:
    """An arrow from one participant to another, or to itself; a response is drawn with a dashed line."""

    sender: str
    receiver: str
    text: str
    is_answer: bool = False


@dataclass(frozen=True, slots=True)
class Note:
    """A remark over some participants, or over all of them if none is named."""

    over: tuple[str, ...]
    text: str


Drawn: TypeAlias = Message | Note

#: The type of `draws`. It gets the states before and after, and the arguments by name, as plain Python values.
StepDrawer: TypeAlias = Callable[..., Iterable[Drawn]]
