"""Tracks which of the user's files a command has read, and which of their lines it has warned about.

A command reads each file once and keeps the content in a snapshot. If the user saves a file during a check, the check
goes on with the old content, and the difference can be reported afterwards.

Two context variables hold this, and `switched` sets one for the length of a `with` block. `SNAPSHOT` is the cache in
which `read_once` keeps every file. `READ` has only the user's code, and says which files a result depends on.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from contextvars import ContextVar
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.model.errors import SourceLocation
from tidegauge.model.internal.switches import IS_QUIET, switched
from tidegauge.model.sources import SNAPSHOT, read_once

#: The lines that have had a warning. One check translates the same code several times, but should warn only once.
warned_lines: set[SourceLocation] = set()

#: The loader in `user_code.py` adds each Python file that it reads, with its content.
READ: Final[ContextVar[set[tuple[Path, bytes]]]] = ContextVar("read")


class Caution(NamedTuple):
    """A warning about a line. If it is about ambiguous code, the check becomes inconclusive."""

    place: SourceLocation
    text: str
    is_ambiguity: bool = False


def warn(cautions: Iterable[Caution]) -> None:
    for place, text, _ in cautions:
        if place not in warned_lines and not IS_QUIET.get():
            import logging  # slow to import; unlike `warnings`, no filter turns it into an exception

            warned_lines.add(place)
            logging.getLogger("tidegauge").warning("tidegauge: warning: %s: %s", place, text)


def files_read() -> AbstractContextManager[set[tuple[Path, bytes]]]:
    """Collect the user's code that is read inside the block in a new set, which the `with` statement gives."""
    return switched(READ, set())


@contextmanager
def snapshot(files: dict[Path, bytes] | None = None) -> Iterator[None]:
    """Read each file only once inside the block. The cache is `files`, or else that of any enclosing block."""
    with switched(SNAPSHOT, SNAPSHOT.get({}) if files is None else files), switched(READ, READ.get(set())):
        yield


def is_current(path: Path, content: bytes) -> bool:
    """Return whether this command sees that content. The disk is read only if the file is not in an open snapshot."""
    with suppress(OSError):
        return read_once(path) == content
    return False


def saved_meanwhile(paths: Iterable[Path]) -> str:
    """Say which of these files, or of the code that has been read, now differs on disk. Empty if none does."""
    files = SNAPSHOT.get({})
    read_files = {*READ.get(()), *((path, files[path.absolute()]) for path in paths if path.absolute() in files)}
    rereadable = {(path, content) for path, content in read_files if not (path.is_fifo() or path.is_char_device())}
    # An empty snapshot hides the cached contents, so that `is_current` has to look at the disk.
    with snapshot(files={}):
        changed_paths = sorted(path for path, content in rereadable if not is_current(path, content))
    return f"{changed_paths[0]} changed meanwhile" if changed_paths else ""
