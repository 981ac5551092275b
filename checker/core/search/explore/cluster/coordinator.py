"""Coordinates a breadth-first search that is spread over several processes, the members of a Ray cluster.

`breadth_first.py` searches alone until sharing pays off, and then hands over to `ClusterStore`. The states found up to
then, the trunk, stay here. All later states are held by the members, and the coordinator knows only their order. It
describes a level as a list of pieces: `((0, 500), (1, 300))` means that member 0 has the first 500 states, and member 1
the next 300.

Each round takes the next few pieces through three tasks:

    expand    members generate successors, and send each in a parcel to the shard that its hash selects
    insert    each shard of the visited set stores the new states, and tells the senders which were new
    arrange   members append their new states to the next level, in the order of generation

So a cluster finds every state in the same order as one core, and gives exactly the same results.

Members save a checkpoint, called a mark, now and then. If a member is lost, another is started, all roll back to the
last mark that every member has, and the work since then is repeated. Callers get only a warning.

A predicate is an invariant or a condition to reach, and a faulty step assigns a value outside its domain.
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

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.search.explore.cluster.member import ROUNDS
from tidegauge.checker.core.search.explore.cluster.messages import Arranged, Pieces
from tidegauge.checker.core.search.explore.core.visited import NativeFunctions, VisitedStore, Yielded, successors
from tidegauge.checker.core.search.explore.disk.checkpoint import MARK_SECONDS, MARK_SHARE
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
        """Have every member call its method named `part`, which returns a parcel for each member. Do not wait.

        The arguments are `given`, followed by what all members addressed to that member in `parcels`.
        """

    def ask(self, part: str, *given: object, parcels: Parcels = None) -> Parcels:
        """Like `exchange`, for a method whose result is for the coordinator."""

    def barrier(self, results: Parcels, seconds: float | None = None) -> list[Any] | None:
        """Wait for all members' results. Return None if that takes more than `seconds`.

        Raise `MemberLostError`, and whatever a member has raised.
        """

    def mend(self) -> list[str] | None:
        """Replace the members that are lost. Return what was lost, such as "member 1", if that is known."""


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
        """The progress as JSON, which members store in their checkpoints."""
        return json.dumps(asdict(self))

    @classmethod
    def read(cls, written: str) -> Whole:
        """Parse the JSON that `written` gives."""
        return cls(**{name: _lists_to_tuples(value) for name, value in json.loads(written).items()})

    def place(self, number: int) -> tuple[int, int]:
        """Return the member that has a state from after the trunk, and that member's local number for the state."""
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


def _lists_to_tuples(value: Any) -> Any:
    return tuple(map(_lists_to_tuples, value)) if isinstance(value, list) else value


@dataclass(slots=True)
class _Round:
    """A round in progress, with references to the outputs of `expand`, `insert` and `arrange`, in that order."""

    number: int
    pieces: Pieces
    parcels: Parcels
    answers: Parcels = None
    results: Parcels = None


