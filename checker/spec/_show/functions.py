"""The source of the functions that actions and properties run."""

from __future__ import annotations

import ast
import re
import textwrap
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, ClassVar, Final, TypeAlias

from tidegauge.checker.spec._show.calls import Called, Key, calls, key_of
from tidegauge.model._sources import source_text
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.marks import Role

#: Our modules that pass calls on, and are no part of any protocol.
_PLUMBING: Final = (
    "checker/",
    "compat",
    "model/_internal/",
    "model/_sources/",
    "model/kafka/_extension/plain_policy.py",
    "model/user_code.py",
    "model/errors.py",
)

_MARKS: Final = ("@action", *(each.value for each in Role))

Definition: TypeAlias = ast.FunctionDef | ast.Lambda
#: The functions that one call comes to, in order, each with the number of arguments that it gets if not all.
Runs: TypeAlias = list[tuple[Any, int | None]]


@dataclass(frozen=True, slots=True)
class Function:
    """A function's source, without its mark, and without the indentation that all its lines share."""

    name: str
    place: SourceLocation
    lines: tuple[str, ...]
    needs: tuple[Key, ...] = ()  # what it calls, even where staging does not get there
    types: tuple[Function, ...] = ()
    is_needless: bool = False  # it does nothing, or its callers have its text


class Printer:
    """Prints one function as it is written. A subclass may rewrite the files that it knows."""

    #: Functions that end every step in which they run, each with its arguments.
    endings: ClassVar[Sequence[tuple[Any, str]]] = ()

    def __init__(self, listing: Listing, called: Called, node: Definition) -> None:
        self.listing = listing
        self.called = called
        self.definition = node

    @staticmethod
    def rewrites(_file: str) -> bool:
        return False

    @staticmethod
    def is_plumbing(key: Key) -> bool:
        place = SourceLocation(key[0], 0)
        return place.is_ours and place.portable_file.startswith(_PLUMBING)

    @classmethod
    def runs(cls, function: Any) -> Runs:
        return [(function, None)]

    def printed(self) -> Function:
        node = self.definition
        file = self.called.code.co_filename
        start = min([node.lineno, *(each.lineno for each in _wrappers(node))])
        file_lines = parsed(file, source_text(file))[0]
        source = textwrap.dedent("\n".join(file_lines[start - 1 : node.end_lineno]))
        return Function(getattr(node, "name", "lambda"), SourceLocation(file, start), tuple(source.split("\n")))


class Listing:
    """The `functions` of each part of a protocol in the order of their first calls, and the `types` that they make.
    A function has one text, which holds for all these parts. One inside another is left out."""

    def __init__(self, stagers: Mapping[str, Callable[[], object]], printer: type[Printer]) -> None:
        self._stagers = stagers
        self._printer = printer
        self.called: dict[Key, Called] = {}
        ran = self._ran = {name: self._watch(stage) for name, stage in stagers.items()}
        observed = set(self.called)
        self.has_custom_code = not all(SourceLocation(file, 0).is_ours for file, _, _ in observed)
        self.names: Counter[str] = Counter()
        for _ in range(2):  # the first round finds the names that are ambiguous
            self._printed: dict[Key, Function | None] = {}
            found = {name: list(self._with_needs(keys, set(observed))) for name, keys in ran.items()}
            every = dict.fromkeys(each for functions in found.values() for each in functions)
            self.names = Counter(each.name for each in every if not each.is_needless)
        code = "\n".join(line for each in every if not each.is_needless for line in each.lines[1:])
        kept = {each for each in every if not each.is_needless or re.search(rf"\b{each.name}\(", code)}
        self.functions = {
            name: [each for each in functions if each in kept or each.name == name] for name, functions in found.items()
        }
        self.types = list(dict.fromkeys(each for function in every for each in function.types))

    def calls_of(self, action: str, arguments: Sequence[str]) -> list[str]:
        """The calls that make up a step: those of the action and of the handlers before and after it, if it has any."""
        stager: Any = self._stagers[action]
        runs = self._printer.runs(stager.args[-1].function)
        final_lines = [
            f"{function.__name__}({argument_text})"
            for function, argument_text in self._printer.endings
            if key_of(function.__code__) in self._ran[action]
        ]
        if len(runs) <= 1 and not final_lines:
            return []
        lines = []
        for function, argument_count in runs:
            code = function.__code__
            is_ambiguous = self.names[code.co_name] > 1
            file_comment = f"  # in {SourceLocation(code.co_filename, 0).portable_file}" if is_ambiguous else ""
            lines.append(f"{code.co_name}({', '.join(arguments[:argument_count])}){file_comment}")
        return lines + final_lines

    def function(self, key: Key) -> Function | None:
        if key not in self._printed:
            self._printed[key] = None  # it may call itself
            if node := definition(key):
                self._printed[key] = self._printer(self, self.called[key], node).printed()
        return self._printed[key]

    def _watch(self, stage: Callable[[], object]) -> list[Key]:
        found = calls(stage, self._printer.rewrites)
        definitions = {key: definition(key) for key in found if not self._printer.is_plumbing(key)}
        nodes = {key: node for key, node in definitions.items() if node}
        inner = {each for node in nodes.values() for each in ast.walk(node) if each is not node}
        keys = [key for key, node in nodes.items() if node not in inner]
        for key in keys:
            self.called.setdefault(key, Called(found[key].code, found[key].module)).contexts.extend(found[key].contexts)
        return keys

    def _with_needs(self, keys: Iterable[Key], seen: set[Key]) -> Iterator[Function]:
        for function in filter(None, map(self.function, keys)):
            yield function
            missing = [key for key in dict.fromkeys(function.needs) if key not in seen]
            seen.update(missing)
            yield from self._with_needs(missing, seen)


def definition(key: Key) -> Definition | None:
    file, line, name = key
    return parsed(file, source_text(file))[1].get((name.strip("<>"), line))


def _wrappers(node: Definition) -> Iterator[ast.expr]:
    """The decorators that may change what a function does: all but the language's marks."""
    if not isinstance(node, ast.FunctionDef):
        return
    for each in node.decorator_list:
        if f"@{ast.unparse(each).partition('(')[0]}" not in _MARKS:
            yield each


@lru_cache(maxsize=64)
def parsed(file: str, text: str) -> tuple[list[str], dict[tuple[str, int], Definition]]:
    """A file's lines, and its functions by name and by the line at which their code begins: that of the first mark."""
    definitions: dict[tuple[str, int], Definition] = {}
    for node in ast.walk(ast.parse(text, file)):
        if isinstance(node, ast.FunctionDef):
            definitions[node.name, min([node.lineno, *(each.lineno for each in node.decorator_list)])] = node
        elif isinstance(node, ast.Lambda):
            definitions["lambda", node.lineno] = node
    return text.expandtabs(4).split("\n"), definitions
