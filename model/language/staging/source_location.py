"""Finds the line of a model that is responsible for a condition, an assignment or an error.

The language's operations call `here()` while a model's function runs, so that errors and traces can quote the model's
line. The functions walk Python's stack or a traceback, and skip the frames of the language itself.
"""

from __future__ import annotations

import contextlib
import os
import sys
from collections.abc import Callable, Iterator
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
    return _find_calling_instruction(sys._getframe(1))[0]


def instruction() -> tuple[SourceLocation | None, int]:
    """Return the same line as `here`, with the bytecode offset, which tells two calls on one line apart."""
    return _find_calling_instruction(sys._getframe(1))[:2]


def _find_calling_instruction(frame: FrameType | None) -> tuple[SourceLocation | None, int, object]:
    """Return the line, bytecode offset and code object of the innermost frame outside the language."""
    while frame is not None:
        code = frame.f_code
        # `contextlib` runs the end of a block, where a branch that cannot run adds its guard.
        if not is_language(code.co_filename) and code.co_filename != contextlib.__file__:
            key = id(code), frame.f_lasti
            if (entry := _instruction_cache.get(key)) is None:
                if len(_instruction_cache) > _MAX_CACHED_INSTRUCTIONS:
                    _instruction_cache.clear()
                entry = _instruction_cache[key] = (
                    _intern_location(code.co_filename, frame.f_lineno),
                    frame.f_lasti,
                    code,
                )
            return entry
        frame = frame.f_back
    return None, 0, None


# Finding a frame's line is slow, so it is cached. An entry keeps its code object alive, so that the id is not reused.
_instruction_cache: dict[tuple[int, int], tuple[SourceLocation, int, object]] = {}
_MAX_CACHED_INSTRUCTIONS = 20_000
is_language = cache(lambda file: file.startswith(LANGUAGE))
_intern_location = cache(SourceLocation)  # thousands of conditions stand on the same line


def in_user_code(frame: FrameType | None) -> SourceLocation | None:
    """The line of the user's file that is being executed, or that has called the language; none if tidegauge itself or
    a library is running."""
    while frame is not None and not is_client_file(frame.f_code.co_filename):
        frame = frame.f_back
    if frame is None or _PACKAGES.intersection(Path(frame.f_code.co_filename).parts):
        return None
    location = SourceLocation(frame.f_code.co_filename, frame.f_lineno)
    # `is_ours` is true of a file that ships with tidegauge.
    return None if location.is_ours else location


def definition(function: object) -> SourceLocation | None:
    """Where a function is defined; none if it is not plain Python."""
    code = getattr(function, "__code__", None)
    location = None if code is None else SourceLocation(code.co_filename, code.co_firstlineno)
    # a wrapper of tidegauge's is of no interest to the reader
    wrapped = getattr(function, "__wrapped__", None)
    return definition(wrapped) if wrapped and location and location.is_ours else location


def raised_at(traceback: TracebackType | None) -> SourceLocation | None:
    """The innermost line outside the language and the standard library that an exception went through."""
    location = None
    while traceback is not None:
        filename = traceback.tb_frame.f_code.co_filename
        if is_client_file(filename):
            location = SourceLocation(filename, traceback.tb_lineno)
        traceback = traceback.tb_next
    return location


def returned_at(function: Callable[..., object], call_again: Callable[[], object]) -> SourceLocation | None:
    """The line on which a function returns. That is unknown once it has returned, so the function is called again."""
    location = definition(function)
    code = getattr(function, "__code__", None)
    if code and is_language(code.co_filename):  # a wrapper that gives the function its messages
        code = getattr(getattr(function, "__wrapped__", function), "__code__", None)
    observer: Any = sys.getprofile()
    if observer is not None and not callable(observer):  # cProfile's hook cannot be put back
        return location

    def observe(frame: FrameType, event: str, _: object) -> None:
        nonlocal location
        if event == "return" and frame.f_code is code:
            location = SourceLocation(frame.f_code.co_filename, frame.f_lineno)

    with watched_by(observe):
        call_again()
    return location


@contextlib.contextmanager
def watched_by(observe: Callable[[FrameType, str, Any], None]) -> Iterator[None]:
    """Install a profiling hook, which sees every call and return, for the duration of the block."""
    previous_hook = sys.getprofile()
    sys.setprofile(observe)
    try:
        yield
    finally:
        sys.setprofile(previous_hook if callable(previous_hook) else None)  # a profiler in C cannot be put back


def is_client_file(filename: str) -> bool:
    """Return whether a file is outside both the language and the standard library.

    Installed packages count as outside, although they may lie below the standard library's folder.
    """
    if filename.startswith((LANGUAGE, "<frozen")):
        return False
    return not filename.startswith(_STANDARD_LIBRARY) or filename.startswith(_INSTALLED)
