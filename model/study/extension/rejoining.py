"""Wraps every action so that the model notices when a crashed broker returns to the ISR.

A spec can assume that only a few brokers are `recovering` from an unclean stop at once. Any action, including a user's,
may end a recovery. If that were missed, the assumption would forbid more crashes than it says.
"""

from __future__ import annotations

import functools
from collections.abc import Callable
from dataclasses import replace
from typing import Any, NamedTuple

from tidegauge.model.kafka.state import State
from tidegauge.model.language import SetValue, copy_of
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.values.sizeless import is_same, is_symbolic
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.extension.context import features


class Before(NamedTuple):
    """The sets of replicas as they were at the start of a step."""

    isr: SetValue
    recovering: SetValue
    down: SetValue
    removed: SetValue | None


def _before(state: State) -> Before:
    down = state.recovering.filter(lambda replica: ~state.replicas[replica].up)
    removed = copy_of(state.quorum.removed) if features.has_removals else None
    return Before(copy_of(state.quorum.isr), copy_of(state.recovering), down, removed)


def _is_unchanged(state: State, before: Before) -> bool:
    pairs = [(old, new) for old, new in zip(before, _before(state), strict=True) if old is not None and new is not None]
    return all(is_same(old.has(replica), new.has(replica)) for old, new in pairs for replica in state.replicas)


def end_steps_with(model: Model, note: Callable[[State, Before], None]) -> None:
    """Call `note` at the end of each step that may have changed one of the sets in `Before`."""

    def watched(action: ActionFunction) -> ActionFunction:
        @functools.wraps(action.function)
        def step(state: State, *parameters: Any, **rules: Any) -> Any:
            before = _before(state)
            result = action.function(state, *parameters, **rules)
            # `is_same` compares expressions, so a step that cannot change these sets gets no further update. With
            # symbolic bounds, as in proofs for all sizes, that shortcut is not taken.
            if is_symbolic(state.next_epoch) or not _is_unchanged(state, before):
                note(state, before)
            return result

        return replace(action, function=step)

    model.parts[:] = (watched(part) if isinstance(part, ActionFunction) else part for part in model.parts)
