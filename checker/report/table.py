"""Builds the one table of `compare`, sweeps, `--stretch` and `overview`.

It has a row for each check, and a column for each property.
A cell says `violated, 9 steps†`, or in a narrow terminal `9†`, with one dagger for each crash in the counterexample.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.text import Style, steps_text
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.outcome import PROOF, InvariantOutcome, Outcome, surprise
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.report.blocks import Cell, Table
from tidegauge.checker.report.layouts.terminal_table import MARK, UNASKED
from tidegauge.checker.report.verdicts import choose_style
from tidegauge.checker.spec.proof import ALL_SIZES

CRASH: Final = "†"
REPLAYED: Final = "replayed"
STATES: Final = "states"
_UNEXERCISED: Final = "*"
_OPEN: Final = "?"


def build_table(heading: str, labels: Sequence[Cell], *column_groups: Sequence[Mapping[str, Cell]]) -> Table:
    """Each group has the cells of every row by column. Within a group, the columns that more rows have come first."""
    header = [heading]
    rows = [[label] for label in labels]
    for group in column_groups:
        names = [name for cells in group for name in cells]
        for name in sorted(dict.fromkeys(names), key=names.count, reverse=True):
            header.append(name)
            for row, cells in zip(rows, group, strict=True):
                row.append(cells.get(name, Cell("")))
    return Table(header, rows)


def build_verdict_cell(invariant: InvariantOutcome, crashes: int = 0) -> Cell:
    style = choose_style(invariant)
    if invariant.verdict is Verdict.VIOLATED:
        steps = invariant.steps or 0
        return Cell(f"violated, {steps_text(steps)}{CRASH * crashes}", style, f"{steps}{CRASH * crashes}")
    if invariant.verdict is Verdict.INCONCLUSIVE:
        return Cell("inconclusive", style, _OPEN)
    text = "proved" if invariant.method == PROOF else "holds"
    return Cell("holds, not exercised", style, text + _UNEXERCISED) if invariant.unexercised else Cell(text, style)


def build_verdict_cells(result: Result) -> dict[str, Cell]:
    return {
        invariant.name: replace(
            build_verdict_cell(invariant, result.crashes.get(invariant.name, 0)),
            is_unexpected=bool(surprise(result.spec, invariant)),
        )
        for invariant in result.outcome.invariants
    }


def build_count_cell(outcome: Outcome) -> Cell:
    """Return the number of stored states, as `123,311`, or `over 123,311` for an incomplete search."""
    if outcome.method == ALL_SIZES:  # a check for all sizes makes several searches
        return Cell("uncounted", Style.FAINT)
    return Cell(f"{'' if outcome.explored.is_sufficient else 'over '}{outcome.explored.distinct:,}", Style.FAINT)


def explain_signs(results: Sequence[Result], tables: Sequence[Table], is_worded: bool) -> Iterator[tuple[str, str]]:
    """Yield each sign that the tables use, with its meaning. A table that `is_worded` has no short cells."""
    invariants = [invariant for result in results for invariant in result.outcome.invariants]
    verdicts = {invariant.verdict for invariant in invariants if invariant.method != PROOF}
    if any(invariant.method == PROOF for invariant in invariants):
        yield "proved", "holds within the bounds, by induction"
    if Verdict.HOLDS in verdicts:
        yield "holds", "in every reachable state within the bounds"
    if Verdict.VIOLATED in verdicts and not is_worded:
        yield "9", "violated: the number of steps in a shortest counterexample"
    if Verdict.INCONCLUSIVE in verdicts and not is_worded:
        yield _OPEN, "inconclusive: no violation found, but the search is incomplete"
    gaps = (f"{invariant.name} {invariant.unexercised.text}" for invariant in invariants if invariant.unexercised)
    yield from (("note" if is_worded else _UNEXERCISED, text) for text in dict.fromkeys(gaps))
    if any(result.outcome._account.replayed for result in results):
        yield REPLAYED, "a listed or shipped run, which may not be a shortest one"
    if any(any(result.crashes.values()) for result in results):
        yield CRASH, "one for each crash in that counterexample"
    if any(not cell.text for table in tables for row in table.rows for cell in row):
        yield UNASKED, "not checked or not used by this spec"
    if any(result.outcome.symmetry.order > 1 for result in results):
        yield STATES, "as stored, after proved symmetry and reductions"
    if any(result.is_unexpected for result in results):
        yield MARK, "not what the spec expects"
