"""The atomic conditions (atoms) from which invariant inference builds its lemmas, each with a cost.

`proof_search.py` guesses lemmas of the form "these atoms are never true together", such as `not (hw[A] > 0 and
len(log[B]) < 1)`. It prefers cheap atoms, because simple lemmas are likelier to be true. Atoms come from three sources:

- a cell (one scalar variable of the state) against a constant, such as `epoch[A] < 2`;
- the conditions that occur in the protocol's steps, invariants and lemmas;
- two cells against each other, such as `hw[A] < hw[B]`.

Offsets, epochs and record numbers are all plain integers in a protocol. `ValueKinds` tells them apart, to avoid
comparing an offset with an epoch.

`system` is the protocol as a Boolean circuit. `system.state.holds(condition)` encodes a condition there and returns its
literal: a gate's number, which is negative for a negation. `cell.read()` is the expression for a cell's value.
"""

from __future__ import annotations

import math
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from itertools import combinations, islice
from typing import Final, TypeAlias

import numpy as np

from tidegauge.checker.core.prove.circuit import TRUE
from tidegauge.checker.heuristics.learn.batch_circuit import CircuitEvaluator, count_true
from tidegauge.checker.heuristics.learn.transition_system import Lemma, TransitionSystem
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import BOOL, INT, Key, Length, Path, Slot
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.staging.step_invariants import rebuild_node

#: A conjunction of atoms, as their numbers in ascending order. Atom `2n + 1` is the negation of atom `2n`.
Cube: TypeAlias = tuple[int, ...]

_MAX_ATOM_SIZE: Final = 150  # in nodes of the expression
_MAX_CELL_PAIRS: Final = 10_000
_NO_ATOM: Final = -1

#: The cost of testing one cell against a constant. No atom is cheaper.
BASE_COST: Final = 1000
#: The cost of each sign of overfitting, such as a large constant or a doubling of the size.
_PENALTY: Final = 140
_CONJUNCT_COST: Final = 350
_CELLS_EQUAL_COST: Final = 1600
_CELLS_DIFFER_COST: Final = 1550
_CELLS_LESS_COST: Final = 1500


