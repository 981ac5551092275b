"""Facts about the shipped machines that Kafka's own proof does not need, but an edit may.

A message with a `NotNone` field, for example, is a model error unless its sender is known to have a value for it. Each
fact is a lemma of its own, so that an edit loses only the fact that it breaks.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka.lemmas.terms import Rules, each_broker
from tidegauge.model.kafka.state import State
from tidegauge.model.language import Truth, all_of, implies, lemma


@lemma
def truncating_brokers_follow_a_leader(state: State, *, rules: Rules) -> Truth:
    """A broker that is truncating has a leader other than itself."""
    return all_of(
        implies(broker.own.truncating, broker.own.leader.is_some & ~broker.leads)
        for replica, broker in each_broker(state, rules)
    )


@lemma
def pending_proposals_are_of_leaders(state: State, *, rules: Rules) -> Truth:
    """A broker with a pending ISR change takes itself for the leader."""
    return all_of(broker.own.proposal.isr.is_empty | broker.leads for replica, broker in each_broker(state, rules))


@lemma
def known_epochs_have_begun(state: State, *, rules: Rules) -> Truth:
    """The controller has a leader epoch, and no broker has a later one, even while it is down."""
    epoch = state.quorum.leader_epoch
    return epoch.is_some & all_of(broker.epoch <= epoch for replica, broker in each_broker(state, rules))


LEMMAS: Final = (truncating_brokers_follow_a_leader, pending_proposals_are_of_leaders, known_epochs_have_begun)
