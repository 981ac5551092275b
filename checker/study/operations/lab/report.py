"""Formats the result of `tidegauge lab run`: what the model's trace predicts, beside what real brokers did.

A scenario is a fixed script with no trace, and so has no predictions. A control run repeats the faults with a
protective setting, and a patched run with the user's classes. Steps are forced either by a relay (a proxy that holds
messages) or by signals.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.text import (
    BLANK,
    Line,
    Piece,
    Style,
    count_text,
    faint,
    grid,
    line,
    listed,
    plain,
    wrapped,
)
from tidegauge.checker.study.operations.lab.patch import Patch
from tidegauge.checker.study.operations.lab.predictions import EpochAnswer, View
from tidegauge.checker.study.operations.lab.run import LabResult, Records
from tidegauge.model.errors import ExitCode

SCHEMA: Final = "tidegauge/lab/1"
_STYLES: Final = {ExitCode.PASSED: Style.GOOD, ExitCode.FAILED: Style.BAD, ExitCode.INCONCLUSIVE: Style.WARNING}


def lab_document(result: LabResult) -> dict[str, Any]:
    scenario = [{"step": step.step, "observed": asdict(step.observed)} for step in result.steps]
    return {
        "schema": SCHEMA,
        "spec": result.name,
        "kafka": result.settings.version,
        "brokers": result.brokers,
        "settings": dict(result.settings.values),
        "controls": dict(result.settings.controls),
        "passed": result.passed,
        "as_predicted": result.as_predicted,
        "first_difference": result.first_difference,
        "steps": [] if result._is_scenario else [asdict(step) for step in result.steps],
        "predicted": _records_document(result.predicted) if result.predicted else None,
        "observed": _records_document(result.observed),
        "offsets_for_leader_epoch": [asdict(query) for query in result.queries],
        "follows_trace": result._follows_trace,
        "violation": asdict(result.violation) if result.violation else None,
        "forced_by": "relay" if result.settings._has_relay else "signals",
        "interventions": [asdict(intervention) for intervention in result.interventions],
        "pauses": [asdict(pause) for pause in result.pauses],
        "reads": [asdict(read) for read in result._history.reads],
        "acknowledged_at": dict(result._history.offsets),
        "consumer": asdict(result._history.consumer) if result._history.consumer else None,
        "notes": list(result._notes),
        "scenario": scenario if result._is_scenario else None,
        "patch": _patch_document(result.settings._patch) if result.settings._patch else None,
        "accepts_writes": result._accepts_writes,
    }


def _patch_document(patch: Patch) -> dict[str, Any]:
    return {
        "nodes": list(patch.nodes),
        "directory": str(patch.folder),
        "fixes": list(patch.fixes),
        "classes": patch.classes,
        "sha256": patch.digest,
    }


def _records_document(records: Records) -> dict[str, Any]:
    return {**asdict(records), "lost": records.lost}


def lab_lines(result: LabResult, keep: Path | None, width: int) -> Iterator[Line]:
    settings = result.settings
    title = f"{result.name} on Kafka {settings.version}, {count_text(result.brokers, 'brokers')}"
    yield from wrapped(title, width, Style.HEADING)
    yield from wrapped(", ".join(map("=".join, settings.values.items())), width, Style.FAINT)
    if patch := settings._patch:
        names = ", ".join(patch.fixes or [name.rpartition(".")[2] for name in patch.classes])
        yield from wrapped(f"Patched nodes: {', '.join(patch.nodes)}", width)
        yield from wrapped(f"{'Fixes' if patch.fixes else 'Classes'} in {patch.folder}: {names}", width)
    yield BLANK
    entries = [
        [plain(""), faint("predicted"), faint("observed")],
        *_tabulate_steps(result),
        *_tabulate_recovery(result),
    ]
    if result._is_scenario:  # nothing is predicted
        entries = [entry[::2] if isinstance(entry, list) else entry for entry in entries]
    # Align all table rows (the lists) together, then put them back between the headings.
    rows = iter(grid([entry for entry in entries if isinstance(entry, list)], margin="      "))
    yield from (next(rows) if isinstance(entry, list) else entry for entry in entries)
    yield BLANK
    for note in (*result._notes, *_explain_tolerances(result)):
        yield from wrapped(note, width, Style.FAINT)
    yield from _describe_interventions(result, width)
    yield BLANK
    yield from wrapped(_compose_verdict(result), width, _STYLES[result._exit_code])
    if keep is not None:
        yield line(f"The nodes' data and logs are in {keep}")


def _row(label: str, predicted: str, observed: str, differs: bool) -> list[Piece]:
    return [faint(label), plain(predicted), (f"{observed} !", Style.BAD) if differs else plain(observed)]


def _tabulate_steps(result: LabResult) -> Iterator[Line | list[Piece]]:
    """Under each step, the values that it changed on either side."""
    last_shown: dict[str, tuple[str, str]] = {}
    for number, step in enumerate(result.steps, start=1):
        yield line(f"{number:>3} {step.step}")
        for (label, fields, predicted), (_, _, observed) in zip(
            _describe_view(step.predicted), _describe_view(step.observed), strict=True
        ):
            if last_shown.get(label, ("none", "none")) != (predicted, observed):
                last_shown[label] = predicted, observed
                yield _row(
                    label, predicted, observed, predicted != observed and not fields.isdisjoint(step.differences)
                )


def _describe_view(view: View) -> Iterator[tuple[str, set[str], str]]:
    """Yield each row's label, the fields of the view that it shows, and its text."""
    yield "leader", {"leader", "leader_epoch"}, f"{view.leader or 'none'}, epoch {view.leader_epoch}"
    yield "ISR", {"isr"}, _join_names(view.isr)
    yield "ELR", {"elr"}, _join_names(view.elr)
    for name, log in view.logs.items():
        yield f"log of {name}", {"logs"}, _join_names(log)
    yield "acknowledged", {"acknowledged"}, _join_names(view.acknowledged)
    yield "consumer read", {"consumed"}, _join_names(view.consumed)


