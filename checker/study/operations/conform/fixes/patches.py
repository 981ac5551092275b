"""Reads the fixes in `edits/`, applies them to Kafka's sources, and prints the result as patches.

A fix is a TOML file with a commit message and edits. An edit names a `file` of Kafka's repository, and finds its place
by a short text that occurs once, or `times` times. It may be for one minor release, `kafka`. It either has lines to
`add`, `before` the line on which that text begins or `after` the one on which it ends, or it has a text to `replace`
`by` another, in which … stands for the first.
"""

from __future__ import annotations

import difflib
import re
import tomllib
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from tidegauge.model.errors import UsageError

_FOLDER: Final = Path(__file__).with_name("edits")
NAMES: Final = tuple(sorted(path.stem for path in _FOLDER.glob("*.toml")))
#: Bugs that another's fix cures.
SHARED: Final = {"cancelled-reassignment": "replaced-replica"}
RELEASES: Final = ("4.3", "4.4")

#: Gives the text of a file of Kafka's repository, or none if there is no such file.
Read = Callable[[str], str | None]


@dataclass(frozen=True, slots=True)
class Edit:
    file: str
    kafka: str = ""
    before: str = ""
    after: str = ""
    add: str = ""
    replace: str = ""
    by: str = ""
    times: int = 1

    @property
    def anchor(self) -> str:
        return self.before or self.after or self.replace

    def apply_to(self, text: str) -> str:
        if self.replace:
            return text.replace(self.replace, self.by.replace("…", self.replace))
        start = text.index(self.anchor)
        newline_index = text.rfind("\n", 0, start) if self.before else text.index("\n", start + len(self.anchor))
        return text[: newline_index + 1] + self.add + text[newline_index + 1 :]


@dataclass(frozen=True, slots=True)
class Fix:
    name: str
    subject: str
    body: str
    edits: tuple[Edit, ...]

    @property
    def nodes(self) -> tuple[str, ...]:
        """Which kinds of node need it."""
        kinds = {"controller" if "/controller/" in edit.file else "brokers" for edit in self.edits}
        return tuple(sorted(kinds, reverse=True))


def load(names: Iterable[str], version: str) -> list[Fix]:
    """The fixes of these bugs for a release, or all if there is no name."""
    minor = version.rpartition(".")[0]
    if minor not in RELEASES:
        raise UsageError(f"there are no fixes for Kafka {version}", instead="Use 4.3.1 or 4.4.0")
    fixes = []
    for name in dict.fromkeys(SHARED.get(bug, bug) for bug in names) or NAMES:
        if name not in NAMES:
            raise UsageError(f"there is no fix named {name!r}", instead=f"Choose from {', '.join(NAMES)}")
        data = tomllib.loads((_FOLDER / f"{name}.toml").read_text(encoding="utf-8"))
        edits = (Edit(**entry) for entry in data["edit"])
        fixes.append(Fix(name, data["subject"], data["body"], tuple(e for e in edits if e.kafka in ("", minor))))
    return fixes


def load_applicable(names: Sequence[str], read: Read) -> list[Fix]:
    """Return each fix in its newest variant that applies to a checkout, or else in its newest variant.

    The checkout's version cannot decide this, because forks number their versions in their own ways.
    """

    def applies(fix: Fix) -> bool:
        try:
            apply_fixes([fix], read)
        except UsageError:
            return False
        return True

    def is_present(fix: Fix) -> bool:
        """An insertion keeps its anchor, so it would apply a second time."""
        insertions = [edit for edit in fix.edits if edit.add]
        return bool(insertions) and all(edit.add in (read(edit.file) or "") for edit in insertions)

    variants_by_fix = list(zip(*(load(names, f"{minor}.0") for minor in reversed(RELEASES)), strict=True))
    if present_names := [variants[0].name for variants in variants_by_fix if any(map(is_present, variants))]:
        raise UsageError(f"the checkout already has {', '.join(present_names)}", instead="Name only the other fixes")
    return [next(filter(applies, variants), variants[0]) for variants in variants_by_fix]


def apply_fixes(fixes: Iterable[Fix], read: Read) -> dict[str, str]:
    """The files that these fixes change, with all their edits. Raises `UsageError` for one that does not apply."""
    texts: dict[str, str] = {}
    for fix in fixes:
        for number, edit in enumerate(fix.edits, 1):
            text = texts.get(edit.file) or read(edit.file)
            if text is None or text.count(edit.anchor) != edit.times:
                mismatch = (
                    text is not None and f"It has {edit.anchor!r} {text.count(edit.anchor)} times, not {edit.times}"
                )
                what = f"edit {number} of {fix.name} does not apply to {edit.file}"
                raise UsageError(what, why=mismatch or "There is no such file", instead="Name only the other fixes")
            texts[edit.file] = edit.apply_to(text)
    return texts


def patch(fix: Fix, read: Read) -> str:
    """The commit message, which `git apply` skips, and a diff against the release."""
    lines = [f"{fix.subject}\n\n{fix.body}\n"]
    for file, text in sorted(apply_fixes([fix], read).items()):
        lines.append(f"diff --git a/{file} b/{file}\n")
        old, new = (re.findall(r".*\n|.+", content) for content in (read(file) or "", text))
        diff = difflib.unified_diff(old, new, f"a/{file}", f"b/{file}")
        lines.extend(line if line.endswith("\n") else f"{line}\n\\ No newline at end of file\n" for line in diff)
    return "".join(lines)


def without_tests(texts: Mapping[str, str]) -> dict[str, str]:
    return {file: text for file, text in texts.items() if "/src/main/" in file}
