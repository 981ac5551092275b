"""The coordinator of a search that the members of a cluster share.

The coordinator searches alone until sharing pays off. The states that it has by then are the *trunk*. From there on it
keeps only the order: a level is a sequence of *pieces*, each some states of one member (`member.py`), and a round takes
the next few pieces. A round's new states keep that order, and so does the next level. So a cluster finds every state in
the same order as one core, and gives exactly the same results.

An engine behind the interface `Cluster` carries the messages. If it loses a member, another one is started, all roll
back to the last mark that every member has, and the work since then is repeated. Callers do not notice.

`ClusterStore` is the coordinator. `_at` is how far the members are, `_left` has the pieces of this level that are not
yet sent, and `_pending` the rounds in progress, the oldest first. A *mark* is a point that the members have saved.

In each round the members *expand* their pieces, send the successors in *parcels* to the *shards* that their hashes
name, *insert* them there, and *arrange* the new ones in order. A *faulty* step assigns a value outside its domain.
"""

from __future__ import annotations

import json
import time
from bisect import bisect_right
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict, dataclass, replace
from functools import partial
from itertools import accumulate, cycle, pairwise
from typing import Any, Final, Protocol, TypeAlias

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker._core.explore.cluster.member import ROUNDS
from tidegauge.checker._core.explore.cluster.messages import Arranged, Pieces
from tidegauge.checker._core.explore.core.visited import NativeFunctions, VisitedStore, Yielded, successors
from tidegauge.checker._core.explore.disk.checkpoint import MARK_SECONDS, MARK_SHARE
from tidegauge.model.errors import MissingError

ROUND: Final = 2**19
"""Successors that a thread generates in a round: about 50 ms of work, beside which messages cost little."""

PIECES: Final = 64
"""Pieces for each member in the first shared level. They grow and shrink unevenly; this many even that out."""

LOOK_UP_SECONDS: Final = 0.05
"""How long `advance` waits for a round, before it lets the search check its limits."""
MOST_LOSSES: Final = 20
"""The most members lost in a row, without a mark between them: more is not a coincidence."""

BLOCK: Final = 2**20
"""States that are sent to the coordinator at a time, if a caller reads all of them."""

Parcels: TypeAlias = Any
"""Data that members send to each other, or to the coordinator; only the engine knows its form."""


class MemberLostError(Exception):
    """A member has died, or cannot be reached."""


class Cluster(Protocol):
    """Members that execute commands one at a time, in the order in which they were sent, each at its own pace."""

    members: int
    threads: int

    def exchange(self, part: str, *given: object, parcels: Parcels = None) -> Parcels:
        """Have every member call its method `part`, and return a parcel for each member. Does not wait.

        The arguments are `given`, followed by what all members addressed to that one in `parcels`.
        """

    def ask(self, part: str, *given: object, parcels: Parcels = None) -> Parcels:
        """Like `exchange`, for a method whose result is for the coordinator."""

    def barrier(self, results: Parcels, seconds: float | None = None) -> list[Any] | None:
        """Wait for all members' results. Returns None if that takes more than `seconds`.

        Raises `MemberLostError`, and whatever a member has raised.
        """

    def mend(self) -> None:
        """Replace the members that are lost."""


@dataclass(frozen=True, slots=True)
class Whole:
    """How far the whole search is, between two rounds. States are numbered in the order in which they were found.

    starts        the first state of each level, including the one being generated
    shared        the pieces of each level since the search was shared, including that one
    cursor        the next state to expand
    states        the number of states
    kept          the number of states in each shard
    steps_taken   how many successors each step generated
    first         the first state that met each predicate, or -1
    """

    starts: tuple[int, ...]
    shared: tuple[Pieces, ...]
    cursor: int
    states: int
    kept: tuple[int, ...]
    steps_taken: tuple[int, ...]
    first: tuple[int, ...]

    @property
    def written(self) -> str:
        """As JSON."""
        return json.dumps(asdict(self))

    @classmethod
    def read(cls, written: str) -> Whole:
        """The inverse of `written`."""
        return cls(**{name: _tuples(value) for name, value in json.loads(written).items()})

    def place(self, number: int) -> tuple[int, int]:
        """The member that has a state of a shared level, and that member's own number for it."""
        starts = self.starts[-len(self.shared) :]
        level = bisect_right(starts, number) - 1
        offset = number - starts[level]
        # A member numbers its states in order, so count those that it has in earlier levels and pieces.
        earlier_states = [0] * len(self.kept)
        for pieces in self.shared[:level]:
            for member, count in pieces:
                earlier_states[member] += count
        for member, count in self.shared[level]:
            if offset < count:
                return member, earlier_states[member] + offset
            offset -= count
            earlier_states[member] += count
        raise IndexError(number)


