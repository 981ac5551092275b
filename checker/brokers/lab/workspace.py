"""A temporary directory that is removed even if tidegauge is killed.

A separate process creates it, and removes it when its standard input closes. Every process that writes to the directory
inherits that pipe, so removal begins only after the last of them has exited.
"""

from __future__ import annotations

import contextlib
import os
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from tidegauge.model.errors import OutputError

_CLEANER: Final = """
import os, signal, tempfile
for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
    signal.signal(number, signal.SIG_IGN)
with tempfile.TemporaryDirectory(prefix="tidegauge-lab-") as folder:
    os.write(1, os.fsencode(os.path.abspath(folder)))
    os.close(1)
    os.read(0, 1)
"""


@dataclass(frozen=True, slots=True)
class Workspace:
    """`folder` exists while any process has the file descriptor `lease` open."""

    folder: Path
    lease: int


@contextlib.contextmanager
def workspace() -> Iterator[Workspace]:
    """Leaving the block waits until the directory is gone."""
    command, pipe = [sys.executable, "-I", "-S", "-c", _CLEANER], subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=subprocess.DEVNULL, start_new_session=True) as child:
        assert child.stdin is not None
        assert child.stdout is not None
        try:
            name = os.fsdecode(child.stdout.read())
            if not name:
                raise OutputError("cannot create a temporary directory", instead="Set TMPDIR to a writable one")
            yield Workspace(Path(name), child.stdin.fileno())
        finally:
            child.stdin.close()
            child.wait()
