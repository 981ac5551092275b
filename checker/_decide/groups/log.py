"""The log of methods, on standard error. It shows where a check has spent its time."""

from __future__ import annotations

import os
import sys
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Final

from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.model._internal.switches import switched

VARIABLE: Final = "TIDEGAUGE_DEBUG"
_MOST_NAMES: Final = 3
_PATH: Final = ContextVar[tuple[str, ...]]("rows", default=())


@contextmanager
def logged(name: str, bounds: Mapping[str, int], budget: int | None, found: Iterable[Evidence]) -> Iterator[None]:
    """Write one line when a row ends, however it ends. The line names the rows whose plans it is part of.

    `found` is read only then. The CPU time is that of this process, and includes that of the rows inside. The
    bounds are those of the row's group: for a row with `at`, the rows inside show the bounds that it has chosen."""
    started = time.process_time()
    with switched(_PATH, (*_PATH.get(), name)) as path:
        try:
            yield
        finally:
            if os.environ.get(VARIABLE):
                fields = (
                    " > ".join(path),
                    " ".join(f"{bound}={value}" for bound, value in bounds.items()),
                    "" if budget is None else f"budget {budget:,}",
                    f"{time.process_time() - started:.2f} s",
                    ", ".join(dict.fromkeys(map(_described, found))),
                )
                sys.stderr.write(f"tidegauge: method: {' | '.join(each or '-' for each in fields)}\n")


def _described(found: Evidence) -> str:
    """Name the kind of evidence and its goals, such as `Reached Durability`."""
    names = [goal.name for goal in found.goals]
    about = f"{len(names)} claims" if len(names) > _MOST_NAMES else " ".join(names)
    return f"{type(found).__name__} {about}".rstrip()
