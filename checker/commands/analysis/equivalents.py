"""Reads the list of equivalent mutants: small changes to a model that no spec can catch, each with the reason.

`tidegauge mutate` fails on a surviving mutant unless an entry of this list explains it. An entry looks like this:

    [[equivalent]]
    action = "fetch_nothing"                 # or a list of actions that share the line
    change = "requirement dropped"           # as `tidegauge mutate` words it
    source = "require(~replica.truncating)"  # the line that is changed, whatever its number; or a list of lines
    function = "fetch_nothing"               # optional: needed if several functions have such a line
    part = 2                                 # optional: which of several conditions on that line
    why = "…"
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from tidegauge.checker.base.shipped_files import STUDY, specs_folder
from tidegauge.checker.core.result.mutants import Change, Mutant
from tidegauge.checker.spec.table import Table, shown
from tidegauge.checker.spec.toml_file import load_document
from tidegauge.model.errors import SourceLocation, UsageError, nearest

FILE: Final = "equivalent-mutants.toml"
ENTRY: Final = "equivalent"
_KEYS: Final = ("action", "change", "source", "function", "part", "why")
_CHANGES: Final = {change.value: change for change in Change}


@dataclass(frozen=True, slots=True)
class Equivalent:
    """An entry for one source line. A `part` of None matches every condition, and an empty `function` any function."""

    actions: tuple[str, ...]
    change: Change
    source: str
    function: str
    part: int | None
    why: str
    place: SourceLocation | None

    def matches(self, mutant: Mutant) -> bool:
        if mutant.action not in self.actions or mutant.change is not self.change:
            return False
        is_same_line = mutant.source == self.source and self.function in ("", mutant.function)
        return is_same_line and self.part in (None, mutant.part)


def shipped_file() -> Path:
    """The file that comes with tidegauge."""
    return specs_folder() / STUDY / FILE


def load_equivalents(path: Path) -> tuple[Equivalent, ...]:
    """Read a file of equivalent mutants. Raises `SpecError`, with file and line, for whatever is wrong in it, and
    `UsageError` if there is none."""
    if path.is_dir() or not path.exists():
        raise UsageError(f"there is no file {str(path)!r}", instead="Name a file of equivalent mutants")
    document = load_document(path)
    root_table = Table(document, (), dict(document.data))
    root_table.want_only([ENTRY])
    entries = root_table.values.get(ENTRY)
    if not isinstance(entries, list):
        raise root_table.error(f"{ENTRY} is {shown(entries)}", ENTRY, instead=f"Write [[{ENTRY}]]")
    return tuple(entry for index in range(len(entries)) for entry in _parse_entry(root_table, index))


def _parse_entry(root_table: Table, index: int) -> Iterator[Equivalent]:
    """Yield an `Equivalent` for each source line of an entry, so that each line can be reported as outdated."""
    values = root_table.values[ENTRY][index]
    if not isinstance(values, dict):
        raise root_table.error(f"an entry is {shown(values)}", ENTRY, index, instead=f"Write [[{ENTRY}]]")
    table = Table(root_table.document, (ENTRY, index), values)
    table.want_only(_KEYS)
    change = table.text("change")
    if change not in _CHANGES:
        raise table.error(f"there is no change {shown(change)}", "change", instead=nearest(change, _CHANGES))
    actions = _read_strings(table, "action", "an action", "names of actions")
    for source in _read_strings(table, "source", "a source", "lines of the model"):
        yield Equivalent(
            actions=actions,
            change=_CHANGES[change],
            source=source,
            function=table.text("function", ""),
            # 1 is the least value allowed.
            part=table.count("part", 1),
            why=" ".join(_read_required_text(table, "why").split()),
            place=root_table.document.place(ENTRY, index),
        )


def _read_strings(table: Table, key: str, singular_noun: str, plural_noun: str) -> tuple[str, ...]:
    """Read a string or a list of strings. The two nouns are for error messages."""
    values = table.values.get(key)
    if not isinstance(values, list):
        return (table.text(key),)
    if not values:
        raise table.error(f"{key} is an empty list", key, instead=f"Give {plural_noun}")
    for index, value in enumerate(values):
        if not isinstance(value, str) or not value:
            raise table.error(f"{singular_noun} is {shown(value)}", key, index, instead=f"Give {plural_noun}")
    return tuple(values)


def _read_required_text(table: Table, key: str) -> str:
    """Read a text of one or more lines. A blank text is read again without a default, to get the table's error."""
    text = table.text(key, "", lines=True)
    return text if text.strip() else table.text(key)
