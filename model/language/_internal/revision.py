"""A change of a shipped model's reductions. A checkpoint from before the change resumes without it."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True, slots=True)
class Revision:
    """`function` names it. `added` goes before the other declarations, and the normalisers named in `replaced` are left
    out. `lemmas` names those of the declared lemmas that are new."""

    function: Callable[..., object]
    added: tuple[Any, ...]  # late conditions and normalisers
    replaced: tuple[str, ...]
    lemmas: tuple[str, ...]
