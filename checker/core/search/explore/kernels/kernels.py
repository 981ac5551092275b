"""The inner loop of single-threaded breadth-first search, and the hash table that all compiled breadth-first searches
use.

This code never runs as Python. `compile/translator` turns each `@kernel` into machine code, and inlines each `@part`.
An array is an address, so `read(a, i)` is `a[i]`. `EMPTY` and `ONE` are the unsigned 0 and 1. A `width` is a tuple with
an item for each word of a state, so that `len(width)` is a constant of the compiled code.

`core/visited.py` owns the arrays, and deals with memory whenever `advance` returns. `rows` has the stored states, and
`functions` the protocol's compiled code. `tally.registers` has the number of states (`COUNT`), the next row to expand
(`CURSOR`), the mask of the predicates not yet violated or reached (`UNSEEN`), and the step that assigned a value
outside its domain (`FAULTY`). `advance` repeats these for one `batch` of successors after another:

    fill_batch           expand the next stored states
    _select_candidates   apply symmetry to the successors, hash them, and drop those that were seen a moment ago
    _store_batch         look the others up, store the new states, and test the predicates on them

A slot of the hash table has a tag, the upper half of the state's 64-bit hash, beside the state's row:

    slot   63 ........ 32 | 31 ........ 0
              tag           row + 1          a slot of 0 is empty

Eight slots fill a cache line, and one SIMD instruction compares them all. The first bits of the tag select the home
line, and a full line overflows into the next. So a slot alone determines where it belongs, and doubling the table is
one sweep that reads no state and that threads can share. The other bits of the tag tell nearly all different states
apart. An equal tag proves nothing, so then the whole states are compared.

A lookup mostly waits for memory, first for a line and then for a state's words. Two things reduce the wait without
changing what is found. Most duplicates were generated a moment ago, because independent steps can be taken in either
order, so a small cache of recent states recognises them. The remaining candidates have all their lines and rows
prefetched before any is compared.

Where the processor could not predict a comparison, the code computes both outcomes instead of branching.
"""

from __future__ import annotations

from typing import Any, Final

import numpy as np

from tidegauge.checker.core.search.compile.translator.functions import kernel, part, text_of
from tidegauge.checker.core.search.explore.core.arrays import (
    COUNT,
    CROWDED,
    CURSOR,
    DONE,
    FAULT,
    FAULTY,
    FULL,
    RECENT_BITS,
    UNSEEN,
    Batch,
    Counters,
    Functions,
    Rows,
    Table,
)
from tidegauge.checker.core.search.explore.kernels.intrinsics import (
    call_canonical,
    call_canonical_many,
    call_expand,
    call_violated,
    compare,
    lowest,
    prefetch,
    read,
    read_16,
    read_32,
    write,
    write_16,
    write_32,
)

# Typed, because an operation on an unsigned and a plain integer has a signed result.
EMPTY: Final = np.uint64(0)
ONE: Final = np.uint64(1)
HALF_BITS: Final = np.uint64(32)  # the bits in half a word
LOW_HALF: Final = np.uint64(2**32 - 1)  # the mask of the lower half
_LINE_SLOTS: Final = np.uint64(8)  # and so also the bits in each half of the result of `compare`
_ROWS_AT_ONCE: Final = np.uint64(8)  # rows checked by `violated_by_any`
_BYTE_MASK: Final = np.uint64(2**8 - 1)
_LAST_SLOT: Final = np.uint64(2**7)  # its bit in the result of `compare`
_RECENT_SHIFT: Final = np.uint64(64 - RECENT_BITS)  # from a hash to its entry among the recent states
NO_LOOKAHEAD: Final = np.int64(0)  # if the home lines are already prefetched
LOOKAHEAD: Final = np.int64(32)  # how many states in advance a home line is prefetched
# How far ahead to prefetch in buckets and the frontier, since another thread may have had that memory last.
PREFETCH_WORDS: Final = np.uint64(24)
# Odd numbers without a pattern: the fractions of the golden ratio, of the square root of 3 and of the square root of 5.
_HASH_SEED: Final = np.uint64(0x9E3779B97F4A7C15)
_HASH_FACTOR: Final = np.uint64(0xBB67AE8584CAA73B)
_FINAL_FACTOR: Final = np.uint64(0x3C6EF372FE94F82B)


