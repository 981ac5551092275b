"""Formats the output of `conform fuzz`, and of `conform replay` for its runs.

That command takes random walks of events over Kafka's real classes. A finding groups the walks that violate an
invariant for one cause, and its standing says whether the cause is new, a known bug or a trade-off. After a walk
without a violation all faults end, and `recovery` says whether the replicas then caught up.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.text import BLANK, Line, Style, count_text, labelled, line, seconds_text, wrapped
from tidegauge.checker.study.operations.conform.comparison import NOBODY
from tidegauge.checker.study.operations.conform.fuzzing import MOST_UNKNOWN, Finding, Search, classify_cause
from tidegauge.checker.study.operations.conform.run_files import BROKERS, Replay, Step, Violation
from tidegauge.model.errors import ExitCode

SCHEMA: Final = "tidegauge/fuzz/1"

_STANDINGS: Final = {"new": "new", "known-bug": "known bug", "trade-off": "documented trade-off"}
_STOPS: Final = {
    "interrupted": "interrupted",
    "too-many-violations": f"after {MOST_UNKNOWN} violations without a known cause",
}
_RECOVERIES: Final = {
    "caught-up": "every replica caught up",
    "leaderless": "no leader could be elected",
    "stalled": "a replica did not catch up",
}
_EVENTS: Final = {
    "metadata": "{broker} applies metadata",
    "fetch-request": "{broker}'s fetch reaches its leader",
    "fetch-wakeup": "{broker}'s waiting fetch completes",
    "fetch-response": "{broker} receives its fetch response",
    "fetch-disconnect": "{broker}'s fetch connection breaks",
    "late-fetch": "A fetch from a closed connection of {broker} arrives",
    "alter-request": "{broker}'s AlterPartition request reaches the controller",
    "alter-response": "{broker} receives its AlterPartition response",
    "alter-disconnect": "{broker}'s controller connection breaks, and it resends",
    "late-alter": "An AlterPartition request from a closed connection of {broker} arrives",
    "heartbeat": "{broker} sends a heartbeat",
    "assign-directory": "{broker} reports its replica's directory",
    "write": "{broker} receives a write",
    "isr-timer": "{broker} checks for lagging followers",
    "clock": "Time passes",
    "fence": "{broker}'s session expires",
    "preferred-election": "A preferred leader election is requested",
    "begin-shutdown": "{broker} begins a controlled shutdown",
    "stop": "{broker} stops cleanly",
    "crash": "{broker} crashes",
    "power-loss": "{broker} loses power",
    "checkpoint": "{broker} checkpoints its high watermark",
    "restart": "{broker} restarts",
    "reassign": "A reassignment to {target} is requested",
    "cancel-reassignment": "The reassignment's cancellation is requested",
    "set-min-isr": "min.insync.replicas is set",
    "fail-directory": "{broker}'s log directory fails",
    "delete-records": "{broker} receives DeleteRecords",
    "start-without-elr": "The cluster starts without ELR",
    "disable-elr": "ELR is disabled",
    "enable-elr": "ELR is enabled",
    "set-cluster-min-isr": "The cluster's default min.insync.replicas is set to {size}",
    "delay-directory": "{broker} reports its replica's directory, but the request is delayed",
    "late-directory": "{broker}'s delayed report of its directory arrives",
}


def exit_code(search: Search) -> ExitCode:
    """Any violation fails, known or not. Random walks prove nothing, so a search never passes."""
    return ExitCode.FAILED if search.findings else ExitCode.INCONCLUSIVE


def fuzz_document(search: Search, saved_paths: Mapping[str, Path]) -> dict[str, Any]:
    """Return JSON as in `docs/result.schema.json`. `saved_paths` has the file for each finding's name."""
    return {
        "schema": SCHEMA,
        "kafka": search.version,
        "classes": search.classes.as_posix() if search.classes else None,
        "exit_code": int(exit_code(search)),
        "seed": search.seed,
        "kinds": ["basic", *search.groups],
        "walks": search.walks,
        "events": search.events,
        "acknowledged": search.acknowledged,
        "elections": search.elections,
        "recoveries": {name: search.recoveries[name] for name in _RECOVERIES},
        "stopped": search.stopped,
        "findings": [
            {
                "cause": finding.violation.cause,
                "standing": classify_cause(finding.violation.cause, search.version)[0],
                "invariant": finding.violation.invariant,
                "walks": finding.walks,
                "first_walk": finding.walk,
                "events_to_first": finding.events,
                "length": len(finding.run.steps),
                "stored": saved_paths[finding.name].as_posix() if finding.name in saved_paths else None,
            }
            for finding in _sort_new_first(search)
        ],
    }


