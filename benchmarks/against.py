"""Whether the model with every operation follows random walks of Kafka's classes. It needs a JDK and Maven.

    python benchmarks/against.py released SEED [WALKS]   Kafka 4.3.1 against all-operations.toml
    python benchmarks/against.py fixed SEED [WALKS]      with the proposed fixes, against all-operations-fixed.toml

The specs are in benchmarks/specs/. The walks are those of `tidegauge conform fuzz --against` with the same seed. It
goes on until WALKS of them, by default 10,000, have at least 100 events and were followed to their end. A walk that is
not followed is stored in tidegauge-out/, without shrinking. The exit code is 1 if any walk was not followed, even
without proof of a gap, if a violation has an unexpected cause, or if some kind of event was in no counted walk.
"""

from __future__ import annotations

import json
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path

import psutil

from tidegauge.checker._operations.conform import against_model, fuzzing, run_files
from tidegauge.checker._operations.conform.comparison import Ask
from tidegauge.checker._operations.conform.fixes import output, patches
from tidegauge.checker._operations.conform.jars import DEFAULT
from tidegauge.checker.spec import load_spec

ROOT = Path(__file__).resolve().parent.parent
SPECS = {"released": "all-operations.toml", "fixed": "all-operations-fixed.toml"}
#: Those that the fixed spec has.
FIXES = ("re-election", "forgotten-expansion", "overtaken-request", "pre-crash-fetch", "replaced-replica")
WITHOUT_A_FIX = {"last-known-leader", "dropped-directory", "raised-min-isr"}
WALKS, FEWEST_EVENTS, WARM_UP = 10_000, 100, 500


def ending(outcome: against_model.Outcome) -> str:
    if outcome.gap:
        return "gap"
    return outcome.cut_short or ("counted" if outcome.length >= FEWEST_EVENTS else "too-short")


def store(outcome: against_model.Outcome, name: str) -> None:
    path = Path("tidegauge-out", f"against-{name}.json")
    path.parent.mkdir(exist_ok=True)
    path.write_text(json.dumps(run_files.run_document(DEFAULT, outcome.run)), encoding="utf-8")
    print(f"{ending(outcome)} {outcome.kind} at event {outcome.length + 1}, stored in {path}", flush=True)


def follow(ask: Ask, rules: str, seed: int, wanted: int) -> bool:
    model = against_model.Model(load_spec(ROOT / "benchmarks/specs" / SPECS[rules]))
    comparison = against_model.Comparison(DEFAULT, seed, model, fuzzing.GROUPS)
    if model.outside:
        sys.exit(f"The spec leaves out {', '.join(model.outside)}.")
    endings, kinds, causes = Counter[str](), Counter[str](), Counter[str]()
    acknowledged = elections = 0
    warm = 0.0
    for number, outcome in enumerate(against_model.outcomes(ask, comparison, sys.maxsize)):
        endings[end := ending(outcome)] += 1
        if end == "counted":
            kinds.update(step.event.event for step in outcome.run.steps)
            acknowledged, elections = acknowledged + outcome.acknowledged, elections + outcome.elections
        if outcome.stuck or outcome.cut_short:
            store(outcome, f"{rules}-{seed}-{number}")
        elif outcome.run.violation:
            causes[outcome.run.violation.cause] += 1
        warm = time.process_time() if endings.total() == WARM_UP else warm
        if endings.total() % WARM_UP == 0:
            print(f"{dict(endings)} in {time.process_time():.0f} s", file=sys.stderr, flush=True)
        if endings["counted"] == wanted:
            break
    jvm = next(each for each in psutil.Process().children(recursive=True) if each.name() == "java")
    rarest = min((kind for kind in run_files.KINDS if kind not in comparison.left_out), key=kinds.__getitem__)
    print(f"{rules}, seed {seed}: {endings.total():,} walks: {dict(endings)}")
    print(f"counted: {kinds.total():,} events, {acknowledged:,} acknowledgements, {elections:,} elections")
    print(f"rarest event: {rarest}, {kinds[rarest]:,} times; followed to a violation: {dict(causes)}")
    print(f"CPU: {time.process_time():.0f} s in Python, {sum(jvm.cpu_times()[:2]):.0f} s in the JVM")
    if endings.total() > WARM_UP:
        rate = (endings.total() - WARM_UP) / (time.process_time() - warm)
        print(f"after the first {WARM_UP} walks, Python followed {rate:.0f} a second")
    is_explained = causes.keys() <= WITHOUT_A_FIX if rules == "fixed" else run_files.UNKNOWN not in causes
    return endings.keys() <= {"counted", "too-short"} and kinds[rarest] > 0 and is_explained


def main(rules: str, seed: int, wanted: int = WALKS) -> bool:
    with tempfile.TemporaryDirectory() as folder:
        classes = output.write(patches.load(FIXES, DEFAULT), DEFAULT, Path(folder)) if rules == "fixed" else None
        with fuzzing.cluster(DEFAULT, classes, walks=wanted) as ask:
            return follow(ask, rules, seed, wanted)


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["released" | "fixed" as chosen, *numbers] if len(numbers) in (1, 2) and all(map(str.isdecimal, numbers)):
            sys.exit(0 if main(chosen, *map(int, numbers)) else "The goal was missed.")
        case _:
            sys.exit(__doc__)