def _tabulate_recovery(result: LabResult) -> Iterator[Line | list[Piece]]:
    yield BLANK
    yield line("After recovery, with every replica in sync")
    deletes = result.observed.deleted or (result.predicted and result.predicted.deleted)
    fields = ["acknowledged"]
    if deletes:
        fields.append("deleted")
    for field in (*fields, "read_back", "lost"):
        predicted = _join_names(getattr(result.predicted, field)) if result.predicted else "no prediction"
        observed = _join_names(getattr(result.observed, field))
        is_compared = result.predicted is not None and field in ("read_back", "lost")
        yield _row(field.replace("_", " "), predicted, observed, is_compared and predicted != observed)
    if result._is_scenario:
        return
    if not result.queries:
        yield line("OffsetsForLeaderEpoch not compared: the trace does not predict this state.")
        return
    yield line("OffsetsForLeaderEpoch (broker, current leader epoch, requested epoch)")
    for query in result.queries:
        label = f"{query.replica}, {query.current_leader_epoch}, {query.leader_epoch}"
        yield _row(
            label,
            _format_epoch_answer(query.predicted),
            _format_epoch_answer(query.observed),
            query.predicted != query.observed,
        )


def _explain_tolerances(result: LabResult) -> Iterator[str]:
    """Explains the unequal values that do not count as differences."""
    agreeing_steps = [step for step in result.steps if not step.differences]
    if any(step.predicted.acknowledged != step.observed.acknowledged for step in agreeing_steps):
        yield "Kafka acknowledges as soon as it can; the model takes a separate step."
    if any(step.predicted.consumed != step.observed.consumed for step in agreeing_steps):
        yield "The Java consumer reads as soon as it can; the model takes a separate step."
    if names := sorted({name for step in agreeing_steps for name in set(step.predicted.elr) ^ set(step.observed.elr)}):
        yield f"The ELR membership of {listed(names)} is not compared: it results from setting up the initial state."


