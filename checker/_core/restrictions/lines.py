"""The user's line that is behind a difference. A rule or a call blocks a step through one of the model's own guards."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from functools import cache
from pathlib import Path
from types import FrameType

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


def with_users_lines(found: Sequence[Difference], design: Protocol, files: Sequence[Path]) -> list[Difference]:
    behind = cache(lambda action: _behind_guards(design._stagers[action], {path.resolve() for path in files}))

    def line(each: Difference) -> SourceLocation:
        if each.place and not each.place.is_ours:
            return each.place
        name = INITIAL if (each.action, each.kind) == (START, REPLACES) else each.action
        known = behind(name) if name in design._stagers else {}
        return known.get(each.place) or known.get(None) or _mention(each.action, files)

    return list(dict.fromkeys(each._replace(place=line(each)) for each in found))


def with_edited_lines(found: Sequence[Difference], edits: Edits) -> list[Difference]:
    lines = (edits.line("initial" if each.action == START else each.action, each.place) for each in found)
    return list(dict.fromkeys(each._replace(place=line) for each, line in zip(found, lines, strict=True)))


def _behind_guards(stage: Callable[[], object], files: set[Path]) -> dict[SourceLocation | None, SourceLocation]:
    """For the line of each guard, the user's line that was running or had run last. For None, the last of all."""
    found: dict[SourceLocation | None, SourceLocation] = {}
    is_users = cache(lambda file: Path(file).resolve() in files)

    def place(frame: FrameType, is_whole: bool = False) -> SourceLocation:
        return SourceLocation(frame.f_code.co_filename, frame.f_code.co_firstlineno if is_whole else frame.f_lineno)

    def observe(frame: FrameType, event: str, _: object) -> None:
        caller = frame.f_back
        if event == "return" and is_users(frame.f_code.co_filename):
            # Plain Python stages every branch, so its last `return` need not be the one that blocks.
            found[None] = place(frame, any(isinstance(each, Flow) for each in frame.f_locals.values()))
        elif event == "call" and caller:
            if is_users(caller.f_code.co_filename):
                found[None] = place(caller)
            if frame.f_code is require.__code__ and None in found:
                found[place(caller)] = found[None]

    with watched_by(observe):
        stage()
    return found


def _mention(name: str, files: Sequence[Path]) -> SourceLocation:
    """No code runs for an action that is gone, or for a rule that is a number."""
    lines = [(path, at, text) for path in files for at, text in enumerate(source_text(path).split("\n"), start=1)]
    patterns = (rf"[\"']{re.escape(name)}[\"']", r"\.(replace|override)\(", r"^def ")
    found = (SourceLocation(str(path), at) for each in patterns for path, at, text in lines if re.search(each, text))
    return next(found, SourceLocation(str(files[0]), 0))
