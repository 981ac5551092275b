"""Build the wheel and run commands against it."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
from source_tree import ROOT


def run(command: list[str], folder: Path, **environment: str) -> subprocess.CompletedProcess[str]:
    """The command's end, with its output; fails the test with that output unless the exit code is 0."""
    ended = subprocess.run(
        command, cwd=folder, env={**os.environ, **environment}, capture_output=True, text=True, check=False
    )
    assert ended.returncode == 0, f"{' '.join(command)}: {ended.stdout}{ended.stderr}"
    return ended


@pytest.fixture(scope="module")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The wheel, built from the sdist as `python -m build` does it, but without network or isolation."""
    folder = tmp_path_factory.mktemp("wheel")
    build = [sys.executable, "-m", "hatchling", "build", "-d", str(folder), "-t"]
    run([*build, "sdist"], ROOT)
    (sdist,) = folder.glob("*.tar.gz")
    run(["tar", "-xf", sdist.name], folder)
    run([*build, "wheel"], folder / sdist.name.removesuffix(".tar.gz"))
    (built,) = folder.glob("*.whl")
    return built


def installed(requirement, folder):
    """The interpreter of a new environment with tidegauge in it. It shares our libraries, but not this checkout."""
    run([sys.executable, "-m", "venv", "--without-pip", str(folder)], folder.parent)
    site, python = next(folder.glob("lib/python*/site-packages")), folder / "bin" / "python"
    (site / "libraries.pth").write_text(str(Path(pytest.__file__).parent.parent), encoding="utf-8")
    offline = ["--no-index", "--no-deps", "--no-build-isolation", "--ignore-installed", "--no-compile"]
    run([str(python), "-m", "pip", "install", "--quiet", *offline, str(requirement)], folder)
    return python
