"""An incremental SAT solver over the lemma learner's circuit, tuned for very many easy queries.

The learner asks it whether a step can break a lemma. It gives unsat cores, which show the lemmas that a proof used, and
models that resemble a chosen state. It calls MiniSat's C bindings directly, without PySAT's Python wrapper.
The two zeros passed to `solve_lim` turn off its handling of interrupts, and it answers None if its budget runs out.

A literal of the circuit is a gate's number, negative for its negation. `circuit.gates[number]` is a tuple of the gate's
kind and its arguments: the operands of an AND, the condition and two branches of an IF, or what an input implies.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import Final

import numpy as np
import pysolvers
from pysat.solvers import MinisatGH

from tidegauge.checker.core.prove.circuit import FALSE, IF, TRUE, Literal
from tidegauge.checker.heuristics.learn.batch_circuit import Array, BatchCircuit, CircuitEvaluator, GaveUp

#: A query runs in slices, so that it can be interrupted.
_MAX_SLICES: Final = 200
_CONFLICTS_PER_SLICE: Final = 2_000
#: The first slice counts as one unit of work.
_WORK_PER_EXTRA_SLICE: Final = 100
#: With `charges_propagations`, so many of them cost one more unit. They take most of the time of a query about many
#: guesses, and their number is the same on every computer.
_PROPAGATIONS_PER_WORK_UNIT: Final = 50_000
_add_clause: Final = pysolvers.minisatgh_add_cl


class CircuitSolver:
    """Encodes each gate as clauses when a query first uses it. `gates` has the circuit's gate for each SAT variable."""

    def __init__(
        self,
        circuit: BatchCircuit,
        charge_work: Callable[[int], None],
        facts: Iterable[Literal] = (),
        charges_propagations: bool = False,
    ) -> None:
        self._circuit = circuit
        self._charge_work = charge_work
        self._charges_propagations = charges_propagations
        self._propagations = 0
        self._wrapper = MinisatGH()
        self._sat = self._wrapper.minisat
        # Inputs have the same numbers in the solver as in the circuit. Other gates are numbered as they are encoded.
        self.gates = list(range(circuit.input_count))
        self._sat_literals = {literal: literal for literal in range(1 - circuit.input_count, circuit.input_count)}
        self._gate_evaluator: CircuitEvaluator | None = None
        # Numbers are in the order encoding, so an input such as `x >= 2` implies another, `x >= 1`. Inputs 0 and 1 are
        # reserved.
        for literal in self.gates[2:]:
            _add_clause(self._sat, (-literal, circuit.gates[literal][1]))
        self.add_facts((TRUE, *facts))

    def encode(self, literal: Literal) -> int:
        """Return the SAT literal for a literal of the circuit, adding the Tseitin clauses of any new IF or AND
        gates.
        """
        sat_literals = self._sat_literals
        sat = self._sat
        if literal not in sat_literals:
            number = abs(literal)
            gate = self._circuit.gates[number]
            args = [sat_literals.get(arg) or self.encode(arg) for arg in gate[1:]]
            output = len(self.gates)
            sat_literals[number] = output
            sat_literals[-number] = -output
            self.gates.append(number)
            if gate[0] == IF:
                for other_branch, value in (-args[0], args[1]), (args[0], args[2]):
                    _add_clause(sat, (other_branch, -value, output))
                    _add_clause(sat, (other_branch, value, -output))
            else:
                for arg in args:
                    _add_clause(sat, (-output, arg))
                _add_clause(sat, [output, *[-arg for arg in args]])
        return sat_literals[literal]

    def add_facts(self, facts: Iterable[Literal]) -> None:
        for fact in facts:
            _add_clause(self._sat, [self.encode(fact)])

    def add_guarded(self, cubes: Iterable[Sequence[Literal]]) -> int:
        """Return a new activation literal. In a query that assumes it, none of the conjunctions in `cubes` may be
        true.
        """
        activation = len(self.gates)
        # The variable has no gate. It is listed as FALSE, so that `prefer_state` too prefers it switched off.
        self.gates.append(FALSE)
        pysolvers.minisatgh_setphases(self._sat, [-activation])
        for cube in cubes:
            _add_clause(self._sat, [-activation, *[-self.encode(literal) for literal in cube]])
        return activation

    def deactivate(self, activation: int) -> None:
        _add_clause(self._sat, [-activation])

    def is_satisfiable(self, query: Literal, activations: Iterable[int] = ()) -> bool:
        """Return whether the query can be true under the activation literals. Raise `GaveUp` if that is too hard."""
        assumptions = [self.encode(query), *activations]
        for slice_number in range(_MAX_SLICES):
            self._charge_work(_WORK_PER_EXTRA_SLICE if slice_number else 1)
            pysolvers.minisatgh_cbudget(self._sat, _CONFLICTS_PER_SLICE)
            answer = pysolvers.minisatgh_solve_lim(self._sat, assumptions, 0, 0)
            if self._charges_propagations:
                propagations = pysolvers.minisatgh_acc_stats(self._sat)["propagations"]
                self._charge_work((propagations - self._propagations) // _PROPAGATIONS_PER_WORK_UNIT)
                self._propagations = propagations
            if answer is not None:
                return bool(answer)
        raise GaveUp

    def unsat_core(self) -> set[int]:
        return set(pysolvers.minisatgh_core(self._sat) or ())

    def model(self) -> Array:
        """Return the state that satisfied the last query, as a Boolean for each input of the circuit."""
        # MiniSat numbers its variables from 1, so a value is added for the unused input 0.
        return np.array([0, *pysolvers.minisatgh_model(self._sat)[: self._circuit.input_count - 1]]) > 0

    def prefer_state(self, state: Array) -> None:
        """Set each variable's preferred phase to its value in the state, so that the next model resembles the state."""
        if self._gate_evaluator is None or len(self._gate_evaluator.roots) != len(self.gates) - 1:
            self._gate_evaluator = CircuitEvaluator(self._circuit, self.gates[1:])
        variables = np.arange(1, len(self.gates))
        pysolvers.minisatgh_setphases(
            self._sat, np.where(self._gate_evaluator.evaluate_state(state), variables, -variables).tolist()
        )
