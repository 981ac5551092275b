"""The text and JSON reports of `check` on a sweep, which is one spec checked at several sizes (points).

A table has the verdicts at each size, and a list has the smallest sizes at which each invariant is violated.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Final

from tidegauge.checker._base.text import BLANK, Line, Piece, Style, faint, grid, line, plain, steps_text, wrapped
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.report.check import STYLE_OF
from tidegauge.checker._commands.report.compare import legend_lines, remarks
from tidegauge.checker._commands.report.compare_table import explored_text, verdict_cells
from tidegauge.checker._commands.report.meaning import meaning_notes
from tidegauge.checker._commands.report.one_screen.objections import name_result
from tidegauge.checker._commands.report.result import compared_document
from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker._commands.suite.sweep import Sweep
from tidegauge.checker._core.results.outcome import InvariantOutcome
from tidegauge.checker.spec._internal.meaning import advise_on_unselected, spec_display_name
from tidegauge.checker.spec.wording import explaining, in_words
from tidegauge.model.language._internal.recovery import RECOVERABILITY

SWEEP: Final = "tidegauge/sweep/1"


def sweep_report(sweep: Sweep, stored: Mapping[str, Mapping[str, Path]], width: int) -> tuple[Line, ...]:
    """The whole report. `stored` says where traces are, by the name of the point and invariant."""
    return tuple(_generate_lines(sweep, stored, width))


def sweep_document(sweep: Sweep, stored: Mapping[str, Mapping[str, Path]]) -> dict[str, Any]:
    """Return the report as JSON data."""
    return {
        "schema": SWEEP,
        "spec": sweep.spec.name,
        "sweep": {bound: list(values) for bound, values in sweep.spec.sweep.items()},
        "verdict": sweep.verdict.value,
        "smallest": {
            name: [sweep.point(row) for row in sweep.smallest(name)] for name in sweep.spec.invariants
        },
        "results": [compared_document(row, stored.get(row.spec.name, {})) for row in sweep.rows],
    }  # fmt: skip


def _generate_lines(sweep: Sweep, stored: Mapping[str, Mapping[str, Path]], width: int) -> Iterator[Line]:
    yield from wrapped(_format_headline(sweep), width, STYLE_OF[sweep.verdict])
    yield BLANK
    fixed = {name: value for name, value in sweep.spec.used_bounds().items() if name not in sweep.spec.sweep}
    if fixed:
        yield from wrapped(f"At every size: {in_words(fixed)}.", width, Style.FAINT)
        yield BLANK
    yield from _format_table(sweep)
    yield BLANK
    yield from legend_lines(sweep.rows, width)
    yield BLANK
    notes = [remark for row in sweep.rows for remark in remarks(row)]
    notes += [(text, Style.WARNING) for text in meaning_notes(sweep.rows)]
    notes += [(objection.text, Style.BAD) for row in sweep.rows for objection in row.outcome._objections]
    if stuck_rows := sweep.with_verdict(RECOVERABILITY, Verdict.VIOLATED):
        text = f"The partition can get stuck with {_describe_sizes(sweep, stuck_rows)}."
        notes.append((f"{text} {advise_on_unselected(sweep.spec, RECOVERABILITY)}", Style.BAD))
    for text, style in notes:
        yield from wrapped(text, width, style)
    if notes:
        yield BLANK
    yield line("Smallest sizes with a violation:", Style.HEADING)
    yield from grid([[plain(name), _describe_smallest(sweep, name)] for name in sweep.spec.invariants])
    yield from _suggest_commands(sweep, stored)


def _format_headline(sweep: Sweep) -> str:
    sizes = len(sweep.rows)
    count = sum(row.outcome.verdict is sweep.verdict for row in sweep.rows)
    where = "at the only size"
    if sizes != 1:
        where = f"at {count} of {sizes} sizes" if count < sizes else "at all sizes"
    return f"{spec_display_name(sweep.spec)}: {name_result(sweep.verdict, sweep.exit_code)} {where}."


def _format_table(sweep: Sweep) -> list[Line]:
    """A row for each size."""
    header: list[Piece] = [plain(""), *((name, Style.HEADING) for name in sweep.spec.invariants)]
    rows = [
        [plain(in_words(sweep.point(row))), *verdict_cells(row)[: len(header) - 1], faint(explored_text(row.outcome))]
        for row in sweep.rows
    ]  # fmt: skip
    return grid([header, *rows])


def _describe_smallest(sweep: Sweep, name: str) -> Piece:
    """`2 nodes (3 steps)`; and whether something smaller may have been missed."""
    smallest = sweep.smallest(name)
    undecided_rows = sweep.with_verdict(name, Verdict.INCONCLUSIVE)
    caveat = f"; inconclusive: {_describe_sizes(sweep, undecided_rows)}" if undecided_rows else ""
    if not smallest:
        return (f"none of these{caveat}", STYLE_OF[Verdict.INCONCLUSIVE if undecided_rows else Verdict.HOLDS])
    points = ", or ".join(f"{in_words(sweep.point(row))} ({_describe_length(row, name)})" for row in smallest)
    return (points + caveat, STYLE_OF[Verdict.VIOLATED])


def _describe_sizes(sweep: Sweep, rows: Sequence[Row]) -> str:
    return "; ".join(in_words(sweep.point(row)) for row in rows)


def _describe_length(row: Row, name: str) -> str:
    return steps_text(_find_invariant(row, name).steps or 0)


def _find_invariant(row: Row, name: str) -> InvariantOutcome:
    return next(invariant for invariant in row.outcome.invariants if invariant.name == name)


def _suggest_commands(sweep: Sweep, stored: Mapping[str, Mapping[str, Path]]) -> Iterator[Line]:
    commands = [
        explaining(row.spec, stored[row.spec.name][name])
        for name in sweep.spec.invariants
        for row in sweep.smallest(name)
        if name in stored.get(row.spec.name, {})
    ]
    if commands:
        yield line("Next:", Style.HEADING)
        yield from (line(f"  {command}") for command in dict.fromkeys(commands))
