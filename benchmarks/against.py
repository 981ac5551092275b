"""Whether the model of current Kafka follows random walks of Kafka's classes. It needs a JDK and Maven.

    python benchmarks/against.py released SEED [WALKS]          Kafka 4.3.1 against current/kafka
    python benchmarks/against.py fixed SEED [WALKS [CLASSES]]   with all fixes, against current/kafka-fixed
    python benchmarks/against.py without SEED WALKS [NAME...]   walks until the lack of each fix is noticed

The walks, by default 10,000, are those of `tidegauge conform fuzz --against` with the same seed, and with
--careful if there are fixes. CLASSES are those of `tidegauge conform fixes`, which otherwise runs first. A walk with a
fault is stored in tidegauge-out/, without shrinking. The exit code is 1 if any walk has one, or if some kind of event
was never followed.
"""

from __future__ import annotations

import functools
import gc
import json
import shutil
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path

import psutil

from tidegauge.checker.base.garbage import WORTH_COLLECTING
from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.operations.conform import against_model, fuzzing, run_files
from tidegauge.checker.study.operations.conform.comparison import Ask
from tidegauge.checker.study.operations.conform.fixes import output, patches, sources
from tidegauge.checker.study.operations.conform.jars import DEFAULT, kafka_jars

SPECS = {"released": "current/kafka", "fixed": "current/kafka-fixed"}
WALKS, BETWEEN_REPORTS = 10_000, 500


def fault(outcome: against_model.Outcome, rules: str) -> str | None:
    if outcome.stuck or outcome.cut_short:
        return f"{outcome.cut_short or 'gap'} {outcome.kind}"
    violation = outcome.run.violation
    if violation and (rules == "fixed" or violation.cause == run_files.UNKNOWN):
        return f"violation by {violation.cause}"
    if outcome.breaks:  # by Kafka's states, a careful walk keeps every clause
        return f"ended too soon by {outcome.breaks}"
    return None if outcome.run.recovery in (None, "caught-up") else outcome.run.recovery


def store(outcome: against_model.Outcome, name: str, why: str) -> None:
    path = Path("tidegauge-out", f"against-{name}.json")
    path.parent.mkdir(exist_ok=True)
    path.write_text(json.dumps(run_files.run_document(DEFAULT, outcome.run)), encoding="utf-8")
    print(f"{why} after {outcome.length} events, stored in {path}", flush=True)


def follow(ask: Ask, rules: str, seed: int, walks: int) -> bool:
    model = against_model.Model(load_spec(SPECS[rules]))
    comparison = against_model.Comparison(DEFAULT, seed, model, fuzzing.GROUPS, is_careful=rules == "fixed")
    if model.outside:
        sys.exit(f"The spec leaves out {', '.join(model.outside)}.")
    expected = (kind for kind in run_files.KINDS if (rules, run_files.GROUP_OF.get(kind)) != ("fixed", "elr"))
    endings, kinds, totals = Counter[str](), Counter(dict.fromkeys(expected, 0)), Counter[str]()
    for number, outcome in enumerate(against_model.outcomes(ask, comparison, walks)):
        if why := fault(outcome, rules):
            store(outcome, f"{rules}-{seed}-{number}", why)
        cause = outcome.run.violation and f"violation by {outcome.run.violation.cause}"
        endings[why or cause or "no violation"] += 1
        kinds.update(step.event.event for step in outcome.run.steps[: outcome.length])
        totals.update(faults=bool(why), acknowledgements=outcome.acknowledged, elections=outcome.elections)
        totals.update(at_risk=outcome.is_at_risk)
        if endings.total() % BETWEEN_REPORTS == 0 or endings.total() == walks:
            rarest = min(kinds, key=kinds.__getitem__)
            print(f"{rules}, seed {seed}, {endings.total():,} walks: {dict(sorted(endings.items()))}")
            print(f"  {kinds.total():,} events, {kinds[rarest]:,} of them {rarest}; {dict(totals)}", flush=True)
    jvm = next(each for each in psutil.Process().children(recursive=True) if each.name() == "java")
    print(f"CPU: {time.process_time():.0f} s in Python, {sum(jvm.cpu_times()[:2]):.0f} s in the JVM")
    return not totals["faults"] and all(kinds.values())


def noticed(ask: Ask, model: against_model.Model, seed: int, patched: list[int]) -> str:
    """The first walk with a fault. One that equals the fully `patched` walk has none, so it is not followed."""
    for number, same in enumerate(patched):
        walk, topics = ask([careful(seed, number), {"do": "topic-walk", "seed": seed, "number": number}])
        why = topics["violation"]
        if not why and hash(str(walk)) != same:
            why = fault(model.compare(run_files.parse_replay(walk), against_model.STATES_FOR_A_WALK, 16), "fixed")
        if why:
            return f"{number + 1} walks, {why}"
    return f"not noticed in {len(patched)} walks"


def careful(seed: int, number: int) -> dict[str, object]:
    return {"do": "record-walk", "seed": seed, "number": number, "left_out": [], "careful": True}


def leave_out(seed: int, walks: int, names: list[str]) -> bool:
    """`fixed` must have passed with this seed."""
    model, fixes = against_model.Model(load_spec(SPECS["fixed"])), patches.load([], DEFAULT)
    jars = kafka_jars(DEFAULT)
    read = functools.cache(functools.partial(sources.read, jars))
    with tempfile.TemporaryDirectory() as folder:
        classes = output.write(fixes, DEFAULT, Path(folder))
        with fuzzing.cluster(DEFAULT, classes) as ask:
            patched = [hash(str(ask([careful(seed, number)])[0])) for number in range(walks)]
            topics = ask([{"do": "topic-walk", "seed": seed, "number": number} for number in range(walks)])
        faults = sum(bool(each["violation"]) for each in topics)
        print(f"with all fixes: {faults} faults in {walks} walks of the controller alone", flush=True)
        for fix in patches.load(names, DEFAULT):
            others = patches.apply_fixes([each for each in fixes if each != fix], read)
            texts = {edit.file: others.get(edit.file) or read(edit.file) for edit in fix.edits}
            fewer = shutil.copytree(classes, Path(folder, fix.name))
            sources.compile_into(fewer, patches.without_tests(texts), jars)
            with fuzzing.cluster(DEFAULT, fewer) as ask:
                print(f"without {fix.name}: {noticed(ask, model, seed, patched)}", flush=True)
    return not faults


def main(rules: str, seed: int, walks: int = WALKS, classes: Path | None = None) -> bool:
    with tempfile.TemporaryDirectory() as folder:
        if rules == "fixed" and classes is None:
            classes = output.write(patches.load([], DEFAULT), DEFAULT, Path(folder))
        with fuzzing.cluster(DEFAULT, classes, walks=walks) as ask:
            return follow(ask, rules, seed, walks)


if __name__ == "__main__":
    gc.set_threshold(WORTH_COLLECTING)
    match sys.argv[1:]:
        case ["released" | "fixed" as chosen, *numbers] if len(numbers) in (1, 2) and all(map(str.isdecimal, numbers)):
            is_met = main(chosen, *map(int, numbers))
        case ["fixed", first, count, compiled] if first.isdecimal() and count.isdecimal():
            is_met = main("fixed", int(first), int(count), Path(compiled))
        case ["without", first, count, *left_out] if first.isdecimal() and count.isdecimal():
            is_met = leave_out(int(first), int(count), left_out)
        case _:
            sys.exit(__doc__)
    sys.exit(0 if is_met else "The goal was missed.")
