"""The node of the syntax tree that a frame is running, found by its source position."""

from __future__ import annotations

import ast
import linecache
import warnings
from collections.abc import Callable, Iterator
from functools import lru_cache
from itertools import islice
from types import CodeType, FrameType
from typing import Any, Final, TypeVar

from tidegauge.model.language._syntax import bytecode

_Answer = TypeVar("_Answer")
_MOST_SITES: Final = 2_000
#: Evaluating these iterates nothing, unlike `[*span]`.
_PLAIN: Final = ast.Name | ast.Attribute | ast.Subscript | ast.IfExp | ast.BoolOp


def once_per_site(ask: Callable[[FrameType], _Answer]) -> Callable[[FrameType], _Answer]:
    known: dict[tuple[int, int], tuple[_Answer, CodeType]] = {}  # with the code, so that no other gets its id

    def cached(frame: FrameType) -> _Answer:
        if (key := (id(frame.f_code), frame.f_lasti)) not in known:
            if len(known) > _MOST_SITES:
                known.clear()
            known[key] = ask(frame), frame.f_code
        return known[key][0]

    return cached


def path_to(frame: FrameType) -> list[Any]:
    """The nodes from the module down to the one being run; empty if the code has no source."""
    code = frame.f_code
    names = frame.f_globals
    line, last, column, end = next(islice(code.co_positions(), frame.f_lasti // 2, None))
    tree = names.get("__syntax__") if names.get("__file__") == code.co_filename else None
    if tree is None:
        tree, codes = _parsed("".join(linecache.getlines(code.co_filename, names)))
        if code not in codes:  # the file was edited, or a tool has rewritten the code
            return []
    if column is None:
        return []
    return _descent(tree, (line, column), (last, end))


@lru_cache(maxsize=64)
def _parsed(text: str) -> tuple[ast.Module | None, set[CodeType]]:
    try:
        with warnings.catch_warnings(action="ignore"):  # Python has given them already
            tree = ast.parse(text)
            return tree, set(_nested(compile(tree, "", "exec", dont_inherit=True)))
    except (SyntaxError, ValueError, RecursionError):
        return None, set()


def _nested(code: CodeType) -> Iterator[CodeType]:
    yield code
    for each in code.co_consts:
        if isinstance(each, CodeType):
            yield from _nested(each)


def _descent(node: Any, start: tuple[Any, Any], end: tuple[Any, Any]) -> list[Any]:
    if has_place := hasattr(node, "lineno"):
        first = next(iter(getattr(node, "decorator_list", ())), node)
        if start < (first.lineno, first.col_offset) or end > (node.end_lineno, node.end_col_offset):
            return []
    below = next(filter(None, (_descent(each, start, end) for each in ast.iter_child_nodes(node))), [])
    if has_place or below:
        return [node, *below]
    return []


def drops_result(frame: FrameType) -> bool:
    """Whether the call that the frame is making is a statement of its own."""
    path = path_to(frame)
    return isinstance(path[-2], ast.Expr) if path else bytecode.drops_result(frame)


@once_per_site
def starts_clause(frame: FrameType) -> bool | None:
    """Whether the frame wants an iterator for a `for` clause of a generator expression that has no `:=`, and so keeps
    nothing from one turn to the next. None if the source does not tell."""
    match path_to(frame):
        case []:
            return None
        case [*_, ast.GeneratorExp() as generator]:
            pass
        case [*_, ast.GeneratorExp() as generator, ast.comprehension(iter=iterable), node] if node is iterable:
            if isinstance(node, ast.Call) and (node.args or node.keywords):
                return None  # in `for x in f(span)`, the clause and the call may have the same position
            if not isinstance(node, _PLAIN | ast.Call):
                return False
        case _:
            return False
    return not _assigns(generator)


def _assigns(node: ast.AST) -> bool:
    parts = [node.args] if isinstance(node, ast.Lambda) else ast.iter_child_nodes(node)
    return isinstance(node, ast.NamedExpr) or any(map(_assigns, parts))
