"""Draws one replica's log in SVG, for both the compact picture and the panels.

Each record (a cell) is a block, and each mark, such as the high watermark, is a line between blocks. What the step has
added is highlighted, and what it has removed is struck out. Lengths are in pixels.
"""

from __future__ import annotations

from collections.abc import Iterator

from tidegauge.checker.commands.export.ink import BAD, COLOURS, FAINT, GOOD, INK, NEW, OUTLINE, UNCOLOURED, label
from tidegauge.checker.explain.frames import DrawnLane, Timeline
from tidegauge.checker.explain.record_history import identity
from tidegauge.model.language.drawing import CellText

CELL = 46  # the least width of a block
CELL_HEIGHT = 20
# the width of a bold character, as a fraction of the font size
BOLD_DIGIT = 0.66


def measure_cell_width(timeline: Timeline) -> int:
    cells = (cell for frame in timeline.frames for drawn_lane in frame.lanes for cell in drawn_lane.track)
    return max([CELL, *(round(len(f"{identity(cell)} {cell.mark}") * 11 * BOLD_DIGIT) + 10 for cell in cells)])


def draw_log(drawn_lane: DrawnLane, left_x: int, top: int, width: int) -> Iterator[str]:
    cells = drawn_lane.lane.cells or ()
    for position, cell in enumerate(cells):
        yield from _draw_record(cell, left_x + position * width, top, width, position in drawn_lane.fresh_cells)
    for position, cell in enumerate(drawn_lane.dropped, start=len(cells)):
        yield from _draw_removed_record(cell, left_x + position * width, top, width)
    for mark_index, mark in enumerate(drawn_lane.lane.marks):  # the first line is solid, further ones are dotted
        attributes = f'stroke="{choose_mark_colour(drawn_lane, mark_index)}" stroke-width="2.5"' + (
            ' stroke-dasharray="2 3"' if mark_index else ""
        )
        yield f'<path d="M{left_x + mark.offset * width} {top - 1}v{CELL_HEIGHT + 2}" {attributes}/>'


def choose_mark_colour(drawn_lane: DrawnLane, mark_index: int) -> str:
    if mark_index in drawn_lane.moved_marks:
        return NEW
    return FAINT if mark_index else INK


def _draw_record(cell: CellText, x: int, y: int, width: int, is_new: bool) -> Iterator[str]:
    # In Kafka's logs, a record's `note` is its epoch. A record without a note gets a neutral fill.
    fill = COLOURS[cell.colour % len(COLOURS)] if cell.note else UNCOLOURED
    stroke, thickness = (NEW, 2.5) if is_new else (OUTLINE, 1)
    yield _draw_box(x, y, width, f'fill="{fill}" stroke="{stroke}" stroke-width="{thickness}"')
    yield label(x + width // 2 - (5 if cell.mark else 0), y + 14, identity(cell), 11, INK, "bold", "middle")
    if cell.mark:
        yield label(x + width - 6, y + 14, cell.mark, 11, GOOD, "bold", anchor="end")


def _draw_removed_record(cell: CellText, x: int, y: int, width: int) -> Iterator[str]:
    yield _draw_box(x, y, width, f'fill="none" stroke="{BAD}" stroke-width="1.5" stroke-dasharray="4 3"')
    yield label(x + width // 2, y + 14, identity(cell), 11, BAD, "bold", "middle")
    start = f"{x + 8} {y + CELL_HEIGHT - 5}"
    end = f"{x + width - 8} {y + 5}"
    yield f'<path d="M{start}L{end}" stroke="{BAD}" stroke-width="1.5"/>'


def _draw_box(x: int, y: int, width: int, attributes: str) -> str:
    return f'<rect x="{x + 2}" y="{y}" width="{width - 4}" height="{CELL_HEIGHT}" rx="4" {attributes}/>'
