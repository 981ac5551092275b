"""What `check --method quick` needs to find each deep violation of the current model, from an empty cache.

    python benchmarks/deep.py [--against CHECKOUT] [--replicas 5] [CASE...]

CHECKOUT is another checkout with its own .venv. Known runs are switched off. A miss counts until the command gives up.
"""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from tidegauge.checker.cache import DIRECTORY_VARIABLE

CURRENT = Path(__file__).parents[1] / "specs" / "current"
#: Faults for which no spec lists a counterexample.
FURTHER = (
    "diverging_fetch=counted",
    "admission=any-life",
    "commit_waits_for=isr",
    "isr_expansion=high-watermark",
    "answer_fencing=none",
)
CASES = {
    **{name: ["current/kafka", "--invariant", name] for name in ("Durability", "Agreement")},
    **{path.stem.removeprefix("without-"): [f"current/{path.stem}"] for path in sorted(CURRENT.glob("without-*"))},
    **{fault: ["current/kafka-fixed", "--invariant", "Durability", "--set", fault] for fault in FURTHER},
}
#: Releases without `_decide` replay no known runs under `--method quick`.
WITHOUT_KNOWN_RUNS = """
import importlib.util
from tidegauge.checker.cli import main
if importlib.util.find_spec("tidegauge.checker._decide"):
    from tidegauge.checker._decide import plans
    if hasattr(plans, "bounded"):
        plans.known_runs.known_runs = lambda check: ()
    else:
        object.__setattr__(plans.CHECK, "quick", [each for each in plans.QUICK if each is not plans.known_runs])
main()
"""


class Cost(NamedTuple):
    """CPU seconds with child processes, peak MiB, and the length of the counterexample, if one was found."""

    seconds: float
    memory: float
    steps: int | None

    def __str__(self) -> str:
        return f"{self.seconds:8.1f} {self.memory:6.0f} {self.steps or 'miss':>6}"


def cost(python: str, words: Sequence[str]) -> Cost:
    with tempfile.TemporaryDirectory() as folder:
        environment = {**os.environ, DIRECTORY_VARIABLE: f"{folder}/cache"}
        environment.pop("PYTHONDONTWRITEBYTECODE", None)
        options = ["--method", "quick", "--workers", "1", "--quiet", "--json", "result.json"]
        command = [python, "-c", WITHOUT_KNOWN_RUNS, "check", *words, *options]
        with subprocess.Popen(command, cwd=folder, env=environment, stdout=subprocess.DEVNULL) as child:
            _, _, usage = os.wait4(child.pid, 0)
        (found,) = json.loads(Path(folder, "result.json").read_bytes())["invariants"].values()
    memory = usage.ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10)
    return Cost(usage.ru_utime + usage.ru_stime, memory, found.get("steps"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", metavar="CASE", help=", ".join(CASES))
    parser.add_argument("--against", type=Path, metavar="CHECKOUT")
    parser.add_argument("--replicas", type=int, help="with a majority as min ISR")
    given = parser.parse_args()
    if unknown := [name for name in given.cases if name not in CASES]:
        parser.error(f"there is no case {unknown[0]}")
    pythons = [sys.executable, *([str(given.against.absolute() / ".venv/bin/python")] if given.against else [])]
    bounds = [f"--replicas={given.replicas}", f"--min-insync={given.replicas // 2 + 1}"] if given.replicas else []
    print(f"{'':30}", *["   CPU s    MiB  steps"] * len(pythons))
    rows = []
    for name in given.cases or CASES:
        rows.append([cost(python, [*CASES[name], *bounds]) for python in pythons])
        print(f"{name:30}", *rows[-1], flush=True)
    print(f"{'total':30}", *(f"{sum(each.seconds for each in side):8.1f}{'':14}" for side in zip(*rows, strict=True)))


if __name__ == "__main__":
    main()
