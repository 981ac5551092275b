"""The inner loops of a parallel breadth-first search, whose visited set is divided by hash into shards.

`round_kernels.py` and `threads/shards.py` call them. The work is split where states pass between threads:

    expand     put the successors of frontier states into an outbox, which has a bucket for each shard
    insert     store a bucket's new states in its shard, and respond with their indices in the bucket (`news`)
    arrange    write the new states to the next frontier, in the order in which they were generated
    index      rebuild a shard's hash table from its states

Suppose that `expand` generates a, b and c, of which b hashes to shard 1, and the others to shard 0. Shard 0 knows a
already. After `insert`, the outbox has:

    words     [a, c], [b]          the buckets, each with space for `outbox.room` states
    filled    2, 1                 their sizes
    origins   shards 0, 1, 0       in the order of generation, each packed with the state's step and parent
    news      [1, end], [0, end]   the responses

`arrange` follows the origins through the buckets, skips a, and writes b and c to `rows`, with their parents and steps.

This code never runs as Python. Each `@kernel` is translated to machine code, with each `@part` inlined. An array is an
address, so `read(a, i)` is `a[i]`. `EMPTY` and `ONE` are the unsigned 0 and 1, so `read(a, EMPTY)` is `a[0]`.
`functions` is the model's compiled code, and a state has `len(functions.width)` words. `batch` is the thread's scratch
space for states, and `tally` counts the steps taken and the states stored.
"""

from __future__ import annotations

from typing import Any, Final

import numpy as np

from tidegauge.checker.core.search.compile.translator.functions import kernel, part
from tidegauge.checker.core.search.explore.core.arrays import COUNT, CURSOR, FAULTY, NO_PARENT
from tidegauge.checker.core.search.explore.kernels.intrinsics import (
    prefetch_to_write,
    read,
    read_16,
    read_32,
    write,
    write_16,
    write_32,
)
from tidegauge.checker.core.search.explore.kernels.kernels import (
    EMPTY,
    HALF_BITS,
    LOOKAHEAD,
    LOW_HALF,
    ONE,
    PREFETCH_WORDS,
    as_candidates,
    canonicalise,
    check_predicates,
    copy_state,
    count_steps,
    fill_batch,
    hash_state,
    place_slot,
    prefetch_home_line,
    seen_recently,
    store_new_states,
)

_END_OF_RESPONSE: Final = np.uint32(NO_PARENT)  # it equals no index
# Where an origin has the step and the shard, above the parent.
_STEP_SHIFT: Final = np.uint64(32)
_SHARD_SHIFT: Final = np.uint64(48)
_STEP_MASK: Final = np.uint64(2**16 - 1)

# `insert` gets each bucket as a record of six words. Word 0 is the address of its states, and these are the others.
_FIELD_FIRST: Final = np.uint64(1)  # the index of the first state to insert
_FIELD_END: Final = np.uint64(2)  # the index after the last
_FIELD_RESPONSE: Final = np.uint64(3)  # the address of the response
_FIELD_RESPONSE_LENGTH: Final = np.uint64(4)  # the address of the word that has the length of the response
_FIELD_ADDED: Final = np.uint64(5)  # here `insert` returns the number of new states
_FIELD_COUNT: Final = np.uint64(6)
_INDEX_BYTES: Final = np.uint64(4)  # of one entry in a response


@part
def _post_to_buckets(
    functions: Any, batch: Any, outbox: Any, size: Any, largest_bucket: Any, count: Any, frontier_start: Any
) -> Any:
    """Put `count` successors into their shards' buckets, except those that a small cache knows to be duplicates.

    Row 0 of the frontier is state number `frontier_start`. Return the number of states in all buckets, and in the
    largest.
    """
    width = functions.width
    word_count = np.uint64(len(functions.width))
    total = np.uint64(size)
    for i in range(count):
        start = np.uint64(i) * word_count
        hashed = hash_state(batch.words, start, width)
        # The lower half of the hash, scaled to the number of shards. The shard's table uses the upper half.
        shard = ((hashed & LOW_HALF) * outbox.shards) >> HALF_BITS
        position = read(outbox.filled, shard)
        target = (shard * outbox.room + position) * word_count
        copy_state(batch.words, start, outbox.words, target, width)
        prefetch_to_write(outbox.words, target + PREFETCH_WORDS)
        parent = np.uint64(frontier_start) + np.uint64(read_32(batch.parents, i))
        step = np.uint64(read_16(batch.steps, i))
        write(outbox.origins, total, parent | (step << _STEP_SHIFT) | (shard << _SHARD_SHIFT))
        # A recent state is not counted, so the next one overwrites it. That needs no branch.
        is_kept = ONE - np.uint64(seen_recently(batch, hashed, start, width))
        write(outbox.filled, shard, position + is_kept)
        largest_bucket = max(largest_bucket, position + is_kept)
        total += is_kept
    return np.int64(total), largest_bucket


@kernel
def expand(
    functions: Any, frontier: Any, first: Any, end: Any, parent: Any, batch: Any, most: Any, outbox: Any, tally: Any
) -> Any:
    """Expand the frontier's rows from `first` up to `end`, while the outbox has room. Row `first` is state `parent`.

    Take about `most` successors at a time. Afterwards, the outbox's registers have the number of its states, the row at
    which this stopped, and the number plus one of a step that assigned a value outside its domain, or else 0.
    """
    frontier_start = parent - first  # the number of the state in row 0
    size = np.int64(read(outbox.registers, COUNT))
    largest_bucket = EMPTY
    faulty_step = -1
    for shard in range(outbox.shards):
        largest_bucket = max(largest_bucket, read(outbox.filled, shard))
    # The whole outbox is full at `outbox.most` states. A single bucket can fill sooner: a batch has up to
    # `batch.longest` states, and all may go to the fullest bucket.
    while (
        first < end
        and faulty_step < 0
        and size < outbox.most
        and largest_bucket + np.uint64(batch.longest) <= outbox.room
    ):
        # Fill an empty batch with successors, and replace each by its representative under symmetry.
        count, first, faulty_step = fill_batch(functions, frontier, batch, 0, first, end, most)
        canonicalise(functions, batch, count)
        size, largest_bucket = _post_to_buckets(functions, batch, outbox, size, largest_bucket, count, frontier_start)
        count_steps(batch, count, tally)
    write(outbox.registers, COUNT, size)
    write(outbox.registers, CURSOR, first)
    write(outbox.registers, FAULTY, faulty_step + 1)
    return 0


