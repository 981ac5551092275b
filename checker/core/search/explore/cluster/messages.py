"""The messages of a breadth-first search that is spread over several processes, the members of a Ray cluster.

No member has all visited states. They are divided by hash into shards, and only a shard's owner can say whether a state
is new. So each round of the search is an exchange of messages, which `member.py` builds.

Suppose that a round expands one range of states (a piece), 100 to 199, on member 0. Its two threads (lanes) each take a
`Part` of that piece. Lane 0 generates the successors s, t and u, which all hash to one shard of member 1:

    Parcel     Lane 0 sends [s, t, u] to member 1.
    Answer     Member 1 has seen t before, so its reply to lane 0 has the indices of s and u, [0, 2].
    Answers    That reply travels to member 0 together with the reply to lane 1.
    Arranged   Member 0 appends s and u to the next level, and reports its counts to the coordinator.

If lane 1 has generated s too, only the first copy is new. Member 1 therefore sorts the parts with `in_order` before it
looks them up, so that the result is the same as with one thread.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple, TypeAlias

import numpy as np
from numpy.typing import NDArray

Pieces: TypeAlias = tuple[tuple[int, int], ...]
"""The ranges of states in a round, in order. `((0, 100), (1, 50))` is 100 states on member 0, then 50 on member 1."""

_PieceNumber: TypeAlias = int  # a position in the round's `Pieces`
_IndexInPiece: TypeAlias = int
_StepNumber: TypeAlias = int
_PredicateNumber: TypeAlias = int  # identifies an invariant, or a condition that the search is to reach
_PackedState: TypeAlias = tuple[int, ...]


class Part(NamedTuple):
    """One thread's share of a piece. Parts sort in the order of their states."""

    piece: _PieceNumber
    lane: int  # the thread, numbered across the whole cluster
    place: int  # 0 for the thread's first part in this round, 1 for its second, and so on


class Parcel(NamedTuple):
    """The successors that one lane sends to one member."""

    #: For each of the lane's parts, the piece that it belongs to.
    pieces: tuple[_PieceNumber, ...]
    #: `ends[part, shard]` is the number of states that `buckets[shard]` had once that part was expanded.
    ends: NDArray[np.uint64]
    #: Whether the lane stopped at a faulty step, which assigns a value outside its range and so ends the search.
    faulty: bool
    #: An array of successors for each of the receiver's shards.
    buckets: tuple[NDArray[np.uint64], ...]


class Answer(NamedTuple):
    """The reply to one parcel."""

    news: tuple[NDArray[np.uint32], ...]  # for each bucket, the indices of its new states
    new: tuple[int, ...]  # for each part, the number of its new states


class Answers(NamedTuple):
    """One member's replies to all lanes of another member."""

    to_lanes: tuple[Answer, ...]
    #: Each shard's first state that violates an invariant or reaches a sought condition. A shard does not know the
    #: numbers of its states, so it sends the state itself.
    met: tuple[tuple[_PredicateNumber, _PackedState], ...]
    #: The part at which a faulty step ended the round, if any.
    last: Part | None


class Arranged(NamedTuple):
    """One member's report to the coordinator at the end of a round."""

    new: dict[_PieceNumber, int]  # the number of new states that each of its pieces led to
    steps_taken: NDArray[np.int64]  # how many successors each step generated
    #: The states of `Answers.met` that this member generated, each located among the new states of its piece.
    met: tuple[tuple[_PredicateNumber, _PieceNumber, _IndexInPiece], ...]
    #: The expanded state that has a faulty step, and that step.
    faulty: tuple[_PieceNumber, _IndexInPiece, _StepNumber] | None
    kept: tuple[int, ...]  # the number of states in each of its shards
    sent: int  # the bytes that it sent to others, or received in replies
    resident: int  # its resident memory in bytes


class Cut(NamedTuple):
    """A member's corrected counts, after the search has passed its limit on states in the middle of a piece.

    Only the member that expanded that piece knows which of its states came before the limit, whichever shard they went
    to. So every member reports on all shards of the cluster, and the coordinator adds up the reports.
    """

    steps_taken: NDArray[np.int64]  # how many successors each step generated
    kept: NDArray[np.int64]  # for each shard, the states that this member has counted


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
