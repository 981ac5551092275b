"""Puts a user's Python condition, from a query, a scenario or a file, on a single line.

An error can then point into the condition by a column alone, and a report can quote it.
"""

import re
from typing import Final

#: This matches a string literal (group 1, perhaps unterminated), a comment, or a backslash that continues a line.
#: Replacing each match with group 1 removes the last two, and protects a `#` inside a string.
_STRING_OR_LAYOUT: Final = re.compile(
    r"""(("{3}|'{3}|"|')(?:\\.?|[^\\])*?(?:\2|\Z))|#[^\r\n]*|\\(?=[\r\n])""", re.DOTALL
)


def join_condition_lines(text: str) -> str:
    """Join the lines without their comments, as Python reads them inside brackets."""
    return " ".join(_STRING_OR_LAYOUT.sub(r"\1", text).strip().splitlines())


def join_source_lines(text: str) -> str:
    """Join the lines of code for a report, without their comments and their indentation."""
    code = _STRING_OR_LAYOUT.sub(r"\1", text).strip()
    # A line break just inside a parenthesis disappears, with any last comma. The others become a space.
    code = re.sub(r"(?<=\() *\n\s*|,? *\n\s*(?=\))", "", code)
    return re.sub(r" *\n\s*", " ", code)
