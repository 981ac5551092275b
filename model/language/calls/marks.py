"""The names with which a design writes calls. The loader replaces each use, so they only serve type checkers."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar

from tidegauge.model.errors import ModelError
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.values.typed import Struct

_Function = TypeVar("_Function", bound=Callable[..., Any])


def handler(*, by: type[Struct]) -> Callable[[_Function], _Function]:  # noqa: ARG001  # the loader reads `by`
    """Mark an `async def` as the way in which an actor answers a request. Actions of any actor can await it."""
    instead = "Write @handler(by=…) above an `async def` at the top level of the file that calls protocol(...)"
    raise ModelError("this handler cannot be awaited", where=here(), instead=instead)


async def pause() -> None:
    """Let any other steps run first, as when a thread releases a lock."""


async def disk() -> None:
    """Let the broker lose power here, as between two writes to disk."""
