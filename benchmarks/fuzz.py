"""Speed and yield of `tidegauge conform fuzz`. It needs a JDK and Maven.

    python benchmarks/fuzz.py speed           events per CPU second, in a new and in a warm JVM
    python benchmarks/fuzz.py losses SEED...  events and CPU time to the first loss of each cause
    python benchmarks/fuzz.py fixes SEED...   20 million events in all, with the proposed fixes

The walks are those of the command with the same seed, but known losses are not shrunk. Times are the JVM's, with its
compilers and garbage collector. All searches of one call share a JVM, so the first pays for warming it up.
`losses` and `fixes` exit 1 if they miss their goal.
"""

from __future__ import annotations

import importlib
import json
import sys
import tempfile
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import psutil

from tidegauge.checker._operations.conform import fuzzing, run_files
from tidegauge.checker._operations.conform.comparison import Ask
from tidegauge.checker._operations.conform.jars import DEFAULT

ROOT = Path(__file__).resolve().parent.parent
MOST_EVENTS, MILLION, BATCH = 20_000_000, 1_000_000, 50
FOR_EACH_SEED = {"forgotten-expansion", "re-election"}
FOR_SOME_SEED = {"overtaken-request", "cancelled-reassignment"}
WITHOUT_A_FIX = {"last-known-leader", "dropped-directory", "raised-min-isr"}
EXPLAINED = {*FOR_EACH_SEED, *FOR_SOME_SEED, *WITHOUT_A_FIX, "replaced-replica", "elr-unassigned"}


class Search:
    """The walks of one seed. The first of each ending that is not `expected` is stored for `conform replay`."""

    def __init__(self, ask: Ask, seed: int, groups: Sequence[str], expected: set[str]) -> None:
        ask([{"do": "start", "seed": seed, "groups": groups}])
        self.ask, self.seed, self.expected = ask, seed, {*expected, "caught-up", "elr-cleared", "late-directory"}
        self.jvm = next(each for each in psutil.Process().children(recursive=True) if each.name() == "java")
        self.started = sum(self.jvm.cpu_times()[:2])
        self.events = self.peak = 0
        self.endings: Counter[str] = Counter()

    def seconds(self) -> float:
        return float(sum(self.jvm.cpu_times()[:2]) - self.started)

    def walk(self, events: int, until: set[str] | None = None) -> None:
        """Until there are that many events in all, or every cause in `until` has been found."""
        while self.events < events and not (until and until <= self.endings.keys()):
            before = self.events
            for walk in self.ask([{"do": "walk"}] * BATCH):
                self.note(walk)
            self.peak = max(self.peak, self.jvm.memory_info().rss)
            if self.events // MILLION > before // MILLION:
                print(f"seed {self.seed}: {self.events:,} events in {self.seconds():.0f} s", file=sys.stderr)

    def note(self, walk: Mapping[str, Any]) -> None:
        name = ending(self.ask, walk)
        self.events += walk["length"]
        self.endings[name] += 1
        if self.endings[name] == 1 and walk["violation"]:
            print(f"seed {self.seed}: {name} after {self.events:,} events, {self.seconds():.1f} s", flush=True)
        if self.endings[name] == 1 and name not in self.expected:
            (shrunk,) = self.ask([{"do": "shrink", "events": walk["events"]}])
            path = Path("tidegauge-out", f"benchmark-{self.seed}-{name}.json")
            path.parent.mkdir(exist_ok=True)
            document = {"schema": run_files.SCHEMA, "kafka": DEFAULT, "events": shrunk["events"]}
            path.write_text(json.dumps(document), encoding="utf-8")
            print(f"seed {self.seed}: unexpected {name}, stored in {path}", flush=True)

    def report(self) -> None:
        cost = f"{self.seconds():.0f} s, {self.events / self.seconds():,.0f} a second, {self.peak >> 20} MiB"
        endings = ", ".join(f"{name} {count:,}" for name, count in self.endings.most_common())
        print(f"seed {self.seed}: {self.events:,} events, {cost}")
        print(f"seed {self.seed}: {self.endings.total():,} walks: {endings}", flush=True)


