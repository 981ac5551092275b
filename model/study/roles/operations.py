"""What an operator does to a partition: reassign replicas, change min.insync.replicas, and switch ELR on or off.

To replace broker C by D, `assign_replica(D)` moves D from the set `removed` to `adding`. Once D is in the ISR,
`remove_replica(C)` puts C in `removed` and `deleting`, and `delete_log(C)` later empties its log. Kafka can combine a
removal with an ISR change or an election, so those cases have their own actions. The target of a reassignment is not
stored: any replica may be the one to go.

Those sets are in `state.quorum`, the controller's state. So are the candidates for an election once the ISR is empty:
the eligible leader replicas (ELR) in `eligible`, and the last known leader in `last_leader`.

Some operations can lose records in Kafka as released. The spec's `features` choose between that behaviour and a
proposed patch. A spec may also assume careful operators. Each call into `assumption` then disables the careless cases:
`few_recover` demands that fewer than min ISR replicas are recovering from an unclean stop, and `enough_remain` that a
removal leaves enough replicas.

Source: KIP-455, KIP-570; PartitionReassignmentReplicas.maybeCompleteReassignment before and after KAFKA-19975 (4.2.1
and 4.3.1, read); PartitionReassignmentRevert, PartitionChangeBuilder.build, TopicDelta.localChanges (4.3.1, read and
run).
"""

from __future__ import annotations

from typing import Any, TypeAlias

from tidegauge.model.kafka.conditions import is_enough, is_true_leader, presumes_leadership
from tidegauge.model.kafka.state import Epoch, Replica, State
from tidegauge.model.language import (
    Number,
    SetValue,
    Truth,
    action,
    all_of,
    any_of,
    implies,
    minimum,
    none,
    require,
    where,
)
from tidegauge.model.study.display import operations as text
from tidegauge.model.study.display.variants import (
    describe_assign_replica,
    describe_delete_log,
    describe_remove_replica,
    draw_assign_replica,
    draw_delete_log,
    draw_remove_replica,
)
from tidegauge.model.study.extension.context import chosen, features, rule
from tidegauge.model.study.extension.handlers import as_step_of
from tidegauge.model.study.roles import assumption
from tidegauge.model.study.roles.assumption import keeps_stale_elr
from tidegauge.model.study.roles.controller import (
    Successor,
    elect,
    enter_epoch,
    hand_over,
    has_successor,
    is_up,
    new_partition_epoch,
    store_isr,
)
from tidegauge.model.study.roles.failures import forget_view, write_checkpoint
from tidegauge.model.study.roles.follower import truncate_log
from tidegauge.model.study.roles.isr_changes import admits, is_valid
from tidegauge.model.study.roles.restarts import outdate_progress_of

MinInsync: TypeAlias = Number

# A replica is added


@action(describe=describe_assign_replica, draws=draw_assign_replica)
def assign_replica(state: State, replica: Replica) -> None:
    """The replica is assigned again, outside the ISR and with whatever log it still has."""
    _assign(state, replica)
    # If the new replica makes an election possible, `assign_replica_and_elect` takes the step instead.
    require((state.quorum.leader != none) | ~has_successor(state))
    assumption.few_recover(state)


@action(describe=describe_assign_replica, draws=draw_assign_replica)
def assign_replica_and_elect(state: State, replica: Replica) -> None:
    """The replica is assigned to a leaderless partition and elected, with whatever log it still has."""
    require(state.quorum.leader == none)
    _assign(state, replica)
    elect(state, replica)
    assumption.few_recover(state)


def _assign(state: State, replica: Replica) -> None:
    require(state.quorum.removed.has(replica))
    # Every partition change recomputes the ELR, even if the ISR stays the same.
    store_isr(state, state.quorum.isr)
    state.quorum.removed.remove(replica)
    state.quorum.adding.add(replica)
    # With KIP-903, no fetch or request from before this assignment may take the replica into the ISR.
    outdate_progress_of(state, replica)
    outdate_deletion(state, replica)


@rule("late_deletion")
def outdate_deletion(state: State, replica: Replica) -> None:
    if features.reassignment == "fenced":  # KIP-570: the request to delete has an older leader epoch
        state.quorum.deleting.remove(replica)


# A replica is removed


