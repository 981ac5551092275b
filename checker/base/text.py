"""Styled lines, columns, numbers and lists in words: the building blocks of every report."""

from __future__ import annotations

import enum
import re
import textwrap
import unicodedata
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Final


class Style(enum.Enum):
    """The role of a piece of text, for outputs that have colours."""

    PLAIN = "plain"
    HEADING = "heading"
    FAINT = "faint"
    CHANGED = "changed"
    GOOD = "good"
    BAD = "bad"
    WARNING = "doubt"
    FOLLOWED = "followed"  # highlights the record that a trace is about
    BLOCK_0 = "block 0"  # six colours for the records in a drawn log
    BLOCK_1 = "block 1"
    BLOCK_2 = "block 2"
    BLOCK_3 = "block 3"
    BLOCK_4 = "block 4"
    BLOCK_5 = "block 5"


@dataclass(frozen=True, slots=True)
class Line:
    """One line of output, in pieces."""

    pieces: tuple[tuple[str, Style], ...] = ()

    @property
    def text(self) -> str:
        return "".join(text for text, _ in self.pieces)


BLANK = Line()


def line(text: str, style: Style = Style.PLAIN, margin: str = "") -> Line:
    """A line in one style, behind a margin that has none."""
    return Line(tuple((part, kind) for part, kind in ((margin, Style.PLAIN), (text, style)) if part))


def text_of(lines: Iterable[Line]) -> str:
    """The lines as plain text, with a newline at the end."""
    return "".join(f"{one_line(styled_line.text)}\n" for styled_line in lines)


#: How plurals end, and what the singular has instead; the first that fits decides.
_ENDINGS: Final = (
    *(("indices", "index"), ("vertices", "vertex"), ("matrices", "matrix"), ("statuses", "status")),
    *(("caches", "cache"), ("series", "series"), ("ies", "y"), ("sses", "ss"), ("shes", "sh"), ("ches", "ch")),
    *(("xes", "x"), ("ss", "ss"), ("us", "us"), ("is", "is"), ("s", "")),
)


def count_text(count: int, plural: str) -> str:
    """Return a number with its noun: `1 step`, `1,200 steps`, `1 entry`, `1 pair of states`."""
    return f"{count:,} {singular(plural) if count == 1 else plural}"


def describe_work_done(count: int, wanted: int, what: str) -> str:
    """Put `Observer.done` into words. A budget says when the work gives up, and not how near a result is."""
    if what == "units of work":
        return f"{100 * count // max(1, wanted)} % of its budget used"
    return f"{count:,} of {count_text(wanted, what)}"


def spell_bound(name: str) -> str:
    """Return a bound's name as the manual writes it: `log size`, `min ISR`."""
    return "min ISR" if name == "min_insync" else name.replace("_", " ")


def steps_text(count: int) -> str:
    """`1 step`, `10 steps`."""
    return count_text(count, "steps")


def agreeing(count: int, verb: str) -> str:
    """The verb form that agrees with a count: `holds` and `hold`, `is` and `are`."""
    return {"are": "is", "were": "was", "have": "has"}.get(verb, f"{verb}s") if count == 1 else verb


def singular(plural: str) -> str:
    """`process` for `processes`; a word that is no plural stays as it is."""
    noun, preposition, rest = plural.partition(" up to " if " up to " in plural else " of ")
    ending, replacement = next(
        ((ending, replacement) for ending, replacement in _ENDINGS if noun.endswith(ending)), ("", "")
    )
    return f"{noun.removesuffix(ending)}{replacement}{preposition}{rest}"


def listed(names: Sequence[str]) -> str:
    """`A`, `A and B`, `A, B and C`."""
    return " and ".join(part for part in (", ".join(names[:-1]), names[-1]) if part) if names else ""


def wrapped(text: str, width: int, style: Style = Style.PLAIN, margin: str = "") -> list[Line]:
    """As `wrap`, in a style."""
    return [line(line_text[len(margin) :], style, margin) for line_text in wrap(text, width, " " * len(margin))]


