"""`--epochs unbounded` and `--crashes unbounded`."""

import json
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from unjudged import check

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.outcome import PROOF
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.query import Query

pytestmark = pytest.mark.usefixtures("elsewhere")

BOTH = {"epochs": "unbounded", "crashes": "unbounded"}
SMALL = {"replicas": 2, "log_size": 1, "records": 1}
FLAGS = ("--epochs", "unbounded", "--crashes", "unbounded")
LOSS = "NoAcknowledgedLoss"
LATE_INVARIANT = """from tidegauge.model.plain import invariant


@invariant
def late_watermark(state):
    return state.next_epoch <= 10 or all(own.high_watermark <= len(own.log) for own in state.replicas.values())
"""
LATE_POLICY = """from tidegauge.model.plain import UNDEFINED, Cut, end_offset_for


def cut(own_cache, log_end, high_watermark, answer):
    if answer.epoch > 40:
        return Cut(log_end, finished=True)
    if answer.end_offset == UNDEFINED:
        return Cut(high_watermark, finished=True)
    own = end_offset_for(own_cache, log_end, answer.epoch)
    return Cut(min(answer.end_offset, own.end_offset, log_end), finished=own.epoch == answer.epoch)
"""


def small(name, features=None):
    return load_spec(name).changed({**SMALL, "epochs": "unbounded"}, features)


@pytest.mark.required
def test_a_proof_for_all_sizes_gives_the_verdict():
    outcome = check(load_spec("strong/policy-kip-279").changed({"replicas": 2, **BOTH}))
    assert (outcome.verdict, {each.method for each in outcome.invariants}) == (Verdict.HOLDS, {PROOF})
    assert None not in outcome.witnesses.values()


@pytest.mark.slow
def test_a_threshold_beyond_the_window_does_not_keep_a_proof_from_passing():
    Path("own.py").write_text(LATE_INVARIANT)
    keys = 'own_invariants = "own.py"\ninvariants = ["LateWatermark"]\nbounds.replicas = 2'
    Path("spec.toml").write_text(f'extends = "strong/policy-kip-279"\n{keys}')
    assert tidegauge("check", "spec.toml", "--epochs=unbounded", "--workers=1").code == 0


@pytest.mark.slow
def test_a_complete_search_of_the_window_is_no_proof():
    outcome = check(small("published/kip-320"))
    assert {each.verdict for each in outcome.invariants} == {Verdict.INCONCLUSIVE}
    assert all(dict(each._bounds)["epochs"] > 3 for each in outcome.invariants)


@pytest.mark.slow
def test_a_policy_that_fails_only_beyond_the_window_never_holds():
    Path("late.py").write_text(LATE_POLICY)
    spec = small("strong/policy-kip-279", {"truncation": "late.py"}).changed(invariants=["Durability"])
    assert check(spec, Options(max_states=50_000)).invariants[0].verdict is Verdict.INCONCLUSIVE


@pytest.mark.slow
def test_a_counterexample_is_shortest_and_replays():
    name = "kraft/last-known-leader-broken"
    ended = tidegauge("check", name, *FLAGS, "--invariant", LOSS, "--fail-fast", "--json", "-")
    result = json.loads(ended.out)
    schema("result").validate(result)
    assert (ended.code, result["unbounded"]) == (1, ["epochs", "crashes"])
    found = result["invariants"][LOSS]
    assert tidegauge("replay", found["trace"]).code == 0
    bounded_spec = load_spec(name).changed({"epochs": 6, "crashes": 4}, invariants=[LOSS])
    assert check(bounded_spec, Options(reductions=False, fail_fast=True)).invariants[0].steps == found["steps"]


@pytest.mark.slow
def test_a_query_about_epochs_beyond_the_window_never_holds():
    size = ("--replicas", "2", "--log-size", "1", "--records", "1", "--epochs", "unbounded")
    assert tidegauge("check", "published/kip-320", *size, "--never", "state.next_epoch > 50").code == 3


@pytest.mark.parametrize("question", ["--never", "--reach"])
def test_a_run_that_is_due_to_the_window_is_not_reported(question):
    size = ("--replicas", "2", "--log-size", "1", "--records", "1", "--epochs", "unbounded")
    assert tidegauge("check", "published/kip-320", *size, question, "state.next_epoch == epochs").code == 3
    assert tidegauge("check", "published/kip-320", *size, question, "state.next_epoch == 3").code == (
        question == "--never"
    )


@pytest.mark.slow
def test_running_out_of_crashes_is_no_deadlock():
    bounds = {**SMALL, "replicas": 1, "min_insync": 1, "epochs": 12, "crashes": "unbounded"}
    counts_crashes = Query("never", "(state.crashes_left == 1) & (state.next_epoch == 11)")
    outcome = check(load_spec("brokers/kip-966-repaired").changed(bounds).asking([counts_crashes], ["NoDeadlock"]))
    assert outcome.invariants[0].verdict is Verdict.INCONCLUSIVE


@pytest.mark.parametrize(
    "arguments",
    [
        *((command, "kraft/kip-966", *FLAGS) for command in ("certify", "simulate", "graph", "shrink", "mutate")),
        *(
            ("check", "kraft/kip-966", *FLAGS, flag)
            for flag in ("--checkpoint=saved", "--coverage", "--threats", "--all")
        ),
        ("check", "kraft/kip-966", "--records", "unbounded"),
        ("check", "kraft/kip-966", "--epochs", "many"),
        ("check", "published/kip-320", "--crashes", "unbounded"),
    ],
    ids=" ".join,
)
def test_what_cannot_be_unbounded_is_refused(arguments):
    assert tidegauge(*arguments).code == 2
