"""Chooses the file name of each counterexample's page in the HTML reports of `compare` and `gate`."""

from __future__ import annotations

import hashlib
import os
from collections.abc import Collection, Iterable, Sequence
from pathlib import PurePath
from typing import Final

from tidegauge.checker.core.result.result import Result
from tidegauge.checker.core.trace.trace_file import file_name

#: A file's name has at most 255 bytes. This leaves room for a digest, a number and the suffix.
_MAX_STEM_BYTES: Final = 200


def page_names(rows: Sequence[Result], used_names: Collection[str] = ()) -> dict[tuple[str, str], str]:
    """Return a unique name for each (spec, invariant). Specs such as `a/b` and `a-b` would clash, so one gets a
    number.
    """
    names: dict[tuple[str, str], str] = {}
    for row in rows:
        for invariant in row.traces:
            stem = PurePath(file_name(row.spec, invariant)).stem
            names[row.spec.name, invariant] = choose_page_name(stem, [*used_names, *names.values()])
    return names


def choose_page_name(stem: str, other_names: Iterable[str]) -> str:
    """Return a file name that is none of the `other_names`, and that is short enough for any file system."""
    stem = _shorten_stem(stem)
    used_names = {name.casefold() for name in other_names}
    candidates = (
        f"{stem}{suffix}.html" for suffix in ("", *(f"-{number}" for number in range(2, len(used_names) + 3)))
    )
    return next(name for name in candidates if name.casefold() not in used_names)


def _shorten_stem(stem: str) -> str:
    """Keep the end of a long stem, which names the project, behind a digest of the whole stem."""
    encoded = os.fsencode(stem)
    if len(encoded) <= _MAX_STEM_BYTES:
        return stem
    digest = hashlib.sha256(encoded).hexdigest()[:8]
    return f"{digest}-{encoded[-_MAX_STEM_BYTES:].decode(errors='ignore')}"
