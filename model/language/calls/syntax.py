"""Helpers for the syntax trees of a design with `await`."""

from __future__ import annotations

import ast
from collections.abc import Iterable, Iterator
from typing import TypeAlias

Function: TypeAlias = ast.FunctionDef | ast.AsyncFunctionDef
_COMPREHENSIONS = (ast.GeneratorExp, ast.ListComp, ast.SetComp, ast.DictComp)


class Inlined(ast.stmt):
    """The statements of an awaited helper that can return early, or what is left of them after an await."""

    body: list[ast.stmt]


class Leave(ast.stmt):
    """Ends the innermost `Inlined`. The statement before it assigns the helper's result."""


def make_inlined(origin: ast.stmt, body: list[ast.stmt]) -> Inlined:
    inlined = ast.copy_location(Inlined(), origin)
    inlined.body = body
    return inlined


def parse_at(origin: ast.stmt, *lines: str) -> list[ast.stmt]:
    """Return these lines as statements that errors and reports take for the first line of `origin`."""
    statements = ast.parse("\n".join(lines)).body
    for statement in statements:
        for node in ast.walk(statement):
            if hasattr(node, "lineno"):
                vars(node).update(lineno=origin.lineno, end_lineno=origin.lineno)
                vars(node).update(col_offset=origin.col_offset, end_col_offset=origin.col_offset)
    return statements


def list_parameters(function: Function | ast.Lambda) -> list[ast.arg]:
    return [*function.args.posonlyargs, *function.args.args, *function.args.kwonlyargs]


def find_await(scope: ast.AST) -> ast.Await | None:
    return next((node for node in ast.walk(scope) if isinstance(node, ast.Await)), None)


def catches_only_timeout(node: ast.AST) -> bool:
    """Whether this is the one form of `try` that a design can use."""
    match node:
        case ast.Try(handlers=[ast.ExceptHandler(ast.Name("TimeoutError"), None)], finalbody=[]):
            return True
    return False


def list_blocks(statement: ast.stmt) -> list[tuple[ast.AST, str]]:
    """Return the blocks that run as part of a statement, each as a node and the name of its field."""
    match statement:
        case ast.If() | ast.For():
            return [(statement, "body"), (statement, "orelse")]
        case ast.Try(handlers=clauses) if find_await(statement):
            return [(statement, "body"), *((clause, "body") for clause in clauses), (statement, "orelse")]
        case Inlined():
            return [(statement, "body")]
        case ast.Match(cases=cases):
            return [(case, "body") for case in cases]
    return []


def walk_statements(statements: Iterable[ast.stmt]) -> Iterator[ast.stmt]:
    """Yield the statements of a function at any depth, apart from those of a nested function."""
    for statement in statements:
        yield statement
        for node, field in list_blocks(statement):
            yield from walk_statements(getattr(node, field))


def list_bound_names(node: ast.AST) -> list[str]:
    """Return a name each time that the node binds it in the scope around it."""
    match node:
        case ast.Name(name, ast.Store() | ast.Del()) | ast.FunctionDef(name):
            return [name]
        case ast.Lambda() | ast.comprehension():
            return []
    return [name for child in ast.iter_child_nodes(node) for name in list_bound_names(child)]


def get_bound_name(node: ast.AST) -> str | None:
    """Return the name that this very node binds, in whatever scope."""
    match node:
        case ast.Name(name, ast.Store() | ast.Del()) | ast.arg(name) | ast.MatchMapping(rest=name):
            return name
    return getattr(node, "asname", None) or getattr(node, "name", None)  # an import, a definition or a pattern


def list_locals(function: Function) -> set[str]:
    return {parameter.arg for parameter in list_parameters(function)}.union(*map(list_bound_names, function.body))


def list_read_names(node: ast.AST) -> set[str]:
    """Return the names that the node reads from the scope around it."""
    match node:
        case ast.Name(name, ast.Load()):
            return {name}
        case ast.AugAssign(ast.Name(name), _, value):
            return {name, *list_read_names(value)}
        case ast.AnnAssign(target, _, value) if value:
            return list_read_names(target) | list_read_names(value)
        case ast.Lambda() | ast.FunctionDef():
            body = node.body if isinstance(node.body, list) else [node.body]
            own_names = {parameter.arg for parameter in list_parameters(node)}.union(*map(list_bound_names, body))
            return (set().union(*map(list_read_names, body)) - own_names) | list_read_names(node.args)
    names: set[str] = set().union(*map(list_read_names, ast.iter_child_nodes(node)))
    if isinstance(node, _COMPREHENSIONS):
        names.difference_update(*(list_bound_names(clause.target) for clause in node.generators))
        names |= list_read_names(node.generators[0].iter)
    return names
