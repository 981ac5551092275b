"""Writes the result of a gate (the CI check of specs) as Markdown, for the summary page of a CI job.

A table has a row for each spec, and a section follows for each project, as on its page for a review. Any other spec has
a section only for unexpected findings or notices.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Final

from tidegauge.checker._base.text import one_line, printable, text_of
from tidegauge.checker._commands.report._gate.blocks import Code, Review, Table
from tidegauge.checker._commands.report._gate.content import Entry, entries, heading, notes
from tidegauge.checker._commands.report.findings import Repository, totals
from tidegauge.checker._commands.suite.judgement import About, Gate

#: GitHub refuses a summary of more than a mebibyte; reviews and then counterexamples are left out to fit.
MOST_BYTES: Final = 900_000

_MARKS: Final = {"passed": "✅", "failed": "❌", "inconclusive": "❔", "error": "❌"}


def markdown(gate: Gate, repository: Repository, *, _reviews: Mapping[str, Review] | None = None) -> str:
    """The text of the page."""
    for reviews, with_traces in ((_reviews or {}, True), ({}, True), ({}, False)):
        text = "".join(f"{line}\n" for line in _generate_lines(gate, repository, reviews, with_traces))
        if len(text.encode()) <= MOST_BYTES:
            break
    return text


def _generate_lines(
    gate: Gate, repository: Repository, reviews: Mapping[str, Review], with_traces: bool
) -> Iterator[str]:
    spec_entries = entries(gate, repository)
    yield from (f"## {heading(gate)}", "")
    if spec_entries:
        yield from ("| | spec | result | time |", "|---|---|---|---|")
    for entry in spec_entries:
        mark = _MARKS[entry.status]
        yield f"| {mark} {entry.status} | {code(entry.name)} | {escaped(entry.sentence)} | {entry.time} |"
    yield ""
    for entry in spec_entries:
        if entry.judged.name in reviews:
            yield from _format_review(reviews[entry.judged.name])
        elif entry.items:
            yield from _format_details(entry, with_traces)
    yield from (f"{escaped(text)}\n" for text in (*notes(gate, without=reviews), f"tidegauge gate: {totals(gate)}"))


def _format_review(review: Review) -> Iterator[str]:
    yield f"### {_MARKS[review.status]} {code(review.name)}: {review.status.upper()}\n"
    if review.title:
        yield f"Title: {escaped(review.title)}\n"
    for section_heading, blocks in review.sections.items():
        yield f"#### {section_heading}\n"
        for block in blocks:
            match block:
                case str():
                    yield f"{escaped(block)}\n"
                case Table((), rows):
                    yield from (*(f"- **{escaped(label)}**: {escaped(text)}" for label, text in rows), "")
                case Table(header, rows):
                    cells = [header, ["---"] * len(header), *rows]
                    yield from (*(f"| {' | '.join(map(escaped, row))} |" for row in cells), "")
                case Code(caption, text, language):
                    yield from (f"##### {escaped(caption)}\n", _fence(printable(text.expandtabs(4)), language), "")


def _fence(text: str, language: str) -> str:
    # The fence must be longer than any run of backquotes in the user's text.
    fence = "`" * max(3, 1 + max((len(run) for run in re.findall("`+", text)), default=0))
    return "\n".join((f"{fence}{language}", text.rstrip("\n"), fence))


def _format_details(entry: Entry, with_traces: bool) -> Iterator[str]:
    yield from (f"### {_MARKS[entry.status]} {code(entry.name)}", "")
    for label, finding, place, _ in entry.items:
        subject = "" if finding.about is About.SPEC else f"{code(finding.name)} "
        yield f"- **{label}**: {subject}{escaped(finding.text)} ({code(place)})"
    yield ""
    if with_traces:
        for trace in entry.traces:
            text = text_of(entry.lines(trace, 100))
            yield from (f"<details open><summary>Counterexample to {code_in_html(trace.predicate.name)}</summary>", "")
            yield from (_fence(text, "text"), "", "</details>", "")
    if entry.undecided:
        yield from ("<details><summary>Other properties</summary>", "", escaped(entry.undecided), "", "</details>", "")


def escaped(text: str) -> str:
    """Text in which nothing is markup."""
    return re.sub(r"([\\`*_{}\[\]<>()#+!|~&$])", r"\\\1", one_line(" ".join(text.split())))


def code(text: str) -> str:
    """Text as code, in a table or outside: between more backquotes than it has in a row."""
    ticks = "`" * (1 + max((len(run) for run in re.findall("`+", text)), default=0))
    space = " " if text.startswith("`") or text.endswith("`") else ""
    shown = one_line(" ".join(text.split())).replace("|", "\\|")
    return f"{ticks}{space}{shown}{space}{ticks}"


def code_in_html(text: str) -> str:
    """Names of invariants are identifiers; anything else is escaped."""
    return f"<code>{text.replace('&', '&amp;').replace('<', '&lt;')}</code>"
