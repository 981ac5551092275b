"""ISR changes by AlterPartition (KIP-497): request, decision and response are separate steps."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from tidegauge.model.kafka._display import controller as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka._proofs.lemmas.terms import Rules, each_broker
from tidegauge.model.kafka.core.controller import as_it_was
from tidegauge.model.kafka.core.leader import may_join, may_leave
from tidegauge.model.kafka.core.rules import CaughtUp, IsrExpansion, Membership, Positions
from tidegauge.model.kafka.core.state import Replica, State, is_true_leader, is_up_to_date, presumes_leadership
from tidegauge.model.kafka.mechanisms.replication.positions import forget_request
from tidegauge.model.language import (
    Bool,
    Record,
    Set,
    SetValue,
    Truth,
    action,
    all_of,
    implies,
    invariant,
    lemma,
    require,
)
from tidegauge.model.language._internal.sizeless import in_turn


@action(describe=text.tell_propose_isr, draws=text.draw_propose_isr, fair="weak")
def propose_shrink(
    state: State, leader: Replica, follower: Replica, *, caught_up: CaughtUp, membership: Membership
) -> None:
    """The leader asks the controller to remove a follower from the ISR; one request at a time."""
    require(follower != leader)
    require(presumes_leadership(state, leader))
    require(may_leave(state, leader, follower, caught_up))
    _propose(state, leader, state.replicas[leader].isr.without(follower), membership)


@action(describe=text.tell_propose_isr, draws=text.draw_propose_isr, fair="weak")
def propose_expansion(
    state: State,
    leader: Replica,
    follower: Replica,
    *,
    caught_up: CaughtUp,
    isr_expansion: IsrExpansion,
    membership: Membership,
) -> None:
    """The leader asks the controller to add a follower to the ISR."""
    require(follower != leader)
    require(presumes_leadership(state, leader))
    require(may_join(state, leader, follower, caught_up, isr_expansion))
    _propose(state, leader, state.replicas[leader].isr.including(follower), membership)


def _propose(state: State, leader: Replica, isr: SetValue, membership: Membership) -> None:
    """One request at a time. It stands if the leader knows the partition as it is."""
    replica = state.replicas[leader]
    require(replica.proposal.isr.is_empty)
    require(membership.hears(state, leader))
    replica.proposal.isr = isr
    replica.proposal.stands = is_up_to_date(state, leader)


@action(describe=text.tell_controller_alters_isr, draws=text.draw_controller_alters_isr, fair="weak")
def controller_alters_isr(state: State, leader: Replica, *, membership: Membership) -> None:
    """The controller applies an AlterPartition request, unless the partition has changed since it was sent."""
    proposal = state.replicas[leader].proposal
    require(membership.stands(state, leader))
    require(membership.admits(state, proposal.isr))
    membership.store(state, proposal.isr)


@action(describe=text.tell_leader_learns_isr, draws=text.draw_leader_learns_isr, fair="weak")
def leader_learns_isr(state: State, leader: Replica, *, membership: Membership) -> None:
    """The AlterPartition response arrives, accepted or rejected, and the leader adopts the controller's ISR."""
    replica = state.replicas[leader]
    require(is_true_leader(state, leader))
    require(~replica.proposal.isr.is_empty)
    require(~(membership.stands(state, leader) & membership.admits(state, replica.proposal.isr)))
    replica.isr = state.quorum.isr
    forget_request(replica)


@action(describe=text.tell_leader_learns_isr, draws=text.draw_leader_learns_isr, fair="weak")
def leader_replays_partition(state: State, leader: Replica, *, membership: Membership, positions: Positions) -> None:
    """The leader learns the current ISR, from the AlterPartition response or the metadata log."""
    replica = state.replicas[leader]
    is_answered = ~replica.proposal.isr.is_empty & ~(
        membership.stands(state, leader) & membership.admits(state, replica.proposal.isr)
    )
    require(is_true_leader(state, leader))
    require(is_answered | (replica.isr != state.quorum.isr))
    replica.isr = state.quorum.isr
    positions.learned(replica)
    forget_request(replica)


# Which requests the controller applies


def outdating_proposals(store: Callable[[State, SetValue], None]) -> Callable[[State, SetValue], None]:
    """KIP-497: whatever changes the partition changes its epoch, and requests that name an older one are refused."""

    def store_and_outdate(state: State, isr: SetValue) -> None:
        store(state, isr)
        for leader in in_turn(state.replicas):
            state.replicas[leader].proposal.stands = False

    return store_and_outdate


def of_the_leader(state: State, leader: Replica) -> Truth:
    """A mutation: it is enough that the request comes from the leader of this epoch."""
    proposal = state.replicas[leader].proposal
    return is_true_leader(state, leader) & ~proposal.isr.is_empty & (proposal.isr != state.quorum.isr)


@invariant
def requests_stand_for_now(state: State) -> Truth:
    """KIP-497: an AlterPartition request that can still be applied is from the current leader, which knows the current
    ISR."""
    return all_of(
        implies(state.replicas[leader].proposal.stands, is_up_to_date(state, leader)) for leader in state.replicas
    )


REQUESTS: Final = (propose_shrink, propose_expansion, leader_replays_partition)
_UNDER_ZOOKEEPER: Final = (propose_shrink, propose_expansion, controller_alters_isr, leader_learns_isr)

REQUEST_CHECKS: Final = {"partition-epoch": as_it_was, "leader-epoch": of_the_leader}

FEATURES: Final = (
    Feature(
        "isr_change",
        ("instant", "in-flight"),
        "whether ISR changes are atomic or AlterPartition requests",
        ("synchrony=position",),
    ),
    Feature(
        "request_check",
        tuple(REQUEST_CHECKS),
        "which epoch the controller validates in an AlterPartition request",
        ("isr_change=in-flight",),
    ),
)


@lemma
def valid_proposals_are_current(state: State, *, rules: Rules) -> Truth:
    """An AlterPartition request that can still be applied is the current leader's, for the current ISR."""
    return all_of(
        implies(broker.own.proposal.stands, is_up_to_date(state, replica) & broker.own.proposal.isr.has(replica))
        for replica, broker in each_broker(state, rules)
    )


def install(model: Model) -> None:
    features = model.features
    if features.isr_change == "instant":
        return
    model.replica_variables(
        proposal=(Record(isr=Set(model.replica), stands=Bool()), "A leader's pending AlterPartition request.")
    )
    if features.isr_messages == "merged":
        model.wrap("membership.store", outdating_proposals)
    model.override("membership.stands", REQUEST_CHECKS[features.request_check])
    model.replace("leader_shrinks_isr")
    if features.controller == "kraft":  # which has added the controller's side
        model.replace("leader_expands_isr", *REQUESTS)
    else:
        model.replace("leader_expands_isr", *_UNDER_ZOOKEEPER)
    if features.has_registrations:
        model.add(requests_stand_for_now)
    model.add(valid_proposals_are_current)
