"""Helper invariants (lemmas) for Kafka's safety proof, each of which applies only with certain features switched on.

The proof shows that no step leads from a good state to a bad one. It considers every state that the lemmas allow, even
one that no run reaches. For example, once the model has eligible leader replicas (the ELR), it would consider a replica
that is in both the ISR and the ELR. `no_replica_is_in_isr_and_elr` rules that out.

Each of the three sections ends with a function `of_*`, which selects its lemmas for the spec's settings (`features`)
while the model is built. Every lemma is proved before use, so a wrong selection can lose a proof but not fake one.

`state.quorum` is the controller's state, and `state.requests[epoch]` has the leader and ISR that it announced for an
epoch. A broker's `own` has its variables, among them `proposal`, its pending AlterPartition request. The candidates
(`electable`) are the members of the ISR and the ELR.
"""

from __future__ import annotations

from collections.abc import Iterator

from tidegauge.model.kafka.conditions import electable, is_active, is_true_leader
from tidegauge.model.kafka.lemmas.controller import (
    eligible_replicas_fill_a_gap,
    isr_is_active,
    last_leader_needs_no_leader,
    leaderless_isr_is_minimal,
    no_replica_is_in_isr_and_elr,
    only_restarts_cost_candidates,
    valid_proposals_are_current,
)
from tidegauge.model.kafka.lemmas.crashes import clean_brokers_are_down, clean_stops_flush, leaders_register_first
from tidegauge.model.kafka.lemmas.terms import Broker, Rules, each_broker
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Truth, all_of, count, implies, lemma
from tidegauge.model.language.domains import leaves
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.study.extension.context import Selected, features
from tidegauge.model.study.extension.features import Features

# The controller


@lemma
def leader_knows_the_isr(state: State, *, rules: Rules) -> Truth:
    """Under ZooKeeper, the current leader's ISR is the controller's, unless a change is in flight."""
    quorum = state.quorum

    def is_settled(broker: Broker) -> Truth | bool:
        return broker.own.proposal.isr.is_empty if features.isr_change == "in-flight" else True

    # The second half covers a leader that has yet to hear of its election: the ISR announced to it must be current.
    return all_of(
        implies(is_true_leader(state, replica) & is_settled(broker), broker.own.isr == quorum.isr)
        & implies(broker.may_start(epoch) & (quorum.leader_epoch == epoch), state.requests[epoch].isr == quorum.isr)
        for replica, broker in each_broker(state, rules)
        for epoch in state.requests
    )


@lemma
def isr_stays_active(state: State) -> Truth:
    """No member of the ISR is fenced, shutting down or removed, even while the controller passes over all of them."""
    return state.quorum.isr.all(lambda member: is_active(state, member))


def of_controller(features: Selected) -> Iterator[PredicateFunction]:
    # Switching the ELR off and on leaves a stale ISR, ELR and last known leader, so only two lemmas apply.
    if features.has_elr_switch:
        yield from (isr_is_active, valid_proposals_are_current)
        return
    if features.controller == "kraft":
        yield isr_is_active
        # The controller may elect nobody from an ISR whose members have all lost their log directories.
        may_pass_over_all = features.offline_replicas == "unfenced" and features.has_eligible_replicas
        yield isr_stays_active if may_pass_over_all else leaderless_isr_is_minimal
    elif features.uses_epoch_caches:
        yield leader_knows_the_isr
    if features.has_last_leader:
        yield last_leader_needs_no_leader
    if features.has_eligible_replicas:
        yield from (eligible_replicas_fill_a_gap, no_replica_is_in_isr_and_elr)
        # Counting candidates shows that no election has to look beyond the ELR. The rule "eligible" never does so
        # anyway. A change of min ISR empties the ELR without any restart, which makes the count false.
        if features.crash != "none" and features.election != "eligible" and features.min_insync_change == "none":
            yield only_restarts_cost_candidates
    if features.isr_change == "in-flight":
        yield valid_proposals_are_current


# Brokers


@lemma
def responses_are_awaited(state: State, *, rules: Rules) -> Truth:
    """A fetch response that a follower will accept is from its current leader and for its current log end, and has
    a record or a diverging epoch, not both."""
    return all_of(
        _is_well_formed(broker, replica, leader, rules)
        for replica, broker in each_broker(state, rules)
        for leader in state.replicas
    )


