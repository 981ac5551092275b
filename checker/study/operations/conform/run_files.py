"""Represents a run of Kafka's real classes: its events, and the state after each event.

`conform fuzz` gets runs from a Java program through `ask`, and saves their events as JSON. `conform replay` reads such
a file and has the Java program take the events again.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any, Final, Literal

from tidegauge.checker.study.operations.conform.comparison import Ask
from tidegauge.model.errors import SourceLocation, TraceError

SCHEMA: Final = "tidegauge/kafka-run/1"

#: Three hold the partition at first. The fourth is for reassignments.
BROKERS: Final = "ABCD"

#: Kind.java defines the kinds of event, and what `value` means for each. These are the ones that `--events` adds.
GROUP_OF: Final = {
    **dict.fromkeys(("fetch-disconnect", "alter-disconnect", "late-fetch", "late-alter"), "network"),
    "begin-shutdown": "shutdown",
    **dict.fromkeys(("crash", "checkpoint"), "crash"),
    "power-loss": "power-loss",
    **dict.fromkeys(("reassign", "cancel-reassignment"), "reassign"),
    "set-min-isr": "min-isr",
    "fail-directory": "directory",
    "delete-records": "delete-records",
    **dict.fromkeys(("start-without-elr", "disable-elr", "enable-elr"), "elr"),
    "set-cluster-min-isr": "cluster-min-isr",
    **dict.fromkeys(("delay-directory", "late-directory"), "late-directory"),
}
OPTIONAL_KINDS: Final = tuple(GROUP_OF)
KINDS: Final = (
    *("metadata", "fetch-request", "fetch-wakeup", "fetch-response", "alter-request", "alter-response", "heartbeat"),
    *("assign-directory", "write", "isr-timer", "clock", "fence", "preferred-election", "stop", "restart"),
    *OPTIONAL_KINDS,
)
UNKNOWN: Final = "unknown"
MOST_EVENTS: Final = 10_000


@dataclass(frozen=True, slots=True)
class Event:
    """One input of a broker or of the controller."""

    event: str
    broker: int = 0
    value: int = 0


@dataclass(frozen=True, slots=True)
class Violation:
    """`brokers` are the leader that lacks `record`, or two that differ at `offset`. For `NoException` there is only
    the text of the `exception`."""

    invariant: str
    cause: str
    brokers: Sequence[int]
    record: int
    offset: int
    exception: str


@dataclass(frozen=True, slots=True)
class Step:
    """`error` is Kafka's code in the response that the event made or delivered. `state` is the cluster afterwards, as
    States.java reads it: the `controller`'s partition, the `brokers` with their logs and their own views, and the
    records that are `committed`, `acknowledged` and `deleted`."""

    event: Event
    error: str
    state: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Replay:
    """`skipped` counts events that could not happen or came after the violation. If the events violate nothing, all
    faults end: `recovery` is the outcome of that, unless it leads to a violation and so adds to `steps`."""

    initial: Mapping[str, Any]
    steps: tuple[Step, ...]
    skipped: int
    violation: Violation | None
    recovery: Literal["caught-up", "leaderless", "stalled", "unwritable"] | None


def replay(ask: Ask, events: Sequence[Event]) -> Replay:
    """Take the events on a new cluster."""
    (response,) = ask([{"do": "replay", "events": [asdict(event) for event in events]}])
    return parse_replay(response)


def parse_replay(response: Mapping[str, Any]) -> Replay:
    """Rebuild full states from a response. Recorder.java reports only what has changed, and no skipped events."""
    steps = []
    state = response["initial"]
    for step in response["steps"]:
        if changes := step["state"]:
            brokers = zip(state["brokers"], changes.get("brokers", state["brokers"]), strict=True)
            state = {**state, **changes, "brokers": [new or old for old, new in brokers]}
        steps.append(Step(Event(step["event"], step["broker"], step["value"]), step["error"], state))
    violation = response["violation"] and Violation(**response["violation"])
    return Replay(response["initial"], tuple(steps), response.get("skipped", 0), violation, response.get("recovery"))


def run_document(version: str, run: Replay) -> dict[str, Any]:
    """What is stored. Only `kafka` and `events` are read back."""
    return {
        "schema": SCHEMA,
        "kafka": version,
        "violation": run.violation and asdict(run.violation),
        "events": [asdict(step.event) for step in run.steps],
    }


def stored_run(document: Mapping[str, Any], path: Path) -> tuple[str, tuple[Event, ...]]:
    """The version and the events of the document in `path`. Raises `TraceError` if it is damaged."""
    where = SourceLocation(str(path), 0)
    version = document.get("kafka")
    events = document.get("events")
    if not isinstance(version, str):
        raise TraceError("the run names no release", where=where, instead='Add "kafka": "4.3.1"')
    if not isinstance(events, list) or not 0 < len(events) <= MOST_EVENTS:
        raise TraceError(f'"events" must be a list of 1 to {MOST_EVENTS:,} events', where=where)
    return version, tuple(_parse_event(entry, number, where) for number, entry in enumerate(events, start=1))


def _parse_event(entry: Any, number: int, where: SourceLocation) -> Event:
    if not isinstance(entry, dict) or entry.get("event") not in KINDS:
        raise TraceError(f"event {number} is of no known kind", where=where, instead=f"Kinds: {', '.join(KINDS)}")
    for key, limit in (("broker", len(BROKERS)), ("value", 2**31)):
        if type(entry.get(key)) is not int or not 0 <= entry[key] < limit:
            raise TraceError(f'event {number} needs a "{key}" from 0 to {limit - 1}', where=where)
    return Event(entry["event"], entry["broker"], entry["value"])
