"""Loads a copy of the machine of 0.6.0, and presents its one function as the flat file that a machine is today."""

from __future__ import annotations

import ast
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.source_diff import MACHINE_FUNCTION, SourceDiff
from tidegauge.checker.kafka.machine.loading.source import (
    DEFAULT_MACHINE_BOUNDS,
    MachineSource,
    add_bounds,
    require_default_bounds,
)
from tidegauge.checker.kafka.machine.originals.description import MACHINES_FOLDER, Original
from tidegauge.checker.kafka.machine.originals.small import SMALL
from tidegauge.checker.kafka.machine.proofs.visible import VISIBLE
from tidegauge.checker.migrations.unstamped.visible import replace_visible_updates
from tidegauge.checker.spec.user_protocol import UserSource
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language.protocol import Protocol, Step
from tidegauge.model.user_code import definition

UNSTAMPED: Final = replace(
    SMALL,
    name="unstamped",
    path=MACHINES_FOLDER / "earlier/replication.py",
    shortcuts=(),
    has_any_cluster_proof=False,
    has_epoch_history=False,
    hints_from=SMALL.name,
)
#: The defaults in that file. The copies that `new` wrote have the standard ones.
_SHIPPED_BOUNDS: Final = DEFAULT_MACHINE_BOUNDS | {"log_size": 2, "records": 2, "crashes": 1, "losses": 1}


class _PairWithoutActors(MachinePair):
    def _require_actors(self, _location: SourceLocation | None) -> None:
        pass

    def participants(self, _step: Step) -> dict[str, str]:
        return {}


class _FunctionDiff(SourceDiff):
    def _read_original(self, _path: Path, _tree: ast.Module) -> tuple[Original, ast.Module]:
        return UNSTAMPED, _flatten(ast.parse(UNSTAMPED.path.read_bytes()))


@dataclass(frozen=True)
class UnstampedSource(MachineSource):
    _pair_class = _PairWithoutActors

    def source_diff(self) -> SourceDiff:
        return _diff_with_original(UserSource(self.name, self.path, self.function), self._definition())

    def protocol(self) -> Protocol:
        machine = super().protocol()
        extensions = machine._extension_cache
        if VISIBLE not in extensions:
            extensions[VISIBLE] = replace_visible_updates(machine)
        return extensions[VISIBLE]


def load_unstamped_source(name: str, path: Path) -> MachineSource:
    source = UnstampedSource(name, path, MACHINE_FUNCTION)
    function = source._definition()
    written_defaults = getattr(function, "__kwdefaults__", None) or {}

    def count_changes(defaults: Mapping[str, int]) -> int:
        return sum(written_defaults.get(bound) != value for bound, value in defaults.items())

    try:
        require_default_bounds(source, min(DEFAULT_MACHINE_BOUNDS, _SHIPPED_BOUNDS, key=count_changes))
    except ModelError as error:
        error.where = definition(function) or error.where  # the bounds are in its signature
        raise
    return add_bounds(source)


@lru_cache(maxsize=2)
def _diff_with_original(source: UserSource, _function: Callable[..., Any]) -> SourceDiff:
    """`_function` is only part of the cache's key, since an edit of the file gives another."""
    imported_trees = source._syntax_of_files(start=1)
    return _FunctionDiff(source.path, _flatten(source._syntax()), [*imported_trees.items()])


def _flatten(tree: ast.Module) -> ast.Module:
    """Return the file with the statements of the machine's function at the top level, after all others."""
    outer_statements: list[ast.stmt] = []
    inner_statements: list[ast.stmt] = []
    for node in tree.body:
        if isinstance(node, ast.FunctionDef) and node.name == MACHINE_FUNCTION:
            inner_statements += (*_convert_header(node), *node.body)
        else:
            outer_statements.append(node)
    return ast.Module([*outer_statements, *inner_statements], [])


def _convert_header(function: ast.FunctionDef) -> Iterator[ast.stmt]:
    """Yield the code in the header as statements. A switch's default is part of the design, but a bound's is not."""
    for code in (*function.decorator_list, *function.args.defaults):
        yield ast.copy_location(ast.Expr(code), code)
    for parameter, default in zip(function.args.kwonlyargs, function.args.kw_defaults, strict=True):
        if default and not ast.unparse(default).isdigit():
            target = ast.copy_location(ast.Name(parameter.arg, ast.Store()), default)
            yield ast.copy_location(ast.Assign([target], default), default)
