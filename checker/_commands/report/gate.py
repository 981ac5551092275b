"""The report of `gate`: passed or failed, a sentence for each spec, and details of what is not as expected."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, Final

from tidegauge.checker._base.files import readable
from tidegauge.checker._base.text import BLANK, Line, Style, faint, grid, line, plain, seconds_text, wrapped
from tidegauge.checker._commands.report._gate.content import Entry, entries, heading, notes
from tidegauge.checker._commands.report.findings import Repository, counterexample, place_in_spec, status, totals
from tidegauge.checker._commands.report.result import result_document
from tidegauge.checker._commands.suite.judgement import Finding, Gate, SpecResult
from tidegauge.checker.spec.wording import explaining

SCHEMA: Final = "tidegauge/gate/1"

_STYLES: Final = {"passed": Style.GOOD, "failed": Style.BAD, "inconclusive": Style.WARNING, "error": Style.BAD}

#: Where traces are, by spec and invariant.
TraceFolder = Mapping[str, Mapping[str, Path]]


def gate_report(
    gate: Gate, stored: TraceFolder, repository: Repository, width: int, seconds: float | None = None
) -> tuple[Line, ...]:
    """The whole report. `seconds` is how long it all took."""
    return tuple(_lines(gate, stored, repository, width, seconds))


def _lines(
    gate: Gate, stored: TraceFolder, repository: Repository, width: int, seconds: float | None
) -> Iterator[Line]:
    found = entries(gate, repository)
    yield line(heading(gate), Style.BAD if gate.exit_code else Style.GOOD)
    rows = grid([[(each.status, _STYLES[each.status]), plain(each.name), faint(each.time)] for each in found], "")
    for each, row in zip(found, rows, strict=True):
        yield from (row, *wrapped(each.sentence, width, margin="  "))
    for each in (each for each in found if each.items):
        yield from _details(each, stored.get(each.name, {}), width)
    yield BLANK
    for text in notes(gate):
        yield from wrapped(text, width)
    took = "" if seconds is None else f" Took {seconds_text(seconds)}."
    yield from wrapped(f"{totals(gate)}{took}", width, Style.HEADING)


def _details(entry: Entry, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    yield from (BLANK, *wrapped(entry.name, width, Style.HEADING))
    for label, finding, place, is_warning in entry.items:
        yield from wrapped(f"{label}: {finding.sentence}", width, Style.WARNING if is_warning else Style.BAD, "  ")
        yield line(place, Style.FAINT, "    ")
    for trace in entry.traces:
        yield from (BLANK, *entry.lines(trace, width))
    yield from wrapped(entry.undecided, width, Style.FAINT)
    if stored and (spec := entry.judged.spec):
        yield from (BLANK, *(line(f"  {explaining(spec, path)}") for path in stored.values()))


# The document


def gate_document(gate: Gate, stored: TraceFolder, repository: Repository) -> dict[str, Any]:
    """What other programs read; `docs/result.schema.json` describes it."""
    return {
        "schema": SCHEMA,
        "exit_code": gate.exit_code,
        "summary": totals(gate),
        "specs": [_spec(judged, stored.get(judged.name, {}), repository) for judged in gate.specs],
        "skipped": list(gate.skipped),
        "remarks": list(gate.remarks),
    }


def _spec(judged: SpecResult, stored: Mapping[str, Path], repository: Repository) -> dict[str, Any]:
    result = None
    if judged.spec is not None and judged.outcome is not None:
        result = result_document(judged.spec, judged.outcome, stored)
        del result["schema"]
    return {
        "spec": judged.name,
        "file": repository.path(judged.file) or readable(judged.file),
        "status": status(judged),
        "exit_code": judged.exit_code,
        "cached": judged.cached,
        "seconds": round(judged.seconds, 6),
        "findings": [_finding_document(judged, finding, repository) for finding in judged.findings],
        "notices": [_finding_document(judged, notice, repository) for notice in judged.notices],
        "result": result,
    }


def _finding_document(judged: SpecResult, finding: Finding, repository: Repository) -> dict[str, Any]:
    place = place_in_spec(judged, finding)
    trace = counterexample(judged, finding)
    sentences = trace.sentences() if trace else ()
    return {
        "about": finding.about.value,
        "name": finding.name,
        "kind": finding.kind.value,
        "text": finding.sentence,
        "file": repository.path(place.file) or readable(place.file),
        "line": place.line,
        "steps": list(sentences),
    }
