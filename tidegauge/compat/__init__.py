"""Import names of earlier releases. They resolve to today's objects, with a `DeprecationWarning`.

`_names.py` lists them, and the aliases of renamed attributes and keywords, which are added as each module loads.
`_offered.txt` limits an old path to the names that it had in a release.

The first release had top-level packages `model` and `checker`. These names mean `tidegauge.model` and
`tidegauge.checker` only if nothing else provides them: a project's own packages always win, even if it
adds them to the path after an import has failed.
"""

from __future__ import annotations

import os
import sys
import warnings
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from enum import EnumType
from functools import cache, partial, reduce, wraps
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from types import FunctionType, ModuleType
from typing import Any, Final

from tidegauge.compat import _stars
from tidegauge.compat._deprecation import is_documented, warning
from tidegauge.compat._names import (
    ALIASES,
    FIRST_CLASSES,
    FIRST_MODULES,
    FIRST_PARAMETERS,
    FIRST_RELEASE,
    FIRST_RENAMED,
    GAINED_FIELDS,
    LOST_FIELDS,
    MOVED,
    PREFIXED,
    REGROUPED,
    RENAMED,
    SUPPLIED,
)

_PREFIX: Final = "tidegauge."
_PACKAGES: Final = ("model", "checker")
_USED: Final = "__tidegauge_used__"
_LISTED: Final = "__tidegauge_all__"  # an `__all__` that is not the same for every importer
_UNDO: Final = "__tidegauge_undo_"
_OF_TODAYS_MODEL: Final = {"bounds", "chosen", "event", "features", "hook", "rule", "rules"}
#: Also the packages that a module has left.
_ADAPTED: Final = {*ALIASES, *GAINED_FIELDS, *(old.rpartition(".")[0] for old in MOVED)}
_LOST_NAMES: Final = {*MOVED, *SUPPLIED, *(old.partition(":")[0] for old in RENAMED)}
_DIFFERED: Final = {old.partition(":")[0] for old in (*FIRST_RENAMED, *FIRST_PARAMETERS, *FIRST_CLASSES)}
_HOMES: Final = {*REGROUPED.values()}
_HOT: Final = "tidegauge.model.language.expr"  # a module with `__getattr__` is slower to read from
_MACHINE: Final = "tidegauge.model.replication"  # released as a module, and now plain Python
_FILES: Final = {"model.replication": "model._machines.earlier.replication"}  # modules whose files are elsewhere
_PLUGIN: Final = "checker.pytest_plugin"  # which pytest must load itself
_STARRED: Final[dict[str, set[str]]] = {}  # what `import *` is about to read, which the program may never use
_ROOT: Final = Path(__file__).parent.parent


def install() -> None:
    """Make the old names importable, ahead of any other import hook."""
    sys.meta_path[:] = [Finder, *(each for each in sys.meta_path if each is not Finder)]


def keep_importers_names(namespace: dict[str, Any]) -> None:
    """Stop `import *` from this package from replacing a program's own name that some release of the package lacked.

    For example, a program may define `Proof` above `from tidegauge import *`. So `__all__` must depend on who reads it.
    """
    names = namespace.pop("__all__")
    load_attribute = namespace["__getattr__"]

    def read_attribute(name: str) -> object:
        if name != "__all__":
            return load_attribute(name)
        taken = sys._getframe(1).f_locals
        return [name for name in names if not (name in taken and _stars.is_later(namespace["__name__"], name))]

    namespace["__getattr__"] = read_attribute


def current_modules(module: str) -> list[str]:
    """The modules that have the names of `module` today; empty if tidegauge never had it."""
    return [_PREFIX + each for each in _successors(module.removeprefix(_PREFIX)) if _source(each)]


def current_name(module: str, name: str) -> tuple[str, str] | None:
    """The module and name that `from module import name` means today."""
    if module.startswith("model."):
        import_module(f"{__name__}._first_pending")  # in a later program, an undeclared `pending` is a slip
    if module in FIRST_CLASSES:
        _call("_first_classes", "adapt", module)
    if name.startswith("tell_") and "model.kafka." in module:
        name = name.replace("tell_", "describe_", 1)
    prefix = PREFIXED.get(module.removeprefix(_PREFIX), "")
    if not name.startswith(prefix) and (found := current_name(module, prefix + name)):
        return found
    old = f"{module.removeprefix(_PREFIX)}.{name}"
    if old in MOVED and (old.startswith("model.kafka.") or _name_to_use(_PREFIX + old) == _PREFIX + old):
        import_module(_PREFIX + old)  # the package used to import these itself
        if old.startswith("model.kafka.mechanisms."):  # today's modules of the same names are others
            return _PREFIX + old.rpartition(".")[0], name
    for each in _successors(module.removeprefix(_PREFIX)):
        renamed = FIRST_RENAMED.get(f"{module}:{name}") or RENAMED.get(f"{each}:{name}")
        if renamed:
            return current_name(*(_PREFIX + renamed).split(":"))
        names = vars(import_module(_PREFIX + each)) if _source(each) else {}
        if name in names and not _is_part(each, names[name]) and _is_offered(module, each, name):
            return _PREFIX + each, name
    if _is_loaded(old):
        import_module(_PREFIX + old)
        return _PREFIX + old.rpartition(".")[0], name
    return None


