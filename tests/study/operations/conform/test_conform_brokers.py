"""Kafka's brokers and its controller beside the model: what they do, a record that they lose, and mutants of both."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from kafka_mutants import CONTROLLER_MUTANTS, KAFKA_MUTANTS, MANAGER, bounds
from kafka_sources import jars, mutant, scala_mutants
from whole_documents import load_differences

from tidegauge.checker.base.text import text_of
from tidegauge.checker.study.operations.conform.brokers import VARIANT, Replication
from tidegauge.checker.study.operations.conform.commands import start
from tidegauge.checker.study.operations.conform.comparison import NOBODY, Ask, Difference, Question
from tidegauge.checker.study.operations.conform.controllers import Controller
from tidegauge.checker.study.operations.conform.difference_file import difference_document
from tidegauge.checker.study.operations.conform.elections import Partition
from tidegauge.checker.study.operations.conform.jars import DEFAULT
from tidegauge.checker.study.operations.conform.java import running
from tidegauge.checker.study.operations.conform.report import difference_lines
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds

pytestmark = pytest.mark.kafka


def report_of(differences: tuple[Difference, ...]) -> str:
    assert differences
    return text_of(difference_lines("mutant", differences[:1], 110))


# Mutants of Kafka: all are compiled into the same classes, and switched on by a file


@pytest.fixture(scope="module")
def switches(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("mutants")


@pytest.fixture(scope="module")
def kafka(switches: Path) -> Iterator[Ask]:
    """Kafka's brokers as they are, as long as no mutant is switched on."""
    classes = scala_mutants(switches, {name: change for name, (change, _) in KAFKA_MUTANTS.items()})
    with running("Brokers", jars(), classes) as ask:
        yield ask


@pytest.mark.outside_ci
@pytest.mark.parametrize("name", KAFKA_MUTANTS)
def test_a_mutant_of_the_brokers_is_found(name: str, switches: Path, kafka: Ask, snapshot: Any) -> None:
    (switches / name).touch()
    found = Replication(KAFKA_MUTANTS[name][1]).compare(kafka, enough=1)
    (switches / name).unlink()
    assert report_of(found.differences) == snapshot


@pytest.mark.slow
def test_a_stored_difference_is_tried_again(switches: Path, kafka: Ask, tmp_path: Path) -> None:
    name = "a fetch that diverges counts as a position"
    replication, path = Replication(bounds(epochs=2)), tmp_path / "differences.json"
    (switches / name).touch()
    found = replication.compare(kafka, enough=1).differences
    path.write_text(json.dumps(difference_document(DEFAULT, found)), encoding="utf-8")
    _, (stored,) = load_differences(path)
    assert json.dumps(difference_document(DEFAULT, replication.replay(stored, kafka))) == path.read_text()
    (switches / name).unlink()
    assert replication.replay(stored, kafka) == []


# Mutants of the model

#: Other rules for its mechanisms; and the bounds at which Kafka does what they do not allow.
MODEL_MUTANTS: dict[str, tuple[dict[str, str], Bounds]] = {
    "KAFKA-7415: an epoch enters the cache with its first record": (
        {"epoch_cache": "at-first-append"},
        bounds(epochs=1),
    ),
    "nobody fetches unless the answer arrives": ({"fetch_answers": "arrive"}, bounds(epochs=1)),
    "KIP-101: a follower cuts where the next epoch begins": ({"truncation": "kip-101"}, bounds(epochs=1)),
    "a follower cuts to its high watermark": ({"truncation": "high-watermark"}, bounds(epochs=2)),
    "a fetch that diverges counts as a position": ({"diverging_fetch": "counted"}, bounds(epochs=2)),
    "a leader forgets its followers whenever it is elected": ({"positions": "reset"}, bounds(epochs=3)),
}

#: Rules that allow too much: there is no difference, but the model has more states that Kafka is never in. Each with
#: the minimum of replicas in sync where that shows, and how many such states there are without it and with it.
TOO_WIDE: dict[str, tuple[dict[str, str], int, int, int]] = {
    "KAFKA-15583: the high watermark moves below min.insync.replicas": ({"commit_allowed": "always"}, 2, 12, 72),
    "KIP-841: fenced followers join": ({"isr_members": "any"}, 1, 44, 90),
    "KIP-497: the high watermark does not wait for who is about to join": ({"commit_waits_for": "isr"}, 1, 44, 104),
    "KAFKA-3042: it goes by the ISR that the leader has asked for": ({"commit_waits_for": "proposed-isr"}, 1, 44, 68),
}


