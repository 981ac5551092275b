"""Enforces time and memory limits on work that does not check them itself, by interrupting it as Ctrl-C would.

`Clock.phase` runs each phase of a check inside `limited(Lookout(...))`. A `Lookout` is a watchdog: ten times a second,
a timer signal makes the main thread check its limits. A signal does not interrupt machine code, so code that makes a
long call to z3 or LLVM reads `seconds_left` first.
"""

from __future__ import annotations

import os
import resource
import signal
import sys
import threading
import time
import weakref
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from pathlib import Path
from types import FrameType
from typing import ClassVar, Final

from tidegauge.checker.base.cgroup import limited_groups, spare_memory
from tidegauge.checker.base.verdict import Stopped
from tidegauge.model.errors import SourceLocation

_UNINTERRUPTIBLE_FILES: Final = ("<frozen importlib", weakref.__file__)

#: The recursion limit, and the stack for that many calls. Most calls take less than a kilobyte.
DEPTH: Final = 30_000
STACK_BYTES: Final = 96 * 2**20

# the interval of the timer signal
LOOK_UP_SECONDS: Final = 0.1
# the delay before a signal is resent, or memory is measured again
AGAIN_SECONDS: Final = 0.01
SHARE_OF_MEMORY: Final = 0.85
#: A grace period, in which work that checks the limits itself can stop cleanly before it gets an exception.
PATIENCE_SECONDS: Final = 0.25

#: While it is set, the command line ignores one Ctrl-C. A result that is being written is not lost that way.
IGNORE_NEXT_INTERRUPT: Final = ContextVar("spared", default=False)

#: Plainer words for some phases. The phases keep their names, which are keys in JSON.
_PHASE_LABELS = {
    "staging": "translating the model",
    "comparing stagings": "checking the model's translation",
    "shrinking": "shortening the counterexample",
    "searching deeper": "sampling runs",
    "testing thresholds": "looking for numbers beyond the bounds",
    "comparing with the original": "looking for caveats",
    "planning recovery": "looking for a proof of recovery",
    "minimising": "simplifying the step at which the proof fails",
    "small search": "searching at small bounds",
    "looking for actions": "checking that each action can run",
    "looking for progress": "checking liveness",
    "walking back": "collecting the shortest counterexamples",
}


def describe_phase(name: str) -> str:
    return _PHASE_LABELS.get(name, name)


class LimitReached(KeyboardInterrupt):
    """A limit has interrupted the work. `doing` names the phase, and `where` the user's line that was running, if
    any.
    """

    def __init__(self, stopped: Stopped, doing: str = "", where: SourceLocation | None = None) -> None:
        self.stopped = stopped
        self.doing = doing
        self.where = where
        super().__init__(stopped)

    def __str__(self) -> str:
        return self.stopped.text + self.circumstances

    @property
    def circumstances(self) -> str:
        doing = f" while {describe_phase(self.doing)}" if self.doing else ""
        return f"{doing}, at {self.where}" if self.where else doing

    @property
    def sentence(self) -> str:
        """`The time limit was reached while compiling.`"""
        text = str(self)
        return f"{text[0].upper()}{text[1:]}."


