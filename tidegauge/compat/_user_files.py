"""Rewrites the imports of earlier releases in a user's file."""

import ast
import warnings
from dataclasses import dataclass
from pathlib import Path

from tidegauge import compat
from tidegauge.compat._deprecation import public, warning


@dataclass
class CurrentImports(ast.NodeTransformer):
    """Lets the rules on imports know today's names only."""

    path: Path

    def visit_ImportFrom(self, node: ast.ImportFrom) -> ast.AST | list[ast.ImportFrom]:
        module = node.module or ""
        in_model = not node.level and module.removeprefix("tidegauge.").startswith("model.")
        modules = compat.current_modules(module) if in_model else []
        if not modules:
            return node
        aliases = node.names
        if aliases[0].name == "*" and modules != [module]:
            aliases = [ast.alias(name) for name in compat.exported_names(module)]
        imports = []
        for alias in aliases:
            home, name = compat.current_name(module, alias.name) or (modules[0], alias.name)
            home = public(home)
            if (home, name) != (module, alias.name):
                if message := warning(module, alias.name, home, name):
                    warnings.warn_explicit(message, DeprecationWarning, str(self.path), node.lineno)
                alias = ast.alias(name, alias.asname or alias.name)
            imports.append(ast.copy_location(ast.ImportFrom(home, [alias], 0), node))
        return imports
