"""A mutation: a truncation that removes no record leaves the epoch cache alone.

Epochs in which nobody wrote leave an entry at the log end. Where it conflicts with the leader's, the follower is told
to cut where its log ends already, nothing is cleaned up, and it asks the same question for ever.

Source: KAFKA-10706; repaired in 2.8, 2.7.0 and 2.6.1.
"""

from __future__ import annotations

import functools
from dataclasses import replace
from typing import Any, Final

from tidegauge.model.kafka.follower import FOLLOWING, ask_and_truncate, fetch_diverging, follow
from tidegauge.model.kafka.late_answers import receive_divergence
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import where
from tidegauge.model.language.marks import ActionFunction

TRUNCATING: Final = (follow, ask_and_truncate, fetch_diverging, receive_divergence)


def leaving_entries(action: ActionFunction) -> ActionFunction:
    """The action of a follower, which keeps its epoch cache unless its log gets shorter."""

    @functools.wraps(action.function)
    def act(state: State, follower: Replica, *others: Any, **mechanisms: Any) -> None:
        own = state.replicas[follower]
        length, entries = own.log.length, [(epoch, own.epoch_cache[epoch]) for epoch in own.epoch_cache]
        action.function(state, follower, *others, **mechanisms)
        for epoch, start in entries:
            own.epoch_cache[epoch] = where(own.log.length == length, start, own.epoch_cache[epoch])

    return replace(action, function=act)


def following(truncates: str, cleans_up: str) -> tuple[ActionFunction, ...]:
    """What followers do."""
    return cleaning(FOLLOWING[truncates], cleans_up)


def cleaning(actions: tuple[ActionFunction, ...], cleans_up: str) -> tuple[ActionFunction, ...]:
    """The actions, with the given choice of `cache_cleaning`."""
    if cleans_up == "always":
        return actions
    return tuple(leaving_entries(action) if action in TRUNCATING else action for action in actions)
