"""The debug log that shows where a check has spent its time. `TIDEGAUGE_DEBUG=1` writes it to standard error.

`Group` wraps each row of a plan, that is each search or proof, in `log_row`. A line has five fields: the row's name
after those of the enclosing rows (as in "first bounds > induction"), its bounds, its budget, its CPU time and the
evidence that it found.
"""

from __future__ import annotations

import os
import sys
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Final

from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.model.internal.switches import switched

DEBUG_VARIABLE: Final = "TIDEGAUGE_DEBUG"
_MAX_NAMES_SHOWN: Final = 3
_RUNNING_ROWS: Final = ContextVar[tuple[str, ...]]("rows", default=())


@contextmanager
def log_row(name: str, bounds: Mapping[str, int], budget: int | None, evidence: Iterable[Evidence]) -> Iterator[None]:
    """Write one line when the row ends, even by an exception.

    `evidence` is read only then, so the caller may fill it meanwhile. The CPU time is that of this process, and
    includes nested rows. If the row runs a nested plan at other bounds, only the nested rows show those bounds.
    """
    start_time = time.process_time()
    # `switched` sets the context variable within the block, so that nested rows see this row's name.
    with switched(_RUNNING_ROWS, (*_RUNNING_ROWS.get(), name)) as row_names:
        try:
            yield
        finally:
            if os.environ.get(DEBUG_VARIABLE):
                fields = (
                    " > ".join(row_names),
                    " ".join(f"{bound}={value}" for bound, value in bounds.items()),
                    "" if budget is None else f"budget {budget:,}",
                    f"{time.process_time() - start_time:.2f} s",
                    ", ".join(dict.fromkeys(map(_describe_evidence, evidence))),
                )
                sys.stderr.write(f"tidegauge: method: {' | '.join(field or '-' for field in fields)}\n")


def _describe_evidence(evidence: Evidence) -> str:
    """Name the kind of evidence and its goals, such as `Reached Durability`."""
    names = [goal.name for goal in evidence.goals]
    subject = f"{len(names)} claims" if len(names) > _MAX_NAMES_SHOWN else " ".join(names)
    return f"{type(evidence).__name__} {subject}".rstrip()
