"""A query in either dialect. In the explicit one a `Dict` has every key, but `in` gets its plain meaning."""

from __future__ import annotations

import ast
from collections.abc import Mapping
from functools import partial
from typing import Any, Final

from tidegauge.model._internal.seen import Caution
from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.containers import MapValue
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._plain import rewriting, runtime
from tidegauge.model.language._plain.access import Method
from tidegauge.model.language._plain.calls import call_language
from tidegauge.model.language._plain.files import RUNTIME, is_rewritten
from tidegauge.model.language._plain.functions import BUILT_IN
from tidegauge.model.language.scalars import none

BUILT_IN_NAMES: Final = {each.__name__: each for each in BUILT_IN}
_ABSENT: Final = "a query sees the absent keys of a Dict too, with the value none. Unless you mean that, test `k in d`."


def as_plain(
    tree: ast.Module, file: str, scope: Mapping[str, Any], hooks: Mapping[str, Any]
) -> tuple[ast.Module, dict[str, Any]]:
    """The code and its names. A query only reads, so it may call an explicit function under a condition."""
    explicit = {name: each for name, each in scope.items() if hasattr(each, "__globals__") and not is_rewritten(each)}
    names = {name: Method(call_language, each) for name, each in explicit.items() if "__syntax__" in each.__globals__}
    names |= {name: Method(each) for name, each in hooks.items()}
    return rewriting.rewritten(tree, file), {**BUILT_IN_NAMES, **scope, **names, RUNTIME: runtime}


def as_explicit(tree: ast.Module, cautions: list[Caution]) -> tuple[ast.Module, dict[str, Any]]:
    """The names are not identifiers, so a query cannot rebind them."""
    wholes = {"<whole>": partial(_whole, cautions), "<refused>": partial(_whole, None)}
    return _DictUses().visit(tree), {"<In>": _contains, "<NotIn>": _lacks, **wholes}


def _contains(key: Any, items: Any) -> Any:
    return items.get(key, none) != none if isinstance(items, MapValue) and items._domain._is_sparse else key in items


def _lacks(key: Any, items: Any) -> Any:
    found = _contains(key, items)
    return not found if isinstance(found, bool) else ~found


def _whole(cautions: list[Caution] | None, items: Any) -> Any:
    """Released queries rely on the absent keys, so a loop only gets a warning."""
    if isinstance(items, MapValue) and items._domain._is_sparse and (at := here()):
        if cautions is None:
            raise ModelError("`in` would find absent keys here", where=at, instead="Write k in d, on the Dict itself")
        cautions.append(Caution(at, _ABSENT))
    return items


class _DictUses(ast.NodeTransformer):
    def visit(self, node: ast.AST) -> Any:
        def call(hook: str, *given: ast.expr) -> ast.expr:
            name = ast.copy_location(ast.Name(f"<{hook}>", ast.Load()), given[-1])
            return ast.copy_location(ast.Call(name, list(given), []), name)

        node = self.generic_visit(node)
        match node:
            case ast.Compare(left, [ast.In() | ast.NotIn() as relation], [items]):
                for name in (each for each in ast.walk(items) if isinstance(each, ast.Name) and each.id == "<whole>"):
                    name.id = "<refused>"
                return call(type(relation).__name__, left, items)
            case ast.comprehension():
                node.iter = call("whole", node.iter)
            case ast.Attribute(attr="keys" | "values" | "items" | "get"):
                node.value = call("whole", node.value)
        return node
