"""The parts of the page for a design review, which `review.html` and `markdown.py` each lay out.

Every string in them is plain text, and may be the user's. Only the two layouts add markup.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple, TypeAlias

from tidegauge.checker._core.trace.trace_file import StoredTrace


class Table(NamedTuple):
    header: Sequence[str]
    rows: Sequence[Sequence[str]]


class Code(NamedTuple):
    """Text with a fixed layout. `language` is the name that Markdown has for it."""

    caption: str
    code: str
    language: str = "text"


class Picture(NamedTuple):
    """A run to draw. Markdown leaves it out, so a `Code` beside it must have the steps."""

    stored: StoredTrace


#: A string is a paragraph.
Block: TypeAlias = str | Table | Code | Picture


class Review(NamedTuple):
    """One project's page. `status` is the gate's: passed, failed, inconclusive or error."""

    name: str
    title: str
    status: str
    sections: Mapping[str, Sequence[Block]]  # by heading
