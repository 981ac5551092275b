"""Compiles a user's file of either dialect."""

import ast
from types import CodeType
from typing import Any

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language._plain import identity
from tidegauge.model.language._plain.files import RUNTIME, is_plain


def compiled(tree: ast.Module, file: str, namespace: dict[str, Any]) -> CodeType:
    """What the code needs is added to the namespace."""
    if is_plain(tree):
        from tidegauge.model.language._plain import rewriting, runtime

        _want_no_special_method(tree, file)
        tree, namespace[RUNTIME] = rewriting.rewritten(tree), runtime
    else:
        tree = identity.with_checked_identity(tree)
        namespace.update(identity.NAMES)
    return compile(tree, file, "exec", dont_inherit=True)


def _want_no_special_method(tree: ast.Module, file: str) -> None:
    """Staging has its own operators, which would ignore them."""
    for node in (part for each in ast.walk(tree) if isinstance(each, ast.ClassDef) for part in each.body):
        name = node.name if isinstance(node, ast.FunctionDef) else ""
        if name.endswith("__") and name not in ("__init__", "__repr__", "__str__"):
            what, instead = f"a class in a plain file cannot define {name}", "Give it an ordinary name, and call it"
            raise ModelError(what, where=SourceLocation(file, node.lineno), instead=instead)
