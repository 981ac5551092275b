"""The command line. `main` is what the console script `tidegauge` calls."""

from __future__ import annotations

import contextlib
import gc
import os
import sys
from typing import Final, NoReturn

from tidegauge.checker.base.garbage import WORTH_COLLECTING

#: `ExitCode.INCONCLUSIVE`, which may not be loaded yet.
INTERRUPTED: Final = 3


def main() -> NoReturn:
    """Run the command in `sys.argv` and end the process with its exit code."""
    gc.set_threshold(WORTH_COLLECTING)
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")  # numpy and scipy would each start threads that only spin
    try:
        from tidegauge.checker.cli.application import run

        code = run(sys.argv[1:])
    except KeyboardInterrupt:  # before the handler was installed
        code = INTERRUPTED
    _exit_immediately(code)


def _exit_immediately(code: int) -> NoReturn:
    """End the process without interpreter shutdown, which would free z3's and LLVM's objects one by one and can take
    longer than the search; the system frees them at once. All output has been written."""
    for stream in filter(None, (sys.stdout, sys.stderr)):
        with contextlib.suppress(OSError, ValueError):  # the reader has gone
            stream.flush()
    os._exit(code)
