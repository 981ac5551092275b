"""Reads the file of `disk --acknowledged`, in which each line such as `orders 0 1234` names an acknowledged record.

The high watermarks on disk lag behind, so a producer's own list can show that more was committed.
"""

from __future__ import annotations

from pathlib import Path

from tidegauge.model.errors import SourceLocation, UsageError
from tidegauge.model.text_files import read_text


def read_acknowledged(file: Path) -> dict[str, list[int]]:
    """Return the offsets by `topic-partition`, in the file's order. A # starts a comment. Raises `UsageError`."""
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
