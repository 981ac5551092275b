"""Which questions `assess` asks, and when one answer stands for another."""

import random
from dataclasses import replace
from functools import cache

import pytest
from assess_answers import stand_in
from command_line import schema
from operator_files import USUAL

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.study.operations.assess.assessment import assess
from tidegauge.checker.study.operations.assess.decide import Answer, Decider, _has_all_runs_of
from tidegauge.checker.study.operations.assess.groups import Group
from tidegauge.checker.study.operations.assess.report import assess_document, assess_report
from tidegauge.checker.study.operations.assess.report_words import sections
from tidegauge.checker.study.operations.assess.settings import SCENARIOS, combined_scenario, released_spec, spec_for
from tidegauge.model.language.evaluate import apply, enabled, step_text
from tidegauge.model.study.bugs import DROPPED_DIRECTORY
from tidegauge.model.study.releases import RE_ELECTION, release

KAFKA = release("4.3")


@cache
def spec(name, settings=USUAL):
    combined = combined_scenario(settings, SCENARIOS["process-crash"], SCENARIOS.values())
    return spec_for(KAFKA, settings, SCENARIOS.get(name, combined))


def test_a_proof_covers_only_scenarios_with_fewer_failures_and_operations():
    covered = {
        wide: {name for name in SCENARIOS if name != wide and _has_all_runs_of(spec(wide), spec(name))} - {"elections"}
        for wide in (*SCENARIOS, "combined")
    }
    assert {name: others for name, others in covered.items() if others} == {
        "power-loss-and-stop": {"process-crash", "power-loss"},
        "replaced-disk": {"power-loss"},
        "dropped-directory": {"power-loss"},
        "combined": {"process-crash", "rolling-restart", "reassignment"},
    }


