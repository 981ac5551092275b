"""Runs independent parts of a long computation ahead of their turn, on spare cores.

The caller `start`s a part as soon as its arguments are known, goes on with other work, and `take`s the result when the
part's turn comes. If there is no result, because no worker has begun the part or its worker has died, the caller does
that work itself. So workers only save time.
"""

from __future__ import annotations

import logging
import pickle
import threading
from collections.abc import Callable, Hashable
from contextlib import redirect_stderr, suppress
from contextvars import copy_context
from functools import partial
from io import StringIO
from logging.handlers import BufferingHandler
from math import inf
from sys import maxsize
from typing import Any, NamedTuple, Self, cast

from tidegauge.checker.base.limits import want_time
from tidegauge.checker.base.notes import Note
from tidegauge.checker.base.processes import LOOK_UP_SECONDS, Team, signals_held_back
from tidegauge.model.internal.seen import Caution, warn


class _Result(NamedTuple):
    value: Any = None
    #: The warnings about the user's code that the part has met. They are shown only if its result is used.
    cautions: tuple[Caution, ...] = ()


class Parts:
    """Up to `worker_count` processes, which are killed when the `with` block ends.

    A thread hands out the parts, since the caller may spend many seconds in one call of a solver.
    """

    def __init__(self, worker_count: int) -> None:
        self.worker_count = worker_count
        #: The parts that nobody has begun, each a pickled call. Workers take them from the front.
        self._waiting: dict[Hashable, bytes] = {}
        #: The parts that are begun, with None until they have ended.
        self._results: dict[Hashable, _Result | None] = {}
        self._has_changed = threading.Condition()
        self._is_closed = False
        self._thread: threading.Thread | None = None

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._is_closed = True
        if self._thread:
            self._thread.join()

    def start(self, key: Hashable, function: Callable[..., Any], *arguments: Any, is_urgent: bool = False) -> None:
        """Queue a call, unless this key has had one. The function must return plain data, or None for no result."""
        with self._has_changed:
            if not self.worker_count or key in self._waiting or key in self._results:
                return
            part = {key: pickle.dumps(partial(function, *arguments))}  # now, since the arguments may have caches
            self._waiting = part | self._waiting if is_urgent else self._waiting | part
        if self._thread is None:
            self._thread = threading.Thread(target=copy_context().run, args=[self._hand_out], daemon=True)
            with signals_held_back():  # the thread inherits that, and so leaves Ctrl-C to the caller
                self._thread.start()

    def drop(self, key: Hashable) -> None:
        """Let nobody begin this part."""
        with self._has_changed:
            self._waiting.pop(key, None)

    def take(self, key: Hashable) -> Any:
        """Return the part's result, or None if the caller must do the work. While a worker is at it, do other parts."""
        self.drop(key)
        while (result := self._results.get(key, _Result())) is None:
            want_time()
            with self._has_changed:
                if not self._waiting:
                    self._has_changed.wait(LOOK_UP_SECONDS)
                    continue
                other_key, call = self._waiting.popitem()
            self._results[other_key] = _Result(_try_call(call))
        warn(result.cautions)
        return result.value

    def _claim_first(self) -> tuple[Hashable, bytes] | None:
        with self._has_changed:
            for key in self._waiting:
                self._results[key] = None
                return key, self._waiting.pop(key)
        return None

    def _hand_out(self) -> None:
        team = Team(_run_in_worker, deadline=inf, limit=self.worker_count)
        keys: list[Hashable] = []
        try:
            # A process may fail to start. The caller then does all that is left.
            with suppress(Exception):
                while not self._is_closed:
                    while team.has_room and (part := self._claim_first()):
                        keys.append(part[0])
                        team.begin(len(keys) - 1, part[1:])
                    for number, result in team.finished():
                        if not isinstance(result.value, Note):
                            with self._has_changed:
                                self._results[keys[number]] = result.value or _Result()
                                self._has_changed.notify()
        finally:
            team.kill()
            self._results |= {key: self._results[key] or _Result() for key in keys}


def _try_call(call: bytes) -> Any:
    """An error gives no result. The caller meets it again if the part's turn comes."""
    with suppress(Exception):
        return pickle.loads(call)()
    return None


def _run_in_worker(call: bytes) -> _Result:
    warnings = BufferingHandler(capacity=maxsize)
    logging.getLogger("tidegauge").handlers = [warnings]
    with redirect_stderr(StringIO()):
        value = _try_call(call)
    return _Result(value, tuple(Caution(*cast("Any", record.args)) for record in warnings.buffer))
