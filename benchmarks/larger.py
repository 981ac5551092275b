"""One worker, several, and a disk: the same search in turns, in fresh processes, with equal counts or no time.

    python benchmarks/larger.py [--before CHECKOUT] [--repeat N] [--quick] [--plot FILE.svg]

With `--before`, one worker is measured in another checkout too: that of the commit before a change. Run as a program
with a JSON object, this is the process of one search, and prints its measures.
"""

from __future__ import annotations

import argparse
import json
import mmap
import os
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Any

ROOT = Path(__file__).resolve().parents[1]
SPEC = "published/kip-320"
BOUNDS = ("replicas", "log_size", "records", "epochs")

#: Bounds, symmetry, how many times as fast as one worker two are to be, and how many times as often as asked for it is
#: measured: a search of few seconds feels every change of the host's speed.
LARGE = (((3, 3, 3, 4), "off", 1.8, 1), ((3, 3, 3, 4), "on", 1.7, 4))
SMALL = (((3, 3, 3, 3), "off", 1.0, 1),)
BYTES_A_STATE = 20

#: What the machine gives: one worker each.
AT_ONCE = "two searches"

#: A host that gives its processors to others makes two workers look slow, and one hardly: so much of the machine's time
#: may be taken during a search, or it is measured again, so many times.
TAKEN, TRIES = 0.02, 3

#: More than any of them needs, with symmetry and without.
MEMORY = {"on": 2**30, "off": 4 * 2**30}

COLOURS = ("#888888", "#1f77b4", "#d62728", "#2ca02c")


class CountsDifferError(Exception):
    """Two searches did not find the same: a time would mean nothing."""


@dataclass(frozen=True, slots=True)
class Measured:
    """One search: what it found, seconds on the clock and of all processors, the part of the machine's time that its
    host took away meanwhile, bytes a state at the peak (resident, and without what is in files and can be read again),
    and how many states there were after how many seconds."""

    found: tuple[int, int, int]
    wall: float
    cpu: float
    taken: float
    resident: float
    own: float
    samples: list[tuple[float, int]]


def measure(bounds: Sequence[int], symmetry: str, options: Mapping[str, Any]) -> Measured:
    """Search in this process."""
    from tidegauge.checker.base.observer import Observer, Progress
    from tidegauge.checker.core.search.compile.tiers import optimiser_of
    from tidegauge.checker.core.search.exhaustive import prepare
    from tidegauge.checker.options import Options
    from tidegauge.checker.spec import load_spec

    class Meter(Observer):
        """Notes how far the search is, and what memory it has."""

        def __init__(self) -> None:
            self.samples: list[tuple[float, int]] = []
            self.peaks = _memory()

        def progress(self, progress: Progress) -> None:
            self.samples.append((progress.elapsed, progress.distinct))
            self.peaks = tuple(map(max, self.peaks, _memory()))

    chosen: dict[str, Any] = {name: Path(value) if name == "scratch" else value for name, value in options.items()}
    protocol = load_spec(SPEC).changed(bounds=dict(zip(BOUNDS, bounds, strict=True))).protocol()
    prepared = prepare(protocol, Options(symmetry=symmetry))
    if optimiser := optimiser_of(prepared.native.loaded):
        optimiser.optimise()
    prepared.search(Options(max_states=2**20 + 10, **chosen))  # loads all loops, which are no part of the search
    before, meter = _memory(), Meter()
    _warm_up(MEMORY[symmetry])
    wall, cpu, taken = time.perf_counter(), time.process_time(), _taken()
    found = prepared.search(Options(**chosen), meter).exploration
    wall, cpu, taken = time.perf_counter() - wall, time.process_time() - cpu, _taken() - taken
    resident, own = ((peak - base) / found.distinct for peak, base in zip(meter.peaks, before, strict=True))
    share = taken / wall / (os.cpu_count() or 1)
    return Measured((found.distinct, found.generated, found.depth), wall, cpu, share, resident, own, meter.samples)


def _warm_up(size: int) -> None:
    """Have the machine's memory at hand. A virtual machine hands free memory back to its host, and may take longer to
    get it again than the search itself; so a search would be as fast as the one before it was large."""
    area = mmap.mmap(-1, size, flags=mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS)
    area.madvise(mmap.MADV_HUGEPAGE)
    for page in range(0, size, 2**21):
        area[page] = 1


def _taken() -> float:
    """Seconds for which processors of this machine had to wait for their host, all together."""
    steal = Path("/proc/stat").read_text(encoding="ascii").split()[8]
    return int(steal) / os.sysconf("SC_CLK_TCK")


def _memory() -> tuple[int, ...]:
    """Resident bytes, and those of them that are in no file."""
    lines = Path("/proc/self/status").read_text(encoding="ascii").splitlines()
    sizes = {line.split(":")[0]: int(line.split()[1]) * 1024 for line in lines if line.startswith(("VmRSS", "RssAnon"))}
    return sizes["VmRSS"], sizes["RssAnon"]


def measured(*given: Any, **settings: Any) -> Measured:
    """The search that was disturbed least, of as many as it takes to have one that was left alone."""
    runs = [searched(*given, **settings)]
    while runs[-1].taken > TAKEN and len(runs) < TRIES:
        runs.append(searched(*given, **settings))
    return min(runs, key=lambda run: run.taken)


def searched(
    checkout: Path, bounds: Sequence[int], symmetry: str, options: Mapping[str, Any], at_once: int = 1
) -> Measured:
    """Search in a new process, by the code of a checkout; or in several `at_once`, each of which has its share of the
    time on the clock: no search on as many threads can be expected to take less."""
    task = json.dumps({"bounds": bounds, "symmetry": symmetry, "options": dict(options)})
    environment = {**os.environ, "PYTHONPATH": str(checkout)}
    command = [sys.executable, __file__, task]
    processes = [subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) for _ in range(at_once)]
    printed = [process.communicate()[0] for process in processes]
    if any(process.returncode for process in processes):
        sys.exit("a search failed; it says above why")
    slowest = max(map(json.loads, printed), key=lambda each: each["wall"])
    return Measured(**{**slowest, "found": tuple(slowest["found"]), "wall": slowest["wall"] / at_once})


