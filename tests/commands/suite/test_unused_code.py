"""A design that is written but never installed gets a notice."""

import pytest

from tidegauge.checker.review.code.unused import unused_by
from tidegauge.checker.spec import load_spec

DESIGN = """from tidegauge.model.kafka import Feature
FEATURES = [Feature("takeover", ["usual", "eager"])]
def eager(state, leader):
    state.replicas[leader].high_watermark = 0
def install(model):
    if model.features.takeover == "eager":
        model.on("become_leader", eager)
"""


@pytest.mark.parametrize(
    ("choice", "more", "neighbour", "unused"),
    [
        ("eager", "", "def helper(): pass", []),
        ("usual", "", "", ["takeover=eager"]),
        ("eager", "def forgotten(state, leader): pass", "", ["forgotten"]),
        ("eager", "", "def install(model): pass", ["install"]),
        ("eager", "    # model.on('crash', late)\ndef late(state, leader): pass", "", ["late"]),
        ("eager", "# See other.py.", "def install(model): pass", ["install"]),
        ("eager", "def install(model): pass", "", ["def install"]),
        ("eager", "first = install\ndef install(model): first(model)", "", []),
        ("eager", "    def inner(state, leader): pass", "", ["def inner"]),
    ],
)
def test_what_is_named(choice, more, neighbour, unused, tmp_path):
    (tmp_path / "design.py").write_text(DESIGN + more)
    (tmp_path / "other.py").write_text(neighbour)
    keys = f'mechanisms = ["design.py"]\nfeatures.takeover = "{choice}"\nbounds.replicas = 2'
    (tmp_path / "spec.toml").write_text(f'extends = "policies/truncation"\n{keys}')
    assert [each.name for each in unused_by(load_spec(tmp_path / "spec.toml"))] == unused
