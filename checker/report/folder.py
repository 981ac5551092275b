"""Replaces the report in the folder that `--report` names, and leaves the user's files there alone.

A report consists of its index and the files that the index refers to. So a user's copy of a page, such as
`lock-v1.html`, is no part of it, although tidegauge wrote its text.
"""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Final
from urllib.parse import unquote

from tidegauge.checker.base.files import has_signature, make_foreign_file_error, require_folder, write_together
from tidegauge.model.errors import OutputError

INDEX: Final = "index.html"
#: This tag in the index shows that the folder has an earlier report of `gate`, `compare` or `assess`.
SIGN: Final = '<meta name="generator" content="tidegauge compare">'

_PAGE_SIGNATURE: Final = '.*<meta name="generator" content="tidegauge'
_LINK: Final = re.compile(r'<a href="([^"#/]+)"')
#: The index of `disk` names the file of an election only if it has many partitions, so the layout must identify it.
_ELECTION_FILE: Final = re.compile(r"elect-after-broker-\d+\.json")
_ELECTION_SIGNATURE: Final = r'\{\n  "partitions": \[\n    \{\n      "topic"'


def require_reportable(folder: Path, sign: str = SIGN) -> None:
    """Raise `OutputError` unless the folder is missing, is empty, or has an index with this `sign`."""
    try:
        is_unused = not os.path.lexists(folder) or (folder.is_dir() and not any(folder.iterdir()))
    except OSError as error:
        raise OutputError(f"{folder} cannot be read: {error.strerror or error}") from error
    if not is_unused and not has_signature(folder / INDEX, f".*{re.escape(sign)}"):
        raise OutputError(
            f"{folder} already exists and is not a tidegauge report",
            instead="Name a folder that is new, empty or an older report",
        )
    require_folder(folder)


def read_report(folder: Path) -> dict[str, str]:
    """Return the text of each file of the folder's report, by name. Raises `OutputError`."""
    if not _is_page(folder / INDEX):
        return {}
    try:
        index = (folder / INDEX).read_text("utf-8", "replace")
        page_names = {INDEX, *map(unquote, _LINK.findall(index))}
        paths = (path for path in sorted(folder.iterdir()) if _is_in_report(path, index, page_names))
        return {path.name: path.read_text("utf-8", "replace") for path in paths}
    except OSError as error:
        raise OutputError(f"{folder} cannot be read: {error.strerror or error}") from error


def _is_in_report(path: Path, index: str, page_names: Collection[str]) -> bool:
    if path.is_symlink() or not path.is_file():
        return False
    if path.suffix == ".svg":  # the index of `disk` has each picture, and its name in a label
        is_named = f'"The logs of {path.stem}"' in index
        return is_named and has_signature(path, "<svg") and path.read_text("utf-8", "replace") in index
    if _ELECTION_FILE.fullmatch(path.name):
        return "kafka-leader-election" in index and has_signature(path, _ELECTION_SIGNATURE)
    return path.name in page_names and _is_page(path)


def _is_page(path: Path) -> bool:
    return has_signature(path, _PAGE_SIGNATURE) and not path.is_symlink()


def write_report(folder: Path, texts: Mapping[str, str], kept_names: Collection[str] = ()) -> None:
    """Replace all files of the earlier report but the kept ones. The index must come first in `texts`, so that a
    command that is killed leaves no file that the index does not refer to. Raises `OutputError`.
    """
    earlier_names = read_report(folder).keys()
    for path in (folder / name for name in texts if name not in earlier_names):
        if os.path.lexists(path):
            raise make_foreign_file_error(path)
    write_together(folder, texts, obsolete_names=earlier_names - {INDEX, *kept_names})
