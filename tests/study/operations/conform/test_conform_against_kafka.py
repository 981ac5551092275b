"""Walks over Kafka's classes, as released and mutated, against the model."""

from __future__ import annotations

import json
import subprocess
import sys
from dataclasses import asdict
from functools import cache

import pytest
from kafka_sources import jars
from source_tree import ROOT

from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.operations.conform import against_model, fuzzing, java, mapping, run_files
from tidegauge.checker.study.operations.conform.jars import DEFAULT

pytestmark = pytest.mark.kafka

RELEASED = "current/kafka"


@pytest.fixture(scope="module")
def kafka():
    jars()
    with fuzzing.cluster(DEFAULT) as ask:
        yield ask


@cache
def model(name):
    return against_model.Model(load_spec(name))


@pytest.mark.slow
def test_the_variant_with_merged_steps_lacks_the_forgotten_expansion(kafka):
    comparison = against_model.Comparison(DEFAULT, 0, model("kraft/kafka-4"), fuzzing.GROUPS)
    against_model.compare_walks(kafka, comparison, 40)
    assert comparison.gaps.keys() == {"metadata-proposal", "alter-request-eligible"}
    assert comparison.followed + sum(gap.walks for gap in comparison.gaps.values()) == 40
    assert min(comparison.followed, comparison.acknowledged, comparison.elections) >= 20
    events = [step.event for step in comparison.gaps["metadata-proposal"].shortest.run.steps]
    run = run_files.replay(kafka, events)
    assert comparison.model.compare(run).kind == "metadata-proposal"
    assert len(events) <= 20
    before, after = (step.state["brokers"][events[-1].broker]["replica"] for step in run.steps[len(events) - 2 :][:2])
    assert set(before["proposal"]) > set(before["isr"])
    assert (after["proposal"], after["isr"], after["partition_epoch"]) == (
        None,
        before["isr"],
        before["partition_epoch"],
    )


@pytest.mark.slow
def test_walks_have_every_kind_of_event_that_is_not_left_out(kafka):
    def kinds(left_out, count):
        asked = [{"do": "record-walk", "seed": 1, "number": number, "left_out": left_out} for number in range(count)]
        return [[step["event"] for step in walk["steps"]] for walk in kafka(asked)]

    walks = kinds([], 150)
    assert {kind for walk in walks for kind in walk} == set(run_files.KINDS)
    assert kinds([], 3) == walks[:3]
    assert {kind for walk in kinds(run_files.OPTIONAL_KINDS, 20) for kind in walk}.isdisjoint(run_files.OPTIONAL_KINDS)


@pytest.mark.slow
@pytest.mark.parametrize("path", sorted((ROOT / "tests/data/kafka-states").glob("*.json")), ids=lambda path: path.stem)
def test_the_recorded_states_are_kafkas(path, kafka):
    recorded = run_files.parse_replay(json.loads(path.read_text(encoding="utf-8")))
    again = run_files.replay(kafka, [step.event for step in recorded.steps])
    old, new = (mapping.observations(run, 3, delays_responses=True) for run in (recorded, again))
    assert [each.compared for each in old] == [each.compared for each in new]


def stored(kafka, name):
    path = ROOT / f"tests/data/kafka-runs/{name}.json"
    return run_files.replay(kafka, run_files.stored_run(json.loads(path.read_text(encoding="utf-8")), path)[1])


def scripted(kafka, events):
    parsed = [run_files.Event(kind, *map(int, numbers)) for kind, *numbers in map(str.split, events.split(","))]
    (response,) = kafka([{"do": "record", "left_out": [], "events": list(map(asdict, parsed))}])
    assert len(response["steps"]) == len(parsed)
    return run_files.parse_replay(response)


@pytest.mark.outside_ci
def test_the_model_of_current_kafka_follows_each_stored_loss(kafka):
    folder = ROOT / "tests/data/kafka-runs"
    names = [path.relative_to(folder).with_suffix("").as_posix() for path in sorted(folder.rglob("*.json"))]
    runs = {name: stored(kafka, name) for name in names}
    model(RELEASED).prepare(list(runs.values()), against_model.SIZES[-1])
    for name, run in runs.items():
        outcome, throws = model(RELEASED).compare(run), bool(run.violation.exception)
        expected = (None, "exception" if throws else None, len(run.steps) - throws)
        assert (outcome.stuck, outcome.cut_short, outcome.length) == expected, name
    assert len(runs) >= 19


@pytest.mark.slow("stale-last-leader")
@pytest.mark.parametrize("name", ["registration-without-election", "stale-last-leader"])
def test_the_model_of_current_kafka_follows_walks_with_a_last_known_leader_and_no_elr(name, kafka):
    run = stored(kafka, f"../kafka-walks/{name}")
    outcome = model(RELEASED).compare(run, 2000)
    assert (outcome.stuck, outcome.cut_short, outcome.length) == (None, None, len(run.steps))


@pytest.mark.slow("stale-elr")
@pytest.mark.parametrize(
    "events",
    [
        "fence 1, fence 2, heartbeat 2, disable-elr, fail-directory 0, heartbeat 0",
        "start-without-elr, fence 1, fence 2, fence 0, enable-elr, fail-directory 0, heartbeat 0, fence 0",
        "fence 1, fence 2, disable-elr, set-min-isr 0 0, enable-elr, heartbeat 1, fence 1, crash 1, restart 1, fence 0",
    ],
    ids=["elected-from-a-disabled-elr", "leads-an-empty-isr", "stale-elr"],
)
def test_the_model_of_current_kafka_follows_what_switching_elr_leaves_behind(events, kafka):
    run = scripted(kafka, events)
    outcome = model(RELEASED).compare(run, 300)
    assert (outcome.stuck, outcome.length) == (None, len(run.steps))


