"""Loads a user's Python file: `parsed` checks its source, and `run` executes it and returns its definitions.

A file's code is run only if the file is named on the command line or in a spec. A file may import the language and
modules for pure computation. A protocol may also import files beside it, which obey the same rules and count in cache
keys. These rules keep results reproducible; they are no sandbox.

The checker later calls the file's functions on formulas, which Python's `if` and `and` cannot handle. So a file is in
one of two dialects. An explicit file writes `where(c, a, b)` and `a & b`. A plain file, which is one that imports from
`tidegauge.model.plain`, uses `if` and `and`, and is rewritten before it runs.
"""

from __future__ import annotations

import ast
import builtins
import codecs
import importlib
import inspect
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from types import ModuleType, TracebackType
from typing import Any, Final, NoReturn

from tidegauge.model.advice import advice_on, explained
from tidegauge.model.errors import ModelError, SourceLocation, nearest
from tidegauge.model.internal.numbers import replace_numbers
from tidegauge.model.internal.seen import READ
from tidegauge.model.internal.switches import SOURCE_MIGRATIONS
from tidegauge.model.language.calls.advice import refuse_asyncio
from tidegauge.model.language.plain.compiling import compiled
from tidegauge.model.language.plain.files import PLAIN, USE_PLAIN, is_plain
from tidegauge.model.lint import want_no_slip
from tidegauge.model.sources import read_once, watched
from tidegauge.model.text_files import decode_text

#: How the name of such a file ends.
SUFFIX: Final = ".py"

#: Built-ins that depend on more than the file. Cached results are keyed by the file, and would go stale.
REACHES_OUT: Final = ("open", "input", "eval", "exec", "compile", "__import__")

#: The standard library modules that every user's file may import. They give the same results on every run.
STANDARD: Final = ("__future__", "collections.abc", "functools", "itertools", "math", "operator", "typing")


@dataclass(frozen=True, slots=True)
class Kind:
    """A kind of user's file, such as a policy or a protocol, with the rules for its imports.

    A forbidden import gets the error "a <name> cannot import os", with `purpose` as the reason. The advice names the
    allowed modules: tidegauge's (`listed`) and the standard library's (`standard`). `importable(module)` returns the
    names that one of tidegauge's modules offers to the file, or None if that module is forbidden.
    """

    name: str
    purpose: str
    importable: Callable[[str], tuple[str, ...] | None]
    listed: tuple[str, ...]
    standard: tuple[str, ...] = STANDARD
    imports_files: bool = False
    _readings: tuple[tuple[int, int], ...] = ()  # each is a number in the file, and what to read it as


#: Limits on a file's bytes and syntax depth. A file in plain Python has lower limits, since it is rewritten before it
#: runs, which multiplies both.
_LARGEST = 2_000_000
_LARGEST_PLAIN = 200_000
_DEEPEST_PLAIN = 80

_LANGUAGE: Final = "tidegauge.model.language"
_KAFKA: Final = "tidegauge.model.kafka"
_STUDY: Final = "tidegauge.model.study"
_REPLICATION: Final = "tidegauge.model.replication"


def written_in_language(name: str, purpose: str) -> Kind:
    """Return a kind of file that may import all of the modelling language and of Kafka's model."""
    listed = (PLAIN, _LANGUAGE, f"{_LANGUAGE}.*", f"{_KAFKA}.*")
    return Kind(name, purpose, _list_importable_names, listed, (*STANDARD, "collections"))


def _list_importable_names(module: str) -> tuple[str, ...] | None:
    """Return the public names of a module of the language or the Kafka model, or None for any other module."""
    if module not in (_LANGUAGE, _KAFKA, _REPLICATION, PLAIN) and not module.startswith(
        (f"{_LANGUAGE}.", f"{_KAFKA}.", f"{_STUDY}.")
    ):
        return None
    try:
        namespace = vars(importlib.import_module(module))
    except ImportError:
        return None
    names = {*namespace, *namespace.get("__all__", ())}  # the latter has those that are loaded on first use
    return (*sorted(name for name in names if not name.startswith("_")), "*")


