"""Recognises spec files and folders of specs on disk, without loading them.

`search.py` uses this to expand a folder on the command line. Loading also uses it to catch an ambiguous name: `kip-320`
may be a spec that ships with tidegauge, or a user's folder or file. In case of doubt a file counts as a spec, so that a
broken spec gives an error and is not silently skipped.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final, NoReturn

from tidegauge.checker.base.files import is_device
from tidegauge.checker.base.shipped_files import SUFFIX, shipped_name, shipped_specs
from tidegauge.model.errors import UsageError
from tidegauge.model.sources import read_once, source_text

# A line like these marks a file as a spec, even if the file is broken.
_SPEC_MARKER: Final = re.compile(r"[\"']?(?:variant|protocol|extends|invariants|expect)[\"']?\s*=|\[\s*expect\s*[\].]")


def is_directory(name: str) -> bool:
    return bool(name) and "\0" not in name and Path(name).is_dir()


def shipped_called(name: str) -> str | None:
    """Return the full name of the shipped spec that has this name, or None unless there is exactly one."""
    matches = [full_name for full_name in shipped_specs() if full_name == name or full_name.endswith(f"/{name}")]
    return matches[0] if len(matches) == 1 else None


def is_project(name: str) -> bool:
    """Return whether the name is a folder that contains a spec."""
    return is_directory(name) and any(map(is_meant, toml_files(Path(name))))


def want_nothing_hidden(name: str) -> None:
    """Raise `UsageError` if a shipped spec's name is also a folder of specs, and warn if it is also a spec file."""
    if (full_name := shipped_called(name)) is None:
        return
    if is_project(name):
        # If the user typed the full name already, only the shipped file's path is unambiguous.
        unambiguous_name = shipped_specs()[full_name] if full_name == name else full_name
        instead = f"Name a {SUFFIX} file in the folder, or write {unambiguous_name}"
        raise UsageError(f"{name!r} is both a folder of specs and the shipped spec {full_name}", instead=instead)
    for path in (Path(name), Path(name + SUFFIX)):
        if path.is_file() and not shipped_name(path) and is_meant(path):
            import logging  # slow to import; unlike `warnings`, no filter turns it into an exception

            text = "tidegauge: warning: %s means the shipped spec %s. For your own file, write ./%s."
            logging.getLogger("tidegauge").warning(text, name, full_name, path)


def toml_files(folder: Path, suffix: str = SUFFIX) -> Iterator[Path]:
    """Yield the files with this suffix below a folder, following links but skipping hidden folders and
    `node_modules`.
    """
    visited_folders: set[str] = set()
    pending = [folder]
    while pending:  # links come last, so that a spec is named after its real folder
        for root, folders, files in os.walk(pending.pop(0), onerror=_refuse_unreadable):
            if os.path.realpath(root) in visited_folders:
                folders.clear()
                continue
            visited_folders.add(os.path.realpath(root))
            folders[:] = sorted(name for name in folders if not name.startswith(".") and name != "node_modules")
            pending += [Path(root, name) for name in folders if Path(root, name).is_symlink()]
            yield from (Path(root, name) for name in files if name.lower().endswith(suffix))


def _refuse_unreadable(error: OSError) -> NoReturn:
    """Stop at an unreadable folder, because it may contain a spec that would fail."""
    raise UsageError(f"{os.fsdecode(error.filename)} cannot be read: {error.strerror}") from error


def is_meant(path: Path) -> bool:
    """Return whether a file seems meant as a spec. An unreadable file counts, so that loading reports the problem."""
    try:
        if path.name.startswith(".") or is_device(path):
            return False
        # This only tests that the file can be read. The content is cached for `source_text`.
        read_once(path)
    except OSError:
        return True
    # Without its NUL characters, a spec that was saved as UTF-16 with no byte order mark is recognised too.
    return any(_SPEC_MARKER.match(line.lstrip()) for line in source_text(path).replace("\0", "").splitlines())
