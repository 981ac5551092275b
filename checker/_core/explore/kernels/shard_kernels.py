"""The loops of a search over shards: the work of `advance`, split where states pass between threads.

    expand     states of the frontier -> successors in buckets, one for each shard, and the origin of each
    insert     buckets -> the places in them of those states that are new to the shard
    arrange    buckets and responses -> the new states in the order in which they were generated, with their origins
    index      states that a shard holds -> its table, made anew

A *shard* is a part of the visited states, and a state's hash says which shard *owns* it. A worker's *outbox* has a
*bucket* of successors for each shard. It also has the *origin* of each successor, in the order of their generation:

    origin   63 .. 48 | 47 .. 32 | 31 .. 0
              shard      step      parent

A shard's *response* (`news`) lists the indices in the bucket that were new to it. So `arrange` can go through the
origins, take each state from its bucket, and keep it if its index is the next one in that response.

`arrays.py` describes the layout of the arguments. `kernels.py` says how to read a kernel, and how a state is looked up.

In short: this is Python only in form, and is translated to machine code. An array is an address, so `read(a, i)` is
`a[i]`. `EMPTY` and `ONE` are the unsigned 0 and 1, and `INDEX` masks the lower half of a word. A *recent* state is one
that a small cache knows to be a duplicate.
"""

from __future__ import annotations

from typing import Any, Final

import numpy as np

from tidegauge.checker._core.compile.translator.functions import kernel, part
from tidegauge.checker._core.explore.core.arrays import COUNT, CURSOR, FAULTY, NO_PARENT
from tidegauge.checker._core.explore.kernels.intrinsics import (
    prefetch_to_write,
    read,
    read_16,
    read_32,
    write,
    write_16,
    write_32,
)
from tidegauge.checker._core.explore.kernels.kernels import (
    AHEAD,
    EMPTY,
    HALF,
    INDEX,
    ONE,
    SOON,
    as_candidates,
    ask_for_home,
    canonicalise,
    copy_state,
    count_steps,
    enter_state,
    fill,
    hash_of,
    judge_states,
    keep_new,
    seen_recently,
)

_END_OF_RESPONSE: Final = np.uint32(NO_PARENT)  # it equals no index
# Where an origin has the step and the shard, above the parent.
_STEP_SHIFT: Final = np.uint64(32)
_OWNER_SHIFT: Final = np.uint64(48)
_STEP_MASK: Final = np.uint64(2**16 - 1)

# `insert` gets each bucket as `_FIELDS` words: the fields of `Bucket`, and one in which it returns the number of new
# states. These are their indices, after `words` at 0.
_FIRST: Final = np.uint64(1)
_END: Final = np.uint64(2)
_NEWS: Final = np.uint64(3)
_NEW_COUNT: Final = np.uint64(4)
_NEW: Final = np.uint64(5)
_FIELDS: Final = np.uint64(6)
_INDEX_BYTES: Final = np.uint64(4)  # of one entry in a response


@part
def _post(functions: Any, batch: Any, outbox: Any, size: Any, fullest: Any, count: Any, before: Any) -> Any:
    """Put `count` successors into their shards' buckets, except recent ones.

    Row 0 of the frontier is state number `before`. Returns the number of states in all buckets, and in the fullest.
    """
    width = functions.width
    words = np.uint64(len(functions.width))
    total = np.uint64(size)
    for i in range(count):
        start = np.uint64(i) * words
        hashed = hash_of(batch.words, start, width)
        # The lower half of the hash, scaled to the number of shards. The shard's table uses the upper half.
        owner = ((hashed & INDEX) * outbox.shards) >> HALF
        place = read(outbox.filled, owner)
        target = (owner * outbox.room + place) * words
        copy_state(batch.words, start, outbox.words, target, width)
        prefetch_to_write(outbox.words, target + SOON)
        parent = np.uint64(before) + np.uint64(read_32(batch.parents, i))
        step = np.uint64(read_16(batch.steps, i))
        write(outbox.origins, total, parent | (step << _STEP_SHIFT) | (owner << _OWNER_SHIFT))
        # A recent state is not counted, so the next one overwrites it. That needs no branch.
        is_kept = ONE - np.uint64(seen_recently(batch, hashed, start, width))
        write(outbox.filled, owner, place + is_kept)
        fullest = max(fullest, place + is_kept)
        total += is_kept
    return np.int64(total), fullest


