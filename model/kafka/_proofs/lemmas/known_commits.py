"""What a broker has learned to be committed, its leaders have. Retention and high watermark checkpoints rely on it."""

from __future__ import annotations

from tidegauge.model.kafka._proofs.lemmas.commits import settled_commits
from tidegauge.model.kafka._proofs.lemmas.terms import Broker, Rules, each_broker
from tidegauge.model.kafka.core.state import Epoch, State
from tidegauge.model.language import Number, Truth, all_of, any_of, implies, lemma, where
from tidegauge.model.language._internal.sizeless import listed


def _committed_ends(broker: Broker) -> list[tuple[Number, Epoch]]:
    """Offsets below which the broker has learned that everything is committed, each with the epoch that it was in."""
    late = [
        (where(each.epoch.is_some & each.last_epoch.is_none, each.offset, 0), each.epoch)
        for each in broker.late_fetches
    ]
    return [*((mark, broker.floor) for mark in broker.high_watermarks), *late]


@lemma
def leaders_have_known_commits(state: State, *, rules: Rules) -> Truth:
    """What a broker knows to be committed is on every possible leader of its epoch or a later one."""
    everyone = each_broker(state, rules)

    def is_known(offset: Number) -> Truth:
        kept = listed(lambda since: (since, settled_commits(state, everyone, offset, since)[1]), state.requests)
        return all_of(
            implies(offset < end, state.visible[offset].is_some & any_of(has & (since <= epoch) for since, has in kept))
            for replica, broker in everyone
            for end, epoch in _committed_ends(broker)
        )

    return all_of(is_known(offset) for offset in state.visible)
