"""Which files are plain."""

from __future__ import annotations

import ast
import inspect
import linecache
import sys
from contextlib import suppress
from functools import lru_cache
from typing import Any, Final

from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.source_location import definition

PLAIN: Final = "tidegauge.model.plain"
USE_PLAIN: Final = f"To write plain Python, add `from {PLAIN} import *` to the file"
RUNTIME: Final = "__plain__"
#: Frozen dataclasses that only hold their arguments, and so are merged and compared field by field.
VALUE_CLASSES: Final[set[type]] = set()


def is_plain(tree: ast.AST) -> bool:
    return any(isinstance(each, ast.ImportFrom) and each.module == PLAIN for each in ast.walk(tree))


def is_rewritten(function: object) -> bool:
    return RUNTIME in getattr(function, "__globals__", ())


def want_loaded(function: Any) -> None:
    """Python's own `import` does not rewrite a plain file, whose `is None` would then be false."""
    if PLAIN in sys.modules and not is_rewritten(function := inspect.unwrap(function)):
        place = definition(function)
        if place and _is_plain_file(place.file):
            what = "this file is plain Python, and was imported without tidegauge's loader"
            raise ModelError(what, where=place, instead="Name the file in a spec, and load that")


@lru_cache(maxsize=256)
def _is_plain_file(file: str) -> bool:
    text = "".join(linecache.getlines(file))
    with suppress(SyntaxError):
        return PLAIN in text and is_plain(ast.parse(text))
    return False
