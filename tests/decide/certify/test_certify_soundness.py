"""Induction never proves what a search violates: on the shipped specs and on mutants of the Kafka model."""

import random
from dataclasses import replace

import pytest
from mutant_models import mutated
from schedule import ran
from shipped import ALL_SPECS, choose_covering_specs
from unjudged import check_protocol

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.core.prove.rounds import certificates
from tidegauge.checker.core.result.mutants import mutants_of
from tidegauge.checker.decide.proofs.certify import certify
from tidegauge.checker.decide.proofs.claims import for_proof
from tidegauge.checker.heuristics.learn.learner import Learner
from tidegauge.checker.heuristics.learn.lemmas import pack_lemmas
from tidegauge.checker.methods import learning
from tidegauge.checker.methods.induction import prove_with_certificate
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec.load import load_spec
from tidegauge.model.errors import ModelFault
from tidegauge.model.language import expr as ex


def violated(spec):
    """The gate checks these expectations by searching."""
    return {name for name, expected in spec.expect.items() if expected.steps is not None}


@pytest.mark.slow
@pytest.mark.parametrize("name", [s.name for s in ALL_SPECS if violated(s)])
def test_no_expected_violation_is_proved(name):
    spec = load_spec(name)
    found = certify(spec, diagnose=False)
    assert found.stopped is None
    assert violated(spec) <= {each.name for each in found.unproved}


@pytest.mark.slow
@pytest.mark.parametrize("count", [8, 100])
def test_no_invariant_or_lemma_that_a_mutant_violates_is_proved(count):
    spec = load_spec("kraft/kip-966").changed({"records": 2, "epochs": 3, "crashes": 1})
    original = spec.protocol().selecting(spec.invariants, [])
    refuted = survived = 0
    for mutant in random.Random(1).sample(mutants_of(original), count):
        model = mutated(original, mutant)
        *_, certificate = certificates(model, model.invariants, DEFAULTS, DEFAULTS.clock(SILENT))
        everything = replace(model, invariants=(*model.invariants, *model.lemmas))
        try:
            outcome = check_protocol(everything, Options(max_states=500_000, symmetry="off"))
        except ModelFault:
            assert not certificate.in_domains, mutant
            continue
        false = {each.name for each in outcome.invariants if each.trace}
        assert false.isdisjoint(certificate.names), mutant
        assert outcome.fault is None or not certificate.in_domains, mutant
        refuted += bool(false)
        survived += set(model.invariant_names) <= set(certificate.names)
    assert min(refuted, survived) >= count // 8, "too few mutants of one kind to show anything"


@pytest.mark.slow
@pytest.mark.parametrize("name", choose_covering_specs(filter(violated, ALL_SPECS)))
def test_no_expected_violation_is_proved_by_planted_lemmas(name, monkeypatch):
    """The learner and the store both offer the goals themselves, and that nothing ever happens. No search runs."""
    spec = load_spec(name).window()
    spec = replace(spec, invariants=tuple(each for each, expected in spec.expect.items() if expected.steps))
    inquiry = for_proof(spec, Options(), Options().clock(SILENT))
    whole = inquiry.full_protocol = replace(inquiry.full_protocol, lemma_sources=())
    goals, cells = inquiry.protocol.invariants, [each.read() for each in whole.cells]
    at_rest = ex.disjunction(
        ex.conjunction(ex.equal(cell, ex.constant(value, cell.sort)) for cell, value in zip(cells, state, strict=True))
        for state in whole.initial
    )
    planted, asked = pack_lemmas(whole, [[at_rest], *([each.expr] for each in goals)]), []
    monkeypatch.setattr(Learner, "advance", lambda *_: asked.append("learner") or planted)
    monkeypatch.setattr(learning, "recall", lambda *_: planted.stored)
    ran(inquiry, prove_with_certificate, learning.reuse_cached_lemmas, (learning.learn_lemmas, 1))
    assert (inquiry.unproved_invariants, bool(asked)) == (goals, bool(goals))
