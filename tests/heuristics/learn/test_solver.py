"""The learner's SAT solver charges its own work, so that a budget bounds the time."""

from itertools import combinations

from tidegauge.checker.heuristics.learn.batch_circuit import BatchCircuit
from tidegauge.checker.heuristics.learn.solver import CircuitSolver
from tidegauge.checker.options import Options


def list_charges(hole_count, charges_propagations=True):
    """Return the charges for showing that one more pigeon does not fit, and then for showing that again."""
    circuit = BatchCircuit(Options().kept())
    pigeons = [[circuit.variable() for _ in range(hole_count)] for _ in range(hole_count + 1)]
    clashes = [circuit.both(*pair) for hole in zip(*pigeons, strict=True) for pair in combinations(hole, 2)]
    # Each of these gates has to be propagated whenever its inputs are assigned.
    bystanders = [circuit.iff(*pair) for pair in combinations((seat for seats in pigeons for seat in seats), 2)]
    charges = []
    solver = CircuitSolver(circuit, charges.append, [-clash for clash in clashes], charges_propagations)
    for gate in bystanders:
        solver.encode(gate)
    for _ in range(2):
        assert not solver.is_satisfiable(circuit.all_of(map(circuit.any_of, pigeons)))
    return charges


def test_a_query_costs_more_if_it_is_hard_and_the_same_each_time():
    assert sum(list_charges(2)) == 2
    charges = list_charges(6)
    assert sum(charges) > sum(list_charges(6, charges_propagations=False)) == 2
    assert list_charges(6) == charges
