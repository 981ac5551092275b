"""Times the gate of right designs with messages, from an empty cache.

python benchmarks/gates.py [--beside CHECKOUT] [--cores | --parts | --ratios | --interfaces] [NAME…]

The first gate of a design can fail only for lack of its declarations, and the second has them. Times are CPU seconds
with one worker, or wall seconds with --cores. With --beside, name only designs that the other checkout can decide.
Three designs are then gated again after a new comment, and after a further condition in one guard.

--parts times only a first gate that has its declarations: of the other checkout, with one worker, and with two, in turn
for each design. It needs an idle computer. The longest chain is what is left of the time with one worker if each
harsher version has a core of its own. It counts recovery as following the proof of the invariants, as its proof for all
sizes must.

--ratios times `check` as a multiple of a first check, also for the tutorial's edit and the examples of KIPs.
--interfaces adds `gate`, pytest and the library.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import sys
import time
import tomllib
from collections.abc import Callable, Sequence
from contextlib import chdir, suppress
from functools import partial
from pathlib import Path
from statistics import geometric_mean
from tempfile import TemporaryDirectory
from typing import NamedTuple

import psutil
from command_cost import command_cost, pythons_from
from first_checks import EXAMPLES, INTERFACES, TUTORIAL, print_ratios, write_example, write_tutorial
from redesigns import ROOT, apply_diff

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE


def read_spec(name: str) -> dict[str, list[str]]:
    description = tomllib.loads((ROOT / f"tests/designs/{name}.toml").read_text(encoding="utf-8"))
    return tomllib.loads(description.get("spec", ""))


#: Right designs with messages that need no written lemma.
DESIGNS = (
    *("unchecked-report-fix", "pipelined-appends-fix", "idle-watermark-sync-fix", "authority-to-fail-fix"),
    *("timed-handover", "waiting-handover", "fetch-sessions-fix"),
)
DECLARATIONS = {name: read_spec(name).get("restricts", []) for name in DESIGNS}
#: The end of a guard, to which a recheck adds a condition that keeps the design right.
GUARDS = {
    "fetch-sessions-fix": "own.leader_epoch is not None, not own.welcomed",
    "timed-handover": "successor != leader, successor in own.isr",
    "authority-to-fail-fix": "own.leader == leader, follower != leader, follower in own.isr",
}
#: The rows that workers may rehearse, and the rows of the main process that run meanwhile.
PARTS = ("without shortcuts", "stuck in other clusters", "stability", "other clusters")
PROOFS = ("proof for any cluster", "proof for all sizes", "provisional verdict", "recovery")


def edit_machine(old: str, new: str) -> None:
    machine = Path("mine/machine.py")
    before, after = machine.read_text(encoding="utf-8").split(old)
    machine.write_text(before + new + after, encoding="utf-8")


def write_project(name: str, python: str) -> None:
    command_cost(["new", "mine", "--machine"], "cache", python=python)
    machine = Path("mine/machine.py")
    machine.write_text(apply_diff(machine.read_text(encoding="utf-8"), name), encoding="utf-8")


def declare_restrictions(name: str, accepts_bounds: bool = True) -> None:
    spec = Path("mine/machine.toml")
    declaration = f"restricts = {json.dumps(DECLARATIONS[name])}"
    if accepts_bounds and (accepted := read_spec(name).get("within_bounds")):
        declaration += f"\nwithin_bounds = {json.dumps(accepted)}"
    spec.write_text(spec.read_text(encoding="utf-8").replace("restricts = []", declaration), encoding="utf-8")


def time_gate(python: str, exit_code: int, uses_all_cores: bool) -> tuple[float, float]:
    """Return the seconds and the peak MiB of the largest process."""
    words = ["gate", "mine", "--quiet", "--json=result.json"]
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


class ColdGate(NamedTuple):
    """What a first gate has cost."""

    cpu_seconds: float
    wall_seconds: float
    gibibytes: float  # the most that all processes had at once
    row_seconds: dict[str, float]


def time_cold_gate(name: str, python: str, workers: int, accepts_bounds: bool = True) -> ColdGate:
    with TemporaryDirectory(prefix="tidegauge-bench-") as folder, chdir(folder), Path("log").open("w+") as log:
        write_project(name, python)
        declare_restrictions(name, accepts_bounds)
        command = [python, "-m", "tidegauge.checker.cli", "gate", "mine", f"--workers={workers}"]
        environment = {**os.environ, DIRECTORY_VARIABLE: f"{folder}/cache", "TIDEGAUGE_DEBUG": "1"}
        before = os.times()
        gate = psutil.Popen(command, env=environment, stdout=log, stderr=log)
        peak_bytes = 0
        while gate.poll() is None:
            with suppress(psutil.Error):  # a process has just ended
                processes = gate, *gate.children(recursive=True)
                peak_bytes = max(peak_bytes, sum(process.memory_info().rss for process in processes))
            time.sleep(0.25)
        after = os.times()
        log.seek(0)
        text = log.read()
    if gate.returncode:
        sys.exit(f"{name} does not pass:\n{text}")
    rows = re.findall(r"method: ([^>|]+) \|.*\| ([0-9.]+) s", text)
    cpu_seconds = after.children_user + after.children_system - before.children_user - before.children_system
    row_seconds = {row: float(seconds) for row, seconds in rows}
    return ColdGate(cpu_seconds, after.elapsed - before.elapsed, peak_bytes / 2**30, row_seconds)


def measure_chain(gate: ColdGate) -> float:
    """Return the CPU seconds of the longest chain of dependent parts."""
    part_seconds = [gate.row_seconds.get(row, 0.0) for row in PARTS]
    overlapped_seconds = sum(gate.row_seconds.get(row, 0.0) for row in PROOFS)
    return gate.cpu_seconds - sum(part_seconds) + max(0.0, max(part_seconds) - overlapped_seconds)


def compare_parts(names: Sequence[str], python: str, other_pythons: Sequence[str]) -> None:
    print(f"{'':24}{'seconds':>9}{'to other':>9}{'two':>9}{'chain':>9}{'GiB':>9}")
    table = []
    for name in names:
        other_gates = [time_cold_gate(name, other_python, 1, accepts_bounds=False) for other_python in other_pythons]
        alone, shared = (time_cold_gate(name, python, workers) for workers in (1, 2))
        cpu_ratio = alone.cpu_seconds / (other_gates or [alone])[0].cpu_seconds
        wall_ratio = shared.wall_seconds / alone.wall_seconds
        table.append(
            (alone.cpu_seconds, cpu_ratio, wall_ratio, measure_chain(alone) / alone.cpu_seconds, shared.gibibytes)
        )
        print(f"{name:24}" + "".join(f"{value:9.2f}" for value in table[-1]), flush=True)
    print(f"{'geometric mean':24}" + "".join(f"{geometric_mean(column):9.2f}" for column in zip(*table, strict=True)))


def compare_with_first_checks(names: Sequence[str], interfaces: Sequence[str]) -> None:
    def write_declared(name: str) -> None:
        write_project(name, sys.executable)
        declare_restrictions(name)

    writers: dict[str, Callable[[], None]] = {TUTORIAL: write_tutorial}
    writers |= {name: partial(write_declared, name) for name in DECLARATIONS}
    writers |= {name: partial(write_example, name) for name in EXAMPLES}
    print_ratios(names or [*writers], writers, interfaces, [*DECLARATIONS])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME")
    parser.add_argument("--cores", action="store_true", help="use every core, and give wall times")
    parser.add_argument("--parts", action="store_true", help="show what a second worker saves of a first gate")
    parser.add_argument("--ratios", action="store_true", help="time check as a multiple of a first check")
    parser.add_argument("--interfaces", action="store_true", help="the same, and also gate, pytest and the library")
    arguments, (python, *other_pythons) = pythons_from(parser)
    if arguments.ratios or arguments.interfaces:
        compare_with_first_checks(arguments.names, [*INTERFACES] if arguments.interfaces else ["check"])
        return
    arguments.names = arguments.names or [*DECLARATIONS]
    if arguments.parts:
        compare_parts(arguments.names, python, other_pythons)
        return
    ratios = []
    print(
        f"{'':24}{'MiB':>6}{'first':>8}{'second':>8}{'comment':>8}{'guard':>8}{'recovery':>11}"
        + (f"{'other':>8}" if other_pythons else "")
    )
    for name in arguments.names:
        with TemporaryDirectory(prefix="tidegauge-bench-") as folder, chdir(folder):
            write_project(name, python)
            seconds, mebibytes = time_gate(python, 1 if DECLARATIONS[name] else 0, arguments.cores)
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
                other_seconds, _ = time_gate(other_python, 1 if DECLARATIONS[name] else 0, arguments.cores)
            ratios.append(seconds / other_seconds)
            row += f"{other_seconds:8.1f}"
        print(row, flush=True)
    if ratios:
        print(f"geometric mean of the ratios: {geometric_mean(ratios):.2f}")


if __name__ == "__main__":
    main()
