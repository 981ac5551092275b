"""What one tidegauge command costs in a fresh process."""

from __future__ import annotations

import os
import sys
from collections.abc import Sequence

from tidegauge.checker._base.cache import DIRECTORY_VARIABLE


def command_cost(words: Sequence[str], cache: str, code: int = 0) -> tuple[float, float]:
    """CPU seconds, child processes included, and peak MiB. Ends the benchmark on another exit code."""
    environment = {**os.environ, DIRECTORY_VARIABLE: cache}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    child = os.posix_spawn(sys.executable, [sys.executable, "-m", "tidegauge.checker.cli", *words], environment)
    _, status, usage = os.wait4(child, 0)
    if os.waitstatus_to_exitcode(status) != code:
        sys.exit(f"exit code {os.waitstatus_to_exitcode(status)}: tidegauge {' '.join(words)}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10)
