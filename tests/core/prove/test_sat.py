"""The SAT lowering and the solver, compared with the evaluator."""

import itertools
import operator

import pytest
from conformance import walk
from hypothesis import given, settings
from hypothesis import strategies as st
from strategies import protocol_of, protocols, states

from tidegauge.checker.core.prove.answers import Proved, Refuted, Unknown
from tidegauge.checker.core.prove.circuit import FALSE, TooWide
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.spec.load import load_spec
from tidegauge.model.language import Range, evaluate
from tidegauge.model.language import expr as ex


def assert_agrees(now, state, pairs):
    """With the inputs pinned to `state`, the clauses are satisfiable and force each number to its expected value."""
    circuit = now.circuit
    with SatSolver(now) as solver:
        solver.assume(*(circuit.within(number, code, code) for number, code in zip(now.values, state, strict=True)))
        assert solver.prove(circuit.all_of(circuit.within(number, code, code) for number, code in pairs)) == Proved()
        assert solver.prove(FALSE) == Refuted(state)


@pytest.mark.slow
@settings(max_examples=60)
@given(protocols(largest=12), st.data())
def test_random_expressions_agree_with_the_evaluator_after_any_updates(protocol, data):
    start = state = data.draw(states(protocol))
    now = then = arbitrary(protocol.cells)
    pairs = []
    for step in protocol.steps[:3]:
        pairs += [(then.value(node), evaluate(node, state)) for node in ex.walk(protocol.expressions())]
        changed = {update.cell: evaluate(update.value, state) for update in step.updates}
        then, state = then.after(step.updates), tuple(changed.get(cell, old) for cell, old in enumerate(state))
    assert_agrees(now, start, [*pairs, *zip(then.values, state, strict=True)])


@pytest.mark.parametrize(
    ("staged", "plain"),
    [
        (ex.add, operator.add),
        (ex.subtract, operator.sub),
        (ex.multiply, operator.mul),
        (ex.less, operator.lt),
        (ex.equal, operator.eq),
        (ex.minimum_of, min),
        (ex.maximum_of, max),
    ],
)
@pytest.mark.parametrize("factor", [1, -2, 3])
def test_arithmetic_on_every_pair_of_values(staged, plain, factor):
    x, y = cells = protocol_of({"x": Range(-2, 2), "y": Range(-3, 4)}).cells
    now = arbitrary(cells)
    result = now.value(staged(ex.multiply(x.read(), ex.constant(factor)), y.read()))
    for a, b in itertools.product(x.domain.codes(), y.domain.codes()):
        assert_agrees(now, (a, b), [(result, plain(a * factor, b))])


@pytest.mark.parametrize("name", ["kraft/kip-966", "published/kip-320"])
def test_kafka_agrees_with_the_evaluator_along_a_walk(name):
    protocol = load_spec(name).full_protocol()
    now = arbitrary(protocol.cells)
    for state in walk(protocol, name, 40)[::8]:
        memo = {}
        assert_agrees(now, state, [(now.value(each), evaluate(each, state, memo)) for each in protocol.expressions()])


def test_a_claim_proved_under_assumptions_is_not_proved_without_them():
    now = arbitrary(protocol_of({"x": Range(0, 3)}).cells)
    (x,) = now.values
    with SatSolver(now) as solver:
        assert solver.prove(x.at_least(1), [x.at_least(3)]) == Proved()
        assert solver.prove(x.at_least(1)) == Refuted((0,))


@pytest.mark.parametrize(("budget", "answer"), [(3, Unknown), (100_000, Proved)])
def test_the_pigeonhole_principle_needs_a_budget(budget, answer):
    now = arbitrary(protocol_of({f"pigeon{n}": Range(1, 6) for n in range(7)}).cells)
    shared = now.circuit.any_of(itertools.starmap(now.circuit.equal, itertools.combinations(now.values, 2)))
    with SatSolver(now, budget) as solver:
        assert isinstance(solver.prove(shared), answer)


def test_a_huge_range_is_refused_by_name():
    with pytest.raises(TooWide, match="clock"):
        arbitrary(protocol_of({"clock": Range(0, 10**9)}).cells)
