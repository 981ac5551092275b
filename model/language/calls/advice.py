"""Says what to write in place of the ways of waiting that a design cannot use."""

from __future__ import annotations

import ast
from typing import Final

from tidegauge.model.errors import ModelError, SourceLocation

REBOUND_TIMEOUT: Final = "this redefines TimeoutError, so `except TimeoutError:` would catch no timeout"
INSTEAD_OF_LOOP: Final = (
    "Let the action make one call, with a parameter for whatever the loop varies. It can run again, which is a retry. "
    "The manual's page on calls has recipes for a retry and for a quorum"
)
INSTEAD_OF_WAIT_FOR: Final = "For a timeout, await the call under `try:`, and write `except TimeoutError:`"
_INSTEAD_OF_GATHER: Final = (
    "Let one action make one call and store the answer, and let another act once enough answers are stored. "
    "The manual's page on calls has that recipe for a quorum"
)
_INSTEAD_OF_ASYNCIO: Final = {
    **dict.fromkeys(("gather", "wait", "as_completed", "create_task", "TaskGroup"), _INSTEAD_OF_GATHER),
    **dict.fromkeys(("wait_for", "timeout", "TimeoutError"), INSTEAD_OF_WAIT_FOR),
    "sleep": "Write `await pause()`",
}


def refuse_asyncio(node: ast.AST, file: str) -> None:
    """Raise `ModelError` for a use of `asyncio` that has a counterpart. The refusal of the import would not name it."""
    match node:
        case ast.Attribute(ast.Name("asyncio"), name):
            names = [name]
        case ast.ImportFrom("asyncio", aliases):
            names = [alias.name for alias in aliases]
        case _:
            return
    for name in filter(_INSTEAD_OF_ASYNCIO.__contains__, names):
        where = SourceLocation(file, node.lineno)
        raise ModelError(f"asyncio.{name} is not supported", where=where, instead=_INSTEAD_OF_ASYNCIO[name])
