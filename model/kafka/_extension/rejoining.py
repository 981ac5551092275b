"""Any action may bring a broker back into the ISR, and so may a user's. The assumption has to hear of each, since a
missed return would forbid more crashes than it says."""

from __future__ import annotations

import functools
from collections.abc import Callable
from dataclasses import replace
from typing import Any, NamedTuple

from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.context import features
from tidegauge.model.kafka.core.state import State
from tidegauge.model.language import SetValue, copy_of
from tidegauge.model.language._internal.sizeless import is_same, is_symbolic
from tidegauge.model.language.marks import ActionFunction


class Before(NamedTuple):
    isr: SetValue
    recovering: SetValue
    down: SetValue
    removed: SetValue | None


def _before(state: State) -> Before:
    down = state.recovering.filter(lambda each: ~state.replicas[each].up)
    removed = copy_of(state.quorum.removed) if features.has_removals else None
    return Before(copy_of(state.quorum.isr), copy_of(state.recovering), down, removed)


def _is_unchanged(state: State, before: Before) -> bool:
    pairs = [(old, new) for old, new in zip(before, _before(state), strict=True) if old is not None and new is not None]
    return all(is_same(old.has(each), new.has(each)) for old, new in pairs for each in state.replicas)


def end_steps_with(model: Model, note: Callable[[State, Before], None]) -> None:
    """Call `note` at the end of each step that may have changed one of the sets in `Before`."""

    def watched(action: ActionFunction) -> ActionFunction:
        @functools.wraps(action.function)
        def step(state: State, *parameters: Any, **rules: Any) -> Any:
            before = _before(state)
            result = action.function(state, *parameters, **rules)
            if is_symbolic(state.next_epoch) or not _is_unchanged(state, before):
                note(state, before)
            return result

        return replace(action, function=step)

    model.parts[:] = (watched(each) if isinstance(each, ActionFunction) else each for each in model.parts)
