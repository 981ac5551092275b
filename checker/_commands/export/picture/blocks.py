"""A log as a row of blocks, with lines across it such as the high watermark."""

from __future__ import annotations

from collections.abc import Iterator

from tidegauge.checker._commands.export.ink import BAD, COLOURS, FAINT, GOOD, INK, NEW, OUTLINE, UNCOLOURED, label
from tidegauge.checker._explain.frames import DrawnLane, Timeline
from tidegauge.checker._explain.record_history import identity
from tidegauge.model.language.drawing import CellText

CELL = 46  # more if a block's text needs it
CELL_HEIGHT = 20
BOLD_DIGIT = 0.66


def cell_width(timeline: Timeline) -> int:
    cells = (cell for frame in timeline.frames for drawn in frame.lanes for cell in drawn.track)
    return max([CELL, *(round(len(f"{identity(cell)} {cell.mark}") * 11 * BOLD_DIGIT) + 10 for cell in cells)])


def track(drawn: DrawnLane, left: int, top: int, width: int) -> Iterator[str]:
    cells = drawn.lane.cells or ()
    for position, cell in enumerate(cells):
        yield from _cell(cell, left + position * width, top, width, position in drawn.fresh_cells)
    for position, cell in enumerate(drawn.dropped, start=len(cells)):
        yield from _dropped(cell, left + position * width, top, width)
    for row, mark in enumerate(drawn.lane.marks):  # the first line is solid, further ones are dotted
        look = f'stroke="{mark_colour(drawn, row)}" stroke-width="2.5"' + (' stroke-dasharray="2 3"' if row else "")
        yield f'<path d="M{left + mark.offset * width} {top - 1}v{CELL_HEIGHT + 2}" {look}/>'


def mark_colour(drawn: DrawnLane, row: int) -> str:
    if row in drawn.moved_marks:
        return NEW
    return FAINT if row else INK


def _cell(cell: CellText, x: int, y: int, width: int, is_fresh: bool) -> Iterator[str]:
    fill = COLOURS[cell.colour % len(COLOURS)] if cell.note else UNCOLOURED
    stroke, thickness = (NEW, 2.5) if is_fresh else (OUTLINE, 1)
    yield _box(x, y, width, f'fill="{fill}" stroke="{stroke}" stroke-width="{thickness}"')
    yield label(x + width // 2 - (5 if cell.mark else 0), y + 14, identity(cell), 11, INK, "bold", "middle")
    if cell.mark:
        yield label(x + width - 6, y + 14, cell.mark, 11, GOOD, "bold", anchor="end")


def _dropped(cell: CellText, x: int, y: int, width: int) -> Iterator[str]:
    yield _box(x, y, width, f'fill="none" stroke="{BAD}" stroke-width="1.5" stroke-dasharray="4 3"')
    yield label(x + width // 2, y + 14, identity(cell), 11, BAD, "bold", "middle")
    start = f"{x + 8} {y + CELL_HEIGHT - 5}"
    end = f"{x + width - 8} {y + 5}"
    yield f'<path d="M{start}L{end}" stroke="{BAD}" stroke-width="1.5"/>'


def _box(x: int, y: int, width: int, look: str) -> str:
    return f'<rect x="{x + 2}" y="{y}" width="{width - 4}" height="{CELL_HEIGHT}" rx="4" {look}/>'