@kernel
def expand(
    functions: Any, frontier: Any, first: Any, end: Any, parent: Any, batch: Any, most: Any, outbox: Any, tally: Any
) -> Any:
    """Expand the frontier's rows from `first` up to `end`, while the outbox has room. Row `first` is state `parent`.

    It takes about `most` successors at a time. The outbox's registers have the number of states in its buckets, the row
    at which it stopped, and the faulty step plus one, or 0.
    """
    before = parent - first  # the number of the state in row 0
    size = np.int64(read(outbox.registers, COUNT))
    fullest = EMPTY
    faulty = -1
    for shard in range(outbox.shards):
        fullest = max(fullest, read(outbox.filled, shard))
    # All of the next batch may go to one bucket, so the fullest must have room for it.
    while first < end and faulty < 0 and size < outbox.most and fullest + np.uint64(batch.longest) <= outbox.room:
        count, first, faulty = fill(functions, frontier, batch, 0, first, end, most)
        canonicalise(functions, batch, count)
        size, fullest = _post(functions, batch, outbox, size, fullest, count, before)
        count_steps(batch, count, tally)
    write(outbox.registers, COUNT, size)
    write(outbox.registers, CURSOR, first)
    write(outbox.registers, FAULTY, faulty + 1)
    return 0


@part
def _insert(functions: Any, table: Any, rows: Any, batch: Any, bucket: Any, news: Any, most: Any, tally: Any) -> Any:
    """Store the new states of one bucket, `most` at a time, list their indices in `news`, and return their number."""
    width = functions.width
    listed = EMPTY
    words = np.int64(read(bucket, EMPTY))
    place = np.int64(read(bucket, _FIRST))
    end = np.int64(read(bucket, _END))
    while place < end:
        given = min(most, end - place)
        candidates = as_candidates(batch, words + place * len(width) * 8, given, width)
        first = read(tally.registers, COUNT)
        keep_new(table, rows, candidates, given, width, AHEAD, tally)
        last = read(tally.registers, COUNT)
        judge_states(functions, rows, first, last, tally)
        for i in range(last - first):
            write_32(news, listed + i, read(batch.fresh, i) + np.uint64(place))
        listed += last - first
        place += given
    write_32(news, listed, _END_OF_RESPONSE)
    return listed


@kernel
def insert(functions: Any, table: Any, rows: Any, batch: Any, buckets: Any, count: Any, most: Any, tally: Any) -> Any:
    """Store the new states of the buckets, in order, test the predicates on them, and list their indices.

    It takes `most` states at a time. The table and the rows must have room for all of them.
    """
    for i in range(count):
        bucket = buckets + i * np.int64(_FIELDS) * 8  # a word has 8 bytes
        # A bucket may come in several parts, so append to the response that it has so far.
        new_count = np.int64(read(bucket, _NEW_COUNT))  # an address
        before = read(new_count, EMPTY)
        news = np.int64(read(bucket, _NEWS) + _INDEX_BYTES * before)
        added = _insert(functions, table, rows, batch, bucket, news, most, tally)
        write(new_count, EMPTY, before + added)
        write(bucket, _NEW, added)
    return 0


@kernel
def arrange(functions: Any, outbox: Any, rows: Any, first: Any, end: Any) -> Any:
    """Write the new states of all buckets to the rows from `first` up to `end`, in generation order.

    To avoid a branch, a duplicate is written too, and then overwritten by the next state.
    """
    width = functions.width
    words = np.uint64(len(functions.width))
    response_length = outbox.room + ONE
    row = np.uint64(first)
    i = EMPTY
    while row < np.uint64(end):
        origin = read(outbox.origins, i)
        owner = origin >> _OWNER_SHIFT
        # Each bucket has two counters: how many of its states were read, and how many of those were new.
        counters = owner + owner
        place = read(outbox.read, counters)
        new_so_far = read(outbox.read, counters + ONE)
        copy_state(outbox.words, (owner * outbox.room + place) * words, rows.words, row * words, width)
        write_32(rows.parents, row, origin & INDEX)
        write_16(rows.steps, row, (origin >> _STEP_SHIFT) & _STEP_MASK)
        # The state is new if it is the next one that the shard's response lists.
        is_new = np.uint64(read_32(outbox.news, owner * response_length + new_so_far) == place)
        write(outbox.read, counters, place + ONE)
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
        write_32(rows.parents, row, origin & INDEX)
        write_16(rows.steps, row, (origin >> _STEP_SHIFT) & _STEP_MASK)


@kernel
def index(functions: Any, table: Any, words: Any, first: Any, end: Any) -> Any:
    """Enter the rows from `first` up to `end` into a table. They must be distinct, and not yet in it."""
    width = functions.width
    size = np.uint64(len(functions.width))
    for i in range(first, end):
        row = np.uint64(i)
        # Prefetch for a later row, so that its line has arrived by the time it is entered.
        later_row = min(row + np.uint64(AHEAD), np.uint64(end) - ONE)
        ask_for_home(table, hash_of(words, later_row * size, width))
        tag = hash_of(words, row * size, width) & ~INDEX
        enter_state(table, tag | (row + ONE), EMPTY, table.last + ONE)
    return 0
