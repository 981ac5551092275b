"""Prints the cause of a counterexample, below the table of its steps."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Sequence
from typing import Final

from tidegauge.checker.base.text import Line, Style, line, wrapped
from tidegauge.checker.explain.cause import Cause

#: A longer cause would push the trace off the screen.
_MOST_QUOTED_LINES: Final = 18


def cause_lines(cause: Cause, width: int, abridges: bool) -> list[Line]:
    """Return the heading, such as "◆ Cause: step 5 truncates m0, which B should keep.", and the text below it."""
    texts = _abridge_quotations(cause, width) if abridges and blames_edit(cause) else list_paragraphs(cause)
    lines = wrapped(f"◆ {cause.heading}.", width, Style.WARNING)
    for text in texts:
        lines += _wrap_paragraph(text, width)
    return lines


def list_paragraphs(cause: Cause) -> Sequence[str]:
    if blames_edit(cause) or cause.is_in_words:  # it is clear without the values of the variables
        return cause.paragraphs
    return (" ".join(cause.texts),)


def is_diff_line(paragraph: str) -> bool:
    return paragraph.startswith(("- ", "+ ", "  "))


def _abridge_quotations(cause: Cause, width: int) -> list[str]:
    """Return the cause's paragraphs. Steps after the first keep their code only as long as that fits on the screen."""
    texts: list[str] = []
    for quotation in cause._quotations:
        line_count = sum(len(_wrap_paragraph(text, width)) for text in (*texts, *quotation))
        if texts and line_count > _MOST_QUOTED_LINES and quotation[1:]:
            texts.append(f"{quotation[0]} --verbose quotes it.")
        else:
            texts += quotation
    return [*texts, *cause.paragraphs[sum(map(len, cause._quotations)) :]]


def blames_edit(cause: Cause) -> bool:
    """Return whether the cause is the user's edit of the model. It then lists the steps in which that edit shows."""
    return bool(cause.steps)


def _wrap_paragraph(text: str, width: int) -> list[Line]:
    """Wrap a sentence of a cause. A line of a diff keeps its indentation, and is coloured by its sign."""
    if not is_diff_line(text):
        return wrapped(text, width, margin="  ")
    # The head is the sign or mark with the code's indentation, so that a continued line starts below the code.
    code = re.sub(r"^\s*((ran|lost|part) +\d+: )?", "", text[2:])
    head = f"    {text.removesuffix(code)}"
    style = {"-": Style.BAD, "+": Style.GOOD}.get(text[0], Style.PLAIN)
    lines = textwrap.wrap(code, width, initial_indent=head, subsequent_indent=" " * len(head), break_on_hyphens=False)
    return [line(line_text, style) for line_text in lines]
