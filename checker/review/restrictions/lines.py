"""Finds the line of the user's code that makes a step differ from the shipped protocol, for a warning.

Suppose that the shipped action `elect` has `require(may_lead(replica))`, and the user supplies a stricter `may_lead`.
`design.py` then has a `Difference` with the `action` "elect", the `kind` "blocks", and that `require` as its `place`.
But the warning should point into the user's function. So this module stages the action again, which means running its
Python code on symbolic values, and watches which of the user's lines ran last before the `require`.

A changed initial state belongs to no action. Its difference has the kind `REPLACES`, and `START` ("start") in place of
an action's name.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from functools import cache
from pathlib import Path
from types import FrameType
from typing import TYPE_CHECKING, Final

from tidegauge.checker.core.result.difference import REPLACES, Difference
from tidegauge.checker.spec.keys import START
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.plain.flow import Flow
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.staging.draft import require
from tidegauge.model.language.staging.meanings import INITIAL
from tidegauge.model.language.staging.source_location import watched_by
from tidegauge.model.sources import source_text

if TYPE_CHECKING:
    from tidegauge.checker.kafka.machine.edits import MachineEdits


#: `_trace_user_lines` maps guards to the user's lines. Under this extra key, it has the user's line that ran last.
_LAST_USER_LINE: Final = None


def locate_in_user_files(
    differences: Sequence[Difference], design: Protocol, files: Sequence[Path]
) -> list[Difference]:
    """Give each difference a line in the user's `files`, and drop those that are then equal."""

    @cache
    def user_lines_of(name: str) -> dict[SourceLocation | None, SourceLocation]:
        """Return the user's lines behind this action's guards. `_stagers` has the function that stages each action."""
        if name not in design._stagers:
            return {}
        return _trace_user_lines(design._stagers[name], {path.resolve() for path in files})

    def find_line(difference: Difference) -> SourceLocation:
        """Prefer the difference's own line, then the user's line behind its guard, the last that ran, and a guess."""
        # A location `is_ours` if it is in tidegauge's own source.
        if difference.place and not difference.place.is_ours:
            return difference.place
        # A real action may be called "start" too, but never has this kind. `INITIAL` is the key in `_stagers` of the
        # code that builds the initial state.
        is_initial = difference.action == START and difference.kind == REPLACES
        by_guard = user_lines_of(INITIAL if is_initial else difference.action)
        return (
            by_guard.get(difference.place)
            or by_guard.get(_LAST_USER_LINE)
            or _guess_line_from_text(difference.action, files)
        )

    return list(dict.fromkeys(difference._replace(place=find_line(difference)) for difference in differences))


def locate_in_edits(differences: Sequence[Difference], edits: MachineEdits) -> list[Difference]:
    """Do the same for an edited copy of a shipped model, in which `edits` knows the changed lines."""

    def find_line(difference: Difference) -> SourceLocation:
        # Such a copy has a function for each action, and builds its initial state in the function `initial`.
        function_name = "initial" if difference.action == START else difference.action
        return edits.responsible_edit(function_name, difference.place)

    return list(dict.fromkeys(difference._replace(place=find_line(difference)) for difference in differences))


def _trace_user_lines(
    stage_action: Callable[[], object], files: set[Path]
) -> dict[SourceLocation | None, SourceLocation]:
    """Stage an action again, and watch its calls.

    The result maps the line of each guard to the user's line that was running then, or had run last. The key
    `_LAST_USER_LINE` has the last user's line that ran at all.
    """
    user_lines: dict[SourceLocation | None, SourceLocation] = {}
    is_user_file = cache(lambda file: Path(file).resolve() in files)

    def location_of(frame: FrameType) -> SourceLocation:
        return SourceLocation(frame.f_code.co_filename, frame.f_lineno)

    def observe(frame: FrameType, event: str, _: object) -> None:
        """Note each return from the user's code, each call from it, and each `require`. This is Python's profiler."""
        caller = frame.f_back
        if event == "return" and is_user_file(frame.f_code.co_filename):
            user_lines[_LAST_USER_LINE] = location_of(frame)
            # A local `Flow` marks a function that was rewritten so that staging runs all its branches. Its last
            # `return` need not be the branch that blocks, so the line of its `def` is named.
            if any(isinstance(local, Flow) for local in frame.f_locals.values()):
                user_lines[_LAST_USER_LINE] = SourceLocation(frame.f_code.co_filename, frame.f_code.co_firstlineno)
        elif event == "call" and caller:
            if is_user_file(caller.f_code.co_filename):
                user_lines[_LAST_USER_LINE] = location_of(caller)
            if frame.f_code is require.__code__ and _LAST_USER_LINE in user_lines:
                user_lines[location_of(caller)] = user_lines[_LAST_USER_LINE]

    with watched_by(observe):
        stage_action()
    return user_lines


def _guess_line_from_text(name: str, files: Sequence[Path]) -> SourceLocation:
    """Guess the line from the text, if none of the user's code runs in the action.

    That happens if `model.replace("elect")` removes the action, or `model.override("min_insync", 1)` supplies a number
    and no function. Take the first line with the name in quotes, or else with such a call, or else with a definition.
    """
    lines = [
        (path, line_number, text)
        for path in files
        for line_number, text in enumerate(source_text(path).split("\n"), start=1)
    ]
    for pattern in (rf"[\"']{re.escape(name)}[\"']", r"\.(replace|override)\(", r"^def "):
        for path, line_number, text in lines:
            if re.search(pattern, text):
                return SourceLocation(str(path), line_number)
    return SourceLocation(str(files[0]), 0)
