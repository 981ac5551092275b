"""Identifies the files that a result is about, so that a reader can tell whether a report belongs to a design."""

from __future__ import annotations

import os
from hashlib import sha256
from pathlib import Path

from tidegauge.checker.base.shipped_files import shipped_name, specs_folder
from tidegauge.checker.spec import Spec
from tidegauge.model.sources import read_once


def list_project_files(spec: Spec) -> dict[str, Path]:
    """Return the spec's files by their paths from its folder. The version identifies shipped files that it uses."""
    assert spec.path is not None
    if shipped_name(spec.path):
        files = [spec.path, *spec.code]
    else:
        files = [path for path in spec.files if path == spec.path or not _is_shipped(path)]
    return dict(sorted((Path(os.path.relpath(path, spec.path.parent)).as_posix(), path) for path in files))


def _is_shipped(path: Path) -> bool:
    return path.resolve().is_relative_to(specs_folder().resolve())


def compute_digest(spec: Spec) -> str:
    """Return what `sha256sum FILES | sha256sum` prints in the spec's folder, for the content that was checked."""
    lines = [f"{sha256(read_once(path)).hexdigest()}  {name}\n" for name, path in list_project_files(spec).items()]
    return sha256(os.fsencode("".join(lines))).hexdigest()
