"""Runs the Python file that a spec names with `own_invariants`, and collects the properties that it defines.

A property is a function of the state with a decorator such as `@invariant`, `@reachable` or `@lemma`.
`user_invariants.py` and `symbolic.py` add these functions to the spec's protocol.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.user_code import definition, parsed, run, written_in_language

# This tells the loader of users' code how to treat such a file, and what to call it in errors.
KIND: Final = written_in_language("file of invariants", "It may only declare properties")


def properties_in(path: Path, taken: tuple[str, ...]) -> list[PredicateFunction]:
    """Return the properties that the file itself defines, in order, leaving out any that it imports.

    Raise `ModelError` if there are none, or if a property has one of the names that the protocol already uses.
    """
    # `run` returns the file's globals, in which each decorated function has become a `PredicateFunction`.
    namespace = run(path, KIND, parsed(path, KIND))
    decorated = dict.fromkeys(value for value in namespace.values() if isinstance(value, PredicateFunction))
    properties = [predicate for predicate in decorated if _definition_location(predicate).file == str(path)]
    if not properties:
        problem = "the file defines no invariant"
        instead = "Write @invariant or @reachable above a function of the state"
        raise ModelError(problem, where=SourceLocation(str(path), 0), instead=instead)
    for predicate in properties:
        if predicate.name in taken:
            problem = f"the protocol has {predicate.name} already"
            raise ModelError(problem, where=_definition_location(predicate), instead="Give the function another name")
    return properties


def _definition_location(predicate: PredicateFunction) -> SourceLocation:
    return definition(predicate.function) or SourceLocation("", 0)
