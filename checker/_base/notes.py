"""Warnings during a search, on their way to an observer that may be in another process."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Final

if TYPE_CHECKING:
    from multiprocessing.connection import Connection


def warn_cannot_hold(observer: object, message: str) -> None:
    """A program's observer may have the released methods alone, without being an `Observer`."""
    getattr(observer, "_cannot_hold", lambda _: None)(message)


def tell_so_far(observer: object, message: str) -> None:
    """A result that a longer attempt may improve on."""
    getattr(observer, "_so_far", lambda _: None)(message)


def tell_properties(observer: object, results: Mapping[str, str]) -> None:
    """What is now known of these properties, in a few words each."""
    getattr(observer, "_properties", lambda _: None)(results)


def tell_plan(observer: object, checklist: str) -> None:
    """A line for each stage. The one that is running starts with an ellipsis."""
    getattr(observer, "_planned", lambda _: None)(checklist)


def tell_decided(observer: object, outcome: object) -> None:
    """An unfinished `Outcome`, which is all that is left if this process is stopped before it ends."""
    getattr(observer, "_decided", lambda _: None)(outcome)


@dataclass(frozen=True, slots=True)
class Note:
    """A `value` that reaches `done` ahead of the piece's result: a text to show, or else a `partial` result."""

    text: str
    partial: Any = None


#: In a worker process, its connection.
TO_PARENT: Final[list[Connection]] = []


def send_note(text: str, partial: object = None) -> None:
    for connection in TO_PARENT:
        with contextlib.suppress(OSError):  # the parent no longer waits
            connection.send(Note(text, partial))
