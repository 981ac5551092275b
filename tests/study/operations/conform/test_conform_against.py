"""`conform fuzz --against` without Java, on runs of Kafka that were recorded with their states."""

from __future__ import annotations

import contextlib
import json
from dataclasses import asdict, replace
from functools import cache
from pathlib import Path

import pytest
from command_line import elsewhere, schema, tidegauge
from source_tree import ROOT

from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.operations.conform import against_model, fuzzing, mapping, moves, run_files

SPEC = "kraft/kafka-4"
A, B, C = range(3)
STAGED = against_model.Model._stage_actions


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path, tmp_path_factory, monkeypatch):
    elsewhere(tmp_path, tmp_path_factory.getbasetemp() / "against-cache", monkeypatch)
    monkeypatch.setattr(against_model.Model, "_stage_actions", lambda _, bounds: staged(bounds))


@cache
def staged(bounds):
    """Once for all tests, which have the same rules."""
    return STAGED(model(), bounds)


@cache
def model():
    return against_model.Model(load_spec(SPEC))


def recorded(name):
    return json.loads((ROOT / f"tests/data/kafka-states/{name}.json").read_text(encoding="utf-8"))


def compared(run):
    return model().compare(run_files.parse_replay(run))


def corrupted(number, path, value):
    """The run `truncation` with one wrong value after event `number`."""
    run = recorded("truncation")
    place = run["steps"][number - 1]["state"]
    for key in path[:-1]:
        place = place[key]
    assert place.get(path[-1]) != value
    place[path[-1]] = value
    return run


def walking(monkeypatch, *runs):
    """A JVM whose walks are these runs, and which cannot shorten them. It is interrupted when they are used up."""

    def respond(request):
        if request["do"] != "record-walk":
            whole = (run for run in runs if len(run["steps"]) == len(request["events"]))
            return next(whole, {**runs[0], "steps": []})
        if request["number"] == len(runs):
            raise KeyboardInterrupt
        return runs[request["number"]]

    monkeypatch.setattr(against_model, "_WALKS_PER_BATCH", 1)
    monkeypatch.setattr(fuzzing, "cluster", lambda *_: contextlib.nullcontext(lambda asked: list(map(respond, asked))))


def fuzzed(walks, *options):
    ended = tidegauge("conform", "fuzz", "--against", SPEC, "--walks", str(walks), "--json", "result.json", *options)
    document = json.loads(Path("result.json").read_text(encoding="utf-8"))
    schema("result").validate(document)
    assert document["exit_code"] == ended.code
    return ended, document


@pytest.mark.slow
@pytest.mark.parametrize(("recovery", "code"), [("caught-up", 3), ("unwritable", 1)])
def test_a_careful_walk_must_end_with_a_write(recovery, code, monkeypatch):
    walking(monkeypatch, {**recorded("truncation"), "recovery": recovery})
    ended, document = fuzzed(1, "--careful")
    assert (ended.code, document["recoveries"]) == (code, {recovery: 1})


def test_a_run_with_elections_a_truncation_and_a_power_loss_is_followed():
    outcome = compared(recorded("truncation"))
    assert (outcome.stuck, outcome.cut_short) == (None, None)
    assert (outcome.length, outcome.acknowledged, outcome.elections) == (36, 2, 2)


@pytest.mark.parametrize(
    ("number", "path", "value", "variable"),
    [
        (3, ("brokers", B, "log"), [[1, 0]], ("replicas", "B", "log")),
        (14, ("brokers", B, "log"), [[0, 0], [2, 0]], ("replicas", "B", "log")),
        (23, ("brokers", A, "log"), [], ("replicas", "A", "log")),
        (3, ("brokers", A, "replica", "high_watermark"), 1, ("replicas", "A", "high_watermark")),
        (3, ("brokers", A, "replica", "high_watermark"), 9, ("replicas", "A", "high_watermark")),
        (11, ("brokers", C, "replica", "leader_epoch"), 2, ("replicas", "C", "leader_epoch")),
        (11, ("controller", "isr"), [B], ("quorum", "isr")),
        (21, ("controller", "isr"), [A, B, C], ("quorum", "isr")),
        (35, ("controller", "elr"), [], ("quorum", "eligible")),
        (35, ("controller", "leader"), C, ("quorum", "leader")),
        (10, ("acknowledged",), [0, 1], ("acknowledged",)),
    ],
)
def test_a_corrupted_run_is_rejected_at_the_wrong_value(number, path, value, variable):
    outcome = compared(corrupted(number, path, value))
    assert (outcome.gap.observation.length, outcome.differences) == (number, [variable])


def test_verdicts_do_not_depend_on_the_moves_or_the_table_of_actions(monkeypatch):
    for kind in run_files.KINDS:
        monkeypatch.setitem(moves.ACTIONS, kind, "")
    monkeypatch.setattr(moves, "_move", lambda *_: ())
    runs = (run_files.parse_replay(recorded(name)) for name in ("truncation", "forgotten-expansion"))
    outcomes = map(against_model.Model(load_spec(SPEC)).compare, runs)
    assert [(each.length, each.cut_short, bool(each.gap)) for each in outcomes] == [(36, None, False), (8, None, True)]


