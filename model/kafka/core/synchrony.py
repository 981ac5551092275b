"""How a leader may conclude that a follower's log matches its own: the rules that variants choose among.

`caught_up(state, follower, leader, offset)` says that the follower is known to hold the leader's log up to `offset`
(exclusive). Everything the leader does with followers rests on it: serving a fetch, advancing the high watermark,
shrinking and growing the ISR.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import CACHES, Feature
from tidegauge.model.kafka._extension.loader import MEMBERS, RuleKind
from tidegauge.model.kafka.core.fetch import in_epoch_of
from tidegauge.model.kafka.core.rules import CaughtUp, Commitment, FetchFencing, IsrExpansion, TruncationFencing, always
from tidegauge.model.kafka.core.state import Epoch, Replica, State, follows, is_enough_for, presumes_leadership
from tidegauge.model.language import Number, SetValue, Truth, none, where
from tidegauge.model.language._internal.sizeless import by_parameters


def by_leader(state: State, follower: Replica, leader: Replica, offset: Number | int) -> Truth:
    """Before KIP-320: the follower names this leader, in whatever epoch, and both logs are long enough."""
    return follows(state, follower, leader) & _both_reach(state, follower, leader, offset)


def by_leader_epoch(state: State, follower: Replica, leader: Replica, offset: Number | int) -> Truth:
    """KIP-320: fetches carry the current leader epoch, and the leader refuses every other."""
    return in_epoch_of(state, follower, leader) & (state.replicas[follower].log.length >= offset)


def by_record_epoch(state: State, follower: Replica, leader: Replica, offset: Number | int) -> Truth:
    """KIP-320, first try: the last records below `offset` were written in the same epoch; the follower's current epoch
    is not compared."""
    same = _ends_in_same_epoch(state, follower, leader, offset)
    return presumes_leadership(state, leader) & follows(state, follower, leader) & same


def _ends_in_same_epoch(state: State, follower: Replica, leader: Replica, offset: Number | int) -> Truth:
    own, other = state.replicas[follower].log, state.replicas[leader].log
    reached = (own.length >= offset) & (other.length >= offset)
    return (offset == 0) | (reached & (own[offset - 1].epoch == other[offset - 1].epoch))


def _both_reach(state: State, follower: Replica, leader: Replica, offset: Number | int) -> Truth:
    reached = (state.replicas[follower].log.length >= offset) & (state.replicas[leader].log.length >= offset)
    return (offset == 0) | reached


def by_position(state: State, follower: Replica, leader: Replica, offset: Number | int) -> Truth:
    """What brokers do: the leader remembers from which offset the follower fetched last, in this epoch."""
    position = state.replicas[leader].positions[follower]
    has_fetched = (position != none) & (position >= offset)
    return by_parameters(follower == leader, state.replicas[leader].log.length >= offset, has_fetched)


# What else it takes to join the ISR


def at_high_watermark(_state: State, _leader: Replica, _follower: Replica) -> bool:
    """Before KAFKA-7128: the follower's reaching the high watermark is enough."""
    return True


def at_start_of_leader_epoch(state: State, leader: Replica, _follower: Replica) -> Truth:
    """KAFKA-7128: the high watermark must have reached the leader's own epoch, so that it is not a stale one."""
    replica = state.replicas[leader]
    high_watermark: Number = replica.high_watermark
    in_own_epoch = replica.log[high_watermark].epoch == replica.leader_epoch
    return (high_watermark == replica.log.length) | (replica.log.has(high_watermark) & in_own_epoch)


def at_fetched_epoch_start(state: State, leader: Replica, follower: Replica) -> Truth:
    """KAFKA-7128 as brokers do it: the follower has fetched from where the leader's epoch starts, or beyond."""
    position = state.replicas[leader].positions[follower]
    return (position != none) & (position >= state.replicas[leader].epoch_start)


# What fences requests


def truncation_unfenced(_state: State, _leader: Replica, _epoch: Epoch) -> bool:
    """Before KIP-320: whoever is asked for a truncation point answers."""
    return True


def truncation_in_epoch(state: State, leader: Replica, epoch: Epoch) -> Truth:
    """KIP-320: the leader responds only in the follower's leader epoch."""
    return presumes_leadership(state, leader) & (state.replicas[leader].leader_epoch == epoch)


def truncation_not_older(state: State, leader: Replica, epoch: Epoch) -> Truth:
    """A mutation: a leader of a newer epoch than the follower's answers too."""
    return presumes_leadership(state, leader) & (state.replicas[leader].leader_epoch >= epoch)


