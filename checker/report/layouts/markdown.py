"""Lays out blocks as GitHub's Markdown, for the summary page of a CI job."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Final

from tidegauge.checker.base.text import Style, one_line, printable, text_of
from tidegauge.checker.report.blocks import (
    Block,
    Cell,
    Code,
    Drawing,
    Fact,
    Heading,
    Paragraph,
    Table,
    Verbatim,
    has_content,
)
from tidegauge.checker.report.layouts import PAGE_WIDTH

#: Markdown has no colours, so a heading or a cell gets one of these.
_MARKS: Final = {Style.GOOD: "✅ ", Style.BAD: "❌ ", Style.WARNING: "❔ "}


def lay_out_markdown(blocks: Iterable[Block]) -> str:
    return "".join(f"{text}\n\n" for block in filter(has_content, blocks) for text in _lay_out_block(block))


def escaped(text: str) -> str:
    """Return text in which nothing is markup."""
    return re.sub(r"([\\`*_{}\[\]<>()#+!|~&$])", r"\\\1", one_line(" ".join(text.split())))


def _lay_out_block(block: Block) -> Iterator[str]:
    match block:
        case Heading():  # the job's own page has the heading of the first level
            yield f"{'#' * (block.level + 1)} {_MARKS.get(block.style, '')}{escaped(block.text)}"
        case Paragraph():
            yield escaped(block.text)
        case Fact():
            yield f"- **{escaped(block.label)}**: {escaped(block.text)}"
        case Table():
            header = [*map(escaped, block.header or ("", ""))]
            rows = [header, ["---"] * len(header), *([*map(_format_cell, row)] for row in block.rows)]
            yield "\n".join(f"| {' | '.join(row)} |" for row in rows)
        case Code():
            yield _fence(block.text, block.language)
        case Verbatim():
            yield _fence(block.text, "text")
        case Drawing():
            yield _fence(text_of(block.draw(PAGE_WIDTH)), "text")


def _format_cell(cell: Cell) -> str:
    texts = (cell.text, *(note.text for note in cell.notes))
    return _MARKS.get(cell.style, "") + "<br>".join(map(escaped, texts))


def _fence(text: str, language: str) -> str:
    # The fence must be longer than any run of backquotes in the user's text.
    fence = "`" * max(3, 1 + max((len(run) for run in re.findall("`+", text)), default=0))
    return "\n".join((f"{fence}{language}", printable(text.expandtabs(4)).rstrip("\n"), fence))
