"""The loop of the threads that share a round. Each idle thread takes the next task that is ready:

    expand     the next piece of the frontier, once an outbox is free for it
    insert     a piece's bucket, once its shard has finished all earlier pieces
    arrange    a piece's new states, once all shards have responded; rows are handed out in the order of the pieces

A *round* expands a stretch of the frontier, in *pieces*. A *shard* is a part of the visited states, chosen by hash. A
piece's successors go into an *outbox*, which has a *bucket* for each shard. `shard_kernels.py` does each task's work.

This is Python only in form, and is translated to machine code. An array is an address, so `read(a, i)` is `a[i]`.
`EMPTY` and `ONE` are the unsigned 0 and 1.

A thread finds its task under a lock, by reading a few numbers. So no thread waits for all the others, as it would at a
barrier, and a piece's successors are still in the processor's cache when they are inserted and arranged.

Those numbers are in `shared`, an `arrays.Round`. Its registers have the number of pieces (`PIECES`), the next to expand
and to arrange (`EXPANDING`, `ARRANGING`), the row for the next new state (`ROW`), and how many threads are busy with
any task (`AT_WORK`) and with expanding (`EXPANDERS`).

Piece p uses the outbox in *slot* `p % shared.slots`. The slot's *stage* is 2p while it is reserved for that piece, and
2p + 1 once the piece is expanded.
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
    """A word as an address, or as a count."""
    return np.int64(read(words, np.uint64(place)))


@part
def _outbox(given: Any) -> Any:
    words = _number(given, 0)
    filled = _number(given, 1)
    origins = _number(given, 2)
    news = _number(given, 3)
    new_count = _number(given, 4)
    counts_read = _number(given, 5)
    registers = _number(given, 6)
    shards = read(given, np.uint64(7))
    room = read(given, np.uint64(8))
    most = _number(given, 9)
    return Outbox(words, filled, origins, news, new_count, counts_read, registers, shards, room, most)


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
def _to_arrange(shared: Any, shards: Any) -> Any:
    """Claim the next piece for arranging, and reserve its rows, if all shards have responded to it."""
    piece = read(shared.registers, arrays.ARRANGING)
    for shard in range(shards):
        if read(shared.next, np.uint64(shard)) <= piece:
            return _NOTHING, piece, EMPTY
    outbox = _outbox(shared.outboxes + np.int64(piece % shared.slots) * _SLOT_WORDS * _WORD_BYTES)
    row = read(shared.registers, arrays.ROW)
    for shard in range(shards):
        _add(shared.registers, arrays.ROW, read(outbox.new_count, np.uint64(shard)))
    write(shared.registers, arrays.ARRANGING, piece + ONE)
    return _ARRANGE, piece, row


@part
def _to_insert(shared: Any, shards: Any, start: Any) -> Any:
    """Claim the first idle shard, from `start` on, whose next piece is expanded."""
    for i in range(shards):
        shard = (start + np.uint64(i)) % shards
        piece = read(shared.next, shard)
        is_ready = piece < read(shared.registers, arrays.PIECES)
        is_ready = is_ready and read(shared.stages, piece % shared.slots) == piece + piece + ONE
        if is_ready and read(shared.busy, shard) == EMPTY:
            write(shared.busy, shard, ONE)
            return _INSERT, piece, shard
    return _NOTHING, EMPTY, EMPTY


@part
def _to_expand(shared: Any, shards: Any, room: Any) -> Any:
    """Claim the next piece for expanding, if its slot is free and no shard can overflow.

    If one could, and no thread is still expanding a piece that would refine the estimate, the round ends here.
    """
    piece = read(shared.registers, arrays.EXPANDING)
    ended = piece >= read(shared.registers, arrays.PIECES)
    if ended or read(shared.stages, piece % shared.slots) != piece + piece:
        return _NOTHING, piece, EMPTY
    fullest = EMPTY
    expanders = read(shared.registers, arrays.EXPANDERS)
    for shard in range(shards):
        fullest = max(fullest, read(shared.posted, np.uint64(shard)))
    # At worst, each piece that is being expanded, and this one, adds a whole bucket to the fullest shard.
    if fullest + (expanders + ONE) * _outbox(shared.outboxes).room <= np.uint64(room):
        write(shared.registers, arrays.EXPANDING, piece + ONE)
        write(shared.registers, arrays.EXPANDERS, expanders + ONE)
        return _EXPAND, piece, EMPTY
    if expanders == EMPTY:
        write(shared.registers, arrays.PIECES, piece)
    return _NOTHING, piece, EMPTY


@part
def _choose(shared: Any, shards: Any, room: Any, start: Any) -> Any:
    """Claim a task. Those nearest to completion come first, since they free space for others."""
    task, piece, place = _to_arrange(shared, shards)
    if task == _NOTHING:
        task, piece, place = _to_insert(shared, shards, start)
    if task == _NOTHING:
        task, piece, place = _to_expand(shared, shards, room)
    return task, piece, place


# The tasks. Each ends with the lock held, as its completion has to be published to the other threads.


@part
def _expand(
    functions: Any, frontier: Any, pieces: Any, shared: Any, batch: Any, most: Any, piece: Any, given: Any
) -> None:
    """Expand a piece into the outbox that is described at `given`, and offer its buckets to the shards."""
    outbox = _outbox(given)
    steps = _number(given, _SLOT_WORDS - 1)
    _clear(outbox.filled, outbox.shards)
    _clear(outbox.new_count, outbox.shards)
    _clear(outbox.read, outbox.shards + outbox.shards)
    _clear(outbox.registers, arrays.REGISTERS)
    _clear(steps, pieces.steps)
    first = pieces.first + np.int64(piece) * pieces.each
    end = min(first + pieces.each, pieces.end)
    expand(functions, frontier, first, end, first, batch, most, outbox, Counters(steps, 0, 0))
    lock(shared.registers)
    buckets = shared.buckets + np.int64(piece % shared.slots * outbox.shards) * _BUCKET_WORDS * _WORD_BYTES
    for i in range(outbox.shards):  # tell each shard how full its bucket is
        shard = np.uint64(i)
        filled = read(outbox.filled, shard)
        _add(shared.posted, shard, filled)
        write(buckets + np.int64(i) * _BUCKET_WORDS * _WORD_BYTES, _END_OF_BUCKET, filled)
    # A faulty step or a full outbox stopped the piece early, so it is the last one of the round.
    if _number(outbox.registers, arrays.CURSOR) != end:
        write(shared.registers, arrays.PIECES, min(read(shared.registers, arrays.PIECES), piece + ONE))
    write(shared.registers, arrays.EXPANDERS, read(shared.registers, arrays.EXPANDERS) - ONE)
    write(shared.stages, piece % shared.slots, piece + piece + ONE)  # stage 2p + 1: it is expanded


@part
def _insert(functions: Any, shared: Any, batch: Any, most: Any, piece: Any, shard: Any, shards: Any) -> None:
    """Insert a piece's bucket into its shard."""
    bucket = shared.buckets + np.int64(piece % shared.slots * shards + shard) * _BUCKET_WORDS * _WORD_BYTES
    of_shard = shared.shards + np.int64(shard) * _SHARD_WORDS * _WORD_BYTES
    table = _table(of_shard)
    rows = _rows(of_shard + _ROWS_OFFSET * _WORD_BYTES)
    tally = _counters(of_shard + _COUNTERS_OFFSET * _WORD_BYTES)
    insert(functions, table, rows, batch, bucket, 1, most, tally)
    lock(shared.registers)
    write(shared.next, shard, piece + ONE)
    write(shared.busy, shard, EMPTY)


