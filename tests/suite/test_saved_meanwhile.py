"""No verdict rests on two versions of a file."""

from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge.checker._decide.thresholds import out_of_reach
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.run import check
from tidegauge.checker.spec import load_spec
from tidegauge.checker.suite import gate
from tidegauge.checker.verdict import Verdict

pytestmark = pytest.mark.usefixtures("elsewhere")

POLICIES = ROOT / "tests/data/policies"
SAVED = """
extends = "strong/policy-kip-279"
invariants = ["Agreement"]
reachable = []
method = "search"
bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2 }
features = { truncation = "policy.py" }
"""


def own(text):
    Path("own.toml").write_text(text)
    return load_spec(Path("own.toml"))


@pytest.mark.parametrize("command", ["check", "gate"])
def test_a_file_that_is_saved_meanwhile_leaves_the_result_open(command, monkeypatch):
    def save_first(*arguments):
        Path("policy.py").write_text(f"{policy}\n# saved")
        return out_of_reach(*arguments)

    Path("policy.py").write_text(policy := (POLICIES / "rewritten.py").read_text())
    spec = own(SAVED)

    def verdict():
        return (check(spec) if command == "check" else gate.check_one(spec, DEFAULTS).result.outcome).verdict

    monkeypatch.setenv("TIDEGAUGE_CACHE_DIR", "cache")
    monkeypatch.setattr("tidegauge.checker._decide.outcomes.out_of_reach", save_first)
    assert [verdict(), verdict()] == [Verdict.INCONCLUSIVE, Verdict.HOLDS]


@pytest.mark.parametrize(("stage", "line"), [("_checked", "#"), ("_with_proofs", "def (")], ids=["valid", "broken"])
def test_a_save_after_a_stage_of_the_gate_is_no_pass_and_no_update(stage, line, monkeypatch):
    def then_save(*arguments):
        found = original(*arguments)
        Path("policy.py").write_text(f"{policy}\n{line}")
        return found

    Path("policy.py").write_text(policy := (POLICIES / "rewritten.py").read_text())
    own(text := f"{SAVED}expect = {{ Agreement = {{ violated = 3 }} }}")
    original = getattr(gate, stage)
    monkeypatch.setattr(gate, stage, then_save)
    assert tidegauge("gate", "own.toml", "--update", "--yes").code == 3
    assert Path("own.toml").read_text() == text
