"""`conform fuzz` without Java: grouping, reports and files, with scripted responses in place of the JVM's."""

from __future__ import annotations

import contextlib
import json
import re
import shutil
from pathlib import Path

import pytest
from command_line import elsewhere, schema, tidegauge
from source_tree import ROOT

from tidegauge.checker.study.operations.conform import fuzzing, report_fuzz, run_files
from tidegauge.model.study.releases import release

JAVA = ROOT / "checker/study/operations/conform/fuzz"
RUNS = ROOT / "tests/data/kafka-runs"
STATE = {
    "controller": {"leader": 0, "leader_epoch": 0, "replicas": [0], "isr": [0], "elr": [], "fenced": [], "min_isr": 2},
    "brokers": [{"log_start": 0, "log": [], "replica": None, "failed_directory": False}] * 4,
    "acknowledged": [],
}


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path, monkeypatch):
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)


class Scripted:
    """`failures` has, by walk, a cause and the event that follows a write. Shrinking drops the write."""

    def __init__(self, monkeypatch, failures, interrupt_at=None):
        self.failures, self.interrupt_at, self.shrunk = failures, interrupt_at, 0
        monkeypatch.setattr(fuzzing, "cluster", lambda *_: contextlib.nullcontext(self.ask))

    def ask(self, requests):
        return json.loads(json.dumps([getattr(self, each["do"])(each) for each in requests]))

    def violation(self, cause):
        found = {"invariant": "NoAcknowledgedLoss", "brokers": [1], "record": 0, "offset": 0, "exception": ""}
        return {**found, "cause": cause}

    def start(self, _):
        self.number = -1

    def walk(self, _):
        self.number += 1
        if self.number == self.interrupt_at:
            raise KeyboardInterrupt
        counts = {"length": 100, "acknowledged": 3, "elections": 2}
        if self.number not in self.failures:
            return {**counts, "violation": None, "recovery": "caught-up"}
        cause, kind = self.failures[self.number]
        events = [{"event": each, "broker": 0, "value": self.number} for each in ("write", kind)]
        return {**counts, "violation": self.violation(cause), "recovery": None, "events": events}

    def shrink(self, request):
        self.shrunk += 1
        return {"events": request["events"][1:]}

    def replay(self, request):
        cause, _ = self.failures.get(request["events"][0]["value"], (None, None))
        steps = [{**each, "error": "NONE", "state": STATE} for each in request["events"]]
        outcome = {"violation": cause and self.violation(cause), "recovery": None if cause else "caught-up"}
        return {"initial": STATE, "steps": steps, "skipped": 0, **outcome}


def fuzzed(*arguments):
    ended = tidegauge("conform", "fuzz", "--walks", "120", "--json", "result.json", *arguments)
    document = json.loads(Path("result.json").read_text(encoding="utf-8"))
    schema("result").validate(document)
    assert document["exit_code"] == ended.code
    return ended, document


def test_a_quiet_search_counts_what_it_tried_and_claims_nothing(monkeypatch):
    Scripted(monkeypatch, {})
    ended, document = fuzzed("--events", "reassign, network")
    assert (ended.code, document["findings"], document["kinds"]) == (3, [], ["basic", "network", "reassign"])
    assert [document[each] for each in ("walks", "events", "acknowledged", "elections")] == [120, 12_000, 360, 240]
    assert "12,000 events" in ended.out
    assert "holds" not in ended.out
    assert not Path("tidegauge-out").exists()


def test_violations_are_grouped_by_cause_and_new_ones_come_first(monkeypatch):
    known = {3: ("last-known-leader", "crash"), 7: ("re-election", "fence"), 60: ("re-election", "crash")}
    new = {70: ("unknown", "crash"), 71: ("unknown", "late-fetch"), 119: ("unknown", "crash")}
    jvm = Scripted(monkeypatch, known | new)
    ended, document = fuzzed()
    fields = ("cause", "standing", "walks", "first_walk", "events_to_first", "length")
    assert [tuple(each[field] for field in fields) for each in document["findings"]] == [
        ("unknown", "new", 2, 70, 7_100, 1),
        ("unknown", "new", 1, 71, 7_200, 1),
        ("re-election", "known-bug", 2, 7, 800, 1),
        ("last-known-leader", "trade-off", 1, 3, 400, 1),
    ]
    assert (ended.code, jvm.shrunk, document["recoveries"]["caught-up"]) == (1, 5, 114)
    assert len({each["stored"] for each in document["findings"]}) == 4
    for each in document["findings"]:
        replayed = tidegauge("conform", "replay", each["stored"])
        assert (replayed.code, each["cause"] in replayed.out) == (1, True)


