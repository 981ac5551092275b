"""A Python file of the user's own: looked at before it is run, and run for what it defines.

Whoever names a file on the command line or in a spec has its code run; nothing else has. A file may import the language
and what computes, and no second file, which would have to be found again. That keeps honest files honest; it is no
sandbox.
"""

from __future__ import annotations

import ast
import importlib
import inspect
import warnings
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from types import TracebackType
from typing import Any, Final, NoReturn

from tidegauge import compat
from tidegauge.model.errors import ModelError, SourceLocation, nearest, reason_of
from tidegauge.model.lint import want_no_slip
from tidegauge.model.text_files import decode_text, encoding_of

#: How the name of such a file ends.
SUFFIX: Final = ".py"

#: What reaches beyond the file: that could change while the file, and with it every kept result, stays as it is.
REACHES_OUT: Final = ("open", "input", "eval", "exec", "compile", "__import__")

#: What any of them may import from the standard library: what computes, and is the same on every run.
STANDARD: Final = ("__future__", "collections.abc", "functools", "itertools", "math", "operator", "typing")


@dataclass(frozen=True, slots=True)
class Kind:
    """What a file is for. Messages call it `name`, and say `purpose` of it where an import goes too far.

    `importable` gives the names that may be imported from one of tidegauge's modules, none if that may not be imported
    at all; `listed` are those modules for readers. `standard` are the modules of the standard library.
    """

    name: str
    purpose: str
    importable: Callable[[str], tuple[str, ...] | None]
    listed: tuple[str, ...]
    standard: tuple[str, ...] = STANDARD


_LANGUAGE: Final = "tidegauge.model.language"
_KAFKA: Final = "tidegauge.model.kafka"


def written_in_language(name: str, purpose: str) -> Kind:
    """A file written in the language. Messages call it `name`."""
    listed = (_LANGUAGE, f"{_LANGUAGE}.*", f"{_KAFKA}.*")
    return Kind(name, purpose, _of_the_model, listed, (*STANDARD, "collections"))


def _of_the_model(module: str) -> tuple[str, ...] | None:
    """The language and its modules, and the Kafka protocol, from which one may take what one likes."""
    if module not in (_LANGUAGE, _KAFKA) and not module.startswith((f"{_LANGUAGE}.", f"{_KAFKA}.")):
        return None
    try:
        names = [name for name in vars(importlib.import_module(module)) if not name.startswith("_")]
    except ImportError:
        return None
    return (*names, "*")


def content(path: Path, kind: Kind) -> bytes:
    """What the file holds. Raises `ModelError` if it cannot be read."""
    try:
        return path.read_bytes()
    except OSError as error:
        what = f"the {kind.name} cannot be read: {error.strerror or error}"
        raise ModelError(what, where=SourceLocation(str(path), 0)) from error


def parsed(path: Path, kind: Kind, text: bytes | None = None) -> ast.Module:
    """The file as Python, with nothing in it run. Raises `ModelError`, with the line, for what it may not import or
    call, and for what would do nothing."""
    tree = _tree(path, kind, content(path, kind) if text is None else text)
    tree = ast.fix_missing_locations(_CurrentImports(path).visit(tree))
    own_names = _defined_names(tree)
    for node in ast.walk(tree):
        _want_harmless(path, kind, node)
        if isinstance(node, ast.Name) and node.id in REACHES_OUT and node.id not in own_names:
            _refuse_call(path, kind, node)
    want_no_slip(tree, str(path))
    return tree


def run(path: Path, kind: Kind, tree: ast.Module) -> dict[str, Any]:
    """Run the file and return what it defines. Raises `ModelError`, with the file's line, for whatever goes wrong."""
    namespace: dict[str, Any] = {"__name__": path.stem, "__file__": str(path)}
    try:
        exec(compile(tree, str(path), "exec", dont_inherit=True), namespace)
    except ModelError as error:  # of a protocol that is staged while the file is loaded
        error.where = error.where or line_in(str(path), error.__traceback__)
        raise
    except KeyboardInterrupt:  # not of the file's making
        raise
    except BaseException as error:
        raise ModelError(
            f"the {kind.name} raised {type(error).__name__} while it was loaded: {reason_of(error)}",
            where=line_in(str(path), error.__traceback__) or SourceLocation(str(path), 0),
        ) from error
    return namespace


