"""No lemma is false where the rules are safe. With a bug some must be, since together they imply the invariants."""

import random

import pytest
from shipped import KAFKA_SPECS

from tidegauge.checker.spec import load_spec
from tidegauge.model.language.evaluate import evaluate, successors

TINY = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 3, "crashes": 1, "losses": 0}
OFFLINE = {"failed_directory": "replaced", "offline_replicas": "unfenced"}


def false_lemmas(spec, walks):
    """Of proofs and of reductions, on seeded walks that prefer states that they have not seen."""
    protocol, rng, seen = spec.full_protocol(), random.Random(1), {}
    for _ in range(walks):
        choices = protocol.initial
        for _ in range(20):
            state = rng.choice([each for each in choices if each not in seen] or choices)
            if state not in seen:
                seen[state] = [after for _, after in successors(protocol, state)]
            choices = seen[state] or [state]
    lemmas, false = (*protocol.lemmas, *protocol.reductions().lemmas), set()
    for state in seen:
        memo = {}
        false |= {each.name for each in lemmas if not evaluate(each.expr, state, memo)}
    return false


@pytest.mark.slow("releases/kafka-4.4-fixed-bounds4-features4-30")
@pytest.mark.parametrize(
    ("name", "bounds", "features", "walks"),
    [
        ("kraft/back-in-sync", {}, {}, 3),
        ("kraft/replaced-replica", {}, {}, 3),
        ("brokers/kafka-7415-on-fetch-harmless", {"log_size": 1, "records": 1}, {}, 3),
        ("kraft/kafka-4", TINY, {"reassignment": "fenced"}, 12),
        ("releases/kafka-4.4-fixed", TINY | {"epochs": 2}, OFFLINE, 30),
    ],
)
def test_lemmas_allow_for_initial_states_epoch_caches_and_operations(name, bounds, features, walks):
    assert false_lemmas(load_spec(name).changed(bounds, features), walks) == set()


@pytest.mark.slow
def test_a_mechanism_can_still_name_a_lemma_that_is_left_out(tmp_path):
    (tmp_path / "own.py").write_text('def install(model):\n    model.replace("LedIfPossible")\n', encoding="utf-8")
    spec = tmp_path / "own.toml"
    spec.write_text('title = "t"\nextends = "releases/kafka-4.4-fixed"\nmechanisms = ["own.py"]\n', encoding="utf-8")
    for name in (spec, "releases/kafka-4.4-fixed"):
        protocol = load_spec(name).changed(TINY, OFFLINE).full_protocol()
        claims = (*protocol.invariants, *protocol.lemmas, *protocol.reductions().lemmas)
        assert {"LedIfPossible", "LeaderIsUnfenced"} & {each.name for each in claims} == {"LeaderIsUnfenced"}


def test_the_walks_find_the_lemma_that_a_bug_breaks():
    spec = load_spec("kraft/kafka-4").changed(TINY, {"reassignment": "fenced", "removal": "leaves-isr"})
    assert "RemovedReplicasAreNoCandidates" in false_lemmas(spec, walks=12)


def has_known_loss(variant):
    """Such a spec holds only at its small bounds, or for invariants that allow the loss."""
    return (
        variant.election == "unclean"
        or variant.epoch_cache == "none"
        or (variant.crash == "power" and not variant.has_eligible_replicas and variant.controller != "kraft")
        or (variant.retention != "none" and variant.fetch_at_log_start == "served")
        or (variant.reassignment != "none" and variant.removal == "leaves-isr")
        or variant.positions == "kept"
    )


SAFE = {
    tuple(spec.all_features().values()): spec.name
    for spec in KAFKA_SPECS
    if all(each.steps is None for each in spec.expect.values()) and not has_known_loss(spec.variant)
}


@pytest.mark.slow
@pytest.mark.parametrize("name", [*SAFE.values(), "current/kafka-fixed"])
def test_no_lemma_is_false_on_a_safe_spec(name):
    assert false_lemmas(load_spec(name), walks=30) == set()