def fuzz_lines(search: Search, saved_paths: Mapping[str, Path], seconds: float, width: int) -> Iterator[Line]:
    """How much was tried, then each cause. Only new ones are shown step by step."""
    findings = _sort_new_first(search)
    walks = count_text(search.walks, "walks")
    if findings:
        new_count = sum(classify_cause(finding.violation.cause, search.version)[0] == "new" for finding in findings)
        failed = f"{sum(finding.walks for finding in findings):,} of {walks}"
        causes = f"{count_text(len(findings), 'causes')}, {new_count or 'none'} new"
        yield from wrapped(f"Kafka {search.version}: violations in {failed} ({causes}).", width, Style.BAD)
    else:
        yield from wrapped(f"Kafka {search.version}: no violation found in {walks}. This is not a proof.", width)
    yield from labelled("patched by", str(search.classes or ""), width)
    counts = ((search.events, "events"), (search.acknowledged, "acknowledged records"), (search.elections, "elections"))
    yield from labelled("tried", f"{', '.join(count_text(*pair) for pair in counts)}; seed {search.seed}", width)
    yield from labelled("kinds", ", ".join(("basic", *search.groups)), width)
    recovery_texts: list[str] = []
    for name, text in _RECOVERIES.items():
        if count := search.recoveries[name]:
            recovery_texts.append(f"{text} in {count_text(count, 'walks')}")
    yield from labelled("recovery", "; ".join(recovery_texts), width)
    yield from labelled("stopped", _STOPS.get(search.stopped or "", ""), width, Style.WARNING)
    yield from labelled("time", seconds_text(seconds), width)
    for finding in findings:
        yield BLANK
        yield from _finding_lines(finding, search.version, saved_paths.get(finding.name), width)
    if saved_paths:
        yield from (BLANK, line("To run one again: tidegauge conform replay FILE"))


def _sort_new_first(search: Search) -> list[Finding]:
    order = list(_STANDINGS)
    return sorted(
        search.findings.values(),
        key=lambda finding: order.index(classify_cause(finding.violation.cause, search.version)[0]),
    )


def _finding_lines(finding: Finding, version: str, path: Path | None, width: int) -> Iterator[Line]:
    kind, summary = classify_cause(finding.violation.cause, version)
    yield from wrapped(f"{finding.name} ({_STANDINGS[kind]}): {finding.violation.invariant}", width, Style.BAD)
    if summary:
        yield from wrapped(f"{summary}.", width, margin="  ")
    else:
        yield from steps_lines(finding.run, width)
    first_occurrence = f"first after {count_text(finding.events, 'events')}, shrunk to {len(finding.run.steps)}"
    yield from wrapped(f"In {count_text(finding.walks, 'walks')}; {first_occurrence}.", width, margin="  ")
    if path:
        yield line(str(path), margin="  ")


def run_lines(version: str, run: Replay, width: int, classes: Path | None = None) -> Iterator[Line]:
    """Report the replay of a stored run."""
    if run.violation:
        kind, summary = classify_cause(run.violation.cause, version)
        after = count_text(len(run.steps), "events")
        yield from wrapped(f"Kafka {version} violates {run.violation.invariant} after {after}.", width, Style.BAD)
        cause = f"{run.violation.cause} ({_STANDINGS[kind]})"
        yield from labelled("cause", f"{cause}: {summary}" if summary else cause, width)
    else:
        yield line(f"Kafka {version}: no violation in this run.", Style.GOOD)
        yield from labelled("recovery", _RECOVERIES[run.recovery or ""], width)
    yield from labelled("patched by", str(classes or ""), width)
    if run.skipped:
        yield from labelled("skipped", f"{count_text(run.skipped, 'events')} that could not happen", width)
    yield BLANK
    yield from steps_lines(run, width)


