"""Enumerates the sequences of operations on Kafka's log, shortest first, for `conform crashes`.

Crashes.java runs each sequence, and loads every state that a crash could leave on disk. It responds with the operations
that can come next, and with the breaches: loaded logs that are wrong, for example by having a hole.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.study.operations.conform.comparison import Ask
from tidegauge.checker.study.operations.conform.fixes.sources import fetch_artifact
from tidegauge.checker.study.operations.conform.fuzzing import SUPPORTED
from tidegauge.checker.study.operations.conform.jars import DEFAULT, kafka_jars
from tidegauge.checker.study.operations.conform.java import running_program
from tidegauge.checker.study.operations.conform.overrides import class_path_entry
from tidegauge.model.errors import UsageError

_JAVASSIST: Final = "org.javassist:javassist:3.30.2-GA"
_BATCH: Final = 100


@dataclass(slots=True)
class Enumeration:
    """All sequences of up to `completed` operations were run. `states` counts the crash states of each sequence, and
    `distinct` those that differ on disk. `breaches` has a shortest example for each kind of breach and of crash."""

    depth: int
    completed: int = 0
    sequences: int = 0
    states: int = 0
    distinct: int = 0
    breaches: dict[str, dict[str, Any]] = field(default_factory=dict)

    def add(self, operations: tuple[str, ...], response: Mapping[str, Any]) -> None:
        self.sequences += 1
        self.states += response["states"]
        self.distinct = response["distinct"]
        for key, breach in response["breaches"].items():
            shortest_example = self.breaches.setdefault(key, {**breach, "operations": operations, "states": 0})
            shortest_example["states"] += breach["states"]


@contextlib.contextmanager
def storage(version: str, patch: Path | None = None) -> Iterator[Ask]:
    """Start Crashes.java, and yield a function that sends it requests. Raise `UsageError` for an unsupported
    release.
    """
    if version.rpartition(".")[0] not in SUPPORTED:
        raise UsageError(f"crashes cannot be enumerated on Kafka {version!r}", instead=f"Use --kafka {DEFAULT}")
    if patch is not None:
        class_path_entry(patch, version)  # refused before Kafka is downloaded
    jars = kafka_jars(version)
    with running_program(
        "crashes/Crashes", jars, patch, is_long=False, libraries=[fetch_artifact(jars, _JAVASSIST)]
    ) as ask:
        yield ask


def enumerate_crashes(ask: Ask, depth: int, observer: Observer = SILENT) -> Enumeration:
    """Run all sequences of up to `depth` operations. After Ctrl-C, return what was found so far."""
    enumeration = Enumeration(depth)
    level: list[tuple[str, ...]] = [()]
    with contextlib.suppress(KeyboardInterrupt):
        for length in range(depth + 1):
            observer.phase(f"sequences of length {length}")
            next_level: list[tuple[str, ...]] = []
            for start in range(0, len(level), _BATCH):
                batch = level[start : start + _BATCH]
                for operations, response in zip(
                    batch, ask([{"operations": sequence} for sequence in batch]), strict=True
                ):
                    enumeration.add(operations, response)
                    next_level.extend((*operations, operation) for operation in response["next"] if length < depth)
                observer.done(start + len(batch), len(level), "sequences")
            level = next_level
            enumeration.completed = length
    return enumeration
