"""Flags that ask long work to stop cleanly. A signal sets an `Interruption`, and a worker's parent sets `Stopping`."""

from __future__ import annotations

import contextlib
import os
import signal
import threading
from collections.abc import Callable, Iterator
from typing import Any, ClassVar


class Interruption:
    """Records in `wanted` that one of these signals has arrived. Nothing is raised, because there are still results
    to report.
    """

    def __init__(self, *signals: signal.Signals) -> None:
        self.wanted = False
        self._signals = signals

    def __call__(self) -> bool:
        return self.wanted

    @contextlib.contextmanager
    def heeded(self, *, _by: Callable[..., None] | None = None) -> Iterator[None]:
        """Record the signals inside this context, or pass them to the handler `_by`. Only the main thread may
        install handlers.
        """
        if threading.current_thread() is not threading.main_thread():
            yield
            return
        previous_handlers = {number: signal.signal(number, _by or self._record_signal) for number in self._signals}
        try:
            yield
        finally:
            for number, handler in previous_handlers.items():
                signal.signal(number, handler)

    def _record_signal(self, *_: object) -> None:
        self.wanted = True


class Stopping:
    """In a worker process: whether its work must end, because everything is stopped or because the parent no longer
    waits. Work that does not run in a process of its own is never asked to stop.

    `flag` is a byte that all processes share. An event of the standard library would take a lock to be looked at, and
    signal handlers look here too, perhaps while the work that they interrupt has that lock.
    """

    flag: ClassVar[Any] = None
    parent: ClassVar[int] = 0

    @classmethod
    def begin(cls, flag: Any, parent: int) -> None:
        """This process is to end its work when the flag is not 0, or when that parent is gone."""
        cls.flag = flag
        cls.parent = parent

    @classmethod
    def asked(cls) -> bool:
        return cls.flag is not None and (cls.flag.value != 0 or os.getppid() != cls.parent)
