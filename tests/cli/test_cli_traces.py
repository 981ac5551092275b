"""`explain` and `replay`: what can be asked of a stored trace."""

from __future__ import annotations

import json
import re
from pathlib import Path
from random import Random
from typing import Any

import pytest
from command_line import BOUNDS, HOLDS, VIOLATES, schema, tidegauge

pytestmark = pytest.mark.usefixtures("elsewhere")


@pytest.fixture
def trace() -> str:
    tidegauge(*VIOLATES, "--quiet", "--invariant", "WeakIsr")
    return "tidegauge-out/published-truncate-to-high-watermark-WeakIsr.json"


def test_explain_prints_the_counterexample(trace: str) -> None:
    ended = tidegauge("explain", trace, "--no-lanes")
    assert ended.code == 0
    assert all(part in ended.out.splitlines()[0] for part in ("WeakIsr", "violated", "8 steps"))
    assert "drops it in step 8" in ended.unwrapped
    assert "m0/e0" not in ended.out


def test_check_prints_what_explain_prints(trace: str) -> None:
    """The logs and the turning point included; then it names the command that draws it."""
    explained = re.sub(
        f"Bounds: {BOUNDS}(.+\n)+", "", tidegauge("explain", trace).out
    )  # which the report has said already
    checked = tidegauge(*VIOLATES, "--invariant", "WeakIsr", "--verbose").out
    assert explained in checked
    command = checked.splitlines()[-1].split()[1:]
    assert (command[0], tidegauge(*command).code) == ("export", 0)
    assert Path("out.svg").is_file()


@pytest.mark.parametrize("name", ["published-kip-279-WeakIsr", "kip-279-WeakIsr", "published/kip-279-WeakIsr"])
def test_a_shipped_counterexample_is_taken_by_its_name(name: str) -> None:
    named = [("explain", name), ("replay", name), ("export", name, "-o", "x.html")]
    if name.startswith("kip"):
        named = [command for command in named if command[0] == "replay"]
    assert {tidegauge(*command).code for command in named} == {0}


@pytest.mark.parametrize(
    ("name", "advice"),
    [
        ("published/kip-279", "There are published-kip-279-StrongIsr and published-kip-279-WeakIsr."),
        ("published-kip-279-WeakIrs", "Did you mean 'published-kip-279-WeakIsr'?"),
    ],
)
def test_a_name_that_says_too_little(name: str, advice: str) -> None:
    ended = tidegauge("explain", name)
    assert (ended.code, ended.out) == (2, "")
    assert all(part in ended.err for part in (repr(name), advice))


def test_explain_draws_the_logs(trace: str) -> None:
    ended = tidegauge("explain", trace)
    assert ended.code == 0
    assert "  m0/e0|  |m0/e0\n" in ended.out
    assert "B (follows A, epoch 1)" in ended.unwrapped


def test_explain_prints_parts(trace: str) -> None:
    ended = tidegauge("explain", trace, "--steps", "8", "--full", "--show", "replicas[B]", "--hide", "*.isr")
    assert ended.code == 0
    assert "replicas[B].log" in ended.out
    assert "replicas[A].leader" not in ended.out
    assert "(steps 1 to 7 are left out)" in ended.out


@pytest.mark.parametrize("steps", ["3..6", "3..", "..6", "3"])
def test_explain_takes_ranges(steps: str, trace: str) -> None:
    ended = tidegauge("explain", trace, "--steps", steps)
    assert ended.code == 0
    assert "left out" in ended.out


@pytest.mark.parametrize("options", [("--steps", "9"), ("--show", "replica"), ("--hide", "nothing")])
def test_explain_refuses_parts_that_are_not_there(options: tuple[str, str], trace: str) -> None:
    ended = tidegauge("explain", trace, *options)
    assert (ended.code, ended.out) == (2, "")


def test_replay_confirms(trace: str) -> None:
    ended = tidegauge("replay", trace)
    assert ended.code == 0
    assert "still a counterexample" in ended.unwrapped


# Witnesses


@pytest.fixture
def reached() -> str:
    assert tidegauge(*HOLDS, "--json", "result.json").code == 0
    return "tidegauge-out/published-kip-320-RecordBelowHighWatermark.json"


