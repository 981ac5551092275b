"""Step 4: the current leader waits for every replica that the controller may elect next."""

from __future__ import annotations

from tidegauge.model.kafka.lemmas.terms import Broker, Rules, brokers, electable, pairs
from tidegauge.model.kafka.state import State, is_active, is_enough, is_true_leader
from tidegauge.model.language import Truth, all_of, any_of, count, declares, implies, lemma, none


@lemma
def leader_is_in_its_isr(state: State) -> Truth:
    """The controller's leader is in the ISR."""
    return all_of(implies(state.quorum.leader == replica, state.quorum.isr.has(replica)) for replica in state.replicas)


@lemma
def leaders_count_themselves(state: State, *, rules: Rules) -> Truth:
    """A leader is in the ISR that it is sent, and stays in its own ISR."""
    return all_of(
        implies(broker.may_start(epoch), state.requests[epoch].isr.has(replica))
        & implies(broker.leads, broker.own.isr.has(replica))
        for replica, broker in brokers(state, rules)
        for epoch in state.requests
    )


@lemma
def leader_is_not_fenced(state: State) -> Truth:
    """KRaft's leader is not fenced."""
    return all_of(
        implies(state.quorum.leader == replica, ~state.quorum.fenced.has(replica)) for replica in state.replicas
    )


@lemma
def isr_is_active(state: State) -> Truth:
    """While there is a leader, no member of the ISR is fenced, shutting down or removed."""
    return implies(state.quorum.leader.is_some, state.quorum.isr.all(lambda member: is_active(state, member)))


@lemma
def leaderless_isr_is_minimal(state: State) -> Truth:
    """Without a leader, KRaft's ISR is empty, or keeps one member where there are no eligible leader replicas."""
    quorum = state.quorum
    return implies(quorum.leader == none, quorum.isr.size == (0 if declares(quorum, "eligible") else 1))


@lemma
def leader_knows_the_isr(state: State, *, rules: Rules) -> Truth:
    """Under ZooKeeper the current leader is sent the controller's ISR, and has it unless a change is in flight."""
    quorum = state.quorum

    def is_settled(broker: Broker) -> Truth | bool:
        return broker.own.proposal.isr.is_empty if declares(broker.own, "proposal") else True

    return all_of(
        implies(is_true_leader(state, replica) & is_settled(broker), broker.own.isr == quorum.isr)
        & implies(broker.may_start(epoch) & (quorum.leader_epoch == epoch), state.requests[epoch].isr == quorum.isr)
        for replica, broker in brokers(state, rules)
        for epoch in state.requests
    )


@lemma
def valid_proposals_are_current(state: State, *, rules: Rules) -> Truth:
    """An AlterPartition request that can still be applied is the current leader's, for the current ISR."""
    return all_of(
        implies(
            broker.own.proposal.stands,
            all_of(
                is_true_leader(state, replica), broker.own.isr == state.quorum.isr, broker.own.proposal.isr.has(replica)
            ),
        )
        for replica, broker in brokers(state, rules)
    )


@lemma
def eligible_replicas_fill_a_gap(state: State, *, min_insync: int) -> Truth:
    """Replicas are eligible only while the ISR is too small, and at most one if one replica is enough."""
    quorum = state.quorum
    return implies(is_enough(state, quorum.isr, min_insync), quorum.eligible.is_empty) & implies(
        min_insync == 1, quorum.eligible.size <= 1
    )


@lemma
def last_leader_needs_no_leader(state: State) -> Truth:
    """There is a last known leader only while there is no leader."""
    return state.quorum.leader.is_none | state.quorum.last_leader.is_none


@lemma
def only_restarts_cost_candidates(state: State, *, crashes: int, min_insync: int) -> Truth:
    """The ISR and the eligible replicas fall short of min.insync.replicas by at most one for each unclean restart."""
    replicas = [state.replicas[replica] for replica in state.replicas]
    crashed = count(~own.up & ~own.clean if declares(own, "clean") else ~own.up for own in replicas)
    restarts = crashes - state.crashes_left - crashed
    return (restarts >= 0) & (electable(state).size + restarts >= min(min_insync, len(replicas)))


@lemma
def clean_brokers_are_down(state: State, *, rules: Rules) -> Truth:
    """The mark of a clean shutdown is gone once the broker runs again."""
    return all_of(implies(broker.own.clean, ~broker.up) for replica, broker in brokers(state, rules))


@lemma
def removed_replicas_are_no_candidates(state: State, *, rules: Rules) -> Truth:
    """Only a removed replica deletes its log, and a removed replica is neither in the ISR nor eligible."""
    quorum = state.quorum
    return quorum.deleting.minus(quorum.removed).is_empty & quorum.removed.all(
        lambda replica: ~electable(state).has(replica)
    )


@lemma
def deleted_replicas_never_lead(state: State, *, rules: Rules) -> Truth:
    """A replica that has deleted its log leads no epoch that it was elected for earlier."""
    return all_of(
        implies(may, broker.intact) for replica, broker in brokers(state, rules) for epoch, may in broker.leaderships
    )


@lemma
def leader_waits_for_candidates(state: State, *, rules: Rules) -> Truth:
    """While the current leader can commit, every candidate is in its maximal ISR."""
    return all_of(
        implies(is_true_leader(state, leader) & ahead.has_enough & behind.is_candidate, ahead.maximal_isr.has(follower))
        for leader, ahead, follower, behind in pairs(state, rules)
    )


@lemma
def new_leader_will_wait_for_candidates(state: State, *, rules: Rules) -> Truth:
    """If a newly elected leader is sent an ISR that can commit, every candidate is in it."""
    everyone = brokers(state, rules)
    return all_of(
        implies(
            (state.quorum.leader_epoch == epoch)
            & any_of([broker.may_start(epoch) for _, broker in everyone])
            & is_enough(state, state.requests[epoch].isr, rules.smallest_isr),
            all_of(
                implies(broker.is_candidate, state.requests[epoch].isr.has(replica)) for replica, broker in everyone
            ),
        )
        for epoch in state.requests
    )
