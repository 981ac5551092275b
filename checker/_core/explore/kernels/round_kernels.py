"""The scheduler of a parallel breadth-first search. Every thread of `threads/pool.py` runs `share` until a round is
over.

The visited set is divided by hash into shards. A round cuts a range of the frontier into pieces, and an idle thread
takes the next task that is ready:

    expand     put the next piece's successors into a free outbox, which has a bucket for each shard
    insert     store a bucket's new states in its shard, once that shard has finished all earlier pieces
    arrange    append a piece's new states to the next frontier, once all shards have said which were new

Rows of the next frontier are handed out in the order of the pieces, so timing does not affect the result. A thread
finds its task under a lock, by reading a few numbers. So no thread waits for all the others, as it would at a barrier,
and a piece's successors are still in the processor's cache when they are inserted and arranged.

Those numbers are in `shared`. For each shard, it has the `next` piece to insert, whether the shard is `busy`, and how
many states were `posted` to it. Its `registers` have the number of pieces (`PIECES`), the next piece to expand and to
arrange (`EXPANDING`, `ARRANGING`), the row for the next new state (`ROW`), and how many threads have any task
(`AT_WORK`) or are expanding (`EXPANDERS`). Piece p uses the outbox in slot `p % shared.slots`. That slot's entry in
`stages` is 2p while it is reserved for the piece, and 2p + 1 once the piece is expanded.

This code never runs as Python. The `@kernel` is translated to machine code, with each `@part` inlined. An array is an
address, so `read(a, i)` is `a[i]`. `EMPTY` and `ONE` are the unsigned 0 and 1.
"""

from __future__ import annotations

from typing import Any, Final

import numpy as np

from tidegauge.checker._core.compile.translator.functions import kernel, part, text_of
from tidegauge.checker._core.explore.core import arrays
from tidegauge.checker._core.explore.core.arrays import Bucket, Counters, Outbox, Pieces, Round, Rows, Table
from tidegauge.checker._core.explore.kernels.intrinsics import lock, read, unlock, write
from tidegauge.checker._core.explore.kernels.kernels import EMPTY, ONE, examples, move
from tidegauge.checker._core.explore.kernels.shard_kernels import arrange, expand, index, insert, note_origins

_MOST_IDLE_TRIES: Final = 100
"""How often a thread looks for something to do before it lets the system run another one."""

# The kinds of task.
_NOTHING: Final = 0
_EXPAND: Final = 1
_INSERT: Final = 2
_ARRANGE: Final = 3

_WORD_BYTES: Final = np.int64(8)

# `shared.outboxes`, `shared.buckets` and `shared.shards` are flat arrays, with a record of words for each item:
#   a slot     the fields of its `Outbox`, and the address of its counts of steps
#   a bucket   the fields of `Bucket`, and the number of its new states
#   a shard    the fields of its `Table`, then those of its `Rows`, then those of its `Counters`
_SLOT_WORDS: Final = np.int64(len(Outbox._fields) + 1)
_BUCKET_WORDS: Final = np.int64(len(Bucket._fields) + 1)
_ROWS_OFFSET: Final = len(Table._fields)
_COUNTERS_OFFSET: Final = _ROWS_OFFSET + len(Rows._fields)
_SHARD_WORDS: Final = np.int64(_COUNTERS_OFFSET + len(Counters._fields))

_END_OF_BUCKET: Final = np.uint64(Bucket._fields.index("end"))


@part
def _add(words: Any, place: Any, count: Any) -> None:
    write(words, place, read(words, place) + count)


@part
def _clear(words: Any, count: Any) -> None:
    for i in range(count):
        write(words, np.uint64(i), EMPTY)


# These rebuild the tuples of `arrays.py` from flat arrays of words.


@part
def _number(words: Any, place: Any) -> Any:
    """Read a word as a signed integer, which is the type of addresses and of some counts."""
    return np.int64(read(words, np.uint64(place)))


@part
def _outbox(given: Any) -> Any:
    words = _number(given, 0)
    filled = _number(given, 1)
    origins = _number(given, 2)
    new_indices = _number(given, 3)
    new_count = _number(given, 4)
    counts_read = _number(given, 5)
    registers = _number(given, 6)
    shard_count = read(given, np.uint64(7))
    bucket_capacity = read(given, np.uint64(8))
    max_successors = _number(given, 9)
    return Outbox(
        words,
        filled,
        origins,
        new_indices,
        new_count,
        counts_read,
        registers,
        shard_count,
        bucket_capacity,
        max_successors,
    )


@part
def _table(given: Any) -> Any:
    return Table(_number(given, 0), read(given, np.uint64(1)), read(given, np.uint64(2)), _number(given, 3))


@part
def _rows(given: Any) -> Any:
    return Rows(_number(given, 0), _number(given, 1), _number(given, 2), read(given, np.uint64(3)))


@part
def _counters(given: Any) -> Any:
    return Counters(_number(given, 0), _number(given, 1), _number(given, 2))


