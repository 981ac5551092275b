"""Compares Kafka's LeaderEpochFileCache with the model, for every cache and operation within bounds.

This is a part of `tidegauge conform`. A question is a cache with one operation, and `ask` gets Kafka's answers. The
model's functions are wrapped in a tiny protocol whose variables are the cache, the arguments and the answer, so that a
question takes one step.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations
from typing import Any, Final

from tidegauge.checker.study.operations.conform.comparison import Ask, Comparison, Difference, Question, differing
from tidegauge.model.kafka import epoch_cache
from tidegauge.model.language import Map, Option, Protocol, Range, action, apply, protocol

#: A cache as it is asked about: epochs with their start offsets, in ascending order.
Entries = tuple[tuple[int, int], ...]


@action
def assign(state: Any) -> None:
    """An epoch begins at an offset."""
    state.cache = epoch_cache.assigned(state.cache, state.epoch, state.offset)


@action
def truncate(state: Any) -> None:
    """The log is truncated to an offset."""
    state.cache = epoch_cache.truncated(state.cache, state.offset)


@action
def end_offset_for(state: Any) -> None:
    """Where does an epoch end in a log that ends at an offset?"""
    answer = epoch_cache.end_offset_for(state.cache, state.offset, state.epoch)
    state.answer_epoch = answer.epoch
    state.answer_offset = answer.end_offset


class EpochCaches:
    """The caches of `epochs` epochs with start offsets up to `log_size`, and the model's answers."""

    def __init__(self, epochs: int = 5, log_size: int = 6) -> None:
        self._epochs = range(epochs)
        self._offsets = range(log_size + 1)
        self._protocol = _build_protocol(epochs, log_size)
        self._steps: Final = {step.action: step for step in self._protocol.steps}

    def compare(self, ask: Ask) -> Comparison:
        """Ask Kafka every question and compare the answers."""
        differences: list[Difference] = []
        caches = list(self.caches())
        question_count = 0
        for cache in caches:
            questions = list(self.questions(cache))
            question_count += len(questions)
            for question, kafka_answer in zip(questions, ask(questions), strict=True):
                differences += differing(question, kafka_answer, [self.answer(question)])
        bounds = f"{len(self._epochs)} epochs, offsets 0 to {self._offsets[-1]}"
        return Comparison("epoch caches", bounds, len(caches), "caches", question_count, tuple(differences))

    def caches(self) -> Iterator[Entries]:
        """Yield every cache in which the epochs and their start offsets both ascend."""
        for size in range(len(self._epochs) + 1):
            for epochs in combinations(self._epochs, size):
                yield from (tuple(zip(epochs, starts, strict=True)) for starts in combinations(self._offsets, size))

    def questions(self, cache: Entries) -> Iterator[Question]:
        """Everything that can be asked of a cache; -1 is no epoch, and the largest one is unknown to every cache."""
        for offset in self._offsets:
            yield {"cache": cache, "ask": "truncate", "offset": offset}
            for epoch in self._epochs:
                yield {"cache": cache, "ask": "assign", "epoch": epoch, "offset": offset}
            for epoch in range(-1, len(self._epochs) + 1):
                yield {"cache": cache, "ask": "end_offset_for", "epoch": epoch, "offset": offset}

    def answer(self, question: Question) -> list[Any]:
        """The model's answer, in the form of Kafka's: a cache, or an epoch and its end offset."""
        starts = dict(question["cache"])
        # A state lists the protocol's variables in order, with -1 for no value. The last two receive the answer.
        before = (
            *(starts.get(epoch, -1) for epoch in self._epochs),
            question.get("epoch", -1),
            question["offset"],
            -1,
            -1,
        )
        after = apply(self._protocol, self._steps[question["ask"]], before)
        if question["ask"] == "end_offset_for":
            return list(after[-2:])
        return [[epoch, after[epoch]] for epoch in self._epochs if after[epoch] >= 0]


def _build_protocol(epochs: int, log_size: int) -> Protocol:
    offset = Range(0, log_size)
    any_epoch = Range(-1, epochs)
    return protocol(
        "epoch cache",
        variables={
            "cache": Map(Range(0, epochs - 1), Option(offset)),
            "epoch": any_epoch,
            "offset": offset,
            "answer_epoch": any_epoch,
            "answer_offset": Range(-1, log_size),
        },
        actions=[assign, truncate, end_offset_for],
    )
