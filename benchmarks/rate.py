"""The search rate on the Kafka model, and CPU time and peak memory from command to verdict.

    python benchmarks/rate.py [--beside CHECKOUT] [--repeat N] [CASE...]

    kafka      the complete search of kafka-4-merged.toml, with symmetry and reductions
    kip-320    the complete search of published/kip-320 at (3,3,3,4), with symmetry

Every command is a new process with one worker, and starts with an empty cache. The searches are run again with the
cache that this leaves. The rate is stored states per CPU second of the last search, with whatever it compiles on its
way. Another checkout takes turns with this one, on this one's spec files.
"""

from __future__ import annotations

import argparse
import json
import os
import resource
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

ROOT = Path(__file__).resolve().parents[1]
KIP_320 = ("--log-size", "3", "--records", "3", "--epochs", "4", "--no-reductions")
CASES = {
    "kafka": ("check", str(ROOT / "benchmarks/kafka-4-merged.toml"), "--json", "result.json"),
    "kip-320": ("check", str(ROOT / "specs/study/published/kip-320.toml"), *KIP_320, "--json", "result.json"),
}


class Run(NamedTuple):
    """CPU seconds, child processes included; the peak of the largest process; and the last search."""

    seconds: float
    mebibytes: float
    states: int
    rate: float


def command(checkout: Path, folder: Path, words: Sequence[str]) -> Run:
    """Ends the benchmark unless the command gives a verdict."""
    environment = {"PYTHONPATH": str(checkout), "PYTHONDONTWRITEBYTECODE": "", "TIDEGAUGE_CACHE_DIR": f"{folder}/cache"}
    python = sys.executable if checkout == ROOT else str(checkout / ".venv/bin/python")
    line = [python, __file__, "--measure", *words]
    ended = subprocess.run(line, cwd=folder, env=os.environ | environment, capture_output=True, text=True, check=False)
    if ended.returncode:
        sys.exit(f"{checkout}: tidegauge {' '.join(words)} failed\n{ended.stdout}{ended.stderr}")
    seconds, mebibytes, searching = map(float, ended.stdout.splitlines()[-1].split())
    explored = json.loads((folder / "result.json").read_text(encoding="utf-8"))["explored"]
    if not explored["complete"]:
        sys.exit(f"{checkout}: the search of tidegauge {' '.join(words)} is not complete")
    return Run(seconds, mebibytes, explored["distinct"], explored["distinct"] / searching)


def runs_of(case: str, checkout: Path) -> Iterator[tuple[str, Run]]:
    words = [*CASES[case], "--workers", "1"]
    with TemporaryDirectory(prefix="tidegauge-bench-") as name:
        folder = Path(name)
        for cache in ("cold", "warm"):
            yield cache, command(checkout, folder, words)


def show(case: str, cache: str, found: Sequence[Sequence[Run]]) -> None:
    ours, *others = (Run._make(map(median, zip(*runs, strict=True))) for runs in found)
    for name, run in zip(("this", "other"), (ours, *others), strict=False):
        search = f"{run.states:13,.0f} {run.rate:13,.0f}"
        print(f"{case:9} {cache:5} {name:8} {run.seconds:7.1f} {run.mebibytes:7,.0f} {search}".rstrip())
    for other in others:
        search = f"{ours.states / other.states:13.2f} {ours.rate / other.rate:13.2f}"
        ratios = f"{ours.seconds / other.seconds:7.2f} {ours.mebibytes / other.mebibytes:7.2f} {search}"
        print(f"{case:9} {cache:5} {'ratio':8} {ratios}".rstrip())
    sys.stdout.flush()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", metavar="CASE", help="default: all")
    parser.add_argument("--beside", type=Path, metavar="CHECKOUT", help="also measure this checkout of tidegauge")
    parser.add_argument("--repeat", type=int, default=1, metavar="N", help="report the median of N runs")
    arguments = parser.parse_args()
    if unknown := [case for case in arguments.cases if case not in CASES]:
        parser.error(f"unknown case {unknown[0]}; choose from {', '.join(CASES)}")
    checkouts = [ROOT, *([arguments.beside.resolve()] if arguments.beside else [])]
    if arguments.beside and not (checkouts[-1] / ".venv").is_dir():  # its dependencies may differ
        parser.error(f"run make install in {checkouts[-1]} first")
    print(f"{'case':9} cache checkout {'CPU s':>7} {'MiB':>7} {'states':>13} {'states/s':>13}", flush=True)
    for case in arguments.cases or CASES:
        found: dict[str, list[list[Run]]] = {}
        for number, checkout in [*enumerate(checkouts)] * max(1, arguments.repeat):
            for cache, run in runs_of(case, checkout):
                found.setdefault(cache, [[] for _ in checkouts])[number].append(run)
        for cache, runs in found.items():
            show(case, cache, runs)


# In the process of a command


def measure(words: Sequence[str]) -> None:
    """Run a command, then print its CPU seconds, its peak MiB, and the CPU seconds of its last search."""
    import gc

    from tidegauge.checker.base.garbage import WORTH_COLLECTING

    gc.set_threshold(WORTH_COLLECTING)
    from tidegauge.checker.base.observer import Clock
    from tidegauge.checker.cli.application import run

    spent, phase = {"searching": 0.0}, Clock.phase

    @contextmanager
    def timed(clock: Clock, name: str, *given: Any, **named: Any) -> Iterator[None]:
        started = _cpu_seconds()
        with phase(clock, name, *given, **named):
            yield
        spent[name] = _cpu_seconds() - started

    Clock.phase = timed  # type: ignore[method-assign,assignment]  # the one hook that every release has
    code = run(list(words))
    peak = max(usage.ru_maxrss for usage in _usages()) / (2**20 if sys.platform == "darwin" else 2**10)
    print(f"\n{_cpu_seconds()} {peak} {spent['searching']}", flush=True)
    os._exit(0 if code == 1 else int(code))  # a violation is a verdict too


def _usages() -> list[resource.struct_rusage]:
    return [resource.getrusage(who) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)]


def _cpu_seconds() -> float:
    return sum(usage.ru_utime + usage.ru_stime for usage in _usages())


if __name__ == "__main__":
    if sys.argv[1:2] == ["--measure"]:
        measure(sys.argv[2:])
    main()
