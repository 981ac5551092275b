"""Lays out blocks as a page that has no scripts, fetches nothing, and has the same bytes for the same blocks."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import groupby

from tidegauge.checker._base.files import SIGN
from tidegauge.checker._base.text import text_of
from tidegauge.checker._commands.export.svg import svg
from tidegauge.checker._commands.export.template import filled
from tidegauge.checker._commands.report.blocks import Block, Code, Drawing, Heading, has_content
from tidegauge.checker._commands.report.layouts import PAGE_WIDTH


def lay_out_page(blocks: Iterable[Block]) -> str:
    """The first block is the `Heading` that names the page."""
    title, *body = (
        Code(text_of(block.draw(PAGE_WIDTH))) if isinstance(block, Drawing) else block
        for block in filter(has_content, blocks)
    )
    assert isinstance(title, Heading)
    # Facts in a row make one table. By `SIGN`, a later run knows that it may replace the page's folder.
    runs = [(kind.__name__, [*run]) for kind, run in groupby((title, *body), type)]
    return filled("report/layouts/page.html", title=title.text, runs=runs, draw=svg, sign=SIGN)
