"""Runs a whole command in a child process, which can be killed with its workers and never outlives its parent.

`check --watch` runs each check this way, so that it can abandon the check when the user saves again.
"""

from __future__ import annotations

import multiprocessing
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import Any

import psutil

from tidegauge.checker.base.processes import die_with_parent, signals_held_back


class Child:
    """Calls `work` with a connection to this process and the arguments.

    It stays in the process group, so a shell suspends both. Only the parent sees Ctrl-C."""

    def __init__(self, work: Callable[..., None], *arguments: object) -> None:
        can_fork = sys.platform == "linux" and threading.active_count() == 1  # macOS has threads of its own
        context: Any = multiprocessing.get_context("fork" if can_fork else "spawn")
        self._connection, child_end = context.Pipe(duplex=False)
        self._process = context.Process(target=_run, args=(work, child_end, *arguments))
        # The child inherits the blocked SIGINT and SIGTERM, which leaves it to the parent to react to them.
        with signals_held_back():
            self._process.start()
        child_end.close()

    def exit_code(self, seconds: float) -> int | None:
        """Wait at most `seconds`, and return None if the child still runs. A signal gives 128 plus its number, as
        in a shell.
        """
        self._process.join(seconds)
        code: int | None = self._process.exitcode
        return 128 - code if code and code < 0 else code

    def receive_messages(self) -> Iterator[Any]:
        """Yield what the child has sent since the last call."""
        with suppress(EOFError, OSError):
            while self._connection.poll():
                yield self._connection.recv()

    def kill(self) -> None:
        """Kill the child and its workers, unless the child has ended."""
        with signals_held_back():
            if self._process.is_alive():
                _kill_with_workers(psutil.Process(self._process.pid))
            self._process.join()


def _run(work: Callable[..., None], *arguments: object) -> None:
    die_with_parent()
    threading.Thread(target=_end_with_parent, daemon=True).start()  # for other systems than Linux
    work(*arguments)


def _end_with_parent() -> None:
    if parent := multiprocessing.parent_process():
        parent.join()
        _kill_with_workers(psutil.Process())


def _kill_with_workers(process: psutil.Process) -> None:
    """Kill the process last, since it may be this one. A worker that is just starting ends at its closed pipe."""
    for target in (*process.children(recursive=True), process):
        with suppress(psutil.NoSuchProcess):
            target.kill()
