"""Lines of a properties file that look like a setting, and that Kafka does not take for one."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Iterator

from tidegauge.checker._operations.configuration import Entry, entries_of
from tidegauge.model.errors import SourceLocation


def meant(key: str, names: Collection[str]) -> str | None:
    """The name that `key` spells, apart from case, punctuation and invisible characters."""
    letters = _letters(key)
    return next((name for name in names if _letters(name) == letters), None)


def _letters(key: str) -> str:
    return re.sub(r"[^a-z0-9]", "", unicodedata.normalize("NFKC", key[:200]).lower())


def ignored_lines(text: str, file: str, names: Collection[str]) -> Iterator[tuple[SourceLocation, str]]:
    """Each line about one of `names` that has no effect, with the cause. No text of the file is quoted."""
    lines = text.split("\n")
    spellings = {_letters(name): name for name in names}
    earlier: dict[str, Entry] = {}
    for entry in entries_of(text, file):
        where = SourceLocation(file, entry.line)
        if entry.key in names:
            if (other := earlier.get(entry.key)) and other.value.strip() != entry.value.strip():
                yield SourceLocation(file, other.line), f"Kafka ignores this {entry.key}: line {entry.line} replaces it"
            earlier[entry.key] = entry
        elif name := spellings.get(_letters(_key(entry.start))):
            yield where, f"Kafka ignores this line: its key is not exactly {name}"
        for number in range(entry.line + 1, entry.last_line + 1):
            if (name := _key(lines[number - 1])) in names:
                yield SourceLocation(file, number), f"Kafka ignores this {name}: a backslash ends the line before"


def _key(line: str) -> str:
    """What its writer took for the key."""
    key = re.split(r"[=:\uff1d\uff1a]|(?<=\w)\s+(?=[\w-]+\s*$)", line[:200].strip().removeprefix("export "))[0].strip()
    return "" if key.startswith((";", "//")) else re.sub(r"^KAFKA_(?:CFG_)?", "_", key)
