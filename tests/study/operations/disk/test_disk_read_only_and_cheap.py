"""`tidegauge disk` as a guest: it opens nothing for writing, takes no lock, and is quick and small with large logs."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import kafka_files
import pytest
from source_tree import ROOT

from tidegauge.checker.study.operations.disk.batches import HEADER, Batch

COMMAND = [sys.executable, "-m", "tidegauge.checker.cli", "disk"]
ENVIRONMENT = {**os.environ, "PYTHONPATH": str(ROOT), "PYTHONDONTWRITEBYTECODE": "1"}
#: Calls that change a file system or hold others up, but for opening.
CHANGES = "flock,mkdir,mkdirat,unlink,unlinkat,rename,renameat,renameat2,truncate,ftruncate,chmod,fchmodat,utimensat"


@pytest.mark.slow
def test_nothing_in_a_directory_is_written_locked_or_created(tmp_path: Path) -> None:
    if not shutil.which("strace"):
        pytest.skip("strace is not installed")
    stopped, trace = tmp_path / "stopped", tmp_path / "trace"
    shutil.copytree(ROOT / "tests/data/disk/last-known-leader", stopped)
    traced = ["strace", "-f", "-y", "-o", str(trace), "-e", f"trace=open,openat,creat,fcntl,{CHANGES}"]
    ended = subprocess.run([*traced, *COMMAND, str(stopped)], env=ENVIRONMENT, capture_output=True, text=True)
    if "ptrace" in ended.stderr:
        pytest.skip("privileges: ptrace is not permitted")
    assert ended.returncode == 1, ended.stderr
    calls = [line for line in trace.read_text(encoding="utf-8").splitlines() if str(stopped) in line]
    assert sum("t-0" in call for call in calls) > 5, "what was traced?"
    assert not [call for call in calls if re.search(r"O_(WRONLY|RDWR|CREAT|TRUNC|APPEND)|F_(OFD_)?SETLK", call)]
    assert not [call for call in calls if re.search(rf"\b({CHANGES.replace(',', '|')})\(", call)]


def large(folder: Path, node: int, size: int, batch: int) -> None:
    """A broker with `size` bytes in batches of `batch` bytes, in segments of at most 64 MiB. Only headers are written;
    the rest are holes."""
    kafka_files.write_broker(folder, node, {"t-0": b""}, {"t-0": size // batch}, {"t-0": [(0, 0)]})
    per_segment = 2**26 // batch
    for first in range(0, size // batch, per_segment):
        with (folder / "t-0" / f"{first:020}.log").open("wb") as file:
            for position in range(min(per_segment, size // batch - first)):
                file.seek(position * batch)
                file.write(HEADER.pack(*Batch(first + position, batch - 12, 0, 2, 7, 0, 0, 0, 0, -1, -1, -1, 1)))
            file.truncate((position + 1) * batch)


MEASURED = """
import re, sys, time
from tidegauge.checker.cli.application import run
code = run(["disk", sys.argv[1]])
print(code, time.process_time(), re.search(r"VmHWM:\\s*(\\d+) kB", open("/proc/self/status").read())[1])
"""


def judged(folder: Path) -> tuple[float, int]:
    """Judge the directories in a process of its own; gives its seconds, which do not depend on what else the machine
    does, and the most bytes that were resident."""
    command = [sys.executable, "-c", MEASURED, str(folder)]
    ended = subprocess.run(command, env=ENVIRONMENT, capture_output=True, text=True, check=True)
    assert "t-0: inconclusive" in ended.stdout
    code, seconds, kibibytes = ended.stdout.splitlines()[-1].split()
    assert code == "3"  # there is no metadata log
    return float(seconds), int(kibibytes) * 1024


@pytest.mark.slow
def test_a_large_log_is_read_through_a_small_window(tmp_path: Path) -> None:
    for node in (1, 2):
        large(tmp_path / f"stopped/n{node}", node, size=2**26, batch=2**14)
    _, resident = judged(tmp_path / "stopped")
    assert resident < 120 * 2**20


@pytest.mark.slow
@pytest.mark.parametrize("batch", [2**10, 2**14])
def test_a_gibibyte_takes_less_than_20_seconds_and_200_mb(tmp_path: Path, batch: int) -> None:
    for node in (1, 2):
        large(tmp_path / f"stopped/n{node}", node, size=2**29, batch=batch)
    seconds, resident = judged(tmp_path / "stopped")
    assert (seconds < 20, resident < 200_000_000) == (True, True), (seconds, resident)
