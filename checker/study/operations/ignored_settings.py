"""Finds the lines of a properties file that look like a setting, but that Kafka ignores.

An example is `min_insync_replicas=2`. `assess` and `disk` point such lines out, since their author relies on them.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Iterator

from tidegauge.checker.study.operations.configuration import PropertyEntry, parse_entries
from tidegauge.model.errors import SourceLocation


def match_setting_name(key: str, names: Collection[str]) -> str | None:
    """Return the name that `key` spells, apart from case, punctuation and invisible characters."""
    letters = _normalise_key(key)
    return next((name for name in names if _normalise_key(name) == letters), None)


def _normalise_key(key: str) -> str:
    return re.sub(r"[^a-z0-9]", "", unicodedata.normalize("NFKC", key[:200]).lower())


def ignored_lines(text: str, file: str, names: Collection[str]) -> Iterator[tuple[SourceLocation, str]]:
    """Yield each line about one of `names` that has no effect, with the cause. No text of the file is quoted."""
    lines = text.split("\n")
    spellings = {_normalise_key(name): name for name in names}
    entries_by_key: dict[str, PropertyEntry] = {}
    for entry in parse_entries(text, file):
        where = SourceLocation(file, entry.line)
        if entry.key in names:
            if (previous := entries_by_key.get(entry.key)) and previous.value.strip() != entry.value.strip():
                yield (
                    SourceLocation(file, previous.line),
                    f"Kafka ignores this {entry.key}: line {entry.line} replaces it",
                )
            entries_by_key[entry.key] = entry
        elif name := spellings.get(_normalise_key(_guess_intended_key(entry.start))):
            yield where, f"Kafka ignores this line: its key is not exactly {name}"
        for number in range(entry.line + 1, entry.last_line + 1):
            if (name := _guess_intended_key(lines[number - 1])) in names:
                yield SourceLocation(file, number), f"Kafka ignores this {name}: a backslash ends the line before"


def _guess_intended_key(line: str) -> str:
    """Return what the line's author took for the key, allowing for shell syntax and a full-width = or colon."""
    line = line.encode("latin-1").decode(errors="replace")  # Kafka reads Latin-1, but the author's editor showed UTF-8
    key = re.split(r"[=:\uff1d\uff1a]|(?<=\w)\s+(?=[\w-]+\s*$)", line[:200].strip().removeprefix("export "))[0].strip()
    # Other formats' comments are no mistake. An environment variable's prefix goes, so that the rest can match.
    return "" if key.startswith((";", "//")) else re.sub(r"^KAFKA_(?:CFG_)?", "_", key)