def _is_offered(module: str, home: str, name: str) -> bool:
    """Whether `module` shows this name of today's module `home`. A public path shows only released private code."""
    is_private_access = "._" in f"{module}.{name}"  # as by a pickle
    if is_private_access or "._" not in home or home.startswith("compat."):
        return True
    return _stars.is_released(module, name)


def _is_part(package: str, value: object) -> bool:
    """Whether it is a submodule of a regrouped package. The old package shows views of its own submodules instead."""
    return package in _HOMES and isinstance(value, ModuleType) and value.__name__.startswith(f"{_PREFIX}{package}.")


def _is_loaded(old: str) -> bool:
    """Whether an import would by now have made a module an attribute of its package, had neither been regrouped."""
    if old in REGROUPED and _PREFIX + REGROUPED[old] in sys.modules:
        return True
    return old.rpartition(".")[0] in REGROUPED and _PREFIX + old in sys.modules


def _name_to_use(module: str) -> str:
    """The newest name of a module that is not private."""
    best = module
    for each in _successors(module.removeprefix(_PREFIX)):
        best = best if "._" in each else _PREFIX + each
        if _source(each):
            break
    return best


def _successors(module: str, seen: tuple[str, ...] = ()) -> Iterator[str]:
    if module in seen or module.partition(".")[0] not in (*_PACKAGES, "compat"):
        return
    yield module
    targets = MOVED.get(module, "").split() + FIRST_RELEASE.get(module, "").split()
    package, _, leaf = module.rpartition(".")
    if module in REGROUPED:
        targets.insert(0, REGROUPED[module])
    if not targets and package not in REGROUPED and not _source(package):
        targets = [f"{each}.{leaf}" for each in _successors(package)]
    for target in targets:
        yield from _successors(target, (*seen, module))


@cache
def _source(module: str) -> str | None:
    parts = _FILES.get(module, module).split(".")
    path = os.sep.join((str(_ROOT), *parts))  # noqa: PTH118  # every import asks, and `Path` is slow
    return next(filter(os.path.isfile, (f"{path}{os.sep}__init__.py", f"{path}.py")), None)


def _attribute(module: str, name: str, *, warn: bool) -> Any:
    if name == "__all__":
        return _star(module, sys._getframe(1).f_locals)
    found = None if name.startswith("__") else current_name(module, name)
    if found is None:
        if name.startswith("_") or (module.startswith(_PREFIX) and _source(f"{module.removeprefix(_PREFIX)}.{name}")):
            raise AttributeError(f"module {module!r} has no attribute {name!r}")
        return _stars.imported(module, name)
    if name in _STARRED.get(module, ()):
        _STARRED[module].remove(name)
    elif warn and (message := warning(module, name, *found)):
        warnings.warn(message, DeprecationWarning, stacklevel=2)
    value = vars(sys.modules[found[0]]).get(found[1], sys.modules.get(".".join(found)))
    is_adapted = FIRST_PARAMETERS.keys() & {module, f"{module}:{name}"} and isinstance(value, FunctionType)
    return _with_old_parameters(module, name, value) if is_adapted else value


@cache
def _with_old_parameters(module: str, name: str, function: Callable[..., Any]) -> Callable[..., Any]:
    from inspect import signature  # slow to import, and every command loads this module

    current = signature(function)
    taken = current.parameters
    listed = FIRST_PARAMETERS.get(f"{module}:{name}") or FIRST_PARAMETERS[module]
    new_names = {old: new for old, new in listed.items() if new in taken and old not in taken}
    if not new_names:
        return function
    call = _accepting(function, new_names)
    old_names = {new: old for old, new in new_names.items()}
    parameters = [each.replace(name=old_names.get(key, key)) for key, each in taken.items()]
    vars(call)["__signature__"] = current.replace(parameters=parameters)
    call.__module__, call.__name__, call.__qualname__ = module, name, name  # so that it can be pickled
    return call


