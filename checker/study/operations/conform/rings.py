"""Runs the comparisons of `tidegauge conform` in widening rings: Kafka's functions, its controller, whole brokers.

Each comparison starts a Java program, sends it inputs (questions) through `ask`, and reports where the model's answers
differ. `conform replay` repeats only the stored differences, and tells from each question where it belongs:

    {"program": "Rules", "rule": "clean", "min_insync": 2, "event": "fence", …}    an election
    {"cache": …, "ask": "truncate", "offset": 2}                                   an epoch cache
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.study.operations.conform import controllers, elections, tiers, validation
from tidegauge.checker.study.operations.conform.brokers import PROGRAM, Replication
from tidegauge.checker.study.operations.conform.comparison import Ask, Comparison, Difference, differing
from tidegauge.checker.study.operations.conform.epoch_caches import EpochCaches
from tidegauge.checker.study.operations.conform.jars import kafka_jars
from tidegauge.checker.study.operations.conform.java import running
from tidegauge.model.kafka import Bounds

#: The prefix of the Kafka versions for which all comparisons run. The classes of brokers and controllers change between
#: releases, so other versions get only those of epoch caches and elections.
HAS_BROKERS: Final = "4.3."

#: The default bounds for brokers, which take half a minute.
QUICK: Final = Bounds(replicas=2, log_size=2, records=2, epochs=2)


def compare(
    version: str, bounds: Bounds = QUICK, patch: Path | None = None, observer: Observer = SILENT
) -> tuple[Comparison, ...]:
    """Compare a version of Kafka with the model, its brokers within `bounds`. Classes in the folder `patch` replace
    Kafka's own. Raises `MissingError` if Java or Kafka is not available."""
    observer.phase(f"fetching Kafka {version}")
    jars = kafka_jars(version)
    observer.phase("compiling")
    with running(elections.Elections.program, jars, patch) as ask:
        observer.phase("comparing epoch caches")
        caches = EpochCaches().compare(ask)
        observer.phase("comparing elections")
        election_rules = elections.compare(ask)
    if not version.startswith(HAS_BROKERS):
        return caches, election_rules
    with running(controllers.Controller.program, jars, patch) as ask:
        observer.phase("comparing controllers")
        controller = controllers.compare(ask)
    with running(tiers.PROGRAM, jars, patch) as ask:
        observer.phase("comparing cache trims and remote lineage")
        trims_and_lineage = tiers.compare(ask)
    with running(validation.PROGRAM, jars, patch) as ask:
        observer.phase("comparing the consumer's validation")
        consumer = validation.compare(ask)
    with running(PROGRAM, jars, patch) as ask:
        observer.phase("comparing brokers")
        brokers = Replication(bounds).compare(ask, observer)
    return caches, election_rules, controller, brokers, *trims_and_lineage, consumer


def ask_again(version: str, differences: Sequence[Difference], patch: Path | None = None) -> tuple[Difference, ...]:
    """Repeat the stored differences, starting each Java program once, and return the differences that remain."""
    jars = kafka_jars(version)
    remaining_differences = list[Difference]()
    for program in dict.fromkeys(map(_get_program_name, differences)):
        # `PROGRAM` runs whole brokers, which must repeat all earlier moves. Any other question stands alone.
        replay_differences = _replay_on_brokers if program == PROGRAM else _replay_questions
        with running(program, jars, patch) as ask:
            remaining_differences += replay_differences(
                [difference for difference in differences if _get_program_name(difference) == program], ask
            )
    return tuple(remaining_differences)


def _get_program_name(difference: Difference) -> str:
    """Return the Java program to ask. Questions on epoch caches name none, and share the program of the elections."""
    return str(difference.question.get("program", elections.Elections.program))


def _replay_on_brokers(differences: Sequence[Difference], ask: Ask) -> Iterator[Difference]:
    replication = Replication(Bounds(**differences[0].question["bounds"]))
    for difference in differences:
        yield from replication.replay(difference, ask)


def _replay_questions(differences: Sequence[Difference], ask: Ask) -> Iterator[Difference]:
    for difference, answer in zip(differences, ask([difference.question for difference in differences]), strict=True):
        question = difference.question
        program = _get_program_name(difference)
        # In the first three cases, the model has exactly one answer.
        if program == tiers.PROGRAM:
            yield from differing(question, answer, [tiers.answer(question)])
        elif program == validation.PROGRAM:
            yield from differing(question, answer, [validation.answer(question)])
        elif "cache" in question:
            yield from differing(question, answer, [EpochCaches().answer(question)])
        else:
            # An election needs a model with the question's settings, and that model may allow several outcomes.
            model_class = controllers.Controller if program == controllers.Controller.program else elections.Elections
            model = model_class(question["rule"], question["min_insync"])
            partition, event = elections.case_of(question)
            yield from model.differing(partition, event, answer)
