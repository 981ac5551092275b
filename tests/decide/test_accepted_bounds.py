"""Bounds that the checker has chosen give a pass only if the spec accepts them, and that spares no search."""

import json
from dataclasses import replace

import pytest
from command_line import schema, tidegauge
from harsher_runs import TINY, load, run_gate, write_spec
from reports import finish_outcome
from schedule import conclusion, skip_later_searches
from typed_edits import COMMITS, WRITES, action, after, field, redesign

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.decide.driver import prepare_conclusion
from tidegauge.checker.methods import recovery
from tidegauge.checker.options import Options
from tidegauge.checker.review.properties.bounded_verdicts import CHOSEN_BOUNDS
from tidegauge.checker.review.thresholds.longer_logs import LONGER_LOGS
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.unbounded import UNBOUNDED
from tidegauge.model.errors import SpecError

pytestmark = pytest.mark.usefixtures("elsewhere")

ACCEPTS_RECOVERY = 'within_bounds = ["Recoverability"]'


def suppose_bounded_recovery(spec):
    """As if the invariants had been proved for all sizes, and recovery within bounds."""
    ending = prepare_conclusion(conclusion(spec, Options(workers=1)))
    all_sizes = tuple((name, UNBOUNDED) for name in SIZES)
    names = (name for name in spec.invariants if name != "Recoverability")
    verdicts = tuple(InvariantOutcome(name, Verdict.HOLDS, _bounds=all_sizes) for name in names)
    ending.finish_main_phase(replace(unfinished((), Stopped.SETTLED), invariants=verdicts), tried_all_sizes=True)
    bounds = tuple(spec.all_bounds().items())
    ending.record_recovery(InvariantOutcome("Recoverability", Verdict.HOLDS, is_about_runs=True, _bounds=bounds))
    return ending


@pytest.mark.parametrize(
    ("line", "is_open"),
    [
        ("", True),
        ("bounds = { replicas = 2, crashes = 1 }", True),
        ('within_bounds = ["Durability"]', True),
        (ACCEPTS_RECOVERY, False),
        (TINY, False),
        ('method = "auto"', False),
    ],
    ids=["nothing", "cluster", "another-property", "accepted", "own-bounds", "own-method"],
)
def test_only_bounds_that_the_user_has_not_chosen_need_the_line(line, is_open):
    spec = load((), line)
    outcome = suppose_bounded_recovery(spec).run_plan([CHOSEN_BOUNDS]).build_outcome()
    assert bool(finish_outcome(spec, outcome).findings.caveats(FindingKind.UNACCEPTED_BOUNDS)) == is_open


def test_an_expected_violation_excuses_no_other_property():
    spec = load((), 'expect = { Durability = "holds", Agreement = { violated = 1 }, Recoverability = "holds" }')
    ending = suppose_bounded_recovery(spec)
    verdicts = InvariantOutcome("Durability", Verdict.HOLDS), InvariantOutcome("Agreement", Verdict.VIOLATED)
    ending.main_outcome = replace(ending.main_outcome, invariants=verdicts)
    assert [mark.name for mark in ending.run_plan([CHOSEN_BOUNDS]).caveats] == ["Durability", "Recoverability", ""]


@pytest.mark.slow
def test_a_request_for_all_counterexamples_chooses_no_bounds():
    load((), "progress = []\nbounds = { replicas = 2 }")
    checked = tidegauge("check", "mine", "--all", "--workers=1", "--json=-")
    assert (checked.code, json.loads(checked.out)["invariants"]["Durability"]["scope"]["records"]) == (0, "unbounded")


@pytest.mark.slow
def test_a_query_excuses_only_itself():
    load(OWN_INVARIANT, "progress = []\nbounds = { replicas = 2 }")
    query = "check", "mine", "--workers=1", "--never=state.next_epoch < 1"
    assert (tidegauge(*query).code, tidegauge(*query, "--invariant=HasEpoch").code) == (0, 3)


def test_the_line_names_only_properties():
    with pytest.raises(SpecError):
        load((), 'within_bounds = ["Recovery"]')


def test_a_new_project_accepts_no_bounds():
    tidegauge("new", "mine")
    assert "within_bounds" not in load_spec("mine/machine.toml").document.data


#: A product has no form with unknown bounds.
OWN_INVARIANT = (
    "actions = [",
    "@invariant\ndef has_epoch(state: State):\n    return state.next_epoch * state.next_epoch > 0\nactions = [",
    *("[durability, agreement]", "[durability, agreement, has_epoch]"),
)


@pytest.mark.slow
def test_the_printed_line_gives_a_pass_without_another_check():
    settings = "progress = []", "bounds = { replicas = 2 }"
    load(OWN_INVARIANT, "\n".join(settings))
    code, entry = run_gate()
    scopes = {name: verdict["scope"]["records"] for name, verdict in entry["result"]["invariants"].items()}
    assert (code, scopes) == (3, {"Durability": "unbounded", "Agreement": "unbounded", "HasEpoch": 3})
    line = 'within_bounds = ["HasEpoch"]'
    assert any(line in finding["text"] and "machine.py" in finding["text"] for finding in entry["findings"])
    write_spec(line, *settings)
    code, entry = run_gate()
    assert (code, entry["cached"]) == (0, True)
    write_spec(*settings)
    assert run_gate()[0] == 3


@pytest.mark.slow
def test_the_line_withdraws_no_waiver_for_a_step_that_is_held_back(monkeypatch):
    skip_later_searches(monkeypatch)
    monkeypatch.setattr(recovery, "prove_for_all_sizes", lambda *_: None)
    edits = "max(own.high_watermark, own.epoch_start))", "len(own.log))"
    load(edits, f"{ACCEPTS_RECOVERY}\nbounds = {{ replicas = 2 }}")
    checked = tidegauge("check", "mine", "--workers=1", "--json=-")
    schema("result").validate(document := json.loads(checked.out))
    assert (checked.code, document["invariants"]["Recoverability"]["scope"]["records"]) == (0, 3)


FOURTH_RECORD_DISABLES = (
    *field("Broker", "first: bool", "second: bool", "third: bool", "fourth: bool", "approved: bool"),
    *after(
        "state.next_record += 1",
        "own.fourth, own.third, own.second = own.third, own.second, own.first",
        "own.first = True",
    ),
    *after(COMMITS, "require(own.approved)", "own.approved = False"),
    *action(
        "approve(leader: Replica)",
        "require(own.leader == leader, not own.approved, not own.fourth)",
        "own.approved = True",
    ),
)
STUCK_BEYOND_THE_BOUNDS = {
    "storage-kafka-12996": redesign("storage-stuck-with-four-records"),
    "fourth-record": FOURTH_RECORD_DISABLES,
    "full-log": after(WRITES, "require(len(own.log) < 3)"),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", STUCK_BEYOND_THE_BOUNDS)
def test_accepted_bounds_are_still_searched_with_longer_logs(name):
    ending = suppose_bounded_recovery(load(STUCK_BEYOND_THE_BOUNDS[name], ACCEPTS_RECOVERY, machine=name))
    assert dict(ending.run_plan([LONGER_LOGS]).recovery_verdict.trace.bounds)["records"] > 3
