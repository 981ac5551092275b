"""The messages that the members of a cluster send to each other and to the coordinator in a round; see `member.py`.

A *piece* is a run of states of one level that one member has. A *lane* is a thread of a member: lane 0 is the first
thread of the first member. All of this is plain data, to be sent as it is.

A *shard* is a part of the visited states, chosen by hash, and a *bucket* has a lane's successors for one shard. A lane
sends a `Parcel` of buckets, gets an `Answer` that says which states were new, and its member then reports `Arranged` to
the coordinator. A *faulty* step assigns a value outside its domain.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple, TypeAlias

import numpy as np
from numpy.typing import NDArray

Pieces: TypeAlias = tuple[tuple[int, int], ...]
"""The owners of consecutive states: pairs of a member and a number of states."""


class Part(NamedTuple):
    """One lane's share of a piece: the piece's number in its round, the lane, and the index among the lane's parts.

    Parts sort in the order of their states.
    """

    piece: int
    lane: int
    place: int


class Parcel(NamedTuple):
    """What one lane has for the shards of one member.

    pieces    the piece of each of the lane's parts
    ends      for each part, where it ends in each bucket
    faulty    whether the last part ends at a state with a faulty step
    buckets   the states for each shard
    """

    pieces: tuple[int, ...]
    ends: NDArray[np.uint64]
    faulty: bool
    buckets: tuple[NDArray[np.uint64], ...]


class Answer(NamedTuple):
    """The response of one member's shards to a parcel: the new states of each bucket, and their number in each part."""

    news: tuple[NDArray[np.uint32], ...]
    new: tuple[int, ...]


class Answers(NamedTuple):
    """One member's responses to all lanes of another.

    `met` has the first state that met each predicate in one of its shards. `last` is the part at which a faulty step
    ended the round, if any.
    """

    to_lanes: tuple[Answer, ...]
    met: tuple[tuple[int, tuple[int, ...]], ...]
    last: Part | None


class Arranged(NamedTuple):
    """One member's report on a round.

    new           the number of new states from each of its pieces
    steps_taken   how many successors each step generated
    met           for each predicate that is newly met: its number, the piece, and which of its new states met it
    faulty        for a faulty step: the piece, which of its states has it, and the step
    kept          the number of states in each shard
    sent          the bytes that it sent to others, or received in responses
    resident      its resident memory in bytes
    """

    new: dict[int, int]
    steps_taken: NDArray[np.int64]
    met: tuple[tuple[int, int, int], ...]
    faulty: tuple[int, int, int] | None
    kept: tuple[int, ...]
    sent: int
    resident: int


class Cut(NamedTuple):
    """What a member has of a round that is cut short: successors by step, and states for the shards of all members."""

    steps_taken: NDArray[np.int64]
    kept: NDArray[np.int64]


def in_order(lanes: Sequence[Parcel]) -> tuple[list[Part], Part | None]:
    """Sort the parts of all lanes into the order in which a single lane would have generated them.

    Returns those up to the first faulty step, and the part that has that step, if any.
    """
    parts = sorted(
        Part(piece, lane, place) for lane, parcel in enumerate(lanes) for place, piece in enumerate(parcel.pieces)
    )
    faulty_parts = {(lane, len(parcel.pieces) - 1) for lane, parcel in enumerate(lanes) if parcel.faulty}
    last = next((part for part in parts if (part.lane, part.place) in faulty_parts), None)
    if last is None:
        return parts, None
    return parts[: parts.index(last) + 1], last