@pytest.mark.parametrize(("limit", "code", "listed"), [(5, 3, "undecided"), (10_000, 1, "gaps")])
def test_a_search_that_reaches_its_limit_is_no_gap_until_the_shrunk_run_proves_one(limit, code, listed, monkeypatch):
    monkeypatch.setattr(against_model, "STATES_FOR_A_WALK", 5)
    monkeypatch.setattr(against_model, "STATES_FOR_A_RUN", limit)
    walking(monkeypatch, recorded("forgotten-expansion"))
    ended, document = fuzzed(1)
    assert (ended.code, document["followed"], document["cut_short"]) == (code, 0, {"search-limit": 1})
    (run,) = (*document["gaps"], *document["undecided"])
    assert (document[listed], run["walks"], run["length"]) == ([run], 0, 9)
    assert tidegauge("conform", "replay", run["stored"]).code == code


def test_the_forgotten_expansion_is_reported_stored_and_replayed(monkeypatch, snapshot):
    walking(monkeypatch, recorded("truncation"), recorded("forgotten-expansion"))
    ended, document = fuzzed(2)
    counts = [document[each] for each in ("walks", "followed", "events", "acknowledged", "elections")]
    assert (ended.code, counts, document["cut_short"]) == (1, [2, 1, 44, 2, 2], {})
    (gap,) = document["gaps"]
    assert (gap["kind"], gap["walks"], gap["length"]) == ("metadata-proposal", 1, 9)
    assert gap["differences"] == [{"variable": "A's pending ISR expansion", "kafka": "{}", "model": "{C}"}]
    replayed = tidegauge("conform", "replay", gap["stored"])
    assert (replayed.code, replayed.out) == (1, snapshot)


def test_walks_that_are_cut_short_do_not_count_as_followed(monkeypatch):
    outside, thrown, large = (recorded("truncation") for _ in range(3))
    outside["steps"][9]["event"] = "delete-records"
    thrown["violation"] = {"invariant": "NoException", "cause": "unknown", "brokers": [], "record": 0, "offset": 0}
    thrown["violation"]["exception"] = "java.lang.IllegalStateException"
    large["steps"][20]["state"]["controller"]["leader_epoch"] = against_model.SIZES[-1]
    walking(monkeypatch, outside, thrown, large)
    ended, document = fuzzed(10, "--events", "crash")
    assert (ended.code, document["walks"], document["stopped"]) == (3, 3, "interrupted")
    assert (document["followed"], document["events"], document["gaps"]) == (0, 9 + 35 + 20, [])
    assert document["cut_short"] == {"bounds": 1, "exception": 1, "left-out": 1}
    assert {"delete-records", "power-loss", "delayed-fetch-response"} <= set(document["left_out"])
    assert "crash" not in document["left_out"]
    assert {"disable-elr", "set-cluster-min-isr", "late-directory"} <= set(document["left_out"])
    assert "holds" not in ended.out


@pytest.mark.slow
def test_a_walk_ends_where_it_breaks_the_assumption_and_its_violation_does_not_count(monkeypatch):
    within, careless = recorded("truncation"), recorded("truncation")
    del within["steps"][3:], careless["steps"][3:]
    state = within["steps"][-1]["state"]
    for broker in (B, C, A):
        brokers = [{**each, "status": "down", "replica": None} for each in state["brokers"]]
        state = {**state, "brokers": [*state["brokers"][:broker], brokers[broker], *state["brokers"][broker + 1 :]]}
        careless["steps"].append({"event": "crash", "broker": broker, "value": 0, "error": "NONE", "state": state})
    careless["violation"] = asdict(run_files.Violation("NoAcknowledgedLoss", "unknown", [A], 0, 0, ""))
    walking(monkeypatch, within, careless)
    monkeypatch.setattr(against_model.Model, "_stage_actions", STAGED)
    spec = 'extends = "releases/kafka-4.3"\n[features]\nassumption = "careful-operation"\n'
    Path("careful.toml").write_text(spec, encoding="utf-8")
    ended, document = fuzzed(2, "--against", "careful.toml")
    counts = [document[each] for each in ("followed", "violations", "events", "assumption_broken", "cut_short")]
    assert (ended.code, counts, "unclean-stops 1" in ended.out) == (3, [2, 0, 3 + 5, {"unclean-stops": 1}, {}], True)
    Path("run.json").write_text(json.dumps(run_files.run_document("4.3.1", run_files.parse_replay(careless))), "utf-8")
    assert tidegauge("conform", "replay", "run.json", "--against", "careful.toml").code == 3


