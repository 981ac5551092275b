"""ISR changes with the messages that Kafka has: an AlterPartition request, its retries and late copies, the response,
and the record in the metadata log. A leader hears of its own change twice, in either order.

A refusal for a stale leader or partition epoch has no step, because the leader then just waits for the metadata.

Source: Partition.submitAlterPartition and makeLeader, NodeToControllerRequestThread,
ReplicationControlManager.validateAlterPartitionData (4.3.1, read; the losses were run).
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import replace
from typing import Final, TypeAlias

from tidegauge.model.kafka._display import messages as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import SEPARATE, Feature
from tidegauge.model.kafka._extension.handlers import _has_handlers, as_step_of
from tidegauge.model.kafka._proofs import messages as proofs
from tidegauge.model.kafka.core._partition_epochs import (
    counts_earlier_life,
    discard_oldest,
    has_unread,
    is_current,
    new_partition_epoch,
    recording_changes,
    unread,
)
from tidegauge.model.kafka.core.leader import may_leave
from tidegauge.model.kafka.core.rules import CaughtUp, Membership, Positions, nothing
from tidegauge.model.kafka.core.state import Replica, ReplicaState, State, is_active, presumes_leadership
from tidegauge.model.kafka.mechanisms.controller.alter_partition import _propose
from tidegauge.model.kafka.mechanisms.replication.positions import forget_outsiders, forget_request
from tidegauge.model.language import (
    Bool,
    Enum,
    Map,
    Range,
    Record,
    Set,
    SetValue,
    Truth,
    action,
    all_of,
    declares,
    none,
    require,
    reset,
    where,
)
from tidegauge.model.language._internal.sizeless import in_turn

ReplicaSet: TypeAlias = SetValue
RESPONSE: Final = Enum("Response", ("pending", "accepted", "ineligible"))

# The leader asks. `propose_shrink` and `propose_expansion` are as without these messages.


@action(describe=text.tell_propose_shrink_of_several, draws=text.draw_propose_shrink_of_several)
def propose_shrink_of_several(
    state: State, leader: Replica, followers: ReplicaSet, *, caught_up: CaughtUp, membership: Membership
) -> None:
    """One request removes all followers that lag, so that they may enter the ELR together."""
    require(followers.size > 1, ~followers.has(leader))
    require(presumes_leadership(state, leader))
    require(followers.all(lambda follower: may_leave(state, leader, follower, caught_up)))
    with ExitStack() as steps:
        for follower in filter(followers.has, state.replicas) if _has_handlers("propose_shrink") else ():
            steps.enter_context(as_step_of("propose_shrink", state, leader, follower))
        _propose(state, leader, state.replicas[leader].isr.minus(followers), membership)


def adds_active_follower(state: State, leader: Replica, follower: Replica) -> Truth:
    """A leader asks to add a fenced follower only while its metadata is stale, so that is no fair step."""
    return is_active(state, follower)


@action(describe=text.tell_retry_request, draws=text.draw_retry_request)
def retry_alter_partition(state: State, leader: Replica) -> None:
    """The connection breaks and the leader sends its request again. The first copy may still arrive, or its response is
    lost."""
    own = state.replicas[leader]
    require(own.proposal.stands)
    _leave_copy(state, own)
    own.isr_response = "pending"


def _leave_copy(state: State, own: ReplicaState) -> None:
    """A request that has not arrived stays on its way, with nobody waiting for its response."""
    asked, late = own.proposal.isr, state.quorum.late_copies
    changes = asked.minus(own.isr).union(own.isr.minus(asked))
    state.quorum.late_copies = where(_is_on_its_way(own), late.union(changes), late)


def _is_on_its_way(own: ReplicaState) -> Truth:
    return all_of(own.proposal.stands, own.isr_response == "pending")


# The controller decides. `controller_alters_isr` accepts a request, between these two handlers.


def receive_request(state: State, leader: Replica) -> None:
    require(state.replicas[leader].isr_response == "pending")


def respond(state: State, leader: Replica) -> None:
    state.replicas[leader].isr_response = "accepted"


@action(describe=text.tell_controller_refuses_isr, draws=text.draw_controller_refuses_isr, fair="weak")
def controller_refuses_isr(
    state: State, leader: Replica, *, membership: Membership, _refused: Callable[[State], None]
) -> None:
    """INELIGIBLE_REPLICA: the partition epoch is current, but a member is fenced, shutting down or has restarted."""
    own = state.replicas[leader]
    require(~own.proposal.isr.is_empty, own.isr_response == "pending", is_current(state, leader))
    require(~(membership.stands(state, leader) & membership.admits(state, own.proposal.isr)))
    own.isr_response = "ineligible"
    _refused(state)


@action(describe=text.tell_late_copy, draws=text.draw_late_copy)
def controller_accepts_late_copy(state: State, changed: ReplicaSet, *, membership: Membership) -> None:
    """A request from a closed connection arrives with current epochs. It adds one follower, or removes some."""
    isr = state.quorum.isr
    added = changed.minus(isr)
    require(changed.size > 0, changed.minus(state.quorum.late_copies).is_empty, added.is_empty | (changed.size == 1))
    require(membership.admits(state, isr.minus(changed).union(added)))
    membership.store(state, isr.minus(changed).union(added))


@action(describe=text.tell_other_change, draws=text.draw_other_change)
def change_partition_otherwise(state: State) -> None:
    """A change that keeps leader and ISR takes a partition epoch: one of the ELR, the assignment or a log directory."""
    require(state.quorum.leader != none)
    new_partition_epoch(state)


# The leader hears of it


@action(describe=text.tell_isr_response, draws=text.draw_isr_response, fair="weak")
def leader_learns_isr(state: State, leader: Replica, *, positions: Positions) -> None:
    """The response to an accepted request arrives before its record, and the leader adopts the ISR."""
    own = state.replicas[leader]
    require(own.isr_response == "accepted")
    with as_step_of("leader_replays_partition", state, leader):
        _adopt(state, leader, own.proposal.isr, positions)
        if declares(own, "known_record"):
            own.known_record = True


@action(describe=text.tell_isr_refusal, draws=text.draw_isr_refusal, fair="weak")
def leader_gives_up_request(state: State, leader: Replica) -> None:
    """After INELIGIBLE_REPLICA the leader returns to its committed ISR."""
    require(state.replicas[leader].isr_response == "ineligible")
    with as_step_of("leader_replays_partition", state, leader):
        _drop_request(state.replicas[leader])


@action(describe=text.tell_replay_record, draws=text.draw_replay_record, fair="weak")
def leader_replays_partition(state: State, leader: Replica, *, positions: Positions) -> None:
    """The leader applies the next record of its leader epoch, deposed or not. That ends a pending request."""
    require(presumes_leadership(state, leader), has_unread(state, leader))
    _adopt(state, leader, unread(state, leader)[0].isr, positions)
    _forget_known_record(state.replicas[leader])


@action(describe=text.tell_replay_known, draws=text.draw_replay_known, fair="weak")
def leader_replays_known_change(state: State, leader: Replica) -> None:
    """The record of a change arrives after its response. `Partition.makeLeader` accepts an equal partition epoch, and
    overwrites a request that is pending by then and remains valid."""
    own = state.replicas[leader]
    require(own.known_record)
    with as_step_of("leader_replays_partition", state, leader):
        _leave_copy(state, own)
        _drop_request(own)
        own.known_record = False


def _adopt(state: State, leader: Replica, isr: SetValue, positions: Positions) -> None:
    """A follower that leaves the ISR must fetch again before it can join."""
    own = state.replicas[leader]
    left = own.isr.minus(isr)
    own.positions = own.positions.mapped(lambda follower, offset: where(left.has(follower), none, offset))
    own.isr = isr
    if positions.learned is not forget_outsiders:  # which would drop an offset that a late copy can make count
        positions.learned(own)
    discard_oldest(state, leader)
    _drop_request(own)


def _drop_request(own: ReplicaState) -> None:
    forget_request(own)
    reset(own, "isr_response")


def _forget_known_record(own: ReplicaState) -> None:
    if declares(own, "known_record"):
        own.known_record = False


def forget_messages(own: ReplicaState) -> None:
    reset(own, "isr_response")
    _forget_known_record(own)


def change_role(state: State, replica: Replica) -> None:
    forget_messages(state.replicas[replica])


def outdate_earlier_life(state: State, replica: Replica) -> None:
    """KIP-903: a follower's earlier broker epoch cannot join the ISR. But a leader that has not yet heard that the
    follower left the ISR still counts the offset that it had."""
    state.quorum.late_copies.remove(replica)
    for leader in in_turn(state.replicas):
        own = state.replicas[leader]
        own.positions[replica] = where(counts_earlier_life(state, leader, replica), own.positions[replica], none)
        own.proposal.stands = own.proposal.stands & ~own.proposal.isr.has(replica)


REFUSALS: Final = {"new-partition-epoch": new_partition_epoch, "same-partition-epoch": nothing}
FEATURES: Final = (
    Feature(
        "isr_messages",
        ("merged", "separate"),
        "whether AlterPartition retries, responses and metadata records are separate steps",
        ("controller=kraft with request_check=partition-epoch",),
    ),
    Feature(
        "known_metadata",
        ("keeps-request", "drops-request"),
        "what a record of the leader's own partition epoch does to its pending request",
        SEPARATE,
    ),
    Feature("isr_refusal", tuple(REFUSALS), "whether INELIGIBLE_REPLICA invalidates copies of the request", SEPARATE),
)

#: Specs that extend a preset may be older than these actions.
_OPTIONAL: Final = {
    *("propose_shrink_of_several", "retry_alter_partition", "controller_refuses_isr", "controller_accepts_late_copy"),
    *("change_partition_otherwise", "leader_learns_isr", "leader_gives_up_request", "leader_replays_known_change"),
}


def _declare(model: Model) -> None:
    replicas, bounds = Set(model.replica), model.bounds
    settings = {"min_insync": Range(1, bounds.min_insync)} if model.features.min_insync_change != "none" else {}
    records = Map(Range(0, bounds.replicas - 1), Record(isr=replicas, **settings))
    model.domains["ReplicaSet"] = replicas
    model.variables(unread=(Map(model.epoch, records), "The records of each epoch that its leader has yet to apply."))
    model.controller_variables(late_copies=(replicas, "The followers that valid late requests would add or remove."))
    model.replica_variables(isr_response=(RESPONSE, "The AlterPartition response that is on its way to the leader."))


def _record_changes(model: Model) -> None:
    """Also those of a custom rule that replaces the store. Recording a change twice has no effect."""
    model.wrap("membership.store", recording_changes)
    shipped = model.rule("membership.store")

    def record_custom_changes() -> None:
        if model.rule("membership.store") is not shipped:
            model.wrap("membership.store", recording_changes)

    model.deferred.append(record_custom_changes)


def install(model: Model) -> None:
    features = model.features
    if features.isr_messages == "merged":
        return
    _declare(model)
    model.provide(_refused=REFUSALS[features.isr_refusal])
    _record_changes(model)
    model.override("membership.hears", is_current)
    if features.admission == "this-life":
        model.override("brokers.registered", outdate_earlier_life)
    model.on("become_leader", change_role)
    model.on("become_follower", change_role)
    model.on("forget", forget_messages)
    model.replace("propose_expansion", replace(model.get("propose_expansion"), fair_where=adds_active_follower))
    accepts = "controller_alters_isr"
    if features.isr_shrink == "leader-epoch":  # a leader ignores a response that names another leader epoch
        accepts = "controller_expands_isr"
        model.before("controller_shrinks_isr_in_new_epoch", receive_request)
    model.before(accepts, receive_request)
    model.after(accepts, respond)
    model.replace("leader_replays_partition", leader_learns_isr, leader_gives_up_request, leader_replays_partition)
    if features.known_metadata == "drops-request":
        model.replica_variables(known_record=(Bool(), "The metadata log has yet to bring the change last accepted."))
        model.add(leader_replays_known_change)
    model.add(propose_shrink_of_several, retry_alter_partition)
    model.add(controller_refuses_isr, controller_accepts_late_copy, change_partition_otherwise)
    model.optional |= _OPTIONAL
    proofs.install(model)