def test_a_proof_covers_no_other_settings_and_no_bug():
    wide, elections = spec("combined"), SCENARIOS["elections"]
    changes = [{"acks": "1"}, {"elr": False}, {"unclean": True}, {"min_isr": 1}, {"replicas": 2}]
    others = [spec("elections", replace(USUAL, **each)) for each in changes]
    others += [spec_for(KAFKA, USUAL, elections, RE_ELECTION), released_spec(KAFKA, USUAL, elections)]
    assert _has_all_runs_of(wide, spec("elections"))
    assert not any(_has_all_runs_of(wide, each) for each in others)
    assert not _has_all_runs_of(spec("power-loss", replace(USUAL, flushes=True)), spec("power-loss"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("wide", "narrow", "replicas", "elr"),
    [
        ("combined", "process-crash", 2, True),
        ("combined", "process-crash", 2, False),
        ("combined", "min-isr-change", 2, False),
        ("power-loss-and-stop", "power-loss", 2, True),
        ("replaced-disk", "elections", 2, True),
        *(("combined", each, 3, True) for each in ("process-crash", "rolling-restart", "reassignment")),
        ("combined", "min-isr-change", 3, False),
    ],
)
def test_the_covering_model_follows_random_walks_of_the_covered_one(wide, narrow, replicas, elr):
    settings = replace(USUAL, replicas=replicas, flushes=True, elr=elr)
    assert _has_all_runs_of(spec(wide, settings), spec(narrow, settings))
    large, small = (spec(name, settings).full_protocol() for name in (wide, narrow))
    twins = {step_text(large, step): step for step in large.steps}
    places = {str(cell.path): place for place, cell in enumerate(large.cells)}
    shared = {at: places[str(cell.path)] for at, cell in enumerate(small.cells) if "_left" not in str(cell.path)}
    choose = random.Random(1)
    for _ in range(10):
        state, twin_state = small.initial[0], large.initial[0]
        for _ in range(30):
            step = next((each for each in choose.sample(small.steps, len(small.steps)) if enabled(each, state)), None)
            if step is None:
                break
            twin = twins[step_text(small, step)]
            assert enabled(twin, twin_state)
            state, twin_state = apply(small, step, state), apply(large, twin, twin_state)
            assert [state[at] for at in shared] == [twin_state[at] for at in shared.values()]


def test_a_search_that_reached_its_limit_is_not_repeated(monkeypatch):
    searched = []
    monkeypatch.setattr(Decider, "_try_replay", lambda *_: None)
    monkeypatch.setattr(Decider, "_run_full_check", lambda _decider, spec, *_: searched.append(spec.bounds.records))
    answer = Decider(DEFAULTS, SILENT).decide(released_spec(KAFKA, replace(USUAL, replicas=2), SCENARIOS["elections"]))
    assert (answer.verdict, searched) == (Verdict.INCONCLUSIVE, [2, 1])


@pytest.fixture
def proofs(monkeypatch):
    return stand_in(monkeypatch)


@pytest.mark.parametrize(("min_isr", "expansions", "count"), [(2, "stricter-settings", 5), (3, "current-settings", 4)])
def test_each_bug_says_which_settings_protect(proofs, min_isr, expansions, count):
    document = assess_document(assess([Group(replace(USUAL, min_isr=min_isr))], KAFKA), {})
    schema("result").validate(document)
    assert {name: bug["protection"] for name, bug in document["groups"][0]["known_bugs"].items()} == {
        "re-election": "none",
        **dict.fromkeys(("forgotten-expansion", "overtaken-request"), expansions),
        **dict.fromkeys(("replaced-replica", "cancelled-reassignment", "raised-min-isr"), "no-elr"),
        **dict.fromkeys(("disabled-elr", "removed-last-leader"), "no-elr"),
        **dict.fromkeys(("late-offset", "trimmed-epoch", "pre-crash-fetch", "abandoned-future-log"), "unknown"),
    }
    assert len(proofs) == count


def test_a_bug_that_needs_five_epochs_is_not_excused_by_a_proof_for_four(monkeypatch):
    monkeypatch.setattr(Decider, "_run_within_limits", lambda _decider, spec, _: Answer(Verdict.HOLDS, spec, "proof"))
    results = {result.bug.name: result for result in assess([Group(USUAL)], KAFKA).groups[0].bugs}
    assert [cell.answer.spec.bounds.epochs for cell in results["replaced-replica"].cells] == [5]


@pytest.mark.usefixtures("proofs")
def test_no_loss_names_the_fixes_that_its_scenario_needs():
    found = assess([Group(USUAL)], KAFKA, quick=True)
    cells = assess_document(found, {})["groups"][0]["scenarios"]
    fixed = {name: cell["assumes"] and cell["assumes"]["fixed"] for name, cell in cells.items()}
    assert fixed["elections"] == fixed["rolling-restart"] == ["re-election", "forgotten-expansion", "overtaken-request"]
    assert fixed["reassignment"][3:] == ["replaced-replica", "cancelled-reassignment"]
    assert (fixed["min-isr-change"][3:], fixed["dropped-directory"]) == (["raised-min-isr"], None)
    assert max(len(each.text) for each in assess_report(found, {}, 80)) <= 80


@pytest.mark.slow("False")
@pytest.mark.usefixtures("proofs")
@pytest.mark.parametrize("quick", [False, True])
def test_known_bugs_count_only_as_released_but_are_always_shown(quick):
    def outcome(name, as_released):
        found = assess([Group(USUAL)], KAFKA, [name], quick=quick, _as_released=as_released)
        return found.exit_code, assess_document(found, {})["groups"][0]["as_released"][name]["verdict"]

    assert outcome("power-loss", False) == (0, "violated")
    assert outcome("power-loss", True) == outcome("dropped-directory", False) == (1, "violated")


@pytest.mark.usefixtures("proofs")
def test_a_loss_says_when_its_model_has_more_replicas_than_the_group():
    (result,) = assess([Group(replace(USUAL, replicas=2))], KAFKA).groups
    rows = [row for each in sections(KAFKA, result) for row in each.rows if row.cell.answer.trace]
    larger = [row for row in rows if row.cell.answer.spec.bounds.replicas == 3]
    assert larger
    assert larger == [row for row in rows if "3 brokers" in row.title]


@pytest.mark.usefixtures("proofs")
@pytest.mark.parametrize(("min_isr", "quick", "is_advised"), [(2, True, True), (1, False, True), (1, True, False)])
def test_a_new_disk_is_advised_where_that_is_safe_or_has_a_fix(min_isr, quick, is_advised):
    (result,) = assess([Group(replace(USUAL, min_isr=min_isr))], KAFKA, quick=quick).groups
    (row,) = (row for row in sections(KAFKA, result)[-1].rows if row.cell.scenario.name == "dropped-directory")
    assert (DROPPED_DIRECTORY.mitigation in row.advice) == is_advised
