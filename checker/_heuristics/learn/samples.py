"""The reachable states against which the lemma learner tests its guesses before it tries to prove them.

Random walks fill a large pool, which is replaced from time to time. As in a fuzzer, a small permanent corpus keeps the
states that showed a new pair of values or refuted a guess, and later walks start from them. `cubes.py` builds guesses
that agree with the corpus, and `proof_search.py` then tests them against the pool.

States are stored in bit tables, with a row for each input of the protocol's circuit and a bit position (lane) for each
state. A block is 256 lanes. A guess forbids a cube, which is a conjunction of numbered conditions called atoms.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import lru_cache, reduce
from operator import and_
from typing import Final

import numpy as np

from tidegauge.checker._core.prove.circuit import Literal
from tidegauge.checker._heuristics.learn.atoms import Atoms, Cube
from tidegauge.checker._heuristics.learn.net import LANES, WORDS, Array, Cone, GaveUp, counts, lanes, packed
from tidegauge.checker._heuristics.learn.system import Lemma, System
from tidegauge.checker._heuristics.learn.walks import Batch, Sample, Walker

#: This limit applies separately to the pool, the cached values of gates in the pool, and the corpus.
_ROOM: Final = 200_000_000
_MOST_PAIRED: Final = 1_000
_BLOCK_BYTES: Final = 32
#: A larger pool is not searched for new pairs of values.
_MAX_NOVELTY_BLOCKS: Final = 1024
_FREQUENCY_WORDS: Final = 16
_STARTS_PER_WALK: Final = 64
_NEARBY_STARTS_PER_ATOM: Final = 12
# The lengths of walks. A sweep offers each step once, and gives one block of states.
_LONG_SWEEPS: Final = 16
_SHORT_SWEEPS: Final = 4
_NEARBY_SWEEPS: Final = 6


class Pool:
    """Draws the samples. `refuting_samples` are the states of the corpus that deserve extra walks for refuting a
    lemma.
    """

    def __init__(self, system: System) -> None:
        self._dice = system.dice
        self._net = system.net
        self.initial = [Sample(system.encoded(state)) for state in system.protocol.initial]
        self.core = list(self.initial)
        self.surprises = list[Sample]()
        self.walker = Walker(system, self.initial[0])
        inputs = np.sort(self._dice.permutation(np.arange(2, self._net.inputs))[:_MOST_PAIRED])
        cells = np.tile(system.cell_of[inputs], 2)
        # These are the pairs of literals about two different state variables that no sample has satisfied yet.
        literals = np.hstack([inputs, -inputs])
        self._unseen = np.ascontiguousarray(literals[np.argwhere(cells[:, None] < cells)])

    def renew(self, blocks: int) -> Iterator[Batch]:
        """Refill the pool by long walks from initial states and short walks from the corpus, and yield each batch."""
        blocks = min(blocks, _ROOM // (_BLOCK_BYTES * self._net.inputs))
        pool = np.empty((self._net.inputs, WORDS * blocks), np.int64)
        block_origins = list[tuple[Batch, int]]()

        def sample_in_lane(lane: int) -> Sample:
            origin, first_lane = block_origins[lane // LANES]
            return origin.sample(lane - first_lane)

        self._pool = Batch(pool, sample_in_lane)
        self._in_pool = lru_cache(_ROOM // pool[0].nbytes)(lambda gate: Cone(self._net, [gate]).on(pool)[0])
        while (filled_blocks := len(block_origins)) < blocks:
            sources = (self.initial, self.surprises or self.core, self.core, self.core)
            source = sources[self._dice.integers(len(sources))] if filled_blocks else self.initial
            # Drawing twice favours the most recent samples.
            max_ages = self._dice.integers(len(source), size=_STARTS_PER_WALK)
            starts = [source[-1 - age] for age in self._dice.integers(1 + max_ages).tolist()]
            sweeps = min(_LONG_SWEEPS if source is self.initial else _SHORT_SWEEPS, blocks - filled_blocks)
            batch = self.walker.walk(starts, sweeps, pool[:, WORDS * filled_blocks : WORDS * (filled_blocks + sweeps)])
            block_origins += [(batch, LANES * filled_blocks)] * sweeps
            # Add states to the corpus that show a pair of values for the first time.
            for block in range(sweeps if blocks <= _MAX_NOVELTY_BLOCKS else 0):
                values = batch.table[:, WORDS * block :][:, :WORDS].copy()
                novel_lanes = np.zeros((2, WORDS), np.int64)
                unseen_count = self._net.call("novel", values, self._unseen, len(self._unseen), novel_lanes)
                self._unseen = self._unseen[:unseen_count]
                self.core += map(batch.sample, LANES * block + lanes(novel_lanes[0]))
            yield Batch(batch.table.copy(), batch.sample)


class Samples(Pool):
    """Finds samples that satisfy a condition or violate a lemma.

    `atom_values` is a table of the even atoms' values in the corpus. Atom `2n + 1` is the negation of atom `2n`.
    """

    def __init__(self, system: System, atoms: Atoms) -> None:
        super().__init__(system)
        self._atoms = atoms
        self._table, self.truths = (np.empty((rows, 0), np.int64) for rows in (self._net.inputs, len(atoms.cone.roots)))
        self.flushed = 0
        self._rows = lru_cache(maxsize=None)(self._row)

    def surprise(self, sample: Sample) -> None:
        self.core.append(sample)
        self.surprises.append(sample)

    def flush(self) -> None:
        """Bring the tables up to date with the states that were added to the corpus."""
        if self.flushed == len(self.core):
            return
        if len(self.core) * (len(self.truths) // 8 + self._net.inputs) > _ROOM:
            raise GaveUp
        first_block = self.flushed // LANES
        self.flushed = len(self.core)
        padded_indices = range(first_block * LANES, self.flushed + -self.flushed % LANES)
        new_blocks = packed([self.core[index % self.flushed].bits for index in padded_indices])
        if extra_words := first_block * WORDS + new_blocks.shape[1] - self._table.shape[1]:
            self._table, self.truths = (
                np.pad(table, ((0, 0), (0, extra_words))) for table in (self._table, self.truths)
            )
        self._table[:, first_block * WORDS :] = new_blocks
        self.truths[:, first_block * WORDS :] = self._atoms.cone.on(new_blocks)
        # Count for each even atom in how many of 1,024 states it holds, taken from all over the corpus.
        if extra_words:
            word_indices = np.arange(_FREQUENCY_WORDS) * self.truths.shape[1] // _FREQUENCY_WORDS
            self.frequencies = counts(self.truths.take(word_indices, axis=1))
        self._rows.cache_clear()

    def _row(self, atom: int) -> int:
        return int.from_bytes((self.truths[atom // 2] ^ -(atom % 2)).tobytes(), "little")

    def occurs(self, atoms: Sequence[int]) -> bool:
        """Return whether the atoms are true together in some state of the corpus, as of the last `index_corpus`."""
        return not atoms or reduce(and_, map(self._rows, atoms)) != 0

    def in_core(self, conditions: Cone, most: int = 1) -> list[Sample]:
        """Return up to `limit` random states of the corpus in which all the conditions hold."""
        self.flush()
        matching_lanes = lanes(np.bitwise_and.reduce(conditions.on(self._table)))
        return [
            self.core[index] for index in self._dice.permutation(matching_lanes[matching_lanes < self.flushed])[:most]
        ]

    def in_pool(self, literals: Sequence[Literal]) -> Sample | None:
        rows = (self._in_pool(literal) if literal > 0 else ~self._in_pool(-literal) for literal in literals)
        return self._any_of(self._pool, reduce(and_, rows))

    def _any_of(self, batch: Batch, lane_mask: Array) -> Sample | None:
        """Return a random sample among the lanes that are set in the mask, or None if no lane is set."""
        if not np.count_nonzero(lane_mask):
            return None
        word = self._dice.choice(lane_mask.nonzero()[0])
        return batch.sample(int(64 * word + self._dice.choice(lanes(lane_mask[word : word + 1]))))

    def violation(self, lemma: Lemma, batch: Batch) -> Sample | None:
        """Return a state of the batch that violates the lemma, with replicas renamed to match the lemma's first
        cube.
        """
        for cube, row in zip(lemma.images, Cone(self._net, lemma.bad).on(batch.table), strict=True):
            if sample := self._any_of(batch, row):
                return sample.after(*lemma.ways_back[cube])
        return None

    def refutes(self, lemma: Lemma) -> bool:
        """Return whether some sample violates the lemma, and if so, add that sample to the corpus."""
        pool_matches = ((self.in_pool(cube), swaps) for cube, swaps in lemma.ways_back.items())
        pool_violations = (match.after(*swaps) for match, swaps in pool_matches if match)
        corpus = Batch(self._table, lambda lane: self.core[lane % self.flushed])
        if sample := next(pool_violations, None) or self.violation(lemma, corpus):
            self.core.append(sample)
        return sample is not None

    def refutes_nearby(self, cube: Cube) -> bool:
        """Return whether short walks reach the cube from states that satisfy all but one of its atoms."""
        near_misses = ([self._atoms.literals[atom] for atom in cube if atom != omitted] for omitted in cube)
        starts = [
            sample
            for literals in near_misses
            for sample in self.in_core(Cone(self._net, literals), _NEARBY_STARTS_PER_ATOM)
        ]
        if starts and (violation := self.violation(self._atoms.lemma(cube), self.walker.walk(starts, _NEARBY_SWEEPS))):
            self.surprise(violation)
            return True
        return False
