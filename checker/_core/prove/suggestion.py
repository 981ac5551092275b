"""What to try when a proof fails."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Suggestion:
    """Advice for the user, with a declaration to paste.

    `declaration` is Python source, or empty if none was found. `text` explains it, and says where it goes. It is
    `verified` if that very source was staged and the proof then succeeded, at the same bounds.
    """

    text: str
    declaration: str = ""
    verified: bool = False
