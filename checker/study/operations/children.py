"""Child processes and temporary directories that do not outlive tidegauge, even if tidegauge is killed.

The commands `lab` and `conform` use them to run JVMs. A killed process runs no `finally` block, so a separate guard
process cleans up. The guard acts when its standard input, a pipe from tidegauge, closes.
"""

from __future__ import annotations

import contextlib
import os
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from tidegauge.model.errors import OutputError

_PYTHON: Final = (sys.executable, "-I", "-S", "-c")

_CLEANER: Final = """
import os, signal, sys, tempfile
for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
    signal.signal(number, signal.SIG_IGN)
with tempfile.TemporaryDirectory(prefix=sys.argv[1], dir=sys.argv[2] or None) as folder:
    os.write(1, os.fsencode(os.path.abspath(folder)))
    os.close(1)
    os.read(0, 1)
"""

#: The program gets its own process group, because it may be a script that starts the JVM.
_SUPERVISOR: Final = """
import contextlib, os, signal, subprocess, sys, threading
try:
    child = subprocess.Popen(sys.argv[1:], stdin=subprocess.DEVNULL, close_fds=False, start_new_session=True)
except OSError as error:
    sys.exit(f"{sys.argv[1]} cannot be started: {error.strerror}")
def end(*_):
    with contextlib.suppress(OSError):
        os.killpg(child.pid, signal.SIGKILL)
for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
    signal.signal(number, end)
threading.Thread(target=lambda: end(os.read(0, 1)), daemon=True).start()
status = child.wait()
end()
os._exit(status if status >= 0 else 128 - status)
"""


@dataclass(frozen=True, slots=True)
class Workspace:
    """`folder` exists while any process has the file descriptor `lease` open."""

    folder: Path
    lease: int


@contextlib.contextmanager
def temporary_folder(prefix: str, parent: Path | str | None = None) -> Iterator[Workspace]:
    """Create a folder for the duration of the block, and wait at the end until the folder is gone.

    Every process that writes there must inherit the lease, so that removal begins after the last writer has exited.
    """
    command = [*_PYTHON, _CLEANER, prefix, str(parent or "")]
    pipe = subprocess.PIPE
    with subprocess.Popen(
        command, stdin=pipe, stdout=pipe, stderr=subprocess.DEVNULL, start_new_session=True
    ) as cleaner:
        assert cleaner.stdin is not None
        assert cleaner.stdout is not None
        try:
            name = os.fsdecode(cleaner.stdout.read())
            if not name and parent:
                raise OutputError(f"cannot create a temporary directory in {parent}")
            if not name:
                raise OutputError("cannot create a temporary directory", instead="Set TMPDIR to a writable one")
            yield Workspace(Path(name), cleaner.stdin.fileno())
        finally:
            cleaner.stdin.close()
            cleaner.wait()


def run_guarded(
    command: Sequence[str], space: Workspace, environment: Mapping[str, str] | None = None, timeout: float | None = None
) -> tuple[int, str]:
    """Run a program in the workspace, and return its exit status and its output from both streams. It and its children
    are killed when this call ends, for any reason. Raises `subprocess.TimeoutExpired`."""
    read_end, write_end = os.pipe()
    with (
        os.fdopen(read_end, "rb") as supervisor_input,
        os.fdopen(write_end, "wb") as lifeline,
        subprocess.Popen(
            [*_PYTHON, _SUPERVISOR, *command],
            cwd=space.folder,
            env=environment,
            stdin=supervisor_input,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            pass_fds=[space.lease],
            start_new_session=True,
        ) as supervisor,
    ):
        try:
            output = supervisor.communicate(timeout=timeout)[0]
        finally:
            lifeline.close()
    return supervisor.returncode, output.decode(errors="replace")
