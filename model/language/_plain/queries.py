"""A query is in the explicit dialect, where a `Dict` has every key. Here `in` gets its plain meaning."""

from __future__ import annotations

import ast
from typing import Any, Final

from tidegauge.model._internal.seen import Caution, warn
from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.containers import MapValue
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language.scalars import none

_ABSENT: Final = "a query sees the absent keys of a Dict too, with the value none. Unless you mean that, test `k in d`."


def _contains(key: Any, items: Any) -> Any:
    return items.get(key, none) != none if isinstance(items, MapValue) and items._domain._is_sparse else key in items


def _lacks(key: Any, items: Any) -> Any:
    return not found if isinstance(found := _contains(key, items), bool) else ~found


def _whole(items: Any, is_searched: bool = False) -> Any:
    """Released queries rely on the absent keys, so a loop only gets a warning."""
    if isinstance(items, MapValue) and items._domain._is_sparse and (at := here()):
        if is_searched:
            raise ModelError("`in` would find absent keys here", where=at, instead="Write k in d, on the Dict itself")
        warn([Caution(at, _ABSENT)])
    return items


#: These are not identifiers, so a query cannot rebind them.
HOOKS: Final = {"<In>": _contains, "<NotIn>": _lacks, "<whole>": _whole, "<refused>": lambda each: _whole(each, True)}


class DictUses(ast.NodeTransformer):
    def visit(self, node: ast.AST) -> ast.AST:
        def call(hook: str, *given: ast.expr) -> ast.expr:
            name = ast.copy_location(ast.Name(f"<{hook}>", ast.Load()), given[-1])
            return ast.copy_location(ast.Call(name, list(given), []), name)

        match node := self.generic_visit(node):
            case ast.Compare(left, [ast.In() | ast.NotIn() as relation], [items]):
                for name in (each for each in ast.walk(items) if isinstance(each, ast.Name) and each.id == "<whole>"):
                    name.id = "<refused>"
                return call(type(relation).__name__, left, items)
            case ast.comprehension():
                node.iter = call("whole", node.iter)
            case ast.Attribute(attr="keys" | "values" | "items" | "get"):
                node.value = call("whole", node.value)
        return node
