"""The palette and the text elements that all SVG pictures of traces share.

Widths of text are estimated, since a picture embeds no font and the viewer chooses one.
"""

from __future__ import annotations

import re
import textwrap
from collections.abc import Iterable
from html import escape
from itertools import chain

from tidegauge.checker.base.citations import pieces
from tidegauge.checker.base.text import printable, wrap

LETTER = 0.56  # the average width of a letter, as a fraction of the font size
INK = "#1c2126"  # ordinary text
FAINT = "#5a646e"
RULE = "#d5d9dd"  # grid lines
NEW = "#b34700"  # what the step has just changed
BAD = "#b3261e"
GOOD = "#17693c"
ACCENT = "#0b5cad"
#: The fills of the records in a log.
COLOURS = ("#cfe3f7", "#fbdcb4", "#cdebcb", "#f3cfe3", "#efe9a9", "#d9d2f3", "#bfe9e4", "#e2dbd3")
UNCOLOURED = "#f0f1f2"
OUTLINE = "#7c8791"
PAPER = "#ffffff"  # the background
WARNING = "#8a5a00"
#: The replacement for each colour in dark mode.
DARK = {
    **dict(zip((PAPER, INK, FAINT, RULE), ("#14181c", "#e8eaec", "#a2acb6", "#39424b"), strict=True)),
    **dict(
        zip((NEW, BAD, GOOD, ACCENT, WARNING), ("#ffa35c", "#ff8f86", "#76cf9c", "#7db8f2", "#e6b450"), strict=True)
    ),
    **dict(zip(COLOURS[:4], ("#23496e", "#6b4513", "#27572a", "#66324f"), strict=True)),
    **dict(zip(COLOURS[4:], ("#575013", "#473d77", "#1c5a55", "#524a42"), strict=True)),
    UNCOLOURED: "#242b32",
}
FONT = "system-ui, 'Liberation Sans', 'DejaVu Sans', Helvetica, Arial, sans-serif"


def document(size: tuple[int, int], title: str, description: str, elements: Iterable[str]) -> str:
    width, height = size
    body = "\n".join(elements)
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" width="{width}" '
        f'height="{height}" viewBox="0 0 {width} {height}" role="img" font-family="{FONT}">\n'
        f"{_build_dark_style()}\n<title>{escape_xml(title)}</title>\n"
        f"<desc>{escape_xml(description)}</desc>\n"
        f'<rect width="{width}" height="{height}" fill="{PAPER}"/>\n{body}\n</svg>\n'
    )


def _build_dark_style() -> str:
    """Return a style sheet that swaps the colours if the viewer prefers dark mode. Paper stays white."""
    rules = (
        f'[{attribute}="{light}"]{{{attribute}:{dark}}}'
        for light, dark in DARK.items()
        for attribute in ("fill", "stroke")
    )
    return f"<style>@media screen and (prefers-color-scheme: dark) {{{''.join(rules)}}}</style>"


def label(
    x: int, y: int, text: str, size: int, colour: str = INK, weight: str = "normal", anchor: str = "start"
) -> str:
    attributes = f'font-size="{size}" fill="{colour}"'
    attributes += "" if weight == "normal" else f' font-weight="{weight}"'
    attributes += "" if anchor == "start" else f' text-anchor="{anchor}"'
    return f'<text x="{x}" y="{y}" {attributes}>{_link_citations(text)}</text>'


def _link_citations(text: str) -> str:
    """Escape the text, and turn each source that it cites into a link."""
    return "".join(
        f'<a xlink:href="{escape(url)}">{escape_xml(piece)}</a>' if url else escape_xml(piece)
        for piece, url in pieces(text)
    )


def escape_xml(text: str) -> str:
    """Text as XML has it: escaped, and without the control characters that XML cannot hold."""
    return escape(printable(text).replace("\n", " "))


def fitted(text: str, width: float, size: int) -> list[str]:
    """Wrap text to a width in pixels. `wrap` keeps words and bracketed values whole, so overlong lines are split
    again.
    """
    max_columns = max(10, int(width / (size * LETTER)))
    lines = (
        re.split(r"(?<=\()|(?<=\])(?=\.)", line) if len(line) > max_columns + 2 else [line]
        for line in wrap(text, max_columns)
    )
    return [part for line in chain(*lines) for part in textwrap.wrap(line, max_columns + 2) or [line]]
