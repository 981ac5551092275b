"""What a command or call has come across in users' files."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import AbstractContextManager
from contextvars import ContextVar
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.model._internal.switches import switched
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
        if place not in warned_lines:
            import logging  # slow to import; unlike `warnings`, no filter turns it into an exception

            warned_lines.add(place)
            logging.getLogger("tidegauge").warning("tidegauge: warning: %s: %s", place, text)


def files_read() -> AbstractContextManager[set[tuple[Path, bytes]]]:
    """Collects the users' files that are read inside, each with what it held."""
    return switched(READ, set())