class ValueKinds:
    """Infers which cells hold the same kind of value, such as offsets, records or epochs.

    Two cells are of one kind if one is assigned to, compared with or combined with the other. This is a union-find over
    the cells, and a kind is the number of its representative cell. Booleans and constants have the kind None.
    """

    def __init__(self, protocol: Protocol, nodes: Sequence[Expr]) -> None:
        self._cells = protocol.cells
        self._cell_by_path = {cell.path: cell for cell in protocol.cells}
        self._parents = list(range(len(protocol.cells)))
        self._cell_of_expr = {cell.read(): cell.number for cell in protocol.cells if cell.domain.size > 1}
        # The nodes list arguments before the expressions that use them, so kinds spread upwards in one pass.
        for node in nodes:
            if (kind := self._unify(*node.args)) is not None:
                self._cell_of_expr[node] = kind
        for update in (update for step in protocol.steps for update in step.updates):
            self._unify(protocol.cells[update.cell].read(), update.value)
        # A map's keys are not cells, so their kind is found by a vote among the integer cells with the keys' domain.
        # Votes are counted both for the identical domain object (`id`) and for equal domains (`repr`).
        self._votes_by_domain: dict[object, Counter[int | None]] = defaultdict(Counter)
        for cell in (cell for cell in protocol.cells if cell.domain.sort == INT):
            for identify in id, repr:
                self._votes_by_domain[identify(cell.domain.without_none)][self.kind_of(cell.read())] += 1
        # For each cell, the kind of each part of its path. In `log[A][0].epoch`, the part `[0]` is an offset.
        self._kinds_along_path = [
            [self._kind_of_index(cell.path, position) for position in range(len(cell.path.parts))]
            for cell in protocol.cells
        ]
        self.index_kinds = sorted(
            {kind for path_kinds in self._kinds_along_path for kind in path_kinds if kind is not None}
        )
        self.shift = cache(self._shift)

    def kind_of(self, expr: Expr) -> int | None:
        kind = None if expr.sort == BOOL else self._cell_of_expr.get(expr)
        while kind is not None and self._parents[kind] != kind:
            kind = self._parents[kind]
        return kind

    def _unify(self, *exprs: Expr) -> int | None:
        """Merge the kinds of the expressions, and return a cell of the merged kind, or None if none has a kind."""
        kinds = [kind for kind in map(self.kind_of, exprs) if kind is not None]
        for kind in kinds:
            self._parents[kind] = min(kinds)
        return kinds[0] if kinds else None

    def _kind_of_index(self, path: Path, position: int) -> int | None:
        """Return the kind of one part of a path. A list index (`Slot`) has the kind of the list's length."""
        if isinstance(part := path.parts[position], Slot):
            return self.kind_of(self._cell_by_path[Path((*path.parts[:position], Length()))].read())
        votes = (
            (self._votes_by_domain[id(part.domain)] or self._votes_by_domain[repr(part.domain)])
            if isinstance(part, Key)
            else None
        )
        return votes.most_common(1)[0][0] if votes else None

    def _shift(self, expr: Expr, kind: int, delta: int) -> Expr | None:
        """Add `delta` to every index and constant of one kind. Return None if that leaves the bounds.

        For example, shifting offsets by 1 turns `log[0].id == 3 and hw < 1` into `log[1].id == 3 and hw < 2`.
        """
        if expr.op is Op.READ:
            # The `value` of a read is its cell's number. A `Slot` in the path is a list index, and a `Key` a map key.
            parts = list(self._cells[expr.value].path.parts)
            for position, part in enumerate(parts):
                if self._kinds_along_path[expr.value][position] == kind and isinstance(part, Slot | Key):
                    parts[position] = (
                        Slot(part.index + delta) if isinstance(part, Slot) else replace(part, code=part.code + delta)
                    )
            shifted_cell = self._cell_by_path.get(Path(tuple(parts)))
            return shifted_cell.read() if shifted_cell else None
        args = [self.shift(arg, kind, delta) for arg in expr.args]
        if expr.op in (Op.EQUAL, Op.LESS) and kind in map(self.kind_of, expr.args):
            for position, arg in enumerate(expr.args):
                # None is stored as -1. So `x == -1`, `-1 < x` and `x < 0` test for None, and must not be shifted.
                lowest = position if expr.op is Op.LESS else 0
                if arg.is_constant and arg.value >= lowest:
                    args[position] = ex.constant(arg.value + delta) if arg.value + delta >= lowest else None
        shifted_args = tuple(filter(None, args))
        if None in args:
            return None
        return expr if shifted_args == expr.args else rebuild_node(expr, shifted_args)


def _generate_atoms(protocol: Protocol, nodes: Sequence[Expr], kinds: ValueKinds) -> Iterator[tuple[Expr, int, int]]:
    """Yield each candidate atom with its cost and the cost of its negation."""
    for cell in protocol.cells:
        for value in cell.domain.codes():
            is_number = cell.domain.sort == INT
            is_large = is_number and value > max(cell.domain.low, 0) + 1
            cost = BASE_COST + _PENALTY if is_large else BASE_COST
            compare = ex.less if is_number else ex.equal
            yield compare(cell.read(), ex.constant(value, cell.domain.sort)), cost, cost
    sizes: dict[Expr, int] = {}
    for node in nodes:
        size = sizes[node] = 1 + sum(sizes[arg] for arg in node.args)
        if node.sort == BOOL and node.op is not Op.NOT and size <= _MAX_ATOM_SIZE:
            doublings = math.log2(max(size / 3, 1))  # A plain comparison has three nodes.
            cost = BASE_COST + round(_PENALTY * doublings)
            if node.op in (Op.AND, Op.OR):
                # In a cube, a conjunction does the work of several atoms, so it pays for up to two more.
                conjunction = node if node.op is Op.AND else ex.negate(node)
                yield conjunction, cost + _CONJUNCT_COST * len(node.args[1:3]), cost + _PENALTY
            else:
                # Naming one exact value is a sign of overfitting.
                if node.op is Op.EQUAL and node.args[1].is_constant:
                    cost += _PENALTY
                yield node, cost, cost
    all_reads = [(cell.read(), kinds.kind_of(cell.read())) for cell in protocol.cells]
    reads = [(read, kind) for read, kind in all_reads if kind is not None]
    comparable_pairs = ((a, b) for (a, kind_a), (b, kind_b) in combinations(reads, 2) if kind_a == kind_b)
    for left, right in islice(comparable_pairs, _MAX_CELL_PAIRS):
        yield ex.equal(left, right), _CELLS_EQUAL_COST, _CELLS_DIFFER_COST
        if left.sort == INT:
            comparisons = ex.less(left, right), ex.less(right, left)
            for comparison in comparisons:
                yield comparison, _CELLS_LESS_COST, _CELLS_LESS_COST


