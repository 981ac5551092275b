"""Every count and verdict that TLC has for the published models, reproduced by the search itself.

`tests/data/published-tlc.csv` says what TLC found: states and depth, with and without its SYMMETRY, and for each
invariant whether it holds or how many states its shortest counterexample has. There is nothing to tune here.
"""

from __future__ import annotations

import csv
from collections import defaultdict
from pathlib import Path
from typing import TypeAlias

import pytest
from unjudged import check

from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec

Model: TypeAlias = tuple[str, int, int, int, int]  # the spec, replicas, log size, records, epochs
Row: TypeAlias = dict[str, str]

TABLE = Path(__file__).parents[2] / "data" / "published-tlc.csv"
MODES = {"plain": "off", "symmetry": "on"}


def rows_by_model() -> dict[Model, list[Row]]:
    found: dict[Model, list[Row]] = defaultdict(list)
    with TABLE.open(encoding="utf-8", newline="") as file:
        for row in csv.DictReader(file):
            bounds = (int(row[name]) for name in ("replicas", "log_size", "records", "epochs"))
            found[(row["model"], *bounds)].append(row)  # type: ignore[index]  # four bounds
    return found


ROWS = rows_by_model()


def explored(model: Model, symmetry: str) -> Outcome:
    name, replicas, log_size, records, epochs = model
    bounds = {"replicas": replicas, "log_size": log_size, "records": records, "epochs": epochs}
    return check(load_spec(f"published/{name}").changed(bounds=bounds), Options(symmetry=symmetry))


def counted(outcome: Outcome) -> tuple[int, int]:
    assert outcome.explored.complete
    return outcome.explored.distinct, outcome.explored.depth


def judged(outcome: Outcome) -> dict[str, tuple[str, int | None]]:
    """Verdict and number of states of the counterexample, as TLC counts them."""
    return {
        found.name: (found.verdict.value, None if found.trace is None else len(found.trace.states))
        for found in outcome.invariants
    }


@pytest.mark.slow(
    "kip-101-2-2-2-4",
    "kip-101-2-3-2-3",
    "kip-101-2-3-3-4",
    "kip-101-3-2-2-2",
    "kip-101-3-2-2-3",
    "kip-279-2-2-1-2",
    "kip-279-2-2-2-2",
    "kip-279-2-2-2-4",
    "kip-279-2-3-3-4",
    "kip-279-2-4-4-3",
    "kip-279-3-1-1-2",
    "kip-279-3-2-2-3",
    "kip-320-2-2-2-2",
    "kip-320-3-1-1-2",
    "kip-320-3-1-1-3",
    "kip-320-3-2-2-3",
    "kip-320-first-try-2-2-1-2",
    "kip-320-first-try-2-2-2-2",
    "kip-320-first-try-2-2-2-4",
    "kip-320-first-try-3-1-1-3",
    "kip-320-first-try-3-2-2-2",
    "truncate-to-high-watermark-2-1-1-1",
    "truncate-to-high-watermark-2-1-1-2",
    "truncate-to-high-watermark-2-2-2-4",
    "truncate-to-high-watermark-2-3-2-3",
    "truncate-to-high-watermark-2-3-3-3",
    "truncate-to-high-watermark-3-1-1-1",
    "truncate-to-high-watermark-3-2-1-2",
)
@pytest.mark.parametrize("model", [pytest.param(model, id="-".join(map(str, model))) for model in ROWS])
def test_counts_and_verdicts_are_those_of_tlc(model: Model) -> None:
    """Both modes are run for every model, so that verdicts are compared with and without symmetry as well."""
    for mode, symmetry in MODES.items():
        outcome = explored(model, symmetry)
        for row in ROWS[model]:
            if row["mode"] == mode:
                assert counted(outcome) == (int(row["distinct"]), int(row["depth"]))
            elif row["mode"] == "invariant":
                expected = (row["verdict"], int(row["counterexample_states"] or 0) or None)
                assert judged(outcome)[row["invariant"]] == expected
