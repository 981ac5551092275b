"""The parts of the prover work on their own, as worker processes and the cache need."""

import pickle

import pytest
from tiny_protocols import tiny

from tidegauge.checker.core.prove import inductive_step
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.prove.induction import prove_inductive, with_consequences
from tidegauge.checker.core.prove.inductive_step import DOMAINS, Problem, StepPool
from tidegauge.checker.core.prove.prover import symmetry_by_sat
from tidegauge.checker.core.prove.reductions.obligations import Prover
from tidegauge.checker.core.prove.sat_equivariance import SatEquivariance
from tidegauge.model.language.expr import TRUE

MODEL = """
    var x y: Bool()
    var n: Range(0, 1)
    action copy: s.y, s.n == 0 -> s.x = True
    action count: ~s.x, ~s.y -> s.n = s.n + 1
    invariant p: ~s.x
    invariant q: ~s.y
    invariant either: ~s.x | ~s.y
"""


@pytest.mark.parametrize("workers", [1, 2])
def test_a_step_pool_needs_only_a_problem(workers, monkeypatch):
    monkeypatch.setattr(inductive_step, "WORTH_SHARING", 0)
    model = tiny(MODEL)
    with StepPool(Problem.of(model.cells, model.steps, TRUE, model.invariants, 1000), workers) as pool:
        assert pool.check([0, 1], (0,)) == {0: (0, 1, 0)}
        assert pool.check([0, 1], (0, 1)) == {}
        assert pool.check(steps=[1], kept=(0, 1)) == {DOMAINS: (0, 0, 1)}


def test_a_pickled_certificate_has_no_circuit_and_gives_consequences():
    model = tiny(MODEL)
    certificate = prove_inductive(model, model.invariants[:2])
    stored = pickle.dumps(certificate)
    assert b"Circuit" not in stored
    for each in (certificate, pickle.loads(stored)):
        assert with_consequences(model, each, model.invariants[2:]).names == ("P", "Q", "Either")


def test_the_other_provers_make_their_own_circuits():
    model = tiny("var up: Set(Node)\naction a(n: Node): s.up.add(n)\ninvariant p: s.up.size < 4")
    group = symmetry_by_sat(model, 1000).group
    assert group.order == 6
    assert SatEquivariance(model, 1000).attempt(group.transpositions()[0]).finding.name == "PROVED"
    assert [len(Prover(model, each, 1000).representatives) for each in (Group(), group)] == [3, 1]
