"""CPU time and peak memory from command to verdict, with and without reductions.

    python benchmarks/reductions.py [--repeat N]

Checks kraft/kafka-4 with 3 replicas, log size 2, 2 records, 3 epochs and 1 crash on one worker: first with an empty
cache, then with the cache that this leaves. The unreduced search needs about 4 GiB.
"""

from __future__ import annotations

import argparse
import json
import sys
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from command_cost import command_cost

CHECK = ("check", "kraft/kafka-4", "--log-size", "2", "--records", "2", "--workers", "1", "--memory-limit", "8GiB")
MODES = {"unreduced": ("--no-reductions",), "reduced": ()}
CACHES = ("cold", "warm")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--repeat", type=int, default=1, metavar="N", help="report the median of N runs")
    runs: dict[tuple[str, str], list[tuple[float, float]]] = {}
    results = {}
    for mode in [*MODES] * max(1, parser.parse_args().repeat):
        with TemporaryDirectory() as folder:
            file = Path(folder, "result.json")
            words = [*CHECK, *MODES[mode], "--quiet", "--output", folder, "--json", str(file)]
            for cache in CACHES:
                runs.setdefault((mode, cache), []).append(command_cost(words, f"{folder}/cache"))
            results[mode] = json.loads(file.read_text(encoding="utf-8"))
    if any(results["reduced"][key] != results["unreduced"][key] for key in ("invariants", "witnesses")):
        sys.exit("the verdicts differ")
    costs = {key: [median(column) for column in zip(*found, strict=True)] for key, found in runs.items()}
    for (mode, cache), (seconds, memory) in costs.items():
        plain_seconds, plain_memory = costs["unreduced", cache]
        states = results[mode]["explored"]["distinct"]
        ratios = f"{plain_seconds / seconds:4.1f}x speed {memory / plain_memory:5.0%} memory"
        print(f"{mode:9} {cache} {states:10,} states {seconds:5.1f} s {memory:5,.0f} MiB  {ratios}")


if __name__ == "__main__":
    main()
