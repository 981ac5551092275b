"""Rewrites the imports of earlier releases in a user's file."""

import ast
import warnings
from dataclasses import dataclass
from pathlib import Path
from types import ModuleType

from tidegauge import compat
from tidegauge.compat import _stars
from tidegauge.compat._deprecation import public, warning
from tidegauge.compat._names import FIRST_VIEWS
from tidegauge.model.language._plain.compiling import compiled
from tidegauge.model.user_code import STANDARD


def run_as_a_users_file(module: ModuleType) -> None:
    file = str(module.__file__)
    exec(compiled(ast.parse(Path(file).read_bytes(), file), file, vars(module)), vars(module))


def _home(module: str, name: str) -> tuple[str, str] | None:
    """Also of a name that the module had only imported, if a user's file may import it."""
    if module == "model.kafka" and name in FIRST_VIEWS.split():
        return "tidegauge.compat._first_actions", f"first_{name}"
    if found := compat.current_name(module, name):
        return found
    home, name = _stars.origin(module, name)
    if home != module and home.removeprefix("tidegauge.").startswith(("model.language", "model.kafka")):
        return _home(home, name)
    return (home, name) if home in STANDARD and home != "__future__" else None


@dataclass
class CurrentImports(ast.NodeTransformer):
    """Lets the rules on imports know today's names only."""

    path: Path

    def visit_Module(self, node: ast.Module) -> ast.AST:
        self.used = {each.id for each in ast.walk(node) if isinstance(each, ast.Name)}
        return self.generic_visit(node)

    def visit_ImportFrom(self, node: ast.ImportFrom) -> ast.AST | list[ast.stmt]:
        module = node.module or ""
        in_model = not node.level and module.removeprefix("tidegauge.").startswith("model.")
        modules = compat.current_modules(module) if in_model else []
        if not modules:
            return node
        aliases = node.names
        if is_star := aliases[0].name == "*" and modules != [module]:
            aliases = [ast.alias(name) for name in compat.exported_names(module)]
            aliases += [
                ast.alias(name) for name in _stars.released(module) if name in self.used and _home(module, name)
            ]
        imports: list[ast.stmt] = []
        for alias in aliases:
            home, name = _home(module, alias.name) or (modules[0], alias.name)
            home = public(home)
            if (home, name) != (module, alias.name):
                if compat.current_name(module, alias.name) and (message := warning(module, alias.name, home, name)):
                    warnings.warn_explicit(message, DeprecationWarning, str(self.path), node.lineno)
                alias = ast.alias(name, alias.asname or alias.name)
            imports.append(ast.copy_location(ast.ImportFrom(home, [alias], 0), node))
            if is_star and _stars.is_later(module, bound := alias.asname or alias.name):
                is_free = ast.parse(f"{bound!r} not in dir()", mode="eval").body
                imports[-1] = ast.copy_location(ast.If(is_free, imports[-1:], []), node)
        return imports
