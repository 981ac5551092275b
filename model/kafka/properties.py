"""What every design must guarantee: `Durability` and `Agreement`, and with storage two facts about offsets.

Each function turns a symbolic state into a formula. `state.acknowledged[record]` is the offset at which a record was
acknowledged, if it was, and the keys of `state.visible` are all the offsets. `keeps` says that a replica has a record.
"""

from __future__ import annotations

from collections.abc import Iterable

from tidegauge.model.kafka.conditions import holds_the_same, is_true_leader
from tidegauge.model.kafka.layout import layout, rules
from tidegauge.model.kafka.situations import DIVERGENCE, LOSS
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Number, Truth, all_of, any_of, implies, invariant, reachable
from tidegauge.model.language.values.sizeless import all_pairs, listed


def cases(value: Number, values: Iterable[Number]) -> Iterable[tuple[Number, Truth]]:
    """Return pairs of a value to examine and the condition under which it applies, for an optional offset or record.

    Usually one pair will do: the variable itself, provided that it is set. With deletion, each possible constant gets a
    pair, as in `[(0, value == 0), (1, value == 1)]`.
    """
    if layout.excuses_deleted:
        return listed(lambda case: (case, value == case), values)  # the rules of deletion take constants
    return [(value, value.is_some)]


def keeps(state: State, replica: Replica, offset: Number | int, record: Number) -> Truth:
    """The record is in the replica's log, at this offset."""
    log = state.replicas[replica].log
    if layout.excuses_deleted:  # A record that was deleted on purpose is exempt.
        holds = rules.is_stored(state, replica, offset) & (log[offset].id == record)
        return any_of(rules._may_lack(state, replica, offset, record), holds)
    return log.has(offset) & (log[offset].id == record)


def agree_at(state: State, one: Replica, other: Replica, offset: int) -> Truth:
    """Both replicas hold the same record at this offset."""
    if layout.excuses_deleted:
        # Any deletion on purpose is exempt, as a lagging replica may have fetched a gap and not yet its cause.
        log = state.replicas[one].log
        other_log = state.replicas[other].log
        in_log = rules.is_stored(state, one, offset)
        in_other_log = rules.is_stored(state, other, offset)
        return all_of(
            implies(in_log & in_other_log, log[offset] == other_log[offset]),
            implies(in_log & ~in_other_log, state.deleted_records.has(log[offset].id)),
            implies(in_other_log & ~in_log, state.deleted_records.has(other_log[offset].id)),
        )
    return holds_the_same(state.replicas[one], state.replicas[other], offset)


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
