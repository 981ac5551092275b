"""Directories that are damaged, or written while they are read, end in a verdict and a sentence, whatever is broken."""

from __future__ import annotations

import contextlib
import random
import shutil
import threading
from collections.abc import Callable, Iterator
from pathlib import Path

import kafka_files
import pytest
from source_tree import ROOT
from whole_documents import disk_document

from tidegauge.checker.base.text import text_of
from tidegauge.checker.study.operations.disk.as_spec import disk_spec
from tidegauge.checker.study.operations.disk.diagnosis import Question, diagnose
from tidegauge.checker.study.operations.disk.report import disk_lines
from tidegauge.model.errors import TidegaugeError, UsageError

STOPPED = ROOT / "tests/data/disk"
NAMES = ("last-known-leader", "diverged")


@pytest.fixture(params=NAMES)
def stopped(request: pytest.FixtureRequest, tmp_path: Path) -> Path:
    """A copy of a set of directories, to damage."""
    shutil.copytree(STOPPED / request.param, tmp_path / "stopped")
    return tmp_path / "stopped"


def files(stopped: Path) -> list[Path]:
    """Those with something in them. Of the metadata log only the longest copy, which the others are beginnings of."""
    longest = (stopped / "n100/__cluster_metadata-0" / f"{0:020}.log").read_bytes()
    found = [path for path in sorted(stopped.rglob("*")) if path.is_file() and path.stat().st_size]
    copies = [path for path in found if path.parent.name == "__cluster_metadata-0" and path.suffix == ".log"]
    assert all(longest.startswith(path.read_bytes()) for path in copies)
    return [path for path in found if path not in copies or path.parts[-3] == "n100"]


def ended(stopped: Path) -> tuple[int, str]:
    """The exit code, and what is said: what the command does, but for the console, as this is asked very often.
    Checksums would keep most damage from the decoders, so they are not compared."""
    try:
        findings = diagnose([stopped], Question())
    except TidegaugeError as error:
        return error.exit_code, str(error)
    assert disk_document(findings, verified=False)
    for diagnosis in findings.partitions:
        with contextlib.suppress(UsageError):
            assert disk_spec(diagnosis)
    return findings.exit_code, text_of(disk_lines(findings, None, False, 80))


def ends_well(stopped: Path) -> int:
    """The exit code, with a sentence."""
    code, said = ended(stopped)
    assert said.rstrip().endswith((".", "?"))
    return code


def damaged(file: Path, changes: Iterator[bytes], check: Callable[[], object]) -> None:
    """Try each content in place of the file's own, then put that back."""
    whole = file.read_bytes()
    for content in changes:
        file.write_bytes(content)
        try:
            check()
        except AssertionError as error:
            raise AssertionError(f"{file} as {content!r}") from error
    file.write_bytes(whole)


def truncated(stopped: Path, step: int) -> None:
    for file in files(stopped):
        whole = file.read_bytes()
        damaged(file, (whole[:length] for length in range(0, len(whole), step)), lambda: ends_well(stopped))


def flipped(stopped: Path, count: int) -> set[int]:
    """Change a random byte of a random file, so often; small files are as likely as large ones."""
    random_, codes = random.Random(13), set[int]()
    there = files(stopped)
    for _ in range(count):
        file = random_.choice(there)
        content = bytearray(file.read_bytes())
        content[random_.randrange(len(content))] = random_.randrange(256)
        damaged(file, iter([bytes(content)]), lambda: codes.add(ends_well(stopped)))
    return codes


@pytest.mark.slow
def test_truncated_files_end_in_a_sentence(stopped: Path) -> None:
    truncated(stopped, step=97)


@pytest.mark.outside_ci
def test_every_truncation_of_every_file_ends_in_a_sentence(stopped: Path) -> None:
    truncated(stopped, step=1)


@pytest.mark.slow
def test_changed_bytes_end_in_a_sentence(stopped: Path) -> None:
    assert {1, 2} <= flipped(stopped, 150)


@pytest.mark.outside_ci
def test_ten_thousand_changed_bytes_end_in_a_sentence(stopped: Path) -> None:
    """5,000 in each set."""
    assert {1, 2} <= flipped(stopped, 5_000)


def test_directories_that_are_written_while_they_are_read(tmp_path: Path) -> None:
    """A broker appends, cuts, rolls and deletes segments, and replaces its checkpoints, as fast as it can."""
    broker = kafka_files.write_broker(tmp_path / "live/n1", 1, {"t-0": b""}, {"t-0": 0}, {"t-0": [(0, 0)]})
    log = kafka_files.log((0, 0, "a"))
    kafka_files.write_broker(tmp_path / "live/n2", 2, {"t-0": log}, {"t-0": 1}, {"t-0": [(0, 0)]})
    ended = threading.Event()

    def write() -> None:
        end = 0
        while not ended.is_set():
            segment = broker / "t-0" / f"{end:020}.log"
            with segment.open("wb", buffering=0) as file:
                for _ in range(50):
                    file.write(kafka_files.batch(end, 0))
                    end += 1
                file.truncate(100)
            (broker / "new").write_text(kafka_files.checkpoint([("t", 0, end)]), encoding="utf-8")
            (broker / "new").replace(broker / "replication-offset-checkpoint")
            segment.unlink()

    writer = threading.Thread(target=write)
    writer.start()
    try:
        codes = {ends_well(tmp_path / "live") for _ in range(60)}
    finally:
        ended.set()
        writer.join()
    assert codes <= {1, 3}
