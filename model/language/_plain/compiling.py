"""Compiles a user's file of either dialect."""

import ast
from functools import partial
from types import CodeType
from typing import Any

from tidegauge.model.language._plain import flat, identity
from tidegauge.model.language._plain.files import RUNTIME, is_plain


def compiled(tree: ast.Module, file: str, namespace: dict[str, Any]) -> CodeType:
    """What the code needs is added to the namespace."""
    if is_plain(tree):
        from tidegauge.model.language._plain import rewriting, runtime

        if flat.is_flat(tree):
            head, rest = flat.split(tree, file)
            code = compile(rewriting.rewritten(rest, file), file, "exec", dont_inherit=True)
            namespace[flat.RUN] = partial(flat.run, code, {**namespace, RUNTIME: runtime})
            return compile(head, file, "exec", dont_inherit=True)
        tree = rewriting.rewritten(tree, file)
        namespace[RUNTIME] = runtime
    else:
        tree = identity.with_checked_identity(tree, namespace)
    return compile(tree, file, "exec", dont_inherit=True)
