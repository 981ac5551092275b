"""Lemmas that prove `Durability` (some replica has each committed record) for variants whose crashes lose no records.

The main proof shows that every electable replica has the commits, but here the controller may be left without one.
`state.visible[offset]` is the record first committed at an offset, and `keepers_of` says who cannot lose it.
"""

from __future__ import annotations

from tidegauge.model.kafka.core.state import State
from tidegauge.model.kafka.extension.context import features
from tidegauge.model.kafka.proofs.lemmas.commits import keepers_of
from tidegauge.model.kafka.proofs.lemmas.terms import Rules, each_broker
from tidegauge.model.language import Truth, all_of, any_of, lemma


@lemma
def some_replica_keeps_each_commit(state: State, *, rules: Rules) -> Truth:
    """Some assigned replica has each committed record, and no leader that it may yet follow would make it truncate
    that."""
    everyone = each_broker(state, rules)
    quorum = state.quorum
    # A broker is `intact` if no crash or reassignment may have taken its records. A removed one will delete them.
    are_retained = [
        broker.intact & (~quorum.removed.has(name) if features.reassignment != "none" else True)
        for name, broker in everyone
    ]
    # Both lists have a condition for each broker, and some broker must satisfy both.
    return all_of(
        any_of(state.visible[offset].is_none, *map(all_of, are_retained, keepers_of(state, everyone, offset)))
        for offset in state.visible
    )


@lemma
def leader_or_last_leader(state: State) -> Truth:
    """A leaderless partition has a last known leader."""
    return state.quorum.leader.is_some | state.quorum.last_leader.is_some