@action(describe=describe_remove_replica, draws=draw_remove_replica)
def remove_replica(state: State, replica: Replica) -> None:
    """A reassignment ends: the replica leaves the partition, and is to delete its log."""
    quorum = state.quorum
    isr = state.quorum.isr.without(replica)
    # A new replica that is not yet in the ISR can be withdrawn without waiting for anyone.
    is_taken_back = quorum.adding.has(replica) & ~quorum.isr.has(replica)
    if features.reassignment_completes == "all-in-sync":  # up to Kafka 4.2
        require(is_taken_back | _has_all_others(state, isr, replica))
    require(quorum.leader != replica)
    require(quorum.leader != none)
    require(~quorum.removed.has(replica))
    # Otherwise the ISR must have all new replicas, or all replicas that remain.
    require(is_taken_back | _has_all_added(state, isr) | _has_all_others(state, isr, replica))
    _unassign(state, isr, replica)
    enter_epoch(state, quorum.leader, quorum.isr)
    quorum.adding = set()
    assumption.enough_remain(state)


@action(describe=text.describe_cancel_reassignment, draws=text.draw_cancel_reassignment)
def cancel_reassignment(state: State, replica: Replica) -> None:
    """An operator cancels a reassignment whose new replica is already in the ISR. It is to delete its log."""
    quorum = state.quorum
    require(quorum.leader != replica)
    require(quorum.leader != none)
    require(quorum.adding.has(replica))
    require(quorum.isr.has(replica))
    # Users' handlers of `remove_replica` run for this step too.
    with as_step_of("remove_replica", state, replica):
        _unassign(state, quorum.isr.without(replica), replica)
        enter_epoch(state, quorum.leader, quorum.isr)
        quorum.adding.remove(replica)
    assumption.enough_remain(state)


@action(describe=text.describe_complete_reassignment, draws=text.draw_complete_reassignment)
def complete_reassignment(state: State, added: Replica, replica: Replica, successor: Successor) -> None:
    """The controller accepts a request to add a follower to the ISR, and removes a replica in the same change. The
    leader ignores the response, which names a new leader epoch."""
    quorum = state.quorum
    require(added != replica, successor != replica)
    require(~quorum.isr.has(added))
    require(_is_asked_for(state, added))
    require(admits(state, quorum.isr.including(added)))
    # The ISR goes from {A, C} straight to {A, D}. With min ISR 3, passing through {A, C, D} would empty the ELR.
    isr = quorum.isr.including(added).without(replica)
    require(_is_complete(state, isr, replica))
    _unassign(state, isr, replica)
    quorum.adding = set()
    _hand_over(state, replica, successor, is_cancelled=False)
    assumption.enough_remain(state)


@action(describe=text.describe_remove_and_elect, draws=text.draw_remove_and_elect)
def remove_replica_and_elect(state: State, replica: Replica, successor: Successor) -> None:
    """A reassignment is cancelled, or complete as it stands, and the leader cannot stay."""
    quorum = state.quorum
    isr = state.quorum.isr.without(replica)
    is_cancelled = quorum.adding.has(replica)
    # The leader changes, unless there is none, and the ISR keeps a member.
    require(successor != replica, (quorum.leader != successor) | (quorum.leader == none), ~isr.is_empty)
    require(is_cancelled | _is_complete(state, isr, replica))
    _unassign(state, isr, replica)
    quorum.adding = where(is_cancelled, quorum.adding.without(replica), set())
    _hand_over(state, replica, successor, is_cancelled=is_cancelled)
    assumption.enough_remain(state)


# Kafka can make a removed leader the last known leader, and later elect it with an empty log. That bug is called
# removed-last-leader. This function and the next action model the patch for it.
def _hand_over(state: State, removed: Replica, successor: Successor, is_cancelled: Truth | bool) -> None:
    hand_over(state, successor)
    if features.removed_leader == "never-last-known":  # the patch for removed-last-leader
        # With the fix, only a cancellation may leave no leader, and a removed replica is not the last known leader.
        require(any_of(is_cancelled, successor != none))
        state.quorum.last_leader = where(state.quorum.last_leader == removed, none, state.quorum.last_leader)


@action(describe=text.describe_replace_last_leader)
def replace_last_leader(state: State, replica: Replica) -> None:
    """With that patch, a member of the ISR takes the place of a last known leader that was removed."""
    quorum = state.quorum
    require(quorum.leader == none, quorum.last_leader == none, quorum.isr.has(replica))
    quorum.last_leader = replica


