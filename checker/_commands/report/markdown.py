"""Writes the result of a gate (the CI check of specs) as Markdown, for the summary page of a CI job.

A table has a row for each spec, and a section follows for each spec with unexpected findings or notices.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from tidegauge.checker._base.text import one_line, text_of
from tidegauge.checker._commands.report._gate.content import Entry, entries, heading, notes
from tidegauge.checker._commands.report.findings import Repository, totals
from tidegauge.checker._commands.suite.judgement import About, Gate

#: GitHub refuses a summary of more than a mebibyte; counterexamples that would not fit are left out.
MOST_BYTES: Final = 900_000

_MARKS: Final = {"passed": "✅", "failed": "❌", "inconclusive": "❔", "error": "❌"}


def markdown(gate: Gate, repository: Repository) -> str:
    """The text of the page."""
    with_traces = True
    text = "".join(f"{line}\n" for line in _generate_lines(gate, repository, with_traces))
    if len(text.encode()) > MOST_BYTES:
        text = "".join(f"{line}\n" for line in _generate_lines(gate, repository, not with_traces))
    return text


def _generate_lines(gate: Gate, repository: Repository, with_traces: bool) -> Iterator[str]:
    spec_entries = entries(gate, repository)
    yield from (f"## {heading(gate)}", "")
    if spec_entries:
        yield from ("| | spec | result | time |", "|---|---|---|---|")
    for entry in spec_entries:
        mark = _MARKS[entry.status]
        yield f"| {mark} {entry.status} | {code(entry.name)} | {escaped(entry.sentence)} | {entry.time} |"
    yield ""
    for entry in (entry for entry in spec_entries if entry.items):
        yield from _format_details(entry, with_traces)
    yield from (f"{escaped(text)}\n" for text in (*notes(gate), f"tidegauge gate: {totals(gate)}"))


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
            # The fence must be longer than any run of backquotes in the user's text.
            fence = "`" * max(3, 1 + max((len(run) for run in re.findall("`+", text)), default=0))
            yield from (f"{fence}text", text.rstrip("\n"), fence, "", "</details>", "")
    if entry.undecided:
        yield from ("<details><summary>Other properties</summary>", "", escaped(entry.undecided), "", "</details>", "")


def escaped(text: str) -> str:
    """Text in which nothing is markup."""
    return re.sub(r"([\\`*_{}\[\]<>()#+!|~&])", r"\\\1", one_line(" ".join(text.split())))


def code(text: str) -> str:
    """Text as code, in a table or outside: between more backquotes than it has in a row."""
    ticks = "`" * (1 + max((len(run) for run in re.findall("`+", text)), default=0))
    space = " " if text.startswith("`") or text.endswith("`") else ""
    shown = one_line(" ".join(text.split())).replace("|", "\\|")
    return f"{ticks}{space}{shown}{space}{ticks}"


def code_in_html(text: str) -> str:
    """Names of invariants are identifiers; anything else is escaped."""
    return f"<code>{text.replace('&', '&amp;').replace('<', '&lt;')}</code>"
