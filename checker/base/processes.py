"""A pool of worker processes, used for example to check several specs at once. `side_by_side` is the main entry.

A task, or piece of work, is a tuple of arguments for one function. Workers are reused, and the death of a worker
affects only its current task, whereas a pool of the standard library would break as a whole. Workers are spawned,
because a fork of a process that has run compiled code may hang.
"""

from __future__ import annotations

import contextlib
import gc
import multiprocessing
import os
import signal
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from multiprocessing import resource_tracker
from multiprocessing.connection import Connection, wait
from typing import Any, Final

from tidegauge.checker.base.cgroup import limited_groups, usable_cores
from tidegauge.checker.base.garbage import WORTH_COLLECTING
from tidegauge.checker.base.notes import TO_PARENT, Note
from tidegauge.checker.base.stopping import Stopping
from tidegauge.model.internal.seen import READ, files_read, snapshot, warned_lines
from tidegauge.model.sources import SNAPSHOT, WATCHER

MOST_PROCESSES: Final = 4
# the longest wait for a result, between checks for a stop request
LOOK_UP_SECONDS: Final = 0.1
# the time that a worker gets to stop before it is killed
SECONDS_TO_STOP: Final = 5.0
SECONDS_TO_TELL: Final = 1.5
"""The time allowed after the deadline to report what was found by then."""

#: What a process needs to prove and compile before its search starts.
_MEMORY_OF_A_PROCESS: Final = 512 * 2**20

_BLOCKED_SIGNALS: Final = {signal.SIGINT, signal.SIGTERM}
_PR_SET_PDEATHSIG: Final = 1


@dataclass(frozen=True, slots=True)
class WorkResult:
    """The result of a piece of work: its `value`, or the `exit` of the process that died working on it (a signal is
    negative), or neither, because everything was stopped."""

    value: Any = None
    exit: int | None = None


def available_cores() -> int:
    """The cores that this process may run on, within its container's CPU quota."""
    return usable_cores()


def processes_for(pieces: int, limit: int | None = None) -> int:
    """The number of processes to use for this many pieces of work."""
    limit = 1 if multiprocessing.current_process().daemon else limit  # a worker may have no children
    return min(pieces, available_cores(), limit or _default_processes())


