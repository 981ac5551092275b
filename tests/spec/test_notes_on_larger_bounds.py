"""What the notes of shipped specs say of larger bounds is true. `benchmarks/stretch.py` finds what they should say."""

import re
from dataclasses import replace
from pathlib import Path

import pytest
from shipped import KAFKA_SPECS
from unjudged import check

from tidegauge.checker.commands.suite.stretch import list_raised_bounds
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.load import spec_for_trace
from tidegauge.checker.spec.wording import in_words

pytestmark = pytest.mark.usefixtures("elsewhere")

SPECS = {spec.name: spec for spec in KAFKA_SPECS}


def clauses(spec):
    """Of the sentence in the notes: `One bound further, X is violated in 9 steps with 4 epochs; Y is ….`"""
    sentence = " ".join(spec.notes.split()).partition("One bound further, ")[2].partition(". ")[0]
    return sentence.removesuffix(".").split("; ") if sentence else []


def claim(spec, clause):
    invariant, steps, bounds = re.fullmatch(r"(\w+) is violated in (\d+) steps with (.+)", clause).groups()
    return invariant, int(steps), {in_words(changes): changes for _, changes in list_raised_bounds(spec)}[bounds]


CLAUSES = [(name, clause) for name, spec in SPECS.items() for clause in clauses(spec)]


def test_each_claim_is_about_an_invariant_that_holds_at_the_bounds_of_the_spec():
    claims = [(name, *claim(SPECS[name], clause)) for name, clause in CLAUSES]
    assert ("lifecycle/trimmed-epoch", "NoAcknowledgedLoss", 18, {"epochs": 4}) in claims
    assert {SPECS[name].expect[invariant].verdict.value for name, invariant, *_ in claims} == {"holds"}


@pytest.mark.slow
@pytest.mark.parametrize(("name", "clause"), CLAUSES)
def test_the_violation_has_the_stated_length(name, clause):
    spec = replace(load_spec(name), reachable=())
    invariant, steps, changes = claim(spec, clause)
    (found,) = check(spec.changed(changes, invariants=[invariant]), Options(fail_fast=True)).invariants
    assert found.steps == steps


@pytest.mark.parametrize(
    ("bounds", "features", "is_kept"),
    [({"epochs": 2}, {}, True), ({"epochs": 3}, {}, False), ({}, {"acks": "1"}, False)],
)
def test_a_claim_stays_only_with_the_spec_as_written_and_its_traces(bounds, features, is_kept):
    spec = load_spec("brokers/kafka-6857-broken").changed(bounds, features)
    traced = spec_for_trace({"spec": spec.name, "bounds": spec.all_bounds(), **spec.model_document()})
    assert [bool(clauses(each)) for each in (spec, traced)] == [is_kept, is_kept]
    assert SPECS[spec.name].notes.splitlines()[0] in spec.notes


def test_a_claim_is_neither_inherited_nor_kept_at_the_bounds_of_a_proof():
    assert not clauses(SPECS["lifecycle/trimmed-epoch-loss"])
    fixed = SPECS["releases/kafka-4.4-fixed"]
    Path("own.toml").write_text(f'extends = "{fixed.name}"\nnotes = """{fixed.notes}"""\ncertify.bounds.epochs = 8\n')
    own = load_spec("own.toml")
    assert (clauses(own), clauses(own.at_proof_bounds())) == (clauses(fixed), [])