@part
def _insert_bucket(
    functions: Any, table: Any, rows: Any, batch: Any, bucket: Any, response: Any, batch_size: Any, tally: Any
) -> Any:
    """Store the new states of one bucket, list their indices in `response`, and return their number."""
    width = functions.width
    new_count = EMPTY
    words = np.int64(read(bucket, EMPTY))
    position = np.int64(read(bucket, _FIELD_FIRST))
    end = np.int64(read(bucket, _FIELD_END))
    while position < end:
        count = min(batch_size, end - position)
        # Hash the states where they are. `store_new_states` then raises the shard's `COUNT`, and lists the indices of
        # the new states in `batch.fresh`. Only those are tested against the invariants.
        candidates = as_candidates(batch, words + position * len(width) * 8, count, width)
        rows_before = read(tally.registers, COUNT)
        store_new_states(table, rows, candidates, count, width, LOOKAHEAD, tally)
        rows_after = read(tally.registers, COUNT)
        check_predicates(functions, rows, rows_before, rows_after, tally)
        for i in range(rows_after - rows_before):
            write_32(response, new_count + i, read(batch.fresh, i) + np.uint64(position))
        new_count += rows_after - rows_before
        position += count
    write_32(response, new_count, _END_OF_RESPONSE)
    return new_count


@kernel
def insert(functions: Any, table: Any, rows: Any, batch: Any, buckets: Any, count: Any, most: Any, tally: Any) -> Any:
    """Store the new states of the buckets, in order, test the predicates on them, and list their indices.

    It takes `most` states at a time. The table and the rows must have room for all of them.
    """
    for i in range(count):
        bucket = buckets + i * np.int64(_FIELD_COUNT) * 8  # a word has 8 bytes
        # A bucket may come in several parts, so append to the response that it has so far.
        length_address = np.int64(read(bucket, _FIELD_RESPONSE_LENGTH))
        length_before = read(length_address, EMPTY)
        response = np.int64(read(bucket, _FIELD_RESPONSE) + _INDEX_BYTES * length_before)
        added_count = _insert_bucket(functions, table, rows, batch, bucket, response, most, tally)
        write(length_address, EMPTY, length_before + added_count)
        write(bucket, _FIELD_ADDED, added_count)
    return 0


@kernel
def arrange(functions: Any, outbox: Any, rows: Any, first: Any, end: Any) -> Any:
    """Write the new states of all buckets to the rows from `first` up to `end`, in generation order.

    The caller must zero `outbox.read` first. To avoid a branch, a duplicate is written too, and then overwritten.
    """
    width = functions.width
    word_count = np.uint64(len(functions.width))
    response_length = outbox.room + ONE
    row = np.uint64(first)
    i = EMPTY
    while row < np.uint64(end):
        origin = read(outbox.origins, i)
        shard = origin >> _SHARD_SHIFT
        # Each bucket has two counters: how many of its states were read, and how many of those were new.
        counters = shard + shard
        position = read(outbox.read, counters)
        new_so_far = read(outbox.read, counters + ONE)
        copy_state(outbox.words, (shard * outbox.room + position) * word_count, rows.words, row * word_count, width)
        write_32(rows.parents, row, origin & LOW_HALF)
        write_16(rows.steps, row, (origin >> _STEP_SHIFT) & _STEP_MASK)
        # The state is new if it is the next one that the shard's response lists.
        is_new = np.uint64(read_32(outbox.news, shard * response_length + new_so_far) == position)
        write(outbox.read, counters, position + ONE)
        write(outbox.read, counters + ONE, new_so_far + is_new)
        row += is_new
        i += ONE
    return 0


@part
def note_origins(outbox: Any, rows: Any, first: Any, end: Any) -> None:
    """Do the work of `arrange` for a single shard. It already has the states in order, so only origins are written."""
    for i in range(end - first):
        origin = read(outbox.origins, np.uint64(read_32(outbox.news, i)))
        row = first + i
        write_32(rows.parents, row, origin & LOW_HALF)
        write_16(rows.steps, row, (origin >> _STEP_SHIFT) & _STEP_MASK)


@kernel
def index(functions: Any, table: Any, words: Any, first: Any, end: Any) -> Any:
    """Enter the rows from `first` up to `end` into a table. They must be distinct, and not yet in it."""
    width = functions.width
    word_count = np.uint64(len(functions.width))
    for i in range(first, end):
        row = np.uint64(i)
        # The table's slots are grouped in cache lines, and a state's hash selects the line to try first. Fetch that
        # line for a later row now, so that it has arrived when it is needed.
        later_row = min(row + np.uint64(LOOKAHEAD), np.uint64(end) - ONE)
        prefetch_home_line(table, hash_state(words, later_row * word_count, width))
        # A slot has the upper half of the hash and the row plus one. It may go into any line, from 0 to `table.last`.
        tag = hash_state(words, row * word_count, width) & ~LOW_HALF
        place_slot(table, tag | (row + ONE), EMPTY, table.last + ONE)
    return 0
