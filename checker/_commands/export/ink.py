"""The colours and text of SVG pictures. Widths of text are estimated, since pictures have no fonts of their own."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Iterable
from html import escape
from itertools import chain

from tidegauge.checker._base.text import printable, wrap
from tidegauge.checker.spec.sources import pieces

LETTER = 0.56  # the width of a letter of average text, of its size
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
#: What each colour is in the dark.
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
        f"{_dark_style()}\n<title>{xml(title)}</title>\n"
        f"<desc>{xml(description)}</desc>\n"
        f'<rect width="{width}" height="{height}" fill="{PAPER}"/>\n{body}\n</svg>\n'
    )


def _dark_style() -> str:
    """Every colour as it is in the dark, for readers who prefer that; others never see it."""
    rules = (f'[{part}="{light}"]{{{part}:{dark}}}' for light, dark in DARK.items() for part in ("fill", "stroke"))
    return f"<style>@media (prefers-color-scheme: dark) {{{''.join(rules)}}}</style>"


def label(
    x: int, y: int, text: str, size: int, colour: str = INK, weight: str = "normal", anchor: str = "start"
) -> str:
    look = f'font-size="{size}" fill="{colour}"'
    look += "" if weight == "normal" else f' font-weight="{weight}"'
    look += "" if anchor == "start" else f' text-anchor="{anchor}"'
    return f'<text x="{x}" y="{y}" {look}>{_linked(text)}</text>'


def _linked(text: str) -> str:
    """Text in which every source leads to where it is."""
    return "".join(
        f'<a xlink:href="{escape(address)}">{xml(piece)}</a>' if address else xml(piece)
        for piece, address in pieces(text)
    )


def xml(text: str) -> str:
    """Text as XML has it: escaped, and without the control characters that XML cannot hold."""
    return escape(printable(text).replace("\n", " "))


def fitted(text: str, width: float, size: int) -> list[str]:
    """`wrap` keeps a word or a value in brackets whole, which is not possible if it is longer than a line."""
    most = max(10, int(width / (size * LETTER)))
    lines = (re.split(r"(?<=\()|(?<=\])(?=\.)", line) if len(line) > most + 2 else [line] for line in wrap(text, most))
    return [part for line in chain(*lines) for part in textwrap.wrap(line, most + 2) or [line]]
