"""Writes files that belong together, such as a TLA+ module and its configuration."""

from __future__ import annotations

import tempfile
from collections.abc import Mapping
from pathlib import Path

from tidegauge.model.errors import OutputError


def write_together(folder: Path, texts: Mapping[str, str]) -> None:
    """Write the texts by file name, and leave the folder's other files alone. No file is replaced until all are
    written. Raises `OutputError`.
    """
    for name in (name for name in texts if (folder / name).is_dir()):
        raise OutputError(f"{folder / name} is a directory", instead="Remove it, or name another folder")
    try:
        folder.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(prefix=".", dir=folder) as temporary_folder:
            for name, text in texts.items():
                Path(temporary_folder, name).write_text(text, encoding="utf-8")
            for name in texts:
                Path(temporary_folder, name).replace(folder / name)
    except OSError as error:
        raise OutputError(f"{folder} cannot be written: {error.strerror or error}") from error
