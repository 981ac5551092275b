"""A beam search for cheap cubes that cover many counterexamples to induction and no state of the core.

One counterexample has many accidental oddities, and the smallest cube would exclude one of those. So eight are varied
at random into two *clouds* of 256 states. In the loose cloud the step still breaks the lemma; in the tight one the
other lemmas hold too. The *price* of a cube is the cost of its atoms, plus a loss for what it misses of the clouds.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import reduce
from operator import and_
from typing import Final

import numpy as np

from tidegauge.checker._core.prove.circuit import Literal
from tidegauge.checker._heuristics.learn.atoms import BASE_COST, Atoms, Cube
from tidegauge.checker._heuristics.learn.net import LANES, WORDS, Array, Cone, address, counts, packed
from tidegauge.checker._heuristics.learn.samples import Samples
from tidegauge.checker._heuristics.learn.system import System

#: Counterexamples for each guess. They stay in the first lanes of a cloud, and a cube must cover one of them.
MODELS: Final = 8
#: By the number of lanes covered in each cloud. Missing half of the tight one costs as much as two atoms.
_LOSS: Final = np.outer([2000, 300], np.log2((LANES + 1) / np.arange(1, LANES + 2))).round().astype(np.int64)
#: Cubes within this price of the best are candidates.
_MARGIN: Final = 1200
#: The surcharge if a sample refutes a sibling, so that shallow states at offset 0 speak for deep ones at offset 1.
_SPECIAL_CASE: Final = 1500
_CELLS_PER_CALL: Final = 60  # The kernel tracks cells in the bits of one word.
_GATES_PER_WORK_UNIT: Final = 10_000
_INDEX_MASK: Final = 2**32 - 1  # For sorting, a score and an index are packed into one integer.

# An atom that is true in most reachable states excludes few of them, and so ranks late.
_FREQUENCY_WEIGHT: Final = 200
_FREQUENCY_SMOOTHING: Final = 16
_ALWAYS: Final = 1024  # Frequencies are counted in this many states.
_ALMOST_ALWAYS: Final = 1000
_ALWAYS_PENALTY: Final = 1500
_ALMOST_ALWAYS_PENALTY: Final = 500
_MAX_ESSENTIAL_ATOMS: Final = 100

# A cube is finished when it covers no reachable state. Each layer of the search examines only its best cubes.
_MAX_FINISHED: Final = 48
_MAX_UNFINISHED: Final = 200
_REACHABLE_WEIGHT: Final = 400  # for each doubling of the reachable states that a cube still covers


def cloud(system: System, models: Sequence[Array], kept: Sequence[Literal]) -> Array:
    """A block of variations of the models, in which these literals stay true."""
    net = system.net
    cone = Cone(system.net, kept)
    cells = system.dice.permutation(system.cells)
    noise = system.noise.take(system.dice.permutation(system.noise.shape[1])[:WORDS], axis=1)
    net.values[: net.inputs] = packed(models)
    free = np.array([-1 << MODELS, -1, -1, -1])
    for some in np.split(cells, range(_CELLS_PER_CALL, len(cells), _CELLS_PER_CALL)):
        system.charge(1 + len(cone.code) // _GATES_PER_WORK_UNIT)
        net.call("scatter", *cone.arguments, some, len(some), noise, free, net.masks)
    return net.values[: net.inputs].copy()


def _lowest(scores: Array, where: Array, most: int) -> list[tuple[int, int]]:
    sort_keys = scores[where].astype(np.int64) << 32 | np.flatnonzero(where)
    places = np.sort(sort_keys)[:most] & _INDEX_MASK
    return [divmod(each, where.shape[1]) for each in places.tolist()]


class Cubes:
    """Ranks the atoms once for a tight and a loose cloud. The core grows between searches."""

    def __init__(self, system: System, atoms: Atoms, samples: Samples, clouds: Sequence[Array]) -> None:
        self._system = system
        self._atoms = atoms
        self._samples = samples
        self._clouds = table = atoms.cone.on(np.hstack(clouds))
        useful = np.flatnonzero(np.column_stack([table[:, 0], ~table[:, 0]]) & 2**MODELS - 1)
        even = np.array([counts(table[:, :WORDS]), counts(table[:, WORDS:]), samples.frequencies]).take(useful >> 1, 1)
        tight, loose, common = np.where(useful & 1, [[LANES], [LANES], [_ALWAYS]] - even, even)
        rank = atoms.costs[useful] // 2 + _LOSS[0][tight] + _LOSS[1][loose]
        rank += (_FREQUENCY_WEIGHT * np.log2(common + _FREQUENCY_SMOOTHING)).round().astype(int)
        rank += np.where(common > _ALMOST_ALWAYS, _ALMOST_ALWAYS_PENALTY, 0)
        rank += np.where(common == _ALWAYS, _ALWAYS_PENALTY, 0)
        # What holds in every counterexample is offered even if it also holds in almost every sample.
        essential = np.flatnonzero((tight == LANES) & (loose == LANES) & atoms.varies[useful])
        cheapest_first = np.argsort(atoms.costs[useful[essential]], kind="stable")
        rank[essential[cheapest_first[:_MAX_ESSENTIAL_ATOMS]]] = 0
        self._ranked = np.sort(rank << 32 | useful) & _INDEX_MASK

    def search(self, width: int, beam: int) -> dict[Cube, int]:
        """Cubes of the `width` highest-ranked atoms with their prices, cheapest first."""
        self._samples.flush()
        atoms = self._ranked[:width]
        found = dict[Cube, int]()
        best = 10**9
        rows = np.hstack([self._clouds[atoms >> 1], self._samples.truths[atoms >> 1]]) ^ -(atoms & 1)[:, None]
        costs = self._atoms.costs[atoms]
        count = len(atoms)
        fixed = address(rows), *rows.shape, address(costs), address(_LOSS)
        layer: list[tuple[Cube, int, Array]] = [((), 0, np.full(rows.shape[1], -1))]
        while layer:
            self._system.charge(1)
            out = np.empty((len(layer), 2 * count + rows.shape[1]), np.int64)
            prices = out[:, :count]
            left = out[:, count : 2 * count]
            for at, (_, cost, covered) in enumerate(layer):
                self._system.net.call("extend", *fixed, covered, best + _MARGIN - cost, out[at])
                prices[at] += cost
            for at, new in _lowest(prices, left == 0, _MAX_FINISHED):
                if prices[at, new] > best + _MARGIN + _SPECIAL_CASE:
                    break
                cube = self._minimal((*layer[at][0], atoms.item(new)))
                if cube not in found:
                    price = prices.item(at, new) if len(cube) > len(layer[at][0]) else self._price(cube)
                    is_special = any(map(self._samples.occurs, self._atoms.siblings(cube)))
                    found[cube] = price + _SPECIAL_CASE if is_special else price
                    best = min(best, found[cube])
            deeper: dict[bytes, tuple[Cube, int, Array]] = {}
            scores = prices + (_REACHABLE_WEIGHT * np.log2(left.clip(1))).round()
            can_grow = (left > 0) & (prices + BASE_COST <= best + _MARGIN)
            for at, new in _lowest(scores, can_grow, _MAX_UNFINISHED):
                cube, cost, covered = layer[at]
                still_covered = covered & rows[new]
                extension = (*cube, atoms.item(new)), cost + costs.item(new), still_covered
                # Keep only the best of the cubes that cover the same reachable states.
                deeper.setdefault(still_covered[2 * WORDS :].tobytes(), extension)
                if len(deeper) == (beam if cube else 2 * beam):
                    break
            layer = list(deeper.values())
        return {cube: found[cube] for cube in sorted(found, key=found.__getitem__) if found[cube] <= best + _MARGIN}

    def _price(self, cube: Cube) -> int:
        covered_ctis = reduce(and_, (self._clouds[atom // 2] ^ -(atom % 2) for atom in cube))
        tight, loose = counts(covered_ctis.reshape(2, WORDS))
        return int(sum(map(self._atoms.costs.item, cube)) + _LOSS[0, tight] + _LOSS[1, loose])

    def _minimal(self, cube: Cube) -> Cube:
        for atom in cube[:-1]:
            shorter_cube = tuple([other_atom for other_atom in cube if other_atom != atom])
            if not self._samples.occurs(shorter_cube):
                cube = shorter_cube
        return tuple(sorted(cube))
