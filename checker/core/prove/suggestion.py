"""The advice that a report gives the user when a proof fails.

For example, if a new action breaks the proof of partial-order reduction, `advice.py` suggests a declaration for that
action which repairs the proof.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Suggestion:
    """Advice for the user, with a declaration to paste.

    `declaration` is Python source, or empty if none was found. `text` explains the source, and says where it goes. The
    suggestion is `verified` if the proof was run again with that very source and succeeded, at the same bounds.
    """

    text: str
    declaration: str = ""
    verified: bool = False