def definition(function: Callable[..., Any]) -> SourceLocation | None:
    """Where a function is defined; none if it is not plain Python."""
    code = getattr(inspect.unwrap(function), "__code__", None)
    return None if code is None else SourceLocation(code.co_filename, code.co_firstlineno)


def defined_in(path: Path, value: Any) -> bool:
    """Whether something is a function that stands in the file."""
    place = definition(value) if inspect.isfunction(value) else None
    return place is not None and place.file == str(path)


def own_names(path: Path, namespace: Mapping[str, Any]) -> dict[str, Any]:
    """Of what running a file gave: its functions, and the numbers and words that it has names for."""
    return {
        name: value
        for name, value in namespace.items()
        if not name.startswith("__") and (isinstance(value, int | str) or defined_in(path, value))
    }


def line_in(file: str, traceback: TracebackType | None) -> SourceLocation | None:
    """The innermost line of one file that an exception went through."""
    found = None
    while traceback is not None:
        if traceback.tb_frame.f_code.co_filename == file:
            found = SourceLocation(file, traceback.tb_lineno)
        traceback = traceback.tb_next
    return found


def _tree(path: Path, kind: Kind, text: bytes) -> ast.Module:
    where = SourceLocation(str(path), 0)
    # Python honours a coding comment by itself, but cannot read UTF-16.
    source = decode_text(text, str(path), error=ModelError) if encoding_of(text)[0] else text
    try:
        return ast.parse(source, filename=str(path))
    except SyntaxError as error:
        what = f"the {kind.name} is not Python: {error.msg}"
        raise ModelError(what, where=SourceLocation(str(path), error.lineno or 0)) from error
    except (ValueError, RecursionError, MemoryError) as error:  # NUL bytes, or nested far too deep
        raise ModelError(f"the {kind.name} cannot be parsed as Python", where=where) from error


@dataclass
class _CurrentImports(ast.NodeTransformer):
    """Rewrites imports of earlier releases, so that the rules on imports need to know today's names only."""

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
            if (home, name) != (module, alias.name):
                message = f"{module}.{alias.name} is deprecated; use {home}.{name}"
                warnings.warn_explicit(message, DeprecationWarning, str(self.path), node.lineno)
                alias = ast.alias(name, alias.asname or alias.name)
            imports.append(ast.copy_location(ast.ImportFrom(home, [alias], 0), node))
        return imports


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
        why=f"{kind.purpose}, and nothing else may decide what it is",
        instead="Write into the file what it is to know",
    )


def _want_harmless(path: Path, kind: Kind, node: ast.AST) -> None:
    match node:
        case ast.Import(names=aliases):
            for alias in aliases:
                if alias.name not in kind.standard:
                    _refuse_module(path, kind, node, alias.name)
        case ast.ImportFrom(level=0, module=str(module), names=aliases):
            _want_names(path, kind, node, module, [alias.name for alias in aliases])
        case ast.ImportFrom(level=level, module=module, names=aliases):
            _refuse_module(path, kind, node, f"{'.' * level}{module or aliases[0].name}")
        case _:
            pass


def _want_names(path: Path, kind: Kind, node: ast.ImportFrom, module: str, names: list[str]) -> None:
    if module in kind.standard:
        return
    known = kind.importable(module)
    if known is None:
        _refuse_module(path, kind, node, module)
    for name in names:
        if name not in known:
            raise ModelError(
                f"a {kind.name} cannot import {name!r} from {module}",
                where=SourceLocation(str(path), node.lineno),
                why="There is no such name" if _is_lacking(module, name) else kind.purpose,
                instead=nearest(name, known),
            )


def _is_lacking(module: str, name: str) -> bool:
    return name != "*" and not hasattr(importlib.import_module(module), name)


def _refuse_module(path: Path, kind: Kind, node: ast.Import | ast.ImportFrom, module: str) -> NoReturn:
    in_full = f"Write from {module} import …, with the names you need" if kind.importable(module) else ""
    raise ModelError(
        f"a {kind.name} cannot import {module}",
        where=SourceLocation(str(path), node.lineno),
        why="" if in_full else kind.purpose,
        instead=in_full or f"What it may import from: {', '.join((*kind.listed, *kind.standard))}",
    )
