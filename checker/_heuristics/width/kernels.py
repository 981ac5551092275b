"""The inner loops of width search, which reaches deep states by keeping only the states that show something new.

They are written in a subset of Python that is translated to LLVM IR. `search_pass.py` calls `generate`, `classify` and
`sift` by name, in this order, on each batch. `tables` holds sizes and the addresses of the shared arrays. A state is
packed into `tables.words` words, and a batch's candidates follow the stored states in `tables.states`.

A state's partition is the set of lemmas that are false in it. An atom says that a cell (one scalar of the state) has a
certain value. For each partition and step, a row of bits records the atoms seen so far.
"""

from __future__ import annotations

from typing import Any

import numpy as np

from tidegauge.checker._core.compile.translator.functions import kernel, part, text_of
from tidegauge.checker._core.explore.kernels.intrinsics import call_expand, call_violated, lowest, read_16, write_16
from tidegauge.checker._heuristics.width.intrinsics import execute, get, put
from tidegauge.checker._heuristics.width.program import LANES
from tidegauge.checker._heuristics.width.tables import (
    DROPPED,
    FAULTY,
    INDEX,
    KEPT,
    ROWS,
    SEEN,
    STEP,
    STEP_BITS,
    UNMET,
    Tables,
)

_HASH_MULTIPLIER = 0x3C6EF372FE94F82B
_HASH_SEED = 0x510E527FADE682D1
_LOW_HALF = 0xFFFFFFFF
_INSTRUCTION_BYTES = 20
# An entry of `tables.cells` has these four words.
_CELL_BYTES = 32
_SHIFT, _CELL_MASK, _FIRST_ATOM, _VALUE_MASK = range(4)


@part
def _mixed(word: Any) -> Any:
    word = (word ^ word >> 32 & _LOW_HALF) * _HASH_MULTIPLIER
    return word ^ word >> 32 & _LOW_HALF


@kernel
def generate(at: Any, parents: Any) -> Any:
    """Append the parents' successors as candidates, unless they were seen recently, and return their number.

    A parent in which a step takes a value out of its domain gives a negative count, and has no successors.
    """
    end = get(at.counts, KEPT)
    for position in range(parents):
        parent = get(at.parents, position)
        successor_count = call_expand(at.expand, at.states + 8 * at.words * parent, at.successors, at.steps)
        if successor_count < 0 and get(at.counts, FAULTY) == 0:
            put(at.counts, FAULTY, parent + 1)
        for successor in range(successor_count):
            step = np.int64(read_16(at.steps, successor))
            if get(at.allowed, step):
                put(at.taken, step, 1)
                state_hash = _HASH_SEED
                for word in range(at.words):
                    bits = get(at.successors, successor * at.words + word)
                    put(at.states, end * at.words + word, bits)
                    state_hash = _mixed(state_hash ^ bits)
                put(at.links, end, parent << STEP_BITS | step)
                # A duplicate does not advance the end, so the next successor overwrites it.
                end += get(at.seen, state_hash & SEEN - 1) != state_hash
                put(at.seen, state_hash & SEEN - 1, state_hash)
    return end - get(at.counts, KEPT)


@kernel
def classify(at: Any, count: Any) -> Any:
    """Compute each candidate's partition, by interpreting the lemmas on 256 candidates (lanes) at once.

    Return a mask that includes every target of the search that a candidate is the first to meet.
    """
    met_targets = np.int64(0)
    for block_start in range(0, count, LANES):
        states = at.states + 8 * at.words * (get(at.counts, KEPT) + block_start)
        for lane in range(min(LANES, count - block_start)):
            put(at.partitions, block_start + lane, 0)
            # Transpose the state into the interpreter's registers, 16 bits into each.
            for piece in range(4 * at.words):
                write_16(at.registers, piece * LANES + lane, read_16(states, 4 * at.words * lane + piece))
            # One call tests eight states.
            if lane & 7 == 0:
                met_targets |= np.int64(call_violated(at.violated_by_any, states, lane * at.words))
        for instruction in range(at.instructions):
            execute(at.code + _INSTRUCTION_BYTES * instruction, at.registers)
        for lemma in range(at.lemmas):
            # The sum of these weights has the number of false lemmas in its low 16 bits, and a hash of their set above.
            weight = _mixed(_mixed(lemma + 1)) << 16 | 1
            for word in range(LANES // 64):
                false_lanes = ~get(at.registers + get(at.results, lemma), word)
                while false_lanes:
                    candidate = block_start + 64 * word + np.int64(lowest(false_lanes))
                    put(at.partitions, candidate, get(at.partitions, candidate) + weight)
                    false_lanes &= false_lanes - 1
    return met_targets & get(at.counts, UNMET)


@kernel
def sift(at: Any, count: Any) -> Any:
    """Keep the candidates that have an atom that is new to their row, move them together, and return their number."""
    first_candidate = get(at.counts, KEPT)
    novel_count = 0
    for candidate in range(count):
        link = get(at.links, first_candidate + candidate)
        partition = get(at.partitions, candidate)
        put(at.links, first_candidate + novel_count, link)
        put(at.partitions, novel_count, partition)
        row_key = _mixed(_mixed(partition + 1) + (link & STEP))
        for word in range(at.words):
            previous_bits = get(at.last, word)
            bits = get(at.states, (first_candidate + candidate) * at.words + word)
            put(at.last, word, bits)
            put(at.states, (first_candidate + novel_count) * at.words + word, bits)
            row_key = _mixed(row_key ^ bits & get(at.split, word))
            # Successive candidates differ in few cells, so toggle only the old and the new atom of each changed cell.
            changed_bits = previous_bits ^ bits
            while changed_bits:
                cell = at.cells + _CELL_BYTES * (64 * word + np.int64(lowest(changed_bits)))
                changed_bits &= ~get(cell, _CELL_MASK)
                for value in (previous_bits, bits):
                    atom = get(cell, _FIRST_ATOM) + (value >> get(cell, _SHIFT) & get(cell, _VALUE_MASK))
                    put(at.atoms, atom >> 6, get(at.atoms, atom >> 6) ^ 1 << (atom & 63))
        # Find or create the row by linear probing. A slot has the key's upper half and the row's number.
        slot = row_key & INDEX - 1
        while get(at.slots, slot) and (get(at.slots, slot) ^ row_key) >> 32:
            slot = slot + 1 & INDEX - 1
        if not get(at.slots, slot):
            put(at.counts, ROWS, get(at.counts, ROWS) + 1)
            put(at.slots, slot, row_key >> 32 << 32 | get(at.counts, ROWS))
        row = at.rows + 8 * at.row_words * (get(at.slots, slot) & _LOW_HALF)
        new_atoms = 0
        for word in range(at.row_words):
            new_atoms |= get(at.atoms, word) & ~get(row, word)
            put(row, word, get(at.atoms, word) | get(row, word))
        novel_count += new_atoms != 0
    put(at.counts, KEPT, first_candidate + novel_count)
    put(at.counts, DROPPED, get(at.counts, DROPPED) + count - novel_count)
    return novel_count


def source() -> str:
    """Return the loops as LLVM IR. They serve every protocol, and so are compiled only once."""
    return text_of(dict.fromkeys((generate, classify, sift), (Tables(*[0] * len(Tables._fields)), 0)))
