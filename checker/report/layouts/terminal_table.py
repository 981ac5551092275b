"""Lays out a table for a terminal.

Names of properties are long and terminals are narrow, so a table takes the first form that fits: ordinary columns,
columns with stacked headings and short cells, or a list. Stacked headings look like this:

    Agreement ───────┐
    Durability ┐     │
    spec       │     │
    kip-101    9†    holds
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import accumulate
from typing import Final

from tidegauge.checker.base.text import BLANK, Line, Piece, Style, faint, grid, one_line, plain, wrap, wrapped
from tidegauge.checker.report.blocks import Cell, Table

#: Follows a cell that `is_unexpected`.
MARK: Final = "!"
#: Stands for a cell without a text.
UNASKED: Final = "·"
_BAR: Final = "│"
_LONGEST_ALIGNED_NAME: Final = 32
_NOTE_MARGIN: Final = "    "


def lay_out_table(table: Table, width: int) -> list[Line]:
    if not table.header:
        return [*_lay_out_pairs(table.rows, width)]
    if worded_lines := lay_out_in_words(table, width):
        return worded_lines
    stacked_lines = [*_lay_out_stacked(table, range(1, len(table.header)), width)]
    return stacked_lines if _fits(stacked_lines, width) else [*_lay_out_list(table, width)]


def lay_out_in_words(table: Table, width: int) -> list[Line]:
    """Return the table in ordinary columns, which need no legend for short cells, or [] if those do not fit."""
    lines = [*_lay_out_wide(table, width)]
    if not _fits(lines, width) and table.may_drop_last_column:
        lines = [*_lay_out_wide(Table(table.header[:-1], [row[:-1] for row in table.rows]), width)]
    return lines if _fits(lines, width) else []


def format_cell(cell: Cell, is_short: bool = False) -> Piece:
    text = (is_short and cell.short_text) or cell.text
    return (one_line(text) + MARK * cell.is_unexpected, cell.style) if text else faint(UNASKED)


def _fits(lines: Sequence[Line], width: int) -> bool:
    return all(len(line.text) <= width for line in lines)


def _format_notes(row: Sequence[Cell], width: int) -> Iterator[Line]:
    for note in (note for cell in row for note in cell.notes):
        yield from wrapped(note.text, width, note.style, _NOTE_MARGIN)


def _lay_out_pairs(rows: Sequence[Sequence[Cell]], width: int) -> Iterator[Line]:
    name_width = min(_LONGEST_ALIGNED_NAME, max(len(one_line(name.text)) for name, _ in rows))
    for name, statement in rows:
        text = f"{one_line(name.text):{name_width}}  {statement.text}"
        first, *rest = wrap(text, width - 2)
        if rest and len(name.text) > name_width:  # a long name, such as a query, gets its own lines
            first, rest = one_line(name.text), [statement.text]
        yield from wrapped(first, width, statement.style, "  ")
        yield from wrapped(" ".join(rest), width, statement.style, _NOTE_MARGIN)
        yield from _format_notes((name, statement), width)


def _lay_out_wide(table: Table, width: int) -> Iterator[Line]:
    headings = [(heading, Style.HEADING) for heading in table.header]
    header_line, *row_lines = grid([headings, *([*map(format_cell, row)] for row in table.rows)], margin="")
    yield header_line
    for row, row_line in zip(table.rows, row_lines, strict=True):
        yield from (row_line, *_format_notes(row, width))


def _lay_out_stacked(table: Table, columns: Sequence[int], width: int, has_notes: bool = True) -> Iterator[Line]:
    """Give each heading a line of its own that leads to its column, so that none is abbreviated."""
    rows = [[format_cell(row[column], is_short=True) for column in (0, *columns)] for row in table.rows]
    label_width, *widths = (max(len(text) for text, _ in cells) + 1 for cells in zip(*rows, strict=True))
    headings = [table.header[column] for column in columns]
    # `starts` counts from the left margin, which must hold the labels and let each heading end before its column.
    starts = [*accumulate(widths[:-1], initial=0)]
    overhangs = (len(heading) + 1 - start for heading, start in zip(headings, starts, strict=True))
    margin = max(label_width + 1, len(table.header[0]) + 1, *overhangs)
    if len(columns) > 1 and margin + sum(widths) - 1 > width:
        middle = len(columns) // 2
        yield from _lay_out_stacked(table, columns[:middle], width, has_notes=False)
        yield from (BLANK, *_lay_out_stacked(table, columns[middle:], width, has_notes))
        return
    # The last column's heading comes first, so that no heading crosses the bar of another.
    bars = "".join(_BAR.ljust(column_width) for column_width in widths).rstrip()
    for heading, start in zip(reversed(headings), reversed(starts), strict=True):
        rule = "─" * (margin + start - len(heading) - 1)
        yield Line(((heading, Style.HEADING), faint(f" {rule}┐{bars[start + 1 :]}")))
    yield Line((faint(f"{table.header[0]:{margin}}{bars}"),))
    for row, pieces in zip(table.rows, rows, strict=True):
        if any(row[column].text for column in columns):
            sizes = (margin, *widths[:-1], 0)
            yield Line(tuple((text.ljust(size), style) for (text, style), size in zip(pieces, sizes, strict=True)))
        if has_notes:
            yield from _format_notes(row, width)


def _lay_out_list(table: Table, width: int) -> Iterator[Line]:
    for row in table.rows:
        yield from (*wrapped(row[0].text, width), *_format_notes(row, width))
        cells = zip(table.header[1:], row[1:], strict=True)
        pairs = [[plain(heading), format_cell(cell, is_short=True)] for heading, cell in cells if cell.text]
        yield from grid(pairs, _NOTE_MARGIN)
