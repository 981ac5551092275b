"""What one tidegauge command costs in a fresh process."""

from __future__ import annotations

import os
import sys
from collections.abc import Sequence

from tidegauge.checker.cache import DIRECTORY_VARIABLE


def command_cost(words: Sequence[str], cache: str) -> tuple[float, float]:
    """CPU seconds, child processes included, and peak MiB. Ends the benchmark unless the command exits 0."""
    environment = {**os.environ, DIRECTORY_VARIABLE: cache}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    child = os.posix_spawn(sys.executable, [sys.executable, "-m", "tidegauge.checker.cli", *words], environment)
    _, status, usage = os.wait4(child, 0)
    if status:
        sys.exit(f"exit code {os.waitstatus_to_exitcode(status)}: tidegauge {' '.join(words)}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10)
