"""Command output without the figures that vary between runs."""

from __future__ import annotations

import re


def stable(text: str) -> str:
    """The text without times, rates, and the numbers of lines in the model."""
    text = re.sub(r"(?m)^  time .*\n(?:   .*\n)*", "", text)
    text = re.sub(r"Took [\d.]+ s", "Took … s", text)
    return re.sub(r"\.py:\d+$", ".py:…", text, flags=re.MULTILINE)
