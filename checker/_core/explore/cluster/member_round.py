"""What a member of a cluster remembers about a round while it is in progress; see `member.py`.

A *piece* is a run of consecutive states of the level, and a *round* expands a few pieces. A *lane* is a thread of a
member, and a *part* is its share of a piece. It puts successors into a *bucket* for each shard of the visited set.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker._core.explore.cluster.messages import Part
from tidegauge.checker._core.explore.threads.shards import Worker


@dataclass(slots=True)
class Expanded:
    """One lane's share of a piece: its rows of the frontier, where it ends in each bucket, and its counts of steps."""

    piece: int
    rows: range
    ends: NDArray[np.uint64]
    steps: NDArray[np.int64]


@dataclass(slots=True)
class MemberRound:
    """A round in progress. Each of the three tasks adds to it.

    workers, lanes   after `expand`: each lane's worker, and what it generated
    before           after `insert`: the number of states that each shard had before
    parts, new       after `insert`: the parts in order, and for each shard the number of new states in each
    firsts           after `arrange`: the first new state of each piece
    """

    workers: list[Worker]
    lanes: list[list[Expanded]]
    before: tuple[int, ...] = ()
    parts: list[Part] = field(default_factory=list)
    new: list[list[int]] = field(default_factory=list)
    firsts: dict[int, int] = field(default_factory=dict)

    def first_row(self, piece: int) -> int:
        """The row of the frontier at which one of the member's pieces begins."""
        return next(part.rows.start for lane in self.lanes for part in lane if part.piece == piece)


def between(pieces: Iterable[tuple[int, range]], first: int, end: int) -> list[tuple[int, range]]:
    """The parts of these pieces that lie in the rows from `first` up to `end`."""
    shares = ((piece, range(max(rows.start, first), min(rows.stop, end))) for piece, rows in pieces)
    return [(piece, rows) for piece, rows in shares if rows]
