"""Lets a spec load that has a key or a declaration which no longer means anything. `spec/load.py` calls this."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any


def drop_retired_keys(data: Mapping[str, Any]) -> dict[str, Any]:
    """Drop `strictness`, which chose among five levels of rules. Every machine now gets those of the highest."""
    return {key: value for key, value in data.items() if key != "strictness"}


def list_retired_restrictions(variables: Iterable[str]) -> list[str]:
    """List the names that a machine's `restricts` may still have, although no check asks for them."""
    return ["Recoverability:assigned", "shortcut:prompt-disk", *(f"history:{variable}" for variable in variables)]
