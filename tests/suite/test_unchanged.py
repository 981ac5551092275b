"""The gate keeps a result that rests on other sizes than the spec's own only while no file changes."""

from dataclasses import replace
from pathlib import Path

import pytest

from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.outcome import InvariantOutcome, unfinished
from tidegauge.checker.spec import load_spec
from tidegauge.checker.suite import gate
from tidegauge.checker.suite._internal import unchanged
from tidegauge.checker.suite.result_cache import Result
from tidegauge.checker.verdict import Stopped, Verdict

pytestmark = pytest.mark.usefixtures("elsewhere")

POLICY = "from tidegauge.model.kafka.truncation.policies.kip_279 import cut\n"
LOADER = """
from tidegauge.model.kafka._extension.loader import load_policy
def install(model):
    def leads(state, leader):
        if model.bounds.log_size > 1:
            load_policy("other.py")
    model.on("become_leader", leads)
"""
SPEC = """
extends = "strong/policy-kip-279"
mechanisms = ["loader.py"]
bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2 }
features = { truncation = "policy.py" }
"""


@pytest.fixture
def is_cached(monkeypatch):
    """With a check that only stages a longer log."""
    for name, text in {"policy.py": POLICY, "other.py": POLICY, "loader.py": LOADER, "own.toml": SPEC}.items():
        Path(name).write_text(text)
    monkeypatch.setattr(unchanged, "_UNNAMED", set())

    def gated(options=DEFAULTS, stopped=Stopped.SETTLED):
        def check(spec, _):
            spec.changed({"log_size": 2}).protocol()
            return Result(replace(unfinished((), stopped), invariants=(InvariantOutcome("Durability", Verdict.HOLDS),)))

        monkeypatch.setattr(gate, "_searched", check)
        found = gate.check_one(load_spec(Path("own.toml")), options)
        assert found.failure is None
        return found.cached

    return gated


@pytest.mark.parametrize("name", ["policy.py", "loader.py", "other.py", "own.toml"])
def test_an_edit_that_leaves_no_mark_on_the_staged_protocol(name, is_cached):
    load_spec(Path("own.toml")).changed({"log_size": 2}).protocol()  # so that the check gets it from memory
    assert [is_cached(), is_cached()] == [False, True]
    Path(name).write_text(Path(name).read_text() + ("restricts = []" if name == "own.toml" else "_LIMIT = 5"))
    assert not is_cached()


def test_only_a_conclusive_result_with_the_same_options_is_reused(is_cached):
    assert [is_cached(stopped=Stopped.TIME_LIMIT), is_cached(), is_cached()] == [False, False, True]
    assert not is_cached(replace(DEFAULTS, max_states=5))
    assert not is_cached(replace(DEFAULTS, cache=False))


def test_code_that_reads_files_by_itself_is_always_checked(is_cached):
    Path("loader.py").write_text(f"from tidegauge.model.kafka.protocol import Path{LOADER}Path('own.toml').read_text()")
    assert [is_cached(), is_cached()] == [False, False]