def compare(
    bounds: Sequence[int], symmetry: str, before: Path | None, repeat: int, scratch: str
) -> dict[str, list[Measured]]:
    """All ways to search, in turns. Raises CountsDifferError."""
    ways: dict[str, tuple[Path, dict[str, Any]]] = {"before": (before, {})} if before else {}
    ways |= {
        "one worker": (ROOT, {}),
        "two workers": (ROOT, {"workers": 2}),
        "two, on a disk": (ROOT, {"workers": 2, "scratch": scratch}),
    }
    runs: dict[str, list[Measured]] = {name: [] for name in (*ways, AT_ONCE)}
    for _ in range(repeat):
        for name, (checkout, options) in ways.items():
            runs[name].append(measured(checkout, bounds, symmetry, options))
        runs[AT_ONCE].append(measured(ROOT, bounds, symmetry, {}, at_once=2))
    counts = {run.found for each in runs.values() for run in each}
    if len(counts) > 1:
        raise CountsDifferError(f"at {bounds} searches found {sorted(counts)}")
    return runs


def show(bounds: Sequence[int], symmetry: str, wanted: float, runs: Mapping[str, Sequence[Measured]]) -> None:
    """A line for each way: the best and the median, and how many times as fast it was as one worker of the same turn.
    That is the median of all turns: a machine's speed may change by half between them."""
    states = runs["one worker"][0].found[0]
    print(f"\n({','.join(map(str, bounds))}) symmetry {symmetry}: {states:,} states\n")
    print(f"{'':16}{'on the clock':>16}{'processor':>16}{'times as fast':>15}{'bytes a state':>15}{'in no file':>12}")
    for name, each in runs.items():
        wall, cpu = ([min(times), median(times)] for times in zip(*((run.wall, run.cpu) for run in each), strict=True))
        resident, own = max(run.resident for run in each), max(run.own for run in each)
        print(f"{name:16}{wall[0]:8.2f}{wall[1]:8.2f}{cpu[0]:8.2f}{cpu[1]:8.2f}", end="")
        print(f"{_times_as_fast(runs, name):15.2f}{resident:15.1f}{own:12.1f}")
    ratio = _times_as_fast(runs, "two workers")
    own = max(run.own for run in runs["two, on a disk"])
    print(f"\nwanted: two workers {wanted} times as fast: {_judged(ratio >= wanted)}; ", end="")
    print(f"{BYTES_A_STATE} bytes of memory a state: {_judged(own <= BYTES_A_STATE)}", flush=True)


def _times_as_fast(runs: Mapping[str, Sequence[Measured]], name: str) -> float:
    return median(alone.wall / run.wall for alone, run in zip(runs["one worker"], runs[name], strict=True))


def _judged(good: bool) -> str:
    return "yes" if good else "NO"


def plot(runs: Mapping[str, Sequence[Measured]]) -> str:
    """Seconds against states, a line for each way, as SVG."""
    best = {name: min(each, key=lambda run: run.wall) for name, each in runs.items()}
    seconds, states = max(run.wall for run in best.values()), max(run.found[0] for run in best.values())
    lines = []
    for row, ((name, run), colour) in enumerate(zip(best.items(), COLOURS, strict=False)):
        points = [(0.0, 0), *run.samples, (run.wall, run.found[0])]
        path = " ".join(f"{60 + 500 * count / states:.1f},{340 - 300 * time / seconds:.1f}" for time, count in points)
        lines.append(f'<polyline fill="none" stroke="{colour}" stroke-width="2" points="{path}"/>')
        lines.append(f'<text x="70" y="{60 + 18 * row}" fill="{colour}">{name}</text>')
    axes = '<path d="M60 30V340H570" fill="none" stroke="black"/>'
    labels = (
        f'<text x="560" y="360" text-anchor="end">{states:,} states</text><text x="6" y="30">{seconds:.0f} s</text>'
    )
    style = 'xmlns="http://www.w3.org/2000/svg" viewBox="0 0 600 370" font-family="sans-serif" font-size="13"'
    paper = '<rect width="600" height="370" fill="white"/>'
    return f"<svg {style}>\n{paper}\n{axes}\n{labels}\n" + "\n".join(lines) + "\n</svg>\n"


def main() -> int:
    if len(sys.argv) == 2 and sys.argv[1].startswith("{"):
        print(json.dumps(asdict(measure(**json.loads(sys.argv[1])))))
        return 0
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--before", type=Path, metavar="CHECKOUT", help="another checkout to measure one worker in")
    parser.add_argument("--repeat", type=int, default=3, metavar="N", help="how often each is measured (default: 3)")
    parser.add_argument("--quick", action="store_true", help="smaller bounds only")
    parser.add_argument("--plot", type=Path, metavar="FILE.svg", help="draw time against states for the first bounds")
    arguments = parser.parse_args()
    for number, (bounds, symmetry, wanted, times) in enumerate(SMALL if arguments.quick else LARGE):
        with TemporaryDirectory(prefix="tidegauge-bench-") as scratch:
            try:
                runs = compare(bounds, symmetry, arguments.before, times * arguments.repeat, scratch)
            except CountsDifferError as error:
                sys.exit(f"no time is quoted: {error}")
        show(bounds, symmetry, wanted, runs)
        if arguments.plot and not number:
            arguments.plot.write_text(plot(runs), encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
