"""`--epochs unbounded` and `--crashes unbounded`."""

import json
from pathlib import Path

import pytest
from command_line import schema, tidegauge

from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.prove.certificate import Finding
from tidegauge.checker.options import Options
from tidegauge.checker.run import check
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.query import Query

pytestmark = pytest.mark.usefixtures("elsewhere")

BOTH = {"epochs": "unbounded", "crashes": "unbounded"}
SMALL = {"replicas": 2, "log_size": 1, "records": 1}
FLAGS = ("--epochs", "unbounded", "--crashes", "unbounded")
LOSS = "NoAcknowledgedLoss"


def small(name, features=None):
    return load_spec(name).changed({**SMALL, "epochs": "unbounded"}, features)


@pytest.mark.slow
def test_any_number_of_elections():
    outcome = check(small("published/kip-320"))
    assert outcome.verdict is Verdict.HOLDS
    assert "epoch_ranks" in {each.name for each in outcome.reductions if each.is_used}


@pytest.mark.slow
def test_a_counterexample_is_shortest_and_stored_with_the_bounds_it_needs():
    name = "kraft/last-known-leader-broken"
    ended = tidegauge("check", name, *FLAGS, "--invariant", LOSS, "--json", "-")
    result = json.loads(ended.out)
    schema("result").validate(result)
    assert (ended.code, result["unbounded"]) == (1, ["epochs", "crashes"])
    found = result["invariants"][LOSS]
    assert tidegauge("replay", found["trace"]).code == 0
    needed = json.loads(Path(found["trace"]).read_text())["bounds"]
    for bounds in (needed, {"epochs": 6, "crashes": 4}):
        plain = check(load_spec(name).changed(bounds, invariants=[LOSS]), Options(reductions=False, fail_fast=True))
        assert plain.invariants[0].steps == found["steps"]


@pytest.mark.slow
def test_a_full_window_is_inconclusive(monkeypatch):
    monkeypatch.setattr("tidegauge.checker.spec.spec.window", lambda *_: {"epochs": 3})
    outcome = check(small("published/kip-320"))
    assert outcome.explored.stopped is Stopped.WINDOW_FULL
    assert {each.verdict for each in outcome.invariants} == {Verdict.INCONCLUSIVE}


@pytest.mark.slow
def test_a_rule_that_singles_out_epoch_zero_never_holds():
    outcome = check(small("kraft/kip-966", {"recovery": "rebuild-skipping-epoch-zero"}))
    assert {each.name: each.finding for each in outcome.reductions}["epoch_ranks"] is Finding.REFUTED
    assert outcome.explored.stopped is Stopped.UNPROVED
    assert Verdict.HOLDS not in {each.verdict for each in outcome.invariants}


@pytest.mark.slow
def test_a_query_about_epochs_beyond_the_window_never_holds():
    size = ("--replicas", "2", "--log-size", "1", "--records", "1", "--epochs", "unbounded")
    assert tidegauge("check", "published/kip-320", *size, "--never", "state.next_epoch > 50").code == 3


def test_a_violation_that_is_due_to_the_window_is_not_reported():
    size = ("--replicas", "2", "--log-size", "1", "--records", "1", "--epochs", "unbounded")
    assert tidegauge("check", "published/kip-320", *size, "--never", "state.next_epoch == epochs").code == 3


@pytest.mark.slow
def test_running_out_of_crashes_is_no_deadlock():
    bounds = {**SMALL, "replicas": 1, "min_insync": 1, "epochs": 12, "crashes": "unbounded"}
    counts_crashes = Query("never", "(state.crashes_left == 1) & (state.next_epoch == 11)")
    outcome = check(load_spec("brokers/kip-966-repaired").changed(bounds).asking([counts_crashes], ["NoDeadlock"]))
    assert (outcome.explored.stopped, outcome.invariants[0].verdict) == (Stopped.UNPROVED, Verdict.INCONCLUSIVE)


@pytest.mark.parametrize(
    "arguments",
    [
        *((command, "kraft/kip-966", *FLAGS) for command in ("certify", "simulate", "graph", "shrink", "mutate")),
        *(
            ("check", "kraft/kip-966", *FLAGS, flag)
            for flag in ("--no-reductions", "--no-symmetry", "--coverage", "--threats", "--all")
        ),
        ("check", "kraft/kip-966", "--records", "unbounded"),
        ("check", "kraft/kip-966", "--epochs", "many"),
        ("check", "published/kip-320", "--crashes", "unbounded"),
    ],
    ids=" ".join,
)
def test_what_cannot_be_unbounded_is_refused(arguments):
    assert tidegauge(*arguments).code == 2


@pytest.mark.slow
def test_kip_966_holds_for_any_number_of_elections_and_crashes():
    outcome = check(load_spec("kraft/kip-966").changed({"replicas": 3, "log_size": 2, "records": 2, **BOTH}))
    assert (outcome.verdict, outcome.explored.distinct) == (Verdict.HOLDS, 3_667_031)
    assert not any(each.unexercised for each in outcome.invariants)