# These need the lock. Each returns the kind of task, the piece, and the shard or the first row.


@part
def _to_arrange(shared: Any, shard_count: Any) -> Any:
    """Claim the next piece for arranging, and reserve its rows, if all shards have responded to it."""
    piece = read(shared.registers, arrays.ARRANGING)
    for shard in range(shard_count):
        if read(shared.next, np.uint64(shard)) <= piece:
            return _NOTHING, piece, EMPTY
    outbox = _outbox(shared.outboxes + np.int64(piece % shared.slots) * _SLOT_WORDS * _WORD_BYTES)
    row = read(shared.registers, arrays.ROW)
    for shard in range(shard_count):
        _add(shared.registers, arrays.ROW, read(outbox.new_count, np.uint64(shard)))
    write(shared.registers, arrays.ARRANGING, piece + ONE)
    return _ARRANGE, piece, row


@part
def _to_insert(shared: Any, shard_count: Any, start: Any) -> Any:
    """Claim the first idle shard, from `start` on, whose next piece is expanded."""
    for i in range(shard_count):
        shard = (start + np.uint64(i)) % shard_count
        piece = read(shared.next, shard)
        is_ready = piece < read(shared.registers, arrays.PIECES)
        is_ready = is_ready and read(shared.stages, piece % shared.slots) == piece + piece + ONE
        if is_ready and read(shared.busy, shard) == EMPTY:
            write(shared.busy, shard, ONE)
            return _INSERT, piece, shard
    return _NOTHING, EMPTY, EMPTY


@part
def _to_expand(shared: Any, shard_count: Any, shard_capacity: Any) -> Any:
    """Claim the next piece for expanding, if its slot is free and no shard can overflow.

    If one could, and no thread is still expanding a piece that would refine the estimate, the round ends here.
    """
    piece = read(shared.registers, arrays.EXPANDING)
    is_past_end = piece >= read(shared.registers, arrays.PIECES)
    if is_past_end or read(shared.stages, piece % shared.slots) != piece + piece:
        return _NOTHING, piece, EMPTY
    max_posted = EMPTY
    expanders = read(shared.registers, arrays.EXPANDERS)
    for shard in range(shard_count):
        max_posted = max(max_posted, read(shared.posted, np.uint64(shard)))
    # At worst, each piece that is being expanded, and this one, adds a whole bucket to the fullest shard.
    if max_posted + (expanders + ONE) * _outbox(shared.outboxes).room <= np.uint64(shard_capacity):
        write(shared.registers, arrays.EXPANDING, piece + ONE)
        write(shared.registers, arrays.EXPANDERS, expanders + ONE)
        return _EXPAND, piece, EMPTY
    if expanders == EMPTY:
        write(shared.registers, arrays.PIECES, piece)
    return _NOTHING, piece, EMPTY


@part
def _choose(shared: Any, shard_count: Any, shard_capacity: Any, start: Any) -> Any:
    """Claim a task. Those nearest to completion come first, since they free space for others."""
    task, piece, shard_or_row = _to_arrange(shared, shard_count)
    if task == _NOTHING:
        task, piece, shard_or_row = _to_insert(shared, shard_count, start)
    if task == _NOTHING:
        task, piece, shard_or_row = _to_expand(shared, shard_count, shard_capacity)
    return task, piece, shard_or_row


# The tasks. Each ends with the lock held, as its completion has to be published to the other threads.


@part
def _expand(
    functions: Any, frontier: Any, pieces: Any, shared: Any, batch: Any, most: Any, piece: Any, given: Any
) -> None:
    """Expand a piece into the outbox that `record` describes, and offer its buckets to the shards."""
    outbox = _outbox(given)
    step_counts = _number(given, _SLOT_WORDS - 1)
    _clear(outbox.filled, outbox.shards)
    _clear(outbox.new_count, outbox.shards)
    _clear(outbox.read, outbox.shards + outbox.shards)
    _clear(outbox.registers, arrays.REGISTERS)
    _clear(step_counts, pieces.steps)
    first = pieces.first + np.int64(piece) * pieces.each  # a piece has `each` states
    end = min(first + pieces.each, pieces.end)
    expand(functions, frontier, first, end, first, batch, most, outbox, Counters(step_counts, 0, 0))
    lock(shared.registers)
    buckets = shared.buckets + np.int64(piece % shared.slots * outbox.shards) * _BUCKET_WORDS * _WORD_BYTES
    for i in range(outbox.shards):  # tell each shard how full its bucket is
        shard = np.uint64(i)
        bucket_size = read(outbox.filled, shard)
        _add(shared.posted, shard, bucket_size)
        write(buckets + np.int64(i) * _BUCKET_WORDS * _WORD_BYTES, _END_OF_BUCKET, bucket_size)
    # A model error or a full outbox stopped the piece early, so it is the last piece of the round.
    if _number(outbox.registers, arrays.CURSOR) != end:
        write(shared.registers, arrays.PIECES, min(read(shared.registers, arrays.PIECES), piece + ONE))
    write(shared.registers, arrays.EXPANDERS, read(shared.registers, arrays.EXPANDERS) - ONE)
    write(shared.stages, piece % shared.slots, piece + piece + ONE)  # stage 2p + 1: it is expanded


