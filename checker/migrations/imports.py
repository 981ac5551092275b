"""Rewrites the imports that `new` and the manuals of earlier releases put into a project's Python files.

Only the syntax tree changes, before the file's imports are checked. For example, `from model.kafka.policy import Cut`
is read as `from tidegauge.model.kafka.truncation.policy import Cut`. A name that today's module lacks is then refused
at its line, with its upgrade step. `tidegauge/__init__.py` passes `update_imports` to the model, which loads the files.
"""

import ast
import importlib
import inspect
import re
from pathlib import Path
from typing import Final

_KAFKA: Final = "tidegauge.model.kafka"
_RULES: Final = f"{_KAFKA}.rules"
_STUDY: Final = "tidegauge.model.study"
_FULL_MODEL: Final = "assembly|bugs|core|extension|optional|proofs|protocol|releases|roles|staging|variant"
_ROLES: Final = "controller|fetch|follower|leader|synchrony"

#: Patterns of old modules, and what replaces each. They apply one after another.
_MOVED_MODULES: Final = {
    r"^model\.(?=(language|kafka)\b)": "tidegauge.model.",
    rf"^{_KAFKA}\.(policy|policies)\b": rf"{_KAFKA}.truncation.\1",
    rf"^{_KAFKA}\.registry$": f"{_KAFKA}.assembly.features",
    rf"^{_KAFKA}\.({_ROLES}|broker|ledger|positions|state|succession)$": _RULES,
    rf"^{_KAFKA}\.(core\.({_ROLES}|invariants|quiet|runs)|mechanisms(\..+)?)$": _RULES,
    rf"^{_KAFKA}\.core\.state$": f"{_KAFKA}.state",
    rf"^{_KAFKA}\.(?=({_FULL_MODEL})\b)": f"{_STUDY}.",
}
#: The module `core.state` still has its types, but has lost these conditions.
_CONDITIONS: Final = ("follows", "is_active", "is_enough", "is_true_leader", "presumes_leadership")


def update_imports(tree: ast.Module, file: str) -> None:
    """Raises `ModelError` for a name of the full model that is no longer public."""
    for node in ast.walk(tree):
        if isinstance(node, ast.ImportFrom) and node.module and not node.level:
            for alias in node.names:
                _require_public_name(node.module, alias.name, file, alias.lineno)
    for parent in ast.walk(tree):
        for field in ("body", "orelse", "finalbody"):
            statements = getattr(parent, field, None)
            if isinstance(statements, list):
                statements[:] = [new for statement in statements for new in _update_statement(statement)]


def _update_statement(statement: ast.stmt) -> list[ast.stmt]:
    """Return the statement as it is, or else one import for each of its names, since they may have parted."""
    if not isinstance(statement, ast.ImportFrom) or statement.level or not statement.module:
        return [statement]
    homes = [_find_home(statement.module, alias.name) for alias in statement.names]
    if all(module == statement.module for module, _ in homes):
        return [statement]
    imports: list[ast.stmt] = []
    for alias, (module, name) in zip(statement.names, homes, strict=True):
        if name != alias.name:
            alias = ast.copy_location(ast.alias(name, alias.asname or alias.name), alias)
        imports.append(ast.copy_location(ast.ImportFrom(module, [alias], 0), statement))
    return imports


def _find_home(old_module: str, name: str) -> tuple[str, str]:
    """Return today's module and name for `from old_module import name`."""
    if old_module == f"{_KAFKA}.core.state" and name in _CONDITIONS:
        return _RULES, name
    module = old_module
    for pattern, replacement in _MOVED_MODULES.items():
        module = re.sub(pattern, replacement, module)
    # The imported `crash` ignored the feature `page_cache`. It keeps that meaning, and so its checkpoints resume.
    if module == _RULES != old_module and name == "crash":
        return module, "flushing_crash"
    return module, name


def _require_public_name(old_module: str, name: str, file: str, line: int) -> None:
    from tidegauge.model.errors import ModelError, SourceLocation  # late, since `import tidegauge` loads this module

    module, new_name = _find_home(old_module, name)
    if module == _RULES != old_module and name != "*" and not hasattr(importlib.import_module(_RULES), new_name):
        raise ModelError(
            f"this release cannot import {name!r} from {old_module}",
            where=SourceLocation(file, line),
            why=f"Only the names in {_RULES} are public now",
            instead=_advise_on_upgrade(old_module, name),
        )


def _advise_on_upgrade(old_module: str, name: str) -> str:
    """Say where the full model has this function today. A copy would need the private helpers of that module."""
    from tidegauge.model.language.marks import ActionFunction  # late, since every command imports this module

    kafka_folder = Path(inspect.getfile(importlib.import_module(_KAFKA))).parent
    paths = sorted([*kafka_folder.rglob("*.py"), *kafka_folder.with_name("study").rglob("*.py")])
    homes = [path for path in paths if f"\ndef {name}(" in path.read_text(encoding="utf-8")]
    # If several modules have the name, only the one with the old module's name can be meant.
    homes = [path for path in homes if path.stem == old_module.rpartition(".")[2]] or homes
    if len(homes) != 1:
        return "Write it in your own file. `tidegauge show SPEC` prints the code that Kafka's model has today"
    module = ".".join(("tidegauge.model", *homes[0].relative_to(kafka_folder.parent).with_suffix("").parts))
    if isinstance(getattr(importlib.import_module(module), name), ActionFunction):
        return f'Take this action from model.get("{name}")'
    return (
        f"Write `from {module} import {name}`. Compare your call with the function in `tidegauge show SPEC`, "
        "since that module is not public and may change in any release"
    )
