"""The end of a reassignment as one partition change, and the deletion that follows in the order of the metadata log.

Kafka completes a reassignment in the change that takes the new replica into the ISR, and elects a successor in it if
the leader is removed. The ISR never has both the new replica and the old one, so it may stay too small to clear the
ELR. The model does not store the target: any replica may be the one to go, at once or later.

Source: PartitionChangeBuilder.build, PartitionReassignmentRevert, TopicDelta.localChanges (4.3.1, read and run).
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final, TypeAlias

from tidegauge.model.kafka._display import operations as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka.core.follower import truncate_log
from tidegauge.model.kafka.core.rules import Membership, Succession
from tidegauge.model.kafka.core.state import Epoch, Replica, State, _has_messages, enter_epoch
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.kafka.mechanisms.clients.consumers import note_reassignment
from tidegauge.model.kafka.mechanisms.controller.kraft import _may_be_offline, elect, has_successor
from tidegauge.model.kafka.mechanisms.failures.crashes import forget_view
from tidegauge.model.language import Map, Option, Set, SetValue, Truth, action, all_of, any_of, none, require, where
from tidegauge.model.language._internal.conditional import only_if

#: A replica, or none.
Successor: TypeAlias = Replica
_Removed: TypeAlias = Callable[[State, Replica], None]


@action(describe=text.tell_complete_reassignment, draws=text.draw_complete_reassignment)
def complete_reassignment(
    state: State,
    added: Replica,
    replica: Replica,
    successor: Successor,
    *,
    epochs: int,
    membership: Membership,
    succession: Succession,
    removed: _Removed,
    _waits_for_all: bool,
) -> None:
    """The controller accepts a request to add a follower to the ISR, and removes a replica in the same change. The
    leader ignores the response, which names a new leader epoch."""
    quorum = state.quorum
    require(added != replica, successor != replica)
    require(~quorum.isr.has(added), _is_asked_for(state, added, membership))
    require(membership.admits(state, quorum.isr.including(added)))
    isr = quorum.isr.including(added).without(replica)
    require(_is_complete(state, isr, replica, _waits_for_all))
    _unassign(state, isr, replica, membership, removed)
    quorum.adding = set()
    hand_over(state, successor, epochs, succession)


@action(describe=text.tell_remove_and_elect, draws=text.draw_remove_and_elect)
def remove_replica_and_elect(
    state: State,
    replica: Replica,
    successor: Successor,
    *,
    epochs: int,
    membership: Membership,
    succession: Succession,
    removed: _Removed,
    _waits_for_all: bool,
) -> None:
    """A reassignment is cancelled, or complete as it stands, and the leader cannot stay."""
    quorum, isr = state.quorum, state.quorum.isr.without(replica)
    is_cancelled = quorum.adding.has(replica)
    require(successor != replica, (quorum.leader != successor) | (quorum.leader == none), ~isr.is_empty)
    require(is_cancelled | _is_complete(state, isr, replica, _waits_for_all))
    _unassign(state, isr, replica, membership, removed)
    quorum.adding = where(is_cancelled, quorum.adding.without(replica), set())
    hand_over(state, successor, epochs, succession)


def _is_asked_for(state: State, added: Replica, membership: Membership) -> Truth:
    """A request to add it is valid, or a late copy of one. A refused request may have been sent again."""
    asked = [membership.stands(state, each) & state.replicas[each].proposal.isr.has(added) for each in state.replicas]
    if not _has_messages(state):
        return any_of(asked)
    is_pending = (state.replicas[each].isr_response == "pending" for each in state.replicas)
    return any_of(state.quorum.late_copies.has(added), *map(all_of, zip(asked, is_pending, strict=True)))


def _is_complete(state: State, isr: SetValue, replica: Replica, waits_for_all: bool) -> Truth:
    """PartitionReassignmentReplicas.maybeCompleteReassignment, for the ISR that would remain."""
    quorum = state.quorum
    has_all = all_of((other == replica) | quorum.removed.has(other) | isr.has(other) for other in state.replicas)
    is_replaced = ~quorum.adding.is_empty & quorum.adding.minus(isr).is_empty
    return ~quorum.removed.has(replica) & (has_all if waits_for_all else has_all | is_replaced)


def _unassign(state: State, isr: SetValue, replica: Replica, membership: Membership, removed: _Removed) -> None:
    membership.store(state, isr)
    state.quorum.removed.add(replica)
    state.quorum.deleting.add(replica)
    removed(state, replica)


def hand_over(state: State, successor: Successor, epochs: int, succession: Succession) -> None:
    """A leader epoch begins. The leader stays unless it has left the ISR or may be without its log directory."""
    quorum, leader = state.quorum, state.quorum.leader
    must_stay = any_of(
        (leader == each) & quorum.isr.has(each) & ~_may_be_offline(state, each) for each in state.replicas
    )
    stays = (leader == successor) & any_of((successor == each) & quorum.isr.has(each) for each in state.replicas)
    require(stays | ~must_stay)
    if successor == none:
        require(~has_successor(state, succession))
        enter_epoch(state, epochs, none, quorum.isr)
        with only_if(leader.is_some):
            fire("leaderless", state, leader)
        return
    with only_if(~stays):
        elect(state, next(each for each in state.replicas if each == successor), epochs, succession)
    with only_if(stays):
        enter_epoch(state, epochs, successor, quorum.isr)


@action(describe=text.tell_delete_log_late, draws=text.draw_delete_log_late)
def delete_log_late(state: State, replica: Replica, epoch: Epoch) -> None:
    """A broker reads of its removal in that epoch and deletes its replica, although it may be assigned again by now."""
    own, removals = state.replicas[replica], state.removal_epochs
    require(removals[epoch].has(replica), own.up, own.leader_epoch < epoch, own.registration < epoch)
    is_last = all_of(~removals[later].has(replica) for later in removals if later > epoch)
    state.quorum.deleting = where(is_last, state.quorum.deleting.without(replica), state.quorum.deleting)
    truncate_log(own, 0)
    forget_view(own)
    own.registration = epoch


def noting_epoch(removed: _Removed) -> _Removed:
    def remove_and_note(state: State, replica: Replica) -> None:
        removed(state, replica)
        state.removal_epochs = state.removal_epochs.mapped(
            lambda epoch, replicas: where(epoch == state.next_epoch, replicas.including(replica), replicas)
        )

    return remove_and_note


FEATURES: Final = (
    Feature(
        "reassignment_ends",
        ("by-itself", "with-other-changes"),
        "whether the change that removes a replica can also add one to the ISR, and elect a leader",
        ("reassignment_cancels=any-time",),
    ),
    Feature(
        "log_deletion",
        ("while-removed", "when-read"),
        "whether a broker can read of its removal, and delete its log, after it was assigned again",
        ("reassignment=fenced with crash=process", "reassignment=fenced with crash=power"),
    ),
)


def install(model: Model) -> None:
    features = model.features
    if features.reassignment_ends == "with-other-changes":
        model.domains["Successor"] = Option(model.replica)
        model.provide(_waits_for_all=features.reassignment_completes == "all-in-sync")
        model.add(complete_reassignment, remove_replica_and_elect)
        if features.consumer_metadata == "misses-reassignment":
            model.after(complete_reassignment, note_reassignment)
            model.after(remove_replica_and_elect, note_reassignment)
    if features.log_deletion == "when-read":
        removals = Map(model.epoch, Set(model.replica))
        model.variables(removal_epochs=(removals, "The replicas whose removal began each leader epoch."))
        model.wrap("removed", noting_epoch)
        model.add(delete_log_late)
