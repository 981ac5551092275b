"""Models how a leader changes the set of in-sync replicas (ISR) by an AlterPartition request (KIP-497).

Say that A leads with the ISR {A, B}, and B lags. In `propose_shrink`, A asks for {A}. In `controller_alters_isr`, the
controller stores that, and the partition gets a new version, its partition epoch. A then hears of it twice, in either
order: by the response (`leader_learns_isr`), and by the metadata log (`leader_replays_partition`).

That is the setting `isr_messages=separate` (or `has_isr_responses`), where a request can also be retried and its first
copy arrive late. The controller's state is `state.quorum`, and A's is `own`, which changes like this:

                             proposal.isr   proposal.stands   isr_response   unread metadata records
    A asks                   {A}            true              pending        none
    the controller accepts   {A}            false             accepted       {A}
    A hears of it            empty          false             pending        none

A request `stands` while its epochs are current. `store_isr` clears that flag in every request, even in the accepted
one, and logs the metadata record. With `isr_messages=merged` the last two columns do not exist: once its request cannot
be accepted any more, A just copies the controller's ISR. A refusal for a stale epoch needs no step, since the leader
then only waits for the metadata.

Four tests of a leader each add to the one before:

    presumes_leadership   it believes that it leads
    is_true_leader        the controller agrees, and has the same leader epoch
    is_up_to_date         it also has the controller's ISR
    is_current            it also has no `unread` metadata records

An `@action` is an atomic step that can happen where its `require`s hold; `fair="weak"` says that it cannot stay
possible forever without happening. Users can replace a `@rule`. The ELR (KIP-966) lists replicas outside the ISR that
may still be elected.

Source: Partition.submitAlterPartition and makeLeader, NodeToControllerRequestThread,
ReplicationControlManager.validateAlterPartitionData (4.3.1, read; the losses were run).
"""

from __future__ import annotations

from contextlib import ExitStack
from itertools import pairwise
from typing import Any, Final, TypeAlias

from tidegauge.model.kafka.conditions import (
    adds_active_follower,
    has_unread,
    is_active,
    is_current,
    is_true_leader,
    is_up_to_date,
    presumes_leadership,
    unread,
)
from tidegauge.model.kafka.display import controller as text
from tidegauge.model.kafka.display import messages
from tidegauge.model.kafka.state import Replica, ReplicaState, State
from tidegauge.model.language import Number, SetValue, Truth, action, all_of, none, require, reset, where
from tidegauge.model.study.core.rules import IsrExpansion
from tidegauge.model.study.display.variants import (
    describe_leader_expands_isr,
    describe_leader_shrinks_isr,
    describe_replay_known,
    draw_leader_changes_isr,
    draw_replay_known,
)
from tidegauge.model.study.extension.context import chosen, features, rule, rules
from tidegauge.model.study.extension.handlers import as_step_of, has_handlers
from tidegauge.model.study.roles.controller import enter_epoch, new_partition_epoch, store_isr
from tidegauge.model.study.roles.leader import forget_outsiders, forget_request, is_caught_up

ReplicaSet: TypeAlias = SetValue

# The leader asks


@action(describe=text.describe_propose_isr, draws=text.draw_propose_isr, fair="weak")
def propose_shrink(state: State, leader: Replica, follower: Replica) -> None:
    """The leader asks the controller to remove a follower from the ISR; one request at a time."""
    require(follower != leader)
    require(presumes_leadership(state, leader))
    require(may_leave(state, leader, follower))
    _propose(state, leader, state.replicas[leader].isr.without(follower))


@action(describe=messages.describe_propose_shrink_of_several, draws=messages.draw_propose_shrink_of_several)
def propose_shrink_of_several(state: State, leader: Replica, followers: ReplicaSet) -> None:
    """One request removes all followers that lag, so that they may enter the ELR together."""
    require(followers.size > 1)
    require(~followers.has(leader))
    require(presumes_leadership(state, leader))
    require(followers.all(lambda follower: may_leave(state, leader, follower)))
    # `as_step_of` runs the handlers that users have attached to another action, here once for each follower.
    with ExitStack() as steps:
        if has_handlers("propose_shrink"):
            for follower in filter(followers.has, state.replicas):
                steps.enter_context(as_step_of("propose_shrink", state, leader, follower))
        _propose(state, leader, state.replicas[leader].isr.minus(followers))


