"""Lemmas about the controller's state, `state.quorum`.

A proof by induction considers every state that the lemmas allow, even one that no run reaches, such as a replica that
is in both the ISR and the eligible leader replicas (ELR). The members of those two are the candidates (`electable`).
A broker's `proposal` is its pending AlterPartition request.
"""

from __future__ import annotations

from tidegauge.model.kafka.conditions import electable, is_active, is_enough, is_up_to_date
from tidegauge.model.kafka.layout import layout
from tidegauge.model.kafka.lemmas.terms import Rules, each_broker
from tidegauge.model.kafka.state import State
from tidegauge.model.language import Truth, all_of, count, implies, lemma, minimum, none


@lemma
def isr_is_active(state: State) -> Truth:
    """While there is a leader, no member of the ISR is fenced, shutting down or removed."""
    return implies(state.quorum.leader.is_some, state.quorum.isr.all(lambda member: is_active(state, member)))


@lemma
def leaderless_isr_is_minimal(state: State) -> Truth:
    """Without a leader, KRaft's ISR is empty, or keeps one member where there are no eligible leader replicas, unless
    the controller has passed over members whose directories have failed."""
    quorum = state.quorum
    # With an ELR, the last member leaves the ISR like any other. Without one, it stays so that it can be elected again.
    is_minimal = quorum.isr.size == (0 if layout.has_eligible_replicas else 1)
    # Here a broker stays unfenced when its log directory fails, so the ISR may consist of any number of such brokers.
    if layout.has_failed_directories:
        is_minimal |= quorum.isr.minus(quorum.lost_directories).is_empty
    return implies(quorum.leader == none, is_minimal)


@lemma
def last_leader_needs_no_leader(state: State) -> Truth:
    """There is a last known leader only while there is no leader."""
    return state.quorum.leader.is_none | state.quorum.last_leader.is_none


@lemma
def no_replica_is_in_isr_and_elr(state: State) -> Truth:
    """No replica is in both the ISR and the ELR."""
    return state.quorum.isr.intersection(state.quorum.eligible).is_empty


@lemma
def eligible_replicas_fill_a_gap(state: State, *, min_insync: int) -> Truth:
    """Replicas are eligible only while the ISR is too small, and at most one if one replica is enough."""
    quorum = state.quorum
    # If an operator can change min.insync.replicas, use its current value.
    wanted = quorum.min_insync if layout.can_change_min_isr else min_insync
    # With min ISR 1, the ISR is too small only when it is empty, so only its last member becomes eligible.
    return implies(is_enough(state, quorum.isr, min_insync), quorum.eligible.is_empty) & implies(
        wanted == 1, quorum.eligible.size <= 1
    )


@lemma
def only_restarts_cost_candidates(state: State, *, crashes: int, min_insync: int) -> Truth:
    """The ISR and the eligible replicas fall short of min.insync.replicas by at most one for each unclean restart,
    but a reassignment may leave just one of them."""
    # Take min ISR 2 and the ISR {A, B}. If A is fenced, it moves to the ELR, and there are still two candidates. If A
    # restarts after a crash, it may have lost records, and leaves the ELR. That makes one candidate and one restart.
    replicas = [state.replicas[replica] for replica in state.replicas]
    # Count the brokers that are down after a crash. If the model marks clean shutdowns, those do not count.
    crashed = count(~own.up & ~own.clean if layout.marks_clean_stops else ~own.up for own in replicas)
    # Each crash so far has been followed by a restart, unless its broker is still down.
    restarts = crashes - state.crashes_left - crashed
    wanted = minimum(min_insync, len(replicas)) if not layout.can_reassign else 1
    return (restarts >= 0) & (electable(state).size + restarts >= wanted)


@lemma
def valid_proposals_are_current(state: State, *, rules: Rules) -> Truth:
    """An AlterPartition request that can still be applied is the current leader's, for the current ISR."""
    # A request `stands` while its epochs are current.
    if rules._is_weakened:  # its sender may have resigned or crashed since
        return all_of(
            implies(broker.own.proposal.stands, (state.quorum.leader == replica) & broker.own.proposal.isr.has(replica))
            & implies(broker.own.proposal.stands & broker.up, broker.epoch == state.quorum.leader_epoch)
            & implies(broker.own.proposal.stands & broker.leads, is_up_to_date(state, replica))
            for replica, broker in each_broker(state, rules)
        )
    return all_of(
        implies(broker.own.proposal.stands, is_up_to_date(state, replica) & broker.own.proposal.isr.has(replica))
        for replica, broker in each_broker(state, rules)
    )


@lemma
def leader_is_unfenced(state: State) -> Truth:
    """Fencing the leader ends its epoch."""
    return all_of(implies(state.quorum.leader == each, ~state.quorum.fenced.has(each)) for each in state.replicas)
