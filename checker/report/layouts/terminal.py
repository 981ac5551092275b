"""Lays out blocks as styled lines of a given width."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from tidegauge.checker.base.text import BLANK, Line, labelled, line, wrapped
from tidegauge.checker.report.blocks import (
    Block,
    Code,
    Drawing,
    Fact,
    Gap,
    Heading,
    Paragraph,
    Table,
    Verbatim,
    has_content,
)
from tidegauge.checker.report.layouts.terminal_table import lay_out_table


def lay_out(blocks: Iterable[Block], width: int) -> tuple[Line, ...]:
    lines: list[Line] = []
    is_gap_due = False
    for block in filter(has_content, blocks):
        is_gap_due |= isinstance(block, Gap)
        if new_lines := [*_lay_out_block(block, width)]:
            if is_gap_due and lines and BLANK not in (lines[-1], new_lines[0]):
                lines.append(BLANK)
            lines += new_lines
            is_gap_due = False
    return tuple(lines)


def _lay_out_block(block: Block, width: int) -> Iterator[Line]:
    match block:
        case Heading():
            yield from wrapped(block.text, width, block.style)
        case Paragraph():
            yield from wrapped(block.text, width, block.style, block.margin)
        case Fact():
            yield from labelled(block.label, block.text, width, block.style)
        case Verbatim():
            yield line(block.text, block.style, block.margin)
        case Table():
            yield from lay_out_table(block, width)
        case Code():
            yield from map(line, block.text.splitlines())
        case Drawing():
            yield from block.draw(width)
