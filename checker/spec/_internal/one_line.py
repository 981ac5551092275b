"""The text of a condition, as it is parsed and shown."""

import re
from typing import Final

#: A string, which is the first group and may lack its end; a comment; or a backslash that continues a line.
_STRING_OR_LAYOUT: Final = re.compile(
    r"""(("{3}|'{3}|"|')(?:\\.?|[^\\])*?(?:\2|\Z))|#[^\r\n]*|\\(?=[\r\n])""", re.DOTALL
)


def in_one_line(text: str) -> str:
    """Joins the lines without their comments, as Python reads them inside brackets."""
    return " ".join(_STRING_OR_LAYOUT.sub(r"\1", text).strip().splitlines())
