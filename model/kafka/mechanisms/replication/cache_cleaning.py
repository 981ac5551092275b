"""KAFKA-10706: a truncation that removes no record leaves the epoch cache alone. Fixed in 2.8, 2.7.0 and 2.6.1.

An epoch without records leaves an entry at the log end. If that conflicts with the leader's, the follower truncates to
its own log end, keeps the entry, and repeats the same request forever.
"""

from __future__ import annotations

import functools
from dataclasses import replace
from typing import Any, Final

from tidegauge.model.kafka._extension.assembly import Model, name_of
from tidegauge.model.kafka._extension.features import CACHES, Feature
from tidegauge.model.kafka._extension.handlers import Unfinished
from tidegauge.model.kafka.core.fetch import fetch_diverging
from tidegauge.model.kafka.core.follower import ask_and_truncate, follow
from tidegauge.model.kafka.core.state import Replica, State
from tidegauge.model.kafka.mechanisms.replication.late_answers import receive_divergence
from tidegauge.model.language import copy_of, where
from tidegauge.model.language._internal.sizeless import in_turn
from tidegauge.model.language.marks import ActionFunction

TRUNCATING: Final = (follow, ask_and_truncate, fetch_diverging, receive_divergence)


def leaving_entries(action: ActionFunction) -> ActionFunction:
    """The action of a follower, which keeps its epoch cache unless its log gets shorter."""

    @functools.wraps(action.function)
    def act(state: State, follower: Replica, *others: Any, **mechanisms: Any) -> None:
        own = state.replicas[follower]
        length, entries = own.log.length, copy_of(own.epoch_cache)
        with Unfinished() as truncation:
            action.function(state, follower, *others, **mechanisms)
        for epoch in in_turn(entries):
            own.epoch_cache[epoch] = where(own.log.length == length, entries[epoch], own.epoch_cache[epoch])
        truncation.finish()

    return replace(action, function=act)


FEATURES: Final = (
    Feature(
        "cache_cleaning",
        ("always", "with-records"),
        "whether a truncation that removes no record still truncates the epoch cache",
        CACHES,
    ),
)


def install(model: Model) -> None:
    if model.features.cache_cleaning == "with-records":
        for each in TRUNCATING:
            if name_of(each) in map(name_of, model.parts):
                model.replace(each, leaving_entries(model.get(each)))