@action(describe=text.describe_propose_isr, draws=text.draw_propose_isr, fair="weak", fair_where=adds_active_follower)
def propose_expansion(state: State, leader: Replica, follower: Replica) -> None:
    """The leader asks the controller to add a follower to the ISR."""
    require(follower != leader)
    require(presumes_leadership(state, leader))
    require(may_join(state, leader, follower))
    _propose(state, leader, state.replicas[leader].isr.including(follower))
    learn_broker_epoch(state, leader, follower)


def learn_broker_epoch(state: State, leader: Replica, follower: Replica) -> None:
    """KAFKA-15221: a leader that asks to add a follower knows its broker epoch, and can refuse earlier ones."""
    # A broker epoch changes at each restart. It matters here only if fetches can be delayed, and it is checked
    # (KIP-903).
    if features.fetch_requests == "may-be-late" and features.isr_messages == "separate" and features.has_kip_903:
        for fetch in delayed_fetches(state.replicas[follower]):
            # This fetch was sent in the leader's epoch, before the follower restarted. Released Kafka may still accept
            # it, so it is only marked. With the fix it is erased.
            is_stale = fetch.restarted & (fetch.epoch == state.replicas[leader].leader_epoch)
            if features.stale_broker_epoch == "accepted-if-fenced":
                fetch.superseded = fetch.superseded | is_stale
            else:  # a proposed fix: such a fetch is always refused
                for name, blank in (("epoch", none), ("offset", 0), ("last_epoch", none), ("restarted", False)):
                    setattr(fetch, name, where(is_stale, blank, getattr(fetch, name)))


def delayed_fetches(own: ReplicaState) -> list[Any]:
    return [own.late_fetch, *own.further_fetches.values()] if features.late_fetches == "three" else [own.late_fetch]


def _propose(state: State, leader: Replica, isr: SetValue) -> None:
    """One request at a time. It stands if the leader knows the partition as it is."""
    own = state.replicas[leader]
    require(own.proposal.isr.is_empty)
    require(may_ask(state, leader))
    own.proposal.isr = isr
    own.proposal.stands = is_up_to_date(state, leader)


@rule("membership.hears")
def may_ask(state: State, leader: Replica) -> Truth | bool:
    """Under KRaft, the model leaves out requests with a stale partition epoch, which only block their leader."""
    if features.isr_messages == "separate":
        if features.min_insync_change == "any" and features.min_insync_fencing != "none":
            # With a proposed fix, a new min ISR begins a partition epoch, so a current leader must have read it.
            has_read: Truth = state.replicas[leader].min_insync == state.quorum.min_insync
            return is_current(state, leader) & has_read
        return is_current(state, leader)
    return is_up_to_date(state, leader) if features.controller == "kraft" else True


@action(describe=messages.describe_retry_request, draws=messages.draw_retry_request)
def retry_alter_partition(state: State, leader: Replica) -> None:
    """The connection breaks and the leader sends its request again. The first copy may still arrive, or its response is
    lost."""
    own = state.replicas[leader]
    require(own.proposal.stands)
    leave_copy(state, own)
    own.isr_response = "pending"


def leave_copy(state: State, own: ReplicaState) -> None:
    """A request that has not arrived stays in flight, but the leader no longer waits for its response."""
    asked = own.proposal.isr
    late = state.quorum.late_copies
    # Late copies are stored as one set, of the followers that they would add or remove.
    changes = asked.minus(own.isr).union(own.isr.minus(asked))
    is_on_its_way = all_of(own.proposal.stands, own.isr_response == "pending")
    state.quorum.late_copies = where(is_on_its_way, late.union(changes), late)