@part
def _next_line(table: Any, line: Any) -> Any:
    """Return the line into which a full line overflows."""
    return (line + ONE) & table.last


# States, each given as an array of words and the index of its first word


@part
def hash_state(words: Any, start: Any, width: Any) -> Any:
    """Mix the words of a state so that each bit of them reaches the upper half."""
    mixed = _HASH_SEED
    for word in range(len(width)):
        mixed = (mixed ^ read(words, start + np.uint64(word))) * _HASH_FACTOR
        mixed ^= mixed >> HALF_BITS
    return mixed * _FINAL_FACTOR


@part
def are_states_equal(words: Any, start: Any, other_words: Any, other_start: Any, width: Any) -> Any:
    difference = EMPTY
    for word in range(len(width)):
        difference |= read(words, start + np.uint64(word)) ^ read(other_words, other_start + np.uint64(word))
    return difference == EMPTY


@part
def copy_state(words: Any, source: Any, target_words: Any, target: Any, width: Any) -> None:
    """Copy the state at index `source` of `words` to index `target` of `target_words`."""
    for word in range(len(width)):
        write(target_words, target + np.uint64(word), read(words, source + np.uint64(word)))


@part
def prefetch_home_line(table: Any, hashed: Any) -> None:
    prefetch(table.slots, (hashed >> table.shift) * _LINE_SLOTS)


# From a state to its candidates


@part
def seen_recently(batch: Any, hashed: Any, start: Any, width: Any) -> Any:
    """Return whether a state of the batch is in the cache of recent states. Either way, it is there afterwards.

    The first bits of the hash choose an entry, which holds the hash and all words except the last. If those are equal
    then so is the last word, because each step of the hash is invertible.
    """
    entry = (hashed >> _RECENT_SHIFT) * np.uint64(len(width))
    difference = read(batch.recent, entry) ^ hashed
    write(batch.recent, entry, hashed)
    for word in range(len(width) - 1):
        value = read(batch.words, start + np.uint64(word))
        difference |= read(batch.recent, entry + np.uint64(word + 1)) ^ value
        write(batch.recent, entry + np.uint64(word + 1), value)
    return difference == EMPTY


@part
def canonicalise(functions: Any, batch: Any, count: Any) -> None:
    """Replace the first `count` states of the batch by their representatives. The next few may be overwritten."""
    if functions.canonical != 0 and count > 0:
        if functions.canonical_many != 0:
            call_canonical_many(functions.canonical_many, batch.words, count)
        else:
            for i in range(count):
                call_canonical(functions.canonical, batch.words, np.uint64(i * len(functions.width)))


@part
def _select_candidates(functions: Any, table: Any, batch: Any, count: Any) -> Any:
    """Compact the batch to the successors that were not seen recently, and return their number.

    Each is canonicalised and hashed, and its home line is prefetched. `batch.places` gets its original index.
    """
    width = functions.width
    word_count = np.uint64(len(functions.width))
    candidate_count = EMPTY
    canonicalise(functions, batch, count)
    for i in range(count):
        target = candidate_count * word_count
        copy_state(batch.words, np.uint64(i) * word_count, batch.words, target, width)
        hashed = hash_state(batch.words, target, width)
        write(batch.hashes, candidate_count, hashed)
        write(batch.places, candidate_count, i)
        prefetch_home_line(table, hashed)
        # Adds 1 unless it is recent, without a branch.
        candidate_count += ONE - np.uint64(seen_recently(batch, hashed, target, width))
    return np.int64(candidate_count)


@part
def fill_batch(functions: Any, states: Any, batch: Any, count: Any, first: Any, end: Any, batch_size: Any) -> Any:
    """Append the successors of the states from `first` on to the `count` in the batch, until it reaches `batch_size`.

    Without `expand`, each state is its own successor. Return the new count, the next state to expand, and the step that
    leaves a domain in that state, or -1.
    """
    width = functions.width
    successor_count = 1
    while first < end and count < batch_size:
        # These are addresses: a word has 8 bytes, and the number of a step 2.
        state = states + first * len(width) * 8
        target = batch.words + count * len(width) * 8
        prefetch(state, PREFETCH_WORDS)
        if functions.expand == 0:
            copy_state(state, EMPTY, target, EMPTY, width)
        else:
            successor_count = call_expand(functions.expand, state, target, batch.steps + count * 2)
        # `expand` reports a step that leaves a domain as -(step + 1).
        if successor_count < 0:
            return count, first, -successor_count - 1
        for i in range(successor_count):
            write_32(batch.parents, count + i, first)
        count += successor_count
        first += 1
    return count, first, -1


