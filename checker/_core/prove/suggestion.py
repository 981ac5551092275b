"""What to try when a proof fails, and which lines of the user's own code took part."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Suggestion:
    """`text` explains, and says where the `declaration` goes: Python source, or nothing if none was found. It is
    `verified` if that very source was staged and the proof then succeeded, at the same bounds."""

    text: str
    declaration: str = ""
    verified: bool = False
