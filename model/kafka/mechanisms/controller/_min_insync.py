"""An operator changes min.insync.replicas. The controller uses the new value at once, and brokers read it later.

`own.min_insync` is the lowest value that a leader may still use. A lower value only allows more commits, so the current
leader is taken to know of a reduction at once. A deposed one reads of its successor first.

Source: ConfigurationControlManager.createClearElrRecordsAsNeeded, PartitionChangeBuilder.maybePopulateTargetElr,
BrokerMetadataPublisher.onMetadataUpdate, Partition.maybeIncrementLeaderHW (4.3.1, read; the loss was run).
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final, TypeAlias

from tidegauge.model.kafka._display import operations as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import SEPARATE, Feature, is_user_rule
from tidegauge.model.kafka.core._partition_epochs import new_partition_epoch, unread
from tidegauge.model.kafka.core.rules import always, nothing
from tidegauge.model.kafka.core.state import Replica, State, is_enough, is_true_leader, presumes_leadership
from tidegauge.model.kafka.mechanisms.controller.custom_elections import _add_optional, elect_when_possible
from tidegauge.model.language import Map, Number, Range, Truth, action, declares, minimum, none, require, reset, where

MinInsync: TypeAlias = Number


@action(describe=text.tell_set_min_insync, draws=text.draw_set_min_insync)
def set_min_insync(state: State, value: MinInsync, *, _reconfigured: Callable[[State], None]) -> None:
    """The topic gets a value, even the same, and the controller forgets the ELR and the last known leader."""
    quorum = state.quorum
    quorum.min_insync = value
    reset(quorum, *(name for name in ("eligible", "last_leader") if declares(quorum, name)))
    epoch = quorum.leader_epoch
    require(epoch != none)  # always, under KRaft
    state.first_min_insync[epoch] = minimum(state.first_min_insync[epoch], value)
    for slot in state.unread[epoch]:
        state.unread[epoch][slot].min_insync = minimum(state.unread[epoch][slot].min_insync, value)
    for replica in state.replicas:
        own = state.replicas[replica]
        own.min_insync = where(is_true_leader(state, replica), minimum(own.min_insync, value), own.min_insync)
    _reconfigured(state)


@action(describe=text.tell_read_min_insync, draws=text.draw_read_min_insync, fair="weak")
def leader_reads_min_insync(state: State, leader: Replica) -> None:
    """The leader's metadata reaches the current value."""
    own = state.replicas[leader]
    require(is_true_leader(state, leader), own.min_insync != state.quorum.min_insync)
    own.min_insync = state.quorum.min_insync


def lower_at_followers(state: State, value: MinInsync) -> None:
    """A follower may read a reduction, and be elected before its log has the value that follows."""
    for replica in state.replicas:
        own = state.replicas[replica]
        own.min_insync = where(presumes_leadership(state, replica), own.min_insync, minimum(own.min_insync, value))


def lower_with_epoch(state: State, follower: Replica) -> None:
    """So may a leader once it has stepped down."""
    own = state.replicas[follower]
    own.min_insync = minimum(own.min_insync, state.first_min_insync[own.leader_epoch])


def start_with_bound(state: State, *, min_insync: int) -> None:
    state.quorum.min_insync = min_insync
    state.first_min_insync[state.quorum.leader_epoch] = min_insync
    for replica in state.replicas:
        state.replicas[replica].min_insync = min_insync


def read_with_election(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    own.min_insync = state.first_min_insync[own.leader_epoch]


def read_before_election(state: State, leader: Replica) -> None:
    """As released, a batch of metadata updates the log's configuration after the partition."""
    own = state.replicas[leader]
    own.min_insync = minimum(own.min_insync, state.first_min_insync[own.leader_epoch])


def read_with_record(state: State, leader: Replica) -> None:
    state.replicas[leader].min_insync = unread(state, leader)[0].min_insync


def once_read(hears: Callable[[State, Replica], Truth]) -> Callable[[State, Replica], Truth]:
    """The change has its own partition epoch, so a leader that has not read it cannot change the ISR."""

    def hears_if_read(state: State, leader: Replica) -> Truth:
        has_read: Truth = state.replicas[leader].min_insync == state.quorum.min_insync
        return hears(state, leader) & has_read

    return hears_if_read


FEATURES: Final = (
    Feature(
        "min_insync_change",
        ("none", "any"),
        "whether min.insync.replicas changes, between 1 and the bound `min_insync`",
        SEPARATE,
    ),
    Feature(
        "min_insync_fencing",
        ("partition-epoch", "none"),
        "whether a leader reads a new min.insync.replicas before any later ISR",
        ("min_insync_change=any",),
    ),
)


def install(model: Model) -> None:
    if model.features.min_insync_change == "none":
        return
    value = model.domains["MinInsync"] = Range(1, model.bounds.min_insync)
    model.controller_variables(min_insync=(value, "The topic's min.insync.replicas."))
    model.replica_variables(min_insync=(value, "The lowest min.insync.replicas that it may use as a leader."))
    model.variables(first_min_insync=(Map(model.epoch, value), "The lowest value since each leader epoch began."))
    model.on("start", start_with_bound)
    if model.rule("producer.admits") is is_enough:  # the controller's value, which may be above the leader's
        model.override("producer.admits", always)
    is_fenced = model.features.min_insync_fencing == "partition-epoch"
    model.provide(_reconfigured=new_partition_epoch if is_fenced else nothing)
    model.on("become_leader", read_with_election if is_fenced else read_before_election)
    if is_fenced:
        model.before("leader_replays_partition", read_with_record)
        model.wrap("membership.hears", once_read)
    model.add(set_min_insync, leader_reads_min_insync)
    if not is_fenced:
        model.after(set_min_insync, lower_at_followers)
        model.on("become_follower", lower_with_epoch)
    if model.features.election == "longest-log" or is_user_rule(model.features.election):
        _add_optional(model, elect_when_possible)  # such a rule may only have waited for the ELR to be empty
