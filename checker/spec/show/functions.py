"""Collects the source code that `tidegauge show` prints for each action and property of a protocol.

Which helpers such a part of the protocol uses depends on the spec. So `Listing` runs each part again on symbolic values
(it stages the part), traces the calls, and has a `Printer` turn each function into text. If `write` calls `append`,
then `Listing.functions["write"]` has the texts of both, in that order. A function's key is its file, line and name.

The `Printer` here copies the source as it is. Kafka's subclass, in `study/printer.py`, also removes dead branches and
inlines helpers. If it inlined `append` into `write`, it would mark `append` as needless, and `Listing` would omit it.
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

from tidegauge.checker.spec.show.calls import CalledFunction, FunctionKey, function_key, trace_calls
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.marks import Role
from tidegauge.model.sources import source_text

#: These modules of tidegauge only pass calls on, and are no part of any protocol.
_PLUMBING: Final = (
    "checker/",
    "model/internal/",
    "model/sources.py",
    "model/kafka/truncation/plain_policy.py",
    "model/user_code.py",
    "model/errors.py",
)

# A role's value is the decorator of a kind of property, such as `@invariant`.
_LANGUAGE_DECORATORS: Final = ("@action", *(role.value for role in Role))

Definition: TypeAlias = ast.FunctionDef | ast.Lambda
#: The functions to which one call expands, in order. Each has the number of arguments that it gets, or None for all.
CallSequence: TypeAlias = list[tuple[Any, int | None]]


@dataclass(frozen=True, slots=True)
class PrintedFunction:
    """A function's source, dedented and without decorators such as `@action`."""

    name: str
    place: SourceLocation
    lines: tuple[str, ...]
    # Only Kafka's printer fills in the remaining fields.
    # The functions that the text calls. The printer must add to `Listing.called` any that tracing never saw.
    callees: tuple[FunctionKey, ...] = ()
    # The definitions of the types that the function creates.
    types: tuple[PrintedFunction, ...] = ()
    is_needless: bool = False  # The function does nothing, or is inlined in its callers.


class Printer:
    """Prints one function as it is written. A subclass may rewrite the files that it knows."""

    #: The bookkeeping functions that the model may call at the end of a step, each with the text of its arguments.
    final_calls: ClassVar[Sequence[tuple[Any, str]]] = ()

    def __init__(self, listing: Listing, called: CalledFunction, node: Definition) -> None:
        self.listing = listing
        self.called = called
        self.definition = node

    @staticmethod
    def rewrites(_file: str) -> bool:
        """Return whether this printer rewrites the file's functions.

        Only then does tracing record their local values.
        """
        return False

    @staticmethod
    def is_plumbing(key: FunctionKey) -> bool:
        """Return whether the function is in one of tidegauge's own files that are never printed."""
        place = SourceLocation(key[0], 0)
        return place.is_ours and place.portable_file.startswith(_PLUMBING)

    @classmethod
    def expand_call(cls, function: Any) -> CallSequence:
        """Return the functions that a call runs. Kafka's printer includes the handlers before and after an action."""
        return [(function, None)]

    def print_function(self) -> PrintedFunction:
        node = self.definition
        file = self.called.code.co_filename
        start = min([node.lineno, *(decorator.lineno for decorator in _wrapping_decorators(node))])
        file_lines = index_source(file, source_text(file))[0]
        source = textwrap.dedent("\n".join(file_lines[start - 1 : node.end_lineno]))
        return PrintedFunction(getattr(node, "name", "lambda"), SourceLocation(file, start), tuple(source.split("\n")))


