"""Recoverability on the command line."""

import json
import re
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from schedule import with_budgets
from source_tree import ROOT
from stalls import BARRED, NAME, design, pardon
from typed_edits import WRITES, after, project

from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.result.outcome import unfinished

pytestmark = pytest.mark.usefixtures("elsewhere")
TRACE = (f"tidegauge-out/mine-{NAME}.json", "--spec", "mine.toml")


def checked(*arguments):
    ended = tidegauge("check", *arguments, "--workers", "1", "--json", "-")
    schema("result").validate(document := json.loads(ended.out))
    return ended.code, document


@pytest.mark.slow
@pytest.mark.parametrize("method", ["search", "auto", "quick"])
def test_any_method_decides_it_beside_an_invariant(method):
    design(pardon(), top=f'invariants = ["LeaderInIsr"]\nprogress = ["{NAME}"]')
    _, document = checked("mine.toml", "--method", method)
    verdicts = {name: each["verdict"] for name, each in document["invariants"].items()}
    assert verdicts == {"LeaderInIsr": "holds", NAME: "holds"}
    assert "pardon" in document["invariants"][NAME]["provisos"][1]
    assert "pardon eventually runs" in tidegauge("check", "mine.toml").unwrapped


@pytest.mark.slow
@pytest.mark.parametrize(
    ("length", "properties"),
    [(1, ()), (1, ("--invariant", NAME)), (3, ("--invariant", NAME))],
    ids=["all", "alone", "longer-logs"],
)
def test_a_failed_assertion_in_a_write_is_a_model_error_and_no_stall(length, properties):
    assertion = f"assert len(own.log) < {length}"
    project("small", after(WRITES, assertion), f'within_bounds = ["{NAME}"]')
    ended = tidegauge("check", "mine", *properties, "--workers", "1")
    assert ended.code == 2
    assert assertion in ended.err
    (error_run,) = Path("tidegauge-out/mine").glob("*-model_error.json")
    assert tidegauge("replay", str(error_run), "--spec", "mine/machine.toml").code == 0


@pytest.mark.slow
def test_a_stall_is_explained_exported_and_replayed():
    design(BARRED, tables=f'[expect]\n{NAME} = "holds"')
    for command in ("check", "mine.toml"), ("gate", "mine.toml", "--report", "report"), ("explain", *TRACE):
        out = tidegauge(*command).out
        assert all(each in out for each in ("◆", "mine.py:9"))
        assert len(re.sub(r"(?s)Faults stop\..*?\n\n", "", out).splitlines()) <= 40  # without the attempt to recover
    for name in "out.svg", "out.html":
        assert tidegauge("export", *TRACE, "-o", name).code == 0
        assert "mine.py:9" in Path(name).read_text(encoding="utf-8")
    assert tidegauge("replay", *TRACE).code == 0
    design(pardon())
    assert tidegauge("replay", *TRACE).code == 1


@pytest.mark.slow
def test_the_length_of_an_expected_stall_is_not_compared():
    design(BARRED, tables=f"[expect]\n{NAME} = {{ violated = 30 }}")
    assert tidegauge("gate", "mine.toml").code == 0


@pytest.mark.slow
@pytest.mark.parametrize("command", ["check", "gate"])
@pytest.mark.parametrize(("progress", "code"), [("", 1), ("progress = []", 0)])
def test_a_stuck_state_fails_unless_the_spec_declines_recovery(command, progress, code):
    design(BARRED, top=f'invariants = ["LeaderInIsr"]\n{progress}', tables='[expect]\nLeaderInIsr = "holds"')
    reports = ("--sarif=out.sarif", "--junit=out.xml", "--report=pages") if command == "gate" else ()
    ended = tidegauge(command, "mine.toml", "--json=out.json", *reports)
    assert ended.code == code
    assert (NAME in ended.out) == ("progress = []" in ended.unwrapped) == bool(code)


@pytest.mark.slow
def test_a_policy_that_stalls_passes_if_less_is_asked():
    policy = ("--policy", str(ROOT / "tests/data/policies/asks_forever.py"))
    code, document = checked(*policy, "--invariant", "LeaderInIsr", "--replicas=2", "--records=3", "--epochs=4")
    assert code == 0
    assert NAME not in document["invariants"]
    assert checked(*policy, "--invariant", NAME)[0] == 1


@pytest.mark.slow
def test_a_policy_that_stalls_fails_although_all_else_holds(monkeypatch):
    nothing_found = unfinished((), Stopped.SETTLED)
    monkeypatch.setattr("tidegauge.checker.decide.driver.check_at_stated_bounds", lambda *_: nothing_found)
    monkeypatch.setattr("tidegauge.checker.decide.policy._add_liveness", lambda outcome, *_: outcome)
    bounds = ("--log-size=3", "--records=3", "--epochs=4", "--crashes=2", "--losses=2")
    policy = ("--policy", str(ROOT / "tests/data/policies/asks_forever.py"), *bounds)
    code, document = checked(*policy)
    assert (code, document["invariants"][NAME]["verdict"]) == (1, "violated")
    monkeypatch.setattr("tidegauge.checker.heuristics.recovery.engine._MAX_WORK", 1)
    assert checked(*policy)[0] == 0


def test_quick_limits_the_states_of_other_liveness(monkeypatch):
    with_budgets(monkeypatch, LAST_SEARCH=100)
    design(top='progress = ["ReplicasRejoin"]')
    assert checked("mine.toml", "--method", "quick")[0] == 3
    assert "skips" in tidegauge("check", "mine.toml").out


@pytest.mark.parametrize(
    "subject", ["examples/two-phase-commit", "lifecycle/retries", "kraft/kip-966 --epochs unbounded"]
)
def test_what_it_does_not_cover_gets_one_error(subject):
    ended = tidegauge("check", *subject.split(), "--invariant", NAME)
    assert (ended.code, ended.out, len(ended.messages)) == (2, "", 1)
    assert NAME in ended.err
