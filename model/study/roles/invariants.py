"""States what Kafka's replication must guarantee, as conditions that the checker tests in every reachable state.

For example, a producer is told that the record m0 is at offset 0, and then a broker with an empty log takes over as
leader. That state violates `durability`. This and `agreement` are the main guarantees. After them come their weaker
forms, guarantees to consumers, and the invariants of earlier published models.

Beside the brokers (`state.replicas`) and the controller's view (`state.quorum`), the state remembers what clients saw.
`state.acknowledged[record]` is the offset that the producer was told, and `state.visible[offset]` is the record first
committed there. `keeps` says that a replica has a record at an offset, or that it was deleted on purpose.

An entry of these maps may be none. So `cases(entry, candidates)` yields the values to test, each with the condition
that the entry has it. Usually that is just the entry itself, if it is set. Where records can be deleted, it is each key
of `candidates`: `state.visible` supplies all offsets, and `state.acknowledged` all records.

An invariant also holds if nothing ever happens. So some run must reach each `@reachable` condition (a witness).
Likewise, `exercised_by` lists the situations in which an invariant could fail, so that a report can say when the bounds
are too small to test it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from itertools import combinations, pairwise
from typing import Final

from tidegauge.model.kafka.conditions import agree_at, cases, is_true_leader, keeps, presumes_leadership
from tidegauge.model.kafka.properties import agreement, durability, no_acknowledged_loss
from tidegauge.model.kafka.situations import DIVERGENCE, FAILOVER
from tidegauge.model.kafka.state import LogRecord, Replica, ReplicaState, State
from tidegauge.model.language import Number, SetValue, Truth, all_of, any_of, implies, invariant, reachable
from tidegauge.model.language import SequenceValue as Log
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.values.sizeless import all_pairs, listed, numbered
from tidegauge.model.study.core.rules import Brokers
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.features import Features
from tidegauge.model.study.roles.logs import Serves, has_committed, has_copy, serves_at, serves_reads

# Their weaker forms

#: For each of them: what it skips, and the invariant that does not.
STRONGER: Final = {
    "NoAcknowledgedLoss": ("states without a working leader", durability.name),
    "NoDivergenceBelowHighWatermark": ("replicas in different epochs or yet to truncate", agreement.name),
}


@invariant(exercised_by=DIVERGENCE)
def no_divergence_below_high_watermark(state: State) -> Truth:
    """Two replicas that have truncated for the same leader epoch hold the same records below both high watermarks."""
    return all_pairs(state.replicas, lambda one, other: _do_not_diverge(state, one, other))


def _do_not_diverge(state: State, one: Replica, other: Replica) -> Truth:
    broker = state.replicas[one]
    peer = state.replicas[other]
    same_epoch = broker.leader_epoch == peer.leader_epoch
    ends = (broker.high_watermark, peer.high_watermark)
    # Compare only replicas that are in the same epoch, and have no truncation left to do.
    settled = broker.leader_epoch.is_some & same_epoch & ~broker.truncating & ~peer.truncating
    # This is `enumerate(map(…))` for a log of unknown size. It makes the same test at each offset as `agreement`.
    comparisons = numbered(listed(partial(agree_at, state, one, other), broker.log.offsets))
    return all_of(
        implies(settled, implies((offset < ends[0]) & (offset < ends[1]), is_same)) for offset, is_same in comparisons
    )


# What consumers see, and what an epoch says of a record


# `clients/reads.py` adds this invariant, and supplies the offset up to which consumers may read (`readable`).
@invariant
def only_committed_is_read(
    state: State, *, readable: Callable[[ReplicaState], Number], serves: Serves = serves_reads
) -> Truth:
    """KIP-392: every record that a leader or follower serves to consumers is the committed record at its offset."""
    return all_of(
        implies(
            serves_at(state, replica, offset, readable(state.replicas[replica]), serves),
            state.replicas[replica].log[offset].id == state.visible[offset],
        )
        for replica in state.replicas
        for offset in state.visible
    )


@invariant(exercised_by=FAILOVER)
def no_visible_rollback(state: State, *, serves: Serves = serves_reads) -> Truth:
    """A record that consumers could read stays in the current leader's log, and no replica serves another at its
    offset."""

    def must_keep(replica: Replica, offset: Number, is_visible: Truth) -> Truth:
        leads = is_true_leader(state, replica)
        end = state.replicas[replica].high_watermark
        # With retention or compaction, only the leader must keep the record. Otherwise, so must any replica that serves
        # this offset to consumers.
        if features.excuses_deleted:
            return leads & is_visible
        return is_visible & (leads | serves_at(state, replica, offset, end, serves))

    stays = all_of(
        implies(must_keep(replica, offset, is_visible), keeps(state, replica, offset, record))
        for replica in state.replicas
        for offset in state.visible
        for record, is_visible in cases(state.visible[offset], state.acknowledged)
    )
    if features.excuses_deleted:  # a follower may lack a record, but not serve another
        return all_of(stays, only_committed_is_read(state, readable=lambda own: own.high_watermark))
    return stays


@invariant(exercised_by=DIVERGENCE)
def offset_epoch_identifies_record(state: State) -> Truth:
    """The same offset and epoch never hold two different records."""
    return all_of(
        implies(
            _same_epoch_at(state.replicas[one].log, state.replicas[other].log, offset),
            state.replicas[one].log[offset].id == state.replicas[other].log[offset].id,
        )
        for one, other in combinations(state.replicas, 2)
        for offset in state.replicas[one].log.offsets
    )


def _same_epoch_at(log: Log[LogRecord], other_log: Log[LogRecord], offset: Number | int) -> Truth:
    """Both logs have a record at `offset`, written in the same epoch."""
    return log.has(offset) & other_log.has(offset) & (log[offset].epoch == other_log[offset].epoch)


@invariant
def no_epoch_ahead_of_replica(state: State) -> Truth:
    """No record was written in an epoch that its replica has not reached; a replica without an assignment is exempt."""
    return all_of(
        implies(
            state.replicas[replica].leader_epoch.is_some & state.replicas[replica].log.has(offset),
            state.replicas[replica].log[offset].epoch <= state.replicas[replica].leader_epoch,
        )
        for replica in state.replicas
        for offset in state.replicas[replica].log.offsets
    )


# This is a question, and no guarantee. After an outage, `tidegauge disk` builds an initial state from real brokers'
# files. The operator then hopes for a violation, since its trace shows how to get a leader that has every record.
@invariant
def loss_is_certain(state: State) -> Truth:
    """Every leader lacks an acknowledged record. For a given initial state, a counterexample is a recovery without
    loss."""
    leads = partial(is_true_leader, state)
    ledger = state.acknowledged
    return all_of(
        implies(
            leads(leader),
            any_of(ledger[record].is_some & ~keeps(state, leader, ledger[record], record) for record in ledger),
        )
        for leader in state.replicas
    )


# Of the published models


@invariant(exercised_by=FAILOVER)
def weak_isr(state: State, *, brokers: Brokers) -> Truth:
    """Every replica that considers itself leader agrees, below its high watermark, with each live member of its own
    ISR."""
    return all_of(_agrees_with(state, leader, state.replicas[leader].isr, brokers) for leader in state.replicas)


@invariant(exercised_by=FAILOVER)
def strong_isr(state: State, *, brokers: Brokers) -> Truth:
    """Every replica that considers itself leader agrees, below its high watermark, with each live member of the
    controller's ISR."""
    return all_of(_agrees_with(state, leader, state.quorum.isr, brokers) for leader in state.replicas)


