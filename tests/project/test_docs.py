"""The toy checker finds what the real one finds."""

from __future__ import annotations

import importlib.util
import re
import sys
from itertools import pairwise
from types import ModuleType

import pytest
from source_tree import ROOT

from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka

DOCS = ROOT / "docs"


@pytest.fixture
def toy_checker(monkeypatch: pytest.MonkeyPatch) -> ModuleType:
    """The module in docs/, importable under its name for the time of one test."""
    spec = importlib.util.spec_from_file_location("toy_checker", DOCS / "toy_checker.py")
    assert spec is not None
    assert spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    monkeypatch.setitem(sys.modules, "toy_checker", module)
    spec.loader.exec_module(module)
    return module


@pytest.mark.slow
def test_the_toy_checker_on_kip_101(toy_checker: ModuleType) -> None:
    made = kafka(NAMED_VARIANTS["published/kip-101"], Bounds(2, 2, 2, 3))
    result = toy_checker.explore(made)
    assert (result.distinct, result.depth) == (9045, 18)
    assert {name: len(toy_checker.path_to(state, result.parents)) for name, state in result.broken.items()} == {
        "WeakIsr": 11,
        "StrongIsr": 11,
    }
    path = toy_checker.path_to(result.broken["WeakIsr"], result.parents)
    assert path[0][1] in made.initial
    assert all(before == after for (_, _, before), (_, after, _) in pairwise(path))


def test_the_toy_checker_prints_a_counterexample(toy_checker: ModuleType) -> None:
    made = kafka(NAMED_VARIANTS["published/truncate-to-high-watermark"], Bounds(2, 1, 1, 2))
    lines = list(toy_checker.report(made))
    assert lines[:2] == ["353 states, 12 levels.", "LeaderInIsr holds."]
    assert lines[2] == "WeakIsr is violated in 8 steps:"
    assert "StrongIsr is violated in 9 steps:" in lines
    assert "  1. The controller elects A leader of epoch 0 with ISR {A, B}." in lines


def test_the_manual_and_the_starter_projects_import_the_model_from_its_public_modules():
    files = [ROOT / "README.md", *ROOT.glob("docs/**/*.md"), *ROOT.glob("checker/commands/new/skeleton/*.txt")]
    text = "".join(each.read_text(encoding="utf-8") for each in files)
    imported = re.findall(r"(?:from|import) `?tidegauge\.model\.([\w.]+)", text)
    assert set(imported) == {"kafka", "kafka.rules", "kafka.argument", "language", "plain"}
