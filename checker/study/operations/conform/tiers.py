"""Compares two rules of retention and tiered storage with Kafka's classes, on every input within bounds.

The rules are trimming the leader epoch cache to a new log start, and testing whether a remote segment belongs to the
log's history of epochs (its lineage). `tidegauge conform` gets Kafka's answers through `ask`. The model's functions are
wrapped in a tiny protocol, so that each question takes one step.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache
from typing import Any, Final

from tidegauge.checker.study.operations.conform.comparison import Ask, Comparison, Difference, Question, differing
from tidegauge.checker.study.operations.conform.epoch_caches import EpochCaches
from tidegauge.model.kafka import epoch_cache
from tidegauge.model.language import Bool, Map, Option, Protocol, Range, action, apply, protocol
from tidegauge.model.study.optional.storage import remote_segments

PROGRAM: Final = "Tiers"
EPOCHS = 4
LOG_SIZE = 4


@action
def trim(state: Any) -> None:
    """The log starts at `offset`."""
    state.cache = epoch_cache.trimmed(state.cache, state.offset)


@action
def lineage(state: Any) -> None:
    """Is the segment in the lineage of a log that ends at `offset`?"""
    state.result = remote_segments.is_in_lineage(state.segment, state.end, state.cache, state.offset)


def compare(ask: Ask) -> tuple[Comparison, ...]:
    """Ask Kafka and the model every question."""
    caches = list(EpochCaches(EPOCHS, LOG_SIZE).caches())
    bounds = f"{EPOCHS} epochs, offsets 0 to {LOG_SIZE}"
    nonempty_caches = [entries for entries in caches if entries]  # Kafka runs the lineage test for each cached epoch
    trims = [
        {"program": PROGRAM, "ask": "trim", "cache": entries, "offset": start}
        for entries in caches
        for start in range(LOG_SIZE + 1)
    ]
    # A cache lists (epoch, start offset). A log's last epoch may be empty, but a segment's must have a record.
    lineage_tests = [
        {"program": PROGRAM, "ask": "lineage", "cache": entries, "offset": log_end, "segment": segment, "end": end}
        for entries in nonempty_caches
        for log_end in range(entries[-1][1], LOG_SIZE + 1)
        for segment in nonempty_caches
        for end in range(segment[-1][1] + 1, LOG_SIZE + 1)
    ]
    return tuple(
        Comparison(name, bounds, len(states), "caches", len(questions), tuple(differences(questions, ask)))
        for name, states, questions in (("cache trims", caches, trims), ("lineage", nonempty_caches, lineage_tests))
    )


def differences(questions: Sequence[Question], ask: Ask) -> Iterator[Difference]:
    for question, kafka in zip(questions, ask(questions), strict=True):
        yield from differing(question, kafka, [answer(question)])


def answer(question: Question) -> Any:
    """The model's answer, in the form of Kafka's."""
    model = _build_protocol()
    maps = [dict(question.get(key, ())) for key in ("cache", "segment")]
    # A state lists the protocol's variables in order, with -1 for an absent epoch.
    before = (
        *(starts.get(epoch, -1) for starts in maps for epoch in range(EPOCHS)),
        question["offset"],
        question.get("end", 0),
        0,
    )
    after = apply(model, model.steps[model.step_numbers[question["ask"], ()]], before)
    return (
        bool(after[-1])
        if "segment" in question
        else [[epoch, after[epoch]] for epoch in range(EPOCHS) if after[epoch] >= 0]
    )


@cache
def _build_protocol() -> Protocol:
    offset = Range(0, LOG_SIZE)
    epochs = Map(Range(0, EPOCHS - 1), Option(offset))
    return protocol(
        "tiers",
        variables={"cache": epochs, "segment": epochs, "offset": offset, "end": offset, "result": Bool()},
        actions=[trim, lineage],
    )
