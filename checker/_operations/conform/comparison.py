"""The result of comparing Kafka's classes with the model, and the questions on which they differ."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final, TypeAlias

#: Brokers are numbers on both sides, and have names in reports.
NAMES: Final = "ABC"
NOBODY: Final = -1

#: What both sides are asked, as the Java program reads it.
Question: TypeAlias = "Mapping[str, Any]"

#: Answers of Kafka's classes, one for each question.
Ask: TypeAlias = "Callable[[Sequence[Question]], list[Any]]"


@dataclass(frozen=True, slots=True)
class Difference:
    """A question that Kafka answers in another way than the model. `model` has the answers that it allows, usually one,
    and `before` the questions that lead there, each with the answer that both sides gave."""

    question: Question
    kafka: Any
    model: tuple[Any, ...]
    before: tuple[tuple[Question, Any], ...] = ()


@dataclass(frozen=True, slots=True)
class Comparison:
    """The comparison of one part of Kafka: the number of `states` (which `states_name` names) and of questions, the
    bounds, and the differences, shortest first. `beyond` counts the model's states that Kafka never reaches, by the
    step that Kafka would already have taken in them; the name is empty where other steps have followed it."""

    name: str
    bounds: str
    states: int
    states_name: str
    questions: int
    differences: tuple[Difference, ...]
    beyond: tuple[tuple[str, int], ...] = ()


def differing(question: Question, kafka: Any, model: Sequence[Any]) -> list[Difference]:
    """The difference, if there is one."""
    if [kafka] == list(model):
        return []
    return [Difference(question, kafka, tuple(model))]