def test_a_stored_run_names_only_a_shipped_spec(monkeypatch):
    run = recorded("truncation")
    walking(monkeypatch, run)
    Path("own.toml").write_text(f'extends = "{SPEC}"\n', encoding="utf-8")
    document = {**run_files.run_document("4.3.1", run_files.parse_replay(run)), "against": "own.toml"}
    Path("run.json").write_text(json.dumps(document), encoding="utf-8")
    assert tidegauge("conform", "replay", "run.json").code == 2
    assert tidegauge("conform", "replay", "run.json", "--against", "own.toml").code == 0


@pytest.mark.parametrize("spec", ["published/kip-320", "releases/kafka-3.9", "no-such-spec"])
def test_a_spec_of_another_cluster_is_refused_before_java_is_needed(spec, monkeypatch):
    monkeypatch.setenv("PATH", "")
    ended = tidegauge("conform", "fuzz", "--against", spec)
    assert (ended.code, ended.out) == (2, "")


def test_every_optional_event_needs_a_feature():
    assert run_files.GROUP_OF.keys() <= mapping._IS_MODELLED.keys()
    assert moves.ACTIONS.keys() <= {"start", *run_files.KINDS}


@pytest.mark.parametrize("name", ["current/kafka", "current/kafka-fixed"])
def test_the_specs_of_current_kafka_leave_nothing_out(name):
    assert against_model.Model(load_spec(name)).outside == ()


def test_a_state_that_names_only_its_changes_is_completed():
    whole, short = recorded("truncation"), recorded("truncation")
    for step, before in zip(
        short["steps"], [whole["initial"], *(each["state"] for each in whole["steps"])], strict=False
    ):
        state = step["state"] = {key: value for key, value in step["state"].items() if value != before[key]}
        if "brokers" in state:
            state["brokers"] = [
                None if new == old else new for old, new in zip(before["brokers"], state["brokers"], strict=True)
            ]
    assert short != whole
    assert run_files.parse_replay(short) == run_files.parse_replay(whole)


def test_the_last_known_leader_is_compared():
    outcome = compared(corrupted(36, ("controller", "last_known_elr"), [C]))
    assert (outcome.gap.observation.length, outcome.differences) == (36, [("quorum", "last_leader")])


@pytest.mark.parametrize(
    ("path", "value", "variable"),
    [
        (("controller", "min_isr"), 1, ("quorum", "min_insync")),
        (("controller", "brokers_min_isr"), 1, ("quorum", "min_insync")),
        (("controller", "has_elr"), False, ("quorum", "elr_off")),
        (("controller", "replicas"), [A, B], ("quorum", "removed")),
        (("brokers", A, "log_start"), 1, ("replicas", "A", "log_start")),
    ],
)
def test_a_value_that_the_model_has_no_variable_for_must_not_change(path, value, variable):
    run = corrupted(3, path, value)
    leader = run["steps"][2]["state"]["brokers"][A]
    del leader["log"][: leader["log_start"]]
    outcome = compared(run)
    assert (outcome.gap.observation.length, outcome.differences) == (3, [variable])


@pytest.mark.parametrize("min_isr", [2, 1], ids=["followed", "another-gap"])
def test_a_gap_survives_a_shorter_run_that_only_seemed_to_have_it(min_isr, monkeypatch):
    """The search for an attempt is small, and may give up on a run before it is clear why."""
    gap, shorter = recorded("forgotten-expansion"), recorded("forgotten-expansion")
    del shorter["steps"][8:]
    shorter["steps"][7]["state"]["controller"]["min_isr"] = min_isr
    gap["steps"] += [{**gap["steps"][-1], "event": "clock"}] * 3
    stuck, compare = compared(gap).stuck, against_model.Model.compare
    unproved = replace(stuck, is_proved=False, observation=replace(stuck.observation, length=8))

    def giving_up(self, run, most_states=None, *largest):
        if most_states == against_model._STATES_FOR_AN_ATTEMPT and len(run.steps) == 8:
            return against_model.Outcome(run, 7, unproved, "search-limit")
        return compare(self, run, most_states, *largest)

    monkeypatch.setattr(against_model.Model, "compare", giving_up)
    walking(monkeypatch, gap, shorter)
    ended, document = fuzzed(1)
    gaps = [(each["kind"], each["walks"], each["length"]) for each in document["gaps"]]
    assert (ended.code, gaps) == (1, [("metadata-proposal", 1, 9)])


def test_a_gap_in_a_stored_run_names_the_cases_that_the_spec_leaves_out(monkeypatch):
    run = recorded("forgotten-expansion")

    def respond(request):
        avoids = request.get("left_out") == ["stale-checkpoint"]
        return {**run, "steps": run["steps"][1:]} if avoids else run

    monkeypatch.setattr(fuzzing, "cluster", lambda *_: contextlib.nullcontext(lambda asked: list(map(respond, asked))))
    Path("run.json").write_text(
        json.dumps(run_files.run_document("4.3.1", run_files.parse_replay(run))), encoding="utf-8"
    )
    ended = tidegauge("conform", "replay", "run.json", "--against", SPEC)
    assert (ended.code, "stale-checkpoint" in ended.out, "delayed-fetch" in ended.out) == (1, True, False)