class ClusterStore:
    """A visited set whose states are held by a cluster's members. It implements `core.store.Store`."""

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
        _warn: Callable[[str], None] = lambda _: None,
    ) -> None:
        """Share a search that is at the end of a level, or resume from the members' checkpoints.

        `levels` has the first state of each level so far, and `gather` waits until the members are ready. `_warn` is
        told of each loss, and of where the search resumes.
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
        self._warn = _warn
        first_hits = (trunk.first(predicate) for predicate in range(trunk.predicates))
        self._initial_progress = Whole(
            starts=(*levels, len(trunk)),
            shared=(_deal_pieces(len(trunk) - levels[-1], cluster.members), ()),
            cursor=levels[-1],
            states=len(trunk),
            kept=(0,) * cluster.members * cluster.threads,
            steps_taken=trunk.steps_taken,
            first=tuple(-1 if number is None else number for number in first_hits),
        )
        self._next_mark_time = time.monotonic() + MARK_SECONDS
        self._losses_since_mark = 0
        self._fan_out = 1.0 + functions.max_successors  # an estimate of the successors of one state
        self._roll_back()
        # Callers see `_visible_progress`, which unlike `_progress` never goes back after a member is lost.
        self._visible_progress = self._progress
        self.capacity = max(self.capacity, self._progress.states)  # a resumed search keeps all its states

    def _roll_back(self) -> None:
        """Roll all members back to the last mark that every member has, or to where the search was shared."""
        while True:
            self._pending_rounds: deque[_Round] = deque()
            self._next_level_replies: Parcels = None  # until they are read
            try:
                self._progress = self._try_roll_back()
            except MemberLostError as error:
                self._replace_lost_members(error)
            else:
                # The last level is being generated, so the level before it is to be expanded.
                self._unsent_pieces = deque(self._progress.shared[-2])
                self._next_round_number = 0
                if self._losses_since_mark:
                    level = len(self._progress.starts) - 1
                    self._warn(f"the search resumes at level {level}, with {self._progress.states:,} states stored.")
                return

    def _try_roll_back(self) -> Whole:
        """Make one attempt to roll back, and return how far the search then is."""
        marks = self._call_members("marks")
        # A mark is a level's number with the progress then, as text. A member may have files from an earlier start, so
        # the number alone would not show that two members have the same mark.
        common_marks = set(marks[0]).intersection(*marks)
        if common_marks:
            number, _ = max(common_marks)
            # Every member returns the same text of the progress, so the first reply will do.
            return Whole.read(self._call_members("go_back", number)[0])
        # Without a common mark, send the trunk again, with the start of its last level and that level's pieces.
        start = self._initial_progress
        sizes_by_member = self._call_members("begin", self._trunk.states, start.cursor, start.shared[0])
        return replace(start, kept=tuple(count for shard_sizes in sizes_by_member for count in shard_sizes))

    def _call_members(self, method: str, *arguments: object) -> list[Any]:
        """Call a method on all members, and wait for their results."""
        results = self._cluster.barrier(self._cluster.ask(method, *arguments))
        assert results is not None, "only a wait with a time limit has no results"
        return results

    def _replace_lost_members(self, error: MemberLostError) -> None:
        """Have lost members replaced. Raise `MissingError` after too many losses in a row."""
        self._losses_since_mark += 1
        if self._losses_since_mark > MOST_LOSSES:
            message = f"the cluster has lost members {MOST_LOSSES} times without making progress"
            raise MissingError(message, why=f"Last error: {error}" if str(error) else "")
        # This comes first, since it can take half a minute to learn who is lost.
        self._warn("a member of the cluster does not respond. The search pauses until it is replaced.")
        if losses := self._cluster.mend():
            self._warn(f"the cluster has lost {listed(losses)}.")

    # What a search asks for

    def advance(self, end: int) -> Yielded:  # noqa: ARG002  # rounds have a length of their own
        """Wait briefly for the next round, and move the cursor. Return FULL at the state limit, or FAULT at a
        faulty step.
        """
        try:
            return self._advance_round()
        except MemberLostError as error:
            self._replace_lost_members(error)
            self._roll_back()
            return Yielded.DONE

    def make_do(self, limit: int) -> bool:  # noqa: ARG002  # members look after their own memory
        """Always False: the coordinator cannot shrink to stay within a limit on memory."""
        return False

    def close(self) -> None:
        """From now on `advance` gives FULL as soon as there is a new state."""
        self.capacity = len(self)

    def _advance_round(self) -> Yielded:
        """Keep the members busy, and take in the oldest round if it is finished."""
        if self._progress.cursor == self._progress.starts[-1]:
            self._begin_level()
        self._send_commands()
        if self._next_level_replies is not None:  # a member may have failed while it turned to this level
            self._cluster.barrier(self._next_level_replies)
            self._next_level_replies = None
        oldest_round = self._pending_rounds[0]
        reports = self._cluster.barrier(oldest_round.results, LOOK_UP_SECONDS)
        if reports is None:
            return Yielded.DONE
        new_progress, new_by_piece = self._merge_reports(oldest_round.pieces, reports)
        if new_progress.states > self.capacity:
            self._progress = self._visible_progress = self._trim_to_capacity(new_progress, oldest_round, new_by_piece)
            return Yielded.FULL
        self._progress = new_progress
        self._pending_rounds.popleft()
        if new_progress.cursor >= self._visible_progress.cursor:  # not while lost work is repeated
            self._visible_progress = new_progress
        successor_count = sum(int(report.steps_taken.sum()) for report in reports)
        # This round predicts the next. A tenth is added as a margin, and 1 so that the estimate is never zero.
        self._fan_out = 1 + 1.1 * successor_count / max(1, _count_states(oldest_round.pieces))
        self.resident = sum(report.resident for report in reports)
        self.sent += sum(report.sent for report in reports)
        self.rounds += 1
        model_error = next((report.faulty for report in reports if report.faulty), None)
        if model_error is None:
            return Yielded.DONE
        # A faulty step is reported as its piece, its state within that piece, and the step's number.
        _, _, self.faulty_step = model_error
        return Yielded.FAULT

    def _begin_level(self) -> None:
        """Have the members turn to the next level, and write a mark if one is due."""
        progress = self._progress
        self._progress = replace(progress, starts=(*progress.starts, progress.states), shared=(*progress.shared, ()))
        self._unsent_pieces = deque(self._progress.shared[-2])
        start_time = time.monotonic()
        if start_time < self._next_mark_time:
            self._next_level_replies = self._cluster.ask("next_level", "")  # "" means no mark
            return
        self._call_members("next_level", self._progress.written)
        self._losses_since_mark = 0
        # Wait long enough that writing marks takes at most about `MARK_SHARE` of the time.
        self._next_mark_time = time.monotonic() + max(MARK_SECONDS, (time.monotonic() - start_time) / MARK_SHARE)

    def _send_commands(self) -> None:
        """Send the members their next commands.

        They expand a round before they insert the previous one, so that none waits for parcels that are in transit.
        """
        while self._unsent_pieces and len(self._pending_rounds) < ROUNDS:
            states_per_member = max(1, int(ROUND * self._cluster.threads / self._fan_out))
            pieces = _take_pieces(self._unsent_pieces, self._cluster.members, states_per_member)
            # Buffers get room for half as many successors again, since their number is only estimated.
            parcels = self._cluster.exchange("expand", self._next_round_number, pieces, ROUND * 3 // 2)
            self._pending_rounds.append(_Round(self._next_round_number, pieces, parcels))
            self._next_round_number += 1
            self._send_later_stages(behind=1)
        if not self._unsent_pieces:
            self._send_later_stages(behind=0)

    def _send_later_stages(self, behind: int) -> None:
        """Have the members insert and arrange the pending rounds that are far enough along.

        A round is expanded, inserted and arranged, and each stage lags `behind` rounds after the one before it. With 1,
        round 5 is expanded while round 4 is inserted and round 3 arranged. Inserting gives `answers`, and arranging
        gives `results`.
        """
        unmet_mask = sum(1 << predicate for predicate, number in enumerate(self._progress.first) if number < 0)
        for pending in list(self._pending_rounds)[: len(self._pending_rounds) - behind]:
            if pending.answers is None:
                pending.answers = self._cluster.exchange("insert", pending.number, unmet_mask, parcels=pending.parcels)
        for pending in list(self._pending_rounds)[: len(self._pending_rounds) - 2 * behind]:
            if pending.results is None:
                pending.results = self._cluster.ask("arrange", pending.number, parcels=pending.answers)

    def _merge_reports(self, pieces: Pieces, reports: Sequence[Arranged]) -> tuple[Whole, list[int]]:
        """Return the progress after a round, and the number of new states from each of its pieces."""
        progress = self._progress
        new_by_piece = [reports[member].new.get(piece, 0) for piece, (member, _) in enumerate(pieces)]
        piece_starts = list(accumulate(new_by_piece, initial=progress.states))
        first_hits = list(progress.first)
        # For each predicate that is newly met, keep the lowest number that any member reports.
        for predicate, piece, offset in (hit for report in reports for hit in report.met):
            if progress.first[predicate] < 0:
                number = piece_starts[piece] + offset
                first_hits[predicate] = number if first_hits[predicate] < 0 else min(first_hits[predicate], number)
        expanded_states = _count_states(pieces)
        # A faulty step stops the cursor at its state.
        for piece, offset, _ in (report.faulty for report in reports if report.faulty):
            expanded_states = _count_states(pieces[:piece]) + offset
        next_pieces = tuple((member, count) for (member, _), count in zip(pieces, new_by_piece, strict=True) if count)
        step_counts = sum((report.steps_taken for report in reports), np.array(progress.steps_taken, np.int64))
        new_progress = replace(
            progress,
            shared=(*progress.shared[:-1], (*progress.shared[-1], *next_pieces)),
            cursor=progress.cursor + expanded_states,
            states=piece_starts[-1],
            kept=tuple(count for report in reports for count in report.kept),
            steps_taken=tuple(step_counts.tolist()),
            first=tuple(first_hits),
        )
        return new_progress, new_by_piece

    def _trim_to_capacity(self, after: Whole, last_round: _Round, new_by_piece: Sequence[int]) -> Whole:
        """Cut back a round that passed the limit on states, to exactly what one core would have found."""
        before = self._progress
        # Find the first piece whose new states do not all fit, and how many of them do.
        room = self.capacity - before.states
        piece = 0
        while new_by_piece[piece] <= room:
            room -= new_by_piece[piece]
            piece += 1
        cuts = self._call_members("cut", last_round.number, piece, room)
        shard_sizes = sum((cut.kept for cut in cuts), np.zeros(len(before.kept), np.int64))
        step_counts = sum((cut.steps_taken for cut in cuts), np.array(before.steps_taken, np.int64))
        return replace(
            after,
            states=self.capacity,
            kept=tuple(shard_sizes.tolist()),
            steps_taken=tuple(step_counts.tolist()),
            first=tuple(-1 if number >= self.capacity else number for number in after.first),
        )

    def grow(self) -> Iterator[None]:
        """Members grow their own tables."""
        yield from ()

    def __len__(self) -> int:
        return self._visible_progress.states

    @property
    def cursor(self) -> int:
        """Number of the next state to expand."""
        return self._visible_progress.cursor

    @property
    def levels(self) -> tuple[int, ...]:
        """The first states of all levels up to the one being expanded."""
        return self._visible_progress.starts[:-1]

    @property
    def seen(self) -> int:
        """Bit mask of the predicates that some state has met."""
        return sum(1 << predicate for predicate, number in enumerate(self._visible_progress.first) if number >= 0)

    @property
    def steps_taken(self) -> tuple[int, ...]:
        """How often each step was taken: successors generated by it, new or not."""
        return self._visible_progress.steps_taken

    def first(self, predicate: int) -> int | None:
        """Number of the first state that met a predicate, None if there is none."""
        return None if self._visible_progress.first[predicate] < 0 else self._visible_progress.first[predicate]

    # Reading the results

    def path(self, number: int) -> list[tuple[tuple[int, ...], int | None]]:
        """Return a shortest path to a state, as pairs of a state and the step that led to it (None for the first)."""
        if number < len(self._trunk):
            return self._trunk.path(number)
        # Only the member that has the state replies, with a state of the trunk and the steps from there. Taking those
        # steps again gives the states in between.
        replies = self._retry_after_losses(lambda: self._call_members("way", *self._progress.place(number)))
        trunk_state, steps = next(reply for reply in replies if reply)
        path = self._trunk.path(trunk_state)
        for step in steps:
            path.append((dict(successors(self._functions, path[-1][0]))[step], step))
        return path

    def state(self, number: int) -> tuple[int, ...]:
        """Return the words of a state, found by going to it step by step."""
        return self.path(number)[-1][0]

    def blocks(self) -> Iterator[NDArray[np.uint64]]:
        """Yield all states in no particular order, as arrays with a row for each state and a column for each word."""
        for shard, shard_size in enumerate(self._visible_progress.kept):
            for first in range(0, shard_size, BLOCK):
                request = partial(self._call_members, "states", shard, first, min(shard_size, first + BLOCK))
                yield next(block for block in self._retry_after_losses(request) if block is not None)

    def _retry_after_losses(self, request: Callable[[], list[Any]]) -> list[Any]:
        """Repeat the request until no member is lost during it. After a loss, the members first redo the lost work."""
        while True:
            while self._progress.states < self._visible_progress.states:
                self.advance(0)
            try:
                return request()
            except MemberLostError as error:
                self._replace_lost_members(error)
                self._roll_back()


def _count_states(pieces: Pieces) -> int:
    return sum(count for _, count in pieces)


def _deal_pieces(states: int, members: int) -> Pieces:
    """Deal this many states to the members in pieces.

    The order of members alternates between up and down, since one end of a level may grow faster.
    """
    member_order = [*range(members), *reversed(range(members))]
    piece_count = members * PIECES
    bounds = pairwise(states * number // piece_count for number in range(piece_count + 1))
    return tuple(
        (member, end - first) for member, (first, end) in zip(cycle(member_order), bounds, strict=False) if end > first
    )


def _take_pieces(unsent_pieces: deque[tuple[int, int]], members: int, max_states: int) -> Pieces:
    """Remove and return the next pieces, in order, until some member would get more than `max_states` states."""
    pieces = []
    loads = [0] * members
    while unsent_pieces:
        member, count = unsent_pieces.popleft()
        room = max_states - loads[member]
        if room:
            pieces.append((member, min(count, room)))
            loads[member] += min(count, room)
        if count > room:
            unsent_pieces.appendleft((member, count - room))
            break
    return tuple(pieces)
