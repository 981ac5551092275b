"""The location in a user's file at which a piece of a protocol was written."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from types import FrameType, TracebackType
from typing import Any

from tidegauge.model.errors import SourceLocation

LANGUAGE = str(Path(__file__).parent.parent) + os.sep
_STANDARD_LIBRARY = str(Path(os.__file__).parent) + os.sep
_PACKAGES = frozenset({"site-packages", "dist-packages"})
_INSTALLED = tuple(f"{_STANDARD_LIBRARY}{folder}{os.sep}" for folder in sorted(_PACKAGES))


def here() -> SourceLocation | None:
    """The innermost line outside the language itself that is being executed."""
    return _reached(sys._getframe(1))[0]


def instruction() -> tuple[SourceLocation | None, int]:
    """That line, and how far into the function's code it has come: two calls on one line differ in that."""
    return _reached(sys._getframe(1))[:2]


def _reached(frame: FrameType | None) -> tuple[SourceLocation | None, int, object]:
    while frame is not None:
        code = frame.f_code
        if not is_language(code.co_filename):
            key = id(code), frame.f_lasti
            if (found := _instructions.get(key)) is None:
                if len(_instructions) > _MOST_INSTRUCTIONS:
                    _instructions.clear()
                found = _instructions[key] = _line(code.co_filename, frame.f_lineno), frame.f_lasti, code
            return found
        frame = frame.f_back
    return None, 0, None


# Python decodes a table to find a frame's line. An entry keeps its code alive, so that no other gets the same id.
_instructions: dict[tuple[int, int], tuple[SourceLocation, int, object]] = {}
_MOST_INSTRUCTIONS = 20_000
is_language = cache(lambda file: file.startswith(LANGUAGE))
_line = cache(SourceLocation)  # every condition asks for its own, and thousands stand on the same line


def in_user_code(frame: FrameType | None) -> SourceLocation | None:
    """The line of the user's file that is being executed, or that has called the language; none if tidegauge itself or
    a library is running."""
    while frame is not None and not is_the_authors(frame.f_code.co_filename):
        frame = frame.f_back
    if frame is None or _PACKAGES.intersection(Path(frame.f_code.co_filename).parts):
        return None
    place = SourceLocation(frame.f_code.co_filename, frame.f_lineno)
    return None if place.is_ours else place


def definition(function: object) -> SourceLocation | None:
    """Where a function is defined; none if it is not plain Python."""
    code = getattr(function, "__code__", None)
    place = None if code is None else SourceLocation(code.co_filename, code.co_firstlineno)
    wrapped = getattr(function, "__wrapped__", None)  # a wrapper of ours is of no interest to the reader
    return definition(wrapped) if wrapped and place and place.is_ours else place


def raised_at(traceback: TracebackType | None) -> SourceLocation | None:
    """The innermost line outside the language and the standard library that an exception went through."""
    found = None
    while traceback is not None:
        filename = traceback.tb_frame.f_code.co_filename
        if is_the_authors(filename):
            found = SourceLocation(filename, traceback.tb_lineno)
        traceback = traceback.tb_next
    return found


def returned_at(function: Callable[..., object], call_again: Callable[[], object]) -> SourceLocation | None:
    """The line on which a function returns. That is unknown once it has returned, so the function is called again."""
    place = definition(function)
    code = getattr(function, "__code__", None)
    if code and is_language(code.co_filename):  # a wrapper that gives the function its messages
        code = getattr(getattr(function, "__wrapped__", function), "__code__", None)
    observer: Any = sys.getprofile()
    if observer is not None and not callable(observer):  # cProfile's hook cannot be put back
        return place

    def observe(frame: FrameType, event: str, _: object) -> None:
        nonlocal place
        if event == "return" and frame.f_code is code:
            place = SourceLocation(frame.f_code.co_filename, frame.f_lineno)

    with watched_by(observe):
        call_again()
    return place


@contextmanager
def watched_by(observe: Callable[[FrameType, str, Any], None]) -> Iterator[None]:
    before = sys.getprofile()
    sys.setprofile(observe)
    try:
        yield
    finally:
        sys.setprofile(before if callable(before) else None)  # a profiler in C cannot be put back


def is_the_authors(filename: str) -> bool:
    """Whether the file belongs to a user of the language. Installed packages may lie below the standard library."""
    if filename.startswith((LANGUAGE, "<frozen")):
        return False
    return not filename.startswith(_STANDARD_LIBRARY) or filename.startswith(_INSTALLED)
