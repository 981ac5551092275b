"""Lets two versions of a function be compared regardless of the names of their local variables.

`source_diff.py` compares each function in a user's copy of the Kafka state machine with the shipped original's. If the
user has only renamed `own` to `broker`, `find_renamed_locals` finds that pair, and `to_comparable_text` then gives both
functions the same text. Verdicts rely on this, since it decides what counts as no edit.
"""

from __future__ import annotations

import ast
from collections.abc import Mapping
from difflib import SequenceMatcher
from symtable import SymbolTable, symtable


def to_comparable_text(node: object, renamed: Mapping[str, str]) -> str:
    """Return a syntax tree as text without positions, in which the names in `renamed` are replaced."""
    match node:
        case ast.Name(name):
            return renamed.get(name, name)
        case ast.arg(name, annotation):
            return f"{renamed.get(name, name)}: {to_comparable_text(annotation, renamed)}"
        case ast.Subscript(ast.Name("Optional"), inner):  # the same as `inner | None`
            return to_comparable_text(ast.BinOp(inner, ast.BitOr(), ast.Constant(None)), renamed)
        case ast.AST():
            return type(node).__name__ + to_comparable_text([value for _, value in ast.iter_fields(node)], renamed)
        case list():
            return f"({', '.join(to_comparable_text(child, renamed) for child in node)})"
    return repr(node)


def find_renamed_locals(edited: ast.FunctionDef, original: ast.FunctionDef) -> dict[str, str]:
    """Return the original's name for each local that the copy's function has renamed.

    The pairing is a guess, but it cannot hide an edit. Each pair has two names that only one of the functions uses, so
    the renaming never changes what the copy does.
    """
    in_copy = _collect_names(edited)
    in_original = _collect_names(original)
    if in_copy.keys() <= in_original.keys():
        return {}
    if any(isinstance(node, ast.Nonlocal) for node in ast.walk(edited)):  # it may assign a name that is not its own
        return {}
    # A name may be local in one nested scope and global in another. Renaming it would also change the global use.
    global_names = _collect_globals(symtable(ast.unparse(edited), edited.name, "exec"))
    new_locals = [name for name, is_bound in in_copy.items() if is_bound and name not in global_names]
    old_locals = [name for name, is_bound in in_original.items() if is_bound]
    # Align the two lists by the names that they share, and pair the others by position.
    pairs: list[tuple[str, str]] = []
    for _, new_start, new_end, old_start, old_end in SequenceMatcher(
        None, new_locals, old_locals, autojunk=False
    ).get_opcodes():
        pairs += zip(new_locals[new_start:new_end], old_locals[old_start:old_end], strict=False)
    return {name: old_name for name, old_name in pairs if name not in in_original and old_name not in in_copy}


def _collect_names(function: ast.FunctionDef) -> dict[str, bool]:
    """Return the names in a function in the order of its text, each with whether the function binds it."""
    is_bound: dict[str, bool] = {}
    nodes = (node for node in ast.walk(function) if isinstance(node, ast.Name | ast.arg))
    for node in sorted(nodes, key=lambda node: (node.lineno, node.col_offset)):
        if isinstance(node, ast.arg):
            is_bound[node.arg] = True
        else:
            is_bound[node.id] = is_bound.get(node.id, False) or isinstance(node.ctx, ast.Store)
    return is_bound


def _collect_globals(table: SymbolTable) -> set[str]:
    """Return the names that are global in this scope, or in any scope inside it."""
    names = {symbol.get_name() for symbol in table.get_symbols() if symbol.is_global()}
    return names.union(*map(_collect_globals, table.get_children()))