class Listing:
    """The `functions` of each action and property in the order of their first calls, and the `types` that they create.

    `stagers` has, by name, a callable that stages each action or property. A function gets one text, which is valid for
    all its callers.
    """

    def __init__(self, stagers: Mapping[str, Callable[[], object]], printer: type[Printer]) -> None:
        self._stagers = stagers
        self._printer = printer
        self.called: dict[FunctionKey, CalledFunction] = {}
        self._keys_by_part = {name: self._trace_part(stage) for name, stage in stagers.items()}
        traced_keys = set(self.called)
        self.has_custom_code = not all(SourceLocation(file, 0).is_ours for file, _, _ in traced_keys)
        self.name_counts: Counter[str] = Counter()
        self._printed: dict[FunctionKey, PrintedFunction | None] = {}
        # If two printed functions are both named `append`, Kafka's printer writes a call as `module.append(…)`. Such
        # pairs are known only after printing, so the first round just fills `name_counts`.
        self._print_all(traced_keys)
        functions_by_part = self._print_all(traced_keys)
        all_functions = _list_distinct(functions_by_part)
        shown_functions = _select_shown(all_functions)
        # An action's own function is shown even if it does nothing.
        self.functions = {
            name: [function for function in functions if function in shown_functions or function.name == name]
            for name, functions in functions_by_part.items()
        }
        self.types = list(
            dict.fromkeys(type_definition for function in all_functions for type_definition in function.types)
        )

    def _print_all(self, traced_keys: set[FunctionKey]) -> dict[str, list[PrintedFunction]]:
        """Print the functions of each action and property afresh, and count their names."""
        self._printed = {}
        printed = {name: list(self._with_callees(keys, set(traced_keys))) for name, keys in self._keys_by_part.items()}
        self.name_counts = Counter(function.name for function in _list_distinct(printed) if not function.is_needless)
        return printed

    def calls_of(self, action: str, arguments: Sequence[str]) -> list[str]:
        """Return the lines under the heading "Each step runs:", or none if a step only calls the action's function.

        If an extension has attached the handler `count(state)` after `write`, they are `write(state, leader)` and
        `count(state)`, followed by any `final_calls` that ran. A handler gets only as many arguments as it accepts.
        """
        # This is a `partial`, whose last argument is the action.
        stager: Any = self._stagers[action]
        call_sequence = self._printer.expand_call(stager.args[-1].function)
        final_lines = [
            f"{function.__name__}({argument_text})"
            for function, argument_text in self._printer.final_calls
            if function_key(function.__code__) in self._keys_by_part[action]
        ]
        if len(call_sequence) <= 1 and not final_lines:
            return []
        lines = []
        for function, argument_count in call_sequence:
            code = function.__code__
            is_ambiguous = self.name_counts[code.co_name] > 1
            file_comment = f"  # in {SourceLocation(code.co_filename, 0).portable_file}" if is_ambiguous else ""
            lines.append(f"{code.co_name}({', '.join(arguments[:argument_count])}){file_comment}")
        return lines + final_lines

    def function(self, key: FunctionKey) -> PrintedFunction | None:
        """Return a function's text, printing it on first use. None means that it has no source, or is being printed."""
        if key not in self._printed:
            self._printed[key] = None  # The placeholder ends the recursion if the function calls itself.
            if node := find_definition(key):
                self._printed[key] = self._printer(self, self.called[key], node).print_function()
        return self._printed[key]

    def _trace_part(self, stage: Callable[[], object]) -> list[FunctionKey]:
        """Stage one action or property, and return its functions, except those that are defined inside another."""
        traced = trace_calls(stage, self._printer.rewrites)
        definitions = {key: find_definition(key) for key in traced if not self._printer.is_plumbing(key)}
        nodes = {key: node for key, node in definitions.items() if node}
        nested_nodes = {child for node in nodes.values() for child in ast.walk(node) if child is not node}
        keys = [key for key, node in nodes.items() if node not in nested_nodes]
        for key in keys:
            called = self.called.setdefault(key, CalledFunction(traced[key].code, traced[key].module))
            # A context has the values that one call saw. A printer needs them all to tell that a branch is dead.
            called.contexts.extend(traced[key].contexts)
        return keys

    def _with_callees(self, keys: Iterable[FunctionKey], listed_keys: set[FunctionKey]) -> Iterator[PrintedFunction]:
        """Yield the functions, each followed by its callees that are not listed yet.

        The text may call a function in a branch that staging never took, and the reader needs that function too.
        """
        for function in filter(None, map(self.function, keys)):
            yield function
            missing = [key for key in dict.fromkeys(function.callees) if key not in listed_keys]
            listed_keys.update(missing)
            yield from self._with_callees(missing, listed_keys)


def _list_distinct(functions_by_part: Mapping[str, Sequence[PrintedFunction]]) -> list[PrintedFunction]:
    return list(dict.fromkeys(function for functions in functions_by_part.values() for function in functions))


def _select_shown(functions: Sequence[PrintedFunction]) -> set[PrintedFunction]:
    """Leave out the needless functions, unless the text of a needed function still calls them."""
    bodies = "\n".join(line for function in functions if not function.is_needless for line in function.lines[1:])
    return {
        function for function in functions if not function.is_needless or re.search(rf"\b{function.name}\(", bodies)
    }


def find_definition(key: FunctionKey) -> Definition | None:
    """Return a function's syntax tree, if it has one. Python's name `<lambda>` is indexed as `lambda`."""
    file, line, name = key
    return index_source(file, source_text(file))[1].get((name.strip("<>"), line))


def _wrapping_decorators(node: Definition) -> Iterator[ast.expr]:
    """Yield the decorators that may change what a function does, which are all but those of the modelling language."""
    if not isinstance(node, ast.FunctionDef):
        return
    for decorator in node.decorator_list:
        if f"@{ast.unparse(decorator).partition('(')[0]}" not in _LANGUAGE_DECORATORS:
            yield decorator


@lru_cache(maxsize=64)
def index_source(file: str, text: str) -> tuple[list[str], dict[tuple[str, int], Definition]]:
    """Return a file's lines, and its functions by name and first line. Decorators count, as in a code object."""
    definitions: dict[tuple[str, int], Definition] = {}
    for node in ast.walk(ast.parse(text, file)):
        if isinstance(node, ast.FunctionDef):
            definitions[node.name, min([node.lineno, *(decorator.lineno for decorator in node.decorator_list)])] = node
        elif isinstance(node, ast.Lambda):
            definitions["lambda", node.lineno] = node
    return text.expandtabs(4).split("\n"), definitions