def _is_well_formed(broker: Broker, replica: Replica, leader: Replica, rules: Rules) -> Truth:
    """State `responses_are_awaited` for the slot that holds the response from `leader` to the follower `replica`."""
    own = broker.own
    response = broker.own.answers[leader]
    # With no response in flight, every field has its lowest value.
    is_blank = all_of(getattr(response, leaf.path.names[0]) == leaf.domain.low for leaf in leaves(response._domain))
    # `diverges_at` is set if the response tells the follower to truncate. A follower that is still `truncating` gets
    # only such a response. No other follower gets one, unless caches can keep epochs without records.
    return is_blank | all_of(
        replica != leader,
        own.leader == leader,
        response.fetched_from == own.log.length,
        implies(own.truncating, response.diverges_at.is_some),
        rules.keeps_empty_epochs or implies(response.diverges_at.is_some, own.truncating),
        implies(response.diverges_at.is_some, response.record.is_none & (response.high_watermark == 0)),
        implies(response.record.is_some, response.epoch.is_some & ~own.log.is_full),
    )


@lemma
def removed_replicas_are_no_candidates(state: State) -> Truth:
    """Only a replica that a reassignment has removed deletes its log, and it is then in neither the ISR nor the ELR."""
    quorum = state.quorum
    return quorum.deleting.minus(quorum.removed).is_empty & quorum.removed.all(
        lambda replica: ~electable(state).has(replica)
    )


@lemma
def deleted_replicas_never_lead(state: State, *, rules: Rules) -> Truth:
    """A replica that has deleted its log leads no epoch that it was elected for earlier."""
    # `leaderships` says of each epoch whether the broker may lead it. A deleted log is not `intact`.
    return all_of(
        implies(may, broker.intact)
        for replica, broker in each_broker(state, rules)
        for epoch, may in broker.leaderships
    )


def of_brokers(features: Features) -> Iterator[PredicateFunction]:
    if features.crash != "none" and features.request_fencing == "registration":
        yield leaders_register_first
    if features.restart == "as-stopped":
        yield clean_brokers_are_down
    if features.fetch_answers == "may-be-late":
        yield responses_are_awaited
    if features.reassignment != "none":
        yield from (removed_replicas_are_no_candidates, deleted_replicas_never_lead)


# Operations


@lemma
def last_leader_is_assigned(state: State) -> Truth:
    """Nothing is removed from a leaderless partition, so its last known leader is still assigned."""
    return ~state.quorum.removed.has(state.quorum.last_leader)


@lemma
def recovered_is_in_log(state: State) -> Truth:
    """Only records of the log count as recovered."""
    # The records below `recovered` survived a process crash in the page cache, and count as if they were flushed.
    return all_of(state.replicas[replica].recovered <= state.replicas[replica].log.length for replica in state.replicas)


@lemma
def unflushed_restarts_cost_one_candidate(state: State, *, crashes: int, min_insync: int) -> Truth:
    """A running broker with recovered records has restarted, and that restart cost no candidate but itself."""
    # This sharpens `only_restarts_cost_candidates`. With min ISR 2, if A's restart was the only one, some candidate
    # other than A remains, even once A has rejoined. That matters because a power loss can still take A's records.
    # Unlike that lemma, this one takes every broker that is down for crashed, and needs known bounds for `min`.
    restarts = crashes - state.crashes_left - count(~state.replicas[name].up for name in state.replicas)
    wanted = min(min_insync, len(list(state.replicas)))
    return all_of(
        implies(
            state.replicas[replica].up & (state.replicas[replica].recovered > 0),
            (restarts > 0) & (electable(state).without(replica).size + restarts >= wanted),
        )
        for replica in state.replicas
    )


def of_operations(features: Features) -> Iterator[PredicateFunction]:
    # A controller that passes over the whole ISR can leave a removed leader as the last known one.
    if (
        features.reassignment_cancels == "any-time"
        and features.has_last_leader
        and features.offline_replicas == "fenced"
    ):
        yield last_leader_is_assigned
    if features.page_cache == "until-shutdown":
        yield clean_stops_flush
    # Recovered records matter only if the page cache survives a crash, and records must be flushed to count.
    if features.page_cache == "survives" and features.flush == "before-it-counts":
        yield recovered_is_in_log
        if features.has_eligible_replicas:
            yield unflushed_restarts_cost_one_candidate
