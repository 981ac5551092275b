"""The node of the syntax tree that a frame is running, found by its source position."""

from __future__ import annotations

import ast
import linecache
import warnings
from collections.abc import Callable, Iterator
from functools import lru_cache
from itertools import islice
from types import CodeType, FrameType, ModuleType
from typing import Any, Final, TypeVar

from tidegauge.model.language._internal.memory import Memory, seen_by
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
    code, names = frame.f_code, frame.f_globals
    line, last, column, end = next(islice(code.co_positions(), frame.f_lasti // 2, None))
    tree = names.get("__syntax__") if names.get("__file__") == code.co_filename else None
    if tree is None:
        tree, codes = _parsed("".join(linecache.getlines(code.co_filename, names)))
        if code not in codes:  # the file was edited, or a tool has rewritten the code
            return []
    return [] if column is None else _descent(tree, (line, column), (last, end))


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
        yield from _nested(each) if isinstance(each, CodeType) else ()


def _descent(node: Any, start: tuple[Any, Any], end: tuple[Any, Any]) -> list[Any]:
    if has_place := hasattr(node, "lineno"):
        first = next(iter(getattr(node, "decorator_list", ())), node)
        if start < (first.lineno, first.col_offset) or end > (node.end_lineno, node.end_col_offset):
            return []
    below = next(filter(None, (_descent(each, start, end) for each in ast.iter_child_nodes(node))), [])
    return [node, *below] if has_place or below else []


def drops_result(frame: FrameType) -> bool:
    """Whether the call that the frame is making is a statement of its own."""
    path = path_to(frame)
    return isinstance(path[-2], ast.Expr) if path else bytecode.drops_result(frame)


def mentions(frame: FrameType, name: str) -> bool:
    """Whether the statement being run has this name; of an `if`, only the condition counts."""
    statement = next((each for each in reversed(path_to(frame)) if isinstance(each, ast.stmt)), None)
    if statement is None:
        return name in frame.f_code.co_names
    nodes = ast.walk(getattr(statement, "test", statement))
    return any(getattr(each, "id", getattr(each, "attr", None)) == name for each in nodes)


def is_stored(frame: FrameType, function: object) -> bool:
    """Whether the program keeps it somewhere. Each `queue.pop` makes a new method, which nothing keeps."""
    return any(each is function for each in Memory(seen_by(frame))._before)


def tests_presence(frame: FrameType, function: object) -> bool:
    """Whether the frame tests a function in order to use it: `f = function or default`, or `if f: f(x)`."""
    path, names = path_to(frame), [name for name, each in frame.f_locals.items() if each is function]
    if not path:
        return bytecode.keeps_tested(frame)
    scope = next(each for each in reversed(path) if isinstance(each, ast.FunctionDef | ast.Lambda | ast.Module))
    calls = [each for each in ast.walk(scope) if isinstance(each, ast.Call)]
    used = (
        part for each in calls if ast.unparse(each.func) not in ("bool", "print") for part in (each.func, *each.args)
    )
    match path:
        case [*_, outer, ast.BoolOp(ast.Or()) as either] if either is not getattr(outer, "test", None):
            return not isinstance(outer, ast.UnaryOp | ast.BoolOp | ast.comprehension)
    # Python 3.11 places a test at the whole `if`, so only a condition with one operand shows what is tested.
    match next((each.test for each in reversed(path) if isinstance(each, ast.If | ast.IfExp)), None):
        case ast.UnaryOp(ast.Not(), test) | test if isinstance(test, ast.Attribute | ast.Subscript):
            is_tested, text = test is path[-1] or isinstance(path[-1], ast.If | ast.IfExp), ast.unparse(test)
            holder = {**frame.f_globals, **frame.f_locals}.get(text.partition(".")[0])
            is_called = any(ast.unparse(each.func) == text for each in calls)
            if is_tested and is_called and not isinstance(holder, ModuleType) and is_stored(frame, function):
                return True
    return any(getattr(each, "id", None) in names for each in used)


def compares_with_none(frame: FrameType, name: str, *, is_method: bool) -> bool:
    """Whether the frame runs `queue.pop != None`. A local variable or `options.count` may hold an optional function."""
    if not (path := path_to(frame)):
        return bytecode.last_operands(frame) in ([name, None], [None, name])
    sides = {ast.unparse(each) for each in ast.iter_child_nodes(path[-1])} - {*frame.f_locals}
    return {"None", name} <= {each.rpartition(".")[2] if is_method else each for each in sides}


def selects(frame: FrameType) -> bool:
    """Whether the frame tests a function only to keep it: `filter(None, rules)`, or `[f for f in rules if f]`."""
    tests = {"any", "all", "bool", "len"}
    if not (path := path_to(frame)):
        return {"filter", *tests} & {*frame.f_code.co_names} == {"filter"} and not bytecode.is_testing(frame)
    path = path[max(at for at, each in enumerate(path) if isinstance(each, ast.stmt)) :]
    return any(map(_is_selection, ast.walk(getattr(path[0], "iter", path[0])))) and not any(
        isinstance(getattr(each, "op", each), ast.If | ast.While | ast.Assert | ast.IfExp | ast.boolop | ast.Not)
        or (isinstance(each, ast.Call) and ast.unparse(each.func) in tests)
        or (any(clause.ifs for clause in getattr(each, "generators", ())) and not _is_selection(each))
        for each in path
    )


def _is_selection(node: ast.AST) -> bool:
    match node:
        case ast.Call(ast.Name("filter"), [ast.Constant(None) | ast.Name("bool"), _]):
            return True
        case ast.ListComp(kept, [clause]) | ast.GeneratorExp(kept, [clause]):
            return [*map(ast.unparse, (clause.target, *clause.ifs))] == [ast.unparse(kept)] * 2
    return False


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
