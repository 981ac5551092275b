"""Loads a flat model file, which declares its bounds at the top level and not as the parameters of a function.

    nodes = parameter(3)
    ...
    lock = protocol(...)

The checker must be able to build the protocol at any bounds. So `compiling` makes this file define only a factory, `def
lock(*, nodes=3)`. Each call of the factory runs the rest of the file in a new namespace, with `nodes` set.
"""

from __future__ import annotations

import ast
import sys
from types import CodeType
from typing import Any, Final, TypeVar, overload

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language.plain.files import PLAIN, advise_run

_T = TypeVar("_T")
# The global name under which a factory finds `run_body`, with the file's code already bound.
RUN: Final = "__run__"
_USAGE_ADVICE: Final = "Write name = parameter(3) with a constant, once, at the top level of the file"


@overload
def parameter() -> Any: ...
@overload
def parameter(default: _T, /) -> _T: ...
def parameter(*_: Any, **__: Any) -> Any:
    """Declare a bound or a switch at the top level of a file, as in `replicas = parameter(3)`. The argument is the
    default, which a spec may override."""
    caller = sys._getframe(1)
    if "__syntax__" not in caller.f_globals:  # the loader sets this global
        location = SourceLocation(caller.f_code.co_filename, caller.f_lineno)
        raise ModelError("Python cannot import a design by itself", where=location, instead=advise_run(location.file))
    # The loader removes every valid declaration from the file, so a call that runs is misplaced.
    raise ModelError("parameter() is not supported here", instead=_USAGE_ADVICE)


def is_flat(tree: ast.Module) -> bool:
    """Whether the file imports `parameter` by name, or declares a bound with the `parameter` of `import *`."""
    imports = [statement for statement in tree.body if isinstance(statement, ast.ImportFrom)]
    plain_names = {alias.name for statement in imports if statement.module == PLAIN for alias in statement.names}
    if parameter.__name__ in plain_names:
        return True
    # The file may define or import a `parameter` of its own. Both a definition and an alias have a `name`.
    has_own_parameter = any(getattr(node, "name", "") == parameter.__name__ for node in ast.walk(tree))
    declares_bound = any(_match_assigned_call(statement, parameter.__name__) for statement in tree.body)
    return "*" in plain_names and declares_bound and not has_own_parameter


def _match_assigned_call(node: ast.stmt, function: str) -> tuple[str, ast.Call] | None:
    """Return the name and the call if the statement has the form `name = function(...)`."""
    match node:
        case ast.Assign([ast.Name(name)], ast.Call() as call) | ast.AnnAssign(ast.Name(name), _, ast.Call() as call):
            return (name, call) if getattr(call.func, "id", "") == function else None
    return None


def split_off_factories(tree: ast.Module, file: str) -> tuple[ast.Module, ast.Module]:
    """Return a module with a factory for each protocol, and the file's body without its `parameter` lines."""
    parameters: dict[str, str] = {}
    body = []
    for node in tree.body:
        match _match_assigned_call(node, parameter.__name__):
            # Any other statement stays in the body, unless it assigns to a parameter.
            case None if parameters.keys().isdisjoint(
                getattr(target, "id", "") for target in getattr(node, "targets", ())
            ):
                body.append(node)
            case name, ast.Call(args=[] | [ast.Constant()] as default, keywords=[]) if name not in parameters:
                parameters[name] = "=".join((name, *map(ast.unparse, default)))
            case _:
                location = SourceLocation(file, node.lineno)
                raise ModelError(
                    "a parameter cannot be declared or assigned here", where=location, instead=_USAGE_ADVICE
                )
    factories = ast.Module([], [])
    signature = ", ".join(("*", *parameters.values())) if parameters else ""
    for name, call in filter(None, (_match_assigned_call(statement, "protocol") for statement in body)):
        function = ast.parse(f"def {name}({signature}): return {RUN}(locals())[{name!r}]")
        # Give the factory the line of `protocol(...)`, which errors then name.
        factories.body += ast.increment_lineno(function, call.lineno - 1).body
    if not factories.body:
        location = SourceLocation(file, tree.body[-1].lineno)
        instead = "End it with name = protocol(...), or move the parameters to the file that does"
        raise ModelError("a file with parameters defines no protocol", where=location, instead=instead)
    return factories, ast.Module(body, [])


def run_body(code: CodeType, namespace: dict[str, Any], arguments: dict[str, Any]) -> dict[str, Any]:
    file_globals = {**namespace, **arguments}
    exec(code, file_globals)
    for name in (name for name, value in arguments.items() if file_globals.get(name) is not value):
        raise ModelError(f"the file assigns its parameter {name}", instead="Give that value another name")
    return file_globals