def _accepting(function: Callable[..., Any], new_names: dict[str, str], *, old_wins: bool = True) -> Callable[..., Any]:
    """The function with old keywords too. `dataclasses.replace` also passes every field, so the other name must win."""

    @wraps(function)
    def call(*arguments: Any, **keywords: Any) -> Any:
        renamed = {new: keywords.pop(old) for old, new in new_names.items() if old in keywords}
        return function(*arguments, **(keywords | renamed if old_wins else renamed | keywords))

    return call


def _add_alias(module: ModuleType, entry: str) -> None:
    *path, old, new = entry.replace("=", ".").split(".")
    owner: Any = reduce(getattr, path, module)
    if isinstance(owner, FunctionType):
        setattr(reduce(getattr, path[:-1], module), path[-1], _accepting(owner, {old: new}))
    elif isinstance(owner, EnumType):
        type.__setattr__(owner, old, owner[new])
        owner._member_map_[old] = owner[new]
        object.__setattr__(owner[new], "_name_", old)  # programs compare and store `name`
    elif module.__name__ == f"{_PREFIX}checker._commands.library":
        _keep_field_name(owner, old, new)
    elif isinstance(owner, type):
        _add_member_alias(owner, old, new)
    else:
        setattr(module, old, getattr(module, new))
        vars(module).get("__all__", []).append(old)


def _keep_field_name(owner: Any, old: str, new: str) -> None:
    """Store a field under its old name, which programs read as a key of `vars` and `dataclasses.asdict`."""
    owner.__dataclass_fields__[new].name = old
    owner.__dataclass_fields__ = {each.name: each for each in owner.__dataclass_fields__.values()}
    owner.__init__ = _accepting(owner.__init__, {old: new}, old_wins=False)
    setattr(owner, new, property(lambda self: getattr(self, old), lambda self, value: vars(self).update({old: value})))


def _add_member_alias(owner: Any, old: str, new: str) -> None:
    if new in owner.__annotations__:
        for name in ("__new__", "_replace") if issubclass(owner, tuple) else ("__init__",):
            setattr(owner, name, _accepting(getattr(owner, name), {old: new}))
    if not isinstance(vars(owner).get(new), (FunctionType, property)):
        setattr(owner, old, property(lambda self: getattr(self, new), lambda self, value: setattr(self, new, value)))
        return
    setattr(owner, old, vars(owner)[new])  # not forwarded, or an override that calls `super()` would call itself
    inherited = vars(owner).get("__init_subclass__")

    def link_overrides(subclass: Any, /, **keywords: Any) -> None:
        (inherited.__get__(None, subclass) if inherited else super(owner, subclass).__init_subclass__)(**keywords)
        members = next(vars(each) for each in subclass.__mro__ if {old, new} & vars(each).keys())
        for name, other in ((old, new), (new, old)):
            if name not in members:
                setattr(subclass, name, members[other])

    owner.__init_subclass__ = classmethod(link_overrides)


def exported_names(module: str) -> list[str]:
    """The names that `from module import *` binds."""
    spaces = [vars(import_module(each)) for each in current_modules(module)]
    listed = spaces[0].get("__all__", spaces[0].get(_LISTED))
    if isinstance(listed, list | tuple):
        return list(listed)
    renamed = [old.partition(":")[2] for old in RENAMED if old.startswith(f"{module.removeprefix(_PREFIX)}:")]
    renamed += [old.partition(":")[2] for old in FIRST_RENAMED if old.startswith(f"{module}:")]
    homes = (each.removeprefix(_PREFIX) for each in current_modules(module))
    own = [
        name
        for home, space in zip(homes, spaces, strict=True)
        for name in space
        if not _is_part(home, space[name]) and _is_offered(module, home, name)
    ]
    known = (each.removeprefix(_PREFIX) for each in (*REGROUPED, *sys.modules))
    loaded = (old.rpartition(".") for old in known if _is_loaded(old))
    parts = [leaf for package, _, leaf in loaded if package == module.removeprefix(_PREFIX)]
    names = {name for name in (*own, *parts, *renamed) if not name.startswith("_")}
    if "model.kafka." in module:  # which must not hide a program's own `bounds` or `rules`
        names = {f"tell_{name[9:]}" if name.startswith("describe_") else name for name in names} - _OF_TODAYS_MODEL
    return sorted(names)


