"""The clauses of a template, against plain enumeration."""

import random
from itertools import combinations
from types import SimpleNamespace

import numpy as np
import pytest

from tidegauge.checker.core.prove.guesses import Atom, LemmaTemplate
from tidegauge.checker.heuristics.learn import guesses
from tidegauge.checker.heuristics.learn.batch_circuit import pack_states, true_lanes

ATOMS = range(5)
TEMPLATE = LemmaTemplate({}, "", [Atom(str(atom), "", is_new=True) for atom in ATOMS], [0], [(None, ATOMS)])


def holds(clause, state):
    return any(state[1 + atom] == value for atom, value in clause)


def list_shortest_clauses(bad_state, good_states):
    """Return the minimal clauses that exclude one state and admit the others. Only a context may be a third literal."""
    literals = [(atom, not bad_state[1 + atom]) for atom in ATOMS]
    clauses = [frozenset(clause) for size in (1, 2, 3) for clause in combinations(literals, size)]
    true_clauses = [clause for clause in clauses if all(holds(clause, state) for state in good_states)]
    minimal_clauses = (clause for clause in true_clauses if not any(other < clause for other in true_clauses))
    return {clause for clause in minimal_clauses if len(clause) < 3 or (0, False) in clause}


@pytest.mark.parametrize("may_weaken", [False, True])
def test_a_failed_guess_gives_way_to_its_weaker_forms(may_weaken, monkeypatch):
    # A state is just the premise and the values of the atoms.
    identity = SimpleNamespace(evaluate_table=np.asarray, evaluate_state=np.asarray)
    monkeypatch.setattr(guesses, "CircuitEvaluator", lambda *_: identity)
    system = SimpleNamespace(circuit=None, state=SimpleNamespace(holds=id))
    draw = random.Random(0)
    for _ in range(100):
        bad_state, successor, *samples = states = [[True, *(draw.random() < 0.5 for _ in ATOMS)] for _ in range(7)]
        group = guesses.TemplateGuesses(system, TEMPLATE, pack_states(samples))
        group.give_up_on(successor, may_weaken)
        offered = group.violated_in(bad_state)
        expected = list_shortest_clauses(bad_state, [*samples, successor] if may_weaken else samples)
        assert {frozenset(guess.clause) for guess in offered} == {part for part in expected if holds(part, successor)}
        for guess in offered:
            (row,) = group.find_violations([guess], pack_states(states))
            assert [lane in true_lanes(row) for lane in range(7)] == [not holds(guess.clause, one) for one in states]
