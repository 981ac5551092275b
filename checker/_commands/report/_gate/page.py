"""The gate as a folder of pages. Its index has no scripts or times, so the same findings give the same bytes."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker._base.files import SIGN
from tidegauge.checker._commands.export.page import page
from tidegauge.checker._commands.export.svg import svg
from tidegauge.checker._commands.export.template import filled
from tidegauge.checker._commands.report._gate.content import entries, heading, notes
from tidegauge.checker._commands.report.compare_pages import INDEX
from tidegauge.checker._commands.report.findings import Repository
from tidegauge.checker._commands.report.page_names import page_names
from tidegauge.checker._commands.suite.gate import rows
from tidegauge.checker._commands.suite.judgement import Gate
from tidegauge.checker._core.trace.trace_file import reread


def gate_pages(gate: Gate, repository: Repository) -> dict[str, str]:
    found = entries(gate, repository)
    names = page_names(rows(gate))
    stored = {(row.spec.name, name): reread(text, row.spec) for row in rows(gate) for name, text in row.traces.items()}
    pictures = {}
    for key, trace in (((each.name, trace.predicate.name), trace) for each in found for trace in each.traces):
        stored[key] = replace(stored[key], trace=trace)  # which knows the rules to compare it with
        pictures[key] = svg(stored[key])
    shown = {"heading": heading(gate), "entries": found, "notes": list(notes(gate)), "pictures": pictures}
    index = filled("report/_gate/page.html", sign=SIGN, has_failed=bool(gate.exit_code), pages=names, **shown)
    return {INDEX: index, **{names[key]: page(each, INDEX) for key, each in stored.items()}}
