"""What the lemma learner proves with its one configuration, and what it does not. Times are CPU seconds.

python benchmarks/learning.py [--work UNITS] [PROBLEM ...]
"""

from __future__ import annotations

import argparse
import gc
import resource
import time
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from tidegauge.checker.base.garbage import WORTH_COLLECTING
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.core.prove.induction import InductionCertificate
from tidegauge.checker.core.prove.rounds import certificates, extend_with_learned_lemmas
from tidegauge.checker.heuristics.learn.batch_circuit import BatchCircuit
from tidegauge.checker.heuristics.learn.learner import Learner
from tidegauge.checker.heuristics.learn.lemmas import LearnedLemmas
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.model.language.protocol import Predicate, Protocol

DATA = Path(__file__).resolve().parent.parent / "tests" / "data"
KIP_279 = "strong/policy-kip-279 log_size=2 records=2 crashes=2 losses=2"

#: A spec, with bounds and features. `without` removes lemmas, and `@` is the folder of test data.
PROBLEMS = {
    "uploads": "@/learning/uploads/uploads.toml",
    "two-phase-commit": "examples/two-phase-commit managers=8 without=all",
    "lock-service": "examples/lock-service clients=4 grants=6 writes=6",
    "raft-election": "examples/raft-election nodes=5",
    "multi-paxos": "examples/multi-paxos",
    "unclean-recovery": "examples/unclean-recovery replicas=3",
    "late-marker": "@/learning/late-marker/design.toml marker_check=appends-again",
    "caught-up-expansion": "@/designs/caught-up-expansion/fixed.toml",
    "stale-shrink": "@/designs/stale-shrink/fixed.toml",
    "polled-recovery": "@/learning/polled-recovery/spec.toml",
    "connected-commit": "@/learning/connected-commit/spec.toml",
    "quorum-acks": "@/learning/quorum-acks/spec.toml",
    "monotonic-offsets": "@/learning/monotonic-offsets/spec.toml",
    "share-offsets": "@/learning/share-offsets/spec.toml",
    "pushed-acks": "@/learning/pushed-acks/spec.toml",
    "staged-commit": "@/learning/staged-commit/spec.toml",
    "pushed-watermark": "@/learning/pushed-watermark/spec.toml",
    "pushed-records": "@/learning/pushed-records/spec.toml",
    "published-epoch-start": "@/learning/published-epoch-start/spec.toml",
    "idle-marker": "@/learning/idle-marker/spec.toml",
    "sealed-handoff": "@/learning/sealed-handoff/spec.toml",
    "batches": "lifecycle/batches",
    "compaction": "lifecycle/compaction",
    "tiering": "lifecycle/tiered-storage",
    "kip-279-less-1": f"{KIP_279} epochs=3 without=BrokersKnowTheirLeader",
    "kip-279-less-5": f"{KIP_279} epochs=3 without="
    "BrokersKnowTheirLeader,LateLeadersWaitForSuccessors,LeadersRegisterFirst,SameEpochMeansSamePrefix,BrokersTrailTheController",
    "kip-279-bare": f"{KIP_279} epochs=3 without=all",
    "kafka-4.4-less-3": "releases/kafka-4.4-fixed without="
    "CurrentEpochIsTheLatest,CountedFollowersKeepRecords,LeadersExpectEveryMember",
    "coordinator-listener": "@/learning/coordinator-listener/bug.toml listener=while-leader",
    "designated": "@/learning/designated/bug.toml designation=with-epochs",
    "nats-old-term": "@/learning/nats-old-term/bug.toml own_term_only=1",
    "keeps-committed": f"{KIP_279} epochs=4 truncation=@/policies/keeps_committed.py without=LeadersHaveKnownCommits",
    "batches-3": "lifecycle/batches replicas=3 min_insync=2 crashes=3 losses=1",
    "compaction-3": "lifecycle/compaction replicas=3 min_insync=2 crashes=3 losses=1",
    "compaction-4": "lifecycle/compaction replicas=4 min_insync=2 crashes=1 losses=1",
    "compaction-3-records": "lifecycle/compaction replicas=3 min_insync=2 crashes=1 losses=1 log_size=3 records=3",
    "tiering-3": "lifecycle/tiered-storage replicas=3 min_insync=2",
    "tiering-3-crash": "lifecycle/tiered-storage replicas=3 min_insync=2 crashes=1 losses=1",
    # These have a violation.
    "nats-bug": "@/learning/nats-old-term/bug.toml",
    "paxos-3-ballots": "examples/multi-paxos ballots=3",
    "batches-3-records": "lifecycle/batches replicas=3 min_insync=2 losses=1 log_size=3 records=3",
    "batches-3-epochs": "lifecycle/batches epochs=3",
    "compaction-4-epochs": "lifecycle/compaction replicas=3 epochs=4 log_size=3 records=3",
}
ROW = "{:22}{:>14}{:>8}{:>7}{:>10}{:>7}{:>6}{:>6}"
UNCACHED = Options(cache=False)


