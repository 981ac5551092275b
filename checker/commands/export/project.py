"""Where a check stores a project's traces, so that a command that is given the project can find the last one."""

from __future__ import annotations

import glob
import os
from dataclasses import replace
from pathlib import Path
from typing import Final

from tidegauge.checker.core.result.finding_kinds import LOWERED_PREFIX
from tidegauge.checker.core.trace.error_run import ERROR_RUN
from tidegauge.checker.core.trace.trace_file import file_name
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.query import NEVER
from tidegauge.checker.spec.search import called
from tidegauge.checker.spec.toml_file import INVARIANTS, PROGRESS

DEFAULT_FOLDER: Final = "tidegauge-out"


def trace_folders(spec: Spec, output: Path) -> list[Path]:
    """Return the folders in which to store a spec's traces.

    A spec in another folder gets a subfolder of `output`. Scripts look in `output` itself, so that gets a copy too,
    unless a file in the working directory has the same name. `called` gives a file's name as reports show it.
    """
    file = next((path for path in spec.files if path.stem == spec.name), None)
    if file is None or "/" not in called(file):
        return [output]
    subfolder = output / Path(called(file)).parent
    return [subfolder] if Path(file.name).exists() else [output, subfolder]


def last_counterexample(spec: Spec) -> Path | None:
    """Return the newest trace in a default folder to a violation, a query or a model error of a user's spec.

    A check stores its traces where it is run. That may have been here, in the spec's folder, or in any folder above it.
    """
    if spec.path is None:
        return None
    paths = _list_trace_paths(spec, Path(DEFAULT_FOLDER), trace_folders(spec, Path())[-1], called(spec.path))
    spec_path = spec.path.resolve()
    for folder in spec_path.parents:
        output = Path(os.path.relpath(folder), DEFAULT_FOLDER)
        name = spec_path.relative_to(folder).with_suffix("")
        paths += _list_trace_paths(spec, output, name.parent, name.as_posix())
        if spec_path.suffix.lower() == ".py":  # `gate lock.py` keeps the suffix in the spec's name
            paths += _list_trace_paths(spec, output, name.parent, f"{name.as_posix()}{spec_path.suffix}")
    # Unlike `Path.is_file`, this test does not raise in another user's unreadable folder.
    return max(filter(os.path.isfile, paths), key=lambda path: path.stat().st_mtime_ns, default=None)


def _list_trace_paths(spec: Spec, output: Path, subfolder: Path, name_in_gate: str) -> list[Path]:
    """`check` stores a trace in the `subfolder` of `output`. `gate` uses no subfolder, and names a spec by its path."""
    folder = output / subfolder
    properties = [name for key in (INVARIANTS, PROGRESS) for name in spec.document.data.get(key, ())]
    names = [ERROR_RUN, *properties, *(LOWERED_PREFIX + name for name in properties)]
    paths = [folder / file_name(spec, name) for name in names]
    paths += (output / file_name(replace(spec, name=name_in_gate), name) for name in names)
    paths += folder.glob(f"{glob.escape(spec.name)}-{NEVER}-*.json")
    return paths


def project_name(spec: Spec) -> str:
    """Return the spec's folder if that has no other spec at any depth, and else its file."""
    assert spec.path is not None
    folder = spec.path.parent
    return str(folder if folder.name and [*folder.rglob("*.toml")] == [spec.path] else spec.path)