@part
def as_candidates(batch: Any, words: Any, count: Any, width: Any) -> Any:
    """Hash `count` states at the address `words`, and return the batch with these as its candidates."""
    for i in range(count):
        write(batch.hashes, i, hash_state(words, np.uint64(i * len(width)), width))
    return batch._replace(words=words)


# From candidates to new states


@part
def prefetch_rows(table: Any, rows: Any, batch: Any, size: Any, width: Any, ahead: Any) -> None:
    """Find the lines where the lookups continue, and prefetch the states that they point to.

    Unless `ahead` is 0, this also prefetches the home lines, that many candidates in advance.

    A lookup continues in the home line, or in the next one if that is full and lacks the candidate's tag. This stays
    right while the batch is stored: slots are filled once and never emptied. A candidate whose tag is not in its home
    line is given row 0, so as to need no branch.
    """
    for i in range(min(ahead, size)):
        prefetch_home_line(table, read(batch.hashes, i))
    for i in range(size):
        if ahead != 0:
            prefetch_home_line(table, read(batch.hashes, min(i + ahead, size - 1)))
        hashed = read(batch.hashes, i)
        line = hashed >> table.shift
        # Bits 0 to 7 mark the slots with this tag, and bits 8 to 15 the empty slots.
        match_bits = compare(table.slots, line, hashed)
        tag_bits = match_bits & _BYTE_MASK
        has_tag = np.uint64(tag_bits != EMPTY)
        # The first slot with the tag, or the last slot if there is none.
        slot = read(table.slots, line * _LINE_SLOTS + lowest(tag_bits | _LAST_SLOT))
        # A slot has its row plus one. `EMPTY - has_tag` is all ones if the tag was found, and otherwise zero.
        row = (slot & LOW_HALF & (EMPTY - has_tag)) - has_tag
        line = (line + np.uint64(match_bits == EMPTY)) & table.last  # a full line without the tag overflows
        prefetch(table.slots, line * _LINE_SLOTS)  # to read it now would wait for memory
        write(batch.lines, i, line)
        write(batch.rows, i, row)
        write(batch.tagged, i, has_tag)
        prefetch(rows.words, row * np.uint64(len(width)))
        prefetch(rows.words, (row + ONE) * np.uint64(len(width)) - ONE)  # a row may span two lines


@part
def _list_unmatched(rows: Any, batch: Any, size: Any, width: Any) -> Any:
    """List in `batch.fresh` the candidates that differ from their prefetched rows, and return their number."""
    word_count = np.uint64(len(width))
    unmatched_count = EMPTY
    for i in range(size):
        candidate = np.uint64(i)
        is_equal = are_states_equal(
            rows.words, read(batch.rows, i) * word_count, batch.words, candidate * word_count, width
        )
        write(batch.fresh, unmatched_count, candidate)
        # Adds 1 unless its row has both its tag and its words, without a branch.
        unmatched_count += ONE - (read(batch.tagged, i) & np.uint64(is_equal))
    return np.int64(unmatched_count)


@part
def find_slot(table: Any, rows: Any, batch: Any, candidate: Any, width: Any) -> Any:
    """Return the index of the slot that holds a candidate, or of the empty slot where it belongs."""
    line = read(batch.lines, candidate)
    hashed = read(batch.hashes, candidate)
    word_count = np.uint64(len(width))
    while True:
        match_bits = compare(table.slots, line, hashed)
        tag_bits = match_bits & _BYTE_MASK
        while tag_bits != EMPTY:
            slot_index = line * _LINE_SLOTS + lowest(tag_bits)
            row = (read(table.slots, slot_index) & LOW_HALF) - ONE
            if are_states_equal(rows.words, row * word_count, batch.words, candidate * word_count, width):
                return slot_index
            tag_bits &= tag_bits - ONE  # clears the lowest bit
        if (match_bits >> _LINE_SLOTS) != EMPTY:  # the line has an empty slot
            return line * _LINE_SLOTS + lowest(match_bits >> _LINE_SLOTS)
        line = _next_line(table, line)


