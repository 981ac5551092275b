"""CPU time and peak memory of everyday commands, beside another installation.

    python benchmarks/everyday.py [--beside CHECKOUT] [SERIES...]

A series starts with an empty cache, and its commands share that cache. Each has one worker, and its result is checked.
The two installations take turns several times a second, since a shared machine's speed drifts. CHECKOUT needs a .venv.
The series `machine`, `recovery`, `again`, `assess` and `readme` run only when named. `machine` is the tutorial's loop,
on the project that 0.6.0 wrote. `readme` uses every core and gives wall time. It has the checks of the README of
0.5.0, on the policy's project of that release, so that both installations can run them.

These run only when named too. `small` asks each bounded question of the small machine, and `large` of KIP-1023 on the
storage machine. `small-slow` and `large-slow` have the commands that judge the whole design, which can take minutes.
"""

from __future__ import annotations

import argparse
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
from collections import deque
from collections.abc import Generator, Sequence
from pathlib import Path
from statistics import geometric_mean
from tempfile import TemporaryDirectory
from typing import NamedTuple

from redesigns import apply_diff

ROOT = Path(__file__).resolve().parents[1]
_TURN = 0.25
_WITH_WORKERS = ("check", "gate", "lemmas", "overview", "assess", "certify", "compare", "simulate", "shrink", "diff")


class Case(NamedTuple):
    """The output must match `says`. An `edit` comes first: a file, its old text and its new text.

    A `command` that starts with `-c` is for Python. A `code` of None accepts any verdict, but no error.
    """

    name: str
    command: str
    code: int | None = 0
    says: str = ""
    edit: tuple[str, str, str] | None = None


class Cost(NamedTuple):
    """Child processes are included."""

    cpu: float
    wall: float
    mebibytes: float


def edited(case: Case, file: str, old: str, new: str, steps: int = 0) -> list[Case]:
    """The case, and the same after an edit. With `steps`, that gives another counterexample, or the same replayed."""
    after = case._replace(name=f"{case.name}-edit", edit=(file, old, new))
    return [case, after._replace(code=1, says=f"in {steps} steps|still fails") if steps else after]


PROVED = "Durability holds, proved"
KIP_101 = Case("kip-101", "check --policy kip-101", 1, "in 12 steps")
EXPORT = Case("export", "export tidegauge-out/strong-policy-kip-101-Durability.json -o out.svg")
KIP_279 = Case("kip-279", "check --policy kip-279", 0, PROVED)
RIGHT = Case("right", "check right.toml", 0, f"{PROVED}.*TruncationEnds holds")
GATE = Case("gate", "gate mine")
MECHANISM = "joins/mechanism.py"
EVERYDAY = {
    "tiny": edited(Case("tiny", "check election.toml"), "election.py", "2 * votes", "3 * votes", 4),
    "kip-101": [KIP_101, EXPORT],
    "kip-279": [KIP_279],
    "wrong": edited(
        Case("wrong", "check --policy wrong.py", 1, "in 12 steps"), "wrong.py", "offset,", "offset + 1,", 10
    ),
    "right": edited(RIGHT, "right.py", "own.epoch ==", "own.epoch >="),
    "gate": [GATE],
    "joins": edited(Case("joins", "check joins/joins.toml", 1, "in 6 steps"), MECHANISM, "offset ==", "offset >="),
    "fixed": edited(Case("fixed", "check joins/fixed.toml", 0, PROVED), MECHANISM, "size >= 2", "size >= 3"),
    "certify": [Case("certify", "certify current/kafka-fixed")],
    "overview": [Case("overview", "overview", 0, "kip-101 violated, 12 steps.*kip-279 proved")],
}
ASSESS = "assess --kafka 4.3 --set replication.factor=3 --set min.insync.replicas=2"
OWN = [Case("policy", "check --policy mine/policy.py"), GATE]
JOINS = ">= max(own.high_watermark, own.epoch_start))"
LOSES, STALLS, JOINS_AT_END = ">= own.high_watermark)", JOINS.replace(">=", ">"), ">= len(own.log))"
RECOVERS = f"{PROVED}.*Recoverability holds, proved"
MACHINE = Case("unedited", "check machine/machine.py", 0, RECOVERS)
DECLARE = Case("declare", "list", edit=("machine/machine.toml", "restricts = []", 'restricts = ["propose_expansion"]'))
MACHINES_GATE = Case("gate", "gate machine")


