"""Searches Kafka's real classes for lost records by seeded random walks, for `conform fuzz`. The model is not used.

Fuzz.java, which is reached through `ask`, takes the walks, names the cause of a violation if it knows it, and shrinks
runs. This module groups the violations by cause, so that each bug is reported once.
"""

from __future__ import annotations

import contextlib
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final, Literal

from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.study.operations.conform.comparison import Ask
from tidegauge.checker.study.operations.conform.jars import TESTED, kafka_jars
from tidegauge.checker.study.operations.conform.java import running_program
from tidegauge.checker.study.operations.conform.overrides import class_path_entry
from tidegauge.checker.study.operations.conform.run_files import (
    GROUP_OF,
    OPTIONAL_KINDS,
    UNKNOWN,
    Event,
    Replay,
    Violation,
    replay,
)
from tidegauge.model.errors import UsageError
from tidegauge.model.study.releases import release

#: What `--events` can add to the basic events, which every walk has.
GROUPS: Final = tuple(dict.fromkeys(GROUP_OF.values()))
#: Each has a folder with its Release.java.
SUPPORTED: Final = ("4.3", "4.4")
#: Losses that Kafka accepts by design.
TRADE_OFFS: Final = {
    "last-known-leader": (
        "With no replica left in the ISR or ELR, the last known leader is elected despite lost records"
    ),
    "last-replica-standing": "Without ELR, the last member of the ISR is elected despite lost records",
}
#: Each violation without a known cause is shrunk, which takes far longer than a walk. The search stops at this many.
MOST_UNKNOWN: Final = 10

_BATCH: Final = 50
_LONG_SEARCH: Final = 3_000


@dataclass(slots=True)
class Finding:
    """The walks that failed for one cause. `run` is the first of them, shrunk: walk number `walk`, which ended after
    `events` events of the search."""

    name: str
    violation: Violation
    run: Replay
    walk: int
    events: int
    walks: int = 1


@dataclass(slots=True)
class Search:
    """What was tried and found. `recoveries` counts how the walks without a violation ended."""

    version: str
    seed: int
    groups: tuple[str, ...]
    walks: int = 0
    events: int = 0
    acknowledged: int = 0
    elections: int = 0
    recoveries: Counter[str] = field(default_factory=Counter)
    findings: dict[object, Finding] = field(default_factory=dict)
    stopped: Literal["interrupted", "too-many-violations"] | None = None
    classes: Path | None = field(default=None, kw_only=True)


def event_groups(text: str) -> tuple[str, ...]:
    """The groups that `--events` names, in a fixed order. Raises `UsageError` for an unknown one."""
    names = [name.strip() for name in text.split(",")]
    for name in names:
        if name not in ("all", "basic", *GROUPS):
            instead = f"Write all, basic, or some of {','.join(GROUPS)}"
            raise UsageError(f"--events has no kind {name!r}", instead=instead)
    return tuple(group for group in GROUPS if group in names or "all" in names)


@contextlib.contextmanager
def cluster(version: str, patch: Path | None = None, walks: int = 0) -> Iterator[Ask]:
    """Start Fuzz.java, tuned for the number of `walks`. Raise `UsageError` for an unsupported release."""
    if version.rpartition(".")[0] not in SUPPORTED:
        tested = " or ".join(candidate for candidate in TESTED if candidate.rpartition(".")[0] in SUPPORTED)
        raise UsageError(f"walks cannot run on Kafka {version!r}", instead=f"Use --kafka {tested}")
    if patch is not None:
        class_path_entry(patch, version)  # refused before Kafka is downloaded
    with running_program("fuzz/Fuzz", kafka_jars(version), patch, is_long=walks >= _LONG_SEARCH) as ask:
        yield ask


def classify_cause(cause: str, version: str) -> tuple[Literal["known-bug", "trade-off", "new"], str]:
    """Whether the cause is known for that release, and its summary if so."""
    if cause in TRADE_OFFS:
        return "trade-off", TRADE_OFFS[cause]
    summary = next((bug.summary for bug in release(version).bugs if bug.name == cause), None)
    return ("known-bug", summary) if summary else ("new", "")


def fuzz(ask: Ask, search: Search, walks: int, observer: Observer = SILENT) -> None:
    """Take that many walks and record them in `search`. Ctrl-C ends it early and keeps what was found."""
    observer.phase("walking")
    try:
        ask([{"do": "start", "seed": search.seed, "groups": search.groups}])
        while search.walks < walks:
            for walk in ask([{"do": "walk"}] * min(_BATCH, walks - search.walks)):
                _record_walk(ask, search, walk)
                unexplained_counts = (
                    finding.walks for finding in search.findings.values() if finding.violation.cause == UNKNOWN
                )
                if sum(unexplained_counts) >= MOST_UNKNOWN and search.walks < walks:
                    search.stopped = "too-many-violations"
                    return
            observer.done(search.walks, walks, "walks")
    except KeyboardInterrupt:
        search.stopped = "interrupted"


def _record_walk(ask: Ask, search: Search, walk: Mapping[str, Any]) -> None:
    if walk["violation"]:
        _note_violation(ask, search, walk)
    else:
        search.recoveries[walk["recovery"]] += 1
    search.walks += 1
    search.events += walk["length"]
    search.acknowledged += walk["acknowledged"]
    search.elections += walk["elections"]


def _note_violation(ask: Ask, search: Search, walk: Mapping[str, Any]) -> None:
    """Violations without a known cause are grouped by the faults that their shrunk runs need."""
    cause = walk["violation"]["cause"]
    if cause in search.findings:
        search.findings[cause].walks += 1
        return
    run = _shrink_run(ask, walk["events"])
    if run.violation is None or run.violation.cause != cause:
        raise RuntimeError(f"walk {search.walks} of seed {search.seed} does not repeat")
    faults = frozenset(step.event.event for step in run.steps if step.event.event in OPTIONAL_KINDS)
    key = (run.violation.invariant, faults) if cause == UNKNOWN else cause
    if key in search.findings:
        search.findings[key].walks += 1
        return
    unknown_count = sum(finding.violation.cause == UNKNOWN for finding in search.findings.values())
    name = f"{UNKNOWN}-{unknown_count + 1}" if cause == UNKNOWN else cause
    search.findings[key] = Finding(name, run.violation, run, search.walks, search.events + walk["length"])


def _shrink_run(ask: Ask, events: Sequence[Mapping[str, Any]]) -> Replay:
    (shortest,) = ask([{"do": "shrink", "events": events}])
    return replay(ask, [Event(**event) for event in shortest["events"]])
