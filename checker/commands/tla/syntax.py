"""Writes TLA+ text for the export: identifiers, strings and comments that no input can break, and a pretty-printer.

Layout matters in TLA+, since the column of a bullet (a leading "and" or "or" sign) decides which list a line belongs
to. So an expression is first built as a tree of `Box`es, and `Box.text` breaks the lines once the columns are known.
For example, `infix(Box("a"), "+", Box("b"), SUM).text()` is `a + b`. Too near the right margin it becomes:

    a
      + b

`row`, `stack` and `hanging` are the basic layouts. The functions after them build TLA+ constructs.
"""

from __future__ import annotations

import re
import textwrap
import unicodedata
from collections.abc import Iterable, Mapping, Sequence
from typing import Final, NamedTuple
from urllib.parse import quote

WIDTH: Final = 80

#: The keywords of TLA+ and of TLC's configuration files.
KEYWORDS: Final = frozenset(
    re.findall(
        r"\w+",
        """ACTION ACTIONS ACTION_CONSTRAINT ACTION_CONSTRAINTS ALIAS ASSUME ASSUMPTION AXIOM BOOLEAN BY CASE
        CHECK_DEADLOCK CHOOSE CONSTANT CONSTANTS CONSTRAINT CONSTRAINTS COROLLARY DEF DEFINE DEFS DOMAIN ELSE ENABLED
        EXCEPT EXTENDS FALSE HAVE HIDE IF IN INIT INSTANCE INVARIANT INVARIANTS LAMBDA LEMMA LET LOCAL MODULE NEW NEXT
        OBVIOUS OMITTED ONLY OTHER PICK POSTCONDITION POSTCONDITIONS PROOF PROPERTIES PROPERTY PROPOSITION PROVE QED
        RECURSIVE SPECIFICATION STATE STRING SUBSET SUFFICES SYMMETRY TAKE TEMPORAL THEN THEOREM TRUE TYPE
        TYPE_CONSTRAINT UNCHANGED UNION USE VARIABLE VARIABLES VIEW WITH WITNESS""",
    )
)

# Precedence, loosest first; OPEN is for IF, LET and the like. An operand below the level needed gets parentheses.
OPEN, JUNCTION, NEGATION, RELATION, SETS, RANGE, SUM, PRODUCT, ATOM = range(9)


def claim_identifier(text: str, taken: set[str]) -> str:
    """Return an unused identifier that resembles the text, and add it to `taken`."""
    stem = re.sub(r"\W", "_", _to_ascii(text), flags=re.ASCII).strip("_")[:80]
    # A name must begin with a letter, and not with WF_ or SF_, which TLA+ reads as fairness operators.
    stem = stem if re.match(r"(?![WS]F_)[A-Za-z]", stem) else f"x{stem}"
    name = stem
    number = 1
    while name in taken or name in KEYWORDS:
        number += 1
        name = f"{stem}_{number}" if stem[-1].isdigit() else f"{stem}{number}"
    taken.add(name)
    return name


def to_camel_case(text: str) -> str:
    """`kraft/kafka-4.3` gives `KraftKafka4_3`."""
    words = re.findall(r"\d+(?:[\W_]\d+)+|[^\W_]+", text)
    return "".join(word[0].upper() + word[1:] for word in words)


def quote_string(text: str) -> str:
    """Return a string literal. Percent-encoding keeps different texts different."""
    return '"' + quote(text, safe=" !#$&'()+,/:;<>?@[]^{|}", errors="surrogatepass") + '"'


def format_comment(text: str, indent: str = "", hang: str = "") -> list[str]:
    """Wrap text as comment lines, with a space in each sequence that the TLA+ parser would act on, such as `(*`."""
    lines = []
    for paragraph in re.split(r"\n\s*\n", text.strip()):
        # Break up comment brackets, Unicode escapes, and the four dashes or equals signs that delimit a module.
        plain = re.sub(
            r"\((?=\*)|\*(?=\))|\\(?=u)|---(?=-)|===(?==)", r"\g<0> ", _to_ascii(" ".join(paragraph.split()))
        )
        width = WIDTH - len(indent) - 3
        lines += ["", *textwrap.wrap(plain, width, subsequent_indent=hang, break_on_hyphens=False)]
    return [f"{indent}\\* {line}".rstrip() for line in lines[1:]]


