"""One member of a search on a cluster: some shards, and threads that expand the member's pieces of each level.

In every round a member does the three parts of `shards.py`, each when the coordinator asks for it:

    expand     its pieces of the level -> a parcel for each member, with states for the shards there
    insert     all members' parcels    -> responses to each member: which of its states were new
    arrange    all members' responses  -> its new states, which are its pieces of the next level

So a state is in two places: for ever in the shard that its hash names, and until it is expanded with the member that
has generated it. It need not be sent again for that, and a member knows the path to each of its states from where the
search was shared. Numbers of states are the member's own here.

Up to `ROUNDS` rounds are in progress at a time, so that there is something to expand while parcels travel.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import accumulate, pairwise
from typing import Final

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker._base.cache import Cache
from tidegauge.checker._base.limits import resident_memory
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
"""Instead of a step: the state was there when the search was shared, and its parent is its number there."""

_SPARE: Final = ROUNDS
_SPARE_ROOM: Final = 2**16


@dataclass(frozen=True, slots=True)
class Task:
    """What all members of a search have in common: how many they are and how many threads each has, the functions to
    search with, how many predicates they look for, and the most memory, in bytes, that each may have."""

    members: int
    threads: int
    functions: NativeFunctions
    predicates: int
    memory_limit: int | None = None


@dataclass(slots=True)
class _Expanded:
    """What one lane has generated of a piece: the rows of the frontier, where it ends in each bucket, and successors by
    step."""

    piece: int
    rows: range
    ends: NDArray[np.uint64]
    steps: NDArray[np.int64]


@dataclass(slots=True)
class _Round:
    """A round in progress: what each lane has generated, and by which worker; then how many states the shards had
    before, and what was new in each part; then the first new state of each piece."""

    workers: list[Worker]
    lanes: list[list[_Expanded]]
    before: tuple[int, ...] = ()
    parts: list[Part] = field(default_factory=list)
    new: list[list[int]] = field(default_factory=list)
    firsts: dict[int, int] = field(default_factory=dict)


def _between(pieces: Iterable[tuple[int, range]], first: int, end: int) -> list[tuple[int, range]]:
    """What of these pieces is in some rows."""
    shares = ((piece, range(max(rows.start, first), min(rows.stop, end))) for piece, rows in pieces)
    return [(piece, rows) for piece, rows in shares if rows]


def _taken(worker: Worker) -> NDArray[np.int64]:
    return np.array(worker.steps_taken, np.int64)


class Member:
    """Owns shards, files and threads. Its methods are called one after the other; OSError and MemoryError if the system
    refuses."""

    def __init__(self, number: int, task: Task, storage: Checkpoint, cache: Cache) -> None:
        """Member `number` of those that have the task, from 0."""
        self._number = number
        self._task = task
        self._cache = cache
        self._native = task.functions
        self._functions = addresses_of(task.functions)
        self._mine = range(number * task.threads, (number + 1) * task.threads)
        self._storage = storage
        self._at = self._nowhere = Mark((0,), 0, 0, 0, task.functions.words, (0,) * task.threads, (), ())
        self._map: SideBySide = ThreadPoolExecutor(task.threads).map if task.threads > 1 else map

    # Where to begin

    def begin(self, trunk: NDArray[np.uint64], start: int, pieces: Pieces) -> tuple[int, ...]:
        """Take over from a search at the end of a level: all its states, a row each, of which the last level begins
        with number `start` and is shared in these pieces. Returns how many each shard has."""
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
        """Have those of some states, all of them different, that belong to the shards here."""
        worker = self._worker(_SPARE, 0, _SPARE_ROOM)
        done = 0
        while done < len(states):
            done = worker.expand(self._itself, states.ctypes.data, range(done, len(states)), 0)
            for shard, number in zip(self._shards, self._mine, strict=True):
                self._insert(shard, [worker.bucket(number)], unseen=0)

    def _open(self, at: Mark) -> None:
        """Be where a mark says, with what is in the files."""
        words = self._native.words
        storage = self._storage
        columns = [storage.column(f"states-{shard}", WORD, words) for shard in range(self._task.threads)]
        self._shards = [
            Shard(self._native, column, self._task.predicates, self._cache, kept)
            for column, kept in zip(columns, at.kept, strict=True)
        ]
        self._parents = storage.column("parents", INDEX)
        self._steps = storage.column("steps", STEP)
        self._frontier, self._next = self._level(at.start), self._level(at.end)
        self._at = at
        self._cursor = 0
        self._is_over = False
        self._warm = [at.kept] * 2  # how many states each shard had at the start of the last two levels
        self._rounds: dict[int, _Round] = {}
        self._workers: dict[tuple[int, int], Worker] = {}

    def _level(self, start: int) -> Column:
        return self._storage.column(f"frontier-{start}", WORD, self._native.words)

    @property
    def _itself(self) -> Functions:
        """With these, a state's only successor is the state."""
        return self._functions._replace(expand=0, canonical=0)

    @property
    def _kept(self) -> tuple[int, ...]:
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
        assert at is not None, "the leader has the list of marks"
        self._open(at)
        return at.whole

    def next_level(self, whole: str) -> None:
        """Advance to the new states. If the coordinator gives a note, everything up to here is persisted."""
        at = self._at
        self._at = Mark((*at.levels, at.end), at.end, at.states, at.states, at.words, self._kept, (), (), whole)
        self._frontier, self._next, self._cursor = self._next, self._level(at.states), 0
        if whole:
            self._storage.keep(self._at)
        self._storage.tidy(self._at)
        self._warm = [self._warm[1], self._at.kept]

    def _cool(self) -> None:
        """Origins are not read again, and states from more than one level ago hardly ever are."""
        at = self._at
        self._parents.cool(0, at.states)
        self._steps.cool(0, at.states)
        self._next.cool(0, at.states - at.end)
        for shard, kept in zip(self._shards, self._warm[0], strict=True):
            shard.words.cool(0, kept)

    # The parts of a round

    def expand(self, number: int, pieces: Pieces, most: int) -> tuple[tuple[Parcel, ...] | None, ...]:
        """Expand its own of these pieces; `most` is how many successors each thread may well generate. Parcels of all
        threads for each member, none for itself."""
        own = list(self._own(pieces))
        place = number % ROUNDS
        first = self._cursor
        end = own[-1][1].stop if own else self._cursor
        bounds = [first + (end - first) * thread // self._task.threads for thread in range(self._task.threads + 1)]
        shares = [_between(own, *ends) for ends in pairwise(bounds)]
        lanes = list(self._map(partial(self._expanded, place, most), range(self._task.threads), shares))
        workers = [self._workers[place, thread] for thread in range(self._task.threads)]
        self._rounds[place] = _Round(workers, lanes)
        self._cursor = end
        members = range(self._task.members)
        return tuple(
            None if member == self._number else self._parcels(self._rounds[place], member) for member in members
        )

    def _own(self, pieces: Pieces) -> Iterator[tuple[int, range]]:
        """Its own pieces: each with its number in the round, and its rows of the frontier."""
        row = self._cursor
        for piece, (member, count) in enumerate(pieces):
            if member == self._number:
                yield piece, range(row, row + count)
                row += count

    def _expanded(self, place: int, most: int, thread: int, pieces: Sequence[tuple[int, range]]) -> list[_Expanded]:
        """What a thread generates, up to a faulty step. If that is too much for its outbox, it begins again with one of
        twice the size."""
        worker = self._worker(place, thread, most)
        made = []
        worker.expand(self._functions, 0, range(0), 0)
        for piece, rows in pieces:
            before = _taken(worker)
            stop = worker.expand_more(self._functions, self._frontier.address, rows, self._at.start + rows.start)
            ends = np.array(worker.filled, np.uint64)
            made.append(_Expanded(piece, range(rows.start, stop), ends, _taken(worker) - before))
            if worker.faulty_step is not None:
                break
            if stop < rows.stop:
                del self._workers[place, thread]
                return self._expanded(place, 2 * most, thread, pieces)
        return made

    def _parcels(self, this: _Round, member: int) -> tuple[Parcel, ...]:
        """What all threads have for the shards of a member."""
        most = self._task.members * self._task.threads
        shards = range(member * self._task.threads, (member + 1) * self._task.threads)
        return tuple(
            Parcel(
                pieces=tuple(part.piece for part in lane),
                ends=np.array([part.ends for part in lane], np.uint64).reshape(-1, most)[:, shards.start : shards.stop],
                faulty=worker.faulty_step is not None,
                buckets=tuple(map(worker.words_for, shards)),
            )
            for worker, lane in zip(this.workers, this.lanes, strict=True)
        )

    def insert(self, number: int, unseen: int, *parcels: tuple[Parcel, ...] | None) -> tuple[Answers, ...]:
        """Keep what is new in all members' parcels, in the order in which one thread alone would have generated it, and
        check it against the predicates in the mask `unseen`. Returns the responses for each member."""
        this = self._rounds[number % ROUNDS]
        threads = self._task.threads
        lanes = [lane for each in parcels for lane in (self._parcels(this, self._number) if each is None else each)]
        this.before = self._kept
        (this.parts, last) = in_order(lanes)
        if self._is_over:  # what comes behind a faulty step does not count
            this.parts.clear()
        self._is_over |= last is not None
        inserted = list(self._map(partial(self._inserted, lanes, this.parts, unseen), range(threads)))
        this.new = [new for _, new, _ in inserted]
        met = tuple(found for _, _, each in inserted for found in each)
        new = [[0] * len(lane.pieces) for lane in lanes]
        for part, *counts in zip(this.parts, *this.new, strict=True):
            new[part.lane][part.place] = sum(counts)
        answers = [Answer(tuple(news[lane] for news, _, _ in inserted), tuple(new[lane])) for lane in range(len(lanes))]
        return tuple(
            Answers(tuple(answers[first : first + threads]), met, last) for first in range(0, len(lanes), threads)
        )

    def _inserted(
        self, lanes: Sequence[Parcel], parts: Sequence[Part], unseen: int, number: int
    ) -> tuple[list[NDArray[np.uint32]], list[int], list[tuple[int, tuple[int, ...]]]]:
        """The response of one local shard: the places of new states for each lane, how many for each part, and the
        first state that met each predicate."""
        shard = self._shards[number]
        width = self._native.words
        news = [np.empty(len(lane.buckets[number]) // width + 1, np.uint32) for lane in lanes]
        new_counts = np.zeros(len(lanes), np.uint64)
        buckets = []
        for _, lane, place in parts:
            ends = lanes[lane].ends[:, number]
            words = lanes[lane].buckets[number].ctypes.data
            first = int(ends[place - 1]) if place else 0
            buckets.append(
                Bucket(words, first, int(ends[place]), news[lane].ctypes.data, new_counts.ctypes.data + 8 * lane)
            )
        new = self._insert(shard, buckets, unseen)
        met = [(predicate, shard.words.row(row)) for predicate, row in shard.met(unseen)]
        return [places[:count] for places, count in zip(news, new_counts.tolist(), strict=True)], new, met

    def _insert(self, shard: Shard, buckets: Sequence[Bucket], unseen: int) -> list[int]:
        """Have a shard go through buckets, if there is memory for it."""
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
        """Append its own new states to the next level, and report the result of the round."""
        this = self._rounds[number % ROUNDS]
        at = self._at
        last = answers[0].last
        new = [
            [sum(each) for each in zip(*(answer.to_lanes[thread].new for answer in answers), strict=True)]
            for thread in range(self._task.threads)
        ]
        bounds = list(accumulate(map(sum, new), initial=at.states))
        self._next.make_room(bounds[-1] - at.end)
        self._parents.make_room(bounds[-1])
        self._steps.make_room(bounds[-1])
        address = self._next.address - at.end * self._next.row_bytes
        rows = Rows(address, self._parents.address, self._steps.address, 2**32 - 1)
        list(self._map(partial(self._arranged, this, answers, rows, bounds), range(self._task.threads)))
        self._at = replace(at, states=bounds[-1])
        self._cool()
        counts: dict[int, int] = {}
        for lane, each in zip(this.lanes, new, strict=True):
            for part, count in zip(lane, each, strict=True):
                counts[part.piece] = counts.get(part.piece, 0) + count
        this.firsts = dict(zip(counts, accumulate(counts.values(), initial=at.states), strict=False))
        return Arranged(
            new=counts,
            steps_taken=self._counted(this, last),
            met=tuple(self._found(this, counts, (found for answer in answers for found in answer.met))),
            faulty=self._faulty(this, last),
            kept=tuple(before + sum(each) for before, each in zip(this.before, this.new, strict=True)),
            sent=self._sent(this, answers),
            resident=resident_memory(),
        )

    def _sent(self, this: _Round, answers: Sequence[Answers]) -> int:
        """Bytes of states that went from here to other members, and of their responses."""
        filled = [worker.filled for worker in this.workers]
        mine = self._mine
        states = sum(map(sum, filled)) - sum(sum(each[mine.start : mine.stop]) for each in filled)
        others = (answer for member, answer in enumerate(answers) if member != self._number)
        news = sum(places.nbytes for answer in others for lane in answer.to_lanes for places in lane.news)
        return states * 8 * self._native.words + news

    def _arranged(
        self, this: _Round, answers: Sequence[Answers], rows: Rows, bounds: Sequence[int], thread: int
    ) -> None:
        """Write down the new states of one thread."""
        worker = this.workers[thread]
        for member, answer in enumerate(answers):
            for shard, news in enumerate(answer.to_lanes[thread].news, start=member * self._task.threads):
                worker.answer(shard, news)
        worker.arrange(self._functions, rows, bounds[thread], bounds[thread + 1])

    def _counted(self, this: _Round, last: Part | None) -> NDArray[np.int64]:
        """Successors by step, up to the last part that counts."""
        steps = np.zeros(self._native.steps, np.int64)
        for lane, parts in zip(self._mine, this.lanes, strict=True):
            for part in parts:
                if last is None or (part.piece, lane) <= last[:2]:
                    steps += part.steps
        return steps

    def _found(
        self, this: _Round, new: dict[int, int], met: Iterable[tuple[int, tuple[int, ...]]]
    ) -> Iterator[tuple[int, int, int]]:
        """Those of the states that met a predicate which are its own: the predicate, the piece, and which of its new
        states that is."""
        start = self._at.end
        for predicate, words in met:
            for piece, count in new.items():
                rows = self._next.rows(this.firsts[piece] - start, this.firsts[piece] - start + count)
                places = (rows == np.array(words, np.uint64)).all(axis=1).nonzero()[0]
                if len(places):
                    yield predicate, piece, int(places[0])

    def _faulty(self, this: _Round, last: Part | None) -> tuple[int, int, int] | None:
        """The faulty step, if it is one of its own states that has it: the piece, which of its states, and the step."""
        if last is None or last.lane not in self._mine:
            return None
        thread = last.lane - self._mine.start
        step = this.workers[thread].faulty_step
        assert step is not None
        return last.piece, this.lanes[thread][last.place].rows.stop - self._first_row(this, last.piece), step

    def _first_row(self, this: _Round, piece: int) -> int:
        return next(part.rows.start for lane in this.lanes for part in lane if part.piece == piece)

    # When it is over

    def cut(self, number: int, piece: int, count: int) -> Cut:
        """The part of a round that counts if only `count` new states of a piece fit: what was generated before the next
        one."""
        this = self._rounds[number % ROUNDS]
        steps = np.zeros(self._native.steps, np.int64)
        for part in (part for lane in this.lanes for part in lane if part.piece < piece):
            steps += part.steps
        kept = np.zeros(self._task.members * self._task.threads, np.int64)
        whole = [place for place, part in enumerate(this.parts) if part.piece < piece]
        kept[self._mine.start : self._mine.stop] = [
            before + sum(new[place] for place in whole) for before, new in zip(this.before, this.new, strict=True)
        ]
        if piece in this.firsts:
            self._cut_piece(self._first_row(this, piece), this.firsts[piece], count, steps, kept)
        return Cut(steps, kept)

    def _cut_piece(self, row: int, first: int, count: int, steps: NDArray[np.int64], kept: NDArray[np.int64]) -> None:
        """Add what its own states from a row on have generated until there were this many new ones, the first of which
        is `first`, and there was another."""
        worker = self._worker(_SPARE, 0, _SPARE_ROOM)
        (parent, step) = self._origin(first + count)
        while row < parent - self._at.start:
            row = worker.expand(self._functions, self._frontier.address, range(row, parent - self._at.start), 0)
            steps += worker.steps_taken
        for taken, _ in successors(self._native, self._frontier.row(row)):
            if taken == step:
                break
            steps[taken] += 1
        row = first - self._at.end
        end = first - self._at.end + count
        while row < end:
            worker.forget()
            row = worker.expand(self._itself, self._next.address, range(row, end), 0)
            kept += worker.filled

    def _origin(self, state: int) -> tuple[int, int]:
        return self._parents.row(state)[0], self._steps.row(state)[0]

    def way(self, member: int, state: int) -> tuple[int, list[int]] | None:
        """How to come to a state of a member, if it is this one: the number of a state that was there when the search
        was shared, and the steps from there."""
        if member != self._number:
            return None
        steps: list[int] = []
        while (origin := self._origin(state))[1] != SHARED:
            state = origin[0]
            steps.append(origin[1])
        return origin[0], steps[::-1]

    def states(self, shard: int, first: int, end: int) -> NDArray[np.uint64] | None:
        """Some states of a shard, a row each, if it is here."""
        here = shard in self._mine
        return self._shards[shard - self._mine.start].words.rows(first, end).copy() if here else None
