"""Reads files of advice, such as recorded proofs. Their content is checked where it is used, but needs its shape."""

from __future__ import annotations

import json
from contextlib import suppress
from pathlib import Path
from types import UnionType
from typing import Any, get_args, get_origin


def read_object(path: Path) -> dict[str, Any]:
    """Gives the JSON object in a file, or an empty one if there is none."""
    with suppress(OSError, ValueError, RecursionError):
        if isinstance(found := json.loads(path.read_bytes()), dict):
            return found
    return {}


def has_shape(value: Any, shape: Any) -> bool:
    """Whether a JSON value has a type such as `dict[str, list[int | str]]`. A tuple is an array of that length."""
    kind = get_origin(shape)
    parts = get_args(shape)
    if kind is UnionType:
        return any(has_shape(value, each) for each in parts)
    if kind is tuple:
        return type(value) is list and len(value) == len(parts) and all(map(has_shape, value, parts))
    if kind is None:
        return type(value) is shape
    return type(value) is kind and all(
        has_shape(each, parts[-1]) for each in (value.values() if kind is dict else value)
    )
