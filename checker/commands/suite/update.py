"""Rewrites the expectations in spec files to match the results, for `tidegauge gate --update`.

Comments and layout stay as they are. A value is replaced in the file that states it, which may be a spec that this one
extends. A missing expectation is added below the spec's own `[expect]`. Each new text is parsed again, and must differ
in exactly the intended values, before the caller gets it to write.
"""

from __future__ import annotations

import difflib
import os
import re
import tomllib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.text import one_line
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.commands.suite.gated import GatedSpec
from tidegauge.checker.core.result.finding_kinds import About, Finding, FindingKind
from tidegauge.checker.spec import HOLDS, VIOLATED
from tidegauge.checker.spec.toml_file import COUNTS, EXPECT
from tidegauge.checker.spec.toml_lines import KeyPath, value_spans
from tidegauge.model.errors import SourceLocation, SpecError
from tidegauge.model.sources import decode_bytes, read_once

#: The findings that an update accepts. An inconclusive result, an unreached condition or an action that is never
#: enabled shows that the spec does not test what it should, and needs a person.
ACCEPTED: Final = (
    FindingKind.VIOLATED,
    FindingKind.HOLDS,
    FindingKind.LENGTH,
    FindingKind.COUNTS,
    FindingKind.NOTHING_EXPECTED,
)


@dataclass(frozen=True, slots=True)
class Edit:
    """`value` is what the key is to say, as Python reads it: `"holds"`, `{"violated": 9}` or a number; `old` is what it
    says now, none if it is not there yet."""

    file: str
    path: KeyPath
    old: Any
    value: Any
    place: SourceLocation


@dataclass(frozen=True, slots=True)
class Rewritten:
    """A spec's file with its old and its new text."""

    path: Path
    old: str
    new: str
    content: bytes = b""  # the new text, with the encoding and line ends of the file

    @property
    def difference(self) -> str:
        """As a unified diff."""
        old, new = (text.expandtabs().splitlines() for text in (self.old, self.new))
        lines = difflib.unified_diff(old, new, fromfile=str(self.path), tofile=str(self.path), lineterm="")
        return "".join(f"{one_line(line)}\n" for line in lines)


def rewritten(specs: Sequence[GatedSpec]) -> list[Rewritten]:
    """The files that have to change so that the specs expect what was found. Raises `SpecError` where that cannot be
    done with care: the file has changed meanwhile, or two specs that share a line found different things."""
    edits = [edit for gated in specs for edit in _plan_edits(gated)]
    files = list(dict.fromkeys(edit.file for edit in edits))
    return [_rewrite_file(file, [edit for edit in edits if edit.file == file]) for file in files]


def accepted(gated: GatedSpec) -> GatedSpec:
    """Return the spec's result as it is once the spec expects what was found."""
    if gated.result is None:
        return gated
    # An update writes "holds", since only a person can accept that the bounds never test an invariant.
    unexercised = [invariant.name for invariant in gated.result.outcome.invariants if invariant.unexercised]
    replacements = {
        finding: finding._replace(
            kind=FindingKind.UNEXERCISED_PROPERTY if finding.name in unexercised else FindingKind.PASSED, expected=""
        )
        for finding in acceptable(gated)
    }
    judgements = tuple(replacements.get(finding, finding) for finding in gated.judgements)
    return replace(gated, result=replace(gated.result, judgements=judgements))


def acceptable(gated: GatedSpec) -> list[Finding]:
    """Return the findings to write into the spec. That leaves out a sampled trace, which may not be a shortest one."""
    if (result := gated.result) is None:
        return []
    return [
        finding
        for finding in result.judgements
        if finding.kind in ACCEPTED
        and not result.outcome._is_sampled(finding.name)
        # A stuck state may be found although the spec does not select `Recoverability`.
        and (finding.about is not About.INVARIANT or finding.name in result.spec.invariants)
    ]


def _plan_edits(gated: GatedSpec) -> Iterator[Edit]:
    if gated.result is None:
        return
    outcomes = {invariant.name: invariant for invariant in gated.result.outcome.invariants}
    for finding in acceptable(gated):
        if finding.about is About.INVARIANT:
            invariant = outcomes[finding.name]
            steps = invariant.steps if invariant.verdict is Verdict.VIOLATED else None
            yield from _plan_edit(gated, (EXPECT, finding.name), HOLDS if steps is None else {VIOLATED: steps})
        else:
            yield from _plan_edit(gated, (EXPECT, COUNTS, finding.name), gated.counted[finding.name])


def _plan_edit(gated: GatedSpec, path: KeyPath, value: Any) -> Iterator[Edit]:
    if gated.spec is None or gated.spec.path is None:
        return
    document = gated.spec.document
    if gated.spec.path.suffix.lower() == ".py":  # a protocol in Python without a TOML file
        return
    old = _get_nested_value(document.data, path) if path in document.lines else None  # else it is a default
    place = SourceLocation(str(gated.spec.path), 0) if old is None else document.lines.get(path)
    if place is not None:
        yield Edit(os.path.realpath(place.file), path, old, value, place)


