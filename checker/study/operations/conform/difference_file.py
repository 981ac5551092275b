"""Saves the inputs on which Kafka and the model disagree as JSON, and reads them back for `conform replay`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.study.operations.conform.comparison import Difference
from tidegauge.model.errors import TraceError

SCHEMA: Final = "tidegauge/differences/1"


def difference_document(version: str, differences: Sequence[Difference]) -> dict[str, Any]:
    """Return the file's content: Kafka's version, and each input (`question`) with the answers of both sides."""
    return {"schema": SCHEMA, "kafka": version, "differences": [asdict(difference) for difference in differences]}


def parse_differences(document: Mapping[str, Any], path: Path) -> tuple[str, tuple[Difference, ...]]:
    try:
        return str(document["kafka"]), tuple(map(_parse_difference, document["differences"]))
    except (KeyError, TypeError, ValueError) as error:
        raise TraceError(f"{path} is damaged: {type(error).__name__} {error}") from error


def _parse_difference(entry: Mapping[str, Any]) -> Difference:
    earlier_steps = tuple((question, answer) for question, answer in entry["before"])
    return Difference(dict(entry["question"]), entry["kafka"], tuple(entry["model"]), earlier_steps)
