"""What it costs to ask about progress, beside the plain search of the same states.

    python benchmarks/progress.py [--quick]

Each row is a protocol, searched by one worker without symmetry: alone; with `NoDeadlock`; then asked what can always
be reached, and what happens on every fair run. All are seconds of processor time, best of three (one for more than five
million states), with loops and machine code compiled before. *Wanted* is at most 1.5 times the plain search for the
first two, and 5 times for fair runs, the search included.
"""

from __future__ import annotations

import argparse
import sys
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, Final

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests" / "support"))

from liveness_queues import readers_writers

from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.compile.tiers import optimiser_of
from tidegauge.checker._core.progress.findings import Findings
from tidegauge.checker._core.search import Search, prepare
from tidegauge.checker.options import Options
from tidegauge.model.kafka import Bounds, kafka
from tidegauge.model.kafka.variant import named_variant
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import NO_DEADLOCK, Course, LivenessProperty, Protocol

OPTIONS: Final = Options(symmetry="off")
LARGE: Final = 5_000_000
WANTED: Final = {"deadlock": 1.5, "reachable": 1.5, "fair runs": 5.0}


@dataclass(frozen=True, slots=True)
class Case:
    """A protocol with one invariant, and a liveness property of each kind that holds."""

    name: str
    protocol: Protocol
    invariant: str
    reachable: LivenessProperty
    fair: LivenessProperty


def cases(quick: bool) -> Iterator[Case]:
    """Kafka's protocol has few cycles, readers and writers go round for ever."""
    for bounds in [(3, 2, 2, 3)] if quick else [(3, 2, 2, 3), (3, 2, 4, 3)]:
        replicas, log_size, records, epochs = bounds
        size = Bounds(replicas=replicas, log_size=log_size, records=records, epochs=epochs)
        protocol = kafka(named_variant("brokers/kip-320"), size)
        yield _case(f"brokers/kip-320 {bounds}", protocol, "LeaderInIsr", "TruncationEnds")
    for actors in (3,) if quick else (4,):
        yield _case(f"readers and writers, {actors}", readers_writers(actors), "OneWriterAlone", "EverybodyReads")


def _case(name: str, protocol: Protocol, invariant: str, fair: str) -> Case:
    found = next(liveness for liveness in protocol.progress if liveness.name == fair)
    goal = LivenessProperty("Goal", Formula(Shape.ATOM, found.expr), None, "", Course.ALWAYS_REACHABLE)
    return Case(name, protocol, invariant, goal, found)


def timed(work: Callable[[], Any]) -> tuple[float, Any]:
    """Seconds of processor time, and the result."""
    started = time.process_time()
    result = work()
    return time.process_time() - started, result


def searched(protocol: Protocol, repeat: bool = True) -> tuple[float, Search]:
    """The best time of a search, and its result."""
    prepared = prepare(protocol, OPTIONS)
    if optimiser := optimiser_of(prepared.native.loaded):
        optimiser.optimise()
    prepared.search(replace(OPTIONS, max_states=1_000))
    best, search = timed(lambda: prepared.search(OPTIONS))
    for _ in range(2 if repeat and search.exploration.distinct < LARGE else 0):
        del search
        again, search = timed(lambda: prepared.search(OPTIONS))
        best = min(best, again)
    return best, search


def asked(search: Search, liveness: LivenessProperty) -> float:
    """How long it takes to answer, once its machine code is there. Raises `AssertionError` unless it holds."""
    findings = Findings(replace(search, protocol=replace(search.protocol, progress=(liveness,))), OPTIONS.kept())
    findings.outcome(liveness)
    again = Findings(findings.search, findings.cache)
    seconds, outcome = timed(lambda: again.outcome(liveness))
    assert outcome.verdict is Verdict.HOLDS, f"{liveness.name} is violated, so the timing is not representative"
    return seconds


def measured(case: Case) -> tuple[int, float, dict[str, float]]:
    """States, seconds of the plain search, and of each question the time with the search, in times of that."""
    plain, search = searched(case.protocol.selecting([case.invariant], []))
    states = search.exploration.distinct
    further = {
        "reachable": asked(search, case.reachable),
        "fair runs": asked(search, case.fair),
    }
    del search
    deadlock, _ = searched(case.protocol.selecting([case.invariant, NO_DEADLOCK], []))
    return states, plain, {"deadlock": deadlock / plain, **{name: 1 + each / plain for name, each in further.items()}}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--quick", action="store_true", help="only the small ones")
    print(f"{'':32}{'states':>12}  {'plain':>7}" + "".join(f"{name:>12}" for name in WANTED))
    for case in cases(parser.parse_args().quick):
        states, plain, times = measured(case)
        figures = "".join(f"{times[name]:>11.2f}{' ' if times[name] <= most else '!'}" for name, most in WANTED.items())
        print(f"{case.name:32}{states:>12,}  {plain:>6.2f}s{figures}", flush=True)


if __name__ == "__main__":
    main()
