"""Code as text in which the names of local variables do not count. This is trusted: it decides what is no edit."""

from __future__ import annotations

import ast
from collections.abc import Mapping
from difflib import SequenceMatcher
from symtable import SymbolTable, symtable


def comparable(node: object, renamed: Mapping[str, str]) -> str:
    match node:
        case ast.Name(name):
            return renamed.get(name, name)
        case ast.arg(name, annotation):
            return f"{renamed.get(name, name)}: {comparable(annotation, renamed)}"
        case ast.Subscript(ast.Name("Optional"), inner):
            return comparable(ast.BinOp(inner, ast.BitOr(), ast.Constant(None)), renamed)
        case ast.AST():
            return type(node).__name__ + comparable([value for _, value in ast.iter_fields(node)], renamed)
        case list():
            return f"({', '.join(comparable(each, renamed) for each in node)})"
    return repr(node)


def renamed_locals(own: ast.FunctionDef, usual: ast.FunctionDef) -> dict[str, str]:
    """The original's names for the copy's locals. The pairing is a guess, but it cannot hide an edit: each pair has two
    names that only one of the functions uses, so the renaming never changes what the copy does."""
    ours, theirs = _names(own), _names(usual)
    if ours.keys() <= theirs.keys() or any(isinstance(each, ast.Nonlocal) for each in ast.walk(own)):
        return {}
    outer = _globals(symtable(ast.unparse(own), own.name, "exec"))
    new = [name for name, is_bound in ours.items() if is_bound and name not in outer]
    old = [name for name, is_bound in theirs.items() if is_bound]
    blocks = SequenceMatcher(None, new, old, autojunk=False).get_opcodes()
    pairs = (
        pair for _, start, end, first, last in blocks for pair in zip(new[start:end], old[first:last], strict=False)
    )
    return {name: other for name, other in pairs if name not in theirs and other not in ours}


def _names(function: ast.FunctionDef) -> dict[str, bool]:
    """In the order of the text, each with whether the function binds it."""
    found: dict[str, bool] = {}
    nodes = (each for each in ast.walk(function) if isinstance(each, ast.Name | ast.arg))
    for node in sorted(nodes, key=lambda each: (each.lineno, each.col_offset)):
        name, binds = (node.arg, True) if isinstance(node, ast.arg) else (node.id, isinstance(node.ctx, ast.Store))
        found[name] = found.get(name, False) or binds
    return found


def _globals(table: SymbolTable) -> set[str]:
    own = {each.get_name() for each in table.get_symbols() if each.is_global()}
    return own.union(*map(_globals, table.get_children()))