@dataclass(slots=True)
class Lookout:
    """What may end a piece of work: `deadline` on the monotonic clock, which all processes of a machine share,
    `most_memory` in resident bytes, the callback `interrupted`, and with `minds_container` a container that is nearly
    out of memory."""

    deadline: float | None = None
    most_memory: int | None = None
    interrupted: Callable[[], bool] | None = None
    doing: str = ""
    minds_container: bool = False
    is_over: bool = field(default=False, init=False)
    _reason_since: float | None = field(default=None, init=False)
    _is_container_full: bool = field(default=False, init=False)
    _has_memory_until: float = field(default=0.0, init=False)

    current: ClassVar[Lookout | None] = None

    def reason(self) -> Stopped | None:
        """What ends the work now, if something does."""
        if self.interrupted is not None and self.interrupted():
            return Stopped.INTERRUPTED
        if self.deadline is not None and time.monotonic() >= self.deadline:
            return Stopped.TIME_LIMIT
        return Stopped.MEMORY_LIMIT if self._lacks_memory() or self._is_container_full else None

    def _lacks_memory(self) -> bool:
        """Whether the memory limit is exceeded. Measuring takes longer than most solver queries, so a "no" is
        reused briefly.
        """
        if self.most_memory is None or (now := time.monotonic()) < self._has_memory_until:
            return False
        if resident_memory() > self.most_memory:
            return True
        self._has_memory_until = now + AGAIN_SECONDS
        return False

    def look_up(self, _signal: int, frame: FrameType | None) -> None:
        """Handle the timer signal: raise `LimitReached` once a reason to stop has lasted for the grace period."""
        # Only here, because it takes a millisecond and provers ask for the reason before every query.
        self._is_container_full = self.minds_container and (spare_memory() or 0) < 0
        stopped = None if self.is_over else self.reason()
        now = time.monotonic()
        self._reason_since = None if stopped is None else self._reason_since or now
        if stopped is None or now - (self._reason_since or now) < PATIENCE_SECONDS or _is_unsafe_to_raise(frame):
            return
        self._reason_since = now + 1.0  # so that cleanup is not interrupted again at once
        from tidegauge.model.language.staging.source_location import (
            in_user_code,  # it brings the whole language along
        )

        raise LimitReached(stopped, self.doing, in_user_code(frame))


def interrupt(number: int, frame: FrameType | None) -> None:
    """The handler of a signal that ends the work: raises `KeyboardInterrupt`, or resends the signal where that would be
    lost. Python only prints an exception that is raised during cleanup, and continues."""
    if IGNORE_NEXT_INTERRUPT.get():
        IGNORE_NEXT_INTERRUPT.set(False)
        return
    if not _is_unsafe_to_raise(frame):
        raise KeyboardInterrupt
    retry_timer = threading.Timer(AGAIN_SECONDS, _send_again, [number])
    retry_timer.daemon = True
    retry_timer.start()


def _send_again(number: int) -> None:
    if callable(signal.getsignal(number)):  # else it has no handler any more, and would kill the process
        os.kill(os.getpid(), number)


@contextmanager
def limited(lookout: Lookout) -> Iterator[None]:
    """Have the work that is done inside end by `LimitReached`. Within another such block the inner one counts. Only the
    main thread can be interrupted; in others nothing happens."""
    has_no_limit = lookout.deadline is None and lookout.most_memory is None and lookout.interrupted is None
    # A program that sets no limit may have an alarm of its own running, which a container is no reason to suspend.
    watches_container = lookout.minds_container and not signal.getitimer(signal.ITIMER_REAL)[0]
    if (has_no_limit and not watches_container) or threading.current_thread() is not threading.main_thread():
        yield
        return
    outer_lookout = Lookout.current
    Lookout.current = lookout
    handler = signal.signal(signal.SIGALRM, lookout.look_up)
    timer = signal.setitimer(signal.ITIMER_REAL, LOOK_UP_SECONDS, LOOK_UP_SECONDS)
    try:
        try:
            yield
        finally:
            lookout.is_over = True
    finally:  # even if the last thing that happened inside was a signal
        signal.setitimer(signal.ITIMER_REAL, 0)
        signal.signal(signal.SIGALRM, signal.SIG_IGN)  # drops a pending one, which by default would kill the process
        signal.signal(signal.SIGALRM, handler)
        signal.setitimer(signal.ITIMER_REAL, *timer)
        Lookout.current = outer_lookout


def reason_of(interruption: KeyboardInterrupt) -> Stopped:
    """Which limit ended the work, or that the user interrupted it."""
    return interruption.stopped if isinstance(interruption, LimitReached) else Stopped.INTERRUPTED


