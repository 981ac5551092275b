"""The messages of a breadth-first search that is spread over several processes, the members of a Ray cluster.

No member has all visited states. They are divided by hash into shards, each with one owner, and only that owner can say
whether a state is new. The search goes in rounds. Each round expands a few pieces, which are ranges of consecutive
states at the current depth. The work is done by the members' threads, called lanes and numbered across the cluster.

Suppose that a lane generates the successors s, t and u, which all hash to one shard of member 1:

    Parcel     The lane sends member 1 an array (a bucket) for each of that member's shards, here [s, t, u].
    Answer     Member 1 has seen t before, and replies with the indices of the new states, [0, 2].
    Arranged   The lane's member appends s and u to the next level, and reports its counts to the coordinator.

`member.py` builds the messages. They say where each state came from, so that `in_order` can restore the order of a
search with one thread. They also carry two kinds of finding. A state has `met` a predicate if it violates an invariant
or reaches a sought condition. A `faulty` step assigns a value outside its variable's range, which ends the search.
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
    """The reply to a parcel. `news` has the indices of the new states in each bucket, and `new` counts them by part."""

    news: tuple[NDArray[np.uint32], ...]
    new: tuple[int, ...]


class Answers(NamedTuple):
    """One member's replies to all lanes of another member.

    `met` has pairs of a predicate and the first state that met it in a shard. `last` is the part at which a faulty step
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
    """A member's counts for a round that the limit on states has cut short.

    `steps_taken` has the successors of each step. `kept` has an entry for every shard of the cluster, and its sum over
    all members gives the shards' sizes.
    """

    steps_taken: NDArray[np.int64]
    kept: NDArray[np.int64]


def in_order(lanes: Sequence[Parcel]) -> tuple[list[Part], Part | None]:
    """Sort the parts of all lanes into the order in which a single thread would have generated them.

    Return the parts up to the first faulty step, and the part that has that step, if any.
    """
    parts = sorted(
        Part(piece, lane, index) for lane, parcel in enumerate(lanes) for index, piece in enumerate(parcel.pieces)
    )
    # A lane stops at a faulty step, so only its last part can have one.
    faulty_parts = {(lane, len(parcel.pieces) - 1) for lane, parcel in enumerate(lanes) if parcel.faulty}
    first_faulty_part = next((part for part in parts if (part.lane, part.place) in faulty_parts), None)
    if first_faulty_part is None:
        return parts, None
    return parts[: parts.index(first_faulty_part) + 1], first_faulty_part
