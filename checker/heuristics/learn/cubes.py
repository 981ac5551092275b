"""Guesses a lemma that rules out the states on which a proof by induction has failed.

Such a state, from which one step breaks the claim, is a counterexample to induction (CTI). Suppose that `hw[A] > 0` and
`len(log[B]) < 1` are both true in most CTIs, but never together in the corpus, a sample of reachable states. Then "not
both" is a good guess: B has a record whenever A has committed one. Each simple condition is an atom, and their
conjunction is a cube. A cube covers the states in which it is true.

One CTI has many accidental details, and the smallest cube would describe only those. So `proof_search.py` first has
`vary_ctis` change eight CTIs at random, into two sets of 256 CTIs. The strict set satisfies the other lemmas, so these
states really block the proof. The relaxed set need not, so it favours a cube that says why the step fails over one that
merely fits those lemmas.

`CubeSearch` then looks for the cubes with the lowest price. That is the cost of the atoms (1000 for the simplest) plus
a penalty for the CTIs that the cube misses. It shortlists the most promising atoms, and grows cubes from them by a beam
search, one atom at a time. A cube is finished when it covers no state of the corpus.

A table has rows with one bit (lane) per state, so the AND of some atoms' rows gives the states that a cube covers. A
set of CTIs takes `LANES` = 256 bits, or `BLOCK_WORDS` = 4 words. Atoms are numbers, and atom `2n + 1` negates atom
`2n`. They share a row, so `table[atom >> 1] ^ -(atom & 1)` reads an atom, flipping all bits if it is odd.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import reduce
from operator import and_
from typing import Final, NamedTuple

import numpy as np

from tidegauge.checker.core.prove.circuit import Literal
from tidegauge.checker.heuristics.learn.atoms import BASE_COST, Atoms, Cube
from tidegauge.checker.heuristics.learn.batch_circuit import (
    BLOCK_WORDS,
    LANES,
    Array,
    CircuitEvaluator,
    array_address,
    count_true,
    pack_states,
)
from tidegauge.checker.heuristics.learn.samples import Samples
from tidegauge.checker.heuristics.learn.transition_system import TransitionSystem

#: The solver's CTIs stay unchanged in the first lanes of each set, and a cube must cover at least one of them.
CTIS_PER_GUESS: Final = 8
#: Indexed by the set (strict, relaxed) and the number of states covered. Missing half of the strict set costs as much
#: as two atoms.
_MISS_PENALTY: Final = np.outer([2000, 300], np.log2((LANES + 1) / np.arange(1, LANES + 2))).round().astype(np.int64)
#: Cubes within this price of the best are candidates.
_PRICE_MARGIN: Final = 1200
#: The surcharge if the same cube at a neighbouring offset, record or epoch is reachable. A cube that occurs at offset 0
#: probably occurs at offset 1 too, in long runs that the sample lacks.
_OVERFIT_PENALTY: Final = 1500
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

# Each layer of the search examines only its best cubes.
_MAX_FINISHED: Final = 48
_MAX_UNFINISHED: Final = 200
_REACHABLE_WEIGHT: Final = 400  # for each doubling of the reachable states that a cube still covers


def vary_ctis(system: TransitionSystem, ctis: Sequence[Array], constraints: Sequence[Literal]) -> Array:
    """Return a table of 256 random variations of the CTIs, in all of which the constraints stay true."""
    circuit = system.circuit
    evaluator = CircuitEvaluator(system.circuit, constraints)
    # A cell is one scalar variable of the state, given here as the range of the circuit's inputs that encode it.
    cells = system.rng.permutation(system.input_ranges)
    # Pick 256 prepared random states, 64 to a word, to supply the new values.
    random_states = system.random_states.take(
        system.rng.permutation(system.random_states.shape[1])[:BLOCK_WORDS], axis=1
    )
    # Start with the CTIs, repeated to fill all lanes.
    circuit.values[: circuit.input_count] = pack_states(ctis)
    # This mask of 256 bits protects the lanes with the solver's own CTIs.
    variable_lanes = np.array([-1 << CTIS_PER_GUESS, -1, -1, -1])
    for cell_group in np.split(cells, range(_CELLS_PER_CALL, len(cells), _CELLS_PER_CALL)):
        system.charge_work(1 + len(evaluator.code) // _GATES_PER_WORK_UNIT)
        # `scatter` gives each cell a random value in turn, and undoes that in the lanes where a constraint fails.
        circuit.call_kernel(
            "scatter",
            *evaluator.kernel_arguments,
            cell_group,
            len(cell_group),
            random_states,
            variable_lanes,
            circuit.scratch_masks,
        )
    return circuit.values[: circuit.input_count].copy()


def _best_positions(scores: Array, is_eligible: Array, limit: int) -> list[tuple[int, int]]:
    """Return the row and the column of the lowest eligible scores, best first."""
    sort_keys = scores[is_eligible].astype(np.int64) << 32 | np.flatnonzero(is_eligible)
    flat_indices = np.sort(sort_keys)[:limit] & _INDEX_MASK
    return [divmod(index, is_eligible.shape[1]) for index in flat_indices.tolist()]


class _UnfinishedCube(NamedTuple):
    atoms: Cube
    cost: int  # of the atoms alone, without penalties
    covered: Array  # a bit for each state of the strict set, the relaxed set and the corpus


class CubeSearch:
    """The search for one strict and one relaxed set of CTIs. Atoms are ranked once, although the corpus may grow."""

    def __init__(self, system: TransitionSystem, atoms: Atoms, samples: Samples, cti_sets: Sequence[Array]) -> None:
        self._system = system
        self._atoms = atoms
        self._samples = samples
        # Each row has the strict set, followed by the relaxed set.
        self._truth_in_ctis = atoms.evaluator.evaluate_table(np.hstack(cti_sets))
        self._ranked_atoms = self._rank_atoms()

    def _count_true_states(self, atoms: Array) -> Array:
        """Count each atom's true states, with a row each for the strict set, the relaxed set and 1,024 samples."""
        strict_set = self._truth_in_ctis[:, :BLOCK_WORDS]
        relaxed_set = self._truth_in_ctis[:, BLOCK_WORDS:]
        counts_by_row = np.array([count_true(strict_set), count_true(relaxed_set), self._samples.frequencies])
        counts = counts_by_row.take(atoms >> 1, axis=1)
        is_negated = atoms & 1
        return np.where(is_negated, [[LANES], [LANES], [_ALWAYS]] - counts, counts)

    def _rank_atoms(self) -> Array:
        """Return the atoms that are true in at least one of the solver's CTIs, the most promising first."""
        atoms = self._atoms
        solver_lanes = 2**CTIS_PER_GUESS - 1
        first_words = self._truth_in_ctis[:, 0]
        # With each word beside its negation, a flat index is an atom's number.
        useful_atoms = np.flatnonzero(np.column_stack([first_words, ~first_words]) & solver_lanes)
        strict_count, relaxed_count, frequency = self._count_true_states(useful_atoms)
        # A low rank is good: the atom is simple, true in many CTIs, and rarely true in reachable states.
        rank = atoms.costs[useful_atoms] // 2 + _MISS_PENALTY[0][strict_count] + _MISS_PENALTY[1][relaxed_count]
        rank += (_FREQUENCY_WEIGHT * np.log2(frequency + _FREQUENCY_SMOOTHING)).round().astype(int)
        rank += np.where(frequency > _ALMOST_ALWAYS, _ALMOST_ALWAYS_PENALTY, 0)
        rank += np.where(frequency == _ALWAYS, _ALWAYS_PENALTY, 0)
        # An atom that is true in every CTI ranks first, even if it is also true in almost every reachable state.
        # `is_balanced` excludes atoms that are nearly constant in random states.
        essential = np.flatnonzero((strict_count == LANES) & (relaxed_count == LANES) & atoms.is_balanced[useful_atoms])
        cheapest_first = np.argsort(atoms.costs[useful_atoms[essential]], kind="stable")
        rank[essential[cheapest_first[:_MAX_ESSENTIAL_ATOMS]]] = 0
        ranked_atoms: Array = np.sort(rank << 32 | useful_atoms) & _INDEX_MASK
        return ranked_atoms

    def search(self, max_atoms: int, beam_width: int) -> dict[Cube, int]:
        """Return finished cubes with their prices, cheapest first. `max_atoms` is the length of the shortlist.

        A layer has the unfinished cubes of one size. The extension `[parent, column]` is the cube `layer[parent]` with
        the atom `atoms[column]` added.
        """
        # Bring `atom_values`, the atoms' truth values in the corpus, up to date with any new samples.
        self._samples.index_corpus()
        atoms = self._ranked_atoms[:max_atoms]
        cube_prices = dict[Cube, int]()
        best_price = 10**9
        # Each atom's row has its truth in the strict set, the relaxed set and the corpus.
        rows = (
            np.hstack([self._truth_in_ctis[atoms >> 1], self._samples.atom_values[atoms >> 1]]) ^ -(atoms & 1)[:, None]
        )
        costs = self._atoms.costs[atoms]
        layer = [_UnfinishedCube(atoms=(), cost=0, covered=np.full(rows.shape[1], -1))]  # -1 has all bits set
        while layer:
            self._system.charge_work(1)
            prices, reachable_counts = self._score_extensions(layer, rows, costs, max_price=best_price + _PRICE_MARGIN)
            # Record the cheapest extensions that are finished, since they cover no reachable state.
            for parent, column in _best_positions(prices, reachable_counts == 0, _MAX_FINISHED):
                # Stop at cubes that are far too dear. Prices can still change below, so the exact filter comes last.
                if prices[parent, column] > best_price + _PRICE_MARGIN + _OVERFIT_PENALTY:
                    break
                cube = self._drop_redundant_atoms((*layer[parent].atoms, atoms.item(column)))
                if cube not in cube_prices:
                    # If an atom was dropped, the price from the native loop no longer applies.
                    price = prices.item(parent, column) if len(cube) > len(layer[parent].atoms) else self._price(cube)
                    is_overfitted = any(map(self._samples.occurs_in_corpus, self._atoms.shifted_cubes(cube)))
                    cube_prices[cube] = price + _OVERFIT_PENALTY if is_overfitted else price
                    best_price = min(best_price, cube_prices[cube])
            # Carry on with the unfinished cubes that can afford another atom, preferring those that are cheap and cover
            # few reachable states.
            beam_scores = prices + (_REACHABLE_WEIGHT * np.log2(reachable_counts.clip(1))).round()
            can_grow = (reachable_counts > 0) & (prices + BASE_COST <= best_price + _PRICE_MARGIN)
            extensions = _best_positions(beam_scores, can_grow, _MAX_UNFINISHED)
            layer = self._select_beam(layer, extensions, atoms, rows, beam_width)
        return {
            cube: cube_prices[cube]
            for cube in sorted(cube_prices, key=cube_prices.__getitem__)
            if cube_prices[cube] <= best_price + _PRICE_MARGIN
        }

    def _score_extensions(
        self, layer: list[_UnfinishedCube], rows: Array, costs: Array, max_price: int
    ) -> tuple[Array, Array]:
        """Return the price of each cube with each atom added, and the number of reachable states that it then covers.

        Both are indexed by `[cube, atom]`. The machine-code loop `extend` rejects an extension, with a count of -1, if
        it covers none of the solver's CTIs, excludes no further reachable state, or cannot finish within `max_price`.
        """
        atom_count, row_words = rows.shape
        tables = array_address(rows), atom_count, row_words, array_address(costs), array_address(_MISS_PENALTY)
        # The loop writes both results into one row, and uses the rest of the row as scratch space.
        out = np.empty((len(layer), 2 * atom_count + row_words), np.int64)
        prices = out[:, :atom_count]
        reachable_counts = out[:, atom_count : 2 * atom_count]
        for parent, (_, cost, covered) in enumerate(layer):
            self._system.circuit.call_kernel("extend", *tables, covered, max_price - cost, out[parent])
            prices[parent] += cost
        return prices, reachable_counts

    def _select_beam(
        self, layer: list[_UnfinishedCube], extensions: list[tuple[int, int]], atoms: Array, rows: Array, width: int
    ) -> list[_UnfinishedCube]:
        """Return the next layer: the first extensions, of which no two cover the same reachable states."""
        next_layer: dict[bytes, _UnfinishedCube] = {}
        for parent, column in extensions:
            cube, cost, covered = layer[parent]
            atom = atoms.item(column)
            extension = _UnfinishedCube((*cube, atom), cost + self._atoms.costs.item(atom), covered & rows[column])
            covered_in_corpus = extension.covered[2 * BLOCK_WORDS :]
            next_layer.setdefault(covered_in_corpus.tobytes(), extension)
            # The beam is twice as wide for the first atom.
            if len(next_layer) == (width if cube else 2 * width):
                break
        return list(next_layer.values())

    def _price(self, cube: Cube) -> int:
        covered_ctis = reduce(and_, (self._truth_in_ctis[atom // 2] ^ -(atom % 2) for atom in cube))
        strict_count, relaxed_count = count_true(covered_ctis.reshape(2, BLOCK_WORDS))
        return int(
            sum(map(self._atoms.costs.item, cube)) + _MISS_PENALTY[0, strict_count] + _MISS_PENALTY[1, relaxed_count]
        )

    def _drop_redundant_atoms(self, cube: Cube) -> Cube:
        """Drop each earlier atom without which the cube still covers no state of the corpus."""
        for atom in cube[:-1]:
            shorter_cube = tuple([other_atom for other_atom in cube if other_atom != atom])
            if not self._samples.occurs_in_corpus(shorter_cube):
                cube = shorter_cube
        return tuple(sorted(cube))
