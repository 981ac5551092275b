"""What every design must guarantee: `Durability` and `Agreement`, and with storage two facts about offsets.

Each function turns a symbolic state into a formula. `state.acknowledged[record]` is the offset at which a record was
acknowledged, if it was, and the keys of `state.visible` are all the offsets.
`keeps`, in `conditions.py`, says that a replica has a record.
"""

from __future__ import annotations

from tidegauge.model.kafka.conditions import agree_at, cases, is_true_leader, keeps
from tidegauge.model.kafka.situations import DIVERGENCE, LOSS
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Truth, all_of, any_of, implies, invariant, reachable
from tidegauge.model.language.values.sizeless import all_pairs


@invariant(exercised_by=LOSS)
def durability(state: State) -> Truth:
    """Every acknowledged record is in some replica's log, and in the leader's while that is up and has taken over."""
    is_in_some_log = all_of(
        implies(is_acknowledged, any_of(keeps(state, replica, offset, record) for replica in state.replicas))
        for record in state.acknowledged
        for offset, is_acknowledged in cases(state.acknowledged[record], state.visible)
    )
    return all_of(is_in_some_log, no_acknowledged_loss(state))


@invariant(exercised_by=DIVERGENCE)
def agreement(state: State) -> Truth:
    """No two replicas hold different records below both high watermarks."""

    def agree(one: Replica, other: Replica) -> Truth:
        left = state.replicas[one]
        right = state.replicas[other]
        return all_of(
            implies((at < left.high_watermark) & (at < right.high_watermark), agree_at(state, one, other, at))
            for at in left.log.offsets
        )

    return all_pairs(state.replicas, agree)


@invariant(exercised_by=LOSS)
def no_acknowledged_loss(state: State) -> Truth:
    """Every acknowledged record is in the current leader's log, at its offset."""
    # A true leader considers itself leader, and the controller agrees on both the leader and the epoch.
    return all_of(
        implies(is_true_leader(state, leader) & is_acknowledged, keeps(state, leader, offset, record))
        for leader in state.replicas
        for record in state.acknowledged
        for offset, is_acknowledged in cases(state.acknowledged[record], state.visible)
    )


@reachable
def record_acknowledged(state: State) -> Truth:
    """A record is acknowledged to its producer."""
    return any_of(state.acknowledged[record].is_some for record in state.acknowledged)


@invariant
def flushed_is_in_log(state: State) -> Truth:
    """The flushed offset is never beyond the log end."""
    return all_of(state.replicas[replica].flushed <= state.replicas[replica].log.length for replica in state.replicas)


@invariant
def log_start_in_range(state: State) -> Truth:
    """On every replica, log start offset <= high watermark <= log end offset."""
    return all_of(
        (state.replicas[replica].log_start <= state.replicas[replica].high_watermark)
        & (state.replicas[replica].high_watermark <= state.replicas[replica].log.length)
        for replica in state.replicas
    )


def describe_crash_limit(min_insync: int) -> str:
    """Complete "assuming that …". No protocol keeps a record whose every copy is destroyed."""
    # In a proof for all sizes, the bound is symbolic and the comparison is no bool.
    if (min_insync == 1) is True:
        return "no broker stops uncleanly (min.insync.replicas is 1)"
    return "fewer than min.insync.replicas brokers have stopped uncleanly and not yet rejoined the ISR"
