"""Facts about Kafka that only a design needs which says what a crash takes, by restating `may_lack`.

Kafka elects only a broker that has lost nothing. A design that compares logs instead must know that the longest one
has every commit, and who may still be recovering. Each fact is a lemma of its own, as a design may break some.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka.conditions import electable
from tidegauge.model.kafka.lemmas.terms import Rules, each_broker
from tidegauge.model.kafka.state import State
from tidegauge.model.language import Truth, all_of, implies, lemma


@lemma
def commits_form_a_prefix(state: State) -> Truth:
    """If an offset is committed, so is every lower one."""
    return all_of(
        implies((low < high) & state.visible[high].is_some, state.visible[low].is_some)
        for high in state.visible
        for low in state.visible
    )


@lemma
def recovering_brokers_are_few(state: State, *, min_insync: int) -> Truth:
    """Fewer than min.insync.replicas brokers are recovering."""
    return all_of(state.recovering.size < min_insync)


@lemma
def recovering_brokers_cannot_lead(state: State, *, rules: Rules) -> Truth:
    """A recovering broker may lead no epoch. Once it has restarted, it is in neither the ISR nor the ELR."""
    return all_of(
        implies(
            state.recovering.has(replica),
            all_of(~(broker.up & electable(state).has(replica)), (~broker.may_lead(epoch) for epoch in state.requests)),
        )
        for replica, broker in each_broker(state, rules)
    )


LEMMAS: Final = (commits_form_a_prefix, recovering_brokers_are_few, recovering_brokers_cannot_lead)
