"""Writes the patches and the compiled classes of some fixes into a folder."""

from __future__ import annotations

import functools
import json
import re
from collections.abc import Sequence
from pathlib import Path

from tidegauge.checker.base.files import make_foreign_file_error, require_folder, require_replaceable, write_together
from tidegauge.checker.study.operations.children import temporary_folder
from tidegauge.checker.study.operations.conform.fixes import patches, sources
from tidegauge.checker.study.operations.conform.jars import kafka_jars
from tidegauge.checker.study.operations.conform.overrides import MANIFEST, PACKAGES
from tidegauge.model.errors import OutputError, UsageError


def write(fixes: Sequence[patches.Fix], version: str, folder: Path) -> Path:
    """Write NAME.patch for each fix, and return the folder with their classes. Nothing is written if one fails."""
    classes = folder / "classes"
    require_folder(classes)
    if classes.exists() and any(classes.iterdir()) and not (classes / MANIFEST).exists():
        raise OutputError(f"{classes} was not written by conform fixes", instead="Remove it, or name another folder")
    _require_only_classes(classes)
    _require_replaceable_patches(fixes, folder)
    jars = kafka_jars(version)
    read_source = functools.cache(functools.partial(sources.read, jars))
    patch_texts = {f"{fix.name}.patch": patches.patch(fix, read_source) for fix in fixes}
    try:
        folder.mkdir(parents=True, exist_ok=True)
        # Compile beside the target and then rename, so that a failed compilation leaves the old classes intact.
        with temporary_folder(".classes.", folder.absolute()) as workspace:
            new_classes = workspace.folder / "new"
            sources.compile_into(new_classes, patches.without_tests(patches.apply_fixes(fixes, read_source)), jars)
            manifest = {"kafka": version, "fixes": [fix.name for fix in fixes]}
            (new_classes / MANIFEST).write_text(json.dumps(manifest), encoding="utf-8")
            write_together(folder, patch_texts)
            if classes.exists():
                classes.rename(workspace.folder / "old")
            new_classes.rename(classes)
    except OSError as error:
        raise OutputError(f"{folder} cannot be written: {error.strerror or error}") from error
    return classes


def write_for_checkout(names: Sequence[str], checkout: Path, folder: Path) -> list[patches.Fix]:
    """Write NAME.patch against a checkout, which is only read. Nothing is written if one fails."""
    require_folder(folder)
    if not (checkout / "core/src/main").is_dir():
        raise UsageError(f"{checkout} is not a checkout of Kafka", instead="Name the folder that has core/src/main")
    read_source = functools.cache(functools.partial(sources.read_checkout, checkout))
    fixes = patches.load_applicable(names, read_source)
    _require_replaceable_patches(fixes, folder)
    write_together(folder, {f"{fix.name}.patch": patches.patch(fix, read_source) for fix in fixes})
    return fixes


def _require_only_classes(classes: Path) -> None:
    """Refuse a user's file among the compiled classes of Kafka, since their folder is replaced as a whole."""
    for path in classes.rglob("*"):
        name = path.relative_to(classes).as_posix()
        is_class = name.startswith(PACKAGES) and path.suffix == ".class"
        if path.is_symlink() or not (path.is_dir() or is_class or name == MANIFEST):
            raise make_foreign_file_error(path)


def _require_replaceable_patches(fixes: Sequence[patches.Fix], folder: Path) -> None:
    for fix in fixes:
        require_replaceable(folder / f"{fix.name}.patch", re.escape(fix.subject))
