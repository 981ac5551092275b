"""The stored counterexamples: complete, and replayed. That checking writes the very same files today is asserted with
what each spec finds (test_brokers_specs.py)."""

from __future__ import annotations

from pathlib import Path

import pytest

from tidegauge.checker.spec import load_shipped
from tidegauge.checker.spec.shipped import counterexamples_folder
from tidegauge.checker.trace.trace_file import file_name, load

SPECS = [spec for spec in load_shipped() if not spec.name.startswith("slow/")]
BROKEN = [spec for spec in SPECS if any(expected.steps is not None for expected in spec.expect.values())]


def test_there_is_one_for_every_promise_that_a_spec_expects_to_be_broken() -> None:
    expected = {
        file_name(spec, name) for spec in BROKEN for name, wanted in spec.expect.items() if wanted.steps is not None
    }
    assert {path.name for path in counterexamples_folder().glob("*.json")} == expected


@pytest.mark.parametrize("path", sorted(counterexamples_folder().glob("*.json")), ids=lambda path: path.stem)
def test_each_is_confirmed_by_the_model_of_today(path: Path) -> None:
    found = load(path)
    assert found.warning == ""
    assert found.trace.is_counterexample
