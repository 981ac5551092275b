"""`auto` and `search` agree on verdicts and lengths: on specs with every feature and on mutants of the Kafka model."""

import random
from dataclasses import replace

import pytest
from mutant_models import mutated
from shipped import ALL_SPECS, choose_covering_specs
from unjudged import check, check_protocol

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.mutants import mutants_of
from tidegauge.checker.options import Options
from tidegauge.checker.spec.load import load_spec
from tidegauge.model.errors import ModelFault

pytestmark = pytest.mark.usefixtures("elsewhere")

AUTO = Options(method="auto")
NAMES = choose_covering_specs(ALL_SPECS)


def lengths(outcome):
    return {each.name: (each.verdict, each.steps) for each in outcome.invariants}


@pytest.mark.outside_ci(
    "brokers/newer-leader-answers-harmless",
    "examples/flush-before-ack",
    "examples/late-fetch-response",
    "examples/logless-witness",
    "examples/longest-log-election",
    "examples/start-at-tiered-offset",
    "examples/majority-commit",
    "examples/unclean-recovery",
    "kraft/partition-registration",
    "lifecycle/all-defaults",
    "lifecycle/tiered-storage",
    "losses/all-fixed-with-stops",
)
@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_a_shipped_spec_has_its_expected_results(name):
    """The gate checks the expectations by searching. They are hidden from `auto`, so that it tries every proof."""
    spec = load_spec(name)
    outcome = check(replace(spec, expect={}), AUTO)
    assert lengths(outcome) == {name: (each.verdict, each.steps) for name, each in spec.expect.items()}
    assert not outcome.reasons


def result(model, options):
    try:
        outcome = check_protocol(model, options)
    except ModelFault:
        return "model error", set()
    assert outcome.fault is not None or Verdict.INCONCLUSIVE not in {each.verdict for each in outcome.invariants}
    return (outcome.verdict, lengths(outcome)), {(each.verdict, each.method) for each in outcome.invariants}


KAFKA = {"replicas": 2, "log_size": 1, "records": 2, "epochs": 3, "crashes": 1, "losses": 1}


@pytest.mark.slow("kafka")
@pytest.mark.parametrize(
    ("name", "bounds", "count"),
    [("two-phase-commit", {"managers": 2}, 6), ("policies/truncation", KAFKA, 100)],
    ids=["two-phase-commit", "kafka"],
)
def test_mutants_have_the_results_of_the_search(name, bounds, count):
    original, kinds = load_spec(name).changed(bounds).protocol(), set()
    for mutant in random.Random(1).sample(mutants_of(original), count):
        model = mutated(original, mutant)
        found, methods = result(model, replace(AUTO, symmetry="off"))
        assert found == result(model, Options(symmetry="off"))[0], mutant
        kinds |= methods
    assert kinds >= {(Verdict.HOLDS, "proof"), (Verdict.VIOLATED, "search")}
