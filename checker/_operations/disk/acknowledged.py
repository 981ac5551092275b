"""A text file of acknowledged offsets, `topic partition offset` a line."""

from __future__ import annotations

from pathlib import Path

from tidegauge.model.errors import SourceLocation, UsageError
from tidegauge.model.text_files import read_text


def read_acknowledged(file: Path) -> dict[str, list[int]]:
    """The offsets by `topic-partition`, as listed; what follows a # is a comment. Raises `UsageError`."""
    lines = read_text(file).split("\n")
    offsets: dict[str, list[int]] = {}
    for number, line in enumerate(lines, start=1):
        words = [word.strip("\"'") for word in line.partition("#")[0].split()]
        if not words:
            continue
        if len(words) != 3 or not all(word.isascii() and word.isdecimal() and len(word) < 19 for word in words[1:]):
            raise UsageError(
                "this line is not an acknowledged record",
                where=SourceLocation(str(file), number),
                instead="Write topic, partition and offset, as in: orders 0 1234",
            )
        offsets.setdefault(f"{words[0]}-{int(words[1])}", []).append(int(words[2]))
    return offsets
