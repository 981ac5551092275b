"""The conditions that guesses are made of, and what each costs. A plain test of one cell costs 1,000."""

from __future__ import annotations

import math
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from itertools import combinations, islice
from typing import Final, TypeAlias

import numpy as np

from tidegauge.checker._core.prove.circuit import TRUE
from tidegauge.checker._heuristics.learn.net import Cone, counts
from tidegauge.checker._heuristics.learn.system import Lemma, System
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.step_invariants import rebuilt
from tidegauge.model.language.domains import BOOL, INT, Key, Length, Path, Slot
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Protocol

#: The numbers of some atoms, ascending. Atom `2n + 1` is the negation of atom `2n`.
Cube: TypeAlias = tuple[int, ...]

_LARGEST: Final = 150  # operations in an atom
_MOST_PAIRS: Final = 10_000  # of cells that are compared


class Kinds:
    """Cells between which values flow are of one kind, such as offsets, records or epochs."""

    def __init__(self, protocol: Protocol, nodes: Sequence[Expr]) -> None:
        self._cells, self._at = protocol.cells, {cell.path: cell for cell in protocol.cells}
        self._parents = list(range(len(protocol.cells)))
        self._source = {cell.read(): cell.number for cell in protocol.cells if cell.domain.size > 1}
        for node in nodes:
            if (kind := self._join(*node.args)) is not None:
                self._source[node] = kind
        for update in (each for step in protocol.steps for each in step.updates):
            self._join(protocol.cells[update.cell].read(), update.value)
        # A map's keys are of the kind that cells of the same domain, or else of an equal one, usually have.
        self._usual: dict[object, Counter[int | None]] = defaultdict(Counter)
        for cell in (each for each in protocol.cells if each.domain.sort == INT):
            for tag in id, repr:
                self._usual[tag(cell.domain.without_none)][self.of(cell.read())] += 1
        self._keys = [[self._of_key(cell.path, at) for at in range(len(cell.path.parts))] for cell in protocol.cells]
        self.indexing = sorted({kind for keys in self._keys for kind in keys if kind is not None})
        self.shifted = cache(self._shifted)

    def of(self, expr: Expr) -> int | None:
        kind = None if expr.sort == BOOL else self._source.get(expr)
        while kind is not None and self._parents[kind] != kind:
            kind = self._parents[kind]
        return kind

    def _join(self, *exprs: Expr) -> int | None:
        kinds = [kind for each in exprs if each.sort != BOOL and (kind := self.of(each)) is not None]
        for kind in kinds:
            self._parents[kind] = min(kinds)
        return kinds[0] if kinds else None

    def _of_key(self, path: Path, at: int) -> int | None:
        if isinstance(part := path.parts[at], Slot):
            return self.of(self._at[Path((*path.parts[:at], Length()))].read())
        votes = (self._usual[id(part.domain)] or self._usual[repr(part.domain)]) if isinstance(part, Key) else None
        return votes.most_common(1)[0][0] if votes else None

    def _shifted(self, expr: Expr, kind: int, by: int) -> Expr | None:
        """With all indices and constants of one kind moved, as from `log[0].id` to `log[1].id`, if there is room."""
        if expr.op is Op.READ:
            parts = list(self._cells[expr.value].path.parts)
            for at, part in enumerate(parts):
                if self._keys[expr.value][at] == kind and isinstance(part, Slot | Key):
                    parts[at] = Slot(part.index + by) if isinstance(part, Slot) else replace(part, code=part.code + by)
            return cell.read() if (cell := self._at.get(Path(tuple(parts)))) else None
        args = [self.shifted(arg, kind, by) for arg in expr.args]
        if expr.op in (Op.EQUAL, Op.LESS) and kind in map(self.of, expr.args):
            for at, arg in enumerate(expr.args):
                least = at if expr.op is Op.LESS else 0  # a lower constant only tests for none
                if arg.is_constant and arg.value >= least:
                    args[at] = ex.constant(arg.value + by) if arg.value + by >= least else None
        moved = tuple(filter(None, args))
        return None if None in args else expr if moved == expr.args else rebuilt(expr, moved)


