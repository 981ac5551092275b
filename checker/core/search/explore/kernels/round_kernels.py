"""The scheduler of a parallel breadth-first search. Each thread of `threads/pool.py` runs `share` during a round.

The visited set is divided by hash into shards. A round cuts a range of the frontier into pieces, and an idle thread
takes the next task that is ready:

    expand     put the next piece's successors into a free outbox, which has a bucket for each shard
    insert     store a bucket's new states in its shard, once that shard has finished all earlier pieces
    arrange    append a piece's new states to the next frontier, once all shards have said which were new

Rows of the next frontier are handed out in the order of the pieces, so timing does not affect the result. A thread
finds its task under a lock, by reading a few numbers. So no thread waits for all the others, as it would at a barrier,
and a piece's successors are still in the processor's cache when they are inserted and arranged.

Follow piece 9 in a round with 8 outboxes, each in a numbered slot. It uses slot 9 % 8 = 1, so it must wait for piece 1.
The threads track it in the record `shared`, whose `registers` are an array of counters:

1. Once piece 1 is arranged, `stages[1]` becomes 2 * 9, which reserves the slot for piece 9.
2. When the register `EXPANDING` is 9, a thread expands the piece, and sets `stages[1]` to 2 * 9 + 1.
3. For each shard s that is not `busy` and has `next[s] == 9`, a thread inserts the bucket, and sets `next[s]` to 10.
4. When all shards are past 9 and `ARRANGING` is 9, a thread writes the new states from the row in `ROW` on.

The round is over when `ARRANGING` reaches `PIECES`. Lowering `PIECES` ends it early, which loses nothing: the pool
reports the first state that was not expanded, and the next round starts there.

This code never runs as Python. The `@kernel` is translated to machine code, with each `@part` inlined. An array is an
address, so `read(a, i)` is `a[i]`. `EMPTY` and `ONE` are the unsigned 0 and 1.
"""

from __future__ import annotations

from typing import Any, Final

import numpy as np

from tidegauge.checker.core.search.compile.translator.functions import kernel, part, text_of
from tidegauge.checker.core.search.explore.core import arrays
from tidegauge.checker.core.search.explore.core.arrays import Bucket, Counters, Outbox, Pieces, Round, Rows, Table
from tidegauge.checker.core.search.explore.kernels.intrinsics import lock, read, unlock, write
from tidegauge.checker.core.search.explore.kernels.kernels import EMPTY, ONE, examples, move
from tidegauge.checker.core.search.explore.kernels.shard_kernels import arrange, expand, index, insert, note_origins

_MOST_IDLE_TRIES: Final = 100
"""How often a thread looks for something to do before it lets the system run another one."""

# The kinds of task.
_NO_TASK: Final = 0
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
def _add_to_word(words: Any, position: Any, count: Any) -> None:
    write(words, position, read(words, position) + count)


@part
def _clear_words(words: Any, count: Any) -> None:
    for i in range(count):
        write(words, np.uint64(i), EMPTY)


# These rebuild the tuples of `arrays.py` from flat arrays of words.


@part
def _read_signed(words: Any, position: Any) -> Any:
    """Read a word as a signed integer, which is the type of addresses and of some counts."""
    return np.int64(read(words, np.uint64(position)))


@part
def _load_outbox(record: Any) -> Any:
    words = _read_signed(record, 0)  # the states of all buckets
    filled = _read_signed(record, 1)  # each bucket's number of states
    origins = _read_signed(record, 2)  # each state's parent, step and shard
    new_indices = _read_signed(record, 3)  # `news`: which states of each bucket were new
    new_count = _read_signed(record, 4)  # how many states of each bucket were new
    counts_read = _read_signed(record, 5)  # `read`: how far `arrange` is in each bucket, and in its `news`
    registers = _read_signed(record, 6)  # `CURSOR` has the state at which expanding stopped
    shard_count = read(record, np.uint64(7))  # `shards`
    bucket_capacity = read(record, np.uint64(8))  # `room`
    max_successors = _read_signed(record, 9)  # `most`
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
def _load_table(record: Any) -> Any:
    """Load a shard's hash table: its address, the shift of its hashes, its last cache line, and its capacity."""
    return Table(
        _read_signed(record, 0), read(record, np.uint64(1)), read(record, np.uint64(2)), _read_signed(record, 3)
    )


