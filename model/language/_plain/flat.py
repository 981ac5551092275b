"""Loads a flat file, which declares its bounds as `nodes = parameter(3)` and has a line `name = protocol(...)`.

Loading it defines only the function `name`, with those parameters. Each call runs the file in a new namespace.
"""

from __future__ import annotations

import ast
from types import CodeType
from typing import Any, Final, TypeVar, overload

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language._plain.files import PLAIN

_T = TypeVar("_T")
RUN: Final = "__run__"
_FORM: Final = "Import it by name, and write name = parameter(3) with a constant, once, at the top level of the file"


@overload
def parameter() -> Any: ...
@overload
def parameter(default: _T, /) -> _T: ...
def parameter(*_: Any, **__: Any) -> Any:
    """Declare a bound or a switch of a flat file, whose value the checker supplies."""
    raise ModelError("parameter() is not supported here, or tidegauge did not load the file", instead=_FORM)


def is_flat(tree: ast.Module) -> bool:
    imports = (each for each in tree.body if isinstance(each, ast.ImportFrom) and each.module == PLAIN)
    return any(alias.name == parameter.__name__ for each in imports for alias in each.names)


def _call(node: ast.stmt, function: str) -> tuple[str, ast.Call] | None:
    match node:
        case ast.Assign([ast.Name(name)], ast.Call() as call) | ast.AnnAssign(ast.Name(name), _, ast.Call() as call):
            return (name, call) if getattr(call.func, "id", "") == function else None
    return None


def split(tree: ast.Module, file: str) -> tuple[ast.Module, ast.Module]:
    """Give the functions that the file stands for, and the file without its parameters."""
    declared: dict[str, str] = {}
    rest = []
    for node in tree.body:
        match _call(node, parameter.__name__):
            case None if declared.keys().isdisjoint(getattr(each, "id", "") for each in getattr(node, "targets", ())):
                rest.append(node)
            case name, ast.Call(args=[] | [ast.Constant()] as default, keywords=[]) if name not in declared:
                declared[name] = "=".join((name, *map(ast.unparse, default)))
            case _:
                where = SourceLocation(file, node.lineno)
                raise ModelError("a parameter cannot be declared or assigned here", where=where, instead=_FORM)
    head = ast.Module([], [])
    listed = ", ".join(("*", *declared.values())) if declared else ""
    for name, call in filter(None, (_call(each, "protocol") for each in rest)):
        function = ast.parse(f"def {name}({listed}): return {RUN}(locals())[{name!r}]")
        head.body += ast.increment_lineno(function, call.lineno - 1).body
    if not head.body:
        where = SourceLocation(file, tree.body[-1].lineno)
        instead = "End it with name = protocol(...), or move the parameters to the file that does"
        raise ModelError("a file with parameters defines no protocol", where=where, instead=instead)
    return head, ast.Module(rest, [])


def run(code: CodeType, namespace: dict[str, Any], given: dict[str, Any]) -> dict[str, Any]:
    made = {**namespace, **given}
    exec(code, made)
    for name in (name for name, value in given.items() if made.get(name) is not value):
        raise ModelError(f"the file assigns its parameter {name}", instead="Give that value another name")
    return made