def _priced(protocol: Protocol, nodes: Sequence[Expr], kinds: Kinds) -> Iterator[tuple[Expr, int, int]]:
    """Tests of cells, the protocol's own conditions, and comparisons. Each has its cost, and that of its negation."""
    for cell in protocol.cells:
        for code in cell.domain.codes():
            is_number = cell.domain.sort == INT
            cost = 1140 if is_number and code > max(cell.domain.low, 0) + 1 else 1000
            yield (ex.less if is_number else ex.equal)(cell.read(), ex.constant(code, cell.domain.sort)), cost, cost
    sizes: dict[Expr, int] = {}
    for node in nodes:
        size = sizes[node] = 1 + sum(sizes[arg] for arg in node.args)
        if node.sort == BOOL and node.op is not Op.NOT and size <= _LARGEST:
            cost = 1000 + round(140 * math.log2(max(size / 3, 1)))
            if node.op in (Op.AND, Op.OR):  # a conjunction hides several atoms
                yield node if node.op is Op.AND else ex.negate(node), cost + 350 * len(node.args[1:3]), cost + 140
            else:
                if node.op is Op.EQUAL and node.args[1].is_constant:
                    cost += 140
                yield node, cost, cost
    reads = [(cell.read(), kind) for cell in protocol.cells if (kind := kinds.of(cell.read())) is not None]
    for one, other in islice(((a, b) for (a, kind), (b, same) in combinations(reads, 2) if kind == same), _MOST_PAIRS):
        yield ex.equal(one, other), 1600, 1550
        if one.sort == INT:
            yield from ((ex.less(one, other), 1500, 1500), (ex.less(other, one), 1500, 1500))


class Atoms:
    """The atoms of a protocol's steps and of some claims. The `cone` evaluates those with even numbers."""

    def __init__(self, system: System, claims: Sequence[Expr]) -> None:
        protocol, self._system = system.protocol, system
        nodes = list(ex.walk([*(each for step in protocol.steps for each in step.expressions()), *claims]))
        self._kinds, cheapest = Kinds(protocol, nodes), dict[int, tuple[Expr, int, int]]()
        for atom in sorted(_priced(protocol, nodes, self._kinds), key=lambda each: each[1] + each[2]):
            cheapest.setdefault(abs(system.now.holds(atom[0])), atom)
        cheapest.pop(TRUE, None)
        self._exprs = [expr for expr, _, _ in cheapest.values()]
        self.literals = [sign * system.now.holds(expr) for expr in self._exprs for sign in (1, -1)]
        self._numbers = {literal: number for number, literal in enumerate(self.literals)}
        self.costs = np.array([cost for atom in cheapest.values() for cost in atom[1:]], np.int64)
        self.cone = Cone(system.net, self.literals[::2])
        #: Whether each is neither almost always true nor almost always false in arbitrary states.
        self.varies = np.repeat(abs(counts(self.cone.on(system.noise)) / system.noise.shape[1] - 32) < 30, 2)
        self._shifts = cache(self._shifted)

    def _expr(self, atom: int) -> Expr:
        return ex.negate(self._exprs[atom // 2]) if atom % 2 else self._exprs[atom // 2]

    def lemma(self, cube: Cube) -> Lemma:
        return Lemma(self._system, map(self._expr, cube), sum(map(self.costs.item, cube)))

    def siblings(self, cube: Cube) -> list[Cube]:
        """The cube with all its offsets, or all its records, or all its epochs, moved by one."""
        moved = zip(*map(self._shifts, cube), strict=True)
        return [tuple(sorted(each)) for each in moved if -1 not in each and each != cube]

    def _shifted(self, atom: int) -> list[int]:
        found = []
        for kind in self._kinds.indexing:
            exprs = [self._kinds.shifted(self._expr(atom), kind, by) for by in (-1, 1)]
            pair = [self._numbers.get(self._system.now.holds(each), -1) if each else -1 for each in exprs]
            found += [atom, atom] if pair == [-1, -1] else pair  # what moves neither way usually speaks of all values
        return found
