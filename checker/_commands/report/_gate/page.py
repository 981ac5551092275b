"""Writes the result of a gate (the CI check of specs) as HTML: an index, and a page for each project and
counterexample.

The index and the projects' pages have no scripts or times, so the same findings give the same bytes.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from tidegauge.checker._base.files import SIGN
from tidegauge.checker._commands.export.page import page
from tidegauge.checker._commands.export.svg import svg
from tidegauge.checker._commands.export.template import filled
from tidegauge.checker._commands.report._gate.blocks import Review
from tidegauge.checker._commands.report._gate.content import entries, heading, notes
from tidegauge.checker._commands.report.compare_pages import INDEX
from tidegauge.checker._commands.report.findings import Repository
from tidegauge.checker._commands.report.page_names import choose_page_name, page_names
from tidegauge.checker._commands.suite.gate import rows
from tidegauge.checker._commands.suite.judgement import Gate
from tidegauge.checker._core.trace.trace_file import reread


def gate_pages(gate: Gate, repository: Repository, reviews: Mapping[str, Review]) -> tuple[dict[str, str], list[str]]:
    """Return the text of each page by its file name, and the file names of the reviews."""
    spec_entries = entries(gate, repository)
    file_names = page_names(rows(gate))
    # The workers return traces as text, which `reread` replays.
    stored = {(row.spec.name, name): reread(text, row.spec) for row in rows(gate) for name, text in row.traces.items()}
    pictures = {}
    for key, trace in (
        ((entry.judged.name, trace.predicate.name), trace) for entry in spec_entries for trace in entry.traces
    ):
        # this copy knows its spec, which is needed to explain the cause
        stored[key] = replace(stored[key], trace=trace)
        pictures[key] = svg(stored[key])
    pages = {file_names[key]: page(stored_trace, INDEX) for key, stored_trace in stored.items()}
    review_files = {}
    for name, review in reviews.items():
        review_files[name] = choose_page_name(review.name.replace("/", "-"), [INDEX, *pages])
        pages[review_files[name]] = filled("report/_gate/review.html", review=review, draw=svg)
    template_values = {
        "reviews": review_files,
        "heading": heading(gate),
        "entries": spec_entries,
        "notes": list(notes(gate)),
        "pictures": pictures,
    }
    index = filled(
        "report/_gate/page.html", sign=SIGN, has_failed=bool(gate.exit_code), pages=file_names, **template_values
    )
    return {INDEX: index, **pages}, [*review_files.values()]
