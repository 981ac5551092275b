"""Writes the result of `tidegauge compare` as HTML: an index with the table, and a page for each counterexample.

The table has a row for each spec and a column for each property. If a spec violates Durability, that cell gives the
number of steps and links to their page. If the spec expected otherwise (a `surprise`), the cell says what it expected.

The index has no scripts and fetches nothing, and the same results give the same bytes.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from tidegauge.checker._base.files import SIGN
from tidegauge.checker._base.text import steps_text
from tidegauge.checker._commands.export.page import page
from tidegauge.checker._commands.export.template import filled
from tidegauge.checker._commands.report.compare import legend, reasons, sections, title_of, totals
from tidegauge.checker._commands.report.compare_table import (
    MARK,
    REPLAYED,
    UNASKED,
    explored_text,
    properties,
    same_bounds,
    verdict_text,
)
from tidegauge.checker._commands.report.meaning import meaning_notes
from tidegauge.checker._commands.report.page_names import page_names
from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker._core.results.outcome import surprise
from tidegauge.checker._core.trace.trace_file import reread
from tidegauge.checker.spec.wording import bounds_text, rules_text

INDEX: Final = "index.html"

#: File names of pages, by spec and invariant.
Names = Mapping[tuple[str, str], str]


def report_pages(rows: Sequence[Row]) -> dict[str, str]:
    """Return the text of each file of the folder, by name.

    Above the table go each check's warnings, such as "mine: never enabled: elect.", its reasons for being
    inconclusive, and notes such as "What holds in mine assumes that …".
    """
    file_names = page_names(rows)
    pages = {
        file_names[row.spec.name, invariant]: page(reread(text, row.spec), INDEX)
        for row in rows
        for invariant, text in row.traces.items()
    }
    texts = [text for row in rows for text in reasons(row)]
    texts = [*texts, *meaning_notes(rows)]
    return {INDEX: _render_index(rows, file_names, list(dict.fromkeys(texts))), **pages}


def _render_index(rows: Sequence[Row], file_names: Names, notes: Sequence[str]) -> str:
    return filled(
        "report/compare_pages.html",
        sign=SIGN,  # a <meta> tag by which a later run knows that it may replace this folder
        totals=totals(rows, seconds=None),
        surprises=sum(bool(surprise(row.spec, invariant)) for row in rows for invariant in row.outcome.invariants),
        notes=notes,
        tables=[_build_table(section, file_names) for section in sections(rows)],
        # The terminal flags an unexpected result with "!" (`MARK`). The page uses words, so it needs no such entry.
        legend=[(symbol, meaning) for (symbol, _style), meaning in legend(rows) if symbol != MARK],
    )


def _build_table(rows: Sequence[Row], file_names: Names) -> dict[str, Any]:
    """A section; its bounds stand above it if they are those of all rows, else in each row."""
    property_names = properties(rows)
    has_same_bounds = same_bounds(rows)
    return {
        "title": title_of(rows),
        "bounds": bounds_text(rows[0].spec) if has_same_bounds else "",
        "properties": property_names,
        "rows": [
            _build_row(row, file_names, property_names, "" if has_same_bounds else bounds_text(row.spec))
            for row in rows
        ],
    }


def _build_row(row: Row, file_names: Names, property_names: Sequence[str], bounds: str) -> dict[str, Any]:
    cells = dict(_build_cells(row, file_names))
    return {
        "name": row.spec.name,
        "below": [text for text in (row.spec.title, rules_text(row.spec), bounds) if text],
        "cells": [cells.get(name, {**_UNCHECKED_CELL, "name": name}) for name in property_names],
        "explored": explored_text(row.outcome),
    }


def _build_cells(row: Row, file_names: Names) -> Iterator[tuple[str, dict[str, str]]]:
    """The cell of each property. That of a violated one also has the file of its page and a text for screen readers."""
    for invariant in row.outcome.invariants:
        crashes = row.crashes.get(invariant.name, 0)
        steps = steps_text(invariant.steps or 0) + (f", {crashes} of them a crash" if crashes else "")
        # A counterexample that was replayed from a stored run, and not searched for, may not be a shortest one.
        replay_suffix = f" {REPLAYED}" if row.outcome._account.replayed else ""
        yield (
            invariant.name,
            # An `unexercised` invariant holds, but the bounds never reach the case that it is about, so it must not
            # look like a pass.
            {
                "name": invariant.name,
                "verdict": "inconclusive" if invariant.unexercised else invariant.verdict.value,
                "expected": surprise(row.spec, invariant),
                "text": verdict_text(row, invariant).strip() + replay_suffix,
                "page": file_names.get((row.spec.name, invariant.name), ""),
                "label": f"{steps}: how {invariant.name} is violated in {row.spec.name}",
            },
        )


_UNCHECKED_CELL: Final = {"verdict": "unasked", "expected": "", "text": UNASKED, "page": ""}