@part
def store_new_states(table: Any, rows: Any, batch: Any, size: Any, width: Any, ahead: Any, tally: Any) -> Any:
    """Store those of the first `size` candidates that are new, in order, and list them in `batch.fresh`.

    Return the candidate for which no row is left, or -1. The table must have more than `size` empty slots.
    """
    prefetch_rows(table, rows, batch, size, width, ahead)
    word_count = np.uint64(len(width))
    count = read(tally.registers, COUNT)
    first_new_row = count
    for i in range(_list_unmatched(rows, batch, size, width)):
        candidate = read(batch.fresh, i)
        slot_index = find_slot(table, rows, batch, candidate, width)
        if read(table.slots, slot_index) == EMPTY:
            if count == rows.most:
                return np.int64(candidate)
            copy_state(batch.words, candidate * word_count, rows.words, count * word_count, width)
            write(batch.fresh, count - first_new_row, candidate)
            count += ONE
            # The slot gets the tag and the row plus one, which `count` now is.
            write(table.slots, slot_index, (read(batch.hashes, candidate) & ~LOW_HALF) | count)
            write(tally.registers, COUNT, count)
    return -1


@part
def _store_parents(rows: Any, batch: Any, first: Any, end: Any) -> None:
    """Store the parents and steps of the rows from `first` up to `end`, which are the candidates listed in `fresh`."""
    for i in range(end - first):
        successor = read(batch.places, read(batch.fresh, i))
        write_32(rows.parents, first + i, read_32(batch.parents, successor))
        write_16(rows.steps, first + i, read_16(batch.steps, successor))


@part
def check_predicates(functions: Any, rows: Any, first: Any, end: Any, tally: Any) -> None:
    """Test the predicates on the rows from `first` up to `end`, and record the first row that meets each.

    Rows are tested eight at a time, as long as there is nothing to record.
    """
    unmet_mask = read(tally.registers, UNSEEN)
    word_count = np.uint64(len(functions.width))
    if unmet_mask == EMPTY:
        return
    while first < end:
        can_test_eight = functions.violated_by_any != 0 and end - first >= _ROWS_AT_ONCE
        if (
            can_test_eight
            and (call_violated(functions.violated_by_any, rows.words, first * word_count) & unmet_mask) == EMPTY
        ):
            first += _ROWS_AT_ONCE
            continue
        newly_met = call_violated(functions.violated, rows.words, first * word_count) & unmet_mask
        unmet_mask ^= newly_met
        while newly_met != EMPTY:
            write(tally.first, lowest(newly_met), first)
            newly_met &= newly_met - ONE  # clears the lowest bit
        first += ONE
    write(tally.registers, UNSEEN, unmet_mask)


@part
def count_steps(batch: Any, successors: Any, tally: Any) -> None:
    """Count the first successors of a batch, new or not, for the steps that led to them."""
    for i in range(successors):
        step = read_16(batch.steps, i)
        write(tally.steps, step, read(tally.steps, step) + ONE)


@part
def _store_batch(functions: Any, table: Any, rows: Any, batch: Any, size: Any, successors: Any, tally: Any) -> Any:
    """Look up and store `size` candidates, which came from so many `successors`. Return False if the rows run out.

    Every successor up to that point counts for its step, new or not.
    """
    first = read(tally.registers, COUNT)
    rejected_candidate = store_new_states(table, rows, batch, size, functions.width, NO_LOOKAHEAD, tally)
    end = read(tally.registers, COUNT)
    _store_parents(rows, batch, first, end)
    check_predicates(functions, rows, first, end, tally)
    if rejected_candidate >= 0:
        successors = np.int64(read(batch.places, rejected_candidate))
    count_steps(batch, successors, tally)
    return rejected_candidate < 0