def content(path: Path, kind: Kind) -> bytes:
    """What the file holds. Raises `ModelError` if it cannot be read."""
    try:
        text = read_once(path, _LARGEST)
    except OSError as error:
        what = f"the {kind.name} cannot be read: {error.strerror or error}"
        raise ModelError(what, where=SourceLocation(str(path), 0)) from error
    # Note what was read, so that the command can tell if the user saves the file during a check.
    READ.get(set()).add((path, text))
    return text


def parsed(path: Path, kind: Kind, text: bytes | None = None) -> ast.Module:
    """Return the file's syntax tree. Raise `ModelError` for a forbidden import or built-in, or an evident mistake."""
    tree = _parse_within_limits(path, kind, content(path, kind) if text is None else text)
    for migrate in SOURCE_MIGRATIONS:
        migrate(tree, str(path))
    own_names = _defined_names(tree)
    for node in ast.walk(tree):
        refuse_asyncio(node, str(path))
    for node in ast.walk(tree):
        _require_allowed_import(path, kind, node)
        if isinstance(node, ast.Name) and node.id in REACHES_OUT and node.id not in own_names:
            _refuse_call(path, kind, node)
    # Refuse code that Python accepts but that is surely a mistake, such as a comparison whose result is unused.
    want_no_slip(tree, str(path), _is_plain=is_plain(tree))
    if kind._readings:
        replace_numbers(tree, dict(kind._readings))
    return tree


def run(path: Path, kind: Kind, tree: ast.Module) -> dict[str, Any]:
    """Run the file and return what it defines. Raises `ModelError`, with the file's line, for whatever goes wrong."""
    return _run(path, kind, tree, {path.resolve(): None})


def _run(path: Path, kind: Kind, tree: ast.Module, loaded: dict[Path, ModuleType | None]) -> dict[str, Any]:
    """`loaded` has the files of this run, with None for those still running. `sys.modules` never sees them."""

    def load(name: str, scope: Any = None, local: Any = None, names: Any = (), level: int = 0) -> ModuleType:
        file = _local_file(path, kind, name, level)
        if file is None:
            return __import__(name, scope, local, names, level)
        key = file.resolve()
        if key not in loaded:
            loaded[key] = None
            new_module = ModuleType(name)
            vars(new_module).update(_run(file, kind, parsed(file, kind), loaded))
            loaded[key] = new_module
        if (module := loaded[key]) is None:
            raise ModelError(f"the import of {name} is circular", instead="Move the shared definitions to another file")
        # In explicit code, `for key in d` also visits a dict's absent keys, so a helper would misread a plain file's
        # dict.
        if is_plain(tree) and not is_plain(module.__syntax__):
            raise ModelError(f"a plain file cannot import {file.name}, which is not plain", instead=USE_PLAIN)
        return module

    namespace: dict[str, Any] = {"__name__": path.stem, "__file__": str(path), "__syntax__": tree}
    if kind.imports_files:
        namespace["__builtins__"] = {**vars(builtins), "__import__": load}
    try:
        # `compiled` does the rewriting of a plain file.
        exec(compiled(tree, str(path), namespace), namespace)
    except ModelError as error:  # as from a call of `protocol(...)` at the file's top level
        error.where = error.where or line_in(str(path), error.__traceback__)
        raise
    except KeyboardInterrupt:  # Ctrl-C is no error in the file
        raise
    except BaseException as error:
        where = line_in(str(path), error.__traceback__) or SourceLocation(str(path), 0)
        raise explained(error, f"the {kind.name}", " while it was loaded", where) from error
    return namespace


