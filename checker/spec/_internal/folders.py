"""Finds the specs in a folder, and tells a project from a shipped spec of the same name."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final, NoReturn

from tidegauge.checker._base.files import is_device
from tidegauge.checker.spec.shipped import SUFFIX, shipped_name, shipped_specs
from tidegauge.model._sources import read_once, source_text
from tidegauge.model.errors import UsageError

#: A line like these marks a file as a spec, even if it is broken.
#: The variable in which a typed machine names its original.
STAMP: Final = "__original__"
_MACHINE: Final = re.compile(rf"def replication\(|^{STAMP}\b", re.MULTILINE)
_MEANT: Final = re.compile(r"[\"']?(?:variant|protocol|extends|invariants|expect)[\"']?\s*=|\[\s*expect\s*[\].]")


def is_directory(name: str) -> bool:
    return bool(name) and "\0" not in name and Path(name).is_dir()


def shipped_called(name: str) -> str | None:
    """The full name of the one shipped spec that is called so."""
    names = [each for each in shipped_specs() if each == name or each.endswith(f"/{name}")]
    return names[0] if len(names) == 1 else None


def is_project(name: str) -> bool:
    return is_directory(name) and any(map(is_meant, toml_files(Path(name))))


def want_nothing_hidden(name: str) -> None:
    """Raise `UsageError` if a shipped name is also a folder of specs. Warn if a spec's file is called so."""
    if (full := shipped_called(name)) is None:
        return
    if is_project(name):
        shipped = shipped_specs()[full] if full == name else full
        instead = f"Name a {SUFFIX} file in the folder, or write {shipped}"
        raise UsageError(f"{name!r} is both a folder of specs and the shipped spec {full}", instead=instead)
    for path in (Path(name), Path(name + SUFFIX)):
        if path.is_file() and not shipped_name(path) and is_meant(path):
            import logging  # slow to import; unlike `warnings`, no filter turns it into an exception

            text = "tidegauge: warning: %s means the shipped spec %s. For your own file, write ./%s."
            logging.getLogger("tidegauge").warning(text, name, full, path)


def toml_files(folder: Path, suffix: str = SUFFIX) -> Iterator[Path]:
    """Follows links. Hidden folders, such as environments and those of version control, are not searched."""
    seen: set[str] = set()
    pending = [folder]
    while pending:  # links come last, so that a spec is named after its real folder
        for root, folders, files in os.walk(pending.pop(0), onerror=_refuse_unreadable):
            if os.path.realpath(root) in seen:
                folders.clear()
                continue
            seen.add(os.path.realpath(root))
            folders[:] = sorted(name for name in folders if not name.startswith(".") and name != "node_modules")
            pending += [Path(root, name) for name in folders if Path(root, name).is_symlink()]
            yield from (Path(root, name) for name in files if name.lower().endswith(suffix))


def _refuse_unreadable(error: OSError) -> NoReturn:
    """What is below may be a spec that fails."""
    raise UsageError(f"{os.fsdecode(error.filename)} cannot be read: {error.strerror}") from error


def is_meant(path: Path) -> bool:
    """What cannot be read may well be a spec: loading says what is wrong with it."""
    try:
        if path.name.startswith(".") or is_device(path):
            return False
        read_once(path)
    except OSError:
        return True
    return any(_MEANT.match(line.lstrip()) for line in source_text(path).replace("\0", "").splitlines())


def is_machine(path: Path) -> bool:
    """Say, without running it, whether it is a copy of a state machine."""
    return path.suffix.lower() == ".py" and os.path.isfile(path) and bool(_MACHINE.search(source_text(path)))  # noqa: PTH113  # never raises
