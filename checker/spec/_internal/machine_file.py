"""Recognises a copy of the small state machine without running it."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from tidegauge.model.user_code import SUFFIX


def is_machine(path: Path) -> bool:
    """It defines the function `replication`. Without zero bytes, UTF-16 spells that as other encodings do."""
    with suppress(OSError, ValueError):
        if path.suffix.lower() == SUFFIX and path.is_file():
            with path.open("rb") as file:
                return b"def replication(" in file.read(2**20).replace(b"\0", b"")
    return False