def _is_asked_for(state: State, added: Replica) -> Truth:
    """Whether a valid AlterPartition request that adds this follower to the ISR may reach the controller now."""
    asked = [is_valid(state, leader) & state.replicas[leader].proposal.isr.has(added) for leader in state.replicas]
    if features.isr_messages == "separate":
        # Either a leader still awaits its response, or a delayed copy of a request is in flight. `late_copies` has the
        # followers that such copies would add or remove.
        is_pending = (state.replicas[leader].isr_response == "pending" for leader in state.replicas)
        return any_of(state.quorum.late_copies.has(added), *map(all_of, zip(asked, is_pending, strict=True)))
    return any_of(asked)


def _is_complete(state: State, isr: SetValue, replica: Replica) -> Truth:
    """Whether a reassignment can end by removing the replica, which would leave `isr` as the ISR."""
    is_in_sync = _has_all_others(state, isr, replica)
    if features.reassignment_completes == "added-in-sync":
        is_in_sync = is_in_sync | _has_all_added(state, isr)
    return ~state.quorum.removed.has(replica) & is_in_sync


def _has_all_added(state: State, isr: SetValue) -> Truth:
    return ~state.quorum.adding.is_empty & state.quorum.adding.minus(isr).is_empty


def _has_all_others(state: State, isr: SetValue, replica: Replica) -> Truth:
    return all_of((other == replica) | state.quorum.removed.has(other) | isr.has(other) for other in state.replicas)


def _unassign(state: State, isr: SetValue, replica: Replica) -> None:
    store_isr(state, isr)
    state.quorum.removed.add(replica)
    state.quorum.deleting.add(replica)
    finish_removal(state, replica)


@rule("removed")
def finish_removal(state: State, replica: Replica) -> None:
    if features.has_elr and features.removal == "leaves-isr-and-elr":
        state.quorum.eligible.remove(replica)
    if features.log_deletion == "when-read":
        # Remember the epoch that this removal is about to begin, for `delete_log_late`.
        state.removal_epochs = state.removal_epochs.mapped(
            lambda epoch, replicas: where(epoch == state.next_epoch, replicas.including(replica), replicas)
        )


@action(describe=describe_delete_log, draws=draw_delete_log, fair="weak")
def delete_log(state: State, replica: Replica) -> None:
    """The broker deletes its replica, and neither leads nor follows until it gets new metadata."""
    require(state.quorum.deleting.has(replica))
    require(is_up(state, replica))
    state.quorum.deleting.remove(replica)
    own = state.replicas[replica]
    truncate_log(own, 0)
    forget_view(own)
    if features.has_broker_epochs:
        # The broker will accept no leader epoch from before the deletion.
        own.registration = state.quorum.leader_epoch
    write_checkpoint(own)


@action(describe=text.describe_delete_log_late, draws=text.draw_delete_log_late)
def delete_log_late(state: State, replica: Replica, epoch: Epoch) -> None:
    """A broker reads of its removal in that epoch and deletes its replica, although it may be assigned again by now."""
    own = state.replicas[replica]
    removals = state.removal_epochs
    # The removal must be newer than anything that the broker knows of.
    require(removals[epoch].has(replica), own.up, own.leader_epoch < epoch, own.registration < epoch)
    # If the replica was removed again later, that deletion is still to come.
    is_last = all_of(implies(later > epoch, ~removals[later].has(replica)) for later in removals)
    state.quorum.deleting = where(is_last, state.quorum.deleting.without(replica), state.quorum.deleting)
    truncate_log(own, 0)
    forget_view(own)
    own.registration = epoch
    write_checkpoint(own)


# min.insync.replicas
#
# The controller uses a new value at once, and brokers read it later. Suppose that it rises from 1 to 2, and B then
# leaves the ISR {A, B}. The controller puts B in the ELR, trusting that A cannot commit alone. But A may still use 1.
# That bug is called raised-min-isr, and `features.min_insync_fencing` says how it is treated:
#
#   "none"              As released, a leader may learn of a later ISR before it reads the new value.
#   "partition-epoch"   Every setting starts a partition epoch, so the leader reads the value before any later ISR.
#   "on-rise"           The proposed patch does so only for a rise, and lets an offline partition keep its candidates.
#
# Source: ConfigurationControlManager.createClearElrRecordsAsNeeded, PartitionChangeBuilder.maybePopulateTargetElr,
# BrokerMetadataPublisher.onMetadataUpdate, Partition.maybeIncrementLeaderHW (4.3.1, read; the loss was reproduced).


