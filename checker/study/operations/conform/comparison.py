"""The types that all parts of `tidegauge conform` share.

Each part gives the same input (a question) to Kafka's Java classes and to the model, such as "truncate this epoch cache
to offset 2". It returns a `Comparison`, which has a `Difference` for each question on which the answers disagree.
"""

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
    """Return a list with one difference, or an empty list if Kafka's answer is the model's only answer."""
    if [kafka] == list(model):
        return []
    return [Difference(question, kafka, tuple(model))]
