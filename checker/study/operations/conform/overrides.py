"""Validates the path given to `--classes`: compiled classes that Java is to load in place of Kafka's."""

from __future__ import annotations

import contextlib
import json
import os
import zipfile
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from tidegauge.model.errors import UsageError

#: In a folder of classes that `conform fixes` wrote, it names their release and their fixes.
MANIFEST: Final = "tidegauge-fixes.json"
PACKAGES: Final = ("kafka/", "org/apache/kafka/")
REBUILD: Final = "Give --kafka the version that they were compiled for, or compile them again"


def class_path_entry(user_path: Path, version: str) -> Path:
    """Return the path for Java's class path.

    Raise `UsageError` for classes of another release, and for classes that Java would silently ignore.
    """
    patch = user_path / "classes" if (user_path / "classes" / MANIFEST).is_file() else user_path
    if not _has_kafka_classes(patch):
        instead = "Give --classes the compiler's output directory, which contains kafka/ or org/apache/kafka/"
        raise UsageError(f"{user_path} has no compiled classes of Kafka", instead=instead)
    entry = patch.resolve()
    if os.pathsep in str(entry):
        raise UsageError(
            f"Java cannot load classes from {entry}", instead=f"Move them to a path without {os.pathsep!r}"
        )
    read_fix_names(patch, version)
    return entry


def read_fix_names(folder: Path, version: str) -> Sequence[str]:
    """Return the fixes in the folder's manifest, if it has one. Raise `UsageError` if it is for another release."""
    manifest = folder / MANIFEST
    if not manifest.exists():
        return ()
    with contextlib.suppress(OSError, ValueError, RecursionError):
        match json.loads(manifest.read_bytes()):
            case {"kafka": str(built_version)} if built_version != version:
                raise UsageError(
                    f"the classes in {folder} are for Kafka {built_version}, not {version}", instead=REBUILD
                )
            case {"kafka": str(), "fixes": list(names)}:
                return [str(name) for name in names]
    raise UsageError(f"{manifest} is damaged or unreadable", instead="Run conform fixes again")


def _has_kafka_classes(patch: Path) -> bool:
    try:
        with zipfile.ZipFile(patch) as jar:
            return any(name.startswith(PACKAGES) and name.endswith(".class") for name in jar.namelist())
    except (OSError, zipfile.BadZipFile):
        return any(any((patch / package).rglob("*.class")) for package in PACKAGES)
