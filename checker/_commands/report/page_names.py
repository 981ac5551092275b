"""The file of each counterexample's page."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import PurePath

from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker._core.trace.trace_file import file_name


def page_names(rows: Sequence[Row]) -> dict[tuple[str, str], str]:
    """Names of files, which no two pages share: `a/b` and `a-b` are two specs."""
    names: dict[tuple[str, str], str] = {}
    for row in rows:
        for invariant in row.traces:
            stem = PurePath(file_name(row.spec, invariant)).stem
            taken = {name.casefold() for name in names.values()}
            fitting = (f"{stem}{suffix}.html" for suffix in ("", *(f"-{n}" for n in range(2, len(taken) + 3))))
            names[row.spec.name, invariant] = next(name for name in fitting if name.casefold() not in taken)
    return names
