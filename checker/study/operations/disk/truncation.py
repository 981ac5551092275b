"""Predicts for `examine.py` where each follower would truncate its real log if a given broker were elected.

It runs a truncation policy of the Kafka model, which is the rule by which a follower chooses that offset. The new
leader first records its own epoch at its log's end (KAFKA-7415). Then each follower truncates until it is served.

The model needs small numbers, so offsets are replaced by their ranks: 0, 500 and 730 become 0, 1 and 2. A `Side` is a
leader or follower in ranks. This is right only if the policy chooses among the offsets that it is given. So the ranks
are passed as multiples of 16, which exposes a policy that computes something like `offset - 1`.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from types import SimpleNamespace
from typing import Any, Final, cast

from tidegauge.checker.study.operations.disk.partitions import Partition, Side
from tidegauge.checker.study.operations.disk.replicas import Epochs, loaded_epochs
from tidegauge.model.errors import ModelError, UsageError, nearest
from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.state import ReplicaState
from tidegauge.model.kafka.truncation import ON_EPOCH_CACHES, is_user_policy
from tidegauge.model.kafka.truncation.loading import DEFAULT
from tidegauge.model.kafka.truncation.loading import load_policy as load
from tidegauge.model.kafka.truncation.policy import Cut, Policy
from tidegauge.model.language import Map, MapValue, Option, Range
from tidegauge.model.language import expr as ex
from tidegauge.model.language.scalars import member
from tidegauge.model.language.values.sources import Computed
from tidegauge.model.user_code import definition

_RANK_SPACING: Final = 16
_NO_OFFSET: Final = -1


def policy_named(name: str) -> Policy:
    """Load a shipped policy, or the user's own if the name is that of a file. Raises `UsageError`, `ModelError`."""
    if not is_user_policy(name) and name not in ON_EPOCH_CACHES:
        raise UsageError(
            f"there is no truncation policy {name!r}", instead=f"{nearest(name, ON_EPOCH_CACHES)} Or name a file"
        )
    return load(name)


def kept(partition: Partition, leader: int, policy: Policy) -> dict[int, int]:
    """Return the offset up to which each follower of `leader` keeps its log. Raises `ModelError` for a faulty
    policy.
    """
    ranks = partition.ranks
    leader_side = partition.side(leader, ranks)
    return {
        broker: ranks.offsets[cut(policy, partition.side(broker, ranks), leader_side)]
        for broker in partition.replicas
        if broker != leader
    }


def kept_by_leader(partition: Partition, policy: Policy) -> dict[int, dict[int, int]]:
    """Return `kept` for every leader. Nearly all partitions take a shortcut: Kafka's own policy never truncates a
    log that has the leader's end and epochs.
    """
    brokers = partition.replicas
    (end, epochs), *differing_logs = {(replica.log.end, loaded_epochs(replica)) for replica in brokers.values()}
    if policy.name == DEFAULT and epochs and not differing_logs:
        return {leader: {broker: end for broker in brokers if broker != leader} for leader in brokers}
    return {leader: kept(partition, leader, policy) for leader in brokers}


@cache
def cut(policy: Policy, follower: Side, leader: Side) -> int:
    """Return the rank of the follower's log end after truncating. It is cached, since most partitions rank alike."""
    new_epoch = 1 + max(epoch for epoch, _ in ((0, 0), *follower.epochs, *leader.epochs))
    epochs = Range(0, new_epoch)
    offsets = Range(0, _RANK_SPACING * max(follower.log_end, leader.log_end))
    leader_cache = epoch_cache.assigned(
        _build_epoch_cache(leader.epochs, epochs, offsets), new_epoch, leader.log_end * _RANK_SPACING
    )
    leader_state = _build_replica_state(leader_cache, offsets, leader.log_end, 0)
    follower_cache = _build_epoch_cache(follower.epochs, epochs, offsets)
    log_end = follower.log_end
    # enough rounds to drop every epoch and offset
    for _ in range(new_epoch + follower.log_end + 2):
        follower_state = _build_replica_state(follower_cache, offsets, log_end, min(follower.high_watermark, log_end))
        # the follower does not ask the leader
        if _constant_value(policy.is_silent(follower_state)):
            return _to_rank(policy, policy.without_answer(follower_state), log_end)
        if _truncates_on_fetch(policy) and not _diverges(policy, follower_state, leader_state):
            return log_end
        answer = policy.round(follower_state, leader_state)
        log_end = _to_rank(policy, answer, log_end)
        follower_cache = epoch_cache.truncated(follower_cache, log_end * _RANK_SPACING)
        if not _truncates_on_fetch(policy) and _constant_value(answer.finished):
            return log_end
    raise ModelError(
        "the truncation policy never comes to an end that the leader serves",
        where=definition(policy.cut),
        instead="Truncate to an offset from the leader's response or from the follower's own log",
    )


def _truncates_on_fetch(policy: Policy) -> bool:
    """Whether the follower truncates whenever a fetch says that the logs diverge, as since Kafka 2.7 and in users'
    policies. Older policies ask when they get a new leader, until they are finished.
    """
    return policy.name == DEFAULT or is_user_policy(policy.name)


def _diverges(policy: Policy, follower: ReplicaState, leader: ReplicaState) -> bool:
    """Whether the leader refuses to serve the follower's next fetch."""
    asked_epoch = policy.epoch_asked_by(follower)
    check = policy.fetch_check(leader.epoch_cache, leader.log.length, asked_epoch, follower.log.length)
    return not _constant_value(check.served)


@dataclass(frozen=True, slots=True)
class _Log:
    """All that policies see of a log."""

    length: Any


def _build_replica_state(epoch_starts: MapValue, offsets: Range, log_end: int, high_watermark: int) -> ReplicaState:
    """Build as much of the model's replica state as a policy reads."""
    length = member(offsets, log_end * _RANK_SPACING)
    watermark = member(offsets, high_watermark * _RANK_SPACING)
    return cast(ReplicaState, SimpleNamespace(epoch_cache=epoch_starts, log=_Log(length), high_watermark=watermark))


def _build_epoch_cache(entries: Epochs, epochs: Range, offsets: Range) -> MapValue:
    """Return the entries as the model's map from epoch to start offset, made of constants instead of variables."""
    starts = dict(entries)
    values = (ex.constant(starts[epoch] * _RANK_SPACING if epoch in starts else _NO_OFFSET) for epoch in epochs.codes())
    return MapValue(Map(epochs, Option(offsets)), Computed(tuple(values)), 0)


def _constant_value(symbolic: Any) -> int:
    """Return the number in an expression of the model. All inputs are constants, so every expression folds."""
    return int(symbolic.expr.value if hasattr(symbolic, "expr") else symbolic)


def _to_rank(policy: Policy, answer: Cut, log_end: int) -> int:
    rank, remainder = divmod(_constant_value(answer.offset), _RANK_SPACING)
    if remainder or not 0 <= rank <= log_end:
        raise ModelError(
            "the policy truncates to an offset that comes from neither the leader's response nor the follower",
            where=definition(policy.cut),
            instead="Choose among the offsets that it is given, up to log_end; real logs are compared by their order",
        )
    return rank
