"""Stored runs find losses without a search, and decide nothing by themselves."""

import pytest
from operator_files import USUAL

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.trace.trace_file import load, save
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.study.operations.assess import decide
from tidegauge.checker.study.operations.assess.bugs import TRIGGERS
from tidegauge.checker.study.operations.assess.settings import SCENARIOS, Durability, spec_for
from tidegauge.model.study.releases import RE_ELECTION, release

pytestmark = pytest.mark.usefixtures("elsewhere")


def answer(scenario, replicas, min_isr, bug=None, **changes):
    others = {"acks": USUAL.acks, "unclean": False, "flushes": False, "elr": True} | changes
    spec = spec_for(release("4.3"), Durability(replicas, min_isr, **others), SCENARIOS[scenario], bug)
    found = decide.Decider(DEFAULTS, SILENT).decide(spec)
    assert found.method == "search" or found.spec.protocol_source == spec.protocol_source
    return found


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scenario", "replicas", "min_isr", "more"),
    [
        ("power-loss", 1, 1, {"elr": False}),
        ("elections", 2, 1, {"unclean": True}),
        ("power-loss-and-stop", 4, 2, {}),
        ("power-loss-and-stop", 5, 2, {}),
        ("replaced-disk", 4, 1, {}),
        ("replaced-disk", 4, 4, {"unclean": True}),
        ("replaced-disk", 5, 3, {"elr": False}),
        ("power-loss", 4, 3, {"unclean": True, "flushes": True}),
        ("process-crash", 4, 2, {"ephemeral": True}),
        ("power-loss-and-stop", 4, 3, {"elr": False, "flushes": True}),
        ("dropped-directory", 4, 4, {}),
        ("rolling-restart", 3, 3, {"ephemeral": True}),
        ("elections", 5, 3, {"acks": "1"}),
        ("elections", 5, 3, {"bug": RE_ELECTION}),
        ("elections", 4, 4, {"bug": RE_ELECTION}),
    ],
)
def test_a_run_of_three_replicas_is_replayed_with_fewer_or_more(
    scenario, replicas, min_isr, more, monkeypatch, tmp_path
):
    monkeypatch.delattr(decide, "decided")
    found = answer(scenario, replicas, min_isr, **more)
    assert (found.verdict, found.method) == (Verdict.VIOLATED, "replay")
    stored = load(save(found.trace, found.spec, tmp_path))
    assert (stored.warning, stored.trace.is_counterexample, stored.spec.bounds.replicas) == ("", True, replicas)


CAUSES = {
    "re-election": "fetch_diverging",
    "forgotten-expansion": "leader_replays_known_change",
    "overtaken-request": "leader_gives_up_request",
    "replaced-replica": "delete_log",
    "cancelled-reassignment": "cancel_reassignment",
    "raised-min-isr": "set_min_insync",
}


@pytest.mark.slow("overtaken-request", "raised-min-isr")
@pytest.mark.parametrize("bug", TRIGGERS, ids=lambda bug: bug.name)
def test_each_modelled_bug_has_a_run_that_needs_it(bug, monkeypatch):
    monkeypatch.delattr(decide, "decided")
    needs_three = bug is RE_ELECTION or bug.needs_reassignment
    found = answer(TRIGGERS[bug].scenario, *((3, 2) if needs_three else (2, 1)), bug)
    assert CAUSES[bug.name] in {step.action for step in found.trace.steps}


@pytest.mark.slow
def test_with_elr_flushing_is_proved_safe_although_a_crash_leaves_records_unflushed():
    found = answer("power-loss-and-stop", 2, 2, flushes=True)
    assert (found.verdict, found.method) == (Verdict.HOLDS, "proof")
    assert found.spec.all_features()["page_cache"] == "survives"


def test_a_run_that_loses_nothing_under_these_settings_gives_no_verdict():
    found = answer("power-loss", 1, 1, flushes=True)
    assert (found.verdict, found.method) == (Verdict.HOLDS, "proof")


def test_without_stored_runs_a_search_finds_the_loss(monkeypatch):
    replayed = answer("power-loss", 1, 1)
    monkeypatch.setattr(decide, "stored_runs", tuple)
    searched = answer("power-loss", 1, 1)
    assert (searched.verdict, searched.method) == (Verdict.VIOLATED, "search")
    assert len(searched.trace.steps) <= len(replayed.trace.steps)


@pytest.mark.slow
@pytest.mark.parametrize("replicas", [4, 5])
def test_with_min_isr_3_two_stops_are_proved_safe(replicas):
    found = answer("power-loss-and-stop", replicas, 3)
    assert (found.verdict, found.method) == (Verdict.HOLDS, "proof")
