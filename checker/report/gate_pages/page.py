"""Writes the result of a gate as pages: a summary in Markdown for a CI job, and a folder of HTML.

Both begin with a table of the specs. A project then gets its page for a review, and any other spec a section for its
unexpected findings. The HTML has no times, so the same findings give the same bytes.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from tidegauge.checker.base.text import Style
from tidegauge.checker.commands.suite.gated import Gate
from tidegauge.checker.core.trace.trace_file import StoredTrace, reread
from tidegauge.checker.report.blocks import Block, Cell, Fact, Heading, Paragraph, Quoting, Table
from tidegauge.checker.report.findings import Repository, totals
from tidegauge.checker.report.folder import INDEX
from tidegauge.checker.report.gate_pages.content import Entry, entries, heading, notes
from tidegauge.checker.report.gate_pages.earlier_pages import label_page, list_other_pages
from tidegauge.checker.report.gate_pages.review_runs import show_counterexample
from tidegauge.checker.report.layouts.markdown import lay_out_markdown
from tidegauge.checker.report.page_names import choose_page_name, page_names

#: GitHub refuses a summary of more than a mebibyte; reviews and then counterexamples are left out to fit.
MOST_BYTES: Final = 900_000
_HEADER: Final = ("status", "spec", "result")

#: The blocks of each project's page, by the spec's name.
Reviews = Mapping[str, Sequence[Block]]


def write_summary(gate: Gate, repository: Repository, reviews: Reviews | None = None) -> str:
    for shown_reviews, with_traces in ((reviews or {}, True), ({}, True), ({}, False)):
        text = lay_out_markdown(_describe_summary(gate, repository, shown_reviews, with_traces))
        if len(text.encode()) <= MOST_BYTES:
            break
    return text


def _describe_summary(gate: Gate, repository: Repository, reviews: Reviews, with_traces: bool) -> Iterator[Block]:
    spec_entries = entries(gate, repository)
    yield Heading(heading(gate), 1)
    yield Table((*_HEADER, "time"), [[*_build_row(entry), Cell(entry.time)] for entry in spec_entries])
    for entry in spec_entries:
        for block in reviews.get(entry.gated.name, ()):  # each is a section here
            yield replace(block, level=block.level + 1) if isinstance(block, Heading) else block
        if entry.gated.name not in reviews:
            yield from _describe_problems(entry, with_traces)
    yield from map(Paragraph, (*notes(gate, without=reviews), f"tidegauge gate: {totals(gate)}"))


def _build_row(entry: Entry, links: Sequence[Cell] = ()) -> list[Cell]:
    return [Cell(entry.status, entry.style), Cell(entry.name), Cell(Quoting(entry.sentence), notes=links)]


def _describe_problems(entry: Entry, with_traces: bool = True) -> Iterator[Block]:
    if entry.items:
        yield Heading(entry.name, 2, entry.style)
    for label, finding, place, style in entry.items:
        yield Fact(label, Quoting(f"{finding.sentence} ({place})"), style)
    for trace in entry.traces if with_traces else ():
        assert entry.gated.spec is not None
        yield Heading(f"Counterexample to {trace.predicate.name}", 3)
        picture_spec = entry.gated.spec._resized(dict(trace.bounds)) if trace.bounds else entry.gated.spec
        stored_traces = [StoredTrace(same_trace, picture_spec, "") for same_trace in entry.list_same_traces(trace)]
        yield from show_counterexample(entry.gated.spec, stored_traces)
    yield Paragraph(entry.undecided, Style.FAINT)


def gate_pages(
    gate: Gate, repository: Repository, reviews: Reviews, folder: Path, other_pages: Mapping[str, str]
) -> tuple[dict[str, str], list[str]]:
    """Return the text of each page by its file name, and the file names of the reviews. The index also lists the
    `other_pages`, the titles of the earlier pages that stay in the `folder`, by file name.
    """
    from tidegauge.checker.commands.export.page import page
    from tidegauge.checker.report.layouts.html import lay_out_page

    spec_entries = entries(gate, repository)
    used_names = [INDEX, *(path.name for path in folder.glob("*"))]
    file_names = page_names(gate.results, used_names)
    used_names += file_names.values()
    pages = {}
    review_files: list[str] = []
    rows = []
    for entry in spec_entries:
        links = []
        label = label_page(folder, Path(entry.gated.file))
        for name, text in entry.gated.result.traces.items() if entry.gated.result else ():
            assert entry.gated.result is not None
            spec = entry.gated.result.checked_spec
            stored = reread(text, spec)
            # With its spec attached, an unexpected counterexample gets its cause.
            trace = next((trace for trace in entry.traces if trace.predicate.name == name), stored.trace)
            links.append(Cell(f"Step through {name}", link=file_names[entry.gated.result.spec.name, name]))
            pages[links[-1].link] = page(replace(stored, trace=trace), INDEX) + label
        if review := reviews.get(entry.gated.name):
            review_files.append(choose_page_name(entry.name.replace("/", "-"), [*used_names, *pages]))
            pages[review_files[-1]] = lay_out_page(review, [Cell("All specs", link=INDEX), *links]) + label
            links.insert(0, Cell("The design and its assumptions, for a review", link=review_files[-1]))
        rows.append(_build_row(entry, links))
    index: list[Block] = [Heading(heading(gate), 1, Style.BAD if gate.exit_code else Style.GOOD), Table(_HEADER, rows)]
    index += (block for entry in spec_entries for block in _describe_problems(entry))
    index += map(Paragraph, notes(gate))
    index += list_other_pages(other_pages)
    return {INDEX: lay_out_page(index), **pages}, review_files


def write_interim_index(other_pages: Mapping[str, str]) -> str:
    """Return the index that stands until this gate writes its own."""
    from tidegauge.checker.report.layouts.html import lay_out_page

    return lay_out_page([Heading("The last gate has not finished", 1, Style.WARNING), *list_other_pages(other_pages)])