@action(describe=text.describe_set_min_insync, draws=text.draw_set_min_insync)
def set_min_insync(state: State, value: MinInsync) -> None:
    """The controller forgets the ELR and the last known leader. The same value stands for a topic's first setting or
    a repeated cluster default."""
    # `value` may equal the current value, since Kafka clears the ELR for some settings that change nothing.
    quorum = state.quorum
    epoch = state.quorum.leader_epoch
    is_rise = state.quorum.min_insync < value
    quorum.min_insync = value
    if features.has_elr:
        quorum.eligible = _unless_spared(state, set(), quorum.eligible)
    if features.has_last_leader:
        quorum.last_leader = _unless_spared(state, none, quorum.last_leader)
    if features.has_elr and features.min_insync_fencing == "on-rise":
        require((value > 1) | (quorum.eligible.size <= 1))  # the next leader commits alone: `trim_elr` comes first
    require(epoch != none)  # always, under KRaft
    # A lower value only allows more commits, so the worst case is that the current leader uses it at once. Lower it
    # wherever that leader may get it from: the start of its epoch, its unread metadata records, and its own state.
    # A deposed leader is left alone, since it would read of its successor before it reads this value.
    state.first_min_insync[epoch] = minimum(state.first_min_insync[epoch], value)
    for slot in state.unread[epoch]:
        state.unread[epoch][slot].min_insync = minimum(state.unread[epoch][slot].min_insync, value)
    for replica in state.replicas:
        own = state.replicas[replica]
        own.min_insync = where(is_true_leader(state, replica), minimum(own.min_insync, value), own.min_insync)
    if features.min_insync_fencing == "none":
        for replica in state.replicas:  # a follower may read a reduction, and be elected before it reads the next value
            own = state.replicas[replica]
            own.min_insync = where(presumes_leadership(state, replica), own.min_insync, minimum(own.min_insync, value))
    else:
        # A new partition epoch makes the controller refuse the ISR requests that were sent before it.
        new_partition_epoch(state, when=features.min_insync_fencing == "partition-epoch" or is_rise)
    assumption.isr_has_min_isr(state)


def _unless_spared(state: State, cleared_value: Any, old_value: Any) -> Any:
    """Return `cleared_value`, but `old_value` while ELR is off or, with the patch "on-rise", while the ISR is empty."""
    if features.min_insync_fencing == "on-rise":
        cleared_value = where(state.quorum.isr.is_empty, old_value, cleared_value)
    return where(state.quorum.elr_off, old_value, cleared_value) if features.has_elr_switch else cleared_value


# This action belongs to the patch "on-rise".
@action(describe=text.describe_trim_elr)
def trim_elr(state: State, kept: Replica) -> None:
    """With that patch, an offline partition keeps one eligible replica when min.insync.replicas becomes 1."""
    quorum = state.quorum
    require(quorum.isr.is_empty, quorum.eligible.has(kept), quorum.eligible.size > 1)
    quorum.eligible = quorum.eligible.just(kept)
    assumption.break_clause(state, "min-isr")


@action(describe=text.describe_read_min_insync, draws=text.draw_read_min_insync, fair="weak")
def leader_reads_min_insync(state: State, leader: Replica) -> None:
    """The leader's metadata reaches the current value."""
    own = state.replicas[leader]
    require(is_true_leader(state, leader), own.min_insync != state.quorum.min_insync)
    own.min_insync = state.quorum.min_insync


# The feature level of ELR. Source: PartitionChangeBuilder.maybePopulateTargetElr, maybeUpdateRecordElr and
# maybeUpdateLastKnownLeader, ReplicationControlManager.handleBrokerShutdown (4.3.1, read; the loss was reproduced).


@action(describe=text.describe_switch_elr, draws=text.draw_switch_elr)
def switch_elr(state: State) -> None:
    """An operator changes eligible.leader.replicas.version. That leaves the partition as it is."""
    state.quorum.elr_off = ~state.quorum.elr_off
    assumption.break_clause(state, "elr")


@action(describe=text.describe_drop_elr)
def drop_elr(state: State) -> None:
    """Kafka empties an ELR that is off or stale with the partition's next change. The model may do so at any time."""
    # An ELR is stale if the ISR has min ISR members, which happens if min ISR was lowered while ELR was off.
    is_stale = is_enough(state, state.quorum.isr, chosen.min_insync) if keeps_stale_elr() else False
    require(any_of(state.quorum.elr_off, is_stale), ~state.quorum.eligible.is_empty)
    state.quorum.eligible = set()
