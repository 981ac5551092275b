"""Runs the comparisons of `tidegauge conform` in order: single functions of Kafka first, then whole brokers.

Each comparison starts a Java program, sends it inputs (questions) through `ask`, and reports where the model's answers
differ. `conform replay` repeats only the stored differences.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

from tidegauge.checker._base.observer import SILENT, Observer
from tidegauge.checker._operations.conform import controllers, elections, tiers, validation
from tidegauge.checker._operations.conform.brokers import PROGRAM, Replication
from tidegauge.checker._operations.conform.comparison import Ask, Comparison, Difference, differing
from tidegauge.checker._operations.conform.epoch_caches import EpochCaches
from tidegauge.checker._operations.conform.jars import kafka_jars
from tidegauge.checker._operations.conform.java import running
from tidegauge.model.kafka import Bounds

#: The classes of brokers and controllers change between releases; the programs that drive them are for this one.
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
        rules = caches, elections.compare(ask)
    if not version.startswith(HAS_BROKERS):
        return rules
    with running(controllers.Controller.program, jars, patch) as ask:
        observer.phase("comparing controllers")
        controller = controllers.compare(ask)
    with running(tiers.PROGRAM, jars, patch) as ask:
        observer.phase("comparing cache trims and remote lineage")
        lifecycle = tiers.compare(ask)
    with running(validation.PROGRAM, jars, patch) as ask:
        observer.phase("comparing the consumer's validation")
        consumer = validation.compare(ask)
    with running(PROGRAM, jars, patch) as ask:
        observer.phase("comparing brokers")
        return *rules, controller, Replication(bounds).compare(ask, observer), *lifecycle, consumer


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
    """The Java program that a question is for; the default one has the epoch caches."""
    return str(difference.question.get("program", elections.Elections.program))


def _replay_on_brokers(differences: Sequence[Difference], ask: Ask) -> Iterator[Difference]:
    replication = Replication(Bounds(**differences[0].question["bounds"]))
    for difference in differences:
        yield from replication.replay(difference, ask)


def _replay_questions(differences: Sequence[Difference], ask: Ask) -> Iterator[Difference]:
    for difference, answer in zip(differences, ask([difference.question for difference in differences]), strict=True):
        question = difference.question
        if _get_program_name(difference) == tiers.PROGRAM:
            yield from differing(question, answer, [tiers.answer(question)])
        elif _get_program_name(difference) == validation.PROGRAM:
            yield from differing(question, answer, [validation.answer(question)])
        elif "cache" in question:
            yield from differing(question, answer, [EpochCaches().answer(question)])
        else:
            is_for_controller = _get_program_name(difference) == controllers.Controller.program
            explorer_class = controllers.Controller if is_for_controller else elections.Elections
            yield from explorer_class(question["rule"], question["min_insync"]).differing(
                *elections.case_of(question), answer
            )
