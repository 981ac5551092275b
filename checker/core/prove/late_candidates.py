"""Guesses `@late` declarations for an action that has none, by giving it the conditions of other actions.

Such a declaration enables partial-order reduction. It is a function that says where a step could as well have come
earlier, so that a search may skip the step. A guess is a copy of that function's source, with its parameters renamed to
those of the new action. For example, a condition on `(s, follower)` becomes `restart_is_late(s, broker)` for an action
`restart(broker)`. `advice.py` tries to prove each guess, and shows the user the source to paste.
"""

from __future__ import annotations

import ast
import inspect
import textwrap
from collections.abc import Iterator, Sequence
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass
from itertools import permutations
from typing import Any

from tidegauge.checker.core.prove.places import is_library_code
from tidegauge.model.language.protocol import Action, Protocol
from tidegauge.model.language.reductions import Late, late
from tidegauge.model.language.staging.source_location import definition


@dataclass(frozen=True, slots=True)
class Candidate:
    """A guess: the `source` to paste for the action, and the `declaration` that running this source defines."""

    action: str
    source: str
    declaration: Late


def is_shipped(declaration: Late) -> bool:
    """Whether the declaration is part of tidegauge, and not of the user's code."""
    return is_library_code(definition(declaration.function))


def guess_declarations(protocol: Protocol, declarations: Sequence[Late], action: Action) -> list[Candidate]:
    """Return the distinct ways to adapt the existing declarations to this action, in the order of the declarations."""
    by_source: dict[str, Candidate] = {}
    for declaration in declarations:
        # The domains of a condition's parameters come from its first action, so it must name an action.
        if not declaration.actions:
            continue
        with suppress(Exception):  # not every function can be copied: a method, or a default from an outer scope
            for function in _adapt_to_action(protocol, declaration, action):
                source = f'@late("{action.name}")\n{ast.unparse(function)}'
                namespace = {**_visible_names(declaration), "late": late}
                # Running the source gives the very declaration that the user would get by pasting it.
                exec(source, namespace)
                by_source.setdefault(source, Candidate(action.name, source, namespace[function.name]))
    return list(by_source.values())


def _visible_names(declaration: Late) -> dict[str, Any]:
    """Return the names that a copy of the condition could use once it is pasted.

    A user's condition is pasted beside the original. A shipped one goes into another file, without its helpers.
    """
    if is_shipped(declaration):
        return {}
    closure = inspect.getclosurevars(declaration.function)
    return {**declaration.function.__globals__, **closure.nonlocals}


def _adapt_to_action(protocol: Protocol, declaration: Late, action: Action) -> Iterator[ast.FunctionDef]:
    """Yield a copy of the function for each way to rename its parameters to the action's, with the same domains."""
    if (original := _parse_declaration(declaration)) is None:
        return
    domains = {
        parameter.name: parameter.domain for parameter in protocol.action_named[declaration.actions[0]].parameters
    }
    old_names = [parameter.arg for parameter in original.args.args[1:]]  # the first is the state
    other_names = {node.id for node in ast.walk(original) if isinstance(node, ast.Name)} - set(old_names)
    for new_parameters in permutations(action.parameters, len(old_names)):
        replacements = dict(zip(old_names, new_parameters, strict=True))
        # A new name must not hide another name that the function uses.
        fits = all(domains[name] == new.domain and new.name not in other_names for name, new in replacements.items())
        if fits:
            function = deepcopy(original)
            function.name = f"{action.name}_is_late"
            for node in ast.walk(function):
                if isinstance(node, ast.Name) and node.id in replacements:
                    node.id = replacements[node.id].name
                elif isinstance(node, ast.arg) and node.arg in replacements:
                    node.arg = replacements[node.arg].name
            yield function


def _parse_declaration(declaration: Late) -> ast.FunctionDef | None:
    """Parse the function, and remove its decorators, annotations and docstring.

    Return None for a lambda, or if the source cannot be read.
    """
    try:
        function = ast.parse(textwrap.dedent(inspect.getsource(declaration.function))).body[0]
    except (OSError, SyntaxError, TypeError):
        return None
    if not isinstance(function, ast.FunctionDef) or function.name != declaration.function.__name__:
        return None
    function.decorator_list = []
    function.returns = None
    for parameter in (*function.args.args, *function.args.kwonlyargs):
        parameter.annotation = None
    if ast.get_docstring(function):
        del function.body[0]
    return function