@kernel
def advance(functions: Any, table: Any, rows: Any, batch: Any, given: Any, most: Any, tally: Any, end: Any) -> Any:
    """Expand the rows from the cursor up to `end`, and return why it stopped.

    The batch starts with `given` initial states, with their steps and parents. `most` successors make a batch, and its
    arrays have room for the successors of one more state.
    """
    cursor = np.int64(read(tally.registers, CURSOR))
    while given > 0 or cursor < end:
        # Every state of the next batch may be new, so the table must have room for the longest possible batch.
        if np.int64(read(tally.registers, COUNT)) + batch.longest > table.most:
            return CROWDED  # the caller must grow the table
        successor_count, cursor, faulty_step = fill_batch(functions, rows.words, batch, given, cursor, end, most)
        candidate_count = _select_candidates(functions, table, batch, successor_count)
        if not _store_batch(functions, table, rows, batch, candidate_count, successor_count, tally):
            return FULL
        write(tally.registers, CURSOR, cursor)
        if faulty_step >= 0:
            write(tally.registers, FAULTY, faulty_step)
            return FAULT
        given = 0
    return DONE


# Doubling the table


@part
def _count_used_slots(slots: Any, line: Any) -> Any:
    """Count the used slots of a line, which is filled in order."""
    empty_slots = compare(slots, line, EMPTY) >> _LINE_SLOTS
    return lowest(empty_slots | (_BYTE_MASK + ONE))  # the added bit gives 8 for a full line


@part
def _count_used_in_pair(table: Any, line: Any) -> Any:
    """Count the used slots of a line and of the next line, and return the counts in a byte each."""
    return _count_used_slots(table.slots, line) | (_count_used_slots(table.slots, line + ONE) << _LINE_SLOTS)


@part
def place_slot(table: Any, slot: Any, first: Any, lines: Any) -> Any:
    """Put a slot into the first line with room, from its home line on.

    Return False if that would leave the `lines` lines that begin at `first`.
    """
    line = slot >> table.shift
    while line - first < lines:
        used_slots = _count_used_slots(table.slots, line)
        if used_slots < _LINE_SLOTS:
            write(table.slots, line * _LINE_SLOTS + used_slots, slot)
            return True
        line = _next_line(table, line)
    return False


@kernel
def move(old: Any, first: Any, end: Any, table: Any) -> Any:
    """Move the lines from `first` up to `end` of an old table into a table of twice the size.

    A slot that is in its home line goes to one of two new lines, whose used slots are counted in two bytes of a word. A
    slot that had overflowed, or finds its new line full, goes through `place_slot`.

    Only the new lines of this range are written, so that threads can share the work. Slots that belong elsewhere are
    gathered at the start of the old lines, and their number is returned.
    """
    postponed_count = EMPTY
    start = np.uint64(first)
    lines = np.uint64(end - first)
    for i in range(first, end):
        line = np.uint64(i)
        home = line + line  # the slots of old line n belong in new lines 2n and 2n + 1
        pair_counts = _count_used_in_pair(table, home)
        for j in range(np.int64(_count_used_slots(old, line))):
            slot = read(old, line * _LINE_SLOTS + np.uint64(j))
            side = (slot >> table.shift) - home  # 0 or 1, unless the slot had overflowed
            used_slots = (pair_counts >> (side * _LINE_SLOTS)) & _BYTE_MASK
            if side > ONE or used_slots == _LINE_SLOTS:
                if not place_slot(table, slot, start + start, lines + lines):
                    write(old, start * _LINE_SLOTS + postponed_count, slot)
                    postponed_count += ONE
                pair_counts = _count_used_in_pair(table, home)
            else:
                write(table.slots, (home + side) * _LINE_SLOTS + used_slots, slot)
                pair_counts += ONE << (side * _LINE_SLOTS)
    return postponed_count


def examples(words: int) -> tuple[Functions, Table, Rows, Batch, Counters]:
    """Example arguments for the kernels, for states of this many words. Only their types matter."""
    # A plain 0 stands for a signed number or an address, and `EMPTY` for an unsigned number.
    functions = Functions(0, 0, 0, 0, (0,) * words)
    table = Table(0, EMPTY, EMPTY, 0)
    rows = Rows(0, 0, 0, EMPTY)
    return functions, table, rows, Batch(*[0] * len(Batch._fields)), Counters(0, 0, 0)


def source(words: int) -> str:
    """Return the kernels in LLVM IR, for states of this many words."""
    functions, table, rows, batch, tally = examples(words)
    return text_of({advance: (functions, table, rows, batch, 0, 0, tally, 0), move: (0, 0, 0, table)})
