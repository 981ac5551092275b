"""Finds the line at which a user's code takes part in an action.

A message about a failed proof points there, since the user cannot change a line of the shipped model.
"""

from __future__ import annotations

from collections.abc import Iterator

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.protocol import Protocol


def is_ours(place: SourceLocation | None) -> bool:
    """Whether the place is known, and is in tidegauge's own code."""
    return place is not None and place.is_ours


def custom_place(protocol: Protocol, action: str) -> str:
    """Return where the user defines an action, or else the first line of theirs that it is known to run.

    The result is empty if there is no such line.
    """
    places = dict.fromkeys(_places(protocol, action))
    return next((each.portable for each in places if each is not None and not each.is_ours), "")


def _places(protocol: Protocol, action: str) -> Iterator[SourceLocation | None]:
    """Yield the source locations of an action: its definition first, then the parts of each of its steps."""
    if action not in protocol.action_named:
        return
    yield protocol.action_named[action].place
    seen: set[int] = set()
    for step in (each for each in protocol.steps if each.action == action):
        yield from (each.place for each in step.guard)
        yield from (each.place for each in step.updates)
        yield from (each.place for each in step.choices)
        # A guard's formula keeps the place of each of its parts, such as a call of the user's function.
        formulas = [each.formula for each in step.guard if each.formula]
        while formulas:
            formula = formulas.pop()
            if id(formula) not in seen:
                seen.add(id(formula))
                yield formula.place
                formulas += formula.parts
