"""The warning for `local |= other` on a set of the state. Programs for 0.2.0 expect only the name to change."""

from __future__ import annotations

import dis
from collections.abc import Iterable
from functools import lru_cache
from types import CodeType
from typing import Final

from tidegauge.model._internal.seen import warned_lines
from tidegauge.model.errors import SourceLocation

_WARNING: Final = (
    "tidegauge: warning: %s: this changes a set of the state, through a local name for it. For a new set, write "
    "a = a | b, and likewise with & and -. To change the state, name its place: state.a |= b."
)


def warn(places: Iterable[SourceLocation]) -> None:
    for place in places:
        if place not in warned_lines:
            import logging  # slow to import; unlike `warnings`, no filter turns it into an exception

            warned_lines.add(place)
            logging.getLogger("tidegauge").warning(_WARNING, place)


@lru_cache(maxsize=256)
def next_store(code: CodeType, offset: int) -> int | None:
    """The offset of the instruction that assigns the result of the operator at this offset."""
    stores = (each.offset for each in dis.get_instructions(code) if each.opname.startswith("STORE_"))
    return next((each for each in stores if each > offset), None)