def sources(path: Path, kind: Kind) -> dict[Path, bytes]:
    """The content of a file and of all files that it imports, directly or not. Nothing is run."""
    contents = {}
    seen = set()
    waiting = [path]
    while waiting:
        file = waiting.pop()
        if file.resolve() not in seen:
            seen.add(file.resolve())
            contents[file] = b""
            with suppress(ModelError):  # reported when the file is run
                contents[file] = content(file, kind)
                waiting += filter(
                    None, (_local_file(file, kind, *target) for target in _imports(file, kind, contents[file]))
                )
    return contents


@lru_cache(maxsize=100)
def _imports(path: Path, kind: Kind, text: bytes) -> tuple[tuple[str, int], ...]:
    nodes = list(ast.walk(_parse_within_limits(path, kind, text)))
    whole_modules = [(alias.name, 0) for node in nodes if isinstance(node, ast.Import) for alias in node.names]
    return (*whole_modules, *((node.module or "", node.level) for node in nodes if isinstance(node, ast.ImportFrom)))


def _local_file(path: Path, kind: Kind, module: str, level: int = 0) -> Path | None:
    """The user's file that an import in `path` names, relative to the directory of `path`."""
    # In a checkout of tidegauge, `model.language` would find tidegauge's own source, which is no user's file.
    is_ours = not level and (
        module in kind.standard or module.startswith(("tidegauge.", "model.language", "model.kafka"))
    )
    # `level` counts the import's leading dots. `watched` notes that the result depends on the file or on its absence.
    file = path.parent.joinpath(*[".."] * (level - 1), module.replace(".", "/") + SUFFIX)
    return file if kind.imports_files and not is_ours and watched(file).is_file() else None


def definition(function: Callable[..., Any]) -> SourceLocation | None:
    """Return where a function is defined, or None if it has no Python code, as a built-in has not."""
    code = getattr(inspect.unwrap(function), "__code__", None)
    return None if code is None else SourceLocation(code.co_filename, code.co_firstlineno)


def defined_in(path: Path, value: Any) -> bool:
    """Return whether the value is a function that this file defines, and does not just import."""
    place = definition(value) if inspect.isfunction(value) else None
    return place is not None and place.file == str(path)


def own_names(path: Path, namespace: Mapping[str, Any]) -> dict[str, Any]:
    """Select, from the result of `run`, the file's own functions and its integer and string constants."""
    return {
        name: value
        for name, value in namespace.items()
        if not name.startswith("__") and (isinstance(value, int | str) or defined_in(path, value))
    }


def line_in(file: str, traceback: TracebackType | None) -> SourceLocation | None:
    """The innermost line of one file that an exception went through."""
    location = None
    while traceback is not None:
        if traceback.tb_frame.f_code.co_filename == file:
            location = SourceLocation(file, traceback.tb_lineno)
        traceback = traceback.tb_next
    return location


def _parse_within_limits(path: Path, kind: Kind, text: bytes) -> ast.Module:
    where = SourceLocation(str(path), 0)
    # Python honours a coding comment, but refuses some beside a byte order mark, and the NUL bytes of UTF-16.
    is_marked = b"\0" in text or text.startswith(codecs.BOM_UTF8)
    source = decode_text(text, str(path), error=ModelError) if is_marked else text
    # Dropping NUL bytes lets this find the module's name in UTF-16 too.
    limit = _LARGEST_PLAIN if PLAIN.encode() in text.replace(b"\0", b"") else _LARGEST
    if len(text) > limit:
        raise ModelError(f"the {kind.name} has more than {limit:,} bytes", where=where, instead="Make it shorter")
    try:
        tree = ast.parse(source, filename=str(path))
    except SyntaxError as error:
        what = f"the {kind.name} is not Python: {error.msg}"
        raise ModelError(what, where=SourceLocation(str(path), error.lineno or 0)) from error
    except (ValueError, RecursionError, MemoryError) as error:  # NUL bytes, or nested far too deep
        raise ModelError(f"the {kind.name} cannot be parsed as Python", where=where) from error
    # Measure a plain file's depth level by level, since recursion could overflow the stack.
    level: list[ast.AST] = [tree] if is_plain(tree) else []
    for _ in range(_DEEPEST_PLAIN):
        where = next((SourceLocation(str(path), node.lineno) for node in level if hasattr(node, "lineno")), where)
        if not (level := [child for node in level for child in ast.iter_child_nodes(node)]):
            return tree
    return _refuse_depth(kind, where)


