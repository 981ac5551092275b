"""The coordinator of a search that the members of a cluster share.

The coordinator searches alone until sharing pays off; what it has by then is the *trunk*. From there on it keeps only
the order: a level is a sequence of pieces, each some states of one member (`member.py`), and a round takes the next
ones. The new states of a round are in the same order, and so is the next level. So every state is found in the order in
which one core would find it, and a search on a cluster gives exactly the same results.

An engine behind the interface `Cluster` carries all this. If it loses a member, another one is started, all roll back
to the last mark that every member has, and what was found since is found again. Callers do not notice.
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
"""Successors that a thread generates in a round: some 50 ms of work, to which a few for messages add little."""

PIECES: Final = 64
"""Pieces for each member in the first shared level. They grow and shrink unevenly; this many even that out."""

LOOK_UP_SECONDS: Final = 0.05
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
        """Have every member do a part, with what it is given and what all members have put for it, and put something
        for each of them. Does not wait."""

    def ask(self, part: str, *given: object, parcels: Parcels = None) -> Parcels:
        """The same for a part that has a result for the coordinator."""

    def barrier(self, results: Parcels, seconds: float | None = None) -> list[Any] | None:
        """Wait until all members have given theirs; none if that takes longer. Raises `MemberLostError`, and what a
        member has raised."""

    def mend(self) -> None:
        """Have new members in place of those that are lost."""


@dataclass(frozen=True, slots=True)
class Whole:
    """How far all members together are, between two rounds. States are numbered in the order in which they were found.

    `starts` are the first states of all levels, the last one being that which is generated; `shared` has the pieces of
    those levels that are shared, of the same last one too. `cursor` is the next state to expand, `states` the number of
    states, and `kept` the number in each shard. Then successors by step, and the first state that met each predicate,
    -1 for none.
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
        """One that was written."""
        return cls(**{name: _tuples(value) for name, value in json.loads(written).items()})

    def place(self, number: int) -> tuple[int, int]:
        """Which member has a state of a shared level, and which of its states that is."""
        level = bisect_right(self.starts, number) - 1 - (len(self.starts) - len(self.shared))
        left = number - self.starts[level - len(self.shared)]
        passed = [0] * len(self.kept)
        for pieces in self.shared[:level]:
            for member, count in pieces:
                passed[member] += count
        for member, count in self.shared[level]:
            if left < count:
                return member, passed[member] + left
            left -= count
            passed[member] += count
        raise IndexError(number)


