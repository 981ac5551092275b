"""What a broker keeps of an earlier leader epoch. By default the model drops both early, which saves states.

Source: Partition.makeLeader and makeFollower, Replica.resetReplicaState, LogLoader.load (4.3.1, read and run).
"""

from __future__ import annotations

import functools
from dataclasses import replace
from typing import Any, Final

from tidegauge.model.kafka._extension.assembly import Model, name_of
from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka.core.state import Replica, ReplicaState, State
from tidegauge.model.kafka.hooks import run_handler
from tidegauge.model.kafka.mechanisms.failures.crashes import drop_beyond_end
from tidegauge.model.language import Map, Option, copy_of, none, reset, where
from tidegauge.model.language.marks import ActionFunction

# The fetch offsets of followers that have left the ISR


def remember_offset(state: State, follower: Replica, leader: Replica) -> None:
    own = state.replicas[leader]
    own.last_offsets[follower] = own.positions[follower]


def recall_offsets(state: State, leader: Replica) -> None:
    """A follower may have rejoined the ISR under a leader of whom this one has not heard."""
    own = state.replicas[leader]
    own.positions = own.last_offsets.mapped(lambda follower, offset: where(own.isr.has(follower), offset, none))


def forget_offsets(own: ReplicaState) -> None:
    reset(own, "last_offsets")


def step_down(state: State, replica: Replica) -> None:
    forget_offsets(state.replicas[replica])


# The cache entry of an epoch without records


def _keeping_cache(follow: ActionFunction) -> ActionFunction:
    """The follower's first fetch then names that epoch, and it may truncate in two rounds instead of one."""

    @functools.wraps(follow.function)
    def keeps_cache(state: State, follower: Replica, *parameters: Any, **rules: Any) -> None:
        own = state.replicas[follower]
        cache, log_end = copy_of(own.epoch_cache), own.log.length

        def restore() -> None:
            own.epoch_cache = where(own.log.length == log_end, cache, own.epoch_cache)

        follow.function(state, follower, *parameters, **rules)
        run_handler(restore)

    return replace(follow, function=keeps_cache)


FEATURES: Final = (
    Feature(
        "outsider_offsets",
        ("dropped", "kept"),
        "whether a re-elected leader also counts the stale offset of a follower that had left its ISR",
        ("positions=kept with isr_messages=separate",),
    ),
    Feature(
        "empty_epoch",
        ("dropped", "kept"),
        "whether a former leader's first fetch names an epoch in which it wrote nothing",
        ("truncates=on-fetch with epoch_cache=at-election",),
    ),
)


def install(model: Model) -> None:
    features = model.features
    if features.outsider_offsets == "kept":
        offsets = Map(model.replica, Option(model.offset))
        model.replica_variables(last_offsets=(offsets, "Each follower's last fetch offset, in the ISR or not."))
        model.on("fetch", remember_offset)
        for name in list(map(name_of, model.parts)):
            if name in ("late_fetch_arrives", "further_fetch_arrives", "record_stalled_fetch"):
                model.after(name, remember_offset)
        model.on("become_leader", recall_offsets)
        model.on("become_follower", step_down)
        model.on("forget", forget_offsets)
    if features.empty_epoch == "kept":
        model.replace("follow", _keeping_cache(model.get("follow")))
        if features.shutdown == "controlled":
            model.on("stop", drop_beyond_end)
