"""Recognises model files that are written in plain Python, and checks that they were loaded properly.

A file is plain if it imports from `tidegauge.model.plain`. tidegauge's loader then rewrites its functions, so that
`if`, `for` and `is None` work on the symbolic values with which a model is run.
"""

from __future__ import annotations

import ast
import inspect
import linecache
import sys
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import Any, Final

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language.staging.source_location import definition

PLAIN: Final = "tidegauge.model.plain"
USE_PLAIN: Final = f"To write plain Python, add `from {PLAIN} import *` to the file"
# The global name under which a rewritten file finds its helper functions.
RUNTIME: Final = "__plain__"
#: Frozen dataclasses that only hold their arguments, and so are merged and compared field by field.
VALUE_CLASSES: Final[set[type]] = set()


def is_plain(tree: ast.AST) -> bool:
    return any(isinstance(node, ast.ImportFrom) and node.module == PLAIN for node in ast.walk(tree))


def is_rewritten(function: object) -> bool:
    return RUNTIME in getattr(function, "__globals__", ())


def advise_run(file: str) -> str:
    return f'To call its functions from Python, write run = tidegauge.Run("{Path(file).name}"), and use run.module'


def want_loaded(function: Any) -> None:
    """Refuse a function of a plain file that Python's own `import` loaded, since its `is None` would always be
    false.
    """
    if PLAIN in sys.modules and not is_rewritten(function := inspect.unwrap(function)):
        location = definition(function)
        if location and is_in_plain_file(location):
            problem = "this file is plain Python, and was imported without tidegauge's loader"
            raise ModelError(problem, where=location, instead=f"Name the file in a spec. {advise_run(location.file)}")


def is_in_plain_file(location: SourceLocation | None) -> bool:
    return location is not None and _is_plain_file(location.file)


def name_branch_statements(location: SourceLocation | None) -> str:
    """Say how to write a branch at this line, for advice. Only a user's file in the explicit dialect has `when`."""
    if location is None or location.is_ours or is_in_plain_file(location):
        return "`if`"
    return "`if` or `with when(...):`"


@lru_cache(maxsize=256)
def _is_plain_file(file: str) -> bool:
    text = "".join(linecache.getlines(file))
    with suppress(SyntaxError):
        return PLAIN in text and is_plain(ast.parse(text))
    return False