@part
def _load_rows(record: Any) -> Any:
    """Load a shard's storage: the addresses of its states, parents and steps, and its capacity."""
    return Rows(_read_signed(record, 0), _read_signed(record, 1), _read_signed(record, 2), read(record, np.uint64(3)))


@part
def _load_counters(record: Any) -> Any:
    """Load the addresses of a shard's counts of steps, first violating states, and registers."""
    return Counters(_read_signed(record, 0), _read_signed(record, 1), _read_signed(record, 2))


# These need the lock. Each returns the kind of task, the piece, and the shard or the first row.


@part
def _claim_arrange(shared: Any, shard_count: Any) -> Any:
    """Claim the next piece for arranging, and reserve its rows, if all shards have responded to it."""
    piece = read(shared.registers, arrays.ARRANGING)
    for shard in range(shard_count):
        if read(shared.next, np.uint64(shard)) <= piece:
            return _NO_TASK, piece, EMPTY
    outbox = _load_outbox(shared.outboxes + np.int64(piece % shared.slots) * _SLOT_WORDS * _WORD_BYTES)
    row = read(shared.registers, arrays.ROW)
    for shard in range(shard_count):
        _add_to_word(shared.registers, arrays.ROW, read(outbox.new_count, np.uint64(shard)))
    write(shared.registers, arrays.ARRANGING, piece + ONE)
    return _ARRANGE, piece, row


@part
def _claim_insert(shared: Any, shard_count: Any, start: Any) -> Any:
    """Claim the first idle shard, from `start` on, whose next piece is expanded."""
    for i in range(shard_count):
        shard = (start + np.uint64(i)) % shard_count
        piece = read(shared.next, shard)
        is_ready = piece < read(shared.registers, arrays.PIECES)
        is_ready = is_ready and read(shared.stages, piece % shared.slots) == piece + piece + ONE
        if is_ready and read(shared.busy, shard) == EMPTY:
            write(shared.busy, shard, ONE)
            return _INSERT, piece, shard
    return _NO_TASK, EMPTY, EMPTY


@part
def _claim_expand(shared: Any, shard_count: Any, shard_capacity: Any) -> Any:
    """Claim the next piece for expanding, if its slot is free and no shard can overflow.

    A shard has room for `shard_capacity` states in this round, of which `shared.posted` counts those sent so far. If it
    could overflow, and none of the `EXPANDERS` (threads that are expanding) can refine that estimate, the round ends.
    """
    piece = read(shared.registers, arrays.EXPANDING)
    is_past_end = piece >= read(shared.registers, arrays.PIECES)
    if is_past_end or read(shared.stages, piece % shared.slots) != piece + piece:
        return _NO_TASK, piece, EMPTY
    max_posted = EMPTY
    expanders = read(shared.registers, arrays.EXPANDERS)
    for shard in range(shard_count):
        max_posted = max(max_posted, read(shared.posted, np.uint64(shard)))
    # At worst, each piece that is being expanded, and this one, adds a whole bucket to the fullest shard.
    if max_posted + (expanders + ONE) * _load_outbox(shared.outboxes).room <= np.uint64(shard_capacity):
        write(shared.registers, arrays.EXPANDING, piece + ONE)
        write(shared.registers, arrays.EXPANDERS, expanders + ONE)
        return _EXPAND, piece, EMPTY
    if expanders == EMPTY:
        write(shared.registers, arrays.PIECES, piece)
    return _NO_TASK, piece, EMPTY


