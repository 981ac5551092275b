"""This file exists only for earlier releases. A checkpoint is identified by the staged formulas, and with deletion
these invariants were released with their terms in another grouping. Each says the same as its namesake.

A staged formula is the expression that a function builds, so even the order of its terms matters. `deletion.py` looks
up `REGROUPED` by an invariant's name. `listed` and `numbered` are `map` and `enumerate` for logs of unknown size.
"""

from __future__ import annotations

from functools import partial
from typing import Final

from tidegauge.model.kafka.conditions import agree_at, is_true_leader, presumes_leadership
from tidegauge.model.kafka.properties import no_acknowledged_loss
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import SetValue, Truth, all_of, any_of, implies, minimum
from tidegauge.model.language.values.sizeless import all_pairs, listed, numbered
from tidegauge.model.study.core.rules import Brokers
from tidegauge.model.study.roles.logs import has_committed, has_copy


def weak_isr(state: State, *, brokers: Brokers) -> Truth:
    return all_of(_agrees_with(state, leader, state.replicas[leader].isr, brokers) for leader in state.replicas)


def strong_isr(state: State, *, brokers: Brokers) -> Truth:
    return all_of(_agrees_with(state, leader, state.quorum.isr, brokers) for leader in state.replicas)


def _agrees_with(state: State, leader: Replica, isr: SetValue, brokers: Brokers) -> Truth:
    """If the replica takes itself for leader, each running member of the ISR has every record that it has committed."""
    leads = presumes_leadership(state, leader)
    below = listed(partial(has_committed, state, leader), state.replicas[leader].log.offsets)

    def has_all(member: Replica, *premises: Truth | bool) -> Truth:
        return all_of(
            implies(all_of(leads, is_below, *premises), has_copy(state, leader, member, offset))
            for offset, is_below in numbered(below)
        )

    return all_of(has_all(member, isr.has(member), brokers.works(state, member)) for member in state.replicas)


def no_divergence_below_high_watermark(state: State) -> Truth:
    # Two replicas that have truncated for the same epoch hold the same records below both high watermarks.
    def do_not_diverge(one: Replica, other: Replica) -> Truth:
        broker = state.replicas[one]
        peer = state.replicas[other]
        settled = broker.leader_epoch.is_some & ~broker.truncating & peer.leader_epoch.is_some & ~peer.truncating
        comparisons = numbered(listed(partial(agree_at, state, one, other), broker.log.offsets))
        end = minimum(broker.high_watermark, peer.high_watermark)
        same_epoch = broker.leader_epoch == peer.leader_epoch
        return implies(settled & same_epoch, all_of(implies(offset < end, is_same) for offset, is_same in comparisons))

    return all_pairs(state.replicas, do_not_diverge)


def loss_is_certain(state: State) -> Truth:
    # Any working leader lacks an acknowledged record, so a counterexample is a recovery without loss.
    is_led = any_of(is_true_leader(state, leader) for leader in state.replicas)
    return implies(is_led, ~no_acknowledged_loss(state))


REGROUPED: Final = {
    formula.__name__: formula for formula in (weak_isr, strong_isr, no_divergence_below_high_watermark, loss_is_certain)
}
