"""Generates a suite with a short search, and runs its driver in `out/` with the language's own tools."""

import os
import subprocess
import sys

import pytest
from command_line import tidegauge

from tidegauge.checker.commands.testgen import search

COMMANDS = {
    "java": ["mvn", "--batch-mode", "--quiet", "test"],
    "go": ["go", "test"],
    "python": [sys.executable, "-B", "-m", "pytest", "-q", "--tb=short", "--disable-plugin-autoload"],
}


def generate(project, folder, *flags, code=0):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(search, "ROUNDS", 1)
        result = tidegauge("testgen", str(project), "-o", str(folder), "--steps", "300", *flags)
    assert result.code == code, result.err
    return result


def run_driver(language, *, passes, **variables):
    # A short build needs no optimising compiler in the JVM.
    environment = {"JDK_JAVA_OPTIONS": "-XX:TieredStopAtLevel=1", **os.environ, **variables}
    result = subprocess.run(
        COMMANDS[language], cwd=f"out/{language}", env=environment, capture_output=True, text=True, timeout=600
    )
    output = result.stdout + result.stderr
    assert (result.returncode == 0) == passes, output
    return output