@part
def _claim_task(shared: Any, shard_count: Any, shard_capacity: Any, start: Any) -> Any:
    """Claim a task. Those nearest to completion come first, since they free space for others."""
    task, piece, shard_or_row = _claim_arrange(shared, shard_count)
    if task == _NO_TASK:
        task, piece, shard_or_row = _claim_insert(shared, shard_count, start)
    if task == _NO_TASK:
        task, piece, shard_or_row = _claim_expand(shared, shard_count, shard_capacity)
    return task, piece, shard_or_row


# The tasks. Each ends with the lock held, as its completion has to be published to the other threads.


@part
def _run_expand(
    functions: Any, frontier: Any, pieces: Any, shared: Any, batch: Any, batch_size: Any, piece: Any, record: Any
) -> None:
    """Expand a piece into the outbox that `record` describes, and offer its buckets to the shards."""
    outbox = _load_outbox(record)
    step_counts = _read_signed(record, _SLOT_WORDS - 1)
    _clear_words(outbox.filled, outbox.shards)
    _clear_words(outbox.new_count, outbox.shards)
    _clear_words(outbox.read, outbox.shards + outbox.shards)  # two positions for each bucket
    _clear_words(outbox.registers, arrays.REGISTERS)
    _clear_words(step_counts, pieces.steps)
    first = pieces.first + np.int64(piece) * pieces.each  # a piece has `each` states
    end = min(first + pieces.each, pieces.end)
    # The frontier is indexed by the states' numbers, so `first` is both the first row and that row's state. Of the
    # `Counters`, expanding uses only the counts of steps.
    expand(functions, frontier, first, end, first, batch, batch_size, outbox, Counters(step_counts, 0, 0))
    lock(shared.registers)
    buckets = shared.buckets + np.int64(piece % shared.slots * outbox.shards) * _BUCKET_WORDS * _WORD_BYTES
    for i in range(outbox.shards):  # tell each shard how full its bucket is
        shard = np.uint64(i)
        bucket_size = read(outbox.filled, shard)
        _add_to_word(shared.posted, shard, bucket_size)
        write(buckets + np.int64(i) * _BUCKET_WORDS * _WORD_BYTES, _END_OF_BUCKET, bucket_size)
    # A model error or a full outbox stopped the piece early, so it is the last piece of the round.
    if _read_signed(outbox.registers, arrays.CURSOR) != end:
        write(shared.registers, arrays.PIECES, min(read(shared.registers, arrays.PIECES), piece + ONE))
    write(shared.registers, arrays.EXPANDERS, read(shared.registers, arrays.EXPANDERS) - ONE)
    write(shared.stages, piece % shared.slots, piece + piece + ONE)  # stage 2p + 1: it is expanded


@part
def _run_insert(
    functions: Any, shared: Any, batch: Any, batch_size: Any, piece: Any, shard: Any, shard_count: Any
) -> None:
    """Insert a piece's bucket into its shard."""
    bucket = shared.buckets + np.int64(piece % shared.slots * shard_count + shard) * _BUCKET_WORDS * _WORD_BYTES
    shard_record = shared.shards + np.int64(shard) * _SHARD_WORDS * _WORD_BYTES
    table = _load_table(shard_record)
    rows = _load_rows(shard_record + _ROWS_OFFSET * _WORD_BYTES)
    counters = _load_counters(shard_record + _COUNTERS_OFFSET * _WORD_BYTES)
    # `insert` takes an array of buckets, which here has the length 1.
    insert(functions, table, rows, batch, bucket, 1, batch_size, counters)
    lock(shared.registers)
    write(shared.next, shard, piece + ONE)
    write(shared.busy, shard, EMPTY)


