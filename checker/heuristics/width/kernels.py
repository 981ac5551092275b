"""The inner loops of width search, which reaches deep states by keeping only the states that show something new.

Suppose that a step has led to (x=1, y=1) and (x=2, y=2). If it now leads to (x=1, y=2), that state is dropped, but
(x=3, y=1) is kept. A variable such as x is a cell, and a fact such as x=3 is an atom. More and more helper invariants
(lemmas) fail on the way to a bug, so states compete only if the same lemmas are false in them. That set of lemmas is
their partition. Each pair of a partition and a step has a row of bits, for the atoms seen so far.

`search_pass.py` calls three loops on each batch. `generate` appends successors (the candidates) after the stored
states, `classify` computes their partitions, and `sift` stores those with a new atom. For random walks it calls only
`walk` and `classify`. It also makes sure that every array has room for a whole batch, so nothing here checks an index.

The hash tables are far larger than the processor's cache. So one loop prefetches a whole batch's entries, and the next
loop uses them.

The code is translated to LLVM IR, where `@kernel` marks an entry point and `@part` a helper. `tables` holds sizes and
the addresses of arrays, whose 64-bit elements `read_word(address, index)` reads. The main arrays are:

    states   the states, each packed into `tables.words` words
    links    for each state, its parent's index, followed by `STEP_BITS` bits for the step from there
    counts   counters, such as the number of stored states at the index `STORED_COUNT`
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import numpy as np

from tidegauge.checker.core.search.compile.translator.functions import kernel, part, text_of
from tidegauge.checker.core.search.explore.kernels.intrinsics import (
    call_expand,
    call_violated,
    lowest,
    prefetch,
    read_16,
    write_16,
)
from tidegauge.checker.heuristics.width.intrinsics import execute_instruction, read_word, write_word
from tidegauge.checker.heuristics.width.program import LANES
from tidegauge.checker.heuristics.width.tables import (
    DEADLOCK_COUNT,
    DROPPED_COUNT,
    FIRST_ERROR_STATE,
    INDEX_BITS,
    MAX_EXPANSIONS,
    MAX_STEPS,
    PLAIN_BATCH_WORDS,
    PLAIN_WALKS,
    ROW_COUNT,
    START_COUNT,
    STEP_BITS,
    STEP_MASK,
    STOP_TARGETS,
    STORED_COUNT,
    UNMET_TARGETS,
    WALK_COUNT,
    WEIGHTINGS,
    SharedTables,
)

_HASH_MULTIPLIER = 0x3C6EF372FE94F82B
_HASH_SEED = 0x510E527FADE682D1
_LOW_HALF = 0xFFFFFFFF
_INSTRUCTION_BYTES = 20
# For each bit of a state, `tables.cells` has four words about the cell that owns the bit: its shift and its mask within
# the state's word, the number of the atom for its value 0, and the mask for its value after shifting.
_CELL_BYTES = 32
_SHIFT, _CELL_MASK, _FIRST_ATOM, _VALUE_MASK = range(4)
# For each cell that walks limit, `tables.ceilings` has its shift, its mask after shifting, its word, and its limit.
_CEILING_MASK, _WORD, _HIGHEST = range(1, 4)
_STEPS_PER_WEIGHTING = 32  # on average; a power of two
# A walk has few states, so it uses only as much of `tables.seen` as fits in the processor's cache.
_WALK_SLOT_MASK = 0x3FFF
_NEVER = 2**62
_ACTION_BITS = _NEVER - 1 - _LOW_HALF


@part
def _mix_hash(word: Any) -> Any:
    word = (word ^ word >> 32 & _LOW_HALF) * _HASH_MULTIPLIER
    return word ^ word >> 32 & _LOW_HALF


@part
def _expand_state(tables: Any, parent: Any) -> Any:
    """Have the compiled model write a state's successors to `successors`, and the step to each of them to `steps`.

    Return their number, which is negative if a step has a model error, such as a value out of range.
    """
    successor_count = call_expand(
        tables.expand, tables.states + 8 * tables.words * parent, tables.successors, tables.steps
    )
    # Record only the first such state. Its index is stored plus one, so that 0 can mean none.
    if successor_count < 0 and read_word(tables.counts, FIRST_ERROR_STATE) == 0:
        write_word(tables.counts, FIRST_ERROR_STATE, parent + 1)
    return successor_count


@part
def _store_successor(tables: Any, parent: Any, successor: Any, index: Any) -> Any:
    """Copy a successor to this index of the states, link it to its parent, and return its hash."""
    state_hash = _HASH_SEED
    for word in range(tables.words):
        bits = read_word(tables.successors, successor * tables.words + word)
        write_word(tables.states, index * tables.words + word, bits)
        state_hash = _mix_hash(state_hash ^ bits)
    write_word(tables.links, index, parent << STEP_BITS | np.int64(read_16(tables.steps, successor)))
    return state_hash


@part
def _move_state(tables: Any, source: Any, destination: Any) -> None:
    write_word(tables.links, destination, read_word(tables.links, source))
    for word in range(tables.words):
        bits = read_word(tables.states, source * tables.words + word)
        write_word(tables.states, destination * tables.words + word, bits)


@part
def _drop_duplicates(tables: Any, first_candidate: Any, count: Any) -> Any:
    """Drop the candidates that are in `seen`, a cache of recent hashes, and return how many are left."""
    kept_count = 0
    for candidate in range(count):
        state_hash = read_word(tables.lookups, candidate)
        if read_word(tables.seen, state_hash & tables.seen_size - 1) != state_hash:
            write_word(tables.seen, state_hash & tables.seen_size - 1, state_hash)
            _move_state(tables, first_candidate + candidate, first_candidate + kept_count)
            kept_count += 1
    return kept_count


@kernel
def generate(tables: Any, parent_count: Any) -> Any:
    """Append the successors of the states whose indices are in `parents` as candidates, and return their number.

    Use only the steps that are nonzero in `allowed`, and flag them in `taken`, which tells the caller what can run.
    """
    first_candidate = read_word(tables.counts, STORED_COUNT)
    end = first_candidate
    for position in range(parent_count):
        prefetch(tables.states, read_word(tables.parents, position) * tables.words)
    for position in range(parent_count):
        parent = read_word(tables.parents, position)
        for successor in range(_expand_state(tables, parent)):
            step = np.int64(read_16(tables.steps, successor))
            if read_word(tables.allowed, step):
                write_word(tables.taken, step, 1)
                state_hash = _store_successor(tables, parent, successor, end)
                write_word(tables.lookups, end - first_candidate, state_hash)
                prefetch(tables.seen, state_hash & tables.seen_size - 1)
                end += 1
    return _drop_duplicates(tables, first_candidate, end - first_candidate)


@part
def _is_below_ceilings(tables: Any, state: Any) -> Any:
    """Return whether no cell exceeds the highest value that a walk may give it. A mask of 0 ends the list."""
    ceiling = tables.ceilings
    while read_word(ceiling, _CEILING_MASK):
        value = read_word(state, read_word(ceiling, _WORD)) >> read_word(ceiling, _SHIFT)
        if value & read_word(ceiling, _CEILING_MASK) > read_word(ceiling, _HIGHEST):
            return False
        ceiling += _CELL_BYTES
    return True


@part
def _may_take(tables: Any, parent: Any, successor: Any, index: Any, walk_number: Any) -> Any:
    """Return whether a successor is within the ceilings and new to this walk. It is stored at the index to find out."""
    mark = _store_successor(tables, parent, successor, index) + walk_number
    is_new = read_word(tables.seen, mark & _WALK_SLOT_MASK) != mark
    return is_new and _is_below_ceilings(tables, tables.states + 8 * tables.words * index)


@part
def _note_targets(tables: Any, first_state: Any, end: Any) -> Any:
    """Record in `shallowest` where these states meet a target sooner than any before. Return the targets they meet."""
    all_met = np.int64(0)
    for index in range(first_state, end):
        met_targets = np.int64(call_violated(tables.violated, tables.states, index * tables.words))
        met_targets &= read_word(tables.counts, UNMET_TARGETS)
        all_met |= met_targets
        entry = read_word(tables.depths, index) << INDEX_BITS | index
        while met_targets:
            target = np.int64(lowest(met_targets))
            write_word(tables.shallowest, target, min(entry, read_word(tables.shallowest, target)))
            met_targets &= met_targets - 1
    return all_met


@part
def _may_meet_sooner(tables: Any, first_state: Any) -> Any:
    """Return whether one of a walk's next eight states may meet a target sooner than is known. That is rare."""
    met_targets = np.int64(call_violated(tables.violated_by_any, tables.states, first_state * tables.words))
    met_targets &= read_word(tables.counts, UNMET_TARGETS)
    while met_targets:
        known_depth = read_word(tables.shallowest, np.int64(lowest(met_targets))) >> INDEX_BITS
        if read_word(tables.depths, first_state) < known_depth:
            return True
        met_targets &= met_targets - 1
    return False


