"""Replaces the traces in a user's folder, and deletes only files that `testgen` wrote under their present names.

A user may keep a failing trace as `18345.itf.json`. Each trace records its own file name, so that copy is recognised.
The traces of earlier releases record no name, and count as a suite only if they are numbered from 0 without a gap.
"""

from __future__ import annotations

import re
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from tidegauge.checker.base.files import require_folder
from tidegauge.checker.commands.export.itf import SUITE_FILE
from tidegauge.model.errors import OutputError

#: Begins the description of every trace.
SIGNATURE: Final = "Written by tidegauge testgen"
_UNFINISHED_PREFIX: Final = ".tidegauge-unfinished-"


def name_trace(number: int) -> str:
    return f"{number:05}.itf.json"


@contextmanager
def replace_suite(folder: Path) -> Iterator[Path]:
    """Yield a temporary folder, whose files replace the earlier suite only if the block succeeds."""
    require_folder(folder)
    _list_earlier_suite(folder)  # refuses a wrong folder before the work is done
    folder.mkdir(parents=True, exist_ok=True)
    for leftover in folder.glob(f"{_UNFINISHED_PREFIX}*"):  # from a run that was killed
        shutil.rmtree(leftover)
    try:
        with tempfile.TemporaryDirectory(prefix=_UNFINISHED_PREFIX, dir=folder) as new_folder:
            yield Path(new_folder)
            new_paths = sorted(Path(new_folder).iterdir())
            for path in reversed(_list_earlier_suite(folder)):  # so that an interruption leaves no gap
                path.unlink()
            for path in new_paths:
                path.replace(folder / path.name)
    except OSError as error:
        error.filename = error.filename or str(folder)  # a failed write names no file by itself
        raise


def _list_earlier_suite(folder: Path) -> list[Path]:
    """Return the traces in a folder. Raises `OutputError` for one that a user has added or renamed."""
    paths = sorted(folder.glob("*.itf.json"))
    records_names = False
    for number, path in enumerate(paths):
        text = path.read_text(encoding="utf-8", errors="replace")
        if recorded_name := re.search(rf'"{SUITE_FILE}"\s*:\s*"(.*?)"', text):
            records_names = True
            is_generated = path.name == recorded_name[1]
        else:
            is_generated = SIGNATURE in text and not records_names
            if is_generated and path.name != name_trace(number):
                raise OutputError(
                    f"{path} may be a trace that you kept, since {name_trace(number)} is missing",
                    instead="Move or delete it and all later traces, or name another folder",
                )
        if not is_generated or path.is_symlink():
            raise OutputError(f"{path} is not part of a generated suite", instead="Move it, or name another folder")
    return paths
