"""Distinct states per CPU second of TLC and of tidegauge, on the Kafka model.

    python benchmarks/beside_tlc.py [--seconds N] [--states N] [--small | --machine]

Both search releases/kafka-4.4-fixed breadth-first for its two invariants, on one worker, without symmetry or
reductions. TLC gets the exported module and is stopped after some seconds; tidegauge is stopped at some number of
states. Each time is that of the whole process. It needs a JDK, and the jar that `make test-peers` installs or that
TLA2TOOLS names.

With --small, both search all of published/kip-320 at two small sizes, where starting up is most of the time.

With --machine, both search the small machine, and TLC also gets peers/SmallMachine.tla, which was written for its
speed. They first search all states at lower bounds, where their counts must be equal, and then some at the default
bounds.
"""

from __future__ import annotations

import argparse
import importlib
import json
import re
import resource
import subprocess
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from types import ModuleType

import pytest

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests/support"))

SPEC = "releases/kafka-4.4-fixed"
SMALL = [f"published/kip-320 --replicas 2 --log-size {n} --records {n} --epochs {n + 1}" for n in (1, 2)]
PLAIN = ("--method", "search", "--no-symmetry", "--no-reductions", "--workers", "1")
INVARIANTS = ("--invariant", "Durability", "--invariant", "Agreement")
LOWER_BOUNDS = {"replicas": 2, "log_size": 2, "records": 2, "epochs": 3}
LONGEST_RUN = 270  # seconds; tests/support/tlc.py kills TLC soon after


def tidegauge(folder: Path, *words: str) -> None:
    line = ["env", f"{DIRECTORY_VARIABLE}={folder}/cache", sys.executable, "-m", "tidegauge.checker.cli", *words]
    ended = subprocess.run(line, cwd=folder, capture_output=True, text=True, check=False)
    if ended.returncode not in (0, 3):  # a search that is stopped is inconclusive
        sys.exit(f"tidegauge {' '.join(words)} failed\n{ended.stdout}{ended.stderr}")


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def load_tlc() -> ModuleType:
    tlc = importlib.import_module("tlc")
    try:
        tlc.jar(), tlc.launcher()
    except pytest.skip.Exception as missing:
        print(f"not compared with TLC: {missing}")
        sys.exit(0)  # the other benchmarks need no Java
    return tlc


def export(folder: Path, spec: Sequence[str]) -> Path:
    tidegauge(folder, "show", *spec, "--format", "tla", "-o", "exported")
    return next(folder.glob("exported/*.tla"))


def of_tlc(module: Path, seconds: int | None) -> tuple[int, float]:
    """Without TypeOK: tidegauge checks domains only where a step could leave one. Only a long run gains by Java's full
    JIT compiler."""
    tlc = load_tlc()
    java = ["-Xmx2g", "-Xss16m", "-XX:+UseSerialGC", "-XX:-UsePerfData", f"-Dtlc2.TLC.stopAfter={seconds}"]
    started = cpu_seconds()
    output = tlc.run(module, without=["TypeOK"], java=java if seconds else tlc.QUICK)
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
    parser.add_argument(
        "--seconds", type=int, default=180, choices=range(1, LONGEST_RUN + 1), metavar="N", help="for TLC"
    )
    parser.add_argument("--states", type=int, default=10_000_000, metavar="N", help="for tidegauge")
    models = parser.add_mutually_exclusive_group()
    models.add_argument("--small", action="store_true")
    models.add_argument("--machine", action="store_true")
    arguments = parser.parse_args()
    load_tlc()  # exit before any export if TLC is missing
    if arguments.machine:
        print("All states at lower bounds")
        counts = compare_machine(LOWER_BOUNDS, LONGEST_RUN, 10_000_000)
        print("The first states at the default bounds")
        compare_machine({}, arguments.seconds, arguments.states)
        if len(counts) > 1:
            sys.exit(f"the counts at lower bounds differ: the models do, or TLC needed over {LONGEST_RUN} seconds")
    else:
        for spec in SMALL if arguments.small else [SPEC]:
            compare(spec.split(), None if arguments.small else arguments.seconds, arguments.states)


def compare(spec: Sequence[str], limit: int | None, most: int) -> None:
    with TemporaryDirectory(prefix="tidegauge-bench-") as name:
        folder = Path(name)
        runs = {"TLC": of_tlc(export(folder, spec), limit)}
        runs |= {f"tidegauge, {cache} cache": of_tidegauge(folder, spec, most) for cache in ("empty", "warm")}
    print_runs(runs)


def compare_machine(bounds: Mapping[str, int], limit: int, most: int) -> set[int]:
    """Print the rates on the small machine, and return the different counts of states."""
    spec = ["small", *INVARIANTS, *(f"--{name.replace('_', '-')}={value}" for name, value in bounds.items())]
    with TemporaryDirectory(prefix="tidegauge-bench-") as name:
        folder = Path(name)
        tidegauge(folder, "new", "small")
        # tidegauge comes first, since an export would put the machine in its cache.
        ours = {f"tidegauge, {cache} cache": of_tidegauge(folder, spec, most) for cache in ("empty", "warm")}
        modules = {"tuned": load_tlc().copy_small_machine(folder, bounds), "exported": export(folder, spec)}
        runs = {f"TLC, {kind} module": of_tlc(module, limit) for kind, module in modules.items()} | ours
    print_runs(runs)
    return {states for states, _ in runs.values()}


def print_runs(runs: Mapping[str, tuple[int, float]]) -> None:
    """Each ratio is to the rate of the first run."""
    rates = {name: states / seconds for name, (states, seconds) in runs.items()}
    first_rate = next(iter(rates.values()))
    print(f"{'':22} {'states':>12} {'CPU s':>7} {'states/s':>12} {'ratio':>6}")
    for name, (states, seconds) in runs.items():
        print(f"{name:22} {states:12,} {seconds:7.1f} {rates[name]:12,.0f} {rates[name] / first_rate:6.1f}", flush=True)


if __name__ == "__main__":
    main()