@part
def _tally_plain_walk(tables: Any, start: Any, depth: Any, end: Any) -> Any:
    """Count a finished walk and its steps, and note the targets that it meets. Return whether the batch must end.

    The walk began in the state `start`, and its other states are the last `depth` before `end`.
    """
    met_targets = _note_targets(tables, start, start + 1)
    for block_start in range(end - depth, end, 8):
        if _may_meet_sooner(tables, block_start):
            met_targets |= _note_targets(tables, block_start, min(block_start + 8, end))
    for index in range(end - depth, end):
        step = read_word(tables.links, index) & STEP_MASK
        write_word(tables.taken, step, read_word(tables.taken, step) + 1)
    must_stop = met_targets & read_word(tables.walk_rules, STOP_TARGETS) != 0
    if depth == read_word(tables.walk_rules, MAX_STEPS):
        # A model error in a further step is beyond the walk's depth.
        write_word(tables.counts, FIRST_ERROR_STATE, 0)
    elif read_word(tables.counts, FIRST_ERROR_STATE):
        return True
    else:
        write_word(tables.counts, DEADLOCK_COUNT, read_word(tables.counts, DEADLOCK_COUNT) + 1)
    write_word(tables.counts, WALK_COUNT, read_word(tables.counts, WALK_COUNT) + 1)
    return must_stop or read_word(tables.counts, WALK_COUNT) == read_word(tables.walk_rules, PLAIN_WALKS)