@contextmanager
def optional_work() -> Iterator[None]:
    """A limit ends only the work inside. Ctrl-C is passed on, since the caller would not see it again."""
    try:
        yield
    except LimitReached as limit:
        if limit.stopped is Stopped.INTERRUPTED:
            raise


@contextmanager
def room_for_depth() -> Iterator[None]:
    """Raise the recursion and stack limits, since users' expressions can nest a thousand deep. Only the main
    thread's stack can grow.
    """
    depth = sys.getrecursionlimit()
    stack, hard_stack_limit = resource.getrlimit(resource.RLIMIT_STACK)
    # The stack can grow if its hard limit is infinite or at least `STACK_BYTES`.
    can_grow = sys.platform == "linux" and hard_stack_limit in (
        resource.RLIM_INFINITY,
        max(hard_stack_limit, STACK_BYTES),
    )
    if not can_grow or threading.current_thread() is not threading.main_thread():
        yield
        return
    if stack != resource.RLIM_INFINITY:
        resource.setrlimit(resource.RLIMIT_STACK, (max(stack, STACK_BYTES), hard_stack_limit))
    sys.setrecursionlimit(max(depth, DEPTH))
    try:
        yield
    finally:
        sys.setrecursionlimit(depth)


def want_time() -> None:
    """Raise `LimitReached` if there is a reason to stop: for callers of machine code that has given up early."""
    lookout = Lookout.current
    stopped = None if lookout is None else lookout.reason()
    if lookout is not None and stopped is not None:
        raise LimitReached(stopped, lookout.doing)


def seconds_left() -> float | None:
    """How long machine code may run that cannot be interrupted; none for as long as it likes."""
    lookout = Lookout.current
    return None if lookout is None or lookout.deadline is None else max(0.0, lookout.deadline - time.monotonic())


def resident_memory() -> int:
    """Bytes of memory that this process has in use now."""
    try:
        # Bytes, since a signal handler calls this: importing a codec in the middle of another import can fail.
        pages = int(Path("/proc/self/statm").read_bytes().split()[1])
        return pages * resource.getpagesize()
    except OSError:
        import psutil  # only without /proc: importing it would slow every start

        return int(psutil.Process().memory_info().rss)


def most_memory(sharing: int = 1) -> int | None:
    """Return the default memory limit for each of `sharing` processes: most of what the computer and the container have
    free.

    A search that is too large then ends inconclusive instead of being killed.
    """
    try:
        lines = Path("/proc/meminfo").read_text(encoding="ascii").splitlines()
        available = next(int(line.split()[1]) * 1024 for line in lines if line.startswith("MemAvailable:"))
    except (OSError, StopIteration, ValueError, IndexError):
        import psutil

        available = int(psutil.virtual_memory().available)
    groups = limited_groups()
    resident = resident_memory()
    # Files that this process has mapped are both resident and free. Those of other processes are only free.
    available = min([available, *(max(0, group.free - min(group.mapped, resident)) for group in groups)])
    memory_limit = resident + round(available * SHARE_OF_MEMORY / sharing)
    return min([memory_limit, *(round(group.limit * SHARE_OF_MEMORY) for group in groups)])


def _is_unsafe_to_raise(frame: FrameType | None) -> bool:
    """Whether it is unsafe to raise now: a half-imported module stays broken as long as the process lives, z3's terms
    must not be left half-way either, and during cleanup Python would print the exception and continue."""
    z3 = getattr(sys.modules.get("z3"), "__file__", None)
    unsafe_prefixes: tuple[str, ...] = _UNINTERRUPTIBLE_FILES
    if z3 is not None:
        unsafe_prefixes += (f"{Path(z3).parent}{os.sep}",)
    while frame is not None:
        if frame.f_code.co_name == "__del__" or frame.f_code.co_filename.startswith(unsafe_prefixes):
            return True
        frame = frame.f_back
    return False