# Who may leave and join


def may_leave(state: State, leader: Replica, follower: Replica) -> Truth:
    own = state.replicas[leader]
    return own.isr.has(follower) & ~is_caught_up(state, follower, leader, own.log.length)


def may_join(state: State, leader: Replica, follower: Replica) -> Truth:
    own = state.replicas[leader]
    reached = is_caught_up(state, follower, leader, own.high_watermark)
    return ~own.isr.has(follower) & reached & may_expand(state, leader, follower)


@rule("isr_expansion")
def may_expand(state: State, leader: Replica, follower: Replica) -> Truth | bool:
    """What it takes to join, besides reaching the high watermark."""
    # `chosen.isr_expansion` is the spec's entry of `ISR_EXPANSION`. KIP-841 also bars fenced or stopping brokers.
    may = chosen.isr_expansion(state, leader, follower)
    if features.isr_messages == "merged" and features.has_kip_841:  # with messages, its metadata may not show it yet
        may = may & is_active(state, follower)
    return may


def at_fetched_epoch_start(state: State, leader: Replica, follower: Replica) -> Truth:
    """KAFKA-7128 as brokers do it: the follower has fetched from where the leader's epoch starts, or beyond."""
    position = state.replicas[leader].positions[follower]
    return (position != none) & (position >= state.replicas[leader].epoch_start)


def at_start_of_leader_epoch(state: State, leader: Replica, _follower: Replica) -> Truth:
    """KAFKA-7128: the high watermark must have reached the leader's own epoch, so that it is not a stale one."""
    own = state.replicas[leader]
    high_watermark: Number = own.high_watermark
    in_own_epoch = own.log[high_watermark].epoch == own.leader_epoch
    return (high_watermark == own.log.length) | (own.log.has(high_watermark) & in_own_epoch)


def at_high_watermark(_state: State, _leader: Replica, _follower: Replica) -> bool:
    """Before KAFKA-7128: the follower's reaching the high watermark is enough."""
    return True


ISR_EXPANSION: Final[dict[str, IsrExpansion]] = {
    "high-watermark": at_high_watermark,
    "leader-epoch-start": at_start_of_leader_epoch,
    "fetched-epoch-start": at_fetched_epoch_start,
}


# The controller decides


@action(describe=text.describe_controller_alters_isr, draws=text.draw_controller_alters_isr, fair="weak")
def controller_alters_isr(state: State, leader: Replica) -> None:
    """The controller applies an AlterPartition request, unless the partition has changed since it was sent."""
    if features.has_isr_responses:
        require(state.replicas[leader].isr_response == "pending")
    accept_request(state, leader)
    if features.has_isr_responses:
        state.replicas[leader].isr_response = "accepted"


@action(describe=text.describe_controller_alters_isr, draws=text.draw_controller_alters_isr, fair="weak")
def controller_expands_isr(state: State, leader: Replica) -> None:
    """As `controller_alters_isr`, where shrinking takes an epoch of its own."""
    own = state.replicas[leader]
    if features.has_isr_responses:
        require(own.isr_response == "pending")
    # The request removes nobody.
    require(state.quorum.isr.minus(own.proposal.isr).is_empty)
    accept_request(state, leader)
    if features.has_isr_responses:
        own.isr_response = "accepted"


@action(describe=text.describe_controller_alters_isr, draws=text.draw_controller_alters_isr, fair="weak")
def controller_shrinks_isr_in_new_epoch(state: State, leader: Replica) -> None:
    """Before metadata version 3.6 the leader that has a follower removed leads a new epoch then. It ignores the
    response, which names that epoch."""
    own = state.replicas[leader]
    if features.has_isr_responses:
        require(own.isr_response == "pending")
    # The request removes somebody.
    require(~state.quorum.isr.minus(own.proposal.isr).is_empty)
    accept_request(state, leader)
    # No response is stored. The leader learns the new ISR when it starts this leader epoch.
    enter_epoch(state, leader, state.quorum.isr)