def rejoining(name: str, old: str, new: str, code: int, says: str) -> Case:
    """The machine with another rule for joining the ISR."""
    return Case(name, MACHINE.command, code, says, ("machine/machine.py", f"[follower]) {old}", f"[follower]) {new}"))


def list_questions(project: str) -> list[Case]:
    """Return the commands whose work is bounded by what they are asked. The first stores the trace for the others."""
    trace = f"tidegauge-out/{project}/machine-write.json --spec {project}/machine.toml"
    tiny = "--log-size 1 --records 1 --epochs 1 --crashes 0 --losses 0"
    run = f"run = tidegauge.Run('{project}/machine.py'); run.initial(leader='A'); run.write(leader='A')"
    return [
        Case("reach", f"check {project} --reach write", 0, "REACHED in 1 step"),
        Case("unreachable", f"check {project} --reach 'state.next_record > 1' --replicas 2 {tiny}", 1),
        Case("never", f"check {project} --never 'state.next_record == 1'", 1, "in 1 step"),
        Case("library", f"-c \"import tidegauge; tidegauge.check('{project}/machine.toml', reach='follow')\""),
        Case("Run", f'-c "import tidegauge; {run}"'),
        Case("show", f"show {project}"),
        Case("tla", f"show {project} --format tla -o tla"),
        Case("explain", f"explain {trace}"),
        Case("replay", f"replay {trace}", 0, "still possible"),
        Case("replay-py", f"replay {trace} --python"),
        Case("export", f"export {trace} -o out.svg"),
        Case("explore", f"explore {project} --terminal"),
        Case("simulate", f"simulate {project} --walks 1000", 3, "1,000 random walks"),
        Case("prove", f"prove {project}", 0, "symmetry is proved"),
        Case("graph", f"graph {project} -o graph.dot --replicas 1 --min-insync 1 {tiny}"),
        Case("testgen", f"testgen {project} -o suite --steps 200", 0, "Wrote 200 steps"),
    ]


def list_judgements(project: str) -> list[Case]:
    """Return the commands that search or prove a whole design."""
    options = {"mutate": "--action write", "compare": "--max-states 10000", "diff": "machine --max-states 10000"}
    commands = "check", "gate", "lemmas", "certify", *options
    return [Case(name, f"{name} {project} {options.get(name, '')}", None) for name in commands]


SERIES = EVERYDAY | {
    "machine": [
        MACHINE,
        rejoining("loses", JOINS, LOSES, 1, "Durability is violated"),
        rejoining("stalls", LOSES, STALLS, 1, "Recoverability is violated"),
        DECLARE,
        rejoining("right", STALLS, JOINS_AT_END, 0, RECOVERS),
        MACHINES_GATE,
        MACHINES_GATE._replace(name="gate-again"),
    ],
    "recovery": [Case("recovery", "check right.toml --invariant Recoverability", 0, "Recoverability holds")],
    "again": [Case("policy", "check --policy mine/policy.py"), GATE, GATE._replace(name="gate-again")],
    "assess": [Case("assess", ASSESS, 1), Case("assess-again", ASSESS, 1)],
    "readme": [KIP_101, EXPORT, KIP_279, *OWN],
    "small": list_questions("machine"),
    "large": list_questions("large"),
    "small-slow": list_judgements("machine"),
    "large-slow": list_judgements("large"),
}


def write_projects(python: str, folder: Path, series: str) -> None:
    """Write the project `machine`, and `large` if the series needs it."""
    new = [python, "-m", "tidegauge.checker.cli", "new"]
    subprocess.run([*new, "machine", "--machine"], cwd=folder, check=True, capture_output=True)
    if series.startswith("large"):
        subprocess.run([*new, "large", "--storage"], cwd=folder, check=True, capture_output=True)
        machine, spec = folder / "large/machine.py", folder / "large/machine.toml"
        machine.write_text(apply_diff(machine.read_text(), "kips/tiered-offset-right"))
        restricts = 'restricts = ["delete_records", "start_at_tiered_offset:deleted_records"]'
        spec.write_text(spec.read_text().replace("restricts = []", restricts))


