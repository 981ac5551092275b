"""Runs one round of a parallel breadth-first search on several threads, for `ShardedStore`.

The set of visited states is divided by hash into shards, and only one thread uses a shard at a time. Say that `work` is
given 8,000 unexpanded states (of the frontier) and has two threads. It cuts the states into at least eight pieces, and
each piece goes through three tasks:

1. Expand: compute its successors into a buffer, the outbox, which has a bucket for each shard.
2. Insert: each shard looks up the states in its bucket, and keeps those that are new.
3. Arrange: append the new states to the next frontier, in the order of their generation.

The threads pick their tasks in compiled code, the kernel `share` of `round_kernels.py`, which takes only numbers and
addresses. This module allocates its buffers, starts it, and reads the result from the round's shared `registers`:

    PIECES      the number of pieces, which is lowered to end the round early
    EXPANDING   how many pieces the threads have begun to expand
    ARRANGING   how many pieces they have begun to arrange
    ROW         the number that the next new state gets

A round ends early if a shard might overflow, an outbox is full, or a step of the model fails. Nothing is lost, since
the result names the first state that is still to be expanded.

Normally all shards are in memory, and the loop in `work` runs once. If memory is short, the shards take turns, and it
runs once for each group of shards. The pieces are then expanded in the first turn and wait in their outboxes. Each
group inserts its own buckets, and the last turn also arranges the new states.
"""

from __future__ import annotations

import ctypes
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import partial
from typing import Any, Final

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.core.search.explore.core import arrays
from tidegauge.checker.core.search.explore.core.arrays import (
    WORD,
    Counters,
    Functions,
    Pieces,
    Round,
    Rows,
    Table,
    addresses,
    leaves,
)
from tidegauge.checker.core.search.explore.core.memory import reserved
from tidegauge.checker.core.search.explore.core.search_loop import shard_loop
from tidegauge.checker.core.search.explore.core.visited import (
    BATCH,
    NativeFunctions,
    SideBySide,
    empty_batch,
    forget_recent,
)
from tidegauge.checker.core.search.explore.threads.shards import Shards, bucket_of, empty_outbox, outbox_bytes

SLOTS: Final = 8
"""Outboxes for every thread, so that it can continue while another one is held up."""


@dataclass(frozen=True, slots=True)
class Done:
    """How far a round came: the next state to expand, the number of states, and the successors of each step.

    `faulty_step` is a step that is enabled in that next state and leaves a domain, if there is one.
    """

    cursor: int
    states: int
    steps_taken: tuple[int, ...]
    faulty_step: int | None


# Placeholders for addresses that the kernel will not use.
_NO_ROWS: Final = Rows(0, 0, 0, 0)
_NO_SHARD_ADDRESSES: Final = (0,) * sum(len(part._fields) for part in (Table, Rows, Counters))


