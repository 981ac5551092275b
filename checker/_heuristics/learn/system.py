"""A protocol as a net: its states, steps and symmetries, and lemmas about it."""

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
        after = state.copy()
        after[list(self.writes)] = self.update.at(state)
        return after


class Transition(Move):
    """A step. Its `guard` is false where it would leave a domain."""

    def __init__(self, net: Net, now: Symbolic, step: Step) -> None:
        after = now.after(step.updates)
        super().__init__(net, now, after)
        domains = ((after.values[each.cell], now.cells[each.cell].domain) for each in step.updates)
        fits = net.all_of(net.within(value, domain.low, domain.high) for value, domain in domains)
        self.step = step
        self.guard = net.both(now.holds(step.enabled), fits)
        self.test = Cone(net, [self.guard])
        self.after = Substitution(net, self.writes).of


class Swap(Move):
    """Two members of a scalarset change names."""

    def __init__(self, net: Net, now: Symbolic, protocol: Protocol, permutation: Permutation) -> None:
        self.permutation = permutation
        self._cells = [protocol.cells[to] for to in protocol.moved_cells(permutation)]
        values = {at: now.values[cell.number] for at, cell in enumerate(self._cells)}
        for at, cell in enumerate(self._cells):
            if cell.domain.sort == permutation.scalarset:
                values[at] = net.renamed(values[at], {v: permutation.code(cell.domain, v) for v in cell.domain.codes()})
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
    """`given` is what is already proved. `cells` has the range of inputs of each cell, and `noise` arbitrary states."""

    def __init__(self, protocol: Protocol, given: InductionCertificate | None, net: Net, charge: Callable[[int], None]):
        self.protocol = protocol
        self.net = net
        self.charge = charge
        self.dice = np.random.default_rng(1)
        self.now = now = arbitrary(protocol.cells, net)
        rungs = [(at, value) for at, each in enumerate(now.values) for value in each.values[1:]]
        self.cell_of, self._rungs = np.array([(-1, 0), (-1, 0), *rungs]).T
        self.cells = np.array([(bits[1], bits[-1] + 1) for _, bits in now.values if bits[1:]], np.int64)
        self.transitions = [Transition(net, now, step) for step in protocol.steps]
        self.swaps: list[Swap] = []
        self.given: Sequence[Literal] = ()
        if given:
            self.assume(given)
        codes = [self.dice.choice(each.values, _RANDOM_STATE_COUNT) for each in now.values]
        self.noise = packed([self.encoded(each) for each in np.array(codes).T])
        self.expressions: dict[Literal, Expr] = {}
        self._alike: dict[object, list[Literal]] = {}
        self._canonical = cache(self._first_equivalent)
        self.swapped = cache(self._swapped)
        self._comparer = self.solver()

    def assume(self, given: InductionCertificate) -> None:
        """Walks need no certificate, so it may come later."""
        self.swaps = [Swap(self.net, self.now, self.protocol, each) for each in given.group.transpositions()]
        self.given = self.net.conjuncts(self.now.holds(given.invariant))

    def solver(self, facts: Iterable[Literal] = ()) -> Solver:
        return Solver(self.net, self.charge, facts)

    def encoded(self, state: State | Array) -> Array:
        bits: Array = np.asarray(state)[self.cell_of] >= self._rungs
        bits[:2] = False, True
        return bits

    def decoded(self, bits: Array) -> State:
        return tuple(each.values[sum(bits[at] for at in each.thresholds[1:])] for each in self.now.values)

    def literal(self, condition: Expr) -> Literal:
        """The same one for equivalent conditions on the same cells, or a cube could have n! images for n replicas."""
        literal = self._canonical(self.now.holds(condition))
        self.expressions.setdefault(literal, condition)
        return literal

    def _swapped(self, literal: Literal, swap: Swap) -> Literal:
        return self.literal(swap.renamed(self.expressions[literal]))

    def _first_equivalent(self, literal: Literal) -> Literal:
        cone = Cone(self.net, [literal, TRUE])
        signature = frozenset(self.cell_of[cone.inputs]), cone.on(self.noise)[0].tobytes()
        alike = self._alike.setdefault(signature, [])
        if len(self._comparer.gates) > self.net.inputs + _MAX_EQUIVALENCE_GATES:
            self._comparer = self.solver()
        for other in alike:
            if not self._comparer.allows(self.net.where(literal, -other, other)):
                return other
        alike.append(literal)
        return literal


class Lemma:
    """Forbids a cube and its images. Only guesses have a `cost`. A part of a written claim has that claim's `name`."""

    def __init__(self, system: System, cube: Iterable[Expr], cost: int = 0, name: str = "") -> None:
        self._system = system
        self.cost = cost
        self.name = name
        self.images = [tuple(sorted(map(system.literal, cube)))]
        #: For each image, the swaps that turn its states into states of the cube.
        self.ways_back: dict[tuple[Literal, ...], tuple[Swap, ...]] = {self.images[0]: ()}
        #: For each image, the swaps that turn it into a lower one.
        self.lowering: list[set[Swap]] = []
        for image in self.images:
            self.lowering.append(set())
            for swap in system.swaps:
                moved = tuple(sorted([system.swapped(each, swap) for each in image]))
                if moved not in self.ways_back:
                    self.ways_back[moved] = (swap, *self.ways_back[image])
                    self.images.append(moved)
                if moved < image:
                    self.lowering[-1].add(swap)

    @cached_property
    def bad(self) -> list[Literal]:
        return [self._system.net.all_of(image) for image in self.images]

    def clauses(self) -> list[Expr]:
        return [ex.disjunction(ex.negate(self._system.expressions[each]) for each in image) for image in self.images]