def _tuples(value: Any) -> Any:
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
        """Share a search that is at the end of a level, or resume from what the members have kept of it; `levels` are
        the first states of all levels so far."""
        cluster = gather()
        self.capacity = most_states
        self.predicates = trunk.predicates
        self.faulty_step = 0
        self.resident = self.sent = self.rounds = 0  # bytes of memory, and sent between members; and rounds so far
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
        self._fan = 1.0 + functions.max_successors
        self._gather()
        self._shown = self._at
        self.capacity = max(self.capacity, self._at.states)  # of what members have kept none is given up

    def _gather(self) -> None:
        """Roll all members back to the last mark that every member has, or to where the search was shared."""
        while True:
            self._pending: deque[_Round] = deque()
            self._turned: Parcels = None
            try:
                self._at = self._gone_back()
            except MemberLostError as why:
                self._lost(why)
            else:
                self._left = deque(self._at.shared[-2])
                self._number = 0
                return

    def _gone_back(self) -> Whole:
        marks = self._all("marks")
        # A member may have files from an earlier start: the note in a mark distinguishes it from those of the others.
        common = set(marks[0]).intersection(*marks)
        if common:
            number, _ = max(common)
            return Whole.read(self._all("go_back", number)[0])
        start = self._trunk_end
        kept = self._all("begin", self._trunk.states, start.cursor, start.shared[0])
        return replace(start, kept=tuple(count for each in kept for count in each))

    def _all(self, part: str, *given: object) -> list[Any]:
        """The responses of all members to a request."""
        results = self._cluster.barrier(self._cluster.ask(part, *given))
        assert results is not None, "nobody was in a hurry"
        return results

    def _lost(self, why: MemberLostError) -> None:
        self._losses += 1
        if self._losses > MOST_LOSSES:
            what = f"the cluster has lost members {MOST_LOSSES} times without making progress"
            raise MissingError(what, why=f"Last error: {why}" if str(why) else "")
        self._cluster.mend()

    # What a search asks for

    def advance(self, end: int) -> Yielded:  # noqa: ARG002  # rounds have a length of their own
        """Wait a moment for a round, and move the cursor along. FULL and FAULT as `VisitedStore.advance` has them."""
        try:
            return self._advance()
        except MemberLostError as why:
            self._lost(why)
            self._gather()
            return Yielded.DONE

    def make_do(self, limit: int) -> bool:  # noqa: ARG002  # members look after their own memory
        """Stay within this many bytes of resident memory from now on; False if that cannot be."""
        return False

    def close(self) -> None:
        """From now on `advance` gives FULL as soon as there is a new state."""
        self.capacity = len(self)

    def _advance(self) -> Yielded:
        if self._at.cursor == self._at.starts[-1]:
            self._begin_level()
        self._tell()
        if self._turned is not None:  # it has come long before the first round, but may have failed
            self._cluster.barrier(self._turned)
            self._turned = None
        this = self._pending[0]
        arranged = self._cluster.barrier(this.results, LOOK_UP_SECONDS)
        if arranged is None:
            return Yielded.DONE
        after, new = self._after(this.pieces, arranged)
        if after.states > self.capacity:
            self._at = self._shown = self._cut(after, this, new)
            return Yielded.FULL
        self._at = after
        self._pending.popleft()
        if after.cursor >= self._shown.cursor:  # after a loss it may take a while to be there again
            self._shown = after
        self._fan = 1 + 1.1 * sum(int(each.steps_taken.sum()) for each in arranged) / max(1, _size(this.pieces))
        self.resident = sum(each.resident for each in arranged)
        self.sent += sum(each.sent for each in arranged)
        self.rounds += 1
        faulty = next((each.faulty for each in arranged if each.faulty), None)
        if faulty is None:
            return Yielded.DONE
        self.faulty_step = faulty[2]
        return Yielded.FAULT

    def _begin_level(self) -> None:
        at = self._at
        self._at = replace(at, starts=(*at.starts, at.states), shared=(*at.shared, ()))
        self._left = deque(self._at.shared[-2])
        started = time.monotonic()
        if started < self._due:
            self._turned = self._cluster.ask("next_level", "")
            return
        self._all("next_level", self._at.written)
        self._losses = 0
        self._due = time.monotonic() + max(MARK_SECONDS, (time.monotonic() - started) / MARK_SHARE)

    def _tell(self) -> None:
        """Send the members their next commands. They expand one round before they insert the previous one, so that no
        member waits for parcels that are still in transit."""
        while self._left and len(self._pending) < ROUNDS:
            states = max(1, int(ROUND * self._cluster.threads / self._fan))
            pieces = _taken(self._left, self._cluster.members, states)
            parcels = self._cluster.exchange("expand", self._number, pieces, ROUND * 3 // 2)
            self._pending.append(_Round(self._number, pieces, parcels))
            self._number += 1
            self._follow_up(behind=1)
        if not self._left:
            self._follow_up(behind=0)

    def _follow_up(self, behind: int) -> None:
        """Have all rounds but the last ones inserted, and those before them arranged."""
        unseen = sum(1 << predicate for predicate, number in enumerate(self._at.first) if number < 0)
        for this in list(self._pending)[: len(self._pending) - behind]:
            if this.answers is None:
                this.answers = self._cluster.exchange("insert", this.number, unseen, parcels=this.parcels)
        for this in list(self._pending)[: len(self._pending) - 2 * behind]:
            if this.results is None:
                this.results = self._cluster.ask("arrange", this.number, parcels=this.answers)

    def _after(self, pieces: Pieces, arranged: Sequence[Arranged]) -> tuple[Whole, list[int]]:
        """How far everything is after a round, and how many new states each of its pieces had."""
        at = self._at
        new = [arranged[member].new.get(piece, 0) for piece, (member, _) in enumerate(pieces)]
        numbers = list(accumulate(new, initial=at.states))
        first = list(at.first)
        for predicate, piece, place in (found for each in arranged for found in each.met):
            if at.first[predicate] < 0:
                number = numbers[piece] + place
                first[predicate] = number if first[predicate] < 0 else min(first[predicate], number)
        done = _size(pieces)
        for piece, place, _ in (each.faulty for each in arranged if each.faulty):
            done = _size(pieces[:piece]) + place
        found = tuple((member, count) for (member, _), count in zip(pieces, new, strict=True) if count)
        steps = sum((each.steps_taken for each in arranged), np.array(at.steps_taken, np.int64))
        after = replace(
            at,
            shared=(*at.shared[:-1], (*at.shared[-1], *found)),
            cursor=at.cursor + done,
            states=numbers[-1],
            kept=tuple(count for each in arranged for count in each.kept),
            steps_taken=tuple(steps.tolist()),
            first=tuple(first),
        )
        return after, new

    def _cut(self, after: Whole, this: _Round, new: Sequence[int]) -> Whole:
        """What one core would have found when there was no row left for the next new state."""
        before = self._at
        room = self.capacity - self._at.states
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

    # What is asked when it is over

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
        """The members' responses, once they have caught up to where they were before a member was lost."""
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
    """This many states in pieces for all members in turn, there and back, as levels may grow more towards one end."""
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