def staged(problem: str) -> tuple[Protocol, tuple[Predicate, ...]]:
    path, *words = (each.replace("@", str(DATA)) for each in PROBLEMS.get(problem, problem).split())
    settings = dict(each.split("=", 1) for each in words)
    without = settings.pop("without", "").split(",")
    bounds = {name: int(value) for name, value in settings.items() if value.isdigit()}
    with sized_for_proofs():
        spec = load_spec(path).changed(bounds, {name: settings[name] for name in settings if name not in bounds})
        protocol = spec.full_protocol()
        kept = tuple(lambda each=each: each for each in protocol.lemmas if {each.name, "all"}.isdisjoint(without))
        spare = tuple if any(without) else protocol._further_lemmas.spare
        return replace(
            protocol, lemma_sources=kept, _further_lemmas=replace(protocol._further_lemmas, spare=spare)
        ), protocol.selecting(spec.invariants).invariants


def is_proved(certificate: InductionCertificate, goals: tuple[Predicate, ...]) -> bool:
    return certificate.in_domains and all(each.name in certificate.names for each in goals)


def measured(problem: str, work: int) -> str:
    (protocol, goals), clock = staged(problem), DEFAULTS.clock(SILENT)
    gc.set_threshold(WORTH_COLLECTING)  # as the command does
    BatchCircuit(DEFAULTS.kept())  # compiles the kernels
    seconds = dict.fromkeys(("induction", "learn", "check"), 0.0)

    @contextmanager
    def timed(phase: str) -> Iterator[None]:
        seconds[phase] -= time.process_time()
        yield
        seconds[phase] += time.process_time()

    with timed("induction"):
        *_, given = certificates(protocol, goals, UNCACHED, clock)
    learner = Learner(protocol, [each for each in goals if each.name not in given.names], given, DEFAULTS, clock)
    answer, lemmas = "inductive" if is_proved(given, goals) else "", 0
    while not answer:
        with timed("learn"):
            found = learner.advance(work)
        with timed("check"):
            if not isinstance(found, LearnedLemmas):
                answer = "violated" if found else "no answer"
            elif is_proved(extend_with_learned_lemmas(protocol, goals, given, found.lemmas, UNCACHED, clock), goals):
                answer, lemmas = "proved", len(found.new_clauses)
    memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024
    return ROW.format(problem, answer, learner.work, lemmas, *(f"{each:.1f}" for each in seconds.values()), memory)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("problems", nargs="*", default=list(PROBLEMS), help="a name, or a spec with its settings")
    parser.add_argument("--work", type=int, default=120_000)
    arguments = parser.parse_args()
    print(ROW.format("problem", "answer", "work", "lemmas", "induction", "learn", "check", "MiB"))
    with ProcessPoolExecutor(1, max_tasks_per_child=1) as processes:
        for problem in arguments.problems:
            print(processes.submit(measured, problem, arguments.work).result(), flush=True)


if __name__ == "__main__":
    main()
