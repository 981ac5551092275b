"""Names that `import *` of a report's module bound in 0.7.0."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker._base.text import agreeing, listed

WARNINGS: Final = ("merged steps", "wrong name", "bound ignored", "older rules")


def idle_texts(idle: Sequence[str], unseen: Sequence[str]) -> Iterator[str]:
    for names, what in ((idle, "never enabled"), (unseen, "not seen to run")):
        if names:
            yield f"But {listed(names)} {agreeing(len(names), 'are')} {what}."
