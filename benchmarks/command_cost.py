"""What one tidegauge command costs in a fresh process."""

from __future__ import annotations

import argparse
import os
import sys
from collections.abc import Sequence
from pathlib import Path

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE


def command_cost(words: Sequence[str], cache: str, code: int = 0, python: str = sys.executable) -> tuple[float, float]:
    """CPU seconds, child processes included, and peak MiB. Ends the benchmark on another exit code."""
    environment = {**os.environ, DIRECTORY_VARIABLE: cache}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    silent = [(os.POSIX_SPAWN_OPEN, 1, os.devnull, os.O_WRONLY, 0)]
    child = os.posix_spawn(python, [python, "-m", "tidegauge.checker.cli", *words], environment, file_actions=silent)
    _, status, usage = os.wait4(child, 0)
    if os.waitstatus_to_exitcode(status) != code:
        sys.exit(f"exit code {os.waitstatus_to_exitcode(status)}: tidegauge {' '.join(words)}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10)


def pythons_from(parser: argparse.ArgumentParser) -> tuple[argparse.Namespace, list[str]]:
    """Adds `--beside CHECKOUT`. Gives the arguments, and this Python followed by that of the checkout."""
    parser.add_argument("--beside", type=Path, metavar="CHECKOUT", help="another checkout, with its .venv")
    given = parser.parse_args()
    return given, [sys.executable, *([str(given.beside.resolve() / ".venv/bin/python")] if given.beside else [])]