def wrap(text: str, width: int, margin: str = "") -> list[str]:
    """Lines of at most `width` columns behind a margin. Columns, sets, sequences and numbers with their units are
    kept whole; what is too long by itself is left so."""
    # Spaces at which no line may break are hidden from textwrap as NUL characters.
    protected_text = re.sub(
        r"\[[^\[\]]*\]|{[^{}]*}|  +|\d (?:ms|s|min|h|[MG]iB)\b", lambda match: match.group().replace(" ", "\0"), text
    )
    lines = textwrap.wrap(
        protected_text,
        width,
        initial_indent=margin,
        subsequent_indent=margin,
        break_long_words=False,
        break_on_hyphens=False,
    )
    return [line_text.replace("\0", " ") for line_text in lines]


Piece = tuple[str, Style]

LABEL_WIDTH = 13


def plain(text: str) -> Piece:
    """A piece of text like any other."""
    return text, Style.PLAIN


def faint(text: str) -> Piece:
    """A piece of text that may be overlooked."""
    return text, Style.FAINT


def grid(rows: Sequence[Sequence[Piece]], margin: str = "  ") -> list[Line]:
    """Rows of cells, left-aligned in columns as wide as their widest cell."""
    rows = [[(one_line(text), style) for text, style in row] for row in rows]
    columns = max(map(len, rows), default=0)
    widths = [max(len(row[column][0]) for row in rows if column < len(row)) for column in range(columns)]
    return [_align_row(row, widths, margin) for row in rows]


def _align_row(row: Sequence[Piece], widths: Sequence[int], margin: str) -> Line:
    pieces = [plain(margin)]
    for column, (text, style) in enumerate(row):
        padding = " " * (widths[column] - len(text)) + "  " if any(text for text, _ in row[column + 1 :]) else ""
        pieces += [(text, style), plain(padding)]
    return Line(tuple(piece for piece in pieces if piece[0]))


def cut(text: str, width: int) -> str:
    """The text, or as much of it as fits."""
    return text if len(text) <= width else f"{text[: max(width - 1, 1)].rstrip()}…"


def labelled(label: str, text: str, width: int, style: Style = Style.PLAIN) -> list[Line]:
    """`  explored    270,050 orbits, …`, wrapped beside the label; nothing if there is no text."""
    if not text:
        return []
    lines = wrapped(text, width, style, margin=" " * (LABEL_WIDTH + 2))
    head = Line((faint(f"  {label:{LABEL_WIDTH}}"), *lines[0].pieces[1:]))
    return [head, *lines[1:]]


def seconds_text(seconds: float) -> str:
    """`12 ms`, `0.24 s`, `12.3 s`, `2 min 5 s`, `1 h 2 min`."""
    if seconds < 0.0995:
        return f"{seconds * 1000:.0f} ms"
    if seconds < 9.995:
        return f"{seconds:.2f} s"
    if seconds < 99.95:
        return f"{seconds:.1f} s"
    minutes, rest = divmod(round(seconds), 60)
    hours, minutes = divmod(minutes, 60)
    return f"{hours} h {minutes} min" if hours else f"{minutes} min {rest} s"


def rate_text(per_second: float) -> str:
    """`950`, `12,300`, `4.1 million`, `1.28 billion`: three digits are all that a rate is good for."""
    if per_second >= 999_500_000:
        return f"{per_second / 1e9:.3g} billion"
    if per_second >= 999_500:
        return f"{per_second / 1e6:.3g} million"
    return f"{per_second:,.0f}" if per_second < 1_000 else f"{float(f'{per_second:.3g}'):,.0f}"


def bytes_text(count: float) -> str:
    """`312 MiB`, `4.2 GiB`."""
    return f"{count / 2**20:,.0f} MiB" if count < 2**30 else f"{count / 2**30:.1f} GiB"


#: Unicode's line separators, two noncharacters, and the controls of text direction.
_UNSAFE_CHARACTERS: Final = "\u2028\u2029\ufffe\uffff\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069"


def printable(text: str) -> str:
    """Escape the characters that XML cannot hold, that cannot be shown or that reverse other text. Newlines stay."""
    if text.replace("\n", "").isprintable():
        return text
    return "".join(f"\\u{ord(character):04x}" if _needs_escaping(character) else character for character in text)


def one_line(text: str) -> str:
    """As `printable`, with newlines escaped too: safe as a line of a terminal or a CI log."""
    return text if text.isprintable() else printable(text).replace("\n", "\\u000a")


def _needs_escaping(character: str) -> bool:
    is_unsafe = unicodedata.category(character) in ("Cc", "Cs") or character in _UNSAFE_CHARACTERS
    return is_unsafe and character != "\n"