@part
def _draw_start(tables: Any, random: Any) -> Any:
    """Return the index of a random initial state."""
    return (_mix_hash(random) & _LOW_HALF) * read_word(tables.walk_rules, START_COUNT) >> 32


@kernel
def walk(tables: Any, random: Any) -> Any:
    """Append random walks to the initial states, given a seed, and return the number of states.

    Each enabled step draws a delay, and the walk takes the earliest.

    A weighted walk scales the delay by the step's rarity. `rarities` has a row for each step, in which 0 rules the step
    out, and a weighting is one column of that table. The walk passes over a step that exceeds a ceiling or returns to
    one of its own states. Those are in `seen`, marked with the walk's number.

    A plain walk may take any step, so it ends early only in a deadlock or a model error. All enabled actions are
    equally likely, since an action with few steps, such as a crash, would otherwise be rare.
    """
    is_plain = read_word(tables.walk_rules, PLAIN_WALKS) > 0
    end = read_word(tables.walk_rules, START_COUNT)
    start = _draw_start(tables, random)
    parent = start
    walk_number = 0
    weighting_changes = 0
    for expansions in range(read_word(tables.walk_rules, MAX_EXPANSIONS)):
        # Each walk begins with the next weighting, and now and then moves on to another.
        weighting_changes += (random >> 32 & _STEPS_PER_WEIGHTING - 1) == 0
        weighting = (walk_number + weighting_changes) & (WEIGHTINGS - 1)
        earliest = -1
        least_delay = _NEVER
        action_seed = random
        for successor in range(_expand_state(tables, parent)):
            random = _mix_hash(random + _HASH_SEED)
            step = np.int64(read_16(tables.steps, successor))
            if is_plain:
                # The action draws the high bits, and the step the low ones.
                action_draw = _mix_hash(action_seed ^ read_word(tables.action_keys, step))
                delay = action_draw & _ACTION_BITS | random & _LOW_HALF
                if delay < least_delay:
                    earliest = successor
                    least_delay = delay
            else:
                delay = (random & _LOW_HALF) * read_word(tables.rarities, step * WEIGHTINGS + weighting)
                if delay and delay < least_delay and _may_take(tables, parent, successor, end, walk_number):
                    earliest = successor
                    least_delay = delay
        depth = read_word(tables.depths, parent)
        if earliest < 0 or depth == read_word(tables.walk_rules, MAX_STEPS):
            if is_plain and (
                _tally_plain_walk(tables, start, depth, end) or expansions * tables.words >= PLAIN_BATCH_WORDS
            ):
                return end
            walk_number += 1
            start = _draw_start(tables, random + walk_number)
            parent = start
        else:
            # Store the chosen successor again, since a rejected one may have overwritten it.
            mark = _store_successor(tables, parent, earliest, end) + walk_number
            write_word(tables.seen, mark & _WALK_SLOT_MASK, mark)
            write_word(tables.depths, end, depth + 1)
            parent = end
            end += 1
    return end


