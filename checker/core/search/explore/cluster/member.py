"""One process, or member, of a breadth-first search that is spread over a Ray cluster.

The visited set is divided by hash into shards, one for each thread of each member. Say that member 0 generates a state
whose hash belongs to member 1. It takes three calls from the coordinator, together a round, to deal with that:

    expand     0 generates the state, puts it in its outbox's bucket for that shard, and sends that to 1 in a parcel.
    insert     1 adds it to its shard, and answers that it was new.
    arrange    0 appends it to its own queue for the next level (its frontier), with its parent and step.

So a state is expanded where it was generated, and that member knows the path to it. Paths lead back to the trunk, the
states that the coordinator found alone and handed over in `begin`. Up to `ROUNDS` rounds overlap, so that there is
something to expand while parcels travel. In this file, states have the member's local numbers.

Results must be exactly those of one thread, which is why so much here keeps track of order. A round is a list of
pieces: `((0, 500), (1, 300))` means member 0's next 500 states, and then member 1's next 300. A member splits its
pieces into parts for its threads. A thread's number across the cluster is its lane. With two threads each:

    piece 0, member 0     a part of 250 states in lane 0, then a part of 250 states in lane 1
    piece 1, member 1     a part of 150 states in lane 2, then a part of 150 states in lane 3

Every shard inserts the parts' successors in that order. If a step is faulty, by assigning a value outside its range,
the search ends and later parts do not count.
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

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.base.limits import resident_memory
from tidegauge.checker.core.search.explore.cluster.member_round import ExpandedPart, MemberRound, clip_pieces
from tidegauge.checker.core.search.explore.cluster.messages import (
    Answer,
    Answers,
    Arranged,
    Cut,
    Parcel,
    Part,
    Pieces,
    in_order,
)
from tidegauge.checker.core.search.explore.core.arrays import INDEX, STEP, WORD, Bucket, Functions, Rows
from tidegauge.checker.core.search.explore.core.visited import NativeFunctions, SideBySide, addresses_of, successors
from tidegauge.checker.core.search.explore.disk.checkpoint import Checkpoint
from tidegauge.checker.core.search.explore.disk.columns import Column
from tidegauge.checker.core.search.explore.disk.marks import Mark
from tidegauge.checker.core.search.explore.threads.shards import Shard, Worker

ROUNDS: Final = 3
"""Rounds in progress at a time: one is expanded, one is in transit, one is inserted."""

SHARED: Final = 2**16 - 1
"""Stored in place of a step for a state from the trunk. Its parent is then its own number in the trunk."""

_SPARE_SLOT: Final = ROUNDS  # the slot of the worker that is used outside rounds
_SPARE_CAPACITY: Final = 2**16  # successors that its outbox holds


@dataclass(frozen=True, slots=True)
class Task:
    """The settings that all members share. `threads` and `memory_limit`, in bytes, are for each member."""

    members: int
    threads: int
    functions: NativeFunctions
    predicates: int
    memory_limit: int | None = None


def _copy_step_counts(worker: Worker) -> NDArray[np.int64]:
    return np.array(worker.steps_taken, np.int64)


class Member:
    """One member, with its shards, files and threads.

    Its methods are called one at a time, and may raise `OSError` or `MemoryError`.
    """

    def __init__(self, number: int, task: Task, storage: Checkpoint, cache: Cache) -> None:
        """Create member `number`, counted from 0."""
        self._member_number = number
        self._settings = task
        self._cache = cache
        self._native = task.functions
        self._functions = addresses_of(task.functions)
        # These are also the numbers of its shards.
        self._own_lanes = range(number * task.threads, (number + 1) * task.threads)
        self._storage = storage
        # The current level has the states from a mark's `start` up to `end`, and the next goes on up to `states`.
        # `kept` has the shards' sizes. The coordinator keeps the statistics, so the last two fields stay empty.
        self._empty_progress = Mark(
            levels=(0,),
            cursor=0,
            end=0,
            states=0,
            words=task.functions.words,
            kept=(0,) * task.threads,
            steps_taken=(),
            first=(),
        )
        self._progress = self._empty_progress
        self._parallel_map: SideBySide = ThreadPoolExecutor(task.threads).map if task.threads > 1 else map

    # Where to begin

    def begin(self, trunk: NDArray[np.uint64], start: int, pieces: Pieces) -> tuple[int, ...]:
        """Take over from a search at the end of a level, and return how many states each shard has.

        `trunk` has a row for each state. Its last level begins at `start`, and is shared in these pieces.
        """
        # Going back to mark 0 forgets all marks of an earlier start.
        self._storage.go_back(0)
        self._open_files(self._empty_progress)
        self._store_own_states(trunk)
        # Find the trunk's numbers for the states in this member's pieces. These states become its first frontier.
        bounds = pairwise(accumulate((count for _, count in pieces), initial=start))
        own_pieces = [
            np.arange(*ends) for ends, (member, _) in zip(bounds, pieces, strict=True) if member == self._member_number
        ]
        numbers = np.concatenate([np.empty(0, np.int64), *own_pieces])
        end = len(numbers)
        for column in (self._frontier, self._parents, self._steps):
            column.make_room(end)
        self._frontier.rows(0, end)[:] = trunk[numbers]
        self._parents.rows(0, end)[:, 0] = numbers
        self._steps.rows(0, end)[:] = SHARED
        self._progress = replace(self._progress, end=end, states=end, kept=self._shard_sizes)
        self._next_frontier = self._open_frontier(end)
        return self._shard_sizes

    def _store_own_states(self, states: NDArray[np.uint64]) -> None:
        """Store those of these distinct states that belong to this member's shards."""
        worker = self._get_worker(_SPARE_SLOT, 0, _SPARE_CAPACITY)
        next_row = 0
        while next_row < len(states):
            # `expand` returns the row at which its outbox was full. Parents do not matter here, so they count from 0.
            next_row = worker.expand(self._identity_functions, states.ctypes.data, range(next_row, len(states)), 0)
            for shard, shard_number in zip(self._shards, self._own_lanes, strict=True):
                self._insert_buckets(shard, [worker.bucket(shard_number)], unseen=0)

    def _open_files(self, progress: Mark) -> None:
        """Open the files, each an array with a row for each state (a `Column`), and continue from a mark."""
        words = self._native.words
        storage = self._storage
        columns = [storage.column(f"states-{shard}", WORD, words) for shard in range(self._settings.threads)]
        self._shards = [
            Shard(self._native, column, self._settings.predicates, self._cache, shard_size)
            for column, shard_size in zip(columns, progress.kept, strict=True)
        ]
        self._parents = storage.column("parents", INDEX)
        self._steps = storage.column("steps", STEP)
        self._frontier = self._open_frontier(progress.start)
        self._next_frontier = self._open_frontier(progress.end)
        self._progress = progress
        # the next row of the frontier to expand
        self._cursor = 0
        self._has_faulty_step = False
        self._recent_shard_sizes = [progress.kept] * 2  # at the start of the last two levels
        self._rounds: dict[int, MemberRound] = {}
        self._workers: dict[tuple[int, int], Worker] = {}

    def _open_frontier(self, start: int) -> Column:
        """Open the column for the level that begins with this state."""
        return self._storage.column(f"frontier-{start}", WORD, self._native.words)

    @property
    def _identity_functions(self) -> Functions:
        """Functions that make each state its own only successor, so that expanding just sorts states into buckets."""
        return self._functions._replace(expand=0, canonical=0)

    @property
    def _shard_sizes(self) -> tuple[int, ...]:
        return tuple(map(len, self._shards))

    def _get_worker(self, slot: int, thread: int, capacity: int) -> Worker:
        """Return the object that runs a thread's compiled code and holds its outbox, creating it if needed.

        An outbox is in use until its round is arranged, so each of the overlapping rounds has its own `slot`.
        """
        if (slot, thread) not in self._workers:
            shards = self._settings.members * self._settings.threads
            self._workers[slot, thread] = Worker(self._native, shards, capacity, self._cache)
        return self._workers[slot, thread]

    # Marks: records of progress that are saved as checkpoints

    def marks(self) -> tuple[tuple[int, str], ...]:
        """Return the marks to which it can roll back, each as its number and the coordinator's progress then."""
        return self._storage.within_reach

    def go_back(self, mark: int) -> str:
        """Roll back to a mark, and return the coordinator's progress at that time, as JSON."""
        progress = self._storage.go_back(mark)
        assert progress is not None, "the coordinator names only marks that exist"
        self._open_files(progress)
        return progress.whole

    def next_level(self, whole: str) -> None:
        """Turn to the next level. If the coordinator sends its progress as `whole`, save a checkpoint with it."""
        progress = self._progress
        self._progress = Mark(
            levels=(*progress.levels, progress.end),
            cursor=progress.end,
            end=progress.states,
            states=progress.states,
            words=progress.words,
            kept=self._shard_sizes,
            steps_taken=(),
            first=(),
            whole=whole,
        )
        new_frontier = self._open_frontier(progress.states)
        self._frontier = self._next_frontier
        self._next_frontier = new_frontier
        self._cursor = 0
        if whole:
            self._storage.keep(self._progress)
        # Let the storage drop the files that are no longer needed.
        self._storage.tidy(self._progress)
        self._recent_shard_sizes = [self._recent_shard_sizes[1], self._progress.kept]

    def _release_old_rows(self) -> None:
        """Release the memory of parents and steps, and of states from before the last level. They are rarely read."""
        progress = self._progress
        self._parents.cool(0, progress.states)
        self._steps.cool(0, progress.states)
        self._next_frontier.cool(0, progress.states - progress.end)
        for shard, old_rows in zip(self._shards, self._recent_shard_sizes[0], strict=True):
            shard.words.cool(0, old_rows)

    # The three tasks of round `number`. `expand` creates its `MemberRound`, with what this member has generated.
    # `insert` adds what its shards have stored, and `arrange` adds where the new states went.

    def expand(self, number: int, pieces: Pieces, most: int) -> tuple[tuple[Parcel, ...] | None, ...]:
        """Expand this member's pieces of a round. `most` is an estimate of each thread's successors.

        Return the parcels of all its threads for each member, with None for itself.
        """
        own_pieces = list(self._iter_own_pieces(pieces))
        slot = number % ROUNDS
        first = self._cursor
        end = own_pieces[-1][1].stop if own_pieces else first
        threads = self._settings.threads
        # Give each thread an equal range of rows, even if that splits a piece.
        bounds = [first + (end - first) * thread // threads for thread in range(threads + 1)]
        shares = [clip_pieces(own_pieces, *ends) for ends in pairwise(bounds)]
        parts_by_thread = list(self._parallel_map(partial(self._expand_on_thread, slot, most), range(threads), shares))
        workers = [self._workers[slot, thread] for thread in range(threads)]
        current_round = MemberRound(workers, parts_by_thread)
        self._rounds[slot] = current_round
        self._cursor = end
        members = range(self._settings.members)
        return tuple(
            None if member == self._member_number else self._build_parcels(current_round, member) for member in members
        )

    def _iter_own_pieces(self, pieces: Pieces) -> Iterator[tuple[int, range]]:
        """Yield this member's pieces, each as its number in the round and its rows of the frontier."""
        row = self._cursor
        for piece, (member, count) in enumerate(pieces):
            if member == self._member_number:
                yield piece, range(row, row + count)
                row += count

    def _expand_on_thread(
        self, slot: int, capacity: int, thread: int, pieces: Sequence[tuple[int, range]]
    ) -> list[ExpandedPart]:
        """Expand one thread's pieces, up to a faulty step. If its outbox overflows, start again with a larger one."""
        worker = self._get_worker(slot, thread, capacity)
        parts = []
        worker.expand(self._functions, 0, range(0), 0)  # only empties the outbox
        for piece, rows in pieces:
            counts_before = _copy_step_counts(worker)
            stop_row = worker.expand_more(
                self._functions, self._frontier.address, rows, self._progress.start + rows.start
            )
            # All parts share the outbox, so note how full each bucket is at the end of this part.
            bucket_ends = np.array(worker.filled, np.uint64)
            parts.append(
                ExpandedPart(piece, range(rows.start, stop_row), bucket_ends, _copy_step_counts(worker) - counts_before)
            )
            if worker.faulty_step is not None:
                break
            # Without a faulty step, stopping early means that the outbox is full.
            if stop_row < rows.stop:
                del self._workers[slot, thread]
                return self._expand_on_thread(slot, 2 * capacity, thread, pieces)
        return parts

    def _build_parcels(self, current_round: MemberRound, member: int) -> tuple[Parcel, ...]:
        """Return each local thread's successors for the shards of a member."""
        all_shards = self._settings.members * self._settings.threads
        shards = range(member * self._settings.threads, (member + 1) * self._settings.threads)
        # `ends[part, shard]` says where a part ends in a bucket, so that the receiver can insert the parts in order.
        return tuple(
            Parcel(
                pieces=tuple(part.piece for part in parts),
                ends=np.array([part.bucket_ends for part in parts], np.uint64).reshape(-1, all_shards)[
                    :, shards.start : shards.stop
                ],
                faulty=worker.faulty_step is not None,
                buckets=tuple(map(worker.words_for, shards)),
            )
            for worker, parts in zip(current_round.workers, current_round.parts_by_thread, strict=True)
        )

    def insert(self, number: int, unseen: int, *parcels: tuple[Parcel, ...] | None) -> tuple[Answers, ...]:
        """Store the new states in all members' parcels, and return the answers for each member.

        The states are stored in the order in which a single thread would have generated them. They are tested against
        the mask `unseen`, which has the predicates (invariants and conditions to reach) that no state has met yet.
        """
        current_round = self._rounds[number % ROUNDS]
        threads = self._settings.threads
        parcel_by_lane: list[Parcel] = []
        for member_parcels in parcels:
            # This member's own parcels were not sent.
            parcel_by_lane += (
                self._build_parcels(current_round, self._member_number) if member_parcels is None else member_parcels
            )
        current_round.shard_sizes_before = self._shard_sizes
        current_round.parts, faulty_part = in_order(parcel_by_lane)
        if self._has_faulty_step:  # nothing counts after a faulty step
            current_round.parts.clear()
        self._has_faulty_step |= faulty_part is not None
        shard_results = self._parallel_map(
            partial(self._insert_on_thread, parcel_by_lane, current_round.parts, unseen), range(threads)
        )
        # `indices_by_shard[shard][lane]` lists the new states of a bucket. `counts_by_shard[shard][part]` counts them.
        indices_by_shard, counts_by_shard, hits_by_shard = zip(*shard_results, strict=True)
        current_round.new_counts = list(counts_by_shard)
        hits = tuple(chain(*hits_by_shard))
        # A sender needs the sum over the shards, for each part of its lane.
        new_counts = [[0] * len(parcel.pieces) for parcel in parcel_by_lane]
        for (_piece, lane, index_in_lane), *counts in zip(current_round.parts, *current_round.new_counts, strict=True):
            new_counts[lane][index_in_lane] = sum(counts)
        answers = [
            Answer(news=tuple(new_indices[lane] for new_indices in indices_by_shard), new=tuple(new_counts[lane]))
            for lane in range(len(parcel_by_lane))
        ]
        # Group the answers by the member whose threads they go to.
        return tuple(
            Answers(tuple(answers[first : first + threads]), met=hits, last=faulty_part)
            for first in range(0, len(parcel_by_lane), threads)
        )

    def _insert_on_thread(
        self, parcel_by_lane: Sequence[Parcel], parts: Sequence[Part], unmet_mask: int, shard_index: int
    ) -> tuple[list[NDArray[np.uint32]], list[int], list[tuple[int, tuple[int, ...]]]]:
        """Insert one local shard's buckets.

        Return the indices of the new states for each lane, their number for each part, and the first state that met
        each predicate.
        """
        shard = self._shards[shard_index]
        width = self._native.words
        new_indices = [np.empty(len(parcel.buckets[shard_index]) // width + 1, np.uint32) for parcel in parcel_by_lane]
        new_counts = np.zeros(len(parcel_by_lane), np.uint64)
        buckets = []
        # Each part is a range of its lane's bucket. The shard appends the indices of the new states at the address
        # `news`, and counts them in the lane's 8-byte entry of `new_counts`.
        for _, lane, part_index in parts:
            ends = parcel_by_lane[lane].ends[:, shard_index]
            bucket = Bucket(
                words=parcel_by_lane[lane].buckets[shard_index].ctypes.data,
                first=int(ends[part_index - 1]) if part_index else 0,
                end=int(ends[part_index]),
                news=new_indices[lane].ctypes.data,
                new_count=new_counts.ctypes.data + 8 * lane,
            )
            buckets.append(bucket)
        new_by_part = self._insert_buckets(shard, buckets, unmet_mask)
        hits = [(predicate, shard.words.row(row)) for predicate, row in shard.met(unmet_mask)]
        return (
            [indices[:count] for indices, count in zip(new_indices, new_counts.tolist(), strict=True)],
            new_by_part,
            hits,
        )

    def _insert_buckets(self, shard: Shard, buckets: Sequence[Bucket], unseen: int) -> list[int]:
        """Insert buckets into a shard. Raise `MemoryError` if its table would pass the limit on memory."""
        shard.look_for(unseen)
        if not buckets:
            return []
        incoming_states = sum(bucket.end - bucket.first for bucket in buckets)
        limit = self._settings.memory_limit
        growth = shard.bytes_for(incoming_states) - shard.table_bytes
        if growth > 0 and limit is not None and resident_memory() + growth > limit:
            raise MemoryError
        shard.grow(incoming_states)
        return shard.insert(buckets)

    def arrange(self, number: int, *answers: Answers) -> Arranged:
        """Append this member's new states to the next level, and report the result of the round."""
        current_round = self._rounds[number % ROUNDS]
        first_new_state = self._progress.states
        # Every member has seen the same parts, so all answers name the same faulty part.
        faulty_part = answers[0].last
        # `new_by_thread[thread][part]` counts the new states that all members together have found in an own part.
        new_by_thread = []
        for thread in range(self._settings.threads):
            counts_by_member = [answer.to_lanes[thread].new for answer in answers]
            new_by_thread.append([sum(counts) for counts in zip(*counts_by_member, strict=True)])
        self._append_new_states(current_round, answers, new_by_thread)
        self._release_old_rows()
        # The coordinator counts by piece, and a piece may be spread over several threads.
        new_by_piece: dict[int, int] = {}
        for parts, new_by_part in zip(current_round.parts_by_thread, new_by_thread, strict=True):
            for part, count in zip(parts, new_by_part, strict=True):
                new_by_piece[part.piece] = new_by_piece.get(part.piece, 0) + count
        # `_locate_hits` and `cut` need the number of each piece's first new state.
        current_round.first_new_by_piece = dict(
            zip(new_by_piece, accumulate(new_by_piece.values(), initial=first_new_state), strict=False)
        )
        return Arranged(
            new=new_by_piece,
            steps_taken=self._count_steps(current_round, faulty_part),
            met=tuple(
                self._locate_hits(current_round, new_by_piece, (hit for answer in answers for hit in answer.met))
            ),
            faulty=self._locate_faulty_step(current_round, faulty_part),
            # The shards' sizes as of this round. A later round may already have inserted more.
            kept=tuple(
                before + sum(new_by_part)
                for before, new_by_part in zip(current_round.shard_sizes_before, current_round.new_counts, strict=True)
            ),
            sent=self._count_bytes_sent(current_round, answers),
            resident=resident_memory(),
        )

    def _append_new_states(
        self, current_round: MemberRound, answers: Sequence[Answers], new_by_thread: Sequence[Sequence[int]]
    ) -> None:
        progress = self._progress
        # Thread t writes the states from `bounds[t]` up to `bounds[t + 1]`.
        bounds = list(accumulate(map(sum, new_by_thread), initial=progress.states))
        self._next_frontier.make_room(bounds[-1] - progress.end)
        self._parents.make_room(bounds[-1])
        self._steps.make_room(bounds[-1])
        # Compiled code indexes rows by a state's number, so it gets the address that state 0 would have.
        address = self._next_frontier.address - progress.end * self._next_frontier.row_bytes
        rows = Rows(address, self._parents.address, self._steps.address, 2**32 - 1)  # no limit on rows
        arrange_on_thread = partial(self._arrange_on_thread, current_round, answers, rows, bounds)
        list(self._parallel_map(arrange_on_thread, range(self._settings.threads)))
        self._progress = replace(progress, states=bounds[-1])

    def _count_bytes_sent(self, current_round: MemberRound, answers: Sequence[Answers]) -> int:
        """Return the bytes of the states that went from here to other members, and of their answers."""
        bucket_sizes = [worker.filled for worker in current_round.workers]
        own_shards = self._own_lanes
        local_states = sum(sum(buckets[own_shards.start : own_shards.stop]) for buckets in bucket_sizes)
        remote_states = sum(map(sum, bucket_sizes)) - local_states
        remote_answers = (answer for member, answer in enumerate(answers) if member != self._member_number)
        response_bytes = sum(
            indices.nbytes for answer in remote_answers for reply in answer.to_lanes for indices in reply.news
        )
        return remote_states * 8 * self._native.words + response_bytes

    def _arrange_on_thread(
        self, current_round: MemberRound, answers: Sequence[Answers], rows: Rows, bounds: Sequence[int], thread: int
    ) -> None:
        """Append the new states of one thread."""
        worker = current_round.workers[thread]
        # The outbox still has all successors. Tell the worker which ones each shard found new, and it copies those to
        # `rows`.
        for member, answer in enumerate(answers):
            for shard, new_indices in enumerate(answer.to_lanes[thread].news, start=member * self._settings.threads):
                worker.answer(shard, new_indices)
        worker.arrange(self._functions, rows, bounds[thread], bounds[thread + 1])

    def _count_steps(self, current_round: MemberRound, faulty_part: Part | None) -> NDArray[np.int64]:
        """Count each step's successors in a round, leaving out the parts that follow a faulty step."""
        step_counts = np.zeros(self._native.steps, np.int64)
        for lane, parts in zip(self._own_lanes, current_round.parts_by_thread, strict=True):
            for part in parts:
                if faulty_part is None or (part.piece, lane) <= (faulty_part.piece, faulty_part.lane):
                    step_counts += part.step_counts
        return step_counts

    def _locate_hits(
        self, current_round: MemberRound, new_by_piece: dict[int, int], hits: Iterable[tuple[int, tuple[int, ...]]]
    ) -> Iterator[tuple[int, int, int]]:
        """For each own state that met a predicate, yield the predicate, the piece and its index among the new ones."""
        # A shard reports only the state's content, so look for it among the states that this round has appended.
        for predicate, words in hits:
            for piece, count in new_by_piece.items():
                first = current_round.first_new_by_piece[piece] - self._progress.end
                rows = self._next_frontier.rows(first, first + count)
                matches = (rows == np.array(words, np.uint64)).all(axis=1).nonzero()[0]
                if len(matches):
                    yield predicate, piece, int(matches[0])

    def _locate_faulty_step(self, current_round: MemberRound, faulty_part: Part | None) -> tuple[int, int, int] | None:
        """Return the piece, the state within the piece and the faulty step, if that state is this member's."""
        if faulty_part is None or faulty_part.lane not in self._own_lanes:
            return None
        thread = faulty_part.lane - self._own_lanes.start
        step = current_round.workers[thread].faulty_step
        assert step is not None
        row = current_round.parts_by_thread[thread][faulty_part.place].rows.stop
        return faulty_part.piece, row - current_round.first_row(faulty_part.piece), step

    # After the last round

    def cut(self, number: int, piece: int, count: int) -> Cut:
        """Return the step counts and shard sizes as if round `number` had stopped exactly at the limit on states.

        Earlier pieces count in full, `piece` only up to its first `count` new states, and later pieces not at all.
        """
        current_round = self._rounds[number % ROUNDS]
        step_counts = np.zeros(self._native.steps, np.int64)
        for part in (part for parts in current_round.parts_by_thread for part in parts if part.piece < piece):
            step_counts += part.step_counts
        shard_sizes = np.zeros(self._settings.members * self._settings.threads, np.int64)
        uncut_parts = [part_index for part_index, part in enumerate(current_round.parts) if part.piece < piece]
        shard_sizes[self._own_lanes.start : self._own_lanes.stop] = [
            before + sum(new_by_part[part_index] for part_index in uncut_parts)
            for before, new_by_part in zip(current_round.shard_sizes_before, current_round.new_counts, strict=True)
        ]
        # Only the member that expanded the piece can count its beginning.
        if piece in current_round.first_new_by_piece:
            self._count_partial_piece(
                current_round.first_row(piece), current_round.first_new_by_piece[piece], count, step_counts, shard_sizes
            )
        return Cut(step_counts, shard_sizes)

    def _count_partial_piece(
        self, row: int, first: int, count: int, step_counts: NDArray[np.int64], shard_sizes: NDArray[np.int64]
    ) -> None:
        """Add to `step_counts` and `shard_sizes` what a piece generated before its new state number `count`.

        The piece begins at this `row` of the frontier, and its first new state is `first`.
        """
        worker = self._get_worker(_SPARE_SLOT, 0, _SPARE_CAPACITY)
        # Count the steps again: those of the rows before that state's parent, and then the parent's own up to it.
        parent, step = self._get_parent_and_step(first + count)
        parent_row = parent - self._progress.start
        while row < parent_row:
            row = worker.expand(self._functions, self._frontier.address, range(row, parent_row), 0)
            step_counts += worker.steps_taken
        for enabled_step, _ in successors(self._native, self._frontier.row(row)):
            if enabled_step == step:
                break
            step_counts[enabled_step] += 1
        # Hash the new states again, to count how many went to each shard.
        row = first - self._progress.end
        end = row + count
        while row < end:
            # A worker drops states that it has seen recently, which would make these counts too low.
            worker.forget()
            row = worker.expand(self._identity_functions, self._next_frontier.address, range(row, end), 0)
            shard_sizes += worker.filled

    def _get_parent_and_step(self, state: int) -> tuple[int, int]:
        return self._parents.row(state)[0], self._steps.row(state)[0]

    def way(self, member: int, state: int) -> tuple[int, list[int]] | None:
        """Return the path to a state, as the number of a state in the trunk and the steps from there.

        Every member gets this request, so return None if it is meant for another member.
        """
        if member != self._member_number:
            return None
        steps: list[int] = []
        while True:
            state, step = self._get_parent_and_step(state)
            if step == SHARED:
                return state, steps[::-1]
            steps.append(step)

    def states(self, shard: int, first: int, end: int) -> NDArray[np.uint64] | None:
        """Return a range of a shard's rows, or None if another member has that shard."""
        if shard not in self._own_lanes:
            return None
        return self._shards[shard - self._own_lanes.start].words.rows(first, end).copy()