def _tuples(value: Any) -> Any:
    """Turn JSON's nested lists into tuples."""
    return tuple(map(_tuples, value)) if isinstance(value, list) else value


@dataclass(slots=True)
class _Round:
    """A round in progress: its pieces, and what the members have made of them so far."""

    number: int
    pieces: Pieces
    parcels: Parcels
    answers: Parcels = None
    results: Parcels = None


class ClusterStore:
    """Distinct states by number, in the order in which breadth-first search finds them; see `VisitedStore`."""

    growth: Final = 0
    on_disk: Final = True
    disk: Final = None  # each member has its own

    def __init__(
        self,
        functions: NativeFunctions,
        trunk: VisitedStore,
        levels: Sequence[int],
        most_states: int,
        *,
        gather: Callable[[], Cluster],
    ) -> None:
        """Share a search that is at the end of a level, or resume from what the members have kept.

        `levels` has the first state of each level so far.
        """
        cluster = gather()
        self.capacity = most_states
        self.predicates = trunk.predicates
        self.faulty_step = 0
        self.resident = 0  # bytes of memory
        self.sent = 0  # bytes between members
        self.rounds = 0
        self._functions = functions
        self._trunk = trunk
        self._cluster = cluster
        first = (trunk.first(predicate) for predicate in range(trunk.predicates))
        self._trunk_end = Whole(
            starts=(*levels, len(trunk)),
            shared=(_dealt(len(trunk) - levels[-1], cluster.members), ()),
            cursor=levels[-1],
            states=len(trunk),
            kept=(0,) * cluster.members * cluster.threads,
            steps_taken=trunk.steps_taken,
            first=tuple(-1 if number is None else number for number in first),
        )
        self._due = time.monotonic() + MARK_SECONDS
        self._losses = 0
        self._fan_out = 1.0 + functions.max_successors  # an estimate of the successors of one state
        self._gather()
        # Callers see `_shown`, which unlike `_at` never goes back after a member is lost.
        self._shown = self._at
        self.capacity = max(self.capacity, self._at.states)  # a resumed search keeps all its states

    def _gather(self) -> None:
        """Roll all members back to the last mark that every member has, or to where the search was shared."""
        while True:
            self._pending: deque[_Round] = deque()
            self._turned: Parcels = None  # the replies to `next_level`, if they are yet to be read
            try:
                self._at = self._gone_back()
            except MemberLostError as why:
                self._lost(why)
            else:
                self._left = deque(self._at.shared[-2])  # the level to expand; the last one is being generated
                self._number = 0
                return

    def _gone_back(self) -> Whole:
        """Do one attempt of `_gather`, and return how far the search then is."""
        marks = self._all("marks")
        # A mark is a level's number with the progress then, as text. A member may have files from an earlier start, so
        # the number alone would not show that two members have the same mark.
        common = set(marks[0]).intersection(*marks)
        if common:
            number, _ = max(common)
            return Whole.read(self._all("go_back", number)[0])
        start = self._trunk_end
        kept_by_member = self._all("begin", self._trunk.states, start.cursor, start.shared[0])
        return replace(start, kept=tuple(count for of_member in kept_by_member for count in of_member))

    def _all(self, part: str, *given: object) -> list[Any]:
        """Call a method on all members, and wait for their results."""
        results = self._cluster.barrier(self._cluster.ask(part, *given))
        assert results is not None, "only a wait with a time limit has no results"
        return results

    def _lost(self, error: MemberLostError) -> None:
        """Have lost members replaced. Raises `MissingError` after too many losses in a row."""
        self._losses += 1
        if self._losses > MOST_LOSSES:
            what = f"the cluster has lost members {MOST_LOSSES} times without making progress"
            raise MissingError(what, why=f"Last error: {error}" if str(error) else "")
        self._cluster.mend()

    # What a search asks for

    def advance(self, end: int) -> Yielded:  # noqa: ARG002  # rounds have a length of their own
        """Wait briefly for the next round, and move the cursor. FULL and FAULT are as in `VisitedStore.advance`."""
        try:
            return self._advance()
        except MemberLostError as why:
            self._lost(why)
            self._gather()
            return Yielded.DONE

    def make_do(self, limit: int) -> bool:  # noqa: ARG002  # members look after their own memory
        """Always False: the coordinator cannot shrink to stay within a limit on memory."""
        return False

    def close(self) -> None:
        """From now on `advance` gives FULL as soon as there is a new state."""
        self.capacity = len(self)

    def _advance(self) -> Yielded:
        """Keep the members busy, and take in the oldest round if it is finished."""
        if self._at.cursor == self._at.starts[-1]:
            self._begin_level()
        self._tell()
        if self._turned is not None:  # the members have long since turned to this level, but may have failed
            self._cluster.barrier(self._turned)
            self._turned = None
        oldest = self._pending[0]
        arranged = self._cluster.barrier(oldest.results, LOOK_UP_SECONDS)
        if arranged is None:
            return Yielded.DONE
        after, new_by_piece = self._after(oldest.pieces, arranged)
        if after.states > self.capacity:
            self._at = self._shown = self._cut(after, oldest, new_by_piece)
            return Yielded.FULL
        self._at = after
        self._pending.popleft()
        if after.cursor >= self._shown.cursor:  # after a loss it may take a while to be there again
            self._shown = after
        generated = sum(int(report.steps_taken.sum()) for report in arranged)
        # This round predicts the next. A tenth is added as a margin, and 1 so that the estimate is never zero.
        self._fan_out = 1 + 1.1 * generated / max(1, _size(oldest.pieces))
        self.resident = sum(report.resident for report in arranged)
        self.sent += sum(report.sent for report in arranged)
        self.rounds += 1
        faulty = next((report.faulty for report in arranged if report.faulty), None)
        if faulty is None:
            return Yielded.DONE
        _, _, self.faulty_step = faulty
        return Yielded.FAULT

    def _begin_level(self) -> None:
        """Have the members turn to the next level, and write a mark if one is due."""
        at = self._at
        self._at = replace(at, starts=(*at.starts, at.states), shared=(*at.shared, ()))
        self._left = deque(self._at.shared[-2])
        started = time.monotonic()
        if started < self._due:
            self._turned = self._cluster.ask("next_level", "")  # without a text, no mark is written
            return
        self._all("next_level", self._at.written)
        self._losses = 0
        self._due = time.monotonic() + max(MARK_SECONDS, (time.monotonic() - started) / MARK_SHARE)

    def _tell(self) -> None:
        """Send the members their next commands.

        They expand a round before they insert the previous one, so that none waits for parcels that are in transit.
        """
        while self._left and len(self._pending) < ROUNDS:
            states = max(1, int(ROUND * self._cluster.threads / self._fan_out))
            pieces = _taken(self._left, self._cluster.members, states)
            # Outboxes get room for half as many successors again, since their number is only estimated.
            parcels = self._cluster.exchange("expand", self._number, pieces, ROUND * 3 // 2)
            self._pending.append(_Round(self._number, pieces, parcels))
            self._number += 1
            self._follow_up(behind=1)
        if not self._left:
            self._follow_up(behind=0)

    def _follow_up(self, behind: int) -> None:
        """Have the members insert and arrange the pending rounds that are far enough along.

        A round is expanded, inserted and arranged, and each stage lags `behind` rounds after the one before it. With 1,
        round 5 is expanded while round 4 is inserted and round 3 arranged. Inserting gives `answers`, and arranging
        gives `results`.
        """
        unseen = sum(1 << predicate for predicate, number in enumerate(self._at.first) if number < 0)
        for pending in list(self._pending)[: len(self._pending) - behind]:
            if pending.answers is None:
                pending.answers = self._cluster.exchange("insert", pending.number, unseen, parcels=pending.parcels)
        for pending in list(self._pending)[: len(self._pending) - 2 * behind]:
            if pending.results is None:
                pending.results = self._cluster.ask("arrange", pending.number, parcels=pending.answers)

    def _after(self, pieces: Pieces, arranged: Sequence[Arranged]) -> tuple[Whole, list[int]]:
        """The progress after a round, and the number of new states from each of its pieces."""
        at = self._at
        new_by_piece = [arranged[member].new.get(piece, 0) for piece, (member, _) in enumerate(pieces)]
        piece_starts = list(accumulate(new_by_piece, initial=at.states))
        first = list(at.first)
        # For each predicate that is newly met, keep the lowest number that any member reports.
        for predicate, piece, place in (hit for report in arranged for hit in report.met):
            if at.first[predicate] < 0:
                number = piece_starts[piece] + place
                first[predicate] = number if first[predicate] < 0 else min(first[predicate], number)
        expanded = _size(pieces)
        # A faulty step stops the cursor at its state.
        for piece, place, _ in (report.faulty for report in arranged if report.faulty):
            expanded = _size(pieces[:piece]) + place
        next_pieces = tuple((member, count) for (member, _), count in zip(pieces, new_by_piece, strict=True) if count)
        steps = sum((report.steps_taken for report in arranged), np.array(at.steps_taken, np.int64))
        after = replace(
            at,
            shared=(*at.shared[:-1], (*at.shared[-1], *next_pieces)),
            cursor=at.cursor + expanded,
            states=piece_starts[-1],
            kept=tuple(count for report in arranged for count in report.kept),
            steps_taken=tuple(steps.tolist()),
            first=tuple(first),
        )
        return after, new_by_piece

    def _cut(self, after: Whole, this: _Round, new: Sequence[int]) -> Whole:
        """Cut back a round that passed the limit on states, to exactly what one core would have found."""
        before = self._at
        # Find the first piece whose new states do not all fit, and how many of them do.
        room = self.capacity - before.states
        piece = 0
        while new[piece] <= room:
            room -= new[piece]
            piece += 1
        cuts = self._all("cut", this.number, piece, room)
        kept = sum((cut.kept for cut in cuts), np.zeros(len(before.kept), np.int64))
        steps = sum((cut.steps_taken for cut in cuts), np.array(before.steps_taken, np.int64))
        return replace(
            after,
            states=self.capacity,
            kept=tuple(kept.tolist()),
            steps_taken=tuple(steps.tolist()),
            first=tuple(-1 if number >= self.capacity else number for number in after.first),
        )

    def grow(self) -> Iterator[None]:
        """Members grow their own tables."""
        yield from ()

    def __len__(self) -> int:
        return self._shown.states

    @property
    def cursor(self) -> int:
        """Number of the next state to expand."""
        return self._shown.cursor

    @property
    def levels(self) -> tuple[int, ...]:
        """The first states of all levels up to the one being expanded."""
        return self._shown.starts[:-1]

    @property
    def seen(self) -> int:
        """Bit mask of the predicates that some state has met."""
        return sum(1 << predicate for predicate, number in enumerate(self._shown.first) if number >= 0)

    @property
    def steps_taken(self) -> tuple[int, ...]:
        """How often each step was taken: successors generated by it, new or not."""
        return self._shown.steps_taken

    def first(self, predicate: int) -> int | None:
        """Number of the first state that met a predicate, None if there is none."""
        return None if self._shown.first[predicate] < 0 else self._shown.first[predicate]

    # Reading the results

    def path(self, number: int) -> list[tuple[tuple[int, ...], int | None]]:
        """A shortest path from an initial state to a state: each state with the step that led to it, None at first."""
        if number < len(self._trunk):
            return self._trunk.path(number)
        ways = self._found_again(lambda: self._all("way", *self._at.place(number)))
        start, steps = next(way for way in ways if way)
        path = self._trunk.path(start)
        for step in steps:
            path.append((dict(successors(self._functions, path[-1][0]))[step], step))
        return path

    def state(self, number: int) -> tuple[int, ...]:
        """The words of a state, found by going to it step by step."""
        return self.path(number)[-1][0]

    def blocks(self) -> Iterator[NDArray[np.uint64]]:
        """All states, each once, in no order: one row a state, one column a word."""
        for shard, kept in enumerate(self._shown.kept):
            for first in range(0, kept, BLOCK):
                ask = partial(self._all, "states", shard, first, min(kept, first + BLOCK))
                yield next(block for block in self._found_again(ask) if block is not None)

    def _found_again(self, ask: Callable[[], list[Any]]) -> list[Any]:
        """Call `ask` until no member is lost during it. After a loss, the members first repeat the lost work."""
        while True:
            while self._at.states < self._shown.states:
                self.advance(0)
            try:
                return ask()
            except MemberLostError as why:
                self._lost(why)
                self._gather()


def _size(pieces: Pieces) -> int:
    return sum(count for _, count in pieces)


def _dealt(states: int, members: int) -> Pieces:
    """Deal this many states to the members in pieces.

    The order of members alternates between up and down, since one end of a level may grow faster.
    """
    turn = [*range(members), *reversed(range(members))]
    pieces = members * PIECES
    bounds = pairwise(states * number // pieces for number in range(pieces + 1))
    return tuple(
        (member, end - first) for member, (first, end) in zip(cycle(turn), bounds, strict=False) if end > first
    )


def _taken(left: deque[tuple[int, int]], members: int, most: int) -> Pieces:
    """Take the next pieces, in order, until a member has this many states."""
    taken = []
    loads = [0] * members
    while left:
        member, count = left.popleft()
        room = most - loads[member]
        if room:
            taken.append((member, min(count, room)))
            loads[member] += min(count, room)
        if count > room:
            left.appendleft((member, count - room))
            break
    return tuple(taken)
