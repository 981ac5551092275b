"""Where the published models cut a follower's log: one small function a policy.

A policy gets the follower's and the leader's replica state and returns the offset to cut at. The published models
abstract from epoch caches: these policies look at whole logs.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, TypeAlias

from tidegauge.model.errors import UsageError
from tidegauge.model.kafka.conditions import holds_the_same
from tidegauge.model.kafka.state import ReplicaState
from tidegauge.model.kafka.truncation import ON_EPOCH_CACHES, is_user_policy
from tidegauge.model.language import Number, Truth, first, maximum, where

Truncation: TypeAlias = Callable[[ReplicaState, ReplicaState], Number]


def to_high_watermark(follower: ReplicaState, leader: ReplicaState) -> Number:
    """Before KIP-101: the follower's own high watermark, which may lag behind what was committed."""
    return follower.high_watermark


def published_kip_101(follower: ReplicaState, leader: ReplicaState) -> Any:
    """KIP-101 as published: the end, in the leader's log, of the epoch of the follower's last record."""
    epoch = follower.log.last.epoch
    newer = first(
        ((leader.log.has(offset) & (leader.log[offset].epoch > epoch), offset) for offset in leader.log.offsets),
        otherwise=follower.high_watermark,
    )
    asked = where(leader.log.last.epoch == epoch, leader.log.length, newer)
    answered = where(leader.log.is_empty, follower.high_watermark, asked)
    return where(follower.log.is_empty, 0, answered)


def matching_prefix(follower: ReplicaState, leader: ReplicaState) -> Number:
    """KIP-279 as published: one past the last offset at which both logs hold the identical record."""
    return maximum(
        0,
        (where(holds_the_same(follower, leader, offset), offset + 1, 0) for offset in follower.log.offsets),
    )


def diverges(follower: ReplicaState, leader: ReplicaState) -> Truth:
    """The follower's last record is not in the leader's log: it ends too late, or in another epoch."""
    last = follower.log.length - 1
    other_epoch = leader.log.has(last) & (leader.log[last].epoch != follower.log.last.epoch)
    return (follower.log.length > leader.log.length) | other_epoch


TRUNCATION: Final[dict[str, Truncation]] = {
    "high-watermark": to_high_watermark,
    "published-kip-101": published_kip_101,
    "matching-prefix": matching_prefix,
}


ON_WHOLE_LOGS: Final = ("matching-prefix", "published-kip-101", "high-watermark")


POLICIES: Final = tuple(dict.fromkeys((*ON_WHOLE_LOGS, *ON_EPOCH_CACHES)))


def want_usable(name: str, truncates: str, sees_epoch_caches: bool) -> None:
    """Raise `UsageError` for a policy that looks at what followers cannot see."""
    if sees_epoch_caches and name not in ON_EPOCH_CACHES and not is_user_policy(name):
        raise UsageError(
            f"the policy {name} looks at whole logs",
            key="truncation",
            instead=f"With truncates = {truncates} use kip-279 or another policy on epoch caches",
        )
    if not sees_epoch_caches and name not in ON_WHOLE_LOGS:
        raise UsageError(
            f"the policy {name} looks at epoch caches",
            key="truncation",
            instead="Set truncates = by-asking or on-fetch, or use matching-prefix",
        )