def _describe_interventions(result: LabResult, width: int) -> Iterator[Line]:
    """What it took to force the run."""
    if result.settings._has_relay:
        method = (
            "A relay delayed messages, with request timeouts raised to an hour. It repeated or withheld heartbeats, "
            "so that sessions expired only where a step has it."
        )
    else:
        pauses = listed([f"{pause.broker} for {pause.seconds} s" for pause in result.pauses])
        method = "No relay, and Kafka's default timeouts." + (pauses and f" Paused: {pauses}.")
    if not result.interventions:
        yield from wrapped(f"{method} The run needed nothing but delays, pauses and kills.", width)
        return
    yield from wrapped(f"{method} Beyond delays, pauses and kills, the run needed:", width)
    for intervention in result.interventions:
        when = f"step {intervention.step}" if intervention.step else "setup"
        first_line, *other_lines = wrapped(
            f"{when}, {intervention.kind.replace('-', ' ')}: {intervention.what}", width, margin="    "
        )
        yield line(first_line.text[2:])
        yield from other_lines


def _join_names(names: Sequence[str]) -> str:
    return ", ".join(names) or "none"


def _format_epoch_answer(answer: EpochAnswer) -> str:
    if isinstance(answer, str):
        return answer
    return "undefined" if answer == (-1, -1) else f"epoch {answer[0]} ends at {answer[1]}"


def _compose_verdict(result: LabResult) -> str:
    lost = result.observed.lost
    violation = result.violation
    noun = "record" if len(lost) == 1 else "records"
    loss = f"Kafka lost the acknowledged {noun} {listed(lost)}" if lost else "no acknowledged record was lost"
    sentences = [_compose_headline(result, loss)]
    is_about_loss = violation and violation.property in ("NoAcknowledgedLoss", "Durability")
    is_changed = result.settings.controls or result.settings._patch
    if violation and not is_about_loss and (lost or is_changed):
        sentences.append(loss[0].upper() + loss[1:])
    if is_changed and not result.observed.acknowledged:
        sentences.append("This run acknowledged no record at all")
    if (consumer := result._history.consumer) and consumer.error:
        sentences.append(f"The Java consumer threw {consumer.error}")
    if result._accepts_writes is not None:
        sentences.append(f"After recovery, the partition {'accepts' if result._accepts_writes else 'refuses'} writes")
    if not result._follows_trace:
        where = f"at step {result.first_difference}" if result.first_difference else "after recovery"
        trace = "the trace of unpatched Kafka" if result.settings._patch else "the trace"
        sentences.append(f"The cluster first differs from {trace} {where} (marked !)")
    elif violation and violation.outcome != "observed" and not result._is_scenario:
        sentences.append("The compared values agree with the trace at every step")
    return ". ".join(sentences) + "."


def _compose_headline(result: LabResult, loss: str) -> str:
    violation = result.violation
    controls = result.settings.controls
    control = f"Control run with {listed([*map('='.join, controls.items())])}" if controls else ""
    if result.settings._patch:
        control = f"Patched {control[0].lower()}{control[1:]}" if control else "Patched run"
    if violation is None:
        return f"{control or ('As predicted' if result.as_predicted else 'Not as predicted')}: {loss}"
    name = violation.property
    if violation.outcome == "not-checked":
        label = "Inconclusive" if result._follows_trace else "Not as predicted"
        claim = f"{name} was not checked"
    elif violation.outcome == "not-observed":
        label = "Not reproduced"
        claim = f"a violation of {name} was not observed"
    else:
        label = "Reproduced" if result.as_predicted else "Not as predicted"
        claim = f"{name} is violated"
    return f"{control or label}: {claim}. {violation.evidence[0].upper()}{violation.evidence[1:]}"
