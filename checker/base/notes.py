"""Passes warnings and interim results from a running check to its observer, the object that shows progress.

A user's observer may have only the public methods of `Observer`. So each function here looks up an optional private
method, and does nothing if it is missing. A worker process reaches its parent with `send_note`.
"""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Final

if TYPE_CHECKING:
    from multiprocessing.connection import Connection


def warn_cannot_hold(observer: object, message: str) -> None:
    """Warn before the search ends, for example that it can find a counterexample but cannot show that there is none."""
    getattr(observer, "_cannot_hold", lambda _: None)(message)


def report_resumed_phase(observer: object, name: str) -> None:
    """Report that a phase has ended, by naming the work that goes on."""
    getattr(observer, "_show_phase", lambda _: None)(name)


class Provisional(str):
    """An interim result that the report will repeat, so that a terminal may show it as part of the progress."""

    __slots__ = ()


def report_interim_result(observer: object, message: str) -> None:
    """Report a result that a longer attempt may improve on."""
    getattr(observer, "_so_far", lambda _: None)(message)


def report_property_statuses(observer: object, results: Mapping[str, str]) -> None:
    """Report what is now known of these properties, in a few words each."""
    getattr(observer, "_properties", lambda _: None)(results)


def tell_plan(observer: object, checklist: str) -> None:
    """Report a checklist with a line for each stage. The running stage starts with an ellipsis."""
    getattr(observer, "_planned", lambda _: None)(checklist)


def report_partial_outcome(observer: object, outcome: object) -> None:
    """Report an unfinished `Outcome`, which is all that is left if this process is stopped early."""
    getattr(observer, "_decided", lambda _: None)(outcome)


def report_announced_verdict(observer: object, verdict: object) -> None:
    """Report a verdict that the user is about to see, which must not be lost if this process is stopped early."""
    getattr(observer, "_announced", lambda _: None)(verdict)


@dataclass(frozen=True, slots=True)
class Note:
    """A message that a worker sends ahead of its task's result: a text to show, or else a `partial` result.

    A text replaces the worker's previous progress, unless it `is_lasting`, as an early verdict is.
    """

    text: str
    partial: Any = None
    is_lasting: bool = False


#: In a worker process, this holds the connection to the parent. Elsewhere it is empty.
TO_PARENT: Final[list[Connection]] = []


def send_note(text: str, partial: object = None, *, is_lasting: bool = False) -> None:
    for connection in TO_PARENT:
        with contextlib.suppress(OSError):  # the parent no longer waits
            connection.send(Note(text, partial, is_lasting))
