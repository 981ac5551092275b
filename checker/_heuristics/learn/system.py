"""Encodes a protocol's states, steps, symmetries and lemmas in one Boolean circuit.

The lemma learner and the recovery search use this circuit both for SAT queries and for random walks. A state consists
of cells, each of which holds one small integer. Cells are in the order encoding: a cell `x` with the values 0 to 2 has
the two circuit inputs `x >= 1` and `x >= 2`. A concrete state is an array with a Boolean for each input.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import cache, cached_property

import numpy as np

from tidegauge.checker._core.prove.circuit import TRUE, Literal
from tidegauge.checker._core.prove.induction import InductionCertificate
from tidegauge.checker._core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker._heuristics.learn.net import LANES, Array, Cone, Net, Substitution, packed
from tidegauge.checker._heuristics.learn.solver import Solver
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.step_invariants import rebuilt
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Permutation, Protocol, State, Step

_RANDOM_STATE_COUNT = 16 * LANES
#: The solver that compares conditions is replaced when it has encoded this many gates.
_MAX_EQUIVALENCE_GATES = 2_000


class Move:
    """A function from states to states. `writes` has the new value of each input that it changes."""

    def __init__(self, net: Net, now: Symbolic, after: Symbolic) -> None:
        self.writes: dict[Literal, Literal] = {}
        for cell in after.differing(now):
            # A cell is always at least its lowest value, so the first threshold has no input.
            for threshold, bit in list(now.values[cell].rungs())[1:]:
                new_bit = after.values[cell].at_least(threshold)
                if new_bit != bit:
                    self.writes[bit] = new_bit
        self.update = Cone(net, list(self.writes.values()))

    def applied(self, state: Array) -> Array:
        successor = state.copy()
        successor[list(self.writes)] = self.update.at(state)
        return successor


class Transition(Move):
    """One step of the protocol. Its `guard` is also false where the step would take a cell out of its domain.

    `preimage(literal)` is the condition on the current state that the literal is true after the step.
    """

    def __init__(self, net: Net, now: Symbolic, step: Step) -> None:
        successor = now.after(step.updates)
        super().__init__(net, now, successor)
        assignments = ((successor.values[update.cell], now.cells[update.cell].domain) for update in step.updates)
        stays_in_domains = net.all_of(net.within(value, domain.low, domain.high) for value, domain in assignments)
        self.step = step
        self.guard = net.both(now.holds(step.enabled), stays_in_domains)
        self.test = Cone(net, [self.guard])
        self.after = Substitution(net, self.writes).of


class Swap(Move):
    """A symmetry that exchanges two interchangeable values, such as replicas A and B, in states and in expressions."""

    def __init__(self, net: Net, now: Symbolic, protocol: Protocol, permutation: Permutation) -> None:
        self.permutation = permutation
        self._cells = [protocol.cells[destination] for destination in protocol.moved_cells(permutation)]
        values = {index: now.values[cell.number] for index, cell in enumerate(self._cells)}
        for index, cell in enumerate(self._cells):
            if cell.domain.sort == permutation.scalarset:
                values[index] = net.renamed(
                    values[index], {code: permutation.code(cell.domain, code) for code in cell.domain.codes()}
                )
        super().__init__(net, now, now.with_values(values))
        self.renamed: Callable[[Expr], Expr] = cache(self._renamed)

    def _renamed(self, expr: Expr) -> Expr:
        if expr.op is Op.READ:
            return self._cells[expr.value].read()
        if expr.is_constant and expr.sort == self.permutation.scalarset and expr.value >= 0:
            return ex.constant(self.permutation.image[expr.value], expr.sort)
        args = tuple(map(self.renamed, expr.args))
        return expr if args == expr.args else rebuilt(expr, args)


class System:
    """A protocol as a circuit, with the facts that are already proved about it and a seeded random generator.

    `state` is the symbolic current state. `input_ranges` has the range of inputs of each cell that has any, and
    `random_states` is a bit table of arbitrary states, which need not be reachable.
    """

    def __init__(
        self, protocol: Protocol, given: InductionCertificate | None, net: Net, charge_work: Callable[[int], None]
    ):
        self.protocol = protocol
        self.net = net
        self.charge = charge_work
        self.dice = np.random.default_rng(1)
        self.now = state = arbitrary(protocol.cells, net)
        thresholds = [
            (index, value) for index, cell_value in enumerate(state.values) for value in cell_value.values[1:]
        ]
        # The first two inputs are constants, and belong to no cell.
        self.cell_of, self._rungs = np.array([(-1, 0), (-1, 0), *thresholds]).T
        self.cells = np.array([(bits[1], bits[-1] + 1) for _, bits in state.values if bits[1:]], np.int64)
        self.transitions = [Transition(net, state, step) for step in protocol.steps]
        self.swaps: list[Swap] = []
        self.given: Sequence[Literal] = ()
        if given:
            self.assume(given)
        random_values = [self.dice.choice(cell_value.values, _RANDOM_STATE_COUNT) for cell_value in state.values]
        self.noise = packed([self.encoded(random_state) for random_state in np.array(random_values).T])
        self.expressions: dict[Literal, Expr] = {}
        self._alike: dict[object, list[Literal]] = {}
        self._canonical = cache(self._first_equivalent)
        self.swapped = cache(self._swapped)
        self._comparer = self.solver()

    def assume(self, given: InductionCertificate) -> None:
        """Adopt the symmetries and invariants that a certificate proves. Walks need neither, so this may come later."""
        self.swaps = [
            Swap(self.net, self.now, self.protocol, permutation) for permutation in given.group.transpositions()
        ]
        self.given = self.net.conjuncts(self.now.holds(given.invariant))

    def solver(self, facts: Iterable[Literal] = ()) -> Solver:
        return Solver(self.net, self.charge, facts)

    def encoded(self, state: State | Array) -> Array:
        bits: Array = np.asarray(state)[self.cell_of] >= self._rungs
        bits[:2] = False, True
        return bits

    def decoded(self, bits: Array) -> State:
        return tuple(
            cell_value.values[sum(bits[index] for index in cell_value.thresholds[1:])] for cell_value in self.now.values
        )

    def literal(self, condition: Expr) -> Literal:
        """Encode a condition, giving equivalent conditions on the same cells the same literal.

        Otherwise a lemma could have n! symmetric copies for n replicas that differ only in how they are written.
        """
        literal = self._canonical(self.now.holds(condition))
        self.expressions.setdefault(literal, condition)
        return literal

    def _swapped(self, literal: Literal, swap: Swap) -> Literal:
        return self.literal(swap.renamed(self.expressions[literal]))

    def _first_equivalent(self, literal: Literal) -> Literal:
        """Return an earlier literal that is equivalent, or else this literal. Random states filter, and SAT decides."""
        evaluator = Cone(self.net, [literal, TRUE])
        signature = frozenset(self.cell_of[evaluator.inputs]), evaluator.on(self.noise)[0].tobytes()
        lookalikes = self._alike.setdefault(signature, [])
        if len(self._comparer.gates) > self.net.inputs + _MAX_EQUIVALENCE_GATES:
            self._comparer = self.solver()
        for earlier in lookalikes:
            if not self._comparer.allows(self.net.where(literal, -earlier, earlier)):
                return earlier
        lookalikes.append(literal)
        return literal


class Lemma:
    """A candidate invariant, which forbids a cube (a conjunction of conditions) and all its symmetric copies.

    Only guesses have a `cost`, which measures their complexity. A clause of a declared invariant or lemma has the
    `name` of that declaration.
    """

    def __init__(self, system: System, conditions: Iterable[Expr], cost: int = 0, name: str = "") -> None:
        self._system = system
        self.cost = cost
        self.name = name
        self.images = [tuple(sorted(map(system.literal, conditions)))]
        #: For each copy, the sequence of swaps that turns its states into states of the first cube.
        self.ways_back: dict[tuple[Literal, ...], tuple[Swap, ...]] = {self.images[0]: ()}
        #: For each copy, the swaps that turn it into a copy that sorts earlier. Provers use this to skip duplicates.
        self.lowering: list[set[Swap]] = []
        # The list grows during the loop, until it is closed under all swaps.
        for cube in self.images:
            self.lowering.append(set())
            for swap in system.swaps:
                swapped_cube = tuple(sorted([system.swapped(literal, swap) for literal in cube]))
                if swapped_cube not in self.ways_back:
                    self.ways_back[swapped_cube] = (swap, *self.ways_back[cube])
                    self.images.append(swapped_cube)
                if swapped_cube < cube:
                    self.lowering[-1].add(swap)

    @cached_property
    def bad(self) -> list[Literal]:
        """For each forbidden cube, the literal that is true in the cube's states."""
        return [self._system.net.all_of(cube) for cube in self.images]

    def clauses(self) -> list[Expr]:
        return [
            ex.disjunction(ex.negate(self._system.expressions[literal]) for literal in cube) for cube in self.images
        ]
