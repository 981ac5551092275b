"""Running the command line in tests: in this process, or in one of its own where that matters."""

from __future__ import annotations

import contextlib
import io
import json
import os
import re
import signal
import subprocess
import sys
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from source_tree import ROOT

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE
from tidegauge.checker.base.limits import resident_memory
from tidegauge.checker.cli.application import run

SMALL = ("--replicas", "2", "--log-size", "1", "--records", "1", "--epochs", "2")
LARGE = ("--replicas", "3", "--log-size", "3", "--records", "3", "--epochs", "4")
BOUNDS = "2 replicas, log size 1, 1 record, 2 epochs"
VIOLATES = ("check", "published/truncate-to-high-watermark", *SMALL)
HOLDS = ("check", "published/kip-320", *SMALL)


@dataclass(frozen=True)
class CommandExit:
    """How a command ended, and what it wrote."""

    code: int
    out: str
    err: str

    @property
    def messages(self) -> list[str]:
        """The lines of the error stream, without the source lines that errors quote."""
        return [line for line in self.err.splitlines() if not re.match(r"  \d+ \| ", line)]

    @property
    def unwrapped(self) -> str:
        """Standard output as one line, for sentences that a narrow screen breaks."""
        return " ".join(self.out.split())


def shared_cache(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the cache of all tests and workers of a run. CI names a folder, so that its targets share it too."""
    worker_folder = tmp_path_factory.getbasetemp()
    run_folder = worker_folder.parent if worker_folder.name.startswith("popen-") else worker_folder
    return ROOT / os.environ.get("TIDEGAUGE_TEST_CACHE", run_folder / "shared-cache")


def elsewhere(folder: Path, cache: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """In a folder of its own, 80 columns wide, without colours, with a cache that only tests use."""
    monkeypatch.chdir(folder)
    monkeypatch.setattr("tidegauge.checker.report.console.HEARTBEAT_SECONDS", 3_600)  # however slow the machine is
    for name, value in {"COLUMNS": "80", "NO_COLOR": "1", DIRECTORY_VARIABLE: str(cache)}.items():
        monkeypatch.setenv(name, value)


def own_cache(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """After `elsewhere`: a cache that has only the search loops, so that no earlier test spares any work."""
    (folder / "cache").mkdir()
    (folder / "cache/loop").symlink_to(Path(os.environ[DIRECTORY_VARIABLE], "loop"))
    monkeypatch.setenv(DIRECTORY_VARIABLE, str(folder / "cache"))


def allow_memory(gibibytes: int) -> str:
    """Return the option for so much more memory. The limit is on the whole process, which earlier tests have grown."""
    return f"--memory-limit={resident_memory() // 2**20 + 1024 * gibibytes}MiB"


def tidegauge(*arguments: str) -> CommandExit:
    out, err = io.StringIO(), io.StringIO()
    with contextlib.redirect_stdout(out), contextlib.redirect_stderr(err):
        code = run(arguments)
    return CommandExit(code, out.getvalue(), err.getvalue())


def check_properties(*arguments: str) -> dict[str, str]:
    """Return each property's verdict, for bounds that are too small for a pass."""
    result = json.loads(tidegauge("check", *arguments, "--workers=1", "--json=-").out)
    return {name: entry["verdict"] for name, entry in result["invariants"].items()}


def started(*arguments: str, **settings: Any) -> subprocess.Popen[str]:
    """The same in a process of its own."""
    command = [sys.executable, "-m", "tidegauge.checker.cli", *arguments]
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True, "env": _environment()}
    settings = {"preexec_fn": _heed_the_keyboard, **pipes, **settings}
    return subprocess.Popen(command, **settings)


def driven(change: str, *arguments: str) -> CommandExit:
    """A process of its own in which something about the console has been changed first."""
    code = (
        f"import os, signal, sys\nfrom tidegauge.checker.report import console\n{change}\n"
        f"sys.argv = {['tidegauge', *arguments]!r}\nfrom tidegauge.checker.cli import main\nmain()"
    )
    command = [sys.executable, "-c", code]
    ended = subprocess.run(
        command, env=_environment(), capture_output=True, text=True, timeout=300, preexec_fn=_heed_the_keyboard
    )
    return CommandExit(ended.returncode, ended.stdout, ended.stderr)


def without_progress(errors: str) -> str:
    """What a process of its own wrote on the error stream but for the lines that say how far it is."""
    phases = (
        "starting|working|staging|connecting|proving symmetry|proving reductions"
        "|compiling|searching|walking|replaying|auditing"
    )
    return re.sub(rf"(?m)^tidegauge: (\S+: )?({phases})\b.*\n(tidegauge:   .*\n)*", "", errors)


def _heed_the_keyboard() -> None:
    """Tests that run in the background of a shell start with Ctrl-C ignored, and hand that on."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)


def _environment() -> dict[str, str]:
    return {**os.environ, "PYTHONPATH": str(ROOT)}


@cache
def schema(name: str) -> Any:
    """A JSON Schema of docs/, to `validate` documents."""
    from jsonschema.validators import validator_for

    found = json.loads((ROOT / "docs" / f"{name}.schema.json").read_text(encoding="utf-8"))
    kind = validator_for(found)
    kind.check_schema(found)
    return kind(found)
