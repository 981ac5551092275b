"""Finds the user's line that is behind a difference.

A custom rule or a call blocks a step through one of the model's own guards, so the guard's line may not be the user's.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from functools import cache
from pathlib import Path
from types import FrameType
from typing import Final

from tidegauge.checker._core.restrictions.difference import REPLACES, Difference
from tidegauge.checker.spec._internal.edits import Edits
from tidegauge.checker.spec._internal.keys import START
from tidegauge.model._sources import source_text
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language._internal.draft import require
from tidegauge.model.language._internal.meanings import INITIAL
from tidegauge.model.language._internal.source_location import watched_by
from tidegauge.model.language._plain.flow import Flow
from tidegauge.model.language.protocol import Protocol

#: In place of a guard's line, the key of the user's line that ran last.
_LAST: Final = None


def with_users_lines(found: Sequence[Difference], design: Protocol, files: Sequence[Path]) -> list[Difference]:
    """Give each difference a line in the user's `files`, and drop those that are then equal."""

    @cache
    def behind(name: str) -> dict[SourceLocation | None, SourceLocation]:
        """Return what `_behind_guards` finds for this action. `_stagers` has the function that stages each."""
        if name not in design._stagers:
            return {}
        return _behind_guards(design._stagers[name], {path.resolve() for path in files})

    def line(each: Difference) -> SourceLocation:
        """Take its own line if that is the user's, else the one behind its guard, the last that ran, or a guess."""
        if each.place and not each.place.is_ours:
            return each.place
        is_initial = each.action == START and each.kind == REPLACES
        by_guard = behind(INITIAL if is_initial else each.action)
        return by_guard.get(each.place) or by_guard.get(_LAST) or _mention(each.action, files)

    return list(dict.fromkeys(each._replace(place=line(each)) for each in found))


def with_edited_lines(found: Sequence[Difference], edits: Edits) -> list[Difference]:
    """Give each difference of a machine the edited line behind it, and drop those that are then equal."""

    def line(each: Difference) -> SourceLocation:
        return edits.line("initial" if each.action == START else each.action, each.place)

    return list(dict.fromkeys(each._replace(place=line(each)) for each in found))


def _behind_guards(stage: Callable[[], object], files: set[Path]) -> dict[SourceLocation | None, SourceLocation]:
    """Stage an action again, and watch its calls.

    The result maps the line of each guard to the user's line that was running then, or had run last. `_LAST` has the
    last user's line that ran at all.
    """
    users_lines: dict[SourceLocation | None, SourceLocation] = {}
    is_users = cache(lambda file: Path(file).resolve() in files)

    def place(frame: FrameType) -> SourceLocation:
        return SourceLocation(frame.f_code.co_filename, frame.f_lineno)

    def observe(frame: FrameType, event: str, _: object) -> None:
        """Note each return from the user's code, each call from it, and each `require`. This is Python's profiler."""
        caller = frame.f_back
        if event == "return" and is_users(frame.f_code.co_filename):
            users_lines[_LAST] = place(frame)
            # A function with a `Flow` is plain Python, of which staging runs every branch. So its last `return` need
            # not be the one that blocks, and the line of its `def` is named.
            if any(isinstance(each, Flow) for each in frame.f_locals.values()):
                users_lines[_LAST] = SourceLocation(frame.f_code.co_filename, frame.f_code.co_firstlineno)
        elif event == "call" and caller:
            if is_users(caller.f_code.co_filename):
                users_lines[_LAST] = place(caller)
            if frame.f_code is require.__code__ and _LAST in users_lines:
                users_lines[place(caller)] = users_lines[_LAST]

    with watched_by(observe):
        stage()
    return users_lines


def _mention(name: str, files: Sequence[Path]) -> SourceLocation:
    """Guess the line from the text, since no code runs for an action that is gone, or for a rule that is a number.

    That is the first line with the name in quotes, or else with a replacement, or else with a definition.
    """
    lines = [(path, at, text) for path in files for at, text in enumerate(source_text(path).split("\n"), start=1)]
    for pattern in (rf"[\"']{re.escape(name)}[\"']", r"\.(replace|override)\(", r"^def "):
        for path, at, text in lines:
            if re.search(pattern, text):
                return SourceLocation(str(path), at)
    return SourceLocation(str(files[0]), 0)