class WorkerPool:
    """Runs the rounds of a search on several threads. It owns their outboxes and their caches of recent states."""

    def __init__(
        self, functions: NativeFunctions, shards: int, threads: int, side_by_side: SideBySide, piece: int, cache: Cache
    ) -> None:
        """Allocate buffers for pieces with about `piece` successors each. A single piece may have twice as many.

        `functions` describes the model's compiled code, in which a state takes `words` 64-bit words. `side_by_side` is
        the `map` function that runs its calls on the threads.
        """
        self._kernels = shard_loop(functions.words, cache)
        self._parallel_map = side_by_side
        self._successors_per_piece = piece
        self._step_count = functions.steps
        self._max_successors = functions.max_successors
        self._fan_out = 1.0 + functions.max_successors  # an estimate of the successors of one state
        # Each thread has a scratch buffer for successors (a batch), which also caches the states that it has recently
        # generated, to skip repeats. The thread also counts how often each step of the model was taken.
        self._batches = [empty_batch(functions.words, BATCH + functions.max_successors) for _ in range(threads)]
        self._steps_by_thread = [self._allocate_step_counts() for _ in range(threads)]
        batch_capacity = self._batches[0].longest
        self._outboxes = [
            empty_outbox(functions.words, shards, 2 * piece, batch_capacity) for _ in range(threads * SLOTS)
        ]
        # An expanded piece is discarded if the round ends before it. So the kernel counts each piece's steps from zero
        # here, and adds them to a thread's total only when it arranges the piece.
        self._steps_by_outbox = [self._allocate_step_counts() for _ in self._outboxes]
        # The kernel reads the outboxes and their buckets as flat arrays of words; see `round_kernels.py`.
        self._outbox_records = _flatten_to_words(
            zip(map(addresses, self._outboxes), map(ctypes.addressof, self._steps_by_outbox), strict=True)
        )
        # The 0 after each bucket is the word in which the kernel returns the number of new states.
        self._bucket_records = _flatten_to_words(
            (bucket_of(outbox, shard), 0) for outbox in self._outboxes for shard in range(shards)
        )
        # The expected use of memory. An outbox has addresses for twice as much, but untouched pages take none.
        self.bytes = len(self._outboxes) * self._successors_per_piece * outbox_bytes(functions.words)
        self.bucket = int(self._outboxes[0].room)  # the capacity of a bucket, in states

    def _allocate_step_counts(self) -> Any:
        return reserved(WORD, self._step_count)

    def work(
        self,
        functions: Functions,
        frontier: int,
        states: range,
        first: int,
        shards: Shards,
        room_for: Callable[[int], Rows],
    ) -> Done:
        """Run one round on these states of the frontier. It ends early if a shard might get more than it can hold.

        `functions` has the addresses of the model's compiled code, and `frontier` the address that state 0 would have.
        New states are numbered from `first`, and go to the rows that `room_for(n)` returns for at most n states.
        """
        thread_count = len(self._batches)
        shard_count = len(shards.each)
        # Pieces are smaller if there would be fewer than four for each thread, so that the work is spread evenly.
        states_per_piece = max(
            1, min(int(self._successors_per_piece / self._fan_out), len(states) // (4 * thread_count))
        )
        piece_count = -(-len(states) // states_per_piece)  # rounded up
        if shards.take_turns:  # then each piece keeps its outbox until the last shard has had its turn
            piece_count = min(piece_count, len(self._outboxes))
        tasks_per_kernel_call = 1 if shards.take_turns else 2**32  # 2**32 is no limit
        layout = Pieces(
            first=states.start,
            end=states.stop,
            each=states_per_piece,
            steps=self._step_count,
            room=shards.room,  # the most states that one round may bring to a shard
            at_a_time=tasks_per_kernel_call,
        )
        round_state = self._create_round_state(shard_count)
        round_state.registers[arrays.PIECES] = piece_count
        round_state.registers[arrays.ROW] = first
        # For each shard, the most new states that it can get.
        max_new_states = [min(shards.room, len(states) * self._max_successors)] * shard_count
        for loaded_shards in shards.in_turn():
            # A shard whose table is not in memory counts as busy, so that no thread takes it.
            round_state.busy[:] = [number not in loaded_shards for number in range(shard_count)]
            # Nothing is arranged until the last shards have their turn.
            rows = room_for(sum(max_new_states)) if loaded_shards.stop == shard_count else _NO_ROWS
            # Give the kernel the addresses of each loaded shard's hash table, states and counters.
            shard_records = _flatten_to_words(
                shard.parts(max_new_states[i]) if i in loaded_shards else _NO_SHARD_ADDRESSES
                for i, shard in enumerate(shards.each)
            )
            owners = shards, room_for
            task = partial(
                self._run_thread, owners, functions, frontier, layout, round_state._replace(shards=shard_records), rows
            )
            try:
                list(self._parallel_map(task, range(thread_count)))
            except BaseException:
                round_state.registers[arrays.PIECES] = 0  # after Ctrl-C, threads only finish their current task
                raise
            max_new_states = round_state.posted[:]  # the states that each shard's buckets really got
        # If the round has ended early, the kernel has lowered the number of pieces.
        last_piece_start = states.start + (round_state.registers[arrays.PIECES] - 1) * states_per_piece
        return self._read_result(round_state, last_piece_start)

    def _create_round_state(self, shard_count: int) -> Round:
        """Return the shared data for a new round, in which nothing is done and every outbox is free."""
        for step_counts in self._steps_by_thread:
            ctypes.memset(step_counts, 0, ctypes.sizeof(step_counts))
        # An outbox's stage is 2p while it is reserved for piece p, and 2p + 1 once that piece is expanded. Piece p uses
        # outbox p modulo their number.
        first_stages = range(0, 2 * len(self._outboxes), 2)
        return Round(
            registers=(WORD * arrays.ROUND_REGISTERS)(),
            next=(WORD * shard_count)(),  # the piece that each shard inserts next
            busy=(WORD * shard_count)(),  # whether a thread is using the shard
            posted=(WORD * shard_count)(),  # how many states were sent to the shard
            stages=(WORD * len(self._outboxes))(*first_stages),
            outboxes=self._outbox_records,
            buckets=self._bucket_records,
            shards=None,  # `work` fills this in for each group of shards
            slots=len(self._outboxes),
        )

    def _run_thread(
        self,
        _owners: object,
        functions: Functions,
        frontier: int,
        layout: Pieces,
        round_state: Round,
        rows: Rows,
        thread: int,
    ) -> None:
        """Do one thread's part of a round. It prefers its own shards, which may still be in its processor's cache.

        `_owners` keeps the memory behind the addresses alive, since after Ctrl-C there may be no other reference to it.
        """
        batch = addresses(self._batches[thread])
        step_counts = ctypes.addressof(self._steps_by_thread[thread])
        first_shard = thread * len(round_state.next) // len(self._batches)
        while True:
            status = self._kernels.share(
                functions, frontier, layout, addresses(round_state), batch, BATCH, rows, step_counts, first_shard
            )
            if status == arrays.OVER:  # this thread has nothing left to do
                return
            if status == arrays.WAIT:
                time.sleep(0)  # lets the system run another thread

    def _read_result(self, round_state: Round, last_piece_start: int) -> Done:
        """Read the result of a round. `last_piece_start` is the first state of the last piece that counts."""
        assert round_state.registers[arrays.ARRANGING] == round_state.registers[arrays.PIECES], (
            "every shard had its turn"
        )
        # An outbox has registers of its own, which say how the expansion of its piece ended.
        last_outbox = self._outboxes[(round_state.registers[arrays.PIECES] - 1) % len(self._outboxes)]
        next_to_expand = last_outbox.registers[arrays.CURSOR]
        successor_count = last_outbox.registers[arrays.COUNT]
        faulty_step_plus_one = last_outbox.registers[arrays.FAULTY]
        # If the round ended early, threads may have expanded pieces beyond its end. Those successors were never
        # inserted, so the caches must not skip them when the next round generates them again.
        if round_state.registers[arrays.EXPANDING] > round_state.registers[arrays.PIECES]:
            for batch in self._batches:
                forget_recent(batch)
        expanded_states = max(1, next_to_expand - last_piece_start)
        # The last piece predicts the next. A tenth is added as a margin, and 1 so that the estimate is never zero.
        self._fan_out = 1.0 + 1.1 * successor_count / expanded_states
        return Done(
            cursor=next_to_expand,
            states=round_state.registers[arrays.ROW],
            steps_taken=tuple(map(sum, zip(*self._steps_by_thread, strict=True))),
            faulty_step=faulty_step_plus_one - 1 if faulty_step_plus_one else None,
        )


def _flatten_to_words(numbers: Iterable[Any]) -> Any:
    """Flatten nested tuples into an array of words, for the kernels to read."""
    words = list(leaves(numbers))
    return (WORD * len(words))(*words)
