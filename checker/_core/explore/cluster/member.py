"""One member of a search on a cluster: some shards, and threads that expand the member's pieces of each level.

In every round a member does the three tasks of `shards.py`, each when the coordinator asks for it:

    expand     its pieces of the level -> a parcel for each member, with states for the shards there
    insert     all members' parcels    -> responses to each member: which of its states were new
    arrange    all members' responses  -> its new states, which are its pieces of the next level

So a state is in two places: permanently in the shard that its hash names, and until it is expanded with the member that
generated it. It need not be sent again to be expanded, and a member knows the path to each of its states from the
coordinator's trunk. In this file, states have the member's own numbers.

A *shard* is a part of the visited states, and a *piece* is some consecutive states of a level. A *lane* is one thread
of one member, and a *part* is one lane's share of a piece. A lane's `Worker` puts successors into an *outbox*, which
has a *bucket* for each shard. The *trunk* is the states that the coordinator found before it shared the search. A
*mark* is a saved point to roll back to, and a *faulty* step leaves a domain. `messages.py` has the messages.

Up to `ROUNDS` rounds are in progress at a time, so that there is something to expand while parcels travel.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from functools import partial
from itertools import accumulate, chain, pairwise
from typing import Final

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker._base.cache import Cache
from tidegauge.checker._base.limits import resident_memory
from tidegauge.checker._core.explore.cluster.member_round import Expanded, MemberRound, between
from tidegauge.checker._core.explore.cluster.messages import (
    Answer,
    Answers,
    Arranged,
    Cut,
    Parcel,
    Part,
    Pieces,
    in_order,
)
from tidegauge.checker._core.explore.core.arrays import INDEX, STEP, WORD, Bucket, Functions, Rows
from tidegauge.checker._core.explore.core.visited import NativeFunctions, SideBySide, addresses_of, successors
from tidegauge.checker._core.explore.disk.checkpoint import Checkpoint
from tidegauge.checker._core.explore.disk.columns import Column
from tidegauge.checker._core.explore.disk.marks import Mark
from tidegauge.checker._core.explore.threads.shards import Shard, Worker

ROUNDS: Final = 3
"""Rounds in progress at a time: one is expanded, one is in transit, one is inserted."""

SHARED: Final = 2**16 - 1
"""Stored in place of a step for a state from the trunk. Its parent is then its own number in the trunk."""

_SPARE: Final = ROUNDS  # the place of the worker that is used outside rounds
_SPARE_ROOM: Final = 2**16  # successors that its outbox holds


@dataclass(frozen=True, slots=True)
class Task:
    """The settings that all members share. `threads` and `memory_limit`, in bytes, are for each member."""

    members: int
    threads: int
    functions: NativeFunctions
    predicates: int
    memory_limit: int | None = None


def _taken(worker: Worker) -> NDArray[np.int64]:
    """A copy of the worker's counts of successors, by step."""
    return np.array(worker.steps_taken, np.int64)