@part
def _run_arrange(
    functions: Any, pieces: Any, shared: Any, rows: Any, total_step_counts: Any, piece: Any, row: Any, record: Any
) -> None:
    """Write a piece's new states from `row` on, add up its counts of steps, and free its outbox."""
    outbox = _load_outbox(record)
    step_counts = _read_signed(record, _SLOT_WORDS - 1)
    end = row
    for shard in range(outbox.shards):
        end += read(outbox.new_count, np.uint64(shard))
    if outbox.shards == ONE:  # a single shard has its states in order already, and lacks only their parents
        note_origins(outbox, rows, row, end)
    else:
        arrange(functions, outbox, rows, np.int64(row), np.int64(end))
    for i in range(pieces.steps):
        _add_to_word(total_step_counts, np.uint64(i), read(step_counts, np.uint64(i)))
    lock(shared.registers)
    # Reserve the slot for the next piece that uses it.
    write(shared.stages, piece % shared.slots, (piece + shared.slots) * np.uint64(2))


@kernel
def share(
    functions: Any, frontier: Any, pieces: Any, shared: Any, batch: Any, most: Any, rows: Any, taken: Any, start: Any
) -> Any:
    """Do tasks until none is left (OVER), this call's quota is used up (MORE), or other threads must go first (WAIT).

    functions   the model's compiled code
    frontier    the states to expand
    pieces      how to cut them up, with each shard's capacity (`room`) and the quota of tasks (`at_a_time`)
    batch       this thread's scratch arrays, in which it handles about `most` states at a time
    rows        the next frontier
    taken       counts the successors of each step, over the pieces that this thread arranges
    start       the shard that this thread tries first
    """
    shard_count = _load_outbox(shared.outboxes).shards
    idle_tries = 0
    tasks_done = 0
    while idle_tries < _MOST_IDLE_TRIES:
        if tasks_done == pieces.at_a_time:
            return arrays.MORE
        lock(shared.registers)
        task, piece, shard_or_row = _claim_task(shared, shard_count, pieces.room, start)
        if task != _NO_TASK:
            _add_to_word(shared.registers, arrays.AT_WORK, ONE)
        are_all_idle = read(shared.registers, arrays.AT_WORK) == EMPTY
        is_over = read(shared.registers, arrays.ARRANGING) >= read(shared.registers, arrays.PIECES)
        unlock(shared.registers)
        idle_tries += 1
        if task == _NO_TASK:
            if are_all_idle or is_over:
                return arrays.OVER
            continue
        idle_tries = 0
        tasks_done += 1
        outbox_record = shared.outboxes + np.int64(piece % shared.slots) * _SLOT_WORDS * _WORD_BYTES
        if task == _EXPAND:
            _run_expand(functions, frontier, pieces, shared, batch, most, piece, outbox_record)
        elif task == _INSERT:
            _run_insert(functions, shared, batch, most, piece, shard_or_row, shard_count)
        else:
            _run_arrange(functions, pieces, shared, rows, taken, piece, shard_or_row, outbox_record)
        # The task has returned with the lock held.
        write(shared.registers, arrays.AT_WORK, read(shared.registers, arrays.AT_WORK) - ONE)
        unlock(shared.registers)
    return arrays.WAIT


def source(words: int) -> str:
    """Return the LLVM IR of all kernels for shards, for states of this many words."""
    functions, table, rows, batch, counters = examples(words)
    # The translator needs only the types of these example arguments.
    address = signed = 0
    unsigned = EMPTY
    outbox = Outbox(address, address, address, address, address, address, address, unsigned, unsigned, signed)
    pieces = Pieces(first=signed, end=signed, each=signed, steps=signed, room=signed, at_a_time=signed)
    shared = Round(address, address, address, address, address, address, address, address, slots=unsigned)
    return text_of(
        {
            expand: (functions, address, signed, signed, signed, batch, signed, outbox, counters),
            insert: (functions, table, rows, batch, address, signed, signed, counters),
            arrange: (functions, outbox, rows, signed, signed),
            share: (functions, address, pieces, shared, batch, signed, rows, address, unsigned),
            index: (functions, table, address, signed, signed),
            move: (address, signed, signed, table),
        }
    )
