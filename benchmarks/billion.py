"""A search of a billion states on one machine, twice: once undisturbed, once with a kill -9 and a resume in it.

    python benchmarks/billion.py --folder DIR [--bounds 3,2,5,5] [--symmetry] [--memory-limit 10GiB]

DIR is on the disk to use: some 25 GB for a billion states of two words. It takes minutes to an hour and wants a quiet
machine. Printed are both results, which have to be equal, and time, peak memory and disk space of each part. Try
`--bounds 3,3,3,3` first.
"""

from __future__ import annotations

import argparse
import json
import os
import resource
import shutil
import subprocess
import sys
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[1]
OPTIONS = ("--replicas", "--log-size", "--records", "--epochs")


@dataclass(frozen=True, slots=True)
class Part:
    """What became of one process: the document it printed, if it lived; seconds on the clock, and of all processors;
    peak bytes of memory and disk."""

    document: dict[str, Any] | None
    seconds: float
    processor: float
    memory: int
    disk: int

    def __str__(self) -> str:
        ended = "killed" if self.document is None else "ended"
        sizes = f"{self.memory / 2**30:.1f} GiB of memory, {self.disk / 1e9:.1f} GB of disk"
        return f"{ended} after {self.seconds:,.0f} s, {self.processor:,.0f} s of processor time, {sizes}"


def run(command: Sequence[str], folder: Path, kill_after: float | None = None) -> Part:
    """Run a search whose files are in a folder, and kill it after so many seconds."""
    started, before, memory, disk = time.monotonic(), _processor(), 0, 0
    output = folder.with_suffix(".json")
    with output.open("w", encoding="utf-8") as file:
        process = subprocess.Popen([*command, "--json", "-"], stdout=file, env={**os.environ, "PYTHONPATH": str(ROOT)})
        while process.poll() is None:
            time.sleep(0.2)
            memory, disk = max(memory, _resident(process.pid)), max(disk, _used(folder))
            if kill_after is not None and time.monotonic() - started > kill_after:
                process.kill()
                process.wait()
    text = output.read_text(encoding="utf-8")
    seconds, processor = time.monotonic() - started, _processor() - before
    return Part(json.loads(text) if text else None, seconds, processor, memory, disk)


def _processor() -> float:
    """Seconds that all processes which have ended so far took of the processors."""
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def _resident(process: int) -> int:
    """Bytes that are in no file."""
    try:
        lines = Path(f"/proc/{process}/status").read_text(encoding="ascii").splitlines()
    except OSError:
        return 0
    return next((int(line.split()[1]) * 1024 for line in lines if line.startswith("RssAnon:")), 0)


def _used(folder: Path) -> int:
    total = 0
    for path in folder.glob("*"):
        try:
            total += path.stat().st_blocks * 512
        except FileNotFoundError:  # the frontier of a level that is over
            continue
    return total


def findings(document: dict[str, Any]) -> dict[str, Any]:
    """What both searches have to agree on."""
    explored = {name: document["explored"][name] for name in ("distinct", "generated", "depth", "complete")}
    return {**explored, "invariants": document["invariants"], "witnesses": document.get("witnesses")}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--folder", type=Path, required=True, metavar="DIR")
    parser.add_argument("--bounds", default="3,2,5,5", help="replicas, log size, records, epochs (default: 3,2,5,5)")
    parser.add_argument("--symmetry", action="store_true", help="search with symmetry reduction")
    parser.add_argument("--memory-limit", help="half of what there is, if nothing is said")
    arguments = parser.parse_args()
    base = [sys.executable, "-m", "tidegauge.checker.cli", "check", "published/kip-320"]
    base += [part for pair in zip(OPTIONS, arguments.bounds.split(","), strict=True) for part in pair]
    base += ["--output", str(arguments.folder / "traces")]
    base += ["--memory-limit", arguments.memory_limit] if arguments.memory_limit else []
    base += ["--no-reductions"] if arguments.symmetry else ["--no-symmetry"]
    arguments.folder.mkdir(parents=True, exist_ok=True)
    whole, halves = arguments.folder / "whole", arguments.folder / "halves"
    undisturbed = run([*base, "--checkpoint", str(whole)], whole)
    print("undisturbed:", undisturbed, flush=True)
    shutil.rmtree(whole)
    print("first half:", run([*base, "--checkpoint", str(halves)], halves, undisturbed.seconds / 2), flush=True)
    resumed = run([*base, "--resume", str(halves)], halves)
    print("second half:", resumed, flush=True)
    shutil.rmtree(halves)
    if undisturbed.document is None or resumed.document is None:
        sys.exit("a search gave no result")
    found = findings(undisturbed.document)
    print(json.dumps(found, indent=2))
    equal = found == findings(resumed.document)
    print("equal:", "yes" if equal else "NO")
    return 0 if equal else 1


if __name__ == "__main__":
    sys.exit(main())