class Member:
    """One member, with its shards, files and threads.

    Its methods are called one at a time, and may raise `OSError` or `MemoryError`.
    """

    def __init__(self, number: int, task: Task, storage: Checkpoint, cache: Cache) -> None:
        """Create member `number`, counted from 0."""
        self._number = number
        self._task = task
        self._cache = cache
        self._native = task.functions
        self._functions = addresses_of(task.functions)
        self._mine = range(number * task.threads, (number + 1) * task.threads)
        self._storage = storage
        self._nowhere = Mark(  # that of a member with no states yet
            levels=(0,),
            cursor=0,
            end=0,
            states=0,
            words=task.functions.words,
            kept=(0,) * task.threads,
            steps_taken=(),
            first=(),
        )
        self._at = self._nowhere
        self._map: SideBySide = ThreadPoolExecutor(task.threads).map if task.threads > 1 else map

    # Where to begin

    def begin(self, trunk: NDArray[np.uint64], start: int, pieces: Pieces) -> tuple[int, ...]:
        """Take over from a search at the end of a level, and return how many states each shard has.

        `trunk` has a row for each state. Its last level begins at `start`, and is shared in these pieces.
        """
        self._storage.go_back(0)
        self._open(self._nowhere)
        self._keep(trunk)
        bounds = pairwise(accumulate((count for _, count in pieces), initial=start))
        own = [np.arange(*ends) for ends, (member, _) in zip(bounds, pieces, strict=True) if member == self._number]
        numbers = np.concatenate([np.empty(0, np.int64), *own])
        end = len(numbers)
        for column in (self._frontier, self._parents, self._steps):
            column.make_room(end)
        self._frontier.rows(0, end)[:] = trunk[numbers]
        self._parents.rows(0, end)[:, 0] = numbers
        self._steps.rows(0, end)[:] = SHARED
        self._at = replace(self._at, end=end, states=end, kept=self._kept)
        self._next = self._level(end)
        return self._kept

    def _keep(self, states: NDArray[np.uint64]) -> None:
        """Store those of these distinct states that belong to this member's shards."""
        worker = self._worker(_SPARE, 0, _SPARE_ROOM)
        done = 0
        while done < len(states):
            done = worker.expand(self._itself, states.ctypes.data, range(done, len(states)), 0)
            for shard, number in zip(self._shards, self._mine, strict=True):
                self._insert(shard, [worker.bucket(number)], unseen=0)

    def _open(self, at: Mark) -> None:
        """Open the files, and continue from a mark."""
        words = self._native.words
        storage = self._storage
        columns = [storage.column(f"states-{shard}", WORD, words) for shard in range(self._task.threads)]
        self._shards = [
            Shard(self._native, column, self._task.predicates, self._cache, kept)
            for column, kept in zip(columns, at.kept, strict=True)
        ]
        self._parents = storage.column("parents", INDEX)
        self._steps = storage.column("steps", STEP)
        self._frontier = self._level(at.start)
        self._next = self._level(at.end)
        self._at = at
        self._cursor = 0
        self._is_over = False
        self._warm = [at.kept] * 2  # how many states each shard had at the start of the last two levels
        self._rounds: dict[int, MemberRound] = {}
        self._workers: dict[tuple[int, int], Worker] = {}

    def _level(self, start: int) -> Column:
        """Open the column for the level that begins with this state."""
        return self._storage.column(f"frontier-{start}", WORD, self._native.words)

    @property
    def _itself(self) -> Functions:
        """Functions with which each state is its own only successor."""
        return self._functions._replace(expand=0, canonical=0)

    @property
    def _kept(self) -> tuple[int, ...]:
        """How many states each of this member's shards has."""
        return tuple(map(len, self._shards))

    def _worker(self, place: int, thread: int, most: int) -> Worker:
        """The worker that serves a thread in every third round. Each has an outbox of its own."""
        if (place, thread) not in self._workers:
            shards = self._task.members * self._task.threads
            self._workers[place, thread] = Worker(self._native, shards, most, self._cache)
        return self._workers[place, thread]

    # Marks

    def marks(self) -> tuple[tuple[int, str], ...]:
        """The marks that it can roll back to: the number of each, and what the coordinator noted there."""
        return self._storage.within_reach

    def go_back(self, mark: int) -> str:
        """Roll back to one of them; returns what the coordinator noted there."""
        at = self._storage.go_back(mark)
        assert at is not None, "the coordinator names only marks that exist"
        self._open(at)
        return at.whole

    def next_level(self, whole: str) -> None:
        """Advance to the new states. If the coordinator gives a note, everything up to here is persisted."""
        at = self._at
        self._at = Mark(
            levels=(*at.levels, at.end),
            cursor=at.end,
            end=at.states,
            states=at.states,
            words=at.words,
            kept=self._kept,
            steps_taken=(),
            first=(),
            whole=whole,
        )
        following = self._level(at.states)
        self._frontier = self._next
        self._next = following
        self._cursor = 0
        if whole:
            self._storage.keep(self._at)
        self._storage.tidy(self._at)
        self._warm = [self._warm[1], self._at.kept]

    def _cool(self) -> None:
        """Release the memory of parents and steps, and of states from before the last level. They are rarely read."""
        at = self._at
        self._parents.cool(0, at.states)
        self._steps.cool(0, at.states)
        self._next.cool(0, at.states - at.end)
        for shard, kept in zip(self._shards, self._warm[0], strict=True):
            shard.words.cool(0, kept)

    # The parts of a round

    def expand(self, number: int, pieces: Pieces, most: int) -> tuple[tuple[Parcel, ...] | None, ...]:
        """Expand this member's pieces of a round. `most` is an estimate of each thread's successors.

        Returns the parcels of all its threads for each member, with None for itself.
        """
        own = list(self._own(pieces))
        place = number % ROUNDS
        first = self._cursor
        end = own[-1][1].stop if own else first
        threads = self._task.threads
        bounds = [first + (end - first) * thread // threads for thread in range(threads + 1)]
        shares = [between(own, *ends) for ends in pairwise(bounds)]
        lanes = list(self._map(partial(self._expanded, place, most), range(threads), shares))
        workers = [self._workers[place, thread] for thread in range(threads)]
        current = MemberRound(workers, lanes)
        self._rounds[place] = current
        self._cursor = end
        members = range(self._task.members)
        return tuple(None if member == self._number else self._parcels(current, member) for member in members)

    def _own(self, pieces: Pieces) -> Iterator[tuple[int, range]]:
        """Yield this member's pieces, each as its number in the round and its rows of the frontier."""
        row = self._cursor
        for piece, (member, count) in enumerate(pieces):
            if member == self._number:
                yield piece, range(row, row + count)
                row += count

    def _expanded(self, place: int, most: int, thread: int, pieces: Sequence[tuple[int, range]]) -> list[Expanded]:
        """Expand one thread's pieces, up to a faulty step. If its outbox overflows, start again with a larger one."""
        worker = self._worker(place, thread, most)
        parts = []
        worker.expand(self._functions, 0, range(0), 0)  # only empties the outbox
        for piece, rows in pieces:
            before = _taken(worker)
            stop = worker.expand_more(self._functions, self._frontier.address, rows, self._at.start + rows.start)
            ends = np.array(worker.filled, np.uint64)
            parts.append(Expanded(piece, range(rows.start, stop), ends, _taken(worker) - before))
            if worker.faulty_step is not None:
                break
            if stop < rows.stop:
                del self._workers[place, thread]
                return self._expanded(place, 2 * most, thread, pieces)
        return parts

    def _parcels(self, this: MemberRound, member: int) -> tuple[Parcel, ...]:
        """What all threads have for the shards of a member."""
        all_shards = self._task.members * self._task.threads
        shards = range(member * self._task.threads, (member + 1) * self._task.threads)
        return tuple(
            Parcel(
                pieces=tuple(part.piece for part in lane),
                ends=np.array([part.ends for part in lane], np.uint64).reshape(-1, all_shards)[
                    :, shards.start : shards.stop
                ],
                faulty=worker.faulty_step is not None,
                buckets=tuple(map(worker.words_for, shards)),
            )
            for worker, lane in zip(this.workers, this.lanes, strict=True)
        )

    def insert(self, number: int, unseen: int, *parcels: tuple[Parcel, ...] | None) -> tuple[Answers, ...]:
        """Store the new states in all members' parcels, and return the responses for each member.

        They are stored in the order in which a single thread would have generated them, and tested against the
        predicates in the mask `unseen`.
        """
        current = self._rounds[number % ROUNDS]
        threads = self._task.threads
        lanes: list[Parcel] = []
        for sent in parcels:
            lanes += self._parcels(current, self._number) if sent is None else sent  # its own were not sent
        current.before = self._kept
        current.parts, faulty_part = in_order(lanes)
        if self._is_over:  # nothing counts after a faulty step
            current.parts.clear()
        self._is_over |= faulty_part is not None
        inserted = self._map(partial(self._inserted, lanes, current.parts, unseen), range(threads))
        news_by_shard, new_by_shard, met_by_shard = zip(*inserted, strict=True)
        current.new = list(new_by_shard)
        met = tuple(chain(*met_by_shard))
        # `current.new` counts by shard and part. A sender needs the sum over the shards, for each of its lane's parts.
        new = [[0] * len(lane.pieces) for lane in lanes]
        for part, *counts in zip(current.parts, *current.new, strict=True):
            new[part.lane][part.place] = sum(counts)
        answers = [Answer(tuple(news[lane] for news in news_by_shard), tuple(new[lane])) for lane in range(len(lanes))]
        return tuple(
            Answers(tuple(answers[first : first + threads]), met, faulty_part)
            for first in range(0, len(lanes), threads)
        )

    def _inserted(
        self, lanes: Sequence[Parcel], parts: Sequence[Part], unseen: int, number: int
    ) -> tuple[list[NDArray[np.uint32]], list[int], list[tuple[int, tuple[int, ...]]]]:
        """Insert one local shard's buckets.

        Returns the indices of the new states for each lane, their number for each part, and the first state that met
        each predicate.
        """
        shard = self._shards[number]
        width = self._native.words
        news = [np.empty(len(lane.buckets[number]) // width + 1, np.uint32) for lane in lanes]
        new_counts = np.zeros(len(lanes), np.uint64)
        buckets = []
        for _, lane, place in parts:
            ends = lanes[lane].ends[:, number]
            bucket = Bucket(
                words=lanes[lane].buckets[number].ctypes.data,
                first=int(ends[place - 1]) if place else 0,
                end=int(ends[place]),
                news=news[lane].ctypes.data,
                new_count=new_counts.ctypes.data + 8 * lane,
            )
            buckets.append(bucket)
        new = self._insert(shard, buckets, unseen)
        met = [(predicate, shard.words.row(row)) for predicate, row in shard.met(unseen)]
        return [places[:count] for places, count in zip(news, new_counts.tolist(), strict=True)], new, met

    def _insert(self, shard: Shard, buckets: Sequence[Bucket], unseen: int) -> list[int]:
        """Insert buckets into a shard. Raises `MemoryError` if its table would pass the limit on memory."""
        shard.look_for(unseen)
        if not buckets:
            return []
        more = sum(bucket.end - bucket.first for bucket in buckets)
        limit = self._task.memory_limit
        growth = shard.bytes_for(more) - shard.table_bytes
        if growth > 0 and limit is not None and resident_memory() + growth > limit:
            raise MemoryError
        shard.grow(more)
        return shard.insert(buckets)

    def arrange(self, number: int, *answers: Answers) -> Arranged:
        """Append this member's new states to the next level, and report the result of the round."""
        current = self._rounds[number % ROUNDS]
        at = self._at
        faulty_part = answers[0].last
        # For each own thread and each of its parts, the new states that all members together have found in it.
        new_by_lane = [
            [sum(by_member) for by_member in zip(*(answer.to_lanes[thread].new for answer in answers), strict=True)]
            for thread in range(self._task.threads)
        ]
        # Thread t writes the states from `bounds[t]` up to `bounds[t + 1]`.
        bounds = list(accumulate(map(sum, new_by_lane), initial=at.states))
        self._next.make_room(bounds[-1] - at.end)
        self._parents.make_room(bounds[-1])
        self._steps.make_room(bounds[-1])
        # Kernels index rows by a state's number, so they get the address that state 0 would have.
        address = self._next.address - at.end * self._next.row_bytes
        rows = Rows(address, self._parents.address, self._steps.address, 2**32 - 1)  # no limit on rows
        list(self._map(partial(self._arranged, current, answers, rows, bounds), range(self._task.threads)))
        self._at = replace(at, states=bounds[-1])
        self._cool()
        # The coordinator counts by piece, and a piece may be spread over several threads.
        counts: dict[int, int] = {}
        for lane, of_parts in zip(current.lanes, new_by_lane, strict=True):
            for part, count in zip(lane, of_parts, strict=True):
                counts[part.piece] = counts.get(part.piece, 0) + count
        current.firsts = dict(zip(counts, accumulate(counts.values(), initial=at.states), strict=False))
        return Arranged(
            new=counts,
            steps_taken=self._counted(current, faulty_part),
            met=tuple(self._found(current, counts, (hit for answer in answers for hit in answer.met))),
            faulty=self._faulty(current, faulty_part),
            kept=tuple(before + sum(of_parts) for before, of_parts in zip(current.before, current.new, strict=True)),
            sent=self._sent(current, answers),
            resident=resident_memory(),
        )

    def _sent(self, this: MemberRound, answers: Sequence[Answers]) -> int:
        """Bytes of states that went from here to other members, and of their responses."""
        filled = [worker.filled for worker in this.workers]
        mine = self._mine
        local = sum(sum(buckets[mine.start : mine.stop]) for buckets in filled)
        states = sum(map(sum, filled)) - local
        others = (answer for member, answer in enumerate(answers) if member != self._number)
        response_bytes = sum(places.nbytes for answer in others for lane in answer.to_lanes for places in lane.news)
        return states * 8 * self._native.words + response_bytes

    def _arranged(
        self, this: MemberRound, answers: Sequence[Answers], rows: Rows, bounds: Sequence[int], thread: int
    ) -> None:
        """Append the new states of one thread."""
        worker = this.workers[thread]
        for member, answer in enumerate(answers):
            for shard, news in enumerate(answer.to_lanes[thread].news, start=member * self._task.threads):
                worker.answer(shard, news)
        worker.arrange(self._functions, rows, bounds[thread], bounds[thread + 1])

    def _counted(self, this: MemberRound, last: Part | None) -> NDArray[np.int64]:
        """Successors by step, up to the last part that counts."""
        steps = np.zeros(self._native.steps, np.int64)
        for lane, parts in zip(self._mine, this.lanes, strict=True):
            for part in parts:
                if last is None or (part.piece, lane) <= (last.piece, last.lane):
                    steps += part.steps
        return steps

    def _found(
        self, this: MemberRound, new: dict[int, int], met: Iterable[tuple[int, tuple[int, ...]]]
    ) -> Iterator[tuple[int, int, int]]:
        """Yield the predicate, the piece and the index among its new states, for each own state that met one."""
        for predicate, words in met:
            for piece, count in new.items():
                first = this.firsts[piece] - self._at.end
                rows = self._next.rows(first, first + count)
                places = (rows == np.array(words, np.uint64)).all(axis=1).nonzero()[0]
                if len(places):
                    yield predicate, piece, int(places[0])

    def _faulty(self, this: MemberRound, last: Part | None) -> tuple[int, int, int] | None:
        """The piece, the state within it and the faulty step, if that state is this member's."""
        if last is None or last.lane not in self._mine:
            return None
        thread = last.lane - self._mine.start
        step = this.workers[thread].faulty_step
        assert step is not None
        row = this.lanes[thread][last.place].rows.stop
        return last.piece, row - this.first_row(last.piece), step

    # When it is over

    def cut(self, number: int, piece: int, count: int) -> Cut:
        """Count the part of a round that remains if only `count` new states of this piece fit."""
        current = self._rounds[number % ROUNDS]
        steps = np.zeros(self._native.steps, np.int64)
        for part in (part for lane in current.lanes for part in lane if part.piece < piece):
            steps += part.steps
        kept = np.zeros(self._task.members * self._task.threads, np.int64)
        uncut_parts = [place for place, part in enumerate(current.parts) if part.piece < piece]
        kept[self._mine.start : self._mine.stop] = [
            before + sum(new_by_part[place] for place in uncut_parts)
            for before, new_by_part in zip(current.before, current.new, strict=True)
        ]
        if piece in current.firsts:
            self._cut_piece(current.first_row(piece), current.firsts[piece], count, steps, kept)
        return Cut(steps, kept)

    def _cut_piece(self, row: int, first: int, count: int, steps: NDArray[np.int64], kept: NDArray[np.int64]) -> None:
        """Add to `steps` and `kept` what a piece generated before its new state number `count`.

        The piece begins at this `row` of the frontier, and its first new state is `first`.
        """
        worker = self._worker(_SPARE, 0, _SPARE_ROOM)
        # Count the steps again: those of the rows before that state's parent, and then the parent's own up to it.
        parent, step = self._origin(first + count)
        parent_row = parent - self._at.start
        while row < parent_row:
            row = worker.expand(self._functions, self._frontier.address, range(row, parent_row), 0)
            steps += worker.steps_taken
        for taken, _ in successors(self._native, self._frontier.row(row)):
            if taken == step:
                break
            steps[taken] += 1
        # Hash the new states again, to count how many went to each shard.
        row = first - self._at.end
        end = row + count
        while row < end:
            worker.forget()
            row = worker.expand(self._itself, self._next.address, range(row, end), 0)
            kept += worker.filled

    def _origin(self, state: int) -> tuple[int, int]:
        """The parent and the step that are stored for a state."""
        return self._parents.row(state)[0], self._steps.row(state)[0]

    def way(self, member: int, state: int) -> tuple[int, list[int]] | None:
        """The path to a state of this member, as the number of a state in the trunk and the steps from there.

        Returns None if another member is asked for.
        """
        if member != self._number:
            return None
        steps: list[int] = []
        while True:
            state, step = self._origin(state)
            if step == SHARED:
                return state, steps[::-1]
            steps.append(step)

    def states(self, shard: int, first: int, end: int) -> NDArray[np.uint64] | None:
        """A range of a shard's rows, or None if another member has that shard."""
        if shard not in self._mine:
            return None
        return self._shards[shard - self._mine.start].words.rows(first, end).copy()
