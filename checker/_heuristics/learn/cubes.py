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
from tidegauge.checker._heuristics.learn.atoms import Atoms, Cube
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


def cloud(system: System, models: Sequence[Array], kept: Sequence[Literal]) -> Array:
    """A block of variations of the models, in which these literals stay true."""
    net, cone, cells = system.net, Cone(system.net, kept), system.dice.permutation(system.cells)
    noise = system.noise.take(system.dice.permutation(system.noise.shape[1])[:WORDS], axis=1)
    net.values[: net.inputs], free = packed(models), np.array([-1 << MODELS, -1, -1, -1])
    for some in np.split(cells, range(60, len(cells), 60)):
        system.charge(1 + len(cone.code) // 10_000)
        net.call("scatter", *cone.arguments, some, len(some), noise, free, net.masks)
    return net.values[: net.inputs].copy()


def _lowest(scores: Array, where: Array, most: int) -> list[tuple[int, int]]:
    places = np.sort(scores[where].astype(np.int64) << 32 | np.flatnonzero(where))[:most] & 2**32 - 1
    return [divmod(each, where.shape[1]) for each in places.tolist()]


class Cubes:
    """Ranks the atoms once for a tight and a loose cloud. The core grows between searches."""

    def __init__(self, system: System, atoms: Atoms, samples: Samples, clouds: Sequence[Array]) -> None:
        self._system, self._atoms, self._samples = system, atoms, samples
        self._clouds = table = atoms.cone.on(np.hstack(clouds))
        useful = np.flatnonzero(np.column_stack([table[:, 0], ~table[:, 0]]) & 2**MODELS - 1)
        even = np.array([counts(table[:, :WORDS]), counts(table[:, WORDS:]), samples.frequencies]).take(useful >> 1, 1)
        tight, loose, common = np.where(useful & 1, [[LANES], [LANES], [1024]] - even, even)
        rank = atoms.costs[useful] // 2 + _LOSS[0][tight] + _LOSS[1][loose]
        rank += (200 * np.log2(common + 16)).round().astype(int)
        rank += np.where(common > 1000, 500, 0) + np.where(common == 1024, 1500, 0)
        # What holds in every counterexample is offered even if it also holds in almost every sample.
        essential = np.flatnonzero((tight == LANES) & (loose == LANES) & atoms.varies[useful])
        rank[essential[np.argsort(atoms.costs[useful[essential]], kind="stable")[:100]]] = 0
        self._ranked = np.sort(rank << 32 | useful) & 2**32 - 1

    def search(self, width: int, beam: int) -> dict[Cube, int]:
        """Cubes of the `width` highest-ranked atoms with their prices, cheapest first."""
        self._samples.flush()
        atoms, found, best = self._ranked[:width], dict[Cube, int](), 10**9
        rows = np.hstack([self._clouds[atoms >> 1], self._samples.truths[atoms >> 1]]) ^ -(atoms & 1)[:, None]
        costs, count = self._atoms.costs[atoms], len(atoms)
        fixed = address(rows), *rows.shape, address(costs), address(_LOSS)
        layer: list[tuple[Cube, int, Array]] = [((), 0, np.full(rows.shape[1], -1))]
        while layer:
            self._system.charge(1)
            out = np.empty((len(layer), 2 * count + rows.shape[1]), np.int64)
            prices, left = out[:, :count], out[:, count : 2 * count]
            for at, (_, cost, covered) in enumerate(layer):
                self._system.net.call("extend", *fixed, covered, best + _MARGIN - cost, out[at])
                prices[at] += cost
            for at, new in _lowest(prices, left == 0, 48):
                if prices[at, new] > best + _MARGIN + _SPECIAL_CASE:
                    break
                if (cube := self._minimal((*layer[at][0], atoms.item(new)))) not in found:
                    price = prices.item(at, new) if len(cube) > len(layer[at][0]) else self._price(cube)
                    is_special = any(map(self._samples.occurs, self._atoms.siblings(cube)))
                    found[cube] = price + _SPECIAL_CASE if is_special else price
                    best = min(best, found[cube])
            deeper: dict[bytes, tuple[Cube, int, Array]] = {}
            scores = prices + (400 * np.log2(left.clip(1))).round()
            for at, new in _lowest(scores, (left > 0) & (prices + 1000 <= best + _MARGIN), 200):
                cube, cost, covered = layer[at]
                longer = (*cube, atoms.item(new)), cost + costs.item(new), covered & rows[new]
                deeper.setdefault(longer[2][2 * WORDS :].tobytes(), longer)
                if len(deeper) == (beam if cube else 2 * beam):
                    break
            layer = list(deeper.values())
        return {cube: found[cube] for cube in sorted(found, key=found.__getitem__) if found[cube] <= best + _MARGIN}

    def _price(self, cube: Cube) -> int:
        tight, loose = counts(reduce(and_, (self._clouds[each // 2] ^ -(each % 2) for each in cube)).reshape(2, WORDS))
        return int(sum(map(self._atoms.costs.item, cube)) + _LOSS[0, tight] + _LOSS[1, loose])

    def _minimal(self, cube: Cube) -> Cube:
        for atom in cube[:-1]:
            if not self._samples.occurs(rest := tuple([each for each in cube if each != atom])):
                cube = rest
        return tuple(sorted(cube))