def ending(ask: Ask, walk: Mapping[str, Any]) -> str:
    """The cause of a violation, the known reason why there is no leader, or else the outcome of the recovery."""
    if walk["violation"]:
        return str(walk["violation"]["cause"])
    if walk["recovery"] == "leaderless" and not (state := walk["controller"])["isr"]:
        # Only setting min.insync.replicas clears both. A later cancellation may record -1 as the last known leader.
        if not state["elr"] and state["last_known_elr"] in ([], [-1]):
            return "elr-cleared"
        if state["elr"] and set(state["elr"]).isdisjoint(state["replicas"]):
            return "elr-unassigned"
        if has_late_directory(ask, [run_files.Event(**each) for each in walk["events"]]):
            return "late-directory"
    return str(walk["recovery"])


def has_late_directory(ask: Ask, events: Sequence[run_files.Event]) -> bool:
    """Whether a preferred election ends the outage, with a broker that reported its directory once it was unfenced."""
    run = run_files.replay(ask, [*events, run_files.Event("preferred-election")])
    if run.recovery != "caught-up":
        return False
    leader = run.steps[-1].state["controller"]["leader"]
    own = [each.event for each in events if each.broker == leader and each.event in ("heartbeat", "assign-directory")]
    return own[-1:] == ["assign-directory"]


def speed() -> None:
    with fuzzing.cluster(DEFAULT, walks=MOST_EVENTS) as ask:
        for kinds, warm_up in (("network", 5 * MILLION), ("all", 3 * MILLION)):
            search = Search(ask, 0, fuzzing.event_groups(kinds), EXPLAINED)
            search.walk(warm_up)
            events, seconds = search.events, search.seconds()
            search.walk(warm_up + MILLION)
            search.report()
            warm = (search.events - events) / (search.seconds() - seconds)
            print(f"--events {kinds}: {events / seconds:,.0f} a second while warming up, then {warm:,.0f}", flush=True)


def losses(seeds: Sequence[int]) -> bool:
    """Each seed stops once it has found what each must. The last also looks for what no seed has found yet."""
    found: list[set[str]] = []
    with fuzzing.cluster(DEFAULT, walks=MOST_EVENTS) as ask:
        for seed in seeds:
            search = Search(ask, seed, fuzzing.GROUPS, EXPLAINED)
            missing = FOR_SOME_SEED.difference(*found) if seed == seeds[-1] else set()
            search.walk(MOST_EVENTS, until=FOR_EACH_SEED | missing)
            search.report()
            found.append(set(search.endings))
    return set.intersection(*found) >= FOR_EACH_SEED and set.union(*found) >= FOR_SOME_SEED


def fixes(seeds: Sequence[int]) -> bool:
    sys.path.append(str(ROOT / "tests/support"))
    is_quiet = True
    with tempfile.TemporaryDirectory() as folder:
        classes = importlib.import_module("kafka_fixes").fixed_classes(Path(folder))
        with fuzzing.cluster(DEFAULT, classes, walks=MOST_EVENTS) as ask:
            for seed in seeds:
                search = Search(ask, seed, fuzzing.GROUPS, WITHOUT_A_FIX)
                search.walk(MOST_EVENTS // len(seeds))
                search.report()
                is_quiet &= search.endings.keys() <= search.expected
    return is_quiet


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["speed"]:
            speed()
        case ["losses" | "fixes" as goal, *numbers] if numbers and all(map(str.isdecimal, numbers)):
            is_met = (losses if goal == "losses" else fixes)([int(each) for each in numbers])
            sys.exit(0 if is_met else "The goal was missed.")
        case _:
            sys.exit(__doc__)
