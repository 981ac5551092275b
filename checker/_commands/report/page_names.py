"""Chooses the file name of each counterexample's page in the HTML reports of `compare` and `gate`."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import PurePath

from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker._core.trace.trace_file import file_name


def page_names(rows: Sequence[Row]) -> dict[tuple[str, str], str]:
    """Return a unique name for each (spec, invariant). Specs such as `a/b` and `a-b` would clash, so one gets a
    number.
    """
    names: dict[tuple[str, str], str] = {}
    for row in rows:
        for invariant in row.traces:
            stem = PurePath(file_name(row.spec, invariant)).stem
            names[row.spec.name, invariant] = choose_page_name(stem, names.values())
    return names


def choose_page_name(stem: str, other_names: Iterable[str]) -> str:
    used_names = {name.casefold() for name in other_names}
    candidates = (
        f"{stem}{suffix}.html" for suffix in ("", *(f"-{number}" for number in range(2, len(used_names) + 3)))
    )
    return next(name for name in candidates if name.casefold() not in used_names)
