"""Encodes a protocol's states, steps, symmetries and lemmas in one Boolean circuit.

The lemma learner and the recovery search use this circuit both for SAT queries and for random walks. A state consists
of cells, each of which holds one small integer. A cell has one circuit input for each value but its lowest, which
says that it is at least that value (the order encoding). With `x` from 0 to 2 and `y` from 0 to 1, the inputs are:

    number             0         1       2         3         4
    meaning            unused    TRUE    x >= 1    x >= 2    y >= 1
    `cell_of_input`    -1        -1      0         0         1

A condition is a literal: the number of an input or a gate, negative for "not". A concrete state is an array with a
Boolean for each input, so an input's literal is also its index there.

A `Symbolic` state has a pair for each cell: its possible values, and for each the literal "at least this value". For
`x` that is `(0, 1, 2), (TRUE, 2, 3)`, which `rungs()` zips. `holds(condition)` encodes a condition on that state.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import cache, cached_property

import numpy as np

from tidegauge.checker.core.prove.circuit import TRUE, Literal
from tidegauge.checker.core.prove.induction import InductionCertificate
from tidegauge.checker.core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker.heuristics.learn.batch_circuit import (
    LANES,
    Array,
    BatchCircuit,
    CircuitEvaluator,
    Substitution,
    pack_states,
)
from tidegauge.checker.heuristics.learn.solver import CircuitSolver
from tidegauge.model.language import expr as ex
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Permutation, Protocol, State, Step
from tidegauge.model.language.staging.step_invariants import rebuild_node

_RANDOM_STATE_COUNT = 16 * LANES  # the circuit evaluates `LANES` states at once
#: The solver that compares conditions is replaced when it has encoded this many gates.
_MAX_EQUIVALENCE_GATES = 2_000


class StateFunction:
    """A function from states to states. `writes` has the new value of each input that it changes."""

    def __init__(self, net: BatchCircuit, now: Symbolic, after: Symbolic) -> None:
        self.writes: dict[Literal, Literal] = {}
        for cell in after.differing(now):
            # A cell is always at least its lowest value, so the first threshold has no input.
            for threshold, bit in list(now.values[cell].rungs())[1:]:
                new_bit = after.values[cell].at_least(threshold)
                if new_bit != bit:
                    self.writes[bit] = new_bit
        self.update_evaluator = CircuitEvaluator(net, list(self.writes.values()))

    def apply(self, state: Array) -> Array:
        successor = state.copy()
        successor[list(self.writes)] = self.update_evaluator.evaluate_state(state)
        return successor


class Transition(StateFunction):
    """One step of the protocol. Its `guard` is also false where the step would take a cell out of its domain.

    `preimage(literal)` is the condition on the current state that the literal is true after the step.
    """

    def __init__(self, circuit: BatchCircuit, state: Symbolic, step: Step) -> None:
        successor = state.after(step.updates)
        super().__init__(circuit, state, successor)
        assignments = ((successor.values[update.cell], state.cells[update.cell].domain) for update in step.updates)
        stays_in_domains = circuit.all_of(
            circuit.within(value, domain.low, domain.high) for value, domain in assignments
        )
        self.step = step
        self.guard = circuit.both(state.holds(step.enabled), stays_in_domains)
        self.guard_evaluator = CircuitEvaluator(circuit, [self.guard])
        self.preimage = Substitution(circuit, self.writes).apply


class Swap(StateFunction):
    """A symmetry that exchanges two interchangeable values, such as replicas A and B, in states and in expressions."""

    def __init__(self, circuit: BatchCircuit, state: Symbolic, protocol: Protocol, permutation: Permutation) -> None:
        self.permutation = permutation
        self._swapped_cells = [protocol.cells[destination] for destination in protocol.moved_cells(permutation)]
        # Exchanging A and B moves values between cells, such as `log[A]` and `log[B]`. It also changes each value that
        # names a replica, such as that of `leader`. The `scalarset` is the type whose members are exchanged.
        values = {index: state.values[cell.number] for index, cell in enumerate(self._swapped_cells)}
        for index, cell in enumerate(self._swapped_cells):
            if cell.domain.sort == permutation.scalarset:
                values[index] = circuit.renamed(
                    values[index], {code: permutation.code(cell.domain, code) for code in cell.domain.codes()}
                )
        super().__init__(circuit, state, state.with_values(values))
        self.rename: Callable[[Expr], Expr] = cache(self._rename)

    def _rename(self, expr: Expr) -> Expr:
        if expr.op is Op.READ:
            return self._swapped_cells[expr.value].read()
        # None is stored as -1, and names no replica.
        if expr.is_constant and expr.sort == self.permutation.scalarset and expr.value >= 0:
            return ex.constant(self.permutation.image[expr.value], expr.sort)
        args = tuple(map(self.rename, expr.args))
        return expr if args == expr.args else rebuild_node(expr, args)


class TransitionSystem:
    """A protocol as a circuit, with the facts that are already proved about it and a seeded random generator.

    `state` is the symbolic current state. `input_ranges` has the range of inputs of each cell that has any, and
    `random_states` is a bit table of arbitrary states, which need not be reachable.
    """

    def __init__(
        self,
        protocol: Protocol,
        certificate: InductionCertificate | None,
        circuit: BatchCircuit,
        charge_work: Callable[[int], None],
    ):
        self.protocol = protocol
        self.circuit = circuit
        # Solvers and walks report their effort to this function, which counts it against the caller's budget.
        self.charge_work = charge_work
        # A caller whose queries are large sets this, so that solvers also charge for their unit propagations.
        self.charges_propagations = False
        self.rng = np.random.default_rng(1)
        # This creates the inputs, so that the state stands for any values of the cells.
        self.state = state = arbitrary(protocol.cells, circuit)
        # Each input means `cell >= value`, as in the table at the top of this file.
        inputs = [(cell, value) for cell, (values, _) in enumerate(state.values) for value in values[1:]]
        reserved_inputs = [(-1, 0), (-1, 0)]
        self.cell_of_input, self._thresholds = np.array([*reserved_inputs, *inputs]).T
        inputs_by_cell = [literals[1:] for _, literals in state.values]
        self.input_ranges = np.array([(bits[0], bits[-1] + 1) for bits in inputs_by_cell if bits], np.int64)
        self.transitions = [Transition(circuit, state, step) for step in protocol.steps]
        self.swaps: list[Swap] = []
        self.proved_facts: Sequence[Literal] = ()
        if certificate:
            self.assume(certificate)
        random_values = [self.rng.choice(values, _RANDOM_STATE_COUNT) for values, _ in state.values]
        self.random_states = pack_states(
            [self.encode_state(random_state) for random_state in np.array(random_values).T]
        )
        # The rest serves `canonical_literal`. `expressions` leads from its results back to the conditions.
        self.expressions: dict[Literal, Expr] = {}
        self._literals_by_signature: dict[object, list[Literal]] = {}
        self._canonical = cache(self._first_equivalent)
        self.swap_literal = cache(self._swap_literal)
        self._equivalence_solver = self.new_solver()

    def assume(self, certificate: InductionCertificate) -> None:
        """Adopt the symmetries and invariants that a certificate proves. Walks need neither, so this may come later."""
        self.swaps = [
            Swap(self.circuit, self.state, self.protocol, permutation)
            for permutation in certificate.group.transpositions()
        ]
        self.proved_facts = self.circuit.conjuncts(self.state.holds(certificate.invariant))

    def new_solver(self, facts: Iterable[Literal] = ()) -> CircuitSolver:
        return CircuitSolver(self.circuit, self.charge_work, facts, self.charges_propagations)

    def encode_state(self, state: State | Array) -> Array:
        bits: Array = np.asarray(state)[self.cell_of_input] >= self._thresholds
        bits[:2] = False, True
        return bits

    def decode_state(self, bits: Array) -> State:
        # In the order encoding, the number of true inputs is the index of the cell's value.
        return tuple(values[sum(bits[literal] for literal in literals[1:])] for values, literals in self.state.values)

    def canonical_literal(self, condition: Expr) -> Literal:
        """Encode a condition, giving equivalent conditions on the same cells the same literal.

        Otherwise a lemma could have n! symmetric copies for n replicas that differ only in how they are written.
        """
        literal = self._canonical(self.state.holds(condition))
        self.expressions.setdefault(literal, condition)
        return literal

    def _swap_literal(self, literal: Literal, swap: Swap) -> Literal:
        return self.canonical_literal(swap.rename(self.expressions[literal]))

    def _first_equivalent(self, literal: Literal) -> Literal:
        """Return an earlier literal that is equivalent, or else this literal. Random states filter, and SAT decides."""
        # Only some gates read the input TRUE. Always including it keeps that accident out of the signature.
        evaluator = CircuitEvaluator(self.circuit, [literal, TRUE])
        signature = (
            frozenset(self.cell_of_input[evaluator.inputs]),
            evaluator.evaluate_table(self.random_states)[0].tobytes(),
        )
        lookalikes = self._literals_by_signature.setdefault(signature, [])
        if len(self._equivalence_solver.gates) > self.circuit.input_count + _MAX_EQUIVALENCE_GATES:
            self._equivalence_solver = self.new_solver()
        for earlier in lookalikes:
            # `where` is if-then-else, so this asks whether the two literals can differ.
            if not self._equivalence_solver.is_satisfiable(self.circuit.where(literal, -earlier, earlier)):
                return earlier
        lookalikes.append(literal)
        return literal


class Lemma:
    """A candidate invariant, which forbids a cube (a conjunction of conditions) and all its symmetric copies.

    Only guesses have a `cost`, which measures their complexity. A clause of a declared invariant or lemma has the
    `name` of that declaration.
    """

    def __init__(self, system: TransitionSystem, conditions: Iterable[Expr], cost: int = 0, name: str = "") -> None:
        self._system = system
        self.cost = cost
        self.name = name
        self.cubes = [tuple(sorted(map(system.canonical_literal, conditions)))]
        #: For each copy, the sequence of swaps that turns its states into states of the first cube.
        self.swaps_to_first_cube: dict[tuple[Literal, ...], tuple[Swap, ...]] = {self.cubes[0]: ()}
        #: For each copy, the swaps that turn it into a copy that sorts earlier. Provers use this to skip duplicates.
        self.swaps_to_earlier_cube: list[set[Swap]] = []
        # The list grows during the loop, until it is closed under all swaps.
        for cube in self.cubes:
            self.swaps_to_earlier_cube.append(set())
            for swap in system.swaps:
                swapped_cube = tuple(sorted([system.swap_literal(literal, swap) for literal in cube]))
                if swapped_cube not in self.swaps_to_first_cube:
                    self.swaps_to_first_cube[swapped_cube] = (swap, *self.swaps_to_first_cube[cube])
                    self.cubes.append(swapped_cube)
                if swapped_cube < cube:
                    self.swaps_to_earlier_cube[-1].add(swap)

    @cached_property
    def violations(self) -> list[Literal]:
        """For each forbidden cube, the literal that is true in the cube's states."""
        return [self._system.circuit.all_of(cube) for cube in self.cubes]

    def clauses(self) -> list[Expr]:
        return [ex.disjunction(ex.negate(self._system.expressions[literal]) for literal in cube) for cube in self.cubes]
