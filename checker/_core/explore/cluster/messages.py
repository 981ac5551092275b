"""The messages that the members of a cluster send to each other and to the coordinator in a round; see `member.py`.

A *piece* is a run of states of one level that one member has. A *lane* is a thread of a member: lane 0 is the first
thread of the first member. All of this is plain data, to be sent as it is.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple, TypeAlias

import numpy as np
from numpy.typing import NDArray

Pieces: TypeAlias = tuple[tuple[int, int], ...]
"""The owners of consecutive states: pairs of a member and a number of states."""


class Part(NamedTuple):
    """What one lane has of a piece, ordered as the states are: the number of the piece in its round, the lane, and the
    place among the lane's parts."""

    piece: int
    lane: int
    place: int


class Parcel(NamedTuple):
    """What one lane has for the shards of one member: a bucket for each. `pieces` are the pieces that its parts are of,
    `ends` has a row for each part: where it ends in every bucket. With `faulty` the last part ends at a state with a
    faulty step."""

    pieces: tuple[int, ...]
    ends: NDArray[np.uint64]
    faulty: bool
    buckets: tuple[NDArray[np.uint64], ...]


class Answer(NamedTuple):
    """The response of one member's shards to a parcel: the places of what was new in each bucket, and how many states
    that is for each part."""

    news: tuple[NDArray[np.uint32], ...]
    new: tuple[int, ...]


class Answers(NamedTuple):
    """The responses to all lanes of one member, with what every member is sent: the first state that met each predicate
    in some shard, and the part with which the round ended early, for a faulty step."""

    to_lanes: tuple[Answer, ...]
    met: tuple[tuple[int, tuple[int, ...]], ...]
    last: Part | None


class Arranged(NamedTuple):
    """The result of a round, as each member reports it: how many new states for each of its pieces; successors by step;
    of predicates met for the first time the piece, and which of its new states that was; the piece in which there is a
    faulty step, which of its states has it, and the step; how many states each shard holds; bytes that it has sent to
    others or received in responses; resident memory in bytes."""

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
    """The parts of all lanes in the order in which one lane alone would have generated them, up to the first faulty
    step; and the last part, if there is one."""
    parts = sorted(
        Part(piece, lane, place) for lane, parcel in enumerate(lanes) for place, piece in enumerate(parcel.pieces)
    )
    ends = {(lane, len(parcel.pieces) - 1) for lane, parcel in enumerate(lanes) if parcel.faulty}
    last = next((part for part in parts if part[1:] in ends), None)
    return parts if last is None else parts[: parts.index(last) + 1], last
