"""Lemmas about brokers that stop and restart.

A broker is in `state.recovering` from an unclean stop until it rejoins the ISR. If fewer than min ISR are, then the ISR
or the eligible leader replicas (ELR) include one that has lost nothing.
"""

from __future__ import annotations

from tidegauge.model.kafka.conditions import electable
from tidegauge.model.kafka.layout import get_rule, layout
from tidegauge.model.kafka.lemmas.commits import keepers_of
from tidegauge.model.kafka.lemmas.terms import Rules, each_broker
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Truth, all_of, any_of, implies, lemma, minimum
from tidegauge.model.language.values.sizeless import key_count


@lemma
def leaders_register_first(state: State) -> Truth:
    """A broker that restarts does not lead in an epoch for which it was elected before the restart."""
    initial = get_rule("initial")  # a given initial state may name a leader that has just started
    # `registration` is the leader epoch that was current when the broker registered after its restart.
    return all_of(
        implies(
            state.replicas[replica].up & (state.replicas[replica].registration == epoch),
            (state.requests[epoch].leader != replica) | (initial is not None and epoch == initial.leader_epoch),
        )
        for replica in state.replicas
        for epoch in state.requests
    )


@lemma
def clean_brokers_are_down(state: State, *, rules: Rules) -> Truth:
    """The mark of a clean shutdown is gone once the broker runs again."""
    return all_of(implies(broker.own.clean, ~broker.up) for replica, broker in each_broker(state, rules))


@lemma
def clean_stops_flush(state: State) -> Truth:
    """A broker with the mark of a clean shutdown is down, and has flushed its whole log."""

    def is_right(replica: Replica) -> Truth:
        own = state.replicas[replica]
        return implies(own.clean, ~own.up & (own.flushed >= own.log.length))

    return all_of(is_right(replica) for replica in state.replicas)


@lemma
def stopped_brokers_are_recovering(state: State, *, min_insync: int) -> Truth:
    """Every broker that is down after an unclean stop is recovering, and fewer than min.insync.replicas are."""

    def is_counted(replica: Replica) -> Truth:
        own = state.replicas[replica]
        # Only with `restart=as-stopped` does a broker have the flag `clean`, for being down after a clean shutdown.
        return any_of(own.up, state.recovering.has(replica), own.clean if layout.marks_clean_stops else False)

    return all_of(state.recovering.size < min_insync, all_of(is_counted(replica) for replica in state.replicas))


@lemma
def one_candidate_is_intact(state: State, *, min_insync: int) -> Truth:
    """The ISR, the ELR and the recovering brokers together have min.insync.replicas members, so the ISR or the ELR has
    one that is not recovering."""
    return electable(state).union(state.recovering).size >= minimum(min_insync, key_count(state.replicas))


@lemma
def some_replica_keeps_each_commit(state: State, *, rules: Rules) -> Truth:
    """Some assigned replica has each committed record, and no leader that it may yet follow would make it truncate
    that."""
    everyone = each_broker(state, rules)
    quorum = state.quorum
    # A broker is `intact` if no crash or reassignment may have taken its records. A removed one will delete them.
    are_retained = [
        broker.intact & (~quorum.removed.has(name) if layout.can_reassign else True) for name, broker in everyone
    ]
    # Both lists have a condition for each broker, and some broker must satisfy both.
    return all_of(
        any_of(state.visible[offset].is_none, *map(all_of, are_retained, keepers_of(state, everyone, offset)))
        for offset in state.visible
    )