class Atoms:
    """The numbered atoms of a protocol's steps and of some predicates.

    `literals`, `costs` and `is_balanced` are indexed by an atom's number. `evaluator` computes only the atoms with even
    numbers, since the others are their negations.
    """

    def __init__(self, system: TransitionSystem, predicates: Sequence[Expr]) -> None:
        protocol = system.protocol
        self._system = system
        nodes = list(ex.walk([*(expr for step in protocol.steps for expr in step.expressions()), *predicates]))
        self._kinds = ValueKinds(protocol, nodes)
        cheapest = dict[int, tuple[Expr, int, int]]()
        # Each `atom` here is a triple: the expression, its cost, and the cost of its negation.
        # Several expressions may encode to the same gate. Keep the cheapest expression, and drop the constants.
        for atom in sorted(_generate_atoms(protocol, nodes, self._kinds), key=lambda atom: atom[1] + atom[2]):
            cheapest.setdefault(abs(system.state.holds(atom[0])), atom)
        cheapest.pop(TRUE, None)
        self._exprs = [expr for expr, _, _ in cheapest.values()]
        self.literals = [sign * system.state.holds(expr) for expr in self._exprs for sign in (1, -1)]
        self._atom_of_literal = {literal: number for number, literal in enumerate(self.literals)}
        self.costs = np.array([cost for atom in cheapest.values() for cost in atom[1:]], np.int64)
        self.evaluator = CircuitEvaluator(system.circuit, self.literals[::2])
        # The table has a row for each even atom, and each word in it has the atom's values in 64 states.
        true_per_word = count_true(self.evaluator.evaluate_table(system.random_states)) / system.random_states.shape[1]
        #: Whether the atom is true in more than 2 and fewer than 62 of 64 random states, and so is far from constant.
        self.is_balanced = np.repeat(abs(true_per_word - 32) < 30, 2)
        self._neighbours = cache(self._find_neighbours)

    def _expr(self, atom: int) -> Expr:
        return ex.negate(self._exprs[atom // 2]) if atom % 2 else self._exprs[atom // 2]

    def lemma_forbidding(self, cube: Cube) -> Lemma:
        return Lemma(self._system, map(self._expr, cube), sum(map(self.costs.item, cube)))

    def shifted_cubes(self, cube: Cube) -> list[Cube]:
        """Return the cubes that say the same about the next or the previous offset, record or epoch.

        A lemma that is true of offset 0 is usually true of offset 1 too, so the learner tests such cubes together.
        """
        cube_per_shift = zip(*map(self._neighbours, cube), strict=True)
        return [tuple(sorted(atoms)) for atoms in cube_per_shift if _NO_ATOM not in atoms and atoms != cube]

    def _find_neighbours(self, atom: int) -> list[int]:
        """Return the atom shifted by -1 and by +1, for each kind of index in turn."""
        neighbours = []
        for kind in self._kinds.index_kinds:
            exprs = [self._kinds.shift(self._expr(atom), kind, delta) for delta in (-1, 1)]
            pair = [
                self._atom_of_literal.get(self._system.state.holds(expr), _NO_ATOM) if expr else _NO_ATOM
                for expr in exprs
            ]
            # An atom that can move neither way usually speaks of all values of the kind, so it stays as it is.
            neighbours += [atom, atom] if pair == [_NO_ATOM, _NO_ATOM] else pair
        return neighbours
