"""CPU time and peak memory of `overview` and `assess`, from an empty cache and again with the cache that this leaves.

    python benchmarks/reuse.py [--checkout CHECKOUT] [overview] [assess]

Each run is a new process with one worker. `assess` is for Kafka 4.3 with three replicas and min ISR 2. "first" is the
CPU time until the command prints its first result.
"""

from __future__ import annotations

import argparse
import os
import resource
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

ROOT = Path(__file__).resolve().parents[1]
CASES = {
    "overview": ("overview",),
    "assess": ("assess", "--kafka", "4.3", "--set", "replication.factor=3", "--set", "min.insync.replicas=2"),
}


def figures(checkout: Path, folder: str, case: str) -> str:
    """Ends the benchmark unless every result is conclusive."""
    environment = {"PYTHONPATH": str(checkout), "PYTHONDONTWRITEBYTECODE": "", "TIDEGAUGE_CACHE_DIR": f"{folder}/cache"}
    line = [sys.executable, str(Path(__file__).resolve()), "--measure", *CASES[case], "--workers", "1"]
    ended = subprocess.run(line, cwd=folder, env=os.environ | environment, capture_output=True, text=True, check=False)
    if ended.returncode:
        sys.exit(f"{checkout}: tidegauge {case} failed\n{ended.stdout}{ended.stderr}")
    return "".join(f"{float(each):9,.1f}" for each in ended.stdout.splitlines()[-1].split())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", metavar="CASE", help="default: both")
    parser.add_argument("--checkout", type=Path, default=ROOT, help="measure this checkout of tidegauge instead")
    arguments = parser.parse_args()
    if unknown := [case for case in arguments.cases if case not in CASES]:
        parser.error(f"unknown case {unknown[0]}; choose from {', '.join(CASES)}")
    if not (arguments.checkout / "tidegauge/checker").is_dir():  # the installed version would be measured instead
        parser.error(f"{arguments.checkout} is not a checkout of tidegauge")
    print(f"{'case':9}cache{'first':>9}{'CPU s':>9}{'MiB':>9}", flush=True)
    for case in arguments.cases or CASES:
        with TemporaryDirectory(prefix="tidegauge-bench-") as folder:
            for cache in ("empty", "warm"):
                print(f"{case:9}{cache:5}{figures(arguments.checkout.resolve(), folder, case)}", flush=True)


def measure(words: Sequence[str]) -> None:
    """Run the command in this process, then print its figures. `assess` prints early results on the error stream."""
    import gc

    from tidegauge.checker.cli import WORTH_COLLECTING

    gc.set_threshold(WORTH_COLLECTING)
    from tidegauge.checker.cli.application import run

    printed: list[float] = []

    def watch(stream: Any) -> None:
        write = stream.write

        def timed(text: str) -> Any:
            if text.strip() and not str(text).startswith("tidegauge:"):  # those lines show progress
                printed.append(_used()[0])
            return write(text)

        stream.write = timed

    watch(sys.stdout)
    watch(sys.stderr)
    code = run(list(words))
    print("\n", *printed[:1], *_used(), flush=True)
    os._exit(int(code))


def _used() -> tuple[float, float]:
    """CPU seconds, child processes included, and the peak MiB of the largest process."""
    usages = [resource.getrusage(who) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)]
    peak = max(usage.ru_maxrss for usage in usages) / (2**20 if sys.platform == "darwin" else 2**10)
    return sum(usage.ru_utime + usage.ru_stime for usage in usages), peak


if __name__ == "__main__":
    if sys.argv[1:2] == ["--measure"]:
        measure(sys.argv[2:])
    main()
