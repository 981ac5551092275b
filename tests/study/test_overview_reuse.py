"""When `overview` replays a counterexample or reuses a result, and when it must not."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import elsewhere, schema, tidegauge

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.result.meaning import assumption_of
from tidegauge.checker.core.result.outcome import unfinished
from tidegauge.checker.core.trace.trace_file import load, trace_path
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.overview import checks
from tidegauge.checker.study.overview import cli as cli
from tidegauge.checker.study.overview.entries import STRONG, Entry, pinned_entries

STORED = "strong-release-loses-Durability.json"


@pytest.fixture(autouse=True)
def searched(tmp_path, monkeypatch):
    """An empty cache, and in place of each search, its spec's name."""
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)
    names = []

    def check(spec, *_):
        names.append(spec.name)
        return unfinished(spec.invariants, Stopped.MAX_STATES)

    monkeypatch.setattr(checks, "decide_exactly", check)
    monkeypatch.setattr(checks, "REPLAYABLE", (*checks.REPLAYABLE, "strong/release-loses"))  # a small model
    return names


def overview(monkeypatch, name, *arguments):
    monkeypatch.setattr(cli, "pinned_entries", lambda *_: [Entry("Table", "row", (load_spec(name),))])
    ended = tidegauge("overview", "--workers", "1", "--json", "out.json", *arguments)
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    return ended, document["results"][0]["invariants"]["Durability"]


def test_a_replay_is_marked_and_reused_with_its_trace_file(monkeypatch, searched):
    first, cell = overview(monkeypatch, "strong/release-loses")
    assert (first.code, cell["method"], cell["steps"], cell["cached"]) == (0, "replay", 12, False)
    assert (" replayed\n" in first.out, cell["shortest"]) == (True, False)
    text = Path(cell["trace"]).read_text()
    Path(cell["trace"]).unlink()
    second, again = overview(monkeypatch, "strong/release-loses")
    assert (again, Path(cell["trace"]).read_text()) == ({**cell, "cached": True}, text)
    assert ("Reused" in first.out, "Reused" in second.out, load(Path(cell["trace"])).warning) == (False, True, "")
    assert (overview(monkeypatch, "strong/release-loses", "--no-cache")[1], searched) == (cell, [])


@pytest.mark.slow
def test_current_kafka_is_replayed_under_the_assumption_of_its_proof(searched):
    (released,), (fixed,) = (entry.specs for entry in pinned_entries(STRONG)[-2:])
    found = checks.replay_or_check(released, DEFAULTS, SILENT).invariants
    assert ([(each.name, each.method) for each in found], searched) == ([(name, "replay") for name in STRONG], [])
    assert assumption_of(released) == assumption_of(fixed) != ""


def test_a_policy_is_searched_although_it_has_a_stored_trace_and_no_inconclusive_result_is_kept(monkeypatch, searched):
    assert (trace_path("strong-policy-none-Durability")).exists()
    assert [overview(monkeypatch, "strong/policy-none")[0].code for _ in range(2)] == [3, 3]
    assert searched == ["strong/policy-none"] * 2


@pytest.mark.parametrize(
    "damage",
    [
        None,
        lambda _: [],
        lambda document: {**document, "steps": document["steps"][:-1]},
        lambda document: {**document, "steps": document["steps"][::-1]},
        lambda document: {**document, "invariant": "Agreement"},
    ],
    ids=["missing", "no-trace", "no-violation", "not-enabled", "other-invariant"],
)
def test_without_a_valid_trace_the_release_is_searched(damage, monkeypatch, searched):
    if damage:
        Path(STORED).write_text(json.dumps(damage(json.loads(trace_path(Path(STORED).stem).read_text()))))
    monkeypatch.setattr(checks, "locate_counterexamples", lambda _: Path())
    checks.replay_or_check(load_spec("strong/release-loses"), DEFAULTS, SILENT)
    assert searched == ["strong/release-loses"]


def test_a_trace_of_another_length_than_expected_is_not_used(searched):
    spec = load_spec("strong/release-loses")
    expect = {"Durability": replace(spec.expect["Durability"], steps=11)}
    checks.replay_or_check(replace(spec, expect=expect), DEFAULTS, SILENT)
    assert searched == [spec.name]
