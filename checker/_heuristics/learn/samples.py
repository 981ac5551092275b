"""Reachable states: a large *pool* that is renewed, and a small lasting *core* of those that were new or useful."""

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

#: Bytes for each of the pool, the literals that are remembered for it, and the atoms of the core.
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
    """`surprises` have refuted a lemma."""

    def __init__(self, system: System) -> None:
        self._dice = system.dice
        self._net = system.net
        self.initial = [Sample(system.encoded(each)) for each in system.protocol.initial]
        self.core = list(self.initial)
        self.surprises = list[Sample]()
        self.walker = Walker(system, self.initial[0])
        inputs = np.sort(self._dice.permutation(np.arange(2, self._net.inputs))[:_MOST_PAIRED])
        cells = np.tile(system.cell_of[inputs], 2)
        # These are the pairs of literals about two different state variables that no sample has satisfied yet.
        literals = np.hstack([inputs, -inputs])
        self._unseen = np.ascontiguousarray(literals[np.argwhere(cells[:, None] < cells)])

    def renew(self, blocks: int) -> Iterator[Batch]:
        """Fills the pool by long walks from initial states and short ones from the core, and yields each."""
        blocks = min(blocks, _ROOM // (_BLOCK_BYTES * self._net.inputs))
        pool = np.empty((self._net.inputs, WORDS * blocks), np.int64)
        owners = list[tuple[Batch, int]]()

        def sample_in_lane(lane: int) -> Sample:
            origin, first_lane = owners[lane // LANES]
            return origin.sample(lane - first_lane)

        self._pool = Batch(pool, sample_in_lane)
        self._in_pool = lru_cache(_ROOM // pool[0].nbytes)(lambda gate: Cone(self._net, [gate]).on(pool)[0])
        while (done := len(owners)) < blocks:
            sources = (self.initial, self.surprises or self.core, self.core, self.core)
            source = sources[self._dice.integers(len(sources))] if done else self.initial
            # Drawing twice favours the most recent samples.
            max_ages = self._dice.integers(len(source), size=_STARTS_PER_WALK)
            starts = [source[-1 - age] for age in self._dice.integers(1 + max_ages).tolist()]
            sweeps = min(_LONG_SWEEPS if source is self.initial else _SHORT_SWEEPS, blocks - done)
            batch = self.walker.walk(starts, sweeps, pool[:, WORDS * done : WORDS * (done + sweeps)])
            owners += [(batch, LANES * done)] * sweeps
            # Add states to the corpus that show a pair of values for the first time.
            for block in range(sweeps if blocks <= _MAX_NOVELTY_BLOCKS else 0):
                values = batch.table[:, WORDS * block :][:, :WORDS].copy()
                kept = np.zeros((2, WORDS), np.int64)
                unseen_count = self._net.call("novel", values, self._unseen, len(self._unseen), kept)
                self._unseen = self._unseen[:unseen_count]
                self.core += map(batch.sample, LANES * block + lanes(kept[0]))
            yield Batch(batch.table.copy(), batch.sample)


class Samples(Pool):
    """After `flush`, `truths` is a table of the even atoms in the core."""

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
        if self.flushed == len(self.core):
            return
        if len(self.core) * (len(self.truths) // 8 + self._net.inputs) > _ROOM:
            raise GaveUp
        first = self.flushed // LANES
        self.flushed = len(self.core)
        places = range(first * LANES, self.flushed + -self.flushed % LANES)
        fresh = packed([self.core[at % self.flushed].bits for at in places])
        if more := first * WORDS + fresh.shape[1] - self._table.shape[1]:
            self._table, self.truths = (np.pad(each, ((0, 0), (0, more))) for each in (self._table, self.truths))
        self._table[:, first * WORDS :] = fresh
        self.truths[:, first * WORDS :] = self._atoms.cone.on(fresh)
        if more:  # for each even atom, in how many of 1,024 states it holds
            word_indices = np.arange(_FREQUENCY_WORDS) * self.truths.shape[1] // _FREQUENCY_WORDS
            self.frequencies = counts(self.truths.take(word_indices, axis=1))
        self._rows.cache_clear()

    def _row(self, atom: int) -> int:
        return int.from_bytes((self.truths[atom // 2] ^ -(atom % 2)).tobytes(), "little")

    def occurs(self, atoms: Sequence[int]) -> bool:
        """In the core, as of the last `flush`."""
        return not atoms or reduce(and_, map(self._rows, atoms)) != 0

    def in_core(self, cone: Cone, most: int = 1) -> list[Sample]:
        """Some samples in which all its literals hold."""
        self.flush()
        found = lanes(np.bitwise_and.reduce(cone.on(self._table)))
        return [self.core[at] for at in self._dice.permutation(found[found < self.flushed])[:most]]

    def in_pool(self, literals: Sequence[Literal]) -> Sample | None:
        rows = (self._in_pool(each) if each > 0 else ~self._in_pool(-each) for each in literals)
        return self._any_of(self._pool, reduce(and_, rows))

    def _any_of(self, batch: Batch, row: Array) -> Sample | None:
        if not np.count_nonzero(row):
            return None
        word = self._dice.choice(row.nonzero()[0])
        return batch.sample(int(64 * word + self._dice.choice(lanes(row[word : word + 1]))))

    def violation(self, lemma: Lemma, batch: Batch) -> Sample | None:
        """A state of the batch that violates the lemma, renamed so that it is in the cube itself."""
        for image, row in zip(lemma.images, Cone(self._net, lemma.bad).on(batch.table), strict=True):
            if sample := self._any_of(batch, row):
                return sample.after(*lemma.ways_back[image])
        return None

    def refutes(self, lemma: Lemma) -> bool:
        """If a sample does, the core gets it."""
        pool_matches = ((self.in_pool(cube), swaps) for cube, swaps in lemma.ways_back.items())
        pool_violations = (match.after(*swaps) for match, swaps in pool_matches if match)
        corpus = Batch(self._table, lambda lane: self.core[lane % self.flushed])
        if sample := next(pool_violations, None) or self.violation(lemma, corpus):
            self.core.append(sample)
        return sample is not None

    def refutes_nearby(self, cube: Cube) -> bool:
        """Walks from states that lack only one of the atoms."""
        others = ([self._atoms.literals[each] for each in cube if each != lacking] for lacking in cube)
        starts = [sample for each in others for sample in self.in_core(Cone(self._net, each), _NEARBY_STARTS_PER_ATOM)]
        if starts and (found := self.violation(self._atoms.lemma(cube), self.walker.walk(starts, _NEARBY_SWEEPS))):
            self.surprise(found)
            return True
        return False
