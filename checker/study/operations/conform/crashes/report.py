"""Formats the result of `conform crashes` as text, JSON and an exit code.

That command runs every sequence of up to `depth` operations on Kafka's log, and loads whatever a crash can leave on
disk. A breach is a loaded log that breaks the storage contract, for example by having a hole. The contract holds only
if there is no breach and all lengths were `completed`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import asdict
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.text import BLANK, Line, count_text, labelled, wrapped
from tidegauge.checker.study.operations.conform.crashes.search import Enumeration
from tidegauge.model.errors import ExitCode

SCHEMA: Final = "tidegauge/crashes/1"

_BREACH_TITLES: Final = {
    "load-fails": "The log cannot be loaded",
    "hole": "The log has a hole",
    "undone-truncation": "Truncated records are back",
    "mixed-log": "The log mixes truncated and newer records",
    "epoch-cache": "The epoch cache does not describe the log",
    "high-watermark": "The high watermark is higher",
}
_VERDICTS: Final = {ExitCode.PASSED: "holds", ExitCode.FAILED: "violated", ExitCode.INCONCLUSIVE: "inconclusive"}


def exit_code(enumeration: Enumeration) -> ExitCode:
    if enumeration.breaches:
        return ExitCode.FAILED
    return ExitCode.PASSED if enumeration.completed == enumeration.depth else ExitCode.INCONCLUSIVE


def document(version: str, classes: Path | None, enumeration: Enumeration) -> dict[str, Any]:
    head = {
        "schema": SCHEMA,
        "kafka": version,
        "classes": classes and str(classes),
        "exit_code": int(exit_code(enumeration)),
    }
    return {**head, **asdict(enumeration), "breaches": list(enumeration.breaches.values())}


def lines(version: str, enumeration: Enumeration, width: int) -> list[Line]:
    rows = []
    for breach in enumeration.breaches.values():
        crash = breach["crash"].replace("-", " ")
        states = count_text(breach["states"], "states")
        rows += wrapped(f"{_BREACH_TITLES[breach['kind']]} after a {crash} ({states})", width)
        rows += [row for label, text in _describe_example(breach) for row in labelled(label, text, width)]
        rows.append(BLANK)
    if rows:
        rows += wrapped("e1@2 is epoch 1 at offset 2.", width)
    extent = f"every sequence of up to {count_text(enumeration.completed, 'operations')}"
    if enumeration.completed < enumeration.depth:
        extent += ", then interrupted"
    counts = (
        f"{enumeration.sequences:,} sequences, {enumeration.states:,} crash states, {enumeration.distinct:,} distinct"
    )
    verdict = f"Storage contract of Kafka {version}: {_VERDICTS[exit_code(enumeration)].upper()}"
    return [*rows, *labelled("Tested", f"{extent}: {counts}", width), *wrapped(verdict, width)]


def _describe_example(breach: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    before = breach["before"]
    after = breach["recovered"]
    yield "Shortest", ", ".join(breach["operations"]) + (" (interrupted)" if breach["interrupts"] else "")
    yield "In memory", f"log {_format_entries(enumerate(before['records']))}, high watermark {before['high_watermark']}"
    segments = (
        f"segment {int(name.removesuffix('.log'))} {_format_entries(segment['records'].items())}"
        + (" torn" if segment["torn"] else "")
        for name, segment in breach["stored"]["segments"].items()
    )
    yield "On disk", ", ".join((*segments, f"recovery point {breach['stored']['recovery_point']}"))
    log = (
        f"log {_format_entries(after['records'].items())}, end {after['end']}, high watermark {after['high_watermark']}"
    )
    yield "Loaded", after["error"] or f"{log}, epoch cache {_format_entries(after['epochs'].items())}"


def _format_entries(entries: Iterable[tuple[object, int]]) -> str:
    return f"[{' '.join(f'e{epoch}@{offset}' for offset, epoch in entries)}]"