@invariant
def leader_in_isr(state: State) -> Truth:
    """The controller's leader, if there is one, is in the ISR."""
    return implies(state.quorum.leader.is_some, state.quorum.isr.has(state.quorum.leader))


def _agrees_with(state: State, leader: Replica, isr: SetValue, brokers: Brokers) -> Truth:
    """If the replica leads, every member that is up holds what it counts as committed."""
    # For each offset, whether this leader counts it as committed.
    below = listed(partial(has_committed, state, leader), state.replicas[leader].log.offsets)

    def has_all(member: Replica) -> Truth:
        return all_of(
            implies(is_committed, has_copy(state, leader, member, offset)) for offset, is_committed in numbered(below)
        )

    leads = presumes_leadership(state, leader)
    return implies(leads, isr.all(lambda member: implies(brokers.works(state, member), has_all(member))))


@reachable
def record_below_high_watermark(state: State) -> Truth:
    """A record is committed."""
    return any_of(state.replicas[replica].high_watermark > 0 for replica in state.replicas)


@reachable
def second_election(state: State) -> Truth:
    """A second leader is elected."""
    # `requests[epoch]` is what the controller announced for that epoch. Look for an epoch with another leader than the
    # epoch before, which is not the first to have a leader.
    epochs = list(state.requests)
    return any_of(
        state.requests[later].leader.is_some
        & (state.requests[later].leader != state.requests[before].leader)
        & any_of(state.requests[epoch].leader.is_some for epoch in epochs if epoch <= before)
        for before, later in pairwise(epochs)
    )


@reachable
def epochs_used_up(state: State) -> Truth:
    """The last leader epoch was reached by a broker."""
    last = list(state.requests)[-1]
    return any_of(state.replicas[replica].leader_epoch == last for replica in state.replicas)


PUBLISHED: Final = (leader_in_isr, weak_isr, strong_isr)


def invariants(features: Features) -> Iterator[PredicateFunction]:
    """Yield the invariants and witnesses that can be stated with these features.

    `Durability` and `Agreement` are not among them, since they are added only if a spec selects them.
    """
    yield from (*PUBLISHED, record_below_high_watermark, second_election, epochs_used_up)
    # These need a model that tracks epochs in logs, and what clients have seen.
    if features.uses_epoch_caches and features.acks != "unobserved":
        yield from (no_acknowledged_loss, no_divergence_below_high_watermark, no_visible_rollback)
        yield from (offset_epoch_identifies_record, no_epoch_ahead_of_replica)
        if features.controller == "kraft":
            yield loss_is_certain
