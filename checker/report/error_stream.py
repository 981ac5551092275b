"""The width of the terminal, and text for the error stream."""

from __future__ import annotations

import contextlib
import os
import sys
from pathlib import Path

from tidegauge.checker.base.text import cut, one_line, wrap
from tidegauge.model.errors import SourceLocation

WIDEST = 120
_DEFAULT_COLUMNS = 80


def terminal_columns() -> int:
    """The width in `COLUMNS`, else that of a terminal on any of the three streams: the report may be going to a file or
    a pager."""
    columns = os.environ.get("COLUMNS", "")
    if columns.isdecimal() and int(columns):
        return int(columns)
    for stream in range(3):
        with contextlib.suppress(OSError):
            return os.get_terminal_size(stream).columns or _DEFAULT_COLUMNS
    return _DEFAULT_COLUMNS


def print_note(text: str) -> None:
    with contextlib.suppress(OSError, ValueError):
        sys.stderr.write(wrap_for_stderr(one_line(text)) + "\n")
        sys.stderr.flush()


def wrap_for_stderr(text: str) -> str:
    """Wrap the text on a terminal. In a log it stays one line, for grep, and so that a user's text never starts a
    line.
    """
    width = min(terminal_columns(), WIDEST)
    return "\n  ".join(wrap(text, max(width - 2, 1))) if len(text) > width and sys.stderr.isatty() else text


def quote_source(location: SourceLocation | None) -> str:
    """Return the line that an error is about, as in `  12 | require(own.up)`, or "" if there is none.

    Only Python is quoted. A file of settings may contain a password, and may be mistaken for a spec if it is TOML.
    """
    if not (location and location.line and location.file.lower().endswith(".py") and Path(location.file).is_file()):
        return ""
    source = cut(one_line(location.source()), WIDEST)
    return source and f"  {location.line} | {source}"
