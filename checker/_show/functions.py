"""The functions that an action or property runs, found by staging it again and watching the calls.

So the listing cannot differ from what is checked: a rule or handler that the spec does not select is never called.
"""

from __future__ import annotations

import ast
import re
import sys
import textwrap
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import lru_cache
from importlib.util import decode_source
from pathlib import Path
from types import CodeType, FrameType
from typing import Any, Final, TypeAlias

from tidegauge.model.errors import SourceLocation, UsageError
from tidegauge.model.language._internal.source_location import is_the_authors
from tidegauge.model.language.marks import Role
from tidegauge.model.text_files import decode_text, read_bytes

#: Our modules that pass calls on to rules and handlers, and are no part of any protocol.
_PLUMBING: Final = (
    "checker/",
    "compat",
    "model/user_code.py",
    "model/errors.py",
    "model/kafka/hooks.py",
    "model/kafka/_extension/",
)

#: Likewise in other modules: what calls a truncation policy and checks its results, and what gives custom handlers the
#: events that led to an initial state.
_FORWARDING: Final = {
    "model/kafka/truncation/policy.py": r"_\w+|\w+_by|fetch_check|lambda",
    "model/kafka/core/initial.py": r"_announce_\w+|_adopt_epoch_zero|_is_shipped|_?recall\w*",
}

_MARKS: Final = ("@action", *(each.value for each in Role))

_CACHED: Final = type(lru_cache(len))

_Definition: TypeAlias = ast.FunctionDef | ast.Lambda


@dataclass(frozen=True, slots=True)
class Function:
    """A function's source, without its mark, and without the indentation that all its lines share."""

    name: str
    place: SourceLocation
    lines: tuple[str, ...]

    def contains(self, other: Function) -> bool:
        within = range(self.place.line, self.place.line + len(self.lines))
        return self is not other and self.place.file == other.place.file and other.place.line in within


def functions_run_by(stage: Callable[[], object]) -> list[Function]:
    """In the order of their first calls. One of ours that does nothing, or one inside another, is left out."""
    found = list(dict.fromkeys(filter(None, map(_function_of, _calls(stage)))))
    return [each for each in found if not any(other.contains(each) and other.name != "lambda" for other in found)]


def runs_custom_code(stage: Callable[[], object] | None) -> bool:
    """Whether it calls a function of the user's. Generated code, such as a dataclass's, is in the file `<string>`."""
    files = {code.co_filename for code in _calls(stage)} - {"<string>"} if stage else ()
    return not all(SourceLocation(file, 0).is_ours for file in files)


def _calls(stage: Callable[[], object]) -> Iterator[CodeType]:
    called: dict[tuple[str, int, str], CodeType] = {}  # equal code in two files compares equal

    def observe(frame: FrameType, event: str, _: object) -> None:
        if event == "call":
            code = frame.f_code
            if (key := (code.co_filename, code.co_firstlineno, code.co_name)) not in called:
                called[key] = code
                if _is_protocol(code.co_filename):
                    _forget_results(frame)

    observer: Any = sys.getprofile()
    sys.setprofile(observe)
    try:
        stage()
    finally:
        sys.setprofile(observer if callable(observer) else None)
    return (code for code in called.values() if _is_protocol(code.co_filename))


def _forget_results(frame: FrameType) -> None:
    """Empty the caches of the user's helpers that a function names, or they would not run a second time."""
    for name in frame.f_code.co_names:
        helper: Any = frame.f_globals.get(name)
        if isinstance(helper, _CACHED) and not helper.__module__.startswith("tidegauge."):
            helper.cache_clear()


def _is_protocol(file: str) -> bool:
    place = SourceLocation(file, 0)
    return is_the_authors(file) and not (place.is_ours and place.portable_file.startswith(_PLUMBING))


def _function_of(code: CodeType) -> Function | None:
    name = "lambda" if code.co_name == "<lambda>" else code.co_name
    lines, definitions = _parsed(code.co_filename, _text(code.co_filename))
    node = definitions.get((name, code.co_firstlineno))
    file = SourceLocation(code.co_filename, 0)
    forwards = re.fullmatch(_FORWARDING.get(file.portable_file, ""), name)
    if node is None or (file.is_ours and (forwards or _does_nothing(node))):
        return None
    start = min([node.lineno, *(each.lineno for each in _wrappers(node))])
    source = textwrap.dedent("\n".join(lines[start - 1 : node.end_lineno]))
    return Function(name, SourceLocation(code.co_filename, start), tuple(source.split("\n")))


def _wrappers(node: _Definition) -> Iterator[ast.expr]:
    """The decorators that may change what a function does: all but the language's marks."""
    for each in node.decorator_list if isinstance(node, ast.FunctionDef) else ():
        if f"@{ast.unparse(each).partition('(')[0]}" not in _MARKS:
            yield each


def _text(file: str) -> str:
    with suppress(UsageError):  # generated code, such as a dataclass's, has no file
        content = read_bytes(Path(file))
        with suppress(SyntaxError, UnicodeDecodeError):
            return decode_source(content)  # honours a coding comment
        return decode_text(content, file, fallback="latin-1")  # UTF-16, or a stray byte in a comment
    return ""


@lru_cache(maxsize=64)
def _parsed(file: str, text: str) -> tuple[list[str], dict[tuple[str, int], _Definition]]:
    """A file's lines, and its functions by name and by the line at which their code begins: that of the first mark."""
    definitions: dict[tuple[str, int], _Definition] = {}
    for node in ast.walk(ast.parse(text, file)):
        if isinstance(node, ast.FunctionDef):
            definitions[node.name, min([node.lineno, *(each.lineno for each in node.decorator_list)])] = node
        elif isinstance(node, ast.Lambda):
            definitions["lambda", node.lineno] = node
    return text.expandtabs(4).split("\n"), definitions


def _does_nothing(node: _Definition) -> bool:
    if isinstance(node, ast.Lambda):
        return isinstance(node.body, ast.Constant) and node.body.value is None
    return all(
        isinstance(each, ast.Pass) or (isinstance(each, ast.Expr) and isinstance(each.value, ast.Constant))
        for each in node.body
    )