def test_a_witness_has_a_trace_like_a_violation(reached: str) -> None:
    document = json.loads(Path(reached).read_text(encoding="utf-8"))
    schema("trace").validate(document)
    assert (document["witness"], "invariant" in document, "failing" in document) == (
        "RecordBelowHighWatermark",
        False,
        False,
    )
    result = json.loads(Path("result.json").read_text(encoding="utf-8"))
    schema("result").validate(result)
    assert result["witness_traces"]["RecordBelowHighWatermark"] == reached
    assert len(document["steps"]) == result["witnesses"]["RecordBelowHighWatermark"]


def test_a_witness_is_explained_replayed_and_exported(reached: str) -> None:
    explained = tidegauge("explain", reached)
    assert (explained.code, explained.err) == (0, "")
    assert "RecordBelowHighWatermark is reached in published/kip-320, in " in explained.out
    replayed = tidegauge("replay", reached)
    assert (replayed.code, replayed.err) == (0, "")
    assert "RecordBelowHighWatermark is reached" in replayed.unwrapped
    for form in ("dot", "graphml", "mermaid", "itf", "svg", "html"):
        assert tidegauge("export", reached, "--format", form, "-o", f"x.{form}").code == 0
    assert tidegauge("export", reached, "--format", "json", "-o", "-").out == Path(reached).read_text("utf-8")
    refused = tidegauge("export", reached, "--all-shortest", "-o", "x.dot")
    assert (refused.code, "is a witness" in refused.err) == (2, True)


def test_a_witness_that_is_no_longer_reached(reached: str) -> None:
    document = json.loads(Path(reached).read_text(encoding="utf-8"))
    for several in ("steps", "states"):
        document[several].pop()
    Path(reached).write_text(json.dumps(document), encoding="utf-8")
    ended = tidegauge("replay", reached)
    assert ended.code == 1
    assert "RecordBelowHighWatermark is not reached" in ended.unwrapped


def test_a_check_that_holds_names_a_story() -> None:
    hint = tidegauge(*HOLDS, "--verbose").out.splitlines()[-1].split()
    assert hint[1] == "explain"
    assert tidegauge(*hint[1:]).code == 0


# Traces that no longer fit


def test_replay_says_where_the_steps_stop_applying(trace: str) -> None:
    document = json.loads(Path(trace).read_text(encoding="utf-8"))
    del document["steps"][2]
    Path(trace).write_text(json.dumps(document), encoding="utf-8")
    ended = tidegauge("replay", trace)
    assert ended.code == 1
    assert "no longer a counterexample" in ended.unwrapped
    assert "is not enabled" in ended.unwrapped
    assert "require(" in ended.unwrapped


def test_a_trace_of_another_model_comes_with_a_warning(trace: str) -> None:
    document = json.loads(Path(trace).read_text(encoding="utf-8"))
    document["model_hash"] = "0" * 32
    Path(trace).write_text(json.dumps(document), encoding="utf-8")
    for command in ("explain", "replay"):
        ended = tidegauge(command, trace)
        assert ended.code == 0
        assert all(part in ended.err for part in ("warning:", "changed"))


# Damaged files


def damaged(text: str, random: Random) -> str:
    """The text of a trace with one thing wrong: cut off, a character changed, or a value replaced by another."""
    kind = random.randrange(4)
    if kind == 0:
        return text[: random.randrange(len(text))]
    if kind == 1:
        at = random.randrange(len(text))
        return text[:at] + random.choice('{}[]",:x0\\\0é') + text[at + 1 :]
    document = json.loads(text)
    holder: Any = document
    while True:
        key = random.choice(list(holder) if isinstance(holder, dict) else range(len(holder)))
        if not holder[key] or not isinstance(holder[key], dict | list) or random.random() < 0.2:
            break
        holder = holder[key]
    if kind == 2:
        del holder[key]
    else:
        holder[key] = random.choice([None, -1, 10**30, 2.5, True, "A", "", [], {}, [[]], {"A": 1}, "published/kip-320"])
    return json.dumps(document)


@pytest.mark.parametrize("seed", range(10))
def test_damaged_traces_get_a_sentence(seed: int, trace: str) -> None:
    whole, random = Path(trace).read_text(encoding="utf-8"), Random(seed)
    for _ in range(10):
        Path(trace).write_text(damaged(whole, random), encoding="utf-8")
        for command in ("explain", "replay"):
            ended = tidegauge(command, trace)
            assert ended.code in (0, 1, 2, 3), ended.err
            assert ended.code != 2 or len(ended.err.splitlines()) == 1, ended.err
