"""CPU time and peak memory of `tidegauge assess`, from an empty cache.

    python benchmarks/assess.py [--checkout CHECKOUT] [--kafka VERSION] [--quick] [REPLICAS:MIN_ISR...]

Each case is a new process with one worker. It is measured twice: when the scenarios are decided, and at the end,
after known bugs and fixes. The verdicts are in the order of the scenarios: h holds, V violated, ? inconclusive.
"""

from __future__ import annotations

import argparse
import json
import os
import resource
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

ROOT = Path(__file__).resolve().parents[1]
LETTERS = {"holds": "h", "violated": "V", "inconclusive": "?"}


def row(checkout: Path, kafka: str, case: str, quick: bool) -> str:
    replicas, _, min_isr = case.partition(":")
    words = ["assess", "--kafka", kafka, "--workers", "1", "--json", "result.json", *["--quick"] * quick]
    words += ["--set", f"replication.factor={replicas}", "--set", f"min.insync.replicas={min_isr}"]
    with TemporaryDirectory(prefix="tidegauge-bench-") as folder:
        environment = os.environ | {"PYTHONPATH": str(checkout), "TIDEGAUGE_CACHE_DIR": f"{folder}/cache"}
        environment["PYTHONDONTWRITEBYTECODE"] = ""
        line = [sys.executable, str(Path(__file__).resolve()), "--measure", *words]
        ended = subprocess.run(line, cwd=folder, env=environment, capture_output=True, text=True, check=False)
        if ended.returncode not in (0, 1, 3):
            sys.exit(f"{checkout}: tidegauge {' '.join(words)} failed\n{ended.stdout}{ended.stderr}")
        (group,) = json.loads(Path(folder, "result.json").read_text(encoding="utf-8"))["groups"]
    verdicts = "".join(LETTERS[cell["verdict"]] for cell in group["scenarios"].values())
    figures = "".join(f"{float(each):10,.1f}" for each in ended.stdout.splitlines()[-1].split())
    return f"{case:5}{figures}  {verdicts:9} {ended.returncode}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", default=["3:2", "4:2", "5:3"], metavar="REPLICAS:MIN_ISR")
    parser.add_argument("--checkout", type=Path, default=ROOT, help="measure this checkout of tidegauge instead")
    parser.add_argument("--kafka", default="4.3", metavar="VERSION")
    parser.add_argument("--quick", action="store_true", help="stop after the scenarios")
    arguments = parser.parse_args()
    if not (arguments.checkout / "tidegauge/checker").is_dir():  # the installed version would be measured instead
        parser.error(f"{arguments.checkout} is not a checkout of tidegauge")
    print(f"{'':5}{'scenarios':>20}{'whole report':>20}")
    print("case", 2 * f"{'CPU s':>10}{'MiB':>10}" + "  verdicts  exit", flush=True)
    for case in arguments.cases:
        print(row(arguments.checkout.resolve(), arguments.kafka, case, arguments.quick), flush=True)


def measure(words: Sequence[str]) -> None:
    """Run the command in this process, then print both pairs of figures."""
    import gc

    from tidegauge.checker.base.garbage import WORTH_COLLECTING

    gc.set_threshold(WORTH_COLLECTING)
    from tidegauge.checker.cli.application import run
    from tidegauge.checker.study.operations.assess.decide import Decider
    from tidegauge.checker.study.operations.assess.settings import SCENARIOS

    decide, decided = Decider.decide, dict[str, tuple[float, float]]()

    def noted(decider: Decider, spec: Any) -> Any:
        answer = decide(decider, spec)
        decided.setdefault(spec.name.partition("/")[2], _used())
        return answer

    Decider.decide = noted  # type: ignore[method-assign,assignment]  # the one hook that every release has
    code = run(list(words))
    print("\n", *max(decided[name] for name in SCENARIOS), *_used(), flush=True)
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
