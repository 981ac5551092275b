"""Where brokers would truncate their logs if one of them led: the model's truncation policies, applied to real logs.

The new leader first records its own epoch at its log's end (KAFKA-7415); then each follower truncates until the leader
serves it. Ranks are so far apart that a policy that computes an offset, instead of choosing one, is detected.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from types import SimpleNamespace
from typing import Any, Final, cast

from tidegauge.checker._operations.disk.partitions import Partition, Side
from tidegauge.checker._operations.disk.replicas import Epochs, loaded_epochs
from tidegauge.model.errors import ModelError, UsageError, nearest
from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka._extension.loader import DEFAULT
from tidegauge.model.kafka._extension.loader import load_policy as load
from tidegauge.model.kafka.core.state import ReplicaState
from tidegauge.model.kafka.truncation import ON_EPOCH_CACHES, is_user_policy
from tidegauge.model.kafka.truncation.policy import Cut, Policy
from tidegauge.model.language import Map, MapValue, Option, Range
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.sources import Computed
from tidegauge.model.language.scalars import member
from tidegauge.model.user_code import definition

__all__ = ["DEFAULT", "Policy", "cut", "kept", "kept_by_leader", "policy_named"]

_APART: Final = 16
_NONE: Final = -1


def policy_named(name: str) -> Policy:
    """A shipped policy, or the user's own if the name is that of a file. Raises `UsageError`, `ModelError`."""
    if not is_user_policy(name) and name not in ON_EPOCH_CACHES:
        raise UsageError(
            f"there is no truncation policy {name!r}", instead=f"{nearest(name, ON_EPOCH_CACHES)} Or name a file"
        )
    return load(name)


def kept(partition: Partition, leader: int, policy: Policy) -> dict[int, int]:
    """Up to which offset each other broker keeps its log if `leader` leads, as it is on disk. Raises `ModelError` for a
    bug in a custom policy."""
    ranks = partition.ranks
    leading = partition.side(leader, ranks)
    return {
        broker: ranks.offsets[cut(policy, partition.side(broker, ranks), leading)]
        for broker in partition.replicas
        if broker != leader
    }


def kept_by_leader(partition: Partition, policy: Policy) -> dict[int, dict[int, int]]:
    """`kept` for every leader. Kafka's own policy never truncates a log with the leader's end and epochs, which is the
    case in nearly all partitions."""
    brokers = partition.replicas
    (end, epochs), *others = {(replica.log.end, loaded_epochs(replica)) for replica in brokers.values()}
    if policy.name == DEFAULT and epochs and not others:
        return {leader: {broker: end for broker in brokers if broker != leader} for leader in brokers}
    return {leader: kept(partition, leader, policy) for leader in brokers}


@cache
def cut(policy: Policy, follower: Side, leader: Side) -> int:
    """The rank of the follower's log end once it has finished truncating. Most partitions look the same in ranks, so
    what was asked once is kept."""
    size = 1 + max(epoch for epoch, _ in ((0, 0), *follower.epochs, *leader.epochs))
    epochs = Range(0, size)
    offsets = Range(0, _APART * max(follower.log_end, leader.log_end))
    assigned = epoch_cache.assigned(_cache(leader.epochs, epochs, offsets), size, leader.log_end * _APART)
    source = _state(assigned, offsets, leader.log_end, 0)
    known = _cache(follower.epochs, epochs, offsets)
    log_end = follower.log_end
    for _ in range(size + follower.log_end + 2):
        replica = _state(known, offsets, log_end, min(follower.high_watermark, log_end))
        if _value(policy.is_silent(replica)):
            return _rank(policy, policy.without_answer(replica), log_end)
        if _fetches(policy) and not _diverges(policy, replica, source):
            return log_end
        answer = policy.round(replica, source)
        log_end = _rank(policy, answer, log_end)
        known = epoch_cache.truncated(known, log_end * _APART)
        if not _fetches(policy) and _value(answer.finished):
            return log_end
    raise ModelError(
        "the truncation policy never comes to an end that the leader serves",
        where=definition(policy.cut),
        instead="Truncate to an offset from the leader's response or from the follower's own log",
    )


def _fetches(policy: Policy) -> bool:
    """Today's rule, and the user's own in its place, truncate whenever a fetch says that the logs diverge (Kafka 2.7);
    older ones asked when they got a leader, until they were finished."""
    return policy.name == DEFAULT or is_user_policy(policy.name)


def _diverges(policy: Policy, follower: ReplicaState, leader: ReplicaState) -> bool:
    """Whether the leader refuses to serve the follower's next fetch."""
    asked = policy.epoch_asked_by(follower)
    check = policy.fetch_check(leader.epoch_cache, leader.log.length, asked, follower.log.length)
    return not _value(check.served)


@dataclass(frozen=True, slots=True)
class _Log:
    """All that policies see of a log."""

    length: Any


def _state(cache_: MapValue, offsets: Range, log_end: int, high_watermark: int) -> ReplicaState:
    """As much of a replica's state as a policy is given."""
    length = member(offsets, log_end * _APART)
    watermark = member(offsets, high_watermark * _APART)
    return cast(ReplicaState, SimpleNamespace(epoch_cache=cache_, log=_Log(length), high_watermark=watermark))


def _cache(entries: Epochs, epochs: Range, offsets: Range) -> MapValue:
    starts = dict(entries)
    values = (ex.constant(starts[epoch] * _APART if epoch in starts else _NONE) for epoch in epochs.codes())
    return MapValue(Map(epochs, Option(offsets)), Computed(tuple(values)), 0)


def _value(symbolic: Any) -> int:
    """What a value folds to: everything is constant here."""
    return int(symbolic.expr.value if hasattr(symbolic, "expr") else symbolic)


def _rank(policy: Policy, found: Cut, log_end: int) -> int:
    """The truncation offset, as a rank."""
    rank, rest = divmod(_value(found.offset), _APART)
    if rest or not 0 <= rank <= log_end:
        raise ModelError(
            "the policy truncates to an offset that comes from neither the leader's response nor the follower",
            where=definition(policy.cut),
            instead="Choose among the offsets that it is given, up to log_end; real logs are compared by their order",
        )
    return rank
