"""Collects reachable states by random walks, so that wrong guesses of lemmas are discarded before any costly proof.

Suppose that a guess forbids the combination "A leads and A is down". Such a combination is a cube, and its conditions
are atoms. One sampled state in which A leads while down refutes the guess.

There are two collections of states. The pool is large, and `renew` replaces it. The corpus is small and permanent: as
in a fuzzer, it keeps the states that showed something new or refuted a guess, and later walks start there. `cubes.py`
builds guesses that agree with the corpus, and `proof_search.py` tests them against the pool.

Both are stored as tables, with a row for each bit of the state and a bit position (lane) for each state, so that one
AND of two rows tests all states. Tables grow in blocks of `LANES` = 256 states, which take `BLOCK_WORDS` = 4 words. A
condition is given as a literal: the number of the gate that computes it in a Boolean circuit, negative for "not".
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import lru_cache, reduce
from operator import and_
from typing import Final

import numpy as np

from tidegauge.checker.core.prove.circuit import Literal
from tidegauge.checker.heuristics.learn.atoms import Atoms, Cube
from tidegauge.checker.heuristics.learn.batch_circuit import (
    BLOCK_WORDS,
    LANES,
    Array,
    CircuitEvaluator,
    GaveUp,
    count_true,
    pack_states,
    true_lanes,
)
from tidegauge.checker.heuristics.learn.transition_system import Lemma, Transition, TransitionSystem
from tidegauge.checker.heuristics.learn.walks import Sample, SampleBatch, Walker

#: This limit applies separately to the pool, the cached values of gates in the pool, and the corpus.
_MAX_BYTES: Final = 200_000_000
_MAX_PAIRED_INPUTS: Final = 1_000
_BLOCK_BYTES: Final = 32
#: A larger pool is not searched for new pairs of values.
_MAX_NOVELTY_BLOCKS: Final = 1024
# how many words of a row are read to estimate how often an atom holds
_FREQUENCY_WORDS: Final = 16
_STARTS_PER_WALK: Final = 64
_NEARBY_STARTS_PER_ATOM: Final = 12
# The lengths of walks. A sweep offers each step once, and gives one block of states.
_LONG_SWEEPS: Final = 16
_SHORT_SWEEPS: Final = 4
_NEARBY_SWEEPS: Final = 6


class SamplePool:
    """Draws the samples. There is no pool until `renew` has run to its end.

    `refuting_samples` are the states of the corpus that deserve extra walks, because they refuted a lemma.
    """

    def __init__(self, system: TransitionSystem) -> None:
        self._rng = system.rng
        self._circuit = system.circuit
        self.initial = [Sample(system.encode_state(state)) for state in system.protocol.initial]
        self.corpus = list(self.initial)
        self.refuting_samples = list[Sample]()
        self.walker = Walker(system, self.initial[0])
        # Inputs 0 and 1 are constants. The number of pairs grows quadratically, so only some inputs are paired.
        inputs = np.sort(self._rng.permutation(np.arange(2, self._circuit.input_count))[:_MAX_PAIRED_INPUTS])
        cells = np.tile(system.cell_of_input[inputs], 2)
        # These are the pairs of literals about two different state variables that no sample has satisfied yet.
        literals = np.hstack([inputs, -inputs])
        self._unseen_pairs = np.ascontiguousarray(literals[np.argwhere(cells[:, None] < cells)])

    def renew(self, blocks: int) -> Iterator[SampleBatch]:
        """Refill the pool by long walks from initial states and short walks from the corpus, and yield each batch."""
        blocks = min(blocks, _MAX_BYTES // (_BLOCK_BYTES * self._circuit.input_count))
        pool = np.empty((self._circuit.input_count, BLOCK_WORDS * blocks), np.int64)
        # For each block, keep the batch of walks that filled it and that batch's first lane, to look a state up again.
        block_origins = list[tuple[SampleBatch, int]]()

        def sample_in_lane(lane: int) -> Sample:
            origin, first_lane = block_origins[lane // LANES]
            return origin.sample(lane - first_lane)

        self.pool = SampleBatch(pool, sample_in_lane)
        # Compute a gate's row for the whole pool when it is first needed, and cache as many rows as fit.
        self._gate_values = lru_cache(_MAX_BYTES // pool[0].nbytes)(
            lambda gate: CircuitEvaluator(self._circuit, [gate]).evaluate_table(pool)[0]
        )
        while (filled_blocks := len(block_origins)) < blocks:
            source = self._pick_source() if filled_blocks else self.initial
            starts = self._pick_starts(source)
            sweeps = min(_LONG_SWEEPS if source is self.initial else _SHORT_SWEEPS, blocks - filled_blocks)
            next_blocks = pool[:, BLOCK_WORDS * filled_blocks : BLOCK_WORDS * (filled_blocks + sweeps)]
            batch = self.walker.walk(starts, sweeps, out=next_blocks)
            block_origins += [(batch, LANES * filled_blocks)] * sweeps
            if blocks <= _MAX_NOVELTY_BLOCKS:
                for block in range(sweeps):
                    self._keep_novel_states(batch, block)
            yield SampleBatch(batch.table.copy(), batch.sample)

    def take_steps(self, steps: Sequence[Transition]) -> list[Sample]:
        """Return up to `LANES` random states that one of these steps reaches from the pool."""
        are_enabled = CircuitEvaluator(self._circuit, [step.guard for step in steps]).evaluate_table(self.pool.table)
        lanes = [self._rng.permutation(true_lanes(row))[: max(1, LANES // len(steps))] for row in are_enabled]
        choices = [(step, lane) for step, own_lanes in zip(steps, lanes, strict=True) for lane in own_lanes.tolist()]
        return [self.pool.sample(lane).after(step) for step, lane in choices[:LANES]]

    def _pick_source(self) -> list[Sample]:
        """Choose where the next walks start. The corpus is listed twice, so that at least half start there."""
        sources = (self.initial, self.refuting_samples or self.corpus, self.corpus, self.corpus)
        return sources[int(self._rng.integers(len(sources)))]

    def _pick_starts(self, source: list[Sample]) -> list[Sample]:
        """Pick random samples. Drawing an age below a random limit favours the most recent."""
        max_ages = self._rng.integers(len(source), size=_STARTS_PER_WALK)
        return [source[-1 - age] for age in self._rng.integers(1 + max_ages).tolist()]

    def _keep_novel_states(self, batch: SampleBatch, block: int) -> None:
        """Add to the corpus the states of one block that are the first to satisfy one of `_unseen_pairs`."""
        states = batch.table[:, BLOCK_WORDS * block : BLOCK_WORDS * (block + 1)].copy()
        out = np.zeros((2, BLOCK_WORDS), np.int64)
        # This machine-code loop fills `out`, and moves the pairs that remain unseen to the front of their array.
        unseen_count = self._circuit.call_kernel("novel", states, self._unseen_pairs, len(self._unseen_pairs), out)
        novel_lanes, _scratch = out
        self._unseen_pairs = self._unseen_pairs[:unseen_count]
        self.corpus += map(batch.sample, LANES * block + true_lanes(novel_lanes))


class Samples(SamplePool):
    """Finds samples that satisfy a condition or violate a lemma.

    `atom_values` is a table of the even atoms' values in the corpus. Atom `2n + 1` is the negation of atom `2n`.
    Call `index_corpus` before reading that table or `frequencies`, by which `cubes.py` ranks the atoms.
    """

    def __init__(self, system: TransitionSystem, atoms: Atoms) -> None:
        super().__init__(system)
        self._atoms = atoms
        self._corpus_table, self.atom_values = (
            np.empty((rows, 0), np.int64) for rows in (self._circuit.input_count, len(atoms.evaluator.roots))
        )
        # how many states of the corpus the tables have
        self.indexed_count = 0
        self._atom_bits = lru_cache(maxsize=None)(self._compute_atom_bits)

    def add_refuting_sample(self, sample: Sample) -> None:
        self.corpus.append(sample)
        self.refuting_samples.append(sample)

    def index_corpus(self) -> None:
        """Bring the tables up to date with the states that were added to the corpus."""
        if self.indexed_count == len(self.corpus):
            return
        # A state takes a bit for each atom and a byte for each input. Stop learning if that is too much memory.
        if len(self.corpus) * (len(self.atom_values) // 8 + self._circuit.input_count) > _MAX_BYTES:
            raise GaveUp
        # The last block was padded with repeated states, so it is rebuilt along with the new blocks.
        first_block = self.indexed_count // LANES
        self.indexed_count = len(self.corpus)
        padded_indices = range(first_block * LANES, self.indexed_count + -self.indexed_count % LANES)
        new_blocks = pack_states([self.corpus[index % self.indexed_count].bits for index in padded_indices])
        if extra_words := first_block * BLOCK_WORDS + new_blocks.shape[1] - self._corpus_table.shape[1]:
            self._corpus_table, self.atom_values = (
                np.pad(table, ((0, 0), (0, extra_words))) for table in (self._corpus_table, self.atom_values)
            )
        self._corpus_table[:, first_block * BLOCK_WORDS :] = new_blocks
        self.atom_values[:, first_block * BLOCK_WORDS :] = self._atoms.evaluator.evaluate_table(new_blocks)
        # Count for each even atom in how many of 1,024 states it holds, taken from all over the corpus.
        if extra_words:
            word_indices = np.arange(_FREQUENCY_WORDS) * self.atom_values.shape[1] // _FREQUENCY_WORDS
            self.frequencies = count_true(self.atom_values.take(word_indices, axis=1))
        self._atom_bits.cache_clear()

    def _compute_atom_bits(self, atom: int) -> int:
        """Return an integer with a bit for each state of the corpus in which the atom holds. XOR with -1 negates."""
        return int.from_bytes((self.atom_values[atom // 2] ^ -(atom % 2)).tobytes(), "little")

    def occurs_in_corpus(self, atoms: Sequence[int]) -> bool:
        """Return whether the atoms are true together in some state of the corpus, as of the last `index_corpus`."""
        return not atoms or reduce(and_, map(self._atom_bits, atoms)) != 0

    def find_in_corpus(self, conditions: CircuitEvaluator, limit: int = 1) -> list[Sample]:
        """Return up to `limit` random states of the corpus in which all the conditions hold."""
        self.index_corpus()
        matching_lanes = true_lanes(np.bitwise_and.reduce(conditions.evaluate_table(self._corpus_table)))
        return [
            self.corpus[index]
            for index in self._rng.permutation(matching_lanes[matching_lanes < self.indexed_count])[:limit]
        ]

    def find_in_pool(self, literals: Sequence[Literal]) -> Sample | None:
        """Return a random state of the pool in which all the literals are true, if there is one."""
        rows = (self._gate_values(literal) if literal > 0 else ~self._gate_values(-literal) for literal in literals)
        return self._pick_sample(self.pool, reduce(and_, rows))

    def _pick_sample(self, batch: SampleBatch, lane_mask: Array) -> Sample | None:
        """Return a random sample among the lanes that are set in the mask, or None if no lane is set."""
        if not np.count_nonzero(lane_mask):
            return None
        word = self._rng.choice(lane_mask.nonzero()[0])
        return batch.sample(int(64 * word + self._rng.choice(true_lanes(lane_mask[word : word + 1]))))

    def find_violation(self, lemma: Lemma, batch: SampleBatch) -> Sample | None:
        """Return a state of the batch that violates the lemma.

        Replicas are interchangeable, so a lemma about A forbids the same of B. `lemma.cubes` has the literals of each
        such copy, and `violations` their ANDs. A state that matches B's copy is returned with A and B swapped.
        """
        for cube, row in zip(
            lemma.cubes, CircuitEvaluator(self._circuit, lemma.violations).evaluate_table(batch.table), strict=True
        ):
            if sample := self._pick_sample(batch, row):
                return sample.after(*lemma.swaps_to_first_cube[cube])
        return None

    def try_refute(self, lemma: Lemma) -> bool:
        """Return whether some sample violates the lemma, and if so, add that sample to the corpus.

        This is the routine test of a new guess against states already drawn, so the sample gets no extra walks.
        """
        # Try the pool first, and then the corpus. Lanes past the end of the corpus repeat its states.
        pool_matches = ((self.find_in_pool(literals), swaps) for literals, swaps in lemma.swaps_to_first_cube.items())
        pool_violations = (match.after(*swaps) for match, swaps in pool_matches if match)
        corpus = SampleBatch(self._corpus_table, lambda lane: self.corpus[lane % self.indexed_count])
        if sample := next(pool_violations, None) or self.find_violation(lemma, corpus):
            self.corpus.append(sample)
        return sample is not None

    def try_reach_cube(self, cube: Cube) -> bool:
        """Return whether short walks reach the cube from states that satisfy all but one of its atoms.

        A `Cube` lists atoms by number. A state found here is of a kind that the pool missed, so it gets extra walks.
        """
        near_misses = ([self._atoms.literals[atom] for atom in cube if atom != omitted] for omitted in cube)
        starts = [
            sample
            for literals in near_misses
            for sample in self.find_in_corpus(CircuitEvaluator(self._circuit, literals), _NEARBY_STARTS_PER_ATOM)
        ]
        if starts and (
            violation := self.find_violation(
                self._atoms.lemma_forbidding(cube), self.walker.walk(starts, _NEARBY_SWEEPS)
            )
        ):
            self.add_refuting_sample(violation)
            return True
        return False