def other_rules(monkeypatch: pytest.MonkeyPatch, rules: dict[str, str]) -> None:
    monkeypatch.setitem(NAMED_VARIANTS, VARIANT, NAMED_VARIANTS[VARIANT].changed(rules))


@pytest.mark.slow
@pytest.mark.parametrize("name", MODEL_MUTANTS)
def test_a_mutant_of_the_model_is_found(name: str, kafka: Ask, monkeypatch: pytest.MonkeyPatch, snapshot: Any) -> None:
    rules, size = MODEL_MUTANTS[name]
    other_rules(monkeypatch, rules)
    assert report_of(Replication(size).compare(kafka, enough=1).differences) == snapshot


@pytest.mark.slow
@pytest.mark.parametrize("name", TOO_WIDE)
def test_a_rule_that_allows_too_much_shows(name: str, kafka: Ask, monkeypatch: pytest.MonkeyPatch) -> None:
    rules, min_insync, without, with_it = TOO_WIDE[name]
    assert beyond(kafka, min_insync) == without
    other_rules(monkeypatch, rules)
    assert beyond(kafka, min_insync) == with_it


def beyond(kafka: Ask, min_insync: int) -> int:
    """How many states the model has that Kafka is never in."""
    found = Replication(bounds(epochs=1, min_insync=min_insync)).compare(kafka)
    assert found.differences == ()
    return sum(count for _, count in found.beyond)


# All that brokers do


@pytest.mark.outside_ci
def test_brokers_do_what_the_model_does(kafka: Ask) -> None:
    found = Replication(bounds(epochs=2)).compare(kafka)
    assert (found.states, found.questions, found.differences) == (2_500, 13_668, ())
    assert found.beyond == (("propose_expansion", 22), ("advance_high_watermark", 320), ("", 12))


@pytest.mark.outside_ci
def test_brokers_do_what_the_model_does_in_three_epochs(kafka: Ask) -> None:
    found = Replication(bounds(epochs=3, records=2)).compare(kafka)
    assert (found.states, found.questions, found.differences) == (55_234, 326_116, ())


# A record that Kafka loses: a leader is elected again, and has not heard of the one in between


def replay(broker: int, leader: int, epoch: int, isr: list[int]) -> Question:
    return {"do": "replay", "broker": broker, "leader": leader, "epoch": epoch, "isr": isr, "fenced": ()}


def fetch(broker: int) -> Question:
    return {"do": "fetch", "broker": broker, "answered": True, "fenced": ()}


def test_kafka_acknowledges_what_others_no_longer_have(kafka: Ask) -> None:
    """`kraft/elected-again-broken`, and then another election."""
    a, b, c = everybody = [0, 1, 2]
    kafka([*start(replicas=3, min_insync=2, leader=a), {"do": "write", "broker": a, "record": 0, "fenced": ()}])
    kafka([fetch(b), fetch(b)])
    *_, cut = kafka([replay(c, c, 1, everybody), replay(b, c, 1, everybody), fetch(b)])
    assert cut[b]["log"] == []
    (elected,) = kafka([replay(a, a, 2, [a, b])])
    assert (elected[a]["high_watermark"], elected[a]["isr"], elected[b]["log"]) == (1, [a, b], [])
    *_, lost = kafka([replay(b, b, 3, [b]), replay(a, b, 3, [b]), fetch(a)])
    assert [broker["log"] for broker in lost] == [[], [], []]


# The controller


@pytest.mark.outside_ci
@pytest.mark.parametrize("name", CONTROLLER_MUTANTS)
def test_a_mutant_of_the_controller_is_found(name: str, tmp_path: Path, snapshot: Any) -> None:
    with running("Controllers", jars(), mutant(tmp_path, *MANAGER, *CONTROLLER_MUTANTS[name])) as ask:
        assert report_of(Controller("last-known", 2).explore(ask).differences) == snapshot


@pytest.mark.slow
def test_a_leader_that_does_not_know_of_broker_epochs(snapshot: Any) -> None:
    """KIP-903 is no use where a leader says no broker epochs, as those of before 3.5."""
    before = Partition(leader=0, isr=(0,), elr=(), last_leader=NOBODY, fenced=())
    event = ("alter-without-lives", (0, 1))
    controller = Controller("last-known", 1)
    with running("Controllers", jars()) as ask:
        (answer,) = ask([controller.question(before, event)])
    assert report_of(tuple(controller.differing(before, event, answer))) == snapshot
