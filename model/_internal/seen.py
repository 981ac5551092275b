"""What a command or call has come across in users' files."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from pathlib import Path
from typing import Final

from tidegauge.model.errors import SourceLocation

#: The lines that this command or call has warned of. One check stages the same code several times.
warned_lines: set[SourceLocation] = set()

READ: Final[ContextVar[set[tuple[Path, bytes]]]] = ContextVar("read")


@contextmanager
def files_read() -> Iterator[set[tuple[Path, bytes]]]:
    """Collects the users' files that are read inside, each with what it held."""
    token = READ.set(set())
    try:
        yield READ.get()
    finally:
        READ.reset(token)