def fetch_unfenced(_state: State, _follower: Replica, _leader: Replica) -> bool:
    """Before KIP-320: whoever presumes leadership answers whoever asks."""
    return True


# What the high watermark waits for


def enough_in_sync(state: State, leader: Replica, min_insync: int) -> Truth:
    """KAFKA-15583: below min.insync.replicas, judged on the committed ISR, the high watermark does not move."""
    return is_enough_for(state, leader, state.replicas[leader].isr, min_insync)


def the_isr(state: State, leader: Replica) -> SetValue:
    return state.replicas[leader].isr


def maximal_isr(state: State, leader: Replica) -> SetValue:
    """KIP-497: the ISR, and any replica that a pending request may already have added."""
    replica = state.replicas[leader]
    return replica.isr.union(replica.proposal.isr)


def proposed_isr(state: State, leader: Replica) -> SetValue:
    """A mutation: the leader goes by the ISR that it has asked for, granted or not (KAFKA-3042)."""
    replica = state.replicas[leader]
    isr: SetValue = where(replica.proposal.isr.is_empty, replica.isr, replica.proposal.isr)
    return isr


SYNCHRONY: Final[dict[str, CaughtUp]] = {
    "leader": by_leader,
    "leader-epoch": by_leader_epoch,
    "record-epoch": by_record_epoch,
    "position": by_position,
}
ISR_EXPANSION: Final[dict[str, IsrExpansion]] = {
    "high-watermark": at_high_watermark,
    "leader-epoch-start": at_start_of_leader_epoch,
    "fetched-epoch-start": at_fetched_epoch_start,
}
TRUNCATION_FENCING: Final[dict[str, TruncationFencing]] = {
    "none": truncation_unfenced,
    "leader-epoch": truncation_in_epoch,
    "not-older": truncation_not_older,
}
FETCH_FENCING: Final[dict[str, FetchFencing]] = {"none": fetch_unfenced, "leader-epoch": in_epoch_of}
COMMITMENT_ALLOWED: Final[dict[str, Callable[[State, Replica, int], Truth | bool]]] = {
    "always": always,
    "min-insync": enough_in_sync,
}
COMMITMENT_WAITS_FOR: Final = {"isr": the_isr, "maximal-isr": maximal_isr, "proposed-isr": proposed_isr}

FEATURES: Final = (
    Feature(
        "synchrony",
        ("leader-epoch", "leader", "record-epoch", "position"),
        "how a leader decides that a follower is caught up",
        custom=RuleKind(SYNCHRONY, "position", ("state", "follower", "leader", "offset")),
    ),
    Feature(
        "truncation_fencing",
        ("leader-epoch", "none", "not-older"),
        "how OffsetsForLeaderEpoch requests are fenced by leader epoch",
        custom=RuleKind(TRUNCATION_FENCING, "leader-epoch", ("state", "leader", "epoch")),
    ),
    Feature(
        "fetch_fencing",
        ("leader-epoch", "none"),
        "whether fetches are fenced by leader epoch",
        CACHES,
        custom=RuleKind(FETCH_FENCING, "leader-epoch", ("state", "follower", "leader")),
    ),
    Feature(
        "isr_expansion",
        ("leader-epoch-start", "high-watermark", "fetched-epoch-start"),
        "what it takes to join the ISR besides reaching the high watermark",
        choice_needs={"fetched-epoch-start": ("synchrony=position",)},
        custom=RuleKind(ISR_EXPANSION, "fetched-epoch-start", ("state", "leader", "follower")),
    ),
    Feature(
        "commit_waits_for",
        tuple(COMMITMENT_WAITS_FOR),
        "which replicas the high watermark waits for",
        ("isr_change=in-flight",),
        custom=RuleKind(COMMITMENT_WAITS_FOR, "maximal-isr", ("state", "leader"), MEMBERS),
    ),
    Feature(
        "commit_allowed",
        tuple(COMMITMENT_ALLOWED),
        "whether the high watermark advances below min.insync.replicas",
        custom=RuleKind(COMMITMENT_ALLOWED, "min-insync", ("state", "leader", "min_insync")),
    ),
)


def install(model: Model) -> None:
    chosen = {feature.name: model.chosen(feature) for feature in FEATURES}
    model.provide(
        caught_up=chosen["synchrony"],
        truncation_fencing=chosen["truncation_fencing"],
        fetch_fencing=chosen["fetch_fencing"],
        isr_expansion=chosen["isr_expansion"],
        commitment=Commitment(chosen["commit_allowed"], chosen["commit_waits_for"]),
    )
