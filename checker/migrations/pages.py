"""Tells whose page a gate of an earlier release has left in the folder of a report.

Such a page ends with a digest of its project's name. That name was a path from the folder in which the gate ran, so
the page of `repository/designs/lock` may have the digest of `lock`, of `designs/lock` or of a longer path.
"""

from __future__ import annotations

import re
from pathlib import PurePath
from typing import Final

from tidegauge.checker.base.cache import key_of
from tidegauge.checker.base.files import readable

_LABEL: Final = re.compile(r"<!-- project ([0-9a-f]+) -->(?=\s*\Z)")
#: A Python file was named as it was typed.
_PREFIXES: Final = ("", "/", "./", "../", "../../")


def read_name_digest(page: str) -> str | None:
    label = _LABEL.search(page)
    return label[1] if label else None


def list_name_digests(project: PurePath) -> set[str]:
    """Return the digest of each name that the project at this path may have had."""
    tails = ("/".join(project.parts[start:]) for start in range(len(project.parts)))
    names = (f"{prefix}{tail}{suffix}" for tail in tails for prefix in _PREFIXES for suffix in ("", ".py"))
    return {key_of(readable(name))[:16] for name in names}
