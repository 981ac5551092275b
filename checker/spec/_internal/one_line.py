"""Puts a user's Python condition, from a query or a scenario, on a single line.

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