def _refuse_depth(kind: Kind, where: SourceLocation) -> NoReturn:
    raise ModelError(f"the {kind.name} is nested too deeply", where=where, instead="Split this into smaller parts")


def _defined_names(tree: ast.Module) -> set[str]:
    """What the file itself gives a meaning to: an action may well be called `open`."""
    nodes = list(ast.walk(tree))
    names = {node.name for node in nodes if isinstance(node, ast.FunctionDef)}
    names |= {node.arg for node in nodes if isinstance(node, ast.arg)}
    return names | {node.id for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)}


def _refuse_call(path: Path, kind: Kind, node: ast.Name) -> NoReturn:
    raise ModelError(
        f"a {kind.name} cannot use {node.id}",
        where=SourceLocation(str(path), node.lineno),
        why=f"{kind.purpose}, so it cannot depend on external input",
        instead="Put the data in the file itself",
    )


def _require_allowed_import(path: Path, kind: Kind, node: ast.AST) -> None:
    match node:
        case ast.Import(names=aliases):
            for alias in aliases:
                if alias.name not in kind.standard and ("." in alias.name or not _local_file(path, kind, alias.name)):
                    _refuse_module(path, kind, node, alias.name)
        case ast.ImportFrom(level=level, module=str(module)) if _local_file(path, kind, module, level):
            pass
        case ast.ImportFrom(level=0, module=str(module), names=aliases):
            _require_importable_names(path, kind, node, module, [alias.name for alias in aliases])
        case ast.ImportFrom(level=level, module=module, names=aliases):
            _refuse_module(path, kind, node, f"{'.' * level}{module or aliases[0].name}")
        case _:
            pass


def _require_importable_names(path: Path, kind: Kind, node: ast.ImportFrom, module: str, names: list[str]) -> None:
    if module in kind.standard:
        return
    allowed_names = _list_importable_names(module) if module == PLAIN else kind.importable(module)
    if allowed_names is None:
        _refuse_module(path, kind, node, module)
    for name in names:
        if name not in allowed_names:
            _refuse_name_of_language(path, kind, node, module, name)
            raise ModelError(
                f"a {kind.name} cannot import {name!r} from {module}",
                where=SourceLocation(str(path), node.lineno),
                why="There is no such name" if _is_lacking(module, name) else kind.purpose,
                instead=advice_on(name) or nearest(name, allowed_names),
            )


def _refuse_name_of_language(path: Path, kind: Kind, node: ast.ImportFrom, module: str, name: str) -> None:
    """Say where to import a name that the plain module lacks. A similar name may mean something weaker."""
    if module == PLAIN and name in (kind.importable(_LANGUAGE) or ()):
        raise ModelError(
            f"{module} does not have {name!r}",
            where=SourceLocation(str(path), node.lineno),
            instead=f"Write from {_LANGUAGE} import {name}",
        )


def _is_lacking(module: str, name: str) -> bool:
    return name != "*" and not hasattr(importlib.import_module(module), name)


def _refuse_module(path: Path, kind: Kind, node: ast.Import | ast.ImportFrom, module: str) -> NoReturn:
    is_there = kind.importable(module) or (module[0] != "." and _local_file(path, kind, module))
    files = ["files beside it"] if kind.imports_files else []
    in_full = f"Write from {module} import …, with the names you need" if is_there else ""
    allowed = f"Allowed imports: {', '.join((*files, *kind.listed, *kind.standard))}"
    raise ModelError(
        f"a {kind.name} cannot import {module}",
        where=SourceLocation(str(path), node.lineno),
        why="" if in_full else kind.purpose,
        instead=in_full or (advice_on(module) if module in ("bisect", "logging") else allowed),
    )
