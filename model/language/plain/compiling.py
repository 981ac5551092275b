"""Compiles a user's model file for `model/user_code.py`, with the rewriting that its dialect needs.

A plain file uses Python's `if` and `for` on the state, and is rewritten so that these work on symbolic values. A plain
file is also flat if it declares its bounds at the top level, as `nodes = parameter(3)`. Its body then runs later, once
for each choice of bounds. In any other file only `is` is instrumented, to catch its use on symbolic values.
"""

import ast
from functools import partial
from types import CodeType
from typing import Any

from tidegauge.model.language.plain import flat, identity
from tidegauge.model.language.plain.files import RUNTIME, is_plain


def compiled(tree: ast.Module, file: str, namespace: dict[str, Any]) -> CodeType:
    """Return the file's code, and add the helpers that the code refers to to the namespace in which it will run."""
    namespace.setdefault("id", lambda value: id(identity.require_known_identity(value)))
    if is_plain(tree):
        from tidegauge.model.language.plain import debugging, rewriting, runtime

        if any(isinstance(node, ast.AsyncFunctionDef) for node in tree.body):
            from tidegauge.model.language.calls.derivation import derive_design
            from tidegauge.model.language.calls.design import drop_async_and_await

            namespace["__syntax__"] = drop_async_and_await(tree)
            tree = derive_design(tree, file)
        # The checker also runs some functions outside staging, such as a `describe`, and must not stop there either.
        namespace.setdefault("breakpoint", debugging.ignore_call)
        if flat.is_flat(tree):
            # A factory takes the bounds as arguments, and runs the body through the global that `flat.RUN` names.
            # Rewritten code finds its helper functions in the global that `RUNTIME` names.
            factories, body = flat.split_off_factories(tree, file)
            body_code = compile(rewriting.rewrite_module(body, file), file, "exec", dont_inherit=True)
            namespace[flat.RUN] = partial(flat.run_body, body_code, {**namespace, RUNTIME: runtime})
            return compile(factories, file, "exec", dont_inherit=True)
        tree = rewriting.rewrite_module(tree, file)
        namespace[RUNTIME] = runtime
    else:
        tree = identity.instrument_identity_tests(tree, namespace)
    return compile(tree, file, "exec", dont_inherit=True)