def _default_processes() -> int:
    return min([MOST_PROCESSES, *(max(1, group.limit // _MEMORY_OF_A_PROCESS) for group in limited_groups())])


def side_by_side(
    work: Callable[..., Any],
    pieces: Iterable[tuple[Any, ...]],
    stopped: Callable[[], bool],
    done: Callable[[int, WorkResult], None],
    deadline: float = float("inf"),
    limit: int | None = None,
) -> None:
    """Call `work(*piece)` for each piece in a worker, and `done(index, result)` in this process. `work` must return
    plain data.

    Pieces start in order, each when a worker is free. Once `stopped()` is true, no more start, and busy workers are
    asked to stop, then killed. Nor does a piece start after `deadline`, a time of the monotonic clock. The work must
    know the deadline itself, and is killed if it is late.
    """
    team = Team(work, deadline + SECONDS_TO_TELL, limit)
    pending_pieces = enumerate(pieces)
    try:
        while True:
            is_stopped = stopped()
            if is_stopped:
                team.ask_to_end()
            if is_stopped or time.monotonic() > deadline:
                for number, _ in pending_pieces:
                    done(number, WorkResult())
            while team.has_room and (piece := next(pending_pieces, None)) is not None:
                team.begin(*piece)
            if not team.busy:
                return
            for number, result in team.finished():
                done(number, result)
    finally:
        team.kill()


class _Worker:
    """A process, and the number of the piece of work that it is at."""

    def __init__(self, context: Any, stop: Any, work: Callable[..., Any]) -> None:
        self.number = -1
        self.connection, worker_end = context.Pipe()
        # `WATCHER` is set under `--watch`. The worker gets `warned_lines` so that it repeats no warning.
        serve = _serve_watched_check if WATCHER.get() else _serve
        self.process = context.Process(
            target=serve, args=(worker_end, stop, os.getpid(), work, warned_lines), daemon=True
        )
        with signals_held_back():
            self.process.start()
        worker_end.close()

    def begin(self, number: int, piece: tuple[Any, ...]) -> None:
        self.number = number
        with contextlib.suppress(OSError):  # it has just died, as its result will say
            # The snapshot has the user's files as this process read them, so that the worker sees the same text.
            self.connection.send((SNAPSHOT.get({}), *piece))

    def result(self) -> WorkResult:
        """The result of the piece; waits for a process that sent none to exit."""
        with contextlib.suppress(EOFError, OSError):  # it died before or while sending
            if self.connection.poll():
                message = self.connection.recv()
                value, read_paths = (message, ()) if isinstance(message, Note) else message
                READ.get(set()).update(read_paths)  # `READ` collects the files that the result depends on
                return WorkResult(value)
        self.process.join()
        return WorkResult(exit=self.process.exitcode)


class Team:
    """The processes: those that are `busy`, and those that wait for a piece of work."""

    def __init__(self, work: Callable[..., Any], deadline: float, limit: int | None = None) -> None:
        self._limit = limit
        self.busy: list[_Worker] = []
        self._idle: list[_Worker] = []
        self._work = work
        self._context = multiprocessing.get_context("spawn")
        self._stop = self._context.RawValue("b", 0)
        self._deadline = deadline

    @property
    def has_room(self) -> bool:
        return len(self.busy) < processes_for(len(self.busy) + 1, self._limit)

    def begin(self, number: int, piece: tuple[Any, ...]) -> None:
        """Give a piece of work to an idle process, or to a new one."""
        self._idle = [worker for worker in self._idle if worker.process.is_alive()]
        worker = self._idle.pop() if self._idle else _Worker(self._context, self._stop, self._work)
        worker.begin(number, piece)
        self.busy.append(worker)

    def finished(self) -> Iterator[tuple[int, WorkResult]]:
        """The pieces that are done, if some are within a moment, each with what came of it."""
        by_handle: dict[Any, _Worker] = {}
        for worker in self.busy:
            by_handle |= {worker.connection: worker, worker.process.sentinel: worker}
        for worker in dict.fromkeys(by_handle[handle] for handle in wait(list(by_handle), LOOK_UP_SECONDS)):
            result = worker.result()
            # a note is an interim message, so its worker is still busy
            if not isinstance(result.value, Note):
                self.busy.remove(worker)
                self._idle.append(worker)
            was_stopped = self._stop.value != 0 or time.monotonic() > self._deadline
            # A worker that died after a stop request or the deadline counts as stopped, not as crashed.
            yield worker.number, WorkResult() if was_stopped and result.exit is not None else result
        if time.monotonic() > self._deadline:
            self.kill()

    def ask_to_end(self) -> None:
        """Ask busy processes to stop; one that takes too long is killed."""
        if self._stop.value == 0:
            self._stop.value = 1
            self._deadline = min(self._deadline, time.monotonic() + SECONDS_TO_STOP)

    def kill(self) -> None:
        """End every process at once; one that is idle has nothing to lose."""
        workers = (*self.busy, *self._idle)
        for worker in workers:
            worker.process.kill()
        for worker in workers:
            worker.process.join()


@contextlib.contextmanager
def signals_held_back() -> Iterator[None]:
    """Block SIGINT and SIGTERM, also in processes that start meanwhile, so that no worker dies of Ctrl-C with a
    traceback.

    Workers learn of a stop through a shared flag.
    """
    resource_tracker.ensure_running()  # it would let the signals through again as it starts
    previous_mask = signal.pthread_sigmask(signal.SIG_BLOCK, _BLOCKED_SIGNALS)
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, previous_mask)


def die_with_parent() -> None:
    """On Linux, have the kernel kill this process when its parent ends.

    A thread could not do that during a long built-in call, which holds the interpreter's lock.
    """
    parent = multiprocessing.parent_process()
    if sys.platform == "linux" and parent:
        import ctypes

        ctypes.CDLL(None).prctl(_PR_SET_PDEATHSIG, ctypes.c_ulong(signal.SIGKILL))
        if os.getppid() != parent.pid:  # the parent has ended already
            signal.raise_signal(signal.SIGKILL)


def _serve_watched_check(*arguments: Any) -> None:
    """Work for a check under `--watch`, which may be killed with no chance to end its workers."""
    die_with_parent()
    _serve(*arguments)


def _serve(connection: Connection, stop: Any, parent: int, work: Callable[..., Any], warned: set[Any]) -> None:
    """Run tasks in the worker until the parent hangs up. Each arrives as the files' snapshot, then the arguments."""
    gc.set_threshold(WORTH_COLLECTING)
    Stopping.begin(stop, parent)
    TO_PARENT.append(connection)
    warned_lines.update(warned)
    while (piece := _receive_piece(connection)) is not None:
        value = None
        # The work heeds `Stopping`.
        with (
            snapshot(piece[0]),
            files_read() as read_paths,
            contextlib.suppress(KeyboardInterrupt),
        ):
            value = work(*piece[1:])
        with contextlib.suppress(OSError):  # the parent no longer waits
            connection.send((value, read_paths))


def _receive_piece(connection: Connection) -> tuple[Any, ...] | None:
    try:
        piece: tuple[Any, ...] = connection.recv()
    except (EOFError, OSError):
        return None
    return piece
