"""Records the changes of the running step, so that a step that is refused or fails can be taken back.

Copying or checking the whole state would make each step cost as much as the logs are long.
"""

from __future__ import annotations

import sys
import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any, Final

#: Writing this value removes the key.
ABSENT: Final = object()


class Journal:
    def __init__(self) -> None:
        self.old_entries: list[tuple[Any, Any, Any]] = []
        #: The file and line that stored a value outside its domain, by the text of the problem.
        self.strays: dict[str, str] = {}
        #: A problem that the rest of the step cannot correct.
        self.final_problem = ""

    def undo(self) -> None:
        while self.old_entries:
            _put(*self.old_entries.pop())


_JOURNAL: Final[ContextVar[Journal | None]] = ContextVar("journal", default=None)


@contextmanager
def record_changes(journal: Journal) -> Iterator[Journal]:
    token = _JOURNAL.set(journal)
    try:
        yield journal
    finally:
        _JOURNAL.reset(token)


def write(data: Any, key: Any, value: Any) -> None:
    """Assign to an entry of a dict, or to a slice that extends to the end of a list."""
    if journal := _JOURNAL.get():
        old_value = data[key] if isinstance(key, slice) else data.get(key, ABSENT)
        journal.old_entries.append((data, key, old_value))
    _put(data, key, value)


def _put(data: Any, key: Any, value: Any) -> None:
    if value is ABSENT:
        data.pop(key, None)
    else:
        data[key] = value


def report_stray(problem: str, is_final: bool = False) -> None:
    """Raise `ValueError` for a value outside its domain. A step may still correct the value, so there only note it."""
    journal = _JOURNAL.get()
    if journal is None:
        raise ValueError(problem)
    if is_final:
        journal.final_problem = problem
    for frame, line in traceback.walk_stack(sys._getframe()):
        if "__design__" in frame.f_globals:
            journal.strays[problem] = f"{frame.f_code.co_filename}:{line}"
            return