def turns(python: str, folder: Path, case: Case, is_serial: bool) -> Generator[Cost | None, None, None]:
    """Runs the command for one turn at a time, and yields its cost after the last."""
    if case.edit:
        path, (old, new) = folder / case.edit[0], case.edit[1:]
        if old not in path.read_text():
            sys.exit(f"{case.edit[0]} lacks {old!r}")
        path.write_text(path.read_text().replace(old, new))
    words = shlex.split(case.command)
    line = [python, *words] if words[0] == "-c" else [python, "-m", "tidegauge.checker.cli", *words]
    line += ["--workers=1"] * (is_serial and words[0] in _WITH_WORKERS)
    settings = os.environ | {"TIDEGAUGE_CACHE_DIR": f"{folder}/cache", "PYTHONDONTWRITEBYTECODE": "", "PYTHONPATH": ""}
    with (folder / "output").open("w") as output:
        process = subprocess.Popen(
            line, cwd=folder, env=settings, stdin=subprocess.DEVNULL, stdout=output, stderr=output, process_group=0
        )
    wall, since = 0.0, time.monotonic()
    try:
        while not (ended := os.wait4(process.pid, os.WNOHANG))[0]:
            if (spent := time.monotonic() - since) > _TURN:
                os.killpg(process.pid, signal.SIGSTOP)
                yield None
                os.killpg(process.pid, signal.SIGCONT)
                wall, since = wall + spent, time.monotonic()
            time.sleep(0.02)
    except BaseException:
        os.killpg(process.pid, signal.SIGKILL)
        raise
    process.returncode, usage, text = os.waitstatus_to_exitcode(ended[1]), ended[2], (folder / "output").read_text()
    codes = (0, 1, 3) if case.code is None else (case.code,)
    if process.returncode not in codes or not re.search(case.says, " ".join(text.split())):
        sys.exit(f"{' '.join(line)} has another result, with exit code {process.returncode}:\n{text}")
    peak = usage.ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10)
    yield Cost(usage.ru_utime + usage.ru_stime, wall + time.monotonic() - since, peak)


def costs(runs: Sequence[Generator[Cost | None, None, None]]) -> list[Cost]:
    waiting, found = deque(runs), {}
    try:
        while waiting:
            if cost := next(run := waiting.popleft()):
                found[run] = cost
            else:
                waiting.append(run)
    finally:
        for run in runs:
            run.close()
    return [found[run] for run in runs]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("series", nargs="*", metavar="SERIES", help=", ".join(SERIES))
    parser.add_argument("--beside", type=Path, metavar="CHECKOUT")
    given = parser.parse_args()
    pythons = [sys.executable, *([str(given.beside.resolve() / ".venv/bin/python")] if given.beside else [])]
    for missing in [*{*given.series} - {*SERIES}, *(each for each in pythons if not Path(each).exists())]:
        parser.error(f"there is no {missing}")
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that no paused process stays behind
    ratios = []
    print(f"{'':12}{'MiB':>6}{'seconds':>9}" + f"{'other MiB':>11}{'seconds':>9}{'speed-up':>10}" * bool(given.beside))
    for name in given.series or EVERYDAY:
        with TemporaryDirectory(prefix="tidegauge-bench-") as top:
            folders = [shutil.copytree(ROOT / "tests/data/everyday", Path(top, str(n))) for n in range(len(pythons))]
            for python, folder in zip(pythons, folders, strict=True):
                write_projects(python, folder, name)
            is_serial = name != "readme"
            for case in SERIES[name]:
                found = costs([turns(*each, case, is_serial) for each in zip(pythons, folders, strict=True)])
                ours, *others = (each.cpu if is_serial else each.wall for each in found)
                ratios += [each / ours for each in others if name in (*EVERYDAY, "machine")]
                beside = "".join(f"{found[1].mebibytes:11.0f}{each:9.1f}{each / ours:10.2f}" for each in others)
                print(f"{case.name:12}{found[0].mebibytes:6.0f}{ours:9.1f}{beside}", flush=True)
    if ratios:
        print(f"geometric mean: {geometric_mean(ratios):.2f}")


if __name__ == "__main__":
    main()
