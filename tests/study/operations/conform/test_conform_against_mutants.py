"""The mutants of Kafka's sources that `conform` finds, in walks against the model."""

from __future__ import annotations

import json
import zlib
from functools import cache

import pytest
from kafka_mutants import BUILDER, BUILDER_MUTANTS, CACHE, CACHE_MUTANTS, CONTROLLER_MUTANTS, KAFKA_MUTANTS, MANAGER
from kafka_sources import jars, mutant, scala_mutants

from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.operations.conform import against_model, fuzzing, run_files
from tidegauge.checker.study.operations.conform.jars import DEFAULT

pytestmark = pytest.mark.kafka

WALKS = 120
JAVA_MUTANTS = {
    name: (*changed, *edit)
    for changed, mutants in ((BUILDER, BUILDER_MUTANTS), (MANAGER, CONTROLLER_MUTANTS), (CACHE, CACHE_MUTANTS))
    for name, edit in mutants.items()
}
GAPS_OF_THE_RELEASE = ("alter-request-eligible", "metadata-proposal")
#: All other mutants cause a gap. The manual says why the model follows these.
WITHOUT_A_GAP = {
    "a follower at the end of the epoch diverges": "allowed",
    "an epoch at the same offset stays": "allowed",
    "an epoch that begins at the cut stays": "allowed",
    "KIP-279: a follower cuts to where its own epoch ends": "allowed",
    "KAFKA-7415: no answer for older epochs": "allowed",
    "no epoch begins at an election": "allowed",
    "an epoch that the leader never had does not diverge": "allowed",
    "KIP-279: the answer is about the epoch asked": "allowed",
    "KIP-841: fenced followers join": "allowed",
    "KIP-903: brokers join by what they had in an earlier life": "no effect",
    "a leader forgets its followers whenever it is elected": "no effect",
}


@cache
def model():
    return against_model.Model(load_spec("kraft/kafka-4"))


def walk(ask, number):
    return ask([{"do": "record-walk", "seed": 0, "number": number, "left_out": model().outside}])[0]


def digest(response):
    return zlib.crc32(json.dumps(response).encode())


@pytest.fixture(scope="module")
def verdict():
    """`gap` if a mutant's walk has one and the same events on the release do not. Without one, `allowed` if the
    mutant changes some walk, and otherwise `no effect`."""
    jars()
    with fuzzing.cluster(DEFAULT) as released:
        unchanged = cache(lambda number: digest(walk(released, number)))

        def judge(mutated):
            found = "no effect"
            for number in range(WALKS):
                if digest(response := walk(mutated, number)) == unchanged(number):
                    continue
                found, outcome = (
                    "allowed",
                    model().compare(run_files.parse_replay(response), against_model.STATES_FOR_A_WALK),
                )
                if outcome.cut_short == "exception":
                    return "exception"
                if outcome.gap and outcome.kind not in GAPS_OF_THE_RELEASE:
                    events = [step.event for step in outcome.run.steps[: outcome.gap.observation.length]]
                    assert not model().compare(run_files.replay(released, events)).stuck
                    return "gap"
            return found

        yield judge


@pytest.fixture(scope="module")
def switches(tmp_path_factory):
    folder = tmp_path_factory.mktemp("mutants")
    classes = scala_mutants(folder, {name: change for name, (change, _) in KAFKA_MUTANTS.items()})
    with fuzzing.cluster(DEFAULT, classes) as ask:
        yield folder, ask


@pytest.mark.outside_ci
@pytest.mark.parametrize("name", KAFKA_MUTANTS)
def test_a_mutant_of_the_brokers(name, verdict, switches):
    folder, ask = switches
    (folder / name).touch()
    try:
        assert verdict(ask) == WITHOUT_A_GAP.get(name, "gap")
    finally:
        (folder / name).unlink()


@pytest.mark.outside_ci
@pytest.mark.parametrize("name", JAVA_MUTANTS)
def test_a_mutant_of_the_controller_or_the_epoch_cache(name, verdict, tmp_path):
    with fuzzing.cluster(DEFAULT, mutant(tmp_path, *JAVA_MUTANTS[name])) as ask:
        assert verdict(ask) == WITHOUT_A_GAP.get(name, "gap")