@pytest.mark.outside_ci
@pytest.mark.parametrize(
    ("events", "length", "clause"),
    [
        ("crash 1, fence 1, restart 1, clock", 4, None),
        ("crash 1, clock, fail-directory 2, clock", 3, "unclean-stops"),
        ("fence 1, set-cluster-min-isr 0 1, set-min-isr 0 2, clock", 3, "min-isr"),
        ("clock, disable-elr, enable-elr", 2, "elr"),
        ("start-without-elr 0 1, clock", 1, "elr"),
        ("fail-directory 1, begin-shutdown 1, stop 1, fence 1, restart 1 1, clock", 5, "dropped-directory"),
    ],
)
def test_a_run_ends_at_the_event_that_breaks_the_assumption(events, length, clause, kafka):
    """No patch changes these runs."""
    outcome = model("current/kafka-fixed").compare(scripted(kafka, events))
    assert (outcome.stuck, outcome.cut_short, outcome.length, outcome.breaks) == (None, None, length, clause)


@pytest.mark.slow("kept0-skipped0", "kept1-skipped1", "kept3-skipped3", "kept4-skipped4")
@pytest.mark.parametrize(
    ("kept", "skipped"),
    [
        ([("crash", 1, 0)], ("fail-directory", 2, 0)),
        ([("crash", 1, 0)], ("set-min-isr", 0, 0)),
        ([("fence", 1, 0)], ("set-min-isr", 0, 2)),
        ([], ("disable-elr", 0, 0)),
        ([("fail-directory", 1, 0), ("begin-shutdown", 1, 0), ("stop", 1, 0), ("fence", 1, 0)], ("restart", 1, 1)),
    ],
)
def test_a_careful_run_skips_what_breaks_a_clause_and_goes_on(kept, skipped, kafka):
    def recorded(events, **options):
        events = [asdict(run_files.Event(*each)) for each in (*events, ("write", 0, 0))]
        return kafka([{"do": "record", "left_out": [], "events": events, **options}])

    assert recorded([*kept, skipped], careful=True) == recorded(kept) != recorded([*kept, skipped])


@pytest.mark.slow
def test_walks_of_the_controller_find_the_faults_of_a_second_partition_and_a_deleted_topic(kafka):
    found = {walk["violation"] for walk in kafka([{"do": "topic-walk", "seed": 0, "number": n} for n in range(200)])}
    kinds = {("partition 1 is below" in text, "not in the topics map" in text) for text in found - {None}}
    assert {(True, False), (False, True)} <= kinds


@pytest.mark.outside_ci
@pytest.mark.parametrize(("first", "epochs"), [(0, [1, 1]), (1, [0, 1])], ids=["control", "compacted"])
def test_a_leader_that_fetched_a_compacted_log_misses_a_divergence(first, epochs, monkeypatch):
    program = str(ROOT / "tests/support/CompactedEpoch")
    monkeypatch.setitem(java._SOURCES, program, java._SOURCES["fuzz/Fuzz"])
    with java.running(program, jars()) as ask:
        assert ask([{"first": first}]) == [epochs]


@pytest.mark.slow
@pytest.mark.parametrize(("number", "key", "value"), [(11, "isr", [1]), (21, "isr", [0, 1, 2]), (35, "elr", [])])
def test_the_model_of_current_kafka_stops_at_a_corrupted_value(number, key, value):
    run = json.loads((ROOT / "tests/data/kafka-states/truncation.json").read_text(encoding="utf-8"))
    run["steps"][number - 1]["state"]["controller"][key] = value
    assert model(RELEASED).compare(run_files.parse_replay(run), 300).stuck.observation.length == number


@pytest.mark.outside_ci("released")
@pytest.mark.slow
@pytest.mark.parametrize("rules", ["released", "fixed"])
def test_the_models_of_current_kafka_follow_walks(rules, tmp_path):
    command = [sys.executable, ROOT / "benchmarks/against.py", rules, "0", "500"]
    ended = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert ended.returncode == 0, ended.stdout + ended.stderr


@pytest.mark.slow
@pytest.mark.parametrize("name", ["forgotten-expansion", "overtaken-request", "raised-min-isr"])
def test_the_spec_of_a_loss_follows_kafkas_run_to_the_loss(name, kafka):
    run = stored(kafka, name)
    outcome = model(f"losses/{name}").compare(run)
    assert (outcome.stuck, outcome.length, run.violation.cause) == (None, len(run.steps), name)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["forgotten-expansion", "overtaken-request"])
def test_the_fixed_model_cannot_follow_a_loss(name, kafka):
    assert model("losses/all-fixed").compare(stored(kafka, name)).gap


@pytest.mark.slow
def test_the_cases_that_a_stored_run_has_are_found(kafka):
    """C's response waits while A is fenced."""
    fixed = model("losses/all-fixed")
    run = stored(kafka, "forgotten-expansion")
    assert against_model.left_out_cases(kafka, fixed, fixed.compare(run)) == ["delayed-fetch-response"]
