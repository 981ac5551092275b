"""What one process of a distributed search (`member.py`) remembers between the three tasks of a round.

A round works on a few pieces, which are ranges of consecutive states of the frontier. In `expand`, each thread takes a
part of the pieces, and puts the successors into a bucket for each shard of the visited set. In `insert`, the shards
store the new states. In `arrange`, the new states are appended to the next frontier.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker.core.search.explore.cluster.messages import Part
from tidegauge.checker.core.search.explore.threads.shards import Worker


@dataclass(slots=True)
class ExpandedPart:
    """One thread's part of a piece, after `expand`. `rows` are its rows of the frontier."""

    piece: int
    rows: range
    bucket_ends: NDArray[np.uint64]  # where its successors end in each bucket
    step_counts: NDArray[np.int64]  # how many successors each step generated


@dataclass(slots=True)
class MemberRound:
    """A round in progress. Each of the three tasks fills in some fields."""

    # From `expand`: each thread's worker, and what it generated.
    workers: list[Worker]
    parts_by_thread: list[list[ExpandedPart]]
    # From `insert`: the shards' earlier sizes, all processes' parts in order, and new states by shard and part.
    shard_sizes_before: tuple[int, ...] = ()
    parts: list[Part] = field(default_factory=list)
    new_counts: list[list[int]] = field(default_factory=list)
    # From `arrange`: the number of each piece's first new state.
    first_new_by_piece: dict[int, int] = field(default_factory=dict)

    def first_row(self, piece: int) -> int:
        """Return the row of the frontier at which a piece of this process begins."""
        return next(
            part.rows.start for thread_parts in self.parts_by_thread for part in thread_parts if part.piece == piece
        )


def clip_pieces(pieces: Iterable[tuple[int, range]], first: int, end: int) -> list[tuple[int, range]]:
    """Return the parts of these pieces that lie in the rows from `first` up to `end`."""
    clipped_pieces = ((piece, range(max(rows.start, first), min(rows.stop, end))) for piece, rows in pieces)
    return [(piece, rows) for piece, rows in clipped_pieces if rows]
