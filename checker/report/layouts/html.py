"""Lays out blocks as a page that has no scripts, fetches nothing, and has the same bytes for the same blocks."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from itertools import groupby

from tidegauge.checker.base.text import text_of
from tidegauge.checker.commands.export.svg import svg
from tidegauge.checker.commands.export.template import filled
from tidegauge.checker.report.blocks import Block, Cell, Drawing, Heading, Quoting, has_content
from tidegauge.checker.report.folder import SIGN
from tidegauge.checker.report.layouts import PAGE_WIDTH, PHONE_WIDTH


def lay_out_page(blocks: Iterable[Block], links: Sequence[Cell] = ()) -> str:
    """The first block is the `Heading` that names the page. The `links` lead to other pages of the report."""
    title, *body = filter(has_content, blocks)
    assert isinstance(title, Heading)
    sections = [block for block in body if isinstance(block, Heading) and block.level == 2]
    # Facts in a row make one table. By `SIGN`, a later run knows that the folder has a report.
    runs = [(kind.__name__, [*run]) for kind, run in groupby((title, *body), type)]
    helpers = {"draw": svg, "draw_text": _draw_text, "split_at_code": _split_at_code}
    values = {"title": title.text, "runs": runs, "sections": sections, "links": links, "sign": SIGN}
    return filled("report/layouts/page.html", **values, **helpers)


def _draw_text(drawing: Drawing) -> dict[str, str]:
    """Return the text for each width of screen, by its class in the style sheet."""
    return {"wide": text_of(drawing.draw(PAGE_WIDTH)), "narrow": text_of(drawing.draw(PHONE_WIDTH))}


def _split_at_code(text: str) -> list[str]:
    """Return words and code in turn."""
    return re.split("`([^`]+)`", text) if isinstance(text, Quoting) else [text]
