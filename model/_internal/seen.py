"""What a command or call has come across in users' files."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from contextvars import ContextVar
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.model._internal.switches import IS_QUIET, switched
from tidegauge.model._sources import SNAPSHOT, read_once
from tidegauge.model.errors import SourceLocation

#: The lines that this command or call has warned of. One check stages the same code several times.
warned_lines: set[SourceLocation] = set()

READ: Final[ContextVar[set[tuple[Path, bytes]]]] = ContextVar("read")


class Caution(NamedTuple):
    """A warning about a line. An ambiguity also makes a strict gate inconclusive."""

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
    """Collects the users' files that are read inside, each with what it held."""
    return switched(READ, set())


@contextmanager
def snapshot(files: dict[Path, bytes] | None = None) -> Iterator[None]:
    """Read each file once inside. It continues the snapshot `files`, or else the one that is open."""
    with switched(SNAPSHOT, SNAPSHOT.get({}) if files is None else files), switched(READ, READ.get(set())):
        yield


def is_current(path: Path, content: bytes) -> bool:
    with suppress(OSError):
        return read_once(path) == content
    return False


def saved_meanwhile(paths: Iterable[Path]) -> str:
    """Say which of these files, or of the code that has been read, now differs on disk. Empty if none does."""
    files = SNAPSHOT.get({})
    read = {*READ.get(()), *((path, files[path.absolute()]) for path in paths if path.absolute() in files)}
    read = {(path, old) for path, old in read if not (path.is_fifo() or path.is_char_device())}  # cannot be reread
    with snapshot({}):
        saved = sorted(path for path, old in read if not is_current(path, old))
    return f"{saved[0]} changed meanwhile" if saved else ""
