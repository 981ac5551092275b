"""Every gate of the circuit and every operation of z3's encoding, on every input, against Python."""

import itertools
import operator
from functools import reduce
from unittest import mock

import pytest
from tiny_protocols import tiny

from tidegauge.checker.core.prove import smt
from tidegauge.checker.core.prove.answers import Proved, Refuted
from tidegauge.checker.core.prove.circuit import AND, FALSE, IF, TRUE, constant
from tidegauge.checker.core.prove.sat import BUDGET, Hypothesis, SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.core.prove.type_correct import TypeCorrect
from tidegauge.model.language import evaluate
from tidegauge.model.language import expr as ex

GATES = {
    "both": (2, operator.and_),
    "implies": (2, operator.le),
    "iff": (2, operator.eq),
    "where": (3, lambda condition, then, otherwise: then if condition else otherwise),
    "all_of": (3, lambda *parts: all(parts)),
    "any_of": (3, lambda *parts: any(parts)),
}


def truth(circuit, literal, inputs):
    if literal < 0:
        return not truth(circuit, -literal, inputs)
    if literal in inputs:
        return inputs[literal]
    kind, *arguments = circuit.gates[literal]
    values = [truth(circuit, each, inputs) for each in arguments]
    return {AND: all, IF: lambda each: each[1] if each[0] else each[2]}[kind](values)


@pytest.mark.parametrize("name", GATES)
def test_gate(name):
    now, (arity, plain) = arbitrary(tiny("var a b c: Bool()").cells), GATES[name]
    circuit, free = now.circuit, [each.at_least(1) for each in now.values]
    make = getattr(circuit, name)
    choices = itertools.product([TRUE, FALSE, *free, *(-each for each in free)], repeat=arity)
    gates = {parts: make(parts) if name.endswith("_of") else make(*parts) for parts in choices}
    with SatSolver(now) as solver:
        for bits in itertools.product((False, True), repeat=3):
            inputs = dict(zip(free, bits, strict=True))
            pinned = [each if bit else -each for each, bit in inputs.items()]
            for parts, gate in gates.items():
                expected = plain(*(truth(circuit, each, inputs) for each in parts))
                assert truth(circuit, gate, inputs) == expected
                assert all(truth(circuit, each, inputs) for each in circuit.conjuncts(gate)) == expected
            for gate in {abs(each) for each in gates.values()}:
                true = gate if truth(circuit, gate, inputs) else -gate
                assert (solver.prove(true, pinned), solver.prove(-true, pinned)) == (Proved(), Refuted(bits))
                quick = Hypothesis(circuit, pinned)
                assert [quick.confirms(TRUE, [each], BUDGET) for each in (true, -true)] == [True, False]


NUMBERS = tiny("var x: Range(-2, 1)\nvar y: Range(-1, 2)\nvar p q: Bool()")
STATES = list(itertools.product(*(cell.domain.codes() for cell in NUMBERS.cells)))
X, Y, P, Q = (cell.read() for cell in NUMBERS.cells)
EXPRESSIONS = [
    *(make(*pair) for make in (ex.add, ex.subtract, ex.multiply, ex.less, ex.equal) for pair in ((X, Y), (Y, X))),
    *(make(*pair) for make in (ex.add, ex.less, ex.equal) for pair in ((X, ex.constant(-1)), (ex.constant(1), Y))),
    ex.multiply(ex.multiply(X, Y), ex.multiply(X, X)),
    *(make(*pair) for make in (ex.minimum_of, ex.maximum_of) for pair in ((X, Y), (Y, X), (X, ex.constant(0)))),
    ex.maximum_of(ex.maximum_of(X, ex.subtract(X, Y)), Y),
    *(reduce(ex.add, [X, Y, ex.multiply(X, Y)] * times) for times in (1, 4)),
    ex.choose(ex.less(X, Y), X, ex.constant(0)),
    ex.choose(P, X, Y),
    ex.choose(P, Q, ex.less(X, Y)),
    ex.equal(P, Q),
    ex.negate(P),
    ex.conjunction((P, Q, ex.less(X, Y))),
    ex.disjunction((P, Q, ex.less(X, Y))),
]


def test_the_circuit_admits_every_state_and_computes_what_the_evaluator_does():
    now = arbitrary(NUMBERS.cells)
    values, equal = [now.value(each) for each in EXPRESSIONS], now.circuit.equal
    with SatSolver(now) as solver:
        for state in STATES:
            pinned = [equal(value, constant(code)) for value, code in zip(now.values, state, strict=True)]
            right = [equal(value, constant(evaluate(e, state))) for value, e in zip(values, EXPRESSIONS, strict=True)]
            assert solver.prove(now.circuit.all_of(right), pinned) == Proved()
            assert solver.prove(FALSE, pinned) == Refuted(state)


@pytest.mark.parametrize("combine", [ex.add, ex.minimum_of, ex.maximum_of])
def test_the_order_of_replicas_does_not_change_the_gates_of_a_count_or_an_extreme(combine):
    now = arbitrary(tiny("var a b c: Range(0, 3)").cells)
    orders = itertools.permutations(cell.read() for cell in now.cells)
    assert len({now.value(reduce(combine, each)) for each in orders}) == 1


def test_a_sum_that_fits_only_as_written_is_encoded():
    now = arbitrary(tiny("var a: Range(0, 39)\nvar b c: Range(0, 4)").cells)
    with mock.patch("tidegauge.checker.core.prove.circuit.MOST_PAIRS", 250):
        assert now.value(reduce(ex.add, [cell.read() for cell in now.cells])).values == tuple(range(48))


def test_a_renamed_number_has_the_renamed_value():
    now = arbitrary(NUMBERS.cells)
    circuit, x = now.circuit, now.values[0]
    for codes in itertools.permutations(x.values):
        image = dict(zip(x.values, codes, strict=True))
        renamed = circuit.renamed(x, image)
        with SatSolver(now) as solver:
            for old, new in image.items():
                for claim in (circuit.equal(renamed, constant(new)), circuit.within(renamed, new, new)):
                    assert solver.prove(circuit.iff(claim, circuit.within(x, old, old))) == Proved()


def test_z3_admits_every_state_and_computes_what_the_evaluator_does():
    states = TypeCorrect(NUMBERS, 10**6, EXPRESSIONS)
    terms, solver, right = states.terms, states.solver(10**8), []
    for state in STATES:
        pinned = terms.all_of(map(terms.same, states.state.cells, terms.concrete(state).cells))
        values = (terms.same(states.state.value(e), terms.constant(evaluate(e, state), e.sort)) for e in EXPRESSIONS)
        right.append(terms.all_of((pinned, *values)))
        if state in (STATES[0], STATES[-1]):
            assert solver.prove(terms.negated(pinned)) == Refuted(state)
    assert solver.prove(terms.any_of(right)) == Proved()


def test_z3_forgets_each_question():
    states = TypeCorrect(NUMBERS, 10**6)
    solver, p = states.solver(10**6), states.state.value(P)
    for claim in (states.terms.true, p, states.terms.negated(p), p):
        assert isinstance(solver.prove(claim), Proved if claim is states.terms.true else Refuted)


def test_z3_proves_nothing_once_its_budget_is_spent():
    states = TypeCorrect(NUMBERS, 10**6)
    solver = states.solver(1)
    for _ in range(2):
        assert isinstance(solver.prove(states.state.value(ex.less(ex.multiply(X, Y), Y))), smt.Unknown)