@part
def _insert(functions: Any, shared: Any, batch: Any, most: Any, piece: Any, shard: Any, shard_count: Any) -> None:
    """Insert a piece's bucket into its shard."""
    bucket = shared.buckets + np.int64(piece % shared.slots * shard_count + shard) * _BUCKET_WORDS * _WORD_BYTES
    shard_record = shared.shards + np.int64(shard) * _SHARD_WORDS * _WORD_BYTES
    table = _table(shard_record)
    rows = _rows(shard_record + _ROWS_OFFSET * _WORD_BYTES)
    counters = _counters(shard_record + _COUNTERS_OFFSET * _WORD_BYTES)
    insert(functions, table, rows, batch, bucket, 1, most, counters)
    lock(shared.registers)
    write(shared.next, shard, piece + ONE)
    write(shared.busy, shard, EMPTY)


@part
def _arrange(
    functions: Any, pieces: Any, shared: Any, rows: Any, total_step_counts: Any, piece: Any, row: Any, given: Any
) -> None:
    """Write a piece's new states from `row` on, add up its counts of steps, and free its outbox."""
    outbox = _outbox(given)
    step_counts = _number(given, _SLOT_WORDS - 1)
    end = row
    for shard in range(outbox.shards):
        end += read(outbox.new_count, np.uint64(shard))
    if outbox.shards == ONE:  # a single shard has its states in order already, and lacks only their parents
        note_origins(outbox, rows, row, end)
    else:
        arrange(functions, outbox, rows, np.int64(row), np.int64(end))
    for i in range(pieces.steps):
        _add(total_step_counts, np.uint64(i), read(step_counts, np.uint64(i)))
    lock(shared.registers)
    # Reserve the slot for the next piece that uses it.
    write(shared.stages, piece % shared.slots, (piece + shared.slots) * np.uint64(2))


@kernel
def share(
    functions: Any, frontier: Any, pieces: Any, shared: Any, batch: Any, most: Any, rows: Any, taken: Any, start: Any
) -> Any:
    """Do tasks until none is left (OVER), this call's quota is used up (MORE), or other threads must go first (WAIT).

    Work on `most` states at a time, and prefer the shards from `start` on. `taken` counts the successors of each step,
    over the pieces that this thread arranges.
    """
    shard_count = _outbox(shared.outboxes).shards
    idle_tries = 0
    tasks_done = 0
    while idle_tries < _MOST_IDLE_TRIES:
        if tasks_done == pieces.at_a_time:
            return arrays.MORE
        lock(shared.registers)
        task, piece, shard_or_row = _choose(shared, shard_count, pieces.room, start)
        if task != _NOTHING:
            _add(shared.registers, arrays.AT_WORK, ONE)
        are_all_idle = read(shared.registers, arrays.AT_WORK) == EMPTY
        is_over = read(shared.registers, arrays.ARRANGING) >= read(shared.registers, arrays.PIECES)
        unlock(shared.registers)
        idle_tries += 1
        if task == _NOTHING:
            if are_all_idle or is_over:
                return arrays.OVER
            continue
        idle_tries = 0
        tasks_done += 1
        outbox_record = shared.outboxes + np.int64(piece % shared.slots) * _SLOT_WORDS * _WORD_BYTES
        if task == _EXPAND:
            _expand(functions, frontier, pieces, shared, batch, most, piece, outbox_record)
        elif task == _INSERT:
            _insert(functions, shared, batch, most, piece, shard_or_row, shard_count)
        else:
            _arrange(functions, pieces, shared, rows, taken, piece, shard_or_row, outbox_record)
        # The task has returned with the lock held.
        write(shared.registers, arrays.AT_WORK, read(shared.registers, arrays.AT_WORK) - ONE)
        unlock(shared.registers)
    return arrays.WAIT


def source(words: int) -> str:
    """Return the LLVM IR of all kernels for shards, for states of this many words. The arguments only give the
    types.
    """
    functions, table, rows, batch, counters = examples(words)
    outbox = Outbox(0, 0, 0, 0, 0, 0, 0, EMPTY, EMPTY, 0)
    pieces = Pieces(0, 0, 0, 0, 0, 0)
    shared = Round(0, 0, 0, 0, 0, 0, 0, 0, EMPTY)
    return text_of(
        {
            expand: (functions, 0, 0, 0, 0, batch, 0, outbox, counters),
            insert: (functions, table, rows, batch, 0, 0, 0, counters),
            arrange: (functions, outbox, rows, 0, 0),
            share: (functions, 0, pieces, shared, batch, 0, rows, 0, EMPTY),
            index: (functions, table, 0, 0, 0),
            move: (0, 0, 0, table),
        }
    )
