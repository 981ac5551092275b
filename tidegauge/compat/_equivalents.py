"""Files of equivalent mutants quote the model's source, and earlier releases had other lines.

A row of `_equivalents.jsonl` has actions, whether the mutant is of an assignment, its source, function and part today,
the same in a release, and that release. Both change the same condition or cell in the same step of a shipped spec.

A row of `_reworded_lines.jsonl` has a function, one of its lines today, and that line as it was released. Only names or
layout differ, so the row applies to every part of the line and to every action that runs it, including a user's.
"""

from __future__ import annotations

import json
from functools import cache
from pathlib import Path
from typing import Any

from tidegauge.checker._core.results.mutants import Change, Mutant


@cache
def _read_rows(file_name: str) -> list[Any]:
    return [json.loads(line) for line in Path(__file__).with_name(file_name).read_bytes().splitlines()]


def earlier_lines(mutant: Mutant) -> list[list[Any]]:
    """Return the mutant's earlier (source, function, part), grouped by release, where it may have been several."""
    if not mutant.place.is_ours:
        return []
    is_assignment = mutant.change is Change.FORGOTTEN
    source = mutant.source
    lines_by_release: dict[str, list[Any]] = {}
    for actions, assigns, today, then, release in _read_rows("_equivalents.jsonl"):
        is_alike = mutant.action in actions and (assigns, today[0]) == (is_assignment, source)
        if is_alike and today[1:] == [mutant.function, mutant.part]:
            lines_by_release.setdefault(release, []).append(then)
    reworded_lines = [
        [(released_source, function, mutant.part)]
        for function, current_source, released_source in _read_rows("_reworded_lines.jsonl")
        if current_source == source and function == mutant.function
    ]
    return [*lines_by_release.values(), *reworded_lines]
