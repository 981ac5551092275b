"""Finds the line at which a user's code takes part in an action.

A message about a failed proof points there, since the user cannot change a line of the shipped model. For example, if a
shipped election calls the user's function in its guard, the message names a line of that function. Actions, conditions,
updates, choices and formulas have their source location, if known, in the attribute `place`.
"""

from __future__ import annotations

from collections.abc import Iterator

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.protocol import Protocol


def is_library_code(location: SourceLocation | None) -> bool:
    """Return whether the location is known, and is in tidegauge's own code."""
    return location is not None and location.is_ours


def custom_place(protocol: Protocol, action: str) -> str:
    """Return, as text for a message, where the user defines an action, or else the first user's line that it is known
    to run.

    The result is empty if there is no such line.
    """
    locations = dict.fromkeys(_action_locations(protocol, action))
    # `portable` is "file:line" without this computer's folders.
    return next((location.portable for location in locations if location is not None and not location.is_ours), "")


def _action_locations(protocol: Protocol, action: str) -> Iterator[SourceLocation | None]:
    """Yield the source locations of an action: its definition first, then the parts of each of its steps."""
    if action not in protocol.action_named:
        return
    yield protocol.action_named[action].place
    seen: set[int] = set()
    for step in (step for step in protocol.steps if step.action == action):
        yield from (condition.place for condition in step.guard)
        yield from (update.place for update in step.updates)
        # A choice is a condition on which the action branches.
        yield from (choice.place for choice in step.choices)
        # A guard's formula keeps the location of each of its parts, such as a call of the user's function.
        formulas = [condition.formula for condition in step.guard if condition.formula]
        while formulas:
            formula = formulas.pop()
            if id(formula) not in seen:
                seen.add(id(formula))
                yield formula.place
                formulas += formula.parts