def _star(module: str, own: Mapping[str, object]) -> list[str]:
    """What `import *` binds in a program with these names. A name that is new here does not replace its own."""
    names = dict.fromkeys([*exported_names(module), *_stars.released(module)])
    wanted = (name for name in names if not (name in own and _stars.is_later(module, name)))
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
        found = [name for name in wanted if hasattr(sys.modules[module], name)]
    _STARRED[module] = set(found)
    return found


class _StarNames:
    """An `__all__` that depends on the importer, for a module without `__getattr__`."""

    def __init__(self, module: str) -> None:
        self._module, self._names = module, list[str]()

    def __getitem__(self, at: int) -> str:
        if at == 0:
            self._names = _star(self._module, sys._getframe(1).f_locals)
        return self._names[at]


class Alias(ModuleType):
    """A view of today's modules under an old name."""

    def __dir__(self) -> list[str]:
        return sorted({*exported_names(self.__name__), *(name for name in vars(self) if not name.startswith("_"))})

    def __getattr__(self, name: str) -> Any:
        if name == "__all__":
            return _star(self.__name__, sys._getframe(1).f_locals)
        value = _attribute(self.__name__, name, warn=False)
        is_submodule = isinstance(value, ModuleType) and value.__name__ == f"{_PREFIX}{self.__name__}.{name}"
        if is_submodule and not _was_in_first_release(f"{self.__name__}.{name}"):
            raise AttributeError(f"module {self.__name__!r} has no attribute {name!r}")
        vars(self)[_USED] = True
        if isinstance(value, ModuleType) and (old := f"{self.__name__}.{name}") in _DIFFERED:
            return import_module(old)  # `from model.kafka import broker` needs that module's adapters too
        return value

    def __setattr__(self, name: str, value: object) -> None:
        # Importing the submodule `model.language.protocol` must not hide the function of that name.
        if isinstance(value, Alias):
            with suppress(AttributeError):
                if not isinstance(vars(self).get(name) or _attribute(self.__name__, name, warn=False), ModuleType):
                    return
        elif not name.startswith("_") and (found := current_name(self.__name__, name)) and found[0] != self.__name__:
            # `mock.patch` must reach the code that moved. It undoes itself by deleting the name.
            home = sys.modules[found[0]]
            vars(self).setdefault(_UNDO + name, []).append(partial(setattr, home, found[1], getattr(home, found[1])))
            setattr(home, found[1], value)
            return
        super().__setattr__(name, value)

    def __delattr__(self, name: str) -> None:
        undo = vars(self).get(_UNDO + name)
        undo.pop()() if undo else super().__delattr__(name)


class _AliasLoader(SourceFileLoader):
    """Loads an old module name as a view of today's modules, so that every class exists once."""

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        return Alias(spec.name)

    def exec_module(self, module: ModuleType) -> None:
        name = module.__name__
        if not name.startswith(_PREFIX):
            vars(module).setdefault("__path__", [])  # Python then asks `Finder` for any name that an import misses
        # The two packages define nothing, and their import may yet turn out not to be ours.
        if name not in _PACKAGES and not is_documented(name) and (new := _name_to_use(name)) != name:
            warnings.warn(f"{name} is deprecated; use {new}", DeprecationWarning, stacklevel=2)


class _ForwardingLoader(SourceFileLoader):
    """Loads a module that still exists, and forwards the names that left it or changed."""

    def exec_module(self, module: ModuleType) -> None:
        if module.__name__ == _MACHINE:
            _call("_user_files", "run_as_a_users_file", module)
        else:
            super().exec_module(module)
        if module.__name__ == _HOT:
            vars(module)["__all__"] = _StarNames(_HOT)
            return
        vars(module).setdefault("__getattr__", partial(_attribute, module.__name__, warn=True))
        for each in vars(module).values() if module.__name__.removeprefix(_PREFIX) in GAINED_FIELDS else ():
            if isinstance(each, type) and each.__module__ == module.__name__ and "__setstate__" in vars(each):
                each.__getstate__, each.__setstate__ = _pickled, _unpickle  # type: ignore[attr-defined,method-assign,assignment]
        for entry in ALIASES.get(module.__name__.removeprefix(_PREFIX), "").split():
            _add_alias(module, entry)
        if ".cli" in module.__name__ and hasattr(vars(module).get("command"), "callback"):
            _call("_callbacks", "adapt", module.command)
        if "__all__" in vars(module) and isinstance(vars(module)["__getattr__"], partial):
            vars(module)[_LISTED] = vars(module).pop("__all__")
        for entry in SUPPLIED.get(module.__name__.removeprefix(_PREFIX), "").split():
            name, _, function = entry.partition("=")
            owner, _, name = name.rpartition(".")
            setattr(getattr(module, owner), name, property(partial(_call, *function.split("."))))