def steps_lines(run: Replay, width: int) -> Iterator[Line]:
    yield from wrapped("A leads with ISR {A, B, C} and min.insync.replicas=2.", width, margin="  ")
    before = run.initial
    for number, step in enumerate(run.steps, start=1):
        yield from wrapped(f"{number:2}. {_event_text(step, before)}.", width, margin="  ")
        old_facts = _list_facts(before)
        for party, facts in _list_facts(step.state).items():
            if changed := [fact for fact in facts if fact not in old_facts[party]]:
                yield from wrapped(f"{party}: {', '.join(changed)}", width, margin=" " * 8)
        before = step.state
    if run.violation:
        yield from wrapped(_violation_text(run.violation), width, Style.BAD, margin="  ")


def _event_text(step: Step, before: Mapping[str, Any]) -> str:
    event = step.event
    # A reassignment puts the event's broker first, and `value` picks which other broker is left out.
    others = [broker for broker in range(len(BROKERS)) if broker != event.broker]
    target = [event.broker, *(broker for index, broker in enumerate(others) if index != event.value)]
    text = _EVENTS[event.event].format(
        broker=BROKERS[event.broker], target=f"[{_join_names(target)}]", size=event.value + 1
    )
    if event.event == "restart" and before["brokers"][event.broker]["failed_directory"]:
        text += " without its failed directory" if event.value else " with a new disk"
    elif event.event == "start-without-elr" and event.value:
        text += ", and with a static min.insync.replicas of 1 on the brokers only"
    elif event.event == "metadata" and event.value:
        text += f", except for the last {count_text(event.value, 'changes')}"
    return text if step.error == "NONE" else f"{text}: {step.error}"


def _list_facts(state: Mapping[str, Any]) -> dict[str, list[str]]:
    """What is true of each party, in phrases that are shown when they become true."""
    controller = state["controller"]
    leader = "no leader" if controller["leader"] == NOBODY else f"leader {BROKERS[controller['leader']]}"
    controller_facts = [
        f"{leader} in epoch {controller['leader_epoch']}",
        f"replicas [{_join_names(controller['replicas'])}]",
        *(f"{name} {{{_join_names(controller[name.lower()])}}}" for name in ("ISR", "ELR", "fenced")),
        f"min ISR {controller['min_isr']}",
    ]
    return {
        "controller": controller_facts,
        **{name: list(_broker_facts(broker)) for name, broker in zip(BROKERS, state["brokers"], strict=True)},
        "acknowledged": [f"m{record}" for record in state["acknowledged"]],
    }


def _broker_facts(broker: Mapping[str, Any]) -> Iterator[str]:
    start = f" from offset {broker['log_start']}" if broker["log_start"] else ""
    yield f"log [{' '.join(f'm{record}' for record, _ in broker['log'])}]{start}"
    replica = broker["replica"]
    if replica is None:
        yield "no online replica"
        return
    # Only a leader's view has an ISR.
    if "isr" in replica:
        yield f"leads epoch {replica['leader_epoch']}"
        proposal = (
            f" and proposal {{{_join_names(replica['proposal'])}}}" if replica["proposal"] else " and no proposal"
        )
        yield f"ISR {{{_join_names(replica['isr'])}}}{proposal}"
        yield from (
            f"{BROKERS[follower]} at {end}" for follower, end in enumerate(replica["follower_offsets"]) if end >= 0
        )
    else:
        leader = "no leader" if replica["leader"] == NOBODY else BROKERS[replica["leader"]]
        yield f"follows {leader} in epoch {replica['leader_epoch']}"
    yield f"high watermark {replica['high_watermark']}"
    yield f"min ISR {replica['min_isr']}"


def _violation_text(violation: Violation) -> str:
    names = [BROKERS[broker] for broker in violation.brokers]
    if violation.exception:
        return f"The event throws {violation.exception}."
    if len(names) == 1:
        return f"{names[0]} leads without m{violation.record}, which was acknowledged at offset {violation.offset}."
    return f"{' and '.join(names)} hold different records at offset {violation.offset}, below both high watermarks."


def _join_names(brokers: Iterable[int]) -> str:
    return ", ".join(BROKERS[broker] for broker in brokers)
