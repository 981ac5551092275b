"""Lets a function of the modelling language see the source code that is calling it, in order to refuse a misuse.

`drops_result` is true for the bare statement `Net.lossy()`, and false for `net = Net.lossy()`. The first is a mistake,
since the method returns a new object.

`starts_clause` is true when `span` is iterated by `all(ok(i) for i in span)`, and false for `[*span]`. A range whose
size is unknown, in a proof for all sizes, cannot be listed, and supports only the first.

Both take the caller's stack frame. `find_running_nodes` looks up the line and columns of its current instruction, and
finds the nodes of the file's syntax tree that enclose them.
"""

from __future__ import annotations

import ast
import linecache
import warnings
from collections.abc import Callable, Iterator
from functools import lru_cache
from itertools import islice
from types import CodeType, FrameType
from typing import Any, Final, TypeVar

from tidegauge.model.language.syntax import bytecode

_Answer = TypeVar("_Answer")
_MAX_CACHED_SITES: Final = 2_000
#: Evaluating these iterates nothing, unlike `[*span]`.
_NON_ITERATING_NODES: Final = ast.Name | ast.Attribute | ast.Subscript | ast.IfExp | ast.BoolOp


def cache_per_site(inspect_frame: Callable[[FrameType], _Answer]) -> Callable[[FrameType], _Answer]:
    """Cache a question about a frame by its site, the instruction that it is running, whose source never changes."""
    # An entry keeps its code object alive, so that the id is not reused.
    answers: dict[tuple[int, int], tuple[_Answer, CodeType]] = {}

    def cached(frame: FrameType) -> _Answer:
        if (key := (id(frame.f_code), frame.f_lasti)) not in answers:
            if len(answers) > _MAX_CACHED_SITES:
                answers.clear()
            answers[key] = inspect_frame(frame), frame.f_code
        return answers[key][0]

    return cached


def find_running_nodes(frame: FrameType) -> list[Any]:
    """Return the nodes from the module down to the one being run, or an empty list if the code has no source."""
    code = frame.f_code
    file_globals = frame.f_globals
    # There is one position for every two bytes of code.
    line, end_line, column, end_column = next(islice(code.co_positions(), frame.f_lasti // 2, None))
    # tidegauge's loader keeps the tree of a user's file in `__syntax__`.
    tree = file_globals.get("__syntax__") if file_globals.get("__file__") == code.co_filename else None
    if tree is None:
        tree, code_objects = _parse_and_compile("".join(linecache.getlines(code.co_filename, file_globals)))
        if code not in code_objects:  # the file was edited, or a tool has rewritten the code
            return []
    # Python can be run without column information, and a line alone does not identify a node.
    if column is None:
        return []
    return _find_enclosing_nodes(tree, (line, column), (end_line, end_column))


@lru_cache(maxsize=64)
def _parse_and_compile(text: str) -> tuple[ast.Module | None, set[CodeType]]:
    """Return a file's tree and all its code objects, by which the caller checks that this text is what is running."""
    try:
        with warnings.catch_warnings(action="ignore"):  # Python has given them already
            tree = ast.parse(text)
            return tree, set(_walk_code(compile(tree, "", "exec", dont_inherit=True)))
    except (SyntaxError, ValueError, RecursionError):
        return None, set()


def _walk_code(code: CodeType) -> Iterator[CodeType]:
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _walk_code(constant)


def _find_enclosing_nodes(node: Any, start: tuple[Any, Any], end: tuple[Any, Any]) -> list[Any]:
    """Return the path from `node` down to the innermost node that spans both (line, column) pairs, or an empty list."""
    if has_position := hasattr(node, "lineno"):
        # Decorators come before the position of their `def` or `class`.
        first_node = next(iter(getattr(node, "decorator_list", ())), node)
        if start < (first_node.lineno, first_node.col_offset) or end > (node.end_lineno, node.end_col_offset):
            return []
    inner_nodes = next(
        filter(None, (_find_enclosing_nodes(child, start, end) for child in ast.iter_child_nodes(node))), []
    )
    # A node without a position, such as the module or a `for` clause, counts only if one of its children matches.
    if has_position or inner_nodes:
        return [node, *inner_nodes]
    return []


def drops_result(frame: FrameType) -> bool:
    """Whether the call that the frame is making is a statement of its own."""
    path = find_running_nodes(frame)
    # The last node is the call, and the one before it is its parent.
    return isinstance(path[-2], ast.Expr) if path else bytecode.drops_result(frame)


@cache_per_site
def starts_clause(frame: FrameType) -> bool | None:
    """Return whether the frame is starting a `for` clause of a generator expression, or None if the source cannot tell.

    A generator with `:=` does not count, since it could carry a value from one iteration to the next.
    """
    match find_running_nodes(frame):
        case []:
            return None
        # Depending on its version, Python places the instruction on the whole generator or on the clause's iterable.
        case [*_, ast.GeneratorExp() as generator]:
            pass
        case [*_, ast.GeneratorExp() as generator, ast.comprehension(iter=iterable), node] if node is iterable:
            if isinstance(node, ast.Call) and (node.args or node.keywords):
                return None  # in `for x in f(span)`, the clause and the call may have the same position
            # In `for x in [*span]`, it may be the list that iterates, and not the clause.
            if not isinstance(node, _NON_ITERATING_NODES | ast.Call):
                return False
        case _:
            return False
    return not _has_walrus(generator)


def _has_walrus(node: ast.AST) -> bool:
    """Whether the node has a `:=`. One in a lambda's body does not count, since it binds only within the lambda."""
    parts = [node.args] if isinstance(node, ast.Lambda) else ast.iter_child_nodes(node)
    return isinstance(node, ast.NamedExpr) or any(map(_has_walrus, parts))