@kernel
def classify(tables: Any, count: Any) -> Any:
    """Write each candidate's partition to `partitions`, by interpreting the lemmas on 256 candidates (lanes) at once.

    Return a bit for each unmet target, such as a violated invariant, that some candidate may meet.

    The last block also evaluates leftover data beyond `count`. That is harmless: the arrays have a block to spare,
    nothing reads those partitions, and the caller confirms each target.
    """
    met_targets = np.int64(0)
    for block_start in range(0, count, LANES):
        states = tables.states + 8 * tables.words * (read_word(tables.counts, STORED_COUNT) + block_start)
        for lane in range(min(LANES, count - block_start)):
            write_word(tables.partitions, block_start + lane, 0)
            # Transpose the state into the interpreter's registers, 16 bits into each.
            for piece in range(4 * tables.words):
                write_16(tables.registers, piece * LANES + lane, read_16(states, 4 * tables.words * lane + piece))
            # The compiled model tests the targets in eight states at a time.
            if lane & 7 == 0:
                met_targets |= np.int64(call_violated(tables.violated_by_any, states, lane * tables.words))
        for instruction in range(tables.instructions):
            execute_instruction(tables.code + _INSTRUCTION_BYTES * instruction, tables.registers)
        for lemma in range(tables.lemmas):
            # The sum of these weights has the number of false lemmas in its low 16 bits, and a hash of their set above.
            weight = _mix_hash(_mix_hash(lemma + 1)) << 16 | 1
            # `results` has the offset of the lemma's register, which has a bit for each lane in which the lemma holds.
            for word in range(LANES // 64):
                false_lanes = ~read_word(tables.registers + read_word(tables.results, lemma), word)
                while false_lanes:
                    candidate = block_start + 64 * word + np.int64(lowest(false_lanes))
                    write_word(tables.partitions, candidate, read_word(tables.partitions, candidate) + weight)
                    false_lanes &= false_lanes - 1  # clears the lowest set bit, whose position `lowest` gave
    return met_targets & read_word(tables.counts, UNMET_TARGETS)


@part
def _find_rows(tables: Any, first_candidate: Any, count: Any) -> None:
    """Write the address of each candidate's row to `lookups`, creating the rows that are missing."""
    for candidate in range(count):
        step = read_word(tables.links, first_candidate + candidate) & STEP_MASK
        row_key = _mix_hash(_mix_hash(read_word(tables.partitions, candidate) + 1) + step)
        for word in range(tables.words):
            bits = read_word(tables.states, (first_candidate + candidate) * tables.words + word)
            # To keep more states, the caller sets bits in the mask `split`. States that differ there get separate rows.
            row_key = _mix_hash(row_key ^ bits & read_word(tables.split, word))
        write_word(tables.lookups, candidate, row_key)
        prefetch(tables.slots, row_key & tables.slots_size - 1)
    # Probe the hash table `slots` linearly, modulo its size, a power of two. A slot is 0 if free, and otherwise has the
    # key's upper 32 bits followed by the row's number. There is always a free slot, since the caller stops once the
    # table is half full.
    for candidate in range(count):
        row_key = read_word(tables.lookups, candidate)
        slot = row_key & tables.slots_size - 1
        while read_word(tables.slots, slot) and (read_word(tables.slots, slot) ^ row_key) >> 32:
            slot = slot + 1 & tables.slots_size - 1
        if not read_word(tables.slots, slot):
            write_word(tables.counts, ROW_COUNT, read_word(tables.counts, ROW_COUNT) + 1)
            write_word(tables.slots, slot, row_key >> 32 << 32 | read_word(tables.counts, ROW_COUNT))
        row = tables.rows + 8 * tables.row_words * (read_word(tables.slots, slot) & _LOW_HALF)
        write_word(tables.lookups, candidate, row)
        prefetch(row, 0)
        prefetch(row, tables.row_words - 1)


@kernel
def sift(tables: Any, count: Any) -> Any:
    """Keep the candidates that have an atom that is new to their row, move them together, and return their number.

    `last` holds the previous candidate, and `atoms` has a bit for each of its atoms. The caller starts them at the
    all-zero state. Successive candidates differ in few cells, so `atoms` is updated and never rebuilt: from (x=1, y=2)
    to (x=3, y=2), only the bits for x=1 and x=3 flip.
    """
    first_candidate = read_word(tables.counts, STORED_COUNT)
    _find_rows(tables, first_candidate, count)
    novel_count = 0
    for candidate in range(count):
        for word in range(tables.words):
            previous_bits = read_word(tables.last, word)
            bits = read_word(tables.states, (first_candidate + candidate) * tables.words + word)
            write_word(tables.last, word, bits)
            # Flip the old and the new atom of each changed cell. Atom n is bit n % 64 of word n // 64.
            changed_bits = previous_bits ^ bits
            while changed_bits:
                cell = tables.cells + _CELL_BYTES * (64 * word + np.int64(lowest(changed_bits)))
                changed_bits &= ~read_word(cell, _CELL_MASK)
                for value in (previous_bits, bits):
                    atom = read_word(cell, _FIRST_ATOM) + (
                        value >> read_word(cell, _SHIFT) & read_word(cell, _VALUE_MASK)
                    )
                    write_word(tables.atoms, atom >> 6, read_word(tables.atoms, atom >> 6) ^ 1 << (atom & 63))
        row = read_word(tables.lookups, candidate)
        new_atoms = 0
        for word in range(tables.row_words):
            new_atoms |= read_word(tables.atoms, word) & ~read_word(row, word)
        if new_atoms:
            for word in range(tables.row_words):
                write_word(row, word, read_word(tables.atoms, word) | read_word(row, word))
            _move_state(tables, first_candidate + candidate, first_candidate + novel_count)
            write_word(tables.partitions, novel_count, read_word(tables.partitions, candidate))
            novel_count += 1
    write_word(tables.counts, STORED_COUNT, first_candidate + novel_count)
    write_word(tables.counts, DROPPED_COUNT, read_word(tables.counts, DROPPED_COUNT) + count - novel_count)
    return novel_count


def source(names: Sequence[str]) -> str:
    """Return these loops as LLVM IR. They serve every protocol, and so are compiled only once."""
    # The zeros are sample arguments, from which the translator takes the types.
    arguments = SharedTables(*[0] * len(SharedTables._fields)), 0
    return text_of({globals()[name]: arguments for name in names})
