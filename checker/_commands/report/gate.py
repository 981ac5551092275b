"""The text and JSON reports of `tidegauge gate`, the CI check that compares specs with their expectations.

The text says whether the gate passed, has a row for each spec, and then a section for each spec that has more to show.
The sections of failed specs come last, since a terminal or a CI log shows the end.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, Final

from tidegauge.checker._base.cache import version_of
from tidegauge.checker._base.text import BLANK, Line, Style, faint, grid, line, plain, seconds_text, wrapped
from tidegauge.checker._commands.report._gate.content import entries, heading, notes
from tidegauge.checker._commands.report._gate.section import format_section
from tidegauge.checker._commands.report.findings import Repository, counterexample, place_in_spec, status, totals
from tidegauge.checker._commands.report.result import result_document
from tidegauge.checker._commands.suite.digest import compute_digest
from tidegauge.checker._commands.suite.judgement import Finding, Gate, SpecResult
from tidegauge.checker._commands.suite.verdict import add_objections

SCHEMA: Final = "tidegauge/gate/1"

_STYLES: Final = {"passed": Style.GOOD, "failed": Style.BAD, "inconclusive": Style.WARNING, "error": Style.BAD}

#: Where traces are, by spec and invariant.
TraceFolder = Mapping[str, Mapping[str, Path]]


def gate_report(
    gate: Gate, stored: TraceFolder, repository: Repository, width: int, seconds: float | None = None
) -> tuple[Line, ...]:
    """The whole report. `seconds` is how long it all took."""
    return tuple(_generate_lines(gate, stored, repository, width, seconds))


def _generate_lines(
    gate: Gate, stored: TraceFolder, repository: Repository, width: int, seconds: float | None
) -> Iterator[Line]:
    spec_entries = entries(gate, repository)
    yield line(heading(gate), Style.BAD if gate.exit_code else Style.GOOD)
    rows = grid(
        [[(entry.status, _STYLES[entry.status]), plain(entry.name), faint(entry.time)] for entry in spec_entries], ""
    )
    for entry, row in zip(spec_entries, rows, strict=True):
        yield row
        # A user's spec is shown in full below, so it needs a summary here only if it has a counterexample.
        if entry.traces or not entry.is_shown_in_full:
            yield from wrapped(entry.sentence, width, margin="  ")
    failures: list[Line] = []
    for entry in spec_entries:
        if entry.items or entry.is_shown_in_full:
            section = format_section(entry, stored.get(entry.judged.name, {}), width)
            if entry.judged.exit_code:
                failures += section
            else:
                yield from section
    if footnotes := [*notes(gate, without=[entry.judged.name for entry in spec_entries if entry.is_shown_in_full])]:
        yield BLANK
    for text in footnotes:
        yield from wrapped(text, width)
    yield from (*failures, BLANK)
    took = "" if seconds is None else f" Took {seconds_text(seconds)}."
    yield from wrapped(f"{totals(gate)}{took}", width, Style.HEADING)


# The document


def gate_document(gate: Gate, stored: TraceFolder, repository: Repository) -> dict[str, Any]:
    """What other programs read; `docs/result.schema.json` describes it."""
    return {
        "schema": SCHEMA,
        "version": version_of("tidegauge"),
        "exit_code": gate.exit_code,
        "summary": totals(gate),
        "specs": [
            _spec_document(spec_result, stored.get(spec_result.name, {}), repository) for spec_result in gate.specs
        ],
        "skipped": list(gate.skipped),
        "remarks": list(gate.remarks),
    }


def _spec_document(spec_result: SpecResult, stored: Mapping[str, Path], repository: Repository) -> dict[str, Any]:
    result = None
    if spec_result.spec is not None and spec_result.outcome is not None:
        result = result_document(spec_result.spec, add_objections(spec_result), stored)
        # The result is nested in the gate's document, which has its own schema.
        del result["schema"]
    return {
        "spec": spec_result.name,
        "file": repository.name_file(spec_result.file),
        "digest": spec_result.spec and compute_digest(spec_result.spec),
        "status": status(spec_result),
        "exit_code": spec_result.exit_code,
        "cached": spec_result.cached,
        "seconds": round(spec_result.seconds, 6),
        "findings": [_finding_document(spec_result, finding, repository) for finding in spec_result.findings],
        "notices": [_finding_document(spec_result, notice, repository) for notice in spec_result.notices],
        "result": result,
    }


def _finding_document(spec_result: SpecResult, finding: Finding, repository: Repository) -> dict[str, Any]:
    place = place_in_spec(spec_result, finding)
    sentences: list[str] = []
    if trace := counterexample(spec_result, finding):
        sentences = list(trace.sentences())
    return {
        "about": finding.about.value,
        "name": finding.name,
        "kind": finding.kind.value,
        "text": finding.sentence,
        "file": repository.name_file(place.file),
        "line": place.line,
        "steps": sentences,
    }
