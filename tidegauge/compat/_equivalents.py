"""Files of equivalent mutants quote the model's source, and earlier releases had other lines.

A row of `_equivalents.jsonl` has actions, whether the mutant is of an assignment, its source, function and part today,
the same in a release, and that release. Both change the same condition or cell in the same step of a shipped spec.
"""

from __future__ import annotations

import json
from functools import cache
from pathlib import Path
from typing import Any

from tidegauge.checker._core.results.mutants import Change, Mutant


@cache
def _rows() -> list[Any]:
    return [json.loads(line) for line in Path(__file__).with_suffix(".jsonl").read_bytes().splitlines()]


def earlier_lines(mutant: Mutant) -> list[list[Any]]:
    kind, source = mutant.change is Change.FORGOTTEN, mutant.source
    found: dict[str, list[Any]] = {}
    for actions, assigns, today, then, release in _rows() if mutant.place.is_ours else ():
        is_alike = mutant.action in actions and (assigns, today[0]) == (kind, source)
        if is_alike and today[1:] == [mutant.function, mutant.part]:
            found.setdefault(release, []).append(then)
    return list(found.values())