def _places(self: Any) -> Iterator[tuple[Any, bool]]:
    """The fields that a pickle lists, with `None` for one that is gone, and whether each is keyword-only."""
    from dataclasses import fields

    for each in fields(self):
        yield each, bool(each.kw_only)
        lost = {LOST_FIELDS.get(f"{owner.__name__}.{each.name}", "") for owner in type(self).__mro__}
        yield from ((None, name.startswith("*")) for name in max(lost).split())


def _pickled(self: Any) -> list[Any]:
    return [each and getattr(self, each.name) for each, _ in _places(self)]


def _unpickle(self: Any, values: list[Any]) -> None:
    """An old pickle lacks the last of the fields, or in a subclass its base's last."""
    from dataclasses import MISSING

    own = list(_places(self))
    for at, (each, _) in enumerate(own if len(values) == len(own) else sorted(own, key=lambda place: place[1])):
        if each:
            default = each.default if each.default_factory is MISSING else each.default_factory()
            object.__setattr__(self, each.name, values[at] if at < len(values) else default)


def _call(module: str, name: str, *arguments: Any) -> Any:
    return getattr(import_module(f"{__name__}.{module}"), name)(*arguments)


class Finder:
    """The entry in `sys.meta_path`."""

    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None = None, _target: object = None, /) -> ModuleSpec | None:
        short = name.removeprefix(_PREFIX)
        top = short.partition(".")[0]
        if top not in _PACKAGES:
            return None
        if name == short:
            if name == top and (foreign := _foreign_spec(top)):
                return foreign
            if name != top and not isinstance(sys.modules.get(top), Alias) and not _is_hidden_by_folder(name, path):
                return None
            if not _was_in_first_release(name):
                _withdraw(top)
                return None
        elif source := _source(short):
            if short in _FILES:
                path = [str(Path(source).parent)]
            is_public = ("._" not in short or short.endswith(".cli")) and short != _PLUGIN
            spec = PathFinder.find_spec(name, path) if is_public or short in _ADAPTED or short in _LOST_NAMES else None
            if spec:
                spec.loader = _ForwardingLoader(name, source)
            return spec
        source = next(filter(None, map(_source, _successors(short))), None)
        if source is None or not _stars.is_importable(name):
            return None
        return ModuleSpec(name, _AliasLoader(name, source), origin=source, is_package=Path(source).stem == "__init__")


def _was_in_first_release(module: str) -> bool:
    package, _, leaf = module.rpartition(".")
    return module in _PACKAGES or leaf in FIRST_MODULES.get(package, "").split()


def _is_hidden_by_folder(module: str, path: Sequence[str] | None) -> bool:
    """Any folder named `model`, even of specs, is a namespace package. The first release's package came first."""
    spec = getattr(sys.modules.get(module.partition(".")[0]), "__spec__", None)
    is_ours = module.count(".") == 1 or isinstance(sys.modules.get(module.rpartition(".")[0]), Alias)
    is_folder = spec is not None and spec.origin is None
    return is_folder and is_ours and _was_in_first_release(module) and not PathFinder.find_spec(module, path)


def _withdraw(package: str) -> None:
    """Fail as if tidegauge were not installed, unless the program has already used a name of the first release."""
    loaded = {name: each for name, each in sys.modules.copy().items() if name.partition(".")[0] == package}
    if not any(_USED in vars(each) for each in loaded.values() if isinstance(each, Alias)):
        for name in loaded:
            sys.modules.pop(name, None)
        raise ModuleNotFoundError(f"No module named {package!r}", name=package)


def _foreign_spec(package: str) -> ModuleSpec | None:
    """The user's own package of that name. A checkout on `sys.path` exposes ours, which must not hide it."""
    ours = (_ROOT / package).resolve()
    folders = map(str, sys.path)
    path = [each for each in folders if not Path(each, package).is_dir() or Path(each, package).resolve() != ours]
    others = (each for each in sys.meta_path if each.__module__ != __name__ and hasattr(each, "find_spec"))
    specs = filter(None, (each.find_spec(package, path if each is PathFinder else None) for each in others))
    return next((spec for spec in specs if not spec.origin or Path(spec.origin).resolve().parent != ours), None)
