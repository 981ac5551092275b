"""`conform` without Java: the model on both sides, answers that lie, and whatever may be missing."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from command_line import elsewhere, schema, tidegauge
from whole_documents import load_differences

from tidegauge.checker.base.text import text_of
from tidegauge.checker.study.operations.conform.comparison import Comparison, Difference, Question
from tidegauge.checker.study.operations.conform.difference_file import difference_document
from tidegauge.checker.study.operations.conform.elections import Elections, case_of, combined
from tidegauge.checker.study.operations.conform.epoch_caches import EpochCaches
from tidegauge.checker.study.operations.conform.jars import DEFAULT
from tidegauge.checker.study.operations.conform.report import conform_document, conform_lines

CACHES = EpochCaches(epochs=3, log_size=3)
ELECTIONS = Elections("last-known", 2)


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)


def truthful(questions: Sequence[Question]) -> list[Any]:
    """As Kafka would, if it were the model."""
    return [CACHES.answer(each) if "cache" in each else ELECTIONS.answers(*case_of(each))[0] for each in questions]


def lying(questions: Sequence[Question]) -> list[Any]:
    """Whoever comes back, A is elected; and no epoch is ever cut."""
    return [lie(question, answer) for question, answer in zip(questions, truthful(questions), strict=True)]


def lie(question: Question, answer: Any) -> Any:
    if question.get("ask") == "truncate":
        return [list(entry) for entry in question["cache"]]
    return answer | {"leader": 0} if question.get("event") == "unfence" and question["leader"] == -1 else answer


def elections(ask: Any) -> Comparison:
    return combined("elections", "one rule", [ELECTIONS.explore(ask)])


def test_the_model_agrees_with_itself() -> None:
    caches, partitions = CACHES.compare(truthful), elections(truthful)
    assert (caches.states, caches.questions, caches.differences) == (35, 1_260, ())
    assert (partitions.states, partitions.questions, partitions.differences) == (132, 825, ())


def test_a_wrong_answer_is_reported_with_its_steps(snapshot: Any) -> None:
    compared = (CACHES.compare(lying), elections(lying))
    stored = Path("out/differences.json")
    assert text_of(conform_lines("0.0.0", compared, stored, 1.5, 100)) == snapshot
    document = conform_document("0.0.0", compared, stored)
    schema("result").validate(document)
    assert document["exit_code"] == 1


def test_differences_are_stored_and_loaded(tmp_path: Path) -> None:
    differences = elections(lying).differences
    path = tmp_path / "differences.json"
    path.write_text(json.dumps(difference_document("0.0.0", differences)), encoding="utf-8")
    version, loaded = load_differences(path)
    assert version == "0.0.0"
    assert json.dumps(difference_document(version, loaded)) == path.read_text(encoding="utf-8")
    assert isinstance(loaded[0], Difference)


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("{", "the file is not JSON"),
        ("[]", "the file is not a record of differences"),
        ('{"schema": "tidegauge/differences/1", "kafka": "4.3.1", "differences": [{}]}', "is damaged"),
    ],
)
def test_a_file_without_differences(text: str, said: str) -> None:
    Path("file.json").write_text(text, encoding="utf-8")
    ended = tidegauge("conform", "replay", "file.json")
    assert (ended.code, ended.out) == (2, "")
    assert said in ended.err


# What may be missing


def test_without_maven(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", "")
    ended = tidegauge("conform")
    assert (ended.code, ended.out) == (3, "")
    assert ended.err == (
        "tidegauge: error: there is no mvn on this machine. Install Maven, which fetches Kafka's classes.\n"
    )


def program(name: str, script: str) -> None:
    path = Path("bin") / name
    path.parent.mkdir(exist_ok=True)
    path.write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
    path.chmod(0o755)


def test_a_version_that_cannot_be_fetched(monkeypatch: pytest.MonkeyPatch) -> None:
    program("mvn", "echo '[ERROR] Failed to execute goal: Could not find artifact org.apache.kafka:kafka'; exit 1")
    monkeypatch.setenv("PATH", str(Path("bin").absolute()))
    ended = tidegauge("conform", "--kafka", "9.9.9")
    assert ended.code == 3
    assert "Maven cannot fetch Kafka 9.9.9. find artifact org.apache.kafka:kafka. Tested versions: 3.9.2," in ended.err
    assert not Path("cache/kafka/9.9.9").exists()


def test_other_jars_than_those_that_were_tested() -> None:
    folder = Path("cache/kafka") / DEFAULT
    folder.mkdir(parents=True)
    (folder / "kafka.jar").write_bytes(b"something else")
    ended = tidegauge("conform")
    assert ended.code == 3
    assert "are not those that were tested. Remove that folder." in ended.err


def test_without_a_jdk(monkeypatch: pytest.MonkeyPatch) -> None:
    (Path("cache/kafka") / "0.1").mkdir(parents=True)
    monkeypatch.setenv("PATH", "")
    ended = tidegauge("conform", "--kafka", "0.1")
    assert ended.code == 3
    assert "there is no javac on this machine. Install a JDK, version 17 or later." in ended.err


def test_a_version_that_is_none() -> None:
    ended = tidegauge("conform", "--kafka", "../../etc")
    assert ended.code == 2
    assert f"Write it as {DEFAULT}." in ended.err
