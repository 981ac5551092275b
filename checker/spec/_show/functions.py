"""Collects the source code that `tidegauge show` prints for each action and property of a protocol.

Which helpers an action uses depends on the spec. So `Listing` runs each action again on symbolic values (it stages the
action), traces the calls, and has a `Printer` turn each function into text. Kafka's printer also removes dead branches
and inlines some helpers. A function is identified by a key of its file, line and name.
"""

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

#: These modules of tidegauge only pass calls on, and are no part of any protocol.
_PLUMBING: Final = (
    "checker/",
    "compat",
    "model/_internal/",
    "model/_sources/",
    "model/kafka/_extension/plain_policy.py",
    "model/user_code.py",
    "model/errors.py",
)

_MARKS: Final = ("@action", *(role.value for role in Role))

Definition: TypeAlias = ast.FunctionDef | ast.Lambda
#: The functions to which one call expands, in order. Each has the number of arguments that it gets, or None for all.
Runs: TypeAlias = list[tuple[Any, int | None]]


@dataclass(frozen=True, slots=True)
class Function:
    """A function's source, dedented and without decorators such as `@action`."""

    name: str
    place: SourceLocation
    lines: tuple[str, ...]
    needs: tuple[Key, ...] = ()  # This includes calls in branches that staging did not reach.
    # The definitions of the types that the function creates.
    types: tuple[Function, ...] = ()
    is_needless: bool = False  # The function does nothing, or is inlined in its callers.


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
        """Return the functions that a call runs. A subclass may unwrap an action that has handlers before or after
        it.
        """
        return [(function, None)]

    def printed(self) -> Function:
        node = self.definition
        file = self.called.code.co_filename
        start = min([node.lineno, *(decorator.lineno for decorator in _wrappers(node))])
        file_lines = parsed(file, source_text(file))[0]
        source = textwrap.dedent("\n".join(file_lines[start - 1 : node.end_lineno]))
        return Function(getattr(node, "name", "lambda"), SourceLocation(file, start), tuple(source.split("\n")))


class Listing:
    """The `functions` of each action and property in the order of their first calls, and the `types` that they create.

    `stagers` has, by name, a callable that stages each action or property. A function gets one text, which is valid for
    all its callers.
    """

    def __init__(self, stagers: Mapping[str, Callable[[], object]], printer: type[Printer]) -> None:
        self._stagers = stagers
        self._printer = printer
        self.called: dict[Key, Called] = {}
        keys_by_part = self._ran = {name: self._watch(stage) for name, stage in stagers.items()}
        observed = set(self.called)
        self.has_custom_code = not all(SourceLocation(file, 0).is_ours for file, _, _ in observed)
        self.names: Counter[str] = Counter()
        # Print everything twice, because a printer must know which names are ambiguous, and the first round counts
        # them.
        for _ in range(2):
            self._printed: dict[Key, Function | None] = {}
            functions_by_part = {
                name: list(self._with_needs(keys, set(observed))) for name, keys in keys_by_part.items()
            }
            all_functions = dict.fromkeys(
                function for functions in functions_by_part.values() for function in functions
            )
            self.names = Counter(function.name for function in all_functions if not function.is_needless)
        bodies = "\n".join(
            line for function in all_functions if not function.is_needless for line in function.lines[1:]
        )
        # A needless function is still shown if the printed code calls it.
        shown_functions = {
            function
            for function in all_functions
            if not function.is_needless or re.search(rf"\b{function.name}\(", bodies)
        }
        self.functions = {
            name: [function for function in functions if function in shown_functions or function.name == name]
            for name, functions in functions_by_part.items()
        }
        self.types = list(
            dict.fromkeys(type_definition for function in all_functions for type_definition in function.types)
        )

    def calls_of(self, action: str, arguments: Sequence[str]) -> list[str]:
        """Return the calls that make up a step, as source lines, or no lines if the step is only the action's
        function.
        """
        # This is a `partial`, whose last argument is the action.
        stager: Any = self._stagers[action]
        call_sequence = self._printer.runs(stager.args[-1].function)
        final_lines = [
            f"{function.__name__}({argument_text})"
            for function, argument_text in self._printer.endings
            if key_of(function.__code__) in self._ran[action]
        ]
        if len(call_sequence) <= 1 and not final_lines:
            return []
        lines = []
        for function, argument_count in call_sequence:
            code = function.__code__
            is_ambiguous = self.names[code.co_name] > 1
            file_comment = f"  # in {SourceLocation(code.co_filename, 0).portable_file}" if is_ambiguous else ""
            lines.append(f"{code.co_name}({', '.join(arguments[:argument_count])}){file_comment}")
        return lines + final_lines

    def function(self, key: Key) -> Function | None:
        if key not in self._printed:
            self._printed[key] = None  # The placeholder ends the recursion if the function calls itself.
            if node := definition(key):
                self._printed[key] = self._printer(self, self.called[key], node).printed()
        return self._printed[key]

    def _watch(self, stage: Callable[[], object]) -> list[Key]:
        """Stage one action or property, and return its functions, except those that are printed inside another
        function.
        """
        traced = calls(stage, self._printer.rewrites)
        definitions = {key: definition(key) for key in traced if not self._printer.is_plumbing(key)}
        nodes = {key: node for key, node in definitions.items() if node}
        nested_nodes = {child for node in nodes.values() for child in ast.walk(node) if child is not node}
        keys = [key for key, node in nodes.items() if node not in nested_nodes]
        for key in keys:
            self.called.setdefault(key, Called(traced[key].code, traced[key].module)).contexts.extend(
                traced[key].contexts
            )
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
    """Yield the decorators that may change what a function does, which are all but those of the modelling language."""
    if not isinstance(node, ast.FunctionDef):
        return
    for decorator in node.decorator_list:
        if f"@{ast.unparse(decorator).partition('(')[0]}" not in _MARKS:
            yield decorator


@lru_cache(maxsize=64)
def parsed(file: str, text: str) -> tuple[list[str], dict[tuple[str, int], Definition]]:
    """Return a file's lines, and its functions by name and first line. As in a code object, decorators count as the
    start.
    """
    definitions: dict[tuple[str, int], Definition] = {}
    for node in ast.walk(ast.parse(text, file)):
        if isinstance(node, ast.FunctionDef):
            definitions[node.name, min([node.lineno, *(decorator.lineno for decorator in node.decorator_list)])] = node
        elif isinstance(node, ast.Lambda):
            definitions["lambda", node.lineno] = node
    return text.expandtabs(4).split("\n"), definitions
