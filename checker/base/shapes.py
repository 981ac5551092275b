"""Reads JSON files of hints, such as recorded proofs, and checks their structure.

Hints only save time, so an unreadable file counts as empty. Callers verify what a hint claims, but first need to know
that its values have the right types.
"""

from __future__ import annotations

import json
from contextlib import suppress
from pathlib import Path
from types import UnionType
from typing import Any, get_args, get_origin


def read_object(path: Path) -> dict[str, Any]:
    """Return the JSON object in a file, or an empty object if there is none."""
    with suppress(OSError, ValueError, RecursionError):
        if isinstance(document := json.loads(path.read_bytes()), dict):
            return document
    return {}


def has_shape(value: Any, shape: Any) -> bool:
    """Whether a JSON value has a type such as `dict[str, list[int | str]]`. A tuple is an array of that length."""
    kind = get_origin(shape)
    type_arguments = get_args(shape)
    if kind is UnionType:
        return any(has_shape(value, alternative) for alternative in type_arguments)
    if kind is tuple:
        return type(value) is list and len(value) == len(type_arguments) and all(map(has_shape, value, type_arguments))
    if kind is None:
        return type(value) is shape
    return type(value) is kind and all(
        has_shape(element, type_arguments[-1]) for element in (value.values() if kind is dict else value)
    )
