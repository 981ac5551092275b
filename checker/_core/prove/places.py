"""Where a user's code takes part in an action."""

from __future__ import annotations

from collections.abc import Iterator

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.protocol import Protocol


def custom_place(protocol: Protocol, action: str) -> str:
    """Where the user defines an action, or else the first line of theirs that it is known to run; otherwise empty."""
    places = dict.fromkeys(_places(protocol, action))
    return next((each.portable for each in places if each is not None and not each.is_ours), "")


def _places(protocol: Protocol, action: str) -> Iterator[SourceLocation | None]:
    if action not in protocol.action_named:
        return
    yield protocol.action_named[action].place
    seen: set[int] = set()
    for step in (each for each in protocol.steps if each.action == action):
        yield from (each.place for each in step.guard)
        yield from (each.place for each in step.updates)
        yield from (each.place for each in step.choices)
        formulas = [each.formula for each in step.guard if each.formula]
        while formulas:
            formula = formulas.pop()
            if id(formula) not in seen:
                seen.add(id(formula))
                yield formula.place
                formulas += formula.parts