def _to_ascii(text: str) -> str:
    letters = (char for char in unicodedata.normalize("NFKD", text) if not unicodedata.combining(char))
    return "".join(char if " " <= char <= "~" else f"U+{ord(char):04X}" for char in letters)


class Box(NamedTuple):
    """An expression: `flat` on one line if it has such a form and that fits, else `rows` one below the other.

    Every row begins in the box's own column, so nothing inside can end a bulleted list around it."""

    # empty if the expression must take several lines
    flat: str
    rows: Sequence[Sequence[Box | str]] = ()
    # the precedence of its outermost operator
    level: int = ATOM

    def as_operand(self, level: int) -> Box:
        """Add parentheses if the expression binds more loosely than `level`."""
        return self if self.level >= level else row("(", self, ")")

    def text(self, column: int = 0, after: int = 0) -> str:
        """Render the box from `column` on, leaving room for `after` more characters on its last line."""
        if not self.rows or (self.flat and column + len(self.flat) + after <= WIDTH):
            return self.flat
        lines = []
        for parts in self.rows:
            line = " " * column
            for index, part in enumerate(parts):
                # A nested box starts where the line now ends, and must leave room for what follows, such as ")".
                trailing_width = sum(len(piece) for piece in parts[index + 1 :] if isinstance(piece, str))
                if parts is self.rows[-1]:
                    trailing_width += after
                line += part if isinstance(part, str) else part.text(len(line) - line.rfind("\n") - 1, trailing_width)
            lines.append(line)
        # The caller has already filled the first line up to `column`.
        return "\n".join(lines)[column:]


def _join_flat(parts: Iterable[Box | str], separator: str = "") -> str:
    """Join the one-line forms of the parts, or return "" if some part has none."""
    texts = [part if isinstance(part, str) else part.flat for part in parts]
    return separator.join(texts) if all(texts) else ""


def row(*parts: Box | str, level: int = ATOM) -> Box:
    """Put the parts side by side, with no line break between them."""
    return Box(_join_flat(parts), [parts], level)


def stack(*parts: Box, level: int = ATOM) -> Box:
    """Separate the parts by spaces if they fit on a line, and otherwise put them one below the other."""
    return Box(_join_flat(parts, " "), [[part] for part in parts], level)


def hanging(head: Box, body: Box, level: int = OPEN) -> Box:
    """Put the body after the head if it fits, and otherwise indent it on the next line."""
    return Box(_join_flat((head, body), " "), [[head], ["  ", body]], level)


def join_with_commas(parts: Sequence[Box]) -> Box:
    return stack(*(row(part, ",") for part in parts[:-1]), *parts[-1:])


def enclose(opening: str, parts: Sequence[Box], closing: str) -> Box:
    return row(opening, join_with_commas(parts), closing) if parts else Box(opening + closing)


def apply_operator(name: str, *args: Box) -> Box:
    return enclose(f"{name}(", args, ")") if args else Box(name)


def infix(lhs: Box, sign: str, rhs: Box, level: int) -> Box:
    """Join two operands. Only sums and products chain to the left without parentheses."""
    return hanging(
        lhs.as_operand(min(level + 1, SUM) if level <= SUM else level),
        row(f"{sign} ", rhs.as_operand(level + 1)),
        level,
    )


def quantify(sign: str, sets: Mapping[str, Box], body: Box) -> Box:
    """Put a quantifier before the body. Neighbouring variables with the same set share it, as in `a, b` in S."""
    following = [*sets.values(), None][1:]
    ranges = [
        Box(name) if members == next_members else row(f"{name} \\in ", members.as_operand(SETS))
        for (name, members), next_members in zip(sets.items(), following, strict=True)
    ]
    return hanging(row(f"{sign} ", join_with_commas(ranges), " :"), body) if ranges else body


def bullets(sign: str, parts: Sequence[Box], is_tall: bool = False) -> Box:
    """Join the parts by "and" or "or": on one line, or as a bulleted list if that is too long or `is_tall` is set."""
    # An empty conjunction is true, and an empty disjunction is false.
    if not parts:
        return Box("TRUE" if sign == "/\\" else "FALSE")
    if len(parts) == 1:
        return parts[0]
    flat = "" if is_tall else _join_flat((part.as_operand(NEGATION) for part in parts), f" {sign} ")
    return Box(flat, [[f"{sign} ", part] for part in parts], JUNCTION)