@part
def _arrange(functions: Any, pieces: Any, shared: Any, rows: Any, taken: Any, piece: Any, row: Any, given: Any) -> None:
    """Write a piece's new states from `row` on, count its steps in `taken`, and free its outbox."""
    outbox = _outbox(given)
    steps = _number(given, _SLOT_WORDS - 1)
    end = row
    for shard in range(outbox.shards):
        end += read(outbox.new_count, np.uint64(shard))
    if outbox.shards == ONE:
        note_origins(outbox, rows, row, end)
    else:
        arrange(functions, outbox, rows, np.int64(row), np.int64(end))
    for i in range(pieces.steps):
        _add(taken, np.uint64(i), read(steps, np.uint64(i)))
    lock(shared.registers)
    # Reserve the slot for the next piece that uses it.
    write(shared.stages, piece % shared.slots, (piece + shared.slots) * np.uint64(2))


@kernel
def share(
    functions: Any, frontier: Any, pieces: Any, shared: Any, batch: Any, most: Any, rows: Any, taken: Any, start: Any
) -> Any:
    """Do the tasks of a round, and return why it stopped.

    It inserts `most` states at a time, and prefers the shards from `start` on. The successors of each piece that it
    arranges are counted, by step, in `taken`.
    """
    shards = _outbox(shared.outboxes).shards
    tries = 0
    done = 0
    while tries < _MOST_IDLE_TRIES:
        if done == pieces.at_a_time:
            return arrays.MORE
        lock(shared.registers)
        task, piece, shard_or_row = _choose(shared, shards, pieces.room, start)
        if task != _NOTHING:
            _add(shared.registers, arrays.AT_WORK, ONE)
        idle = read(shared.registers, arrays.AT_WORK) == EMPTY
        over = read(shared.registers, arrays.ARRANGING) >= read(shared.registers, arrays.PIECES)
        unlock(shared.registers)
        tries += 1
        if task == _NOTHING:
            if idle or over:
                return arrays.OVER
            continue
        tries = 0
        done += 1
        of_slot = shared.outboxes + np.int64(piece % shared.slots) * _SLOT_WORDS * _WORD_BYTES
        if task == _EXPAND:
            _expand(functions, frontier, pieces, shared, batch, most, piece, of_slot)
        elif task == _INSERT:
            _insert(functions, shared, batch, most, piece, shard_or_row, shards)
        else:
            _arrange(functions, pieces, shared, rows, taken, piece, shard_or_row, of_slot)
        # The task has returned with the lock held.
        write(shared.registers, arrays.AT_WORK, read(shared.registers, arrays.AT_WORK) - ONE)
        unlock(shared.registers)
    return arrays.WAIT


def source(words: int) -> str:
    """The kernels of a search over shards in LLVM IR, for states of this many words."""
    functions, table, rows, batch, tally = examples(words)
    outbox = Outbox(0, 0, 0, 0, 0, 0, 0, EMPTY, EMPTY, 0)
    pieces = Pieces(0, 0, 0, 0, 0, 0)
    shared = Round(0, 0, 0, 0, 0, 0, 0, 0, EMPTY)
    return text_of(
        {
            expand: (functions, 0, 0, 0, 0, batch, 0, outbox, tally),
            insert: (functions, table, rows, batch, 0, 0, 0, tally),
            arrange: (functions, outbox, rows, 0, 0),
            share: (functions, 0, pieces, shared, batch, 0, rows, 0, EMPTY),
            index: (functions, table, 0, 0, 0),
            move: (0, 0, 0, table),
        }
    )