# Rewriting a file

#: The line that opens the table of expectations.
_EXPECT_HEADER: Final = re.compile(rf"^[ \t]*\[[ \t]*{EXPECT}[ \t]*\][^\n]*\n", re.MULTILINE)


def _rewrite_file(file: str, edits: Sequence[Edit]) -> Rewritten:
    path = Path(edits[0].place.file)
    saved_text, byte_order_mark, encoding = _read_with_encoding(Path(file), edits[0].place)
    old_text = re.sub(r"\r(?!\n)", "\n", saved_text)  # TOML has no bare CR
    data = tomllib.loads(old_text)
    spans = value_spans(old_text)
    changes: dict[tuple[int, int], str] = {}
    for edit in edits:
        if _get_nested_value(data, edit.path) != edit.old:
            raise SpecError("this line changed while the spec was checked", where=edit.place, instead="Run it again")
        if edit.old is None:
            continue
        span, text = _find_replacement(edit, spans, old_text)
        if changes.setdefault(span, text) != text:
            what = f"two specs inherit {edit.path[-1]} from this line but have different results"
            raise SpecError(what, where=edit.place, instead="Give one of them an expectation of its own")
    new_text = old_text
    # Replace from the end, so that the earlier positions stay valid.
    for (start, end), text in sorted(changes.items(), reverse=True):
        new_text = f"{new_text[:start]}{text}{new_text[end:]}"
    new_text = _add_expectations(new_text, [edit for edit in edits if edit.old is None])
    _require_exact(data, edits, new_text)
    newline = "\r" if "\r" in saved_text and "\n" not in saved_text else "\n"
    return Rewritten(path, old_text, new_text, byte_order_mark + new_text.replace("\n", newline).encode(encoding))


def _add_expectations(text: str, edits: Sequence[Edit]) -> str:
    """Add a line for each new expectation below `[expect]`. If there is no such table, append one."""
    if not edits:
        return text
    newline = "\r\n" if "\r\n" in text else "\n"
    added = "".join(f"{edit.path[-1]} = {_format_toml(edit.value, '')}{newline}" for edit in edits)
    header = _EXPECT_HEADER.search(text)
    if header is None:
        return f"{text.rstrip()}{newline}{newline}[{EXPECT}]{newline}{added}"
    return f"{text[: header.end()]}{added}{text[header.end() :]}"


def _read_with_encoding(path: Path, place: SourceLocation) -> tuple[str, bytes, str]:
    """The text with its line ends as they are, the byte order mark and the encoding."""
    try:
        content = read_once(path)
        text, encoding = decode_bytes(content)
        return text, content.removesuffix(text.encode(encoding)), encoding
    except (OSError, UnicodeDecodeError) as error:
        reason = error.strerror if isinstance(error, OSError) else None
        raise SpecError(f"the spec can no longer be read: {reason or error}", where=place) from error


def _get_nested_value(data: Any, path: KeyPath) -> Any:
    for key in path:
        data = data.get(key) if isinstance(data, dict) else None
    return data


def _find_replacement(edit: Edit, spans: dict[KeyPath, tuple[int, int]], text: str) -> tuple[tuple[int, int], str]:
    """The part of the text that holds the value, and what takes its place."""
    length_path = (*edit.path, VIOLATED)
    if edit.path in spans:
        start, end = spans[edit.path]
        if length_path in spans and isinstance(edit.value, dict):  # the number alone, in the layout that is there
            return spans[length_path], str(edit.value[VIOLATED])
        return (start, end), _format_toml(edit.value, text[start:end])
    if length_path in spans and isinstance(edit.value, dict):
        return spans[length_path], str(edit.value[VIOLATED])
    what = f"{edit.path[-1]} is written in a form that --update cannot edit"
    raise SpecError(what, where=edit.place, instead=f"Write {edit.path[-1]} = {_format_toml(edit.value, '')} by hand")


def _format_toml(value: Any, old_text: str) -> str:
    """A value as TOML; a number has underscores if the one before had some."""
    if isinstance(value, dict):
        return f"{{ {VIOLATED} = {value[VIOLATED]} }}"
    if isinstance(value, int):
        return f"{value:_}" if "_" in old_text else str(value)
    return f'"{value}"'


def _require_exact(data: dict[str, Any], edits: Sequence[Edit], new: str) -> None:
    """The new text, read back, differs from the old one in these values and in nothing else."""
    for edit in edits:
        table = data
        for key in edit.path[:-1]:
            table = table.setdefault(str(key), {})
        table[str(edit.path[-1])] = edit.value
    if _try_parse_toml(new) != data:
        raise SpecError("--update cannot edit this file safely", where=edits[0].place, instead="Change it by hand")


def _try_parse_toml(text: str) -> dict[str, Any] | None:
    try:
        return tomllib.loads(text)
    except tomllib.TOMLDecodeError:
        return None