def accept_request(state: State, leader: Replica) -> None:
    proposal = state.replicas[leader].proposal
    require(is_valid(state, leader))
    require(admits(state, proposal.isr))
    store_isr(state, proposal.isr)


@rule("membership.stands")
def is_valid(state: State, leader: Replica) -> Truth:
    """The leader's request has the current epochs of the partition and of the brokers in it."""
    proposal = state.replicas[leader].proposal
    if features.request_check == "partition-epoch":
        return proposal.stands
    # A deliberate bug: the controller checks only the leader epoch.
    return is_true_leader(state, leader) & ~proposal.isr.is_empty & (proposal.isr != state.quorum.isr)


@rule("membership.admits")
def admits(state: State, isr: SetValue) -> Truth | bool:
    """KIP-841: the controller refuses an ISR with a broker that is fenced or shutting down."""
    return isr.all(lambda member: is_active(state, member)) if features.has_kip_841 else True


@action(describe=messages.describe_controller_refuses_isr, draws=messages.draw_controller_refuses_isr, fair="weak")
def controller_refuses_isr(state: State, leader: Replica) -> None:
    """INELIGIBLE_REPLICA: the partition epoch is current, but a member is fenced, shutting down or has restarted."""
    own = state.replicas[leader]
    require(~own.proposal.isr.is_empty, own.isr_response == "pending", is_current(state, leader))
    require(~(is_valid(state, leader) & admits(state, own.proposal.isr)))
    own.isr_response = "ineligible"
    if features.isr_refusal == "new-partition-epoch":  # a proposed fix
        new_partition_epoch(state)


@action(describe=messages.describe_late_copy, draws=messages.draw_late_copy)
def controller_accepts_late_copy(state: State, changed: ReplicaSet) -> None:
    """A request from a closed connection arrives with current epochs. It adds one follower, or removes some."""
    isr = state.quorum.isr
    added = changed.minus(isr)
    # `changed` has the followers whose membership flips. Each must come from a request that is still in flight.
    require(changed.size > 0, changed.minus(state.quorum.late_copies).is_empty)
    if not features.has_custom_requests:  # those may ask for any ISR
        require(added.is_empty | (changed.size == 1))
    require(admits(state, isr.minus(changed).union(added)))
    store_isr(state, isr.minus(changed).union(added))


@action(describe=messages.describe_other_change, draws=messages.draw_other_change)
def change_partition_otherwise(state: State) -> None:
    """A change that keeps leader and ISR takes a partition epoch: one of the ELR, the assignment or a log directory."""
    require(state.quorum.leader != none)
    new_partition_epoch(state)


# The leader hears of it


@action(describe=messages.describe_isr_response, draws=messages.draw_isr_response, fair="weak")
def leader_learns_isr(state: State, leader: Replica) -> None:
    """The AlterPartition response arrives before any record of the change, and the leader adopts the ISR."""
    own = state.replicas[leader]
    if features.isr_messages == "separate":
        require(own.isr_response == "accepted")
        with as_step_of("leader_replays_partition", state, leader):
            _adopt_isr(state, leader, own.proposal.isr)
            if features.known_metadata == "drops-request":
                # With this bug, a metadata record ends a pending request even if it tells the leader nothing new.
                # The metadata record of this change is still to come, in `leader_replays_known_change`.
                own.known_record = True
    else:
        require(is_true_leader(state, leader))
        require(~own.proposal.isr.is_empty)
        require(~(is_valid(state, leader) & admits(state, own.proposal.isr)))  # it was accepted or refused
        own.isr = state.quorum.isr
        forget_request(own)


@action(describe=messages.describe_isr_refusal, draws=messages.draw_isr_refusal, fair="weak")
def leader_gives_up_request(state: State, leader: Replica) -> None:
    """After INELIGIBLE_REPLICA the leader returns to its committed ISR."""
    require(state.replicas[leader].isr_response == "ineligible")
    with as_step_of("leader_replays_partition", state, leader):
        drop_request(state.replicas[leader])


