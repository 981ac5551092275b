"""What a cluster costs: the same search by one worker, two threads, and members on Ray, with equal counts or no time.

    python benchmarks/cluster.py [--members N,N] [--repeat N] [--epochs N] [--symmetry on]

Processor time is that of all processes, Ray's own too. Run as a program with a JSON object, this is the process of one
search, and prints its measures.
"""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import sys
import time
from contextlib import ExitStack, suppress
from dataclasses import asdict, dataclass
from pathlib import Path
from statistics import median
from typing import Any

SPEC = "published/kip-320"
TICKS = os.sysconf("SC_CLK_TCK")


@dataclass(frozen=True, slots=True)
class Measured:
    """One search: what it found; seconds on the clock, of all processors, and of Ray's own processes among them; bytes
    that members have sent each other; and rounds."""

    found: tuple[int, int, int]
    wall: float
    cpu: float
    engine: float
    sent: int
    rounds: int


def processor_seconds() -> dict[int, tuple[float, bool]]:
    """Of this process and of all that it has started: so far, and whether it is one of Ray's own."""
    stats = {}
    for path in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):  # it has ended meanwhile
            name, _, rest = path.read_text().partition("(")[2].rpartition(") ")
            fields = rest.split()
            stats[int(path.parent.name)] = (int(fields[1]), (int(fields[11]) + int(fields[12])) / TICKS, name)
    ours = {os.getpid()}
    while more := {pid for pid, (parent, _, _) in stats.items() if parent in ours} - ours:
        ours |= more
    return {
        pid: (stats[pid][1], pid != os.getpid() and "_MemberActor" not in stats[pid][2]) for pid in ours & stats.keys()
    }


def measure(epochs: int, symmetry: str, workers: int, members: int) -> Measured:
    """Search in this process, or on a cluster that it starts."""
    from tidegauge.checker.base.observer import SILENT, Clock
    from tidegauge.checker.core.search.exhaustive import gathered, searched, symmetry_report
    from tidegauge.checker.core.search.explore.cluster import coordinator as shared
    from tidegauge.checker.options import Options
    from tidegauge.checker.spec import load_spec

    bounds = {"replicas": 3, "log_size": 3, "records": 3, "epochs": epochs}
    protocol = load_spec(SPEC).changed(bounds=bounds).protocol()
    options = Options(symmetry=symmetry, reductions=False, workers=workers, cluster=str(members) if members else None)
    report = symmetry_report(protocol, options, Clock(SILENT))
    certificate = report.certificate if report else None
    with ExitStack() as stack:
        cluster = stack.enter_context(gathered(options, Clock(SILENT)))
        # The first search loads everything.
        few = Options(symmetry=symmetry, reductions=False, workers=workers, max_states=2**20 + 2**18)
        searched(protocol, certificate, few, Clock(SILENT), cluster)
        begun, before = time.perf_counter(), processor_seconds()
        search = searched(protocol, certificate, options, Clock(SILENT), cluster)
        wall, after = time.perf_counter() - begun, processor_seconds()
        found, sent, rounds = search.exploration, 0, 0
        if isinstance(found.store, shared.ClusterStore):
            sent, rounds = found.store.sent, found.store.rounds
        spent = [(seconds - before.get(pid, (0.0, False))[0], is_ray) for pid, (seconds, is_ray) in after.items()]
        cpu, engine = sum(seconds for seconds, _ in spent), sum(seconds for seconds, is_ray in spent if is_ray)
        return Measured((found.distinct, found.generated, found.depth), wall, cpu, engine, sent, rounds)


def measured(**task: Any) -> Measured:
    """Search in a new process."""
    done = subprocess.run([sys.executable, __file__, json.dumps(task)], stdout=subprocess.PIPE, text=True, check=True)
    document = json.loads(done.stdout.splitlines()[-1])
    return Measured(**{**document, "found": tuple(document["found"])})


def show(runs: dict[str, list[Measured]]) -> None:
    """A line for each way to search: the medians, beside one worker."""
    (found,) = {run.found for each in runs.values() for run in each}
    states, alone = found[0], median(run.cpu for run in runs["one worker"])
    print(f"{states:,} states, {found[1]:,} successors, {found[2]} levels\n")
    print("| | on the clock | processor | of one worker's | of that Ray's own | rounds | bytes sent a state |")
    print("|---|---|---|---|---|---|---|")
    for name, each in runs.items():
        wall, cpu, engine = (median(getattr(run, kind) for run in each) for kind in ("wall", "cpu", "engine"))
        last = each[-1]
        row = f"| {name} | {wall:.2f} s | {cpu:.2f} s | {cpu / alone:.2f} | "
        cluster = f"{engine:.2f} s | {last.rounds} | {last.sent / states:.1f} |" if last.rounds else " | | |"
        print(row + cluster, flush=True)


def main() -> int:
    if len(sys.argv) == 2 and sys.argv[1].startswith("{"):
        print(json.dumps(asdict(measure(**json.loads(sys.argv[1])))))
        return 0
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--members", default="1,2", metavar="N,N", help="sizes of the cluster (default: 1,2)")
    parser.add_argument("--repeat", type=int, default=3, metavar="N", help="how often each is measured (default: 3)")
    parser.add_argument("--epochs", type=int, default=3, metavar="N", help="3 for 4 million states, 4 for 65")
    parser.add_argument("--symmetry", default="off", choices=["on", "off"])
    arguments = parser.parse_args()
    ways = {"one worker": (1, 0), "two threads": (2, 0)}
    ways |= {f"{number} on Ray": (1, int(number)) for number in arguments.members.split(",")}
    runs: dict[str, list[Measured]] = {name: [] for name in ways}
    for _ in range(arguments.repeat):
        for name, (workers, members) in ways.items():
            task = {"epochs": arguments.epochs, "symmetry": arguments.symmetry, "workers": workers, "members": members}
            runs[name].append(measured(**task))
    show(runs)
    return 0


if __name__ == "__main__":
    sys.exit(main())
