"""The order of the methods is pinned, since it decides how long a check takes, and sometimes its verdict."""

import json
import re
from pathlib import Path

import pytest
from command_line import HOLDS, allow_memory, own_cache, tidegauge
from schedule import logged_rows, with_budgets
from source_tree import ROOT
from typed_edits import COMMITS, declare_differences, project, redesign

pytestmark = pytest.mark.usefixtures("elsewhere")

#: Each machine's edits, with its exit code.
MACHINES = {
    "pass": (lambda: (), 0),
    "shallow-loss": (lambda: (COMMITS, COMMITS.replace("all(", "any(")), 1),
    "deep-loss": (lambda: redesign("wrong-lag-3"), 1),
    "stall": (lambda: redesign("witness-fix-stalls"), 1),
    "learned-lemmas": (lambda: redesign("right-joinable-apart"), 0),
}


@pytest.fixture
def schedule_of(tmp_path, monkeypatch):
    """Gives the exit code of a first check, and the name of each row that has run, without its bounds or budget."""
    own_cache(tmp_path, monkeypatch)
    monkeypatch.setenv("TIDEGAUGE_DEBUG", "1")

    def run(*arguments):
        ended = tidegauge("check", *arguments, "--workers=1", allow_memory(5))
        return ended.code, "\n".join(name for name, *_ in logged_rows(ended.err))

    return run


@pytest.mark.slow
@pytest.mark.parametrize("name", MACHINES)
def test_the_methods_for_a_machine(name, schedule_of, snapshot):
    edits, expected = MACHINES[name]
    code, schedule = schedule_of(str(declare_differences(project("", edits()))))
    assert code == expected
    assert schedule == snapshot


@pytest.mark.slow
def test_learned_lemmas_that_fail_for_all_sizes_give_no_pass(schedule_of, monkeypatch):
    with_budgets(monkeypatch, ALL_SIZES_STEP=1, ANY_CLUSTER_STEP=1)
    code, schedule = schedule_of(
        str(declare_differences(project("", redesign("right-joinable-apart")))), "--json=result.json"
    )
    result = json.loads(Path("result.json").read_text(encoding="utf-8"))
    assert code == 3
    assert result["invariants"]["Durability"]["scope"]["log_size"] == 3
    assert {"longer logs", "without shortcuts"} <= {*schedule.splitlines()}


@pytest.mark.slow
def test_the_methods_for_a_policy(schedule_of, snapshot):
    code, schedule = schedule_of("--policy", str(ROOT / "tests/data/policies/rewritten.py"))
    assert code == 0
    assert schedule == snapshot


def test_a_line_has_bounds_budget_time_and_evidence(tmp_path, monkeypatch):
    own_cache(tmp_path, monkeypatch)
    monkeypatch.setenv("TIDEGAUGE_DEBUG", "1")
    rows = {name: rest for name, *rest in logged_rows(tidegauge(*HOLDS, "--method=auto", "--workers=1").err)}
    bounds, budget, time, evidence = rows["short search"]
    assert "replicas=2" in bounds.split()
    assert re.fullmatch(r"budget [\d,]+", budget)
    assert float(time.removesuffix(" s")) >= 0
    assert "Counted" in evidence


def test_nothing_is_logged_unasked(monkeypatch):
    monkeypatch.delenv("TIDEGAUGE_DEBUG", raising=False)
    assert logged_rows(tidegauge(*HOLDS, "--workers=1").err) == []
