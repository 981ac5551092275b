"""Distinct states per CPU second of TLC and of tidegauge, on the Kafka model.

    python benchmarks/beside_tlc.py [--seconds N] [--states N] [--small]

Both search releases/kafka-4.4-fixed breadth-first for its two invariants, on one worker, without symmetry or
reductions. TLC gets the exported module and is stopped after some seconds; tidegauge is stopped at some number of
states. Each time is that of the whole process. It needs a JDK, and the jar that `make test-peers` installs or that
TLA2TOOLS names.

With --small, both search all of published/kip-320 at two small sizes, where starting up is most of the time.
"""

from __future__ import annotations

import argparse
import importlib
import json
import re
import resource
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests/support"))

SPEC = "releases/kafka-4.4-fixed"
SMALL = [f"published/kip-320 --replicas 2 --log-size {n} --records {n} --epochs {n + 1}" for n in (1, 2)]
PLAIN = ("--method", "search", "--no-symmetry", "--no-reductions", "--workers", "1")


def tidegauge(folder: Path, *words: str) -> None:
    line = ["env", f"{DIRECTORY_VARIABLE}={folder}/cache", sys.executable, "-m", "tidegauge.checker.cli", *words]
    ended = subprocess.run(line, cwd=folder, capture_output=True, text=True, check=False)
    if ended.returncode not in (0, 3):  # a search that is stopped is inconclusive
        sys.exit(f"tidegauge {' '.join(words)} failed\n{ended.stdout}{ended.stderr}")


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def of_tlc(folder: Path, spec: Sequence[str], seconds: int | None) -> tuple[int, float]:
    """Without TypeOK: tidegauge checks domains only where a step could leave one. Only a long run gains by Java's full
    JIT compiler."""
    tlc = importlib.import_module("tlc")
    try:
        tlc.jar(), tlc.launcher()
    except pytest.skip.Exception as missing:
        print(f"not compared with TLC: {missing}")
        sys.exit(0)  # the other benchmarks need no Java
    tidegauge(folder, "show", *spec, "--format", "tla", "-o", ".")
    java = ["-Xmx2g", "-Xss16m", "-XX:+UseSerialGC", "-XX:-UsePerfData", f"-Dtlc2.TLC.stopAfter={seconds}"]
    started = cpu_seconds()
    output = tlc.run(next(folder.glob("*.tla")), without=["TypeOK"], java=java if seconds else tlc.QUICK)
    found = re.search(r"(?m)^\d+ states generated, (\d+) distinct", output)
    if found is None or "Error" in output:
        sys.exit(f"TLC failed\n{output[-3000:]}")
    return int(found[1]), cpu_seconds() - started


def of_tidegauge(folder: Path, spec: Sequence[str], states: int) -> tuple[int, float]:
    started = cpu_seconds()
    tidegauge(folder, "check", *spec, *PLAIN, "--max-states", str(states), "--json", "result.json")
    return json.loads((folder / "result.json").read_bytes())["explored"]["distinct"], cpu_seconds() - started


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seconds", type=int, default=180, choices=range(1, 271), metavar="N", help="for TLC")
    parser.add_argument("--states", type=int, default=10_000_000, metavar="N", help="for tidegauge")
    parser.add_argument("--small", action="store_true")
    arguments = parser.parse_args()
    for spec in SMALL if arguments.small else [SPEC]:
        compare(spec.split(), None if arguments.small else arguments.seconds, arguments.states)


def compare(spec: Sequence[str], limit: int | None, most: int) -> None:
    with TemporaryDirectory(prefix="tidegauge-bench-") as name:
        folder = Path(name)
        runs = {"TLC": of_tlc(folder, spec, limit)}
        runs |= {f"tidegauge, {cache} cache": of_tidegauge(folder, spec, most) for cache in ("empty", "warm")}
    rates = {name: states / seconds for name, (states, seconds) in runs.items()}
    print(f"{'':22} {'states':>12} {'CPU s':>7} {'states/s':>12} {'ratio':>6}")
    for name, (states, seconds) in runs.items():
        print(f"{name:22} {states:12,} {seconds:7.1f} {rates[name]:12,.0f} {rates[name] / rates['TLC']:6.1f}")


if __name__ == "__main__":
    main()
