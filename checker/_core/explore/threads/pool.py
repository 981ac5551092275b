"""The threads that share a round of a search over shards. The loop of each is in `round_kernels.py`.

A *shard* is a part of the visited states, chosen by hash. A *round* expands a stretch of the frontier, in *pieces*. A
piece's successors go into an *outbox*, which has a *bucket* for each shard. The shards insert those, and the new states
are then *arranged* in the order of their generation. *Registers* are the counters that the threads share.
"""

from __future__ import annotations

import ctypes
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import partial
from typing import Any, Final

from tidegauge.checker._base.cache import Cache
from tidegauge.checker._core.explore.core import arrays
from tidegauge.checker._core.explore.core.arrays import (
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
from tidegauge.checker._core.explore.core.memory import reserved
from tidegauge.checker._core.explore.core.search_loop import shard_loop
from tidegauge.checker._core.explore.core.visited import BATCH, NativeFunctions, SideBySide, empty_batch, forget_recent
from tidegauge.checker._core.explore.threads.shards import Shards, bucket_of, empty_outbox, outbox_bytes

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
_NO_PARTS: Final = (0,) * sum(len(part._fields) for part in (Table, Rows, Counters))


class WorkerPool:
    """Runs the rounds of a search on several threads. It owns their outboxes and their caches of recent states."""

    def __init__(
        self, functions: NativeFunctions, shards: int, threads: int, side_by_side: SideBySide, piece: int, cache: Cache
    ) -> None:
        """Allocate for pieces of the frontier with about `piece` successors each. One piece may have twice as many."""
        self._loop = shard_loop(functions.words, cache)
        self._map = side_by_side
        self._piece = piece
        self._steps = functions.steps
        self._most_successors = functions.max_successors
        self._fan_out = 1.0 + functions.max_successors  # an estimate of the successors of one state
        self._batches = [empty_batch(functions.words, BATCH + functions.max_successors) for _ in range(threads)]
        self._taken = [self._no_steps() for _ in range(threads)]
        longest = self._batches[0].longest
        self._outboxes = [empty_outbox(functions.words, shards, 2 * piece, longest) for _ in range(threads * SLOTS)]
        self._taken_by_piece = [self._no_steps() for _ in self._outboxes]
        # The kernel reads the outboxes and their buckets as flat arrays of words; see `round_kernels.py`.
        self._given = _flat(
            zip(map(addresses, self._outboxes), map(ctypes.addressof, self._taken_by_piece), strict=True)
        )
        self._buckets = _flat((bucket_of(outbox, shard), 0) for outbox in self._outboxes for shard in range(shards))
        self.bytes = len(self._outboxes) * piece * outbox_bytes(functions.words)
        self.bucket = int(self._outboxes[0].room)  # the most states in one

    def _no_steps(self) -> Any:
        """A count of zero for each step."""
        return reserved(WORD, self._steps)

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

        `frontier` is the address that state 0 would have. New states are numbered from `first`, and go to the rows that
        `room_for(n)` returns, where n is the most that there may be.
        """
        threads = len(self._batches)
        shard_count = len(shards.each)
        # Pieces are smaller if there would be fewer than four for each thread, so that the work is spread evenly.
        piece_states = max(1, min(int(self._piece / self._fan_out), len(states) // (4 * threads)))
        pieces = -(-len(states) // piece_states)  # rounded up
        if shards.take_turns:  # then each piece keeps its outbox until the last shard has had its turn
            pieces = min(pieces, len(self._outboxes))
        layout = Pieces(
            first=states.start,
            end=states.stop,
            each=piece_states,
            steps=self._steps,
            room=shards.room,
            at_a_time=1 if shards.take_turns else 2**32,  # 2**32 is no limit
        )
        shared = self._round(shard_count)
        shared.registers[arrays.PIECES] = pieces
        shared.registers[arrays.ROW] = first  # the row for the next new state
        # For each shard, the most new states that it can get.
        most = [min(shards.room, len(states) * self._most_successors)] * shard_count
        for in_memory in shards.in_turn():
            # A shard whose table is not in memory counts as busy, so that no thread takes it.
            shared.busy[:] = [number not in in_memory for number in range(shard_count)]
            # Nothing is arranged until the last shards have their turn.
            rows = room_for(sum(most)) if in_memory.stop == shard_count else _NO_ROWS
            parts = _flat(shard.parts(most[i]) if i in in_memory else _NO_PARTS for i, shard in enumerate(shards.each))
            owners = shards, room_for
            task = partial(self._share, owners, functions, frontier, layout, shared._replace(shards=parts), rows)
            try:
                list(self._map(task, range(threads)))
            except BaseException:
                shared.registers[arrays.PIECES] = 0  # after Ctrl-C, threads only finish their current task
                raise
            most = shared.posted[:]  # the states that each shard's buckets really got
        last_piece = states.start + (shared.registers[arrays.PIECES] - 1) * piece_states
        return self._done(shared, last_piece)

    def _round(self, shards: int) -> Round:
        """The shared data for a new round, in which nothing is done and every outbox is free."""
        for taken in self._taken:
            ctypes.memset(taken, 0, ctypes.sizeof(taken))
        # Stage 2p reserves an outbox for piece p. At first, outbox p is reserved for piece p.
        first_stages = range(0, 2 * len(self._outboxes), 2)
        return Round(
            registers=(WORD * arrays.ROUND_REGISTERS)(),
            next=(WORD * shards)(),
            busy=(WORD * shards)(),
            posted=(WORD * shards)(),
            stages=(WORD * len(self._outboxes))(*first_stages),
            outboxes=self._given,
            buckets=self._buckets,
            shards=None,
            slots=len(self._outboxes),
        )

    def _share(
        self,
        _held: object,
        functions: Functions,
        frontier: int,
        layout: Pieces,
        shared: Round,
        rows: Rows,
        thread: int,
    ) -> None:
        """Do one thread's part of a round. It begins with its own shards, whose tables may still be in its cache.

        `_held` keeps the owners of the addresses alive, since after Ctrl-C there may be no other reference to them.
        """
        batch = addresses(self._batches[thread])
        taken = ctypes.addressof(self._taken[thread])
        start = thread * len(shared.next) // len(self._batches)
        while True:
            stopped = self._loop.share(functions, frontier, layout, addresses(shared), batch, BATCH, rows, taken, start)
            if stopped == arrays.OVER:  # this thread has nothing left to do
                return
            if stopped == arrays.WAIT:
                time.sleep(0)  # lets the system run another thread

    def _done(self, shared: Round, last_piece: int) -> Done:
        """Read the result of a round. `last_piece` is the first state of the last piece that counts."""
        assert shared.registers[arrays.ARRANGING] == shared.registers[arrays.PIECES], "every shard had its turn"
        # The last piece's registers: its successors (`COUNT`), where it stopped (`CURSOR`), and its faulty step plus
        # one (`FAULTY`).
        last = self._outboxes[(shared.registers[arrays.PIECES] - 1) % len(self._outboxes)].registers
        # If the round ended early, threads may have expanded pieces beyond its end.
        if shared.registers[arrays.EXPANDING] > shared.registers[arrays.PIECES]:
            for batch in self._batches:  # states that were not inserted must not count as known
                forget_recent(batch)
        expanded = max(1, last[arrays.CURSOR] - last_piece)
        # The last piece predicts the next. A tenth is added as a margin, and 1 so that the estimate is never zero.
        self._fan_out = 1.0 + 1.1 * last[arrays.COUNT] / expanded
        return Done(
            cursor=last[arrays.CURSOR],
            states=shared.registers[arrays.ROW],
            steps_taken=tuple(map(sum, zip(*self._taken, strict=True))),
            faulty_step=last[arrays.FAULTY] - 1 if last[arrays.FAULTY] else None,
        )


def _flat(numbers: Iterable[Any]) -> Any:
    """Flatten nested tuples into an array of words, for the kernels to read."""
    words = list(leaves(numbers))
    return (WORD * len(words))(*words)
