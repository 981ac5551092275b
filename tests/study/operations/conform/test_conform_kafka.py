"""Kafka's own classes against the model, and mutants of both: each is found."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from kafka_mutants import BUILDER, BUILDER_MUTANTS, CACHE, CACHE_MUTANTS
from kafka_sources import jars, mutant

from tidegauge.checker.base.text import text_of
from tidegauge.checker.study.operations.conform.comparison import Ask, Difference
from tidegauge.checker.study.operations.conform.elections import Elections
from tidegauge.checker.study.operations.conform.epoch_caches import EpochCaches
from tidegauge.checker.study.operations.conform.jars import DEFAULT
from tidegauge.checker.study.operations.conform.java import running
from tidegauge.checker.study.operations.conform.report import difference_lines
from tidegauge.checker.study.operations.conform.rings import compare
from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.conditions import is_enough
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Truth, all_of, where
from tidegauge.model.study.roles import controller
from tidegauge.model.study.staging import build

pytestmark = pytest.mark.kafka


@pytest.mark.required
def test_kafka_does_what_the_model_does() -> None:
    jars()
    compared = [(each.name, each.states, each.questions, len(each.differences)) for each in compare(DEFAULT)]
    assert compared == [
        ("epoch caches", 792, 72_072, 0),
        ("elections", 773, 4_859, 0),
        ("controller", 534, 10_302, 0),
        ("brokers", 7_596, 42_214, 0),
        ("cache trims", 126, 630, 0),
        ("lineage", 125, 29_766, 0),
        ("consumer", 125, 15_525, 0),
    ]


@pytest.fixture(scope="module")
def ask() -> Iterator[Ask]:
    with running("Rules", jars()) as kafka:
        yield kafka


def on_caches(ask: Ask) -> tuple[Difference, ...]:
    return EpochCaches(epochs=3, log_size=3).compare(ask).differences


def on_elections(ask: Ask) -> tuple[Difference, ...]:
    return Elections("last-known", 2).explore(ask).differences


def report_of(differences: tuple[Difference, ...]) -> str:
    assert differences
    return text_of(difference_lines("mutant", differences[:1], 110))


# Mutants of Kafka


@pytest.mark.outside_ci
@pytest.mark.parametrize("name", CACHE_MUTANTS)
def test_a_mutant_of_the_epoch_cache_is_found(name: str, tmp_path: Path, snapshot: Any) -> None:
    with running("Rules", jars(), mutant(tmp_path, *CACHE, *CACHE_MUTANTS[name])) as kafka:
        assert report_of(on_caches(kafka)) == snapshot


@pytest.mark.outside_ci
@pytest.mark.parametrize("name", BUILDER_MUTANTS)
def test_a_mutant_of_elections_is_found(name: str, tmp_path: Path, snapshot: Any) -> None:
    with running("Rules", jars(), mutant(tmp_path, *BUILDER, *BUILDER_MUTANTS[name])) as kafka:
        assert report_of(on_elections(kafka)) == snapshot


# Mutants of the model


def last_assigned(follows: Callable[[State, Replica], Truth]) -> Callable[[State, Replica], Truth]:
    def is_last(state: State, successor: Replica) -> Truth:
        replicas = list(state.replicas)
        return all_of(~follows(state, later) for later in replicas[replicas.index(successor) + 1 :])

    return is_last


def store_unless_empty(state, isr):
    state.quorum.isr = where(isr.is_empty, state.quorum.isr, isr)


MODEL_MUTANTS: dict[str, tuple[Any, str, Any]] = {
    "epochs from before KAFKA-7415": (epoch_cache, "assigned", epoch_cache.assigned_if_newer),
    "answers from before KAFKA-7415": (epoch_cache, "end_offset_for", epoch_cache.end_offset_for_kip_279),
    "answers of KIP-101": (epoch_cache, "end_offset_for", epoch_cache.end_offset_for_kip_101),
    "a truncation that leaves the cache alone": (epoch_cache, "truncated", lambda cache, _: cache),
    "the first epoch above is skipped": (
        epoch_cache,
        "next_start",
        lambda cache, epoch, now=epoch_cache.next_start: now(cache, epoch + 1),
    ),
    "nobody waits for the last known leader": (controller.FOLLOWS, "last-known", controller.from_eligible),
    "whoever is there may follow": (controller.FOLLOWS, "last-known", controller.from_anywhere),
    "the last in the assignment is elected first": (
        controller,
        "is_first_candidate",
        last_assigned(controller.FOLLOWS["last-known"]),
    ),
    "the last member stays in the ISR": (controller, "store_isr", store_unless_empty),
    "replicas are eligible one below min.insync.replicas": (
        controller,
        "is_enough",
        lambda state, isr, min_insync, now=is_enough: now(state, isr, min_insync - 1),
    ),
}


@pytest.mark.slow("nobody waits for the last known leader")
@pytest.mark.parametrize("name", MODEL_MUTANTS)
def test_a_mutant_of_the_model_is_found(name: str, ask: Ask, monkeypatch: pytest.MonkeyPatch, snapshot: Any) -> None:
    place, rule, weaker = MODEL_MUTANTS[name]
    put = monkeypatch.setitem if isinstance(place, dict) else monkeypatch.setattr
    put(place, rule, weaker)
    monkeypatch.setattr(build, "staged_once", build._assemble_and_stage)
    assert report_of(on_caches(ask) if place is epoch_cache else on_elections(ask)) == snapshot
