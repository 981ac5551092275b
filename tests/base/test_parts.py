"""Parts run ahead on spare cores. Whatever happens to a worker, the caller gets the right result or none."""

import os
import signal
from pathlib import Path

import psutil
import pytest
from process_work import announce_and_wait, eventually, squared, warn_of_line

from tidegauge.checker.base.parts import Parts

pytestmark = pytest.mark.usefixtures("elsewhere")

BEGUN, RELEASE = Path("begun"), Path("release")


def occupy_worker(parts):
    """Return the id of a worker that is busy with the part "long" until `RELEASE` exists."""
    parts.start("long", announce_and_wait, BEGUN.resolve(), RELEASE.resolve())
    assert eventually(BEGUN.exists)
    return int(BEGUN.read_text())


def release_worker():
    RELEASE.touch()
    return os.getpid()


def test_a_worker_gives_the_result():
    with Parts(1) as parts:
        worker = occupy_worker(parts)
        RELEASE.touch()
        assert parts.take("long") == worker != os.getpid()


def test_a_part_that_nobody_has_begun_is_left_to_the_caller():
    with Parts(1) as parts:
        occupy_worker(parts)
        parts.start("short", squared, 3)
        assert parts.take("short") is None
        assert parts.take("unknown") is None


def test_a_waiting_caller_does_other_parts():
    with Parts(1) as parts:
        worker = occupy_worker(parts)
        parts.start("failing", squared, "text")
        parts.start("releasing", release_worker, is_urgent=True)
        assert parts.take("long") == worker
        assert parts.take("releasing") == os.getpid()
        assert parts.take("failing") is None


def test_a_killed_worker_gives_no_result():
    with Parts(1) as parts:
        os.kill(occupy_worker(parts), signal.SIGKILL)
        assert parts.take("long") is None


def test_no_worker_outlives_an_interruption():
    parts = Parts(1)
    worker = occupy_worker(parts)
    with pytest.raises(KeyboardInterrupt), parts:
        raise KeyboardInterrupt
    assert not psutil.pid_exists(worker)


def test_a_warning_is_shown_only_when_the_result_is_used(caplog):
    with Parts(1) as parts:
        parts.start("warning", warn_of_line, 4321)
        occupy_worker(parts)
        assert not caplog.records
        assert parts.take("warning") != os.getpid()
        assert "design.py:4321" in caplog.text