def test_a_run_that_no_longer_fails_passes(monkeypatch):
    Scripted(monkeypatch, {})
    assert tidegauge("conform", "replay", str(RUNS / "re-election.json")).code == 0


def test_many_unexplained_violations_end_the_search(monkeypatch):
    Scripted(monkeypatch, dict.fromkeys(range(120), ("unknown", "crash")))
    ended, document = fuzzed()
    assert (ended.code, document["walks"], document["stopped"]) == (1, fuzzing.MOST_UNKNOWN, "too-many-violations")


@pytest.mark.parametrize(("failures", "code"), [({}, 3), ({5: ("re-election", "fence")}, 1)])
def test_ctrl_c_keeps_what_was_found(failures, code, monkeypatch):
    Scripted(monkeypatch, failures, interrupt_at=60)
    ended, document = fuzzed()
    assert (ended.code, document["walks"], document["stopped"]) == (code, 50, "interrupted")
    assert sum(Path(each["stored"]).exists() for each in document["findings"]) == len(failures)


@pytest.mark.parametrize(
    "arguments",
    [("--events", "crashes"), ("--events", ""), ("--kafka", "4.2.2"), ("--classes", "nowhere"), ("--walks", "0")],
)
def test_bad_options_are_refused_before_java_is_needed(arguments, monkeypatch):
    monkeypatch.setenv("PATH", "")
    ended = tidegauge("conform", "fuzz", *arguments)
    assert (ended.code, ended.out) == (2, "")


@pytest.mark.parametrize(
    ("patch", "code"),
    [("build/classes", 3), ("right.zip", 3), ("build", 2), ("wrong.zip", 2), ("build/classes/kafka/Patch.class", 2)],
)
def test_classes_that_java_would_ignore_are_refused(patch, code, monkeypatch):
    Path("build/classes/kafka").mkdir(parents=True)
    Path("build/classes/kafka/Patch.class").touch()
    shutil.make_archive("right", "zip", "build/classes")
    shutil.make_archive("wrong", "zip", "build")
    monkeypatch.setenv("PATH", "")
    assert tidegauge("conform", "fuzz", "--classes", patch).code == code


def test_the_report_says_that_kafka_was_patched(monkeypatch):
    Scripted(monkeypatch, {})
    assert fuzzed()[1]["classes"] is None
    ended, document = fuzzed("--classes", "my-patch")
    assert document["classes"] == "my-patch"
    assert "my-patch" in ended.out


def test_without_maven_or_a_jdk(monkeypatch):
    monkeypatch.setenv("PATH", "")
    assert tidegauge("conform", "fuzz").code == 3
    assert tidegauge("conform", "replay", str(RUNS / "re-election.json")).code == 3


@pytest.mark.parametrize(
    "damage",
    [
        {"kafka": None},
        {"events": []},
        {"events": "write"},
        {"events": ["write"]},
        {"events": [{"event": ["write"], "broker": 0, "value": 0}]},
        {"events": [{"event": "write", "broker": 4, "value": 0}]},
        {"events": [{"event": "write", "broker": True, "value": 0}]},
        {"events": [{"event": "write", "broker": 0, "value": -1}]},
        {"events": [{"event": "write", "broker": 0}]},
        {"events": [{"event": "clock", "broker": 0, "value": 0}] * (run_files.MOST_EVENTS + 1)},
    ],
)
def test_a_damaged_run_is_refused(damage):
    document = json.loads((RUNS / "re-election.json").read_text(encoding="utf-8"))
    Path("run.json").write_text(json.dumps(document | damage), encoding="utf-8")
    ended = tidegauge("conform", "replay", "run.json")
    assert (ended.code, ended.out) == (2, "")
    assert "run.json" in ended.err


def test_python_and_java_have_the_same_events():
    declared = re.findall(
        r'^    ([A-Z_]+)\("([a-z-]+)"', (JAVA / "Kind.java").read_text(encoding="utf-8"), re.MULTILINE
    )
    groups = {name.lower().replace("_", "-"): group for name, group in declared}
    assert groups.keys() == set(run_files.KINDS) == report_fuzz._EVENTS.keys()
    assert set(groups.values()) == {"basic", *fuzzing.GROUPS}
    assert {kind for kind, group in groups.items() if group != "basic"} == set(run_files.OPTIONAL_KINDS)


@pytest.mark.parametrize("version", fuzzing.SUPPORTED)
def test_each_cause_is_in_the_release_table_and_has_a_stored_run(version):
    causes = set(re.findall(r'"([a-z]+(?:-[a-z]+)+)"', (JAVA / "Ledger.java").read_text(encoding="utf-8")))
    assert causes == {path.stem for path in RUNS.glob("*.json")}
    assert causes - {bug.name for bug in release(version).bugs} == fuzzing.TRADE_OFFS.keys()
