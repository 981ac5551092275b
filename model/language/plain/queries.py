"""Prepares a query, a condition on the model's state that a user gives as text, for `checker/spec` to run.

Running the query must give a formula over all states, and the user can write it in two styles. `as_plain` takes
ordinary Python, such as `a and not b`, and rewrites its operators into calls of the module `runtime`. `as_explicit`
takes `a & ~b`, whose overloaded operators already build formulas. Both return a syntax tree and the globals it needs.

The explicit style has one trap. It sees a `Dict` as it is stored: as a map (marked `_is_sparse`) that has every
possible key, with the value none for the absent ones. So `as_explicit` inserts calls of helpers:

    k in d           <In>(k, d)                     tests that the value is not none
    for k in d       for k in <whole>(d)            warns that the loop sees absent keys
    k in d.keys()    <In>(k, <refused>(d).keys())   raises an error

Types are not known until the query runs, so the helpers keep the usual meaning for anything but a `Dict`.
"""

from __future__ import annotations

import ast
from collections.abc import Mapping
from functools import partial
from typing import Any, Final

from tidegauge.model.errors import ModelError
from tidegauge.model.internal.seen import Caution
from tidegauge.model.language.plain import rewriting, runtime
from tidegauge.model.language.plain.access import Method
from tidegauge.model.language.plain.calls import call_language
from tidegauge.model.language.plain.files import RUNTIME, is_rewritten
from tidegauge.model.language.plain.functions import BUILT_IN
from tidegauge.model.language.scalars import none
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.values.containers import MapValue

BUILT_IN_NAMES: Final = {function.__name__: function for function in BUILT_IN}
_ABSENT_KEYS_WARNING: Final = (
    "a query sees the absent keys of a Dict too, with the value none. Unless you mean that, test `k in d`."
)


def as_plain(
    tree: ast.Module, file: str, scope: Mapping[str, Any], hooks: Mapping[str, Any]
) -> tuple[ast.Module, dict[str, Any]]:
    """Return the rewritten query and its globals. `scope` has the names that the query may use.

    Take `state.up and is_full(state.log)`, where the user's model defines `is_full` in the explicit style. The
    rewritten `and` runs its right side for all states, even where `up` is false. So it would refuse to call `is_full`,
    whose side effects it cannot restrict. But a query only reads, so the function is wrapped in a `Method`: a
    `functools.partial` that rewritten code calls without any check.

    `hooks` count the query's work, and stop it at a limit. The caller has already put calls of them into the tree.
    """
    # `call_language(function, …)` converts the arguments for the explicit style, such as a generator to a list.
    wrappers = {
        name: Method(call_language, function)
        for name, function in scope.items()
        if _is_explicit_user_function(function)
    }
    wrappers |= {name: Method(function) for name, function in hooks.items()}
    return rewriting.rewrite_module(tree, file), {**BUILT_IN_NAMES, **scope, **wrappers, RUNTIME: runtime}


def _is_explicit_user_function(value: object) -> bool:
    is_from_user_file = "__syntax__" in getattr(value, "__globals__", ())  # the loader sets this global
    return is_from_user_file and not is_rewritten(value)


def as_explicit(tree: ast.Module, cautions: list[Caution]) -> tuple[ast.Module, dict[str, Any]]:
    """Return the instrumented query and its helpers, whose names are not identifiers so that it cannot rebind them."""
    key_checks = {"<whole>": partial(_flag_absent_keys, cautions), "<refused>": partial(_flag_absent_keys, None)}
    return _DictUses().visit(tree), {"<In>": _contains, "<NotIn>": _lacks, **key_checks}


def _contains(key: Any, items: Any) -> Any:
    return items.get(key, none) != none if isinstance(items, MapValue) and items._domain._is_sparse else key in items


def _lacks(key: Any, items: Any) -> Any:
    is_member = _contains(key, items)
    return not is_member if isinstance(is_member, bool) else ~is_member


def _flag_absent_keys(cautions: list[Caution] | None, items: Any) -> Any:
    """Pass a value through. For a `Dict`, add a warning to `cautions`, or raise an error if that is None.

    Queries written for earlier releases rely on the absent keys, so a loop gets only the warning.
    """
    # `here()` is the running line outside the language. The query calls this function, so there always is such a line.
    if isinstance(items, MapValue) and items._domain._is_sparse and (location := here()):
        if cautions is None:
            raise ModelError(
                "`in` would find absent keys here", where=location, instead="Write k in d, on the Dict itself"
            )
        cautions.append(Caution(location, _ABSENT_KEYS_WARNING))
    return items


class _DictUses(ast.NodeTransformer):
    """Routes `in`, and every use that would see all keys of a `Dict`, through the helpers of `as_explicit`."""

    def visit(self, node: ast.AST) -> Any:
        def call(helper: str, *arguments: ast.expr) -> ast.expr:
            name = ast.copy_location(ast.Name(f"<{helper}>", ast.Load()), arguments[-1])
            return ast.copy_location(ast.Call(name, list(arguments), []), name)

        node = self.generic_visit(node)
        match node:
            case ast.Compare(key, [ast.In() | ast.NotIn() as relation], [items]):
                # `k in d.keys()` would find absent keys, so its warning becomes an error.
                for name in (
                    child for child in ast.walk(items) if isinstance(child, ast.Name) and child.id == "<whole>"
                ):
                    name.id = "<refused>"
                return call(type(relation).__name__, key, items)
            case ast.comprehension():
                node.iter = call("whole", node.iter)
            case ast.Attribute(attr="keys" | "values" | "items" | "get"):
                node.value = call("whole", node.value)
        return node
