"""Work for processes of the gate's kind, and waiting for what they do. It stands in a module of its own, as they have
to import it."""

from __future__ import annotations

import os
import sys
import time
from collections.abc import Callable
from pathlib import Path

from tidegauge.checker.base.observer import Clock, Stoppable
from tidegauge.checker.base.stopping import Stopping
from tidegauge.model.errors import SourceLocation
from tidegauge.model.internal.seen import Caution, warn


def eventually(condition: Callable[[], bool], seconds: float = 60) -> bool:
    """Whether something has come true before so many seconds are over."""
    deadline = time.monotonic() + seconds
    while not condition() and time.monotonic() < deadline:
        time.sleep(0.02)
    return condition()


def squared(number: int) -> int:
    return number * number


def whose(delay: float) -> int:
    """Who does this, after so many seconds."""
    time.sleep(delay)
    return os.getpid()


def dying(number: int, death: str) -> int:
    """Dies in the requested way, if there is one."""
    if death.startswith("exit"):
        os._exit(int(death.removeprefix("exit ")))
    if death == "interrupt":
        raise KeyboardInterrupt
    if death.startswith("signal"):
        os.kill(os.getpid(), int(death.removeprefix("signal ")))
        time.sleep(60)
    return number


def waiting(sign: str, heeds: bool) -> str:
    """Says where it is, and goes on until it is asked to end, or longer."""
    Path(sign).write_text(str(os.getpid()), encoding="utf-8")
    while not (heeds and Stopping.asked()):
        time.sleep(0.02)
    return "asked to end"


def asking(seconds: float) -> str:
    """Asks all the time whether it is to end, while a signal asks the same."""
    clock, until = Clock(Stoppable()), time.monotonic() + seconds
    with clock.phase("asking"):
        while time.monotonic() < until:
            Stopping.asked()
    return "done"


def parent_of_one_that_waits(sign: str) -> None:
    """Starts one that waits, and waits for it."""
    from tidegauge.checker.base.processes import side_by_side

    side_by_side(waiting, [(sign, True)], lambda: False, lambda _number, _ended: None)


def announce_and_wait(file: Path, release: Path) -> int:
    """Write this process's id to a file, and return it once another file exists."""
    file.with_suffix(".new").write_text(str(os.getpid()))
    file.with_suffix(".new").replace(file)
    eventually(release.exists)
    return os.getpid()


def warn_of_line(line: int) -> int:
    warn([Caution(SourceLocation("design.py", line), "This is odd.")])
    return os.getpid()


if __name__ == "__main__":
    parent_of_one_that_waits(sys.argv[1])