@action(describe=messages.describe_replay_record, draws=messages.draw_replay_record, fair="weak")
def leader_replays_partition(state: State, leader: Replica) -> None:
    """The leader reads a change of its leader epoch in the metadata log. That ends a pending request."""
    # The leader applies a change of the partition that was made within its own leader epoch.
    own = state.replicas[leader]
    if features.isr_messages == "separate":
        # With the proposed fix for changes of min ISR, each metadata record also carries that setting.
        if features.min_insync_change == "any" and features.min_insync_fencing != "none":
            own.min_insync = unread(state, leader)[0].min_insync
        require(presumes_leadership(state, leader), has_unread(state, leader))  # deposed or not
        _adopt_isr(state, leader, unread(state, leader)[0].isr)
        if features.known_metadata == "drops-request":
            own.known_record = False
    else:
        # The response and all records are one step.
        # A request that the controller would not accept now has been either applied or refused.
        is_answered = ~own.proposal.isr.is_empty & ~(is_valid(state, leader) & admits(state, own.proposal.isr))
        require(is_true_leader(state, leader))
        require(is_answered | (own.isr != state.quorum.isr))
        own.isr = state.quorum.isr
        rules.positions.learned(own)
        forget_request(own)


@action(describe=describe_replay_known, draws=draw_replay_known, fair="weak")
def leader_replays_known_change(state: State, leader: Replica) -> None:
    """The record of a change arrives after its response. `Partition.makeLeader` accepts an equal partition epoch, and
    overwrites a request that is pending by then and remains valid."""
    own = state.replicas[leader]
    require(own.known_record)
    with as_step_of("leader_replays_partition", state, leader):
        leave_copy(state, own)
        drop_request(own)
        own.known_record = False


def _adopt_isr(state: State, leader: Replica, isr: SetValue) -> None:
    """Adopt the ISR, and consume the oldest unread record. A follower that leaves the ISR must fetch again to join."""
    own = state.replicas[leader]
    left = own.isr.minus(isr)
    own.positions = own.positions.mapped(lambda follower, offset: where(left.has(follower), none, offset))
    own.isr = isr
    # Run the rule that updates the followers' fetch offsets (`positions`), unless it is `forget_outsiders`. That would
    # erase the offset of every follower outside the ISR. But a late copy of a request may still add such a follower,
    # and Kafka then counts its offset.
    if rules.positions.learned is not forget_outsiders:
        rules.positions.learned(own)
    # Remove the oldest record by moving the others up.
    records = unread(state, leader)
    for earlier, later in pairwise(records):
        earlier.isr = later.isr
        if features.min_insync_change == "any":
            earlier.min_insync = later.min_insync
    reset(records[-1], *records[-1]._domain.fields)
    drop_request(own)


def drop_request(own: ReplicaState) -> None:
    forget_request(own)
    reset(own, "isr_response")


# Before KIP-497, and in the published models: at the leader and the controller in one step


@action(describe=describe_leader_shrinks_isr, draws=draw_leader_changes_isr, fair="weak")
def leader_shrinks_isr(state: State, leader: Replica, follower: Replica) -> None:
    """The leader removes a follower that has not reached its log end from the ISR."""
    require(follower != leader)
    require(is_true_leader(state, leader))
    require(may_leave(state, leader, follower))
    state.replicas[leader].isr.remove(follower)
    store_isr(state, state.replicas[leader].isr)


@action(describe=describe_leader_expands_isr, draws=draw_leader_changes_isr, fair="weak")
def leader_expands_isr(state: State, leader: Replica, follower: Replica) -> None:
    """The leader adds a follower that has reached its high watermark to the ISR."""
    require(follower != leader)
    require(is_true_leader(state, leader))
    require(may_join(state, leader, follower))
    state.replicas[leader].isr.add(follower)
    store_isr(state, state.replicas[leader].isr)
