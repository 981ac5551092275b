"""Times the strict gate of right designs with messages, from an empty cache.

python benchmarks/gates.py [--beside CHECKOUT] [--cores] [NAME…]

The first gate of a design fails only for lack of its declarations, and the second has them. Times are CPU seconds
with one worker, or wall seconds with --cores. With --beside, name only designs that the other checkout can decide.
Three designs are then gated again after a new comment, and after a further condition in one guard.
"""

from __future__ import annotations

import argparse
import json
import time
import tomllib
from contextlib import chdir
from pathlib import Path
from statistics import geometric_mean
from tempfile import TemporaryDirectory

from command_cost import command_cost, pythons_from
from redesigns import ROOT, apply_diff

DECLARATIONS = tomllib.loads((ROOT / "tests/data/redesigns/declarations.toml").read_text(encoding="utf-8"))
#: The end of a guard, to which a recheck adds a condition that keeps the design right.
GUARDS = {
    "fetch-sessions-fix": "own.leader_epoch is not None, not own.welcomed",
    "timed-handover": "successor != leader, successor in own.isr",
    "authority-to-fail-fix": "own.leader == leader, follower != leader, follower in own.isr",
}


def edit_machine(old: str, new: str) -> None:
    machine = Path("mine/machine.py")
    before, after = machine.read_text(encoding="utf-8").split(old)
    machine.write_text(before + new + after, encoding="utf-8")


def write_project(name: str, python: str) -> None:
    command_cost(["new", "mine", "--machine"], "cache", python=python)
    machine = Path("mine/machine.py")
    machine.write_text(apply_diff(machine.read_text(encoding="utf-8"), name), encoding="utf-8")


def declare_restrictions(name: str) -> None:
    spec = Path("mine/machine.toml")
    declaration = f"restricts = {json.dumps(DECLARATIONS[name])}"
    spec.write_text(spec.read_text(encoding="utf-8").replace("restricts = []", declaration), encoding="utf-8")


def time_gate(python: str, exit_code: int, uses_all_cores: bool) -> tuple[float, float]:
    """Return the seconds and the peak MiB of the largest process."""
    words = ["gate", "mine", "--strict", "--quiet", "--json=result.json"]
    if not uses_all_cores:
        words.append("--workers=1")
    start = time.monotonic()
    cpu_seconds, mebibytes = command_cost(words, str(Path("cache").resolve()), exit_code, python)
    return time.monotonic() - start if uses_all_cores else cpu_seconds, mebibytes


def describe_recovery() -> str:
    """Say which sizes the last gate's proof of recovery covers."""
    (entry,) = json.loads(Path("result.json").read_text(encoding="utf-8"))["specs"]
    scope = entry["result"]["invariants"]["Recoverability"].get("scope", {})
    return "all sizes" if scope.get("records") == "unbounded" else "bounded"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", default=[*DECLARATIONS], metavar="NAME")
    parser.add_argument("--cores", action="store_true", help="use every core, and give wall times")
    arguments, (python, *other_pythons) = pythons_from(parser)
    ratios = []
    print(
        f"{'':24}{'MiB':>6}{'first':>8}{'second':>8}{'comment':>8}{'guard':>8}{'recovery':>11}"
        + (f"{'other':>8}" if other_pythons else "")
    )
    for name in arguments.names:
        with TemporaryDirectory(prefix="tidegauge-bench-") as folder, chdir(folder):
            write_project(name, python)
            seconds, mebibytes = time_gate(python, 1, arguments.cores)
            declare_restrictions(name)
            row = f"{name:24}{mebibytes:6.0f}{seconds:8.1f}{time_gate(python, 0, arguments.cores)[0]:8.1f}"
            recovery = describe_recovery()
            if guard := GUARDS.get(name):
                for old, new in (("def number(", "# A comment\ndef number("), (guard, f"{guard}, own.up")):
                    edit_machine(old, new)
                    row += f"{time_gate(python, 0, arguments.cores)[0]:8.1f}"
            else:
                row += " " * 16
            row += f"{recovery:>11}"
        for other_python in other_pythons:
            with TemporaryDirectory(prefix="tidegauge-bench-") as folder, chdir(folder):
                write_project(name, other_python)
                other_seconds, _ = time_gate(other_python, 1, arguments.cores)
            ratios.append(seconds / other_seconds)
            row += f"{other_seconds:8.1f}"
        print(row, flush=True)
    if ratios:
        print(f"geometric mean of the ratios: {geometric_mean(ratios):.2f}")


if __name__ == "__main__":
    main()
