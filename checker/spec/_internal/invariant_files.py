"""Runs a user's file of invariants."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.user_code import definition, parsed, run, written_in_language

KIND: Final = written_in_language("file of invariants", "It may only declare properties")


def properties_in(path: Path, taken: tuple[str, ...]) -> list[PredicateFunction]:
    """What the file defines, in its order."""
    namespace = run(path, KIND, parsed(path, KIND))
    marked = dict.fromkeys(value for value in namespace.values() if isinstance(value, PredicateFunction))
    properties = [each for each in marked if _place(each).file == str(path)]
    if not properties:
        what = "the file defines no invariant"
        instead = "Write @invariant or @reachable above a function of the state"
        raise ModelError(what, where=SourceLocation(str(path), 0), instead=instead)
    for each in properties:
        if each.name in taken:
            what = f"the protocol has {each.name} already"
            raise ModelError(what, where=_place(each), instead="Give the function another name")
    return properties


def _place(marked: PredicateFunction) -> SourceLocation:
    return definition(marked.function) or SourceLocation("", 0)
