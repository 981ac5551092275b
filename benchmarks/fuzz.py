"""Speed and yield of `tidegauge conform fuzz`. It needs a JDK and Maven.

    python benchmarks/fuzz.py speed                       events per CPU second, in a new and in a warm JVM
    python benchmarks/fuzz.py losses SEED...              events and CPU time to the first loss of each cause
    python benchmarks/fuzz.py fixes CLASSES SEED...       20 million events in all, with the classes of `conform fixes`
    python benchmarks/fuzz.py controller CLASSES SEED...  whether walks still recover if only the controller has them

The walks are those of the command with the same seed, but known losses are not shrunk. Times are the JVM's, with its
compilers and garbage collector. All searches of one call share a JVM, so the first pays for warming it up.
All but `speed` exit 1 if they miss their goal.
"""

from __future__ import annotations

import json
import shutil
import sys
import tempfile
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import psutil

from tidegauge.checker.study.operations.conform import fuzzing, run_files
from tidegauge.checker.study.operations.conform.comparison import Ask
from tidegauge.checker.study.operations.conform.jars import DEFAULT
from tidegauge.model.study.releases import release

MOST_EVENTS, MILLION, BATCH = 20_000_000, 1_000_000, 50
WALKS_FOR_CONTROLLER, CONTROLLER = 2_500, "org/apache/kafka/controller"
#: The figures of `speed` and `losses` are for these kinds, whose walks are the same in every release.
FIRST_GROUPS = fuzzing.GROUPS[:8]
FOR_EACH_SEED = {"forgotten-expansion", "re-election"}
FOR_SOME_SEED = {"overtaken-request", "cancelled-reassignment"}
WITHOUT_A_FIX = {*fuzzing.TRADE_OFFS, "dropped-directory"}
EXPLAINED = {*WITHOUT_A_FIX, *(bug.name for bug in release(DEFAULT).bugs), "elr-unassigned", "elr-disabled"}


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
            store(f"{self.seed}-{name}", shrunk["events"])

    def report(self) -> None:
        cost = f"{self.seconds():.0f} s, {self.events / self.seconds():,.0f} a second, {self.peak >> 20} MiB"
        endings = ", ".join(f"{name} {count:,}" for name, count in self.endings.most_common())
        print(f"seed {self.seed}: {self.events:,} events, {cost}")
        print(f"seed {self.seed}: {self.endings.total():,} walks: {endings}", flush=True)


def store(name: str, events: Sequence[Mapping[str, Any]]) -> None:
    path = Path("tidegauge-out", f"benchmark-{name}.json")
    path.parent.mkdir(exist_ok=True)
    path.write_text(json.dumps({"schema": run_files.SCHEMA, "kafka": DEFAULT, "events": events}), encoding="utf-8")
    print(f"unexpected: {path}", flush=True)


def ending(ask: Ask, walk: Mapping[str, Any]) -> str:
    """The cause of a violation, the known reason why there is no leader, or else the outcome of the recovery."""
    if walk["violation"]:
        return str(walk["violation"]["cause"])
    if walk["recovery"] == "leaderless" and not (state := walk["controller"])["isr"]:
        # Setting min.insync.replicas clears both, and enabling ELR while offline records neither.
        # A later cancellation may record -1 as the last known leader.
        if not state["elr"] and state["last_known_elr"] in ([], [-1]):
            return "elr-cleared"
        if state["elr"] and set(state["elr"]).isdisjoint(state["replicas"]):
            return "elr-unassigned"
        switches = [each["event"] for each in walk["events"] if each["event"] in ("disable-elr", "enable-elr")]
        if not state["elr"] and switches[-1:] == ["disable-elr"]:
            return "elr-disabled"
    if walk["recovery"] == "leaderless" and has_late_directory(ask, [run_files.Event(**e) for e in walk["events"]]):
        return "late-directory"
    return str(walk["recovery"])


def has_late_directory(ask: Ask, events: Sequence[run_files.Event]) -> bool:
    """Whether a preferred election ends the outage, with a broker that reported its directory once it was unfenced."""
    run = run_files.replay(ask, [*events, run_files.Event("preferred-election")])
    if run.recovery != "caught-up" and not (run.violation and run.violation.cause in fuzzing.TRADE_OFFS):
        return False
    leader = run.steps[-1].state["controller"]["leader"]
    reports = ("assign-directory", "late-directory")
    own = [each.event for each in events if each.broker == leader and each.event in ("heartbeat", *reports)]
    return bool(own) and own[-1] in reports


def speed() -> None:
    with fuzzing.cluster(DEFAULT, walks=MOST_EVENTS) as ask:
        for kinds, warm_up in (("network", 5 * MILLION), (",".join(FIRST_GROUPS), 3 * MILLION)):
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
            search = Search(ask, seed, FIRST_GROUPS, EXPLAINED)
            missing = FOR_SOME_SEED.difference(*found) if seed == seeds[-1] else set()
            search.walk(MOST_EVENTS, until=FOR_EACH_SEED | missing)
            search.report()
            found.append(set(search.endings))
    return set.intersection(*found) >= FOR_EACH_SEED and set.union(*found) >= FOR_SOME_SEED


def fixes(classes: Path, seeds: Sequence[int]) -> bool:
    is_quiet = True
    with fuzzing.cluster(DEFAULT, classes, walks=MOST_EVENTS) as ask:
        for seed in seeds:
            search = Search(ask, seed, fuzzing.GROUPS, WITHOUT_A_FIX)
            search.walk(MOST_EVENTS // len(seeds))
            search.report()
            is_quiet &= search.endings.keys() <= search.expected
    return is_quiet


def controller(classes: Path, seeds: Sequence[int]) -> bool:
    """Repeats the walks that recover on the release with only the controller's classes patched."""
    endings = Counter[str]()
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(classes / CONTROLLER, Path(folder, CONTROLLER))
        with fuzzing.cluster(DEFAULT) as released, fuzzing.cluster(DEFAULT, Path(folder)) as patched:
            for seed in seeds:
                released([{"do": "start", "seed": seed, "groups": fuzzing.GROUPS}])
                for number in range(WALKS_FOR_CONTROLLER):
                    (walk,) = released([{"do": "walk", "with_events": True}])
                    if walk["recovery"] == "caught-up":
                        (again,) = patched([{"do": "recover", "events": walk["events"]}])
                        endings[name := ending(patched, again)] += 1
                        if name != "caught-up":
                            store(f"{seed}-{number}-{name}", walk["events"])
    print(f"{endings.total():,} walks recover on the release; with the patched controller: {dict(endings)}")
    return endings.keys() == {"caught-up"}


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["speed"]:
            speed()
        case ["losses", *numbers] if numbers and all(map(str.isdecimal, numbers)):
            sys.exit(0 if losses([int(each) for each in numbers]) else "The goal was missed.")
        case ["fixes" | "controller" as goal, patch, *numbers] if numbers and all(map(str.isdecimal, numbers)):
            is_met = (fixes if goal == "fixes" else controller)(Path(patch), [int(each) for each in numbers])
            sys.exit(0 if is_met else "The goal was missed.")
        case _:
            sys.exit(__doc__)
