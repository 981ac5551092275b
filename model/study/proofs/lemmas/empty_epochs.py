"""Lemmas of the safety proof for variants in which a former leader keeps a leftover entry in its epoch cache.

The entry is for an epoch in which that leader wrote nothing, so no log has the epoch. `state.requests` is keyed by
epoch, and a broker's `own` has its variables.

`has_leftover` says that a broker which does not lead has such an entry at its log end. Its next fetch may name that
epoch, so the proof must know that no record has it and that nobody may still write one (`is_empty_epoch`).
"""

from __future__ import annotations

from tidegauge.model.kafka.lemmas.terms import Broker, Rules, each_broker, is_empty_epoch
from tidegauge.model.kafka.state import Epoch, State
from tidegauge.model.language import Truth, all_of, implies, lemma


@lemma
def leftover_epochs_stay_empty(state: State, *, rules: Rules) -> Truth:
    """If a follower's cache has an epoch that its log has not, that is its latest, and no log has it or ever will."""
    everyone = each_broker(state, rules)
    return all_of(
        implies(broker.has_leftover(epoch), is_empty_epoch(everyone, epoch) & _ends_before(broker, epoch))
        for replica, broker in everyone
        for epoch in state.requests
    )


@lemma
def leftover_epochs_are_truncated(state: State, *, rules: Rules) -> Truth:
    """Truncation removes such an epoch, unless the log is empty."""
    return all_of(
        implies(broker.has_leftover(epoch) & broker.epoch.is_some, broker.own.truncating | broker.own.log.is_empty)
        for replica, broker in each_broker(state, rules)
        for epoch in state.requests
    )


def _ends_before(broker: Broker, epoch: Epoch) -> Truth:
    log = broker.own.log
    return all_of(implies(log.has(offset), log[offset].epoch < epoch) for offset in log.offsets)
