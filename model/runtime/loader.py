"""Executes a design's file, and the files that it imports, for `design.py`.

The code keeps its file's name and lines, so that a debugger can show it and stop in it.
"""

from __future__ import annotations

import ast
import builtins
import sys
import typing
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from types import ModuleType, SimpleNamespace
from typing import Any

from tidegauge.model.runtime.domains import unwrap_alias
from tidegauge.model.runtime.language import STAR_NAMES, SUBSTITUTES, Annotated, Library, Literal
from tidegauge.model.runtime.truncation import Policy
from tidegauge.model.runtime.values import SortedSet


def _sort_sets(node: Any) -> Any:
    """Return a copy of the tree in which the sets that are written with braces iterate in ascending order too."""
    if isinstance(node, list):
        return [*map(_sort_sets, node)]
    if not isinstance(node, ast.AST):
        return node
    new_node = ast.copy_location(type(node)(**{name: _sort_sets(part) for name, part in ast.iter_fields(node)}), node)
    if isinstance(new_node, ast.Set | ast.SetComp):
        return ast.copy_location(ast.Call(ast.Name("__sorted_set__", ast.Load()), [new_node], []), node)
    return new_node


class _AliasUnwrapper(ast.NodeTransformer):
    """Makes each use of a name from a `type` statement give the type itself, so that a loop can visit its values."""

    def __init__(self, tree: ast.Module) -> None:
        statements: list[Any] = [node for node in ast.walk(tree) if type(node).__name__ == "TypeAlias"]
        self._names = {statement.name.id for statement in statements}

    def visit_Name(self, node: ast.Name) -> ast.expr:
        if node.id in self._names and isinstance(node.ctx, ast.Load):
            return ast.copy_location(ast.Call(ast.Name("__unwrap_alias__", ast.Load()), [node], []), node)
        return node


@dataclass
class Loader:
    """`parse` reads a file, `settings` has values for its parameters, and `overrides` replaces built-ins."""

    parse: Callable[[Path], ast.Module]
    settings: Mapping[str, Any]
    overrides: Mapping[str, Any] = field(default_factory=dict)

    def __post_init__(self) -> None:
        #: The parameters that the file has declared so far.
        self.parameters: list[str] = []
        self.library = Library(**SUBSTITUTES, parameter=self._read_parameter, __all__=STAR_NAMES.split())
        self._modules: dict[Path, ModuleType] = {}

    def execute(self, path: Path) -> ModuleType:
        path = path.absolute()
        if module := self._modules.get(path.resolve()):
            return module
        module = self._modules[path.resolve()] = ModuleType(path.stem)
        tree = self.parse(path)
        for statement in tree.body:
            match statement:
                case ast.Assign([ast.Name(name)], call) | ast.AnnAssign(ast.Name(name), _, call):
                    if isinstance(call, ast.Call) and getattr(call.func, "id", "") == "parameter":
                        call.keywords.append(ast.keyword("name", ast.Constant(name)))
        helpers = {"__sorted_set__": SortedSet, "__unwrap_alias__": unwrap_alias}
        replaced = {"__import__": self._import, "set": SortedSet, **helpers, **self.overrides}
        # `__design__` tells the design's frames from all others. It has the calls by their spans, to quote a guard.
        calls = (node for node in ast.walk(tree) if isinstance(node, ast.Call))
        spans = {(call.lineno, call.end_lineno, call.col_offset, call.end_col_offset): call for call in calls}
        vars(module).update(__file__=str(path), __design__=spans, __tree__=tree, __builtins__=vars(builtins) | replaced)
        new_tree = _AliasUnwrapper(tree).visit(_sort_sets(tree))
        exec(compile(ast.fix_missing_locations(new_tree), path, "exec", dont_inherit=True), vars(module))
        return module

    def _read_parameter(self, default: Any = None, *, name: str = "") -> Any:
        if default is None and name == "policy":
            return Policy()
        if default is None or not name:
            raise TypeError("parameter() is not supported here. Write name = parameter(3) at the top level")
        self.parameters.append(name)
        value = self.settings.get(name, default)
        if isinstance(default, int) and not isinstance(value, int):
            raise TypeError(f"the parameter {name} is {value!r}. Give a value such as {default}")
        return bool(value) if isinstance(default, bool) else value

    def _import(self, name: str, scope: Any = None, local: Any = None, names: Any = (), level: int = 0) -> Any:
        # A statement passes None or some names. Without names, Python itself is importing, as it does for the debugger.
        if names in ([], ()):
            return __import__(name)
        if name.startswith("tidegauge."):
            return self.library
        if name == "typing":
            return SimpleNamespace(**vars(typing) | {"Annotated": Annotated, "Literal": Literal})
        folder = Path(sys._getframe(1).f_globals["__file__"]).parent
        file = folder.joinpath(*[".."] * (level - 1), f"{name.replace('.', '/')}.py")
        return self.execute(file) if file.is_file() else __import__(name, scope, local, names, level)
