"""The parts from which reports are built. `layouts/` shows them in a terminal, as Markdown and as HTML.

Every string in a block is plain text, and may be the user's. Only the layouts add markup. A block without text is
left out, so a report need not test whether it has something to say.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from tidegauge.checker.base.text import Line, Style
from tidegauge.checker.core.trace.trace_file import StoredTrace


class Quoting(str):
    """A sentence of tidegauge's own, in which backquotes enclose code. A page sets that code in its own font."""

    __slots__ = ()


class Block:
    """A part of a report. Every layout has a case for each subclass."""


@dataclass(frozen=True)
class Heading(Block):
    text: str
    level: int = 2
    style: Style = Style.HEADING


@dataclass(frozen=True)
class Paragraph(Block):
    text: str
    style: Style = Style.PLAIN
    margin: str = ""  # in a terminal


@dataclass(frozen=True)
class Fact(Block):
    """A text with a short label beside it."""

    label: str
    text: str
    style: Style = Style.PLAIN


@dataclass(frozen=True)
class Verbatim(Block):
    """A command or a path, which stays on one line so that it can be copied."""

    text: str
    style: Style = Style.PLAIN
    margin: str = "  "


@dataclass(frozen=True)
class Cell:
    text: str
    style: Style = Style.PLAIN
    short_text: str = ""  # for a terminal that is too narrow for `text`
    is_unexpected: bool = False
    link: str = ""  # only a page follows it
    notes: Sequence[Cell] = ()  # small print below the cell


@dataclass(frozen=True)
class Table(Block):
    """The first cell of a row names it. A table without a header has two columns: names, and what is said of each."""

    header: Sequence[str]
    rows: Sequence[Sequence[Cell]]
    may_drop_last_column: bool = False  # if a narrow terminal can then show the others in words


@dataclass(frozen=True)
class Code(Block):
    """Text with a fixed layout. `language` is the name that Markdown has for it."""

    text: str
    language: str = "text"


@dataclass(frozen=True)
class Drawing(Block):
    """Text that lays itself out for a given width, such as the steps of a trace."""

    draw: Callable[[int], Iterable[Line]]


@dataclass(frozen=True)
class Picture(Block):
    """A run to draw. Only HTML shows it, so another block must have the steps."""

    stored: StoredTrace


@dataclass(frozen=True)
class Gap(Block):
    """A blank line in a terminal, unless the report has one there already, or ends there."""


GAP = Gap()


def has_content(block: Block) -> bool:
    match block:
        case Table():
            return bool(block.rows)
        case Heading() | Paragraph() | Fact() | Verbatim() | Code():
            return bool(block.text)
        case _:
            return True
