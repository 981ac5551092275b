"""The inner loops, which run in this order on each batch."""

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
    """Append the successors that were not seen lately, as candidates, and return their number. A state in which a step
    leaves its domain has none."""
    end = get(at.counts, KEPT)
    for place in range(parents):
        parent = get(at.parents, place)
        count = call_expand(at.expand, at.states + 8 * at.words * parent, at.successors, at.steps)
        if count < 0 and get(at.counts, FAULTY) == 0:
            put(at.counts, FAULTY, parent + 1)
        for each in range(count):
            step = np.int64(read_16(at.steps, each))
            if get(at.allowed, step):
                put(at.taken, step, 1)
                hashed = _HASH_SEED
                for word in range(at.words):
                    bits = get(at.successors, each * at.words + word)
                    put(at.states, end * at.words + word, bits)
                    hashed = _mixed(hashed ^ bits)
                put(at.links, end, parent << STEP_BITS | step)
                end += get(at.seen, hashed & SEEN - 1) != hashed
                put(at.seen, hashed & SEEN - 1, hashed)
    return end - get(at.counts, KEPT)


@kernel
def classify(at: Any, count: Any) -> Any:
    """Find the partition of each candidate. Returns a mask that includes the unmet predicates that candidates meet."""
    met = np.int64(0)
    for first in range(0, count, LANES):
        states = at.states + 8 * at.words * (get(at.counts, KEPT) + first)
        for lane in range(min(LANES, count - first)):
            put(at.partitions, first + lane, 0)
            for piece in range(4 * at.words):
                write_16(at.registers, piece * LANES + lane, read_16(states, 4 * at.words * lane + piece))
            if lane & 7 == 0:
                met |= np.int64(call_violated(at.violated_by_any, states, lane * at.words))
        for instruction in range(at.instructions):
            execute(at.code + _INSTRUCTION_BYTES * instruction, at.registers)
        for lemma in range(at.lemmas):
            weight = _mixed(_mixed(lemma + 1)) << 16 | 1
            for word in range(LANES // 64):
                false = ~get(at.registers + get(at.results, lemma), word)
                while false:
                    place = first + 64 * word + np.int64(lowest(false))
                    put(at.partitions, place, get(at.partitions, place) + weight)
                    false &= false - 1
    return met & get(at.counts, UNMET)


@kernel
def sift(at: Any, count: Any) -> Any:
    """Keep the candidates with an atom that is new to their row, and return their number."""
    first = get(at.counts, KEPT)
    kept = 0
    for each in range(count):
        link = get(at.links, first + each)
        partition = get(at.partitions, each)
        put(at.links, first + kept, link)
        put(at.partitions, kept, partition)
        key = _mixed(_mixed(partition + 1) + (link & STEP))
        for word in range(at.words):
            old = get(at.last, word)
            bits = get(at.states, (first + each) * at.words + word)
            put(at.last, word, bits)
            put(at.states, (first + kept) * at.words + word, bits)
            key = _mixed(key ^ bits & get(at.split, word))
            changed = old ^ bits  # neighbours differ in few cells
            while changed:
                cell = at.cells + _CELL_BYTES * (64 * word + np.int64(lowest(changed)))
                changed &= ~get(cell, _CELL_MASK)
                for value in (old, bits):
                    atom = get(cell, _FIRST_ATOM) + (value >> get(cell, _SHIFT) & get(cell, _VALUE_MASK))
                    put(at.atoms, atom >> 6, get(at.atoms, atom >> 6) ^ 1 << (atom & 63))
        slot = key & INDEX - 1
        while get(at.slots, slot) and (get(at.slots, slot) ^ key) >> 32:
            slot = slot + 1 & INDEX - 1
        if not get(at.slots, slot):
            put(at.counts, ROWS, get(at.counts, ROWS) + 1)
            put(at.slots, slot, key >> 32 << 32 | get(at.counts, ROWS))
        row = at.rows + 8 * at.row_words * (get(at.slots, slot) & _LOW_HALF)
        new = 0
        for word in range(at.row_words):
            new |= get(at.atoms, word) & ~get(row, word)
            put(row, word, get(at.atoms, word) | get(row, word))
        kept += new != 0
    put(at.counts, KEPT, first + kept)
    put(at.counts, DROPPED, get(at.counts, DROPPED) + count - kept)
    return kept


def source() -> str:
    """The kernels in LLVM IR. They serve every protocol, and so are compiled only once."""
    return text_of(dict.fromkeys((generate, classify, sift), (Tables(*[0] * len(Tables._fields)), 0)))
