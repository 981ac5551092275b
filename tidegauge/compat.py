"""Import names of earlier releases. They resolve to today's objects, with a `DeprecationWarning`.

When you move or rename something that was released, add a line to `MOVED` or `RENAMED`. Entries chain, so existing ones
never need an update.

The first release had top-level packages `model` and `checker`. These names mean `tidegauge.model` and
`tidegauge.checker` only if nothing else provides them: a project's own packages always win.
"""

from __future__ import annotations

import sys
import warnings
from collections.abc import Iterator, Sequence
from functools import partial
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from types import ModuleType
from typing import Any, Final

#: Old module -> the modules that have its names now, separated by spaces. The old module may still exist, if only some
#: of its names moved. An entry for a package covers its submodules. `tidegauge.` is left out on both sides.
MOVED: Final[dict[str, str]] = {
    # checker.brokers
    # checker.cli
    # checker.compile
    "checker.compile.native_orbits": "checker.compile.orbits",
    # checker.explore
    "checker.explore.written_loops": "checker.explore.loop_ir",
    # checker.prove
    "checker.prove.symmetry": "checker.prove.prover",
    # checker.report
    # checker, other modules
    "checker.spec_schema": "checker.spec.schema",
    # model.kafka
    "model.kafka.policies": "model.kafka.truncation.policies",
    "model.kafka.policy": "model.kafka.truncation.policy",
    # model, other modules
}

#: Old `module:name` -> new `module:name`.
RENAMED: Final[dict[str, str]] = {
    # checker
    # model
    "model.errors:Place": "model.errors:SourceLocation",
}

#: Names that mean something else under `tidegauge.` than they did in the first release.
_REUSED: Final = {"model.language:enabled": "model.language.evaluate:enabled"}

_PREFIX: Final = "tidegauge."
_PACKAGES: Final = ("model", "checker")
_ROOT: Final = Path(__file__).parent


def install() -> None:
    """Make the old names importable."""
    if Finder not in sys.meta_path:
        sys.meta_path.insert(0, Finder)


def current_modules(module: str) -> list[str]:
    """The modules that have the names of `module` today; empty if tidegauge never had it."""
    return [_PREFIX + each for each in _successors(module.removeprefix(_PREFIX)) if _source(each)]


def current_name(module: str, name: str) -> tuple[str, str] | None:
    """The module and name that `from module import name` means today."""
    for each in _successors(module.removeprefix(_PREFIX)):
        renamed = _REUSED.get(f"{module}:{name}") or RENAMED.get(f"{each}:{name}")
        if renamed:
            return current_name(*(_PREFIX + renamed).split(":"))
        if _source(each) and name in vars(import_module(_PREFIX + each)):
            return _PREFIX + each, name
    return None


def _successors(module: str, seen: tuple[str, ...] = ()) -> Iterator[str]:
    if module in seen or module.partition(".")[0] not in _PACKAGES:
        return
    yield module
    targets = MOVED.get(module, "").split()
    package, _, leaf = module.rpartition(".")
    if not targets and not _source(package):
        targets = [f"{each}.{leaf}" for each in _successors(package)]
    for target in targets:
        yield from _successors(target, (*seen, module))


def _source(module: str) -> Path | None:
    path = _ROOT.joinpath(*module.split("."))
    return next((file for file in (path / "__init__.py", path.with_suffix(".py")) if file.is_file()), None)


def _attribute(module: str, name: str, *, warn: bool) -> Any:
    found = None if name.startswith("__") else current_name(module, name)
    if found is None:
        raise AttributeError(f"module {module!r} has no attribute {name!r}")
    if warn:
        warnings.warn(f"{module}.{name} is deprecated; use {'.'.join(found)}", DeprecationWarning, stacklevel=2)
    return getattr(sys.modules[found[0]], found[1])


def exported_names(module: str) -> list[str]:
    """The names that `from module import *` binds."""
    spaces = [vars(import_module(each)) for each in current_modules(module)]
    if "__all__" in spaces[0]:
        return list(spaces[0]["__all__"])
    renamed = [old.partition(":")[2] for old in RENAMED if old.startswith(f"{module.removeprefix(_PREFIX)}:")]
    return sorted({name for space in (*spaces, renamed) for name in space if not name.startswith("_")})


class _Alias(ModuleType):
    def __getattr__(self, name: str) -> Any:
        return exported_names(self.__name__) if name == "__all__" else _attribute(self.__name__, name, warn=False)

    def __setattr__(self, name: str, value: object) -> None:
        # Importing the submodule `model.language.protocol` must not hide the function of that name.
        if not isinstance(value, _Alias) or isinstance(getattr(self, name, value), ModuleType):
            super().__setattr__(name, value)


class _AliasLoader(SourceFileLoader):
    """Loads an old module name as a view of today's modules, so that every class exists once."""

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        return _Alias(spec.name)

    def exec_module(self, module: ModuleType) -> None:
        message = f"{module.__name__} is deprecated; use {current_modules(module.__name__)[0]}"
        warnings.warn(message, DeprecationWarning, stacklevel=2)


class _ForwardingLoader(SourceFileLoader):
    """Loads a module that still exists, and forwards the names that left it."""

    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        vars(module).setdefault("__getattr__", partial(_attribute, module.__name__, warn=True))


class Finder:
    """The entry in `sys.meta_path`."""

    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None = None, _target: object = None, /) -> ModuleSpec | None:
        short = name.removeprefix(_PREFIX)
        top = short.partition(".")[0]
        if top not in _PACKAGES:
            return None
        if name == short:
            if _is_foreign(top) if name == top else not isinstance(sys.modules.get(top), _Alias):
                return None
        elif source := _source(short):
            lost_names = short in MOVED or any(old.startswith(f"{short}:") for old in RENAMED)
            spec = PathFinder.find_spec(name, path) if lost_names else None
            if spec:
                spec.loader = _ForwardingLoader(name, str(source))
            return spec
        source = next(filter(None, map(_source, _successors(short))), None)
        if source is None:
            return None
        return ModuleSpec(
            name, _AliasLoader(name, str(source)), origin=str(source), is_package=source.stem == "__init__"
        )


def _is_foreign(package: str) -> bool:
    """Whether the user has a package of that name. A checkout on `sys.path` exposes ours, which does not count."""
    others = (each for each in sys.meta_path if each.__module__ != __name__ and hasattr(each, "find_spec"))
    spec = next(filter(None, (each.find_spec(package, None) for each in others)), None)
    return spec is not None and Path(spec.origin or "").resolve() != (_ROOT / package / "__init__.py").resolve()
