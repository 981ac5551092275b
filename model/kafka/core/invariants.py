"""The main invariants, and the witnesses without which they would hold vacuously. Mechanisms add their own."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import partial
from itertools import combinations, pairwise, permutations
from typing import Final, TypeAlias

from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka.core.rules import Brokers
from tidegauge.model.kafka.core.state import (
    LogRecord,
    Replica,
    ReplicaState,
    State,
    is_true_leader,
    presumes_leadership,
)
from tidegauge.model.kafka.truncation.whole_logs import holds_the_same
from tidegauge.model.language import (
    Number,
    SetValue,
    Truth,
    all_of,
    any_of,
    implies,
    invariant,
    minimum,
    none,
    reachable,
    situation,
)
from tidegauge.model.language import SequenceValue as Log
from tidegauge.model.language._internal.sizeless import all_pairs, listed, numbered

_Serves: TypeAlias = Callable[[ReplicaState], Truth]

# Situations that exercise the invariants. They read only what reductions preserve: logs, high watermarks, the ledger
# and the controller's leader.


@situation(bound="replicas")
def two_replicas(state: State) -> bool:
    """There is a second replica."""
    return len(list(state.replicas)) > 1


@situation(bound="records")
def two_records(_state: State, *, records: int) -> bool:
    """There are two records for logs to disagree on."""
    return records > 1


@situation(bound="epochs")
def logs_conflict(state: State) -> Truth:
    """Two replicas hold different records at one offset."""
    logs = [state.replicas[replica].log for replica in state.replicas]
    return any_of(
        one.has(offset) & other.has(offset) & (one[offset].id != other[offset].id)
        for one, other in combinations(logs, 2)
        for offset in one.offsets
    )


@situation(bound="replicas")
def acknowledgement(state: State) -> Truth:
    """A record is acknowledged."""
    return any_of(state.acknowledged[record].is_some for record in state.acknowledged)


@situation(bound="epochs")
def leader_changes_after_commit(state: State, *, brokers: Brokers) -> Truth:
    """The leader changes after a record is committed."""
    leader, replicas = state.quorum.leader, state.replicas
    is_vacant = (leader == none) & any_of(replicas[replica].high_watermark > 0 for replica in replicas)
    # Followers learn the high watermark from the leader, so only a new leader can be behind another replica.
    return is_vacant | any_of(
        (leader == new) & brokers.works(state, new) & (replicas[new].high_watermark < replicas[old].high_watermark)
        for new, old in permutations(replicas, 2)
    )


DIVERGENCE: Final = (two_replicas, two_records, logs_conflict)
FAILOVER: Final = (leader_changes_after_commit,)
LOSS: Final = (acknowledgement, *FAILOVER)


def serves_reads(own: ReplicaState) -> Truth:
    """KIP-392: a replica serves consumers once it knows the partition, whether or not it has truncated yet."""
    return own.leader_epoch.is_some


class _Logs:
    """The terms in which invariants speak of logs. `deletion` redefines them for logs that lose records on purpose.

    A checkpoint is identified by the staged formula, so where an invariant tests `deletes`, it keeps the grouping of
    its terms that each case was released with."""

    deletes = False

    def cases(self, value: Number, _values: Iterable[Number]) -> Iterable[tuple[Number, Truth]]:
        """What an entry of the ledger may be, each with the condition under which it is."""
        return [(value, value.is_some)]

    def keeps(self, state: State, replica: Replica, offset: Number, record: Number) -> Truth:
        log = state.replicas[replica].log
        return log.has(offset) & (log[offset].id == record)

    def has_committed(self, state: State, leader: Replica, offset: int) -> Truth:
        return offset < state.replicas[leader].high_watermark

    def serves(self, state: State, replica: Replica, offset: Number, end: Number, serves: _Serves) -> Truth:
        return serves(state.replicas[replica]) & (offset < end)

    def agree_at(self, state: State, one: Replica, other: Replica, offset: int) -> Truth:
        return holds_the_same(state.replicas[one], state.replicas[other], offset)

    has_copy = agree_at  # the second replica has the first one's record

    def are_equal(self, state: State, one: Replica, other: Replica) -> Truth:
        left, right = state.replicas[one], state.replicas[other]
        return (left.log == right.log) & (left.high_watermark == right.high_watermark)


_WHOLE: Final = _Logs()


# The two invariants of the design


@invariant(exercised_by=LOSS)
def durability(state: State, *, _logs: _Logs = _WHOLE) -> Truth:
    """Every acknowledged record is in some replica's log, and in the leader's while that is up and has taken over."""
    is_in_some_log = all_of(
        implies(is_acknowledged, any_of(_logs.keeps(state, replica, offset, record) for replica in state.replicas))
        for record in state.acknowledged
        for offset, is_acknowledged in _logs.cases(state.acknowledged[record], state.visible)
    )
    return all_of(is_in_some_log, no_acknowledged_loss(state, _logs=_logs))


@invariant(exercised_by=DIVERGENCE)
def agreement(state: State, *, _logs: _Logs = _WHOLE) -> Truth:
    """No two replicas hold different records below both high watermarks."""

    def agree(one: Replica, other: Replica) -> Truth:
        left, right = state.replicas[one], state.replicas[other]
        return all_of(
            implies((at < left.high_watermark) & (at < right.high_watermark), _logs.agree_at(state, one, other, at))
            for at in left.log.offsets
        )

    return all_pairs(state.replicas, agree)


#: For each of their weaker forms: what it skips, and the invariant that does not.
_STRONGER: Final = {
    "NoAcknowledgedLoss": ("states without a working leader", durability.name),
    "NoDivergenceBelowHighWatermark": ("replicas in different epochs or yet to truncate", agreement.name),
}


# Invariants of the published models


@invariant(exercised_by=FAILOVER)
def weak_isr(state: State, *, brokers: Brokers, _logs: _Logs = _WHOLE) -> Truth:
    """Every replica that considers itself leader agrees, below its high watermark, with each live member of its own
    ISR."""
    return all_of(_agrees_with(state, leader, state.replicas[leader].isr, brokers, _logs) for leader in state.replicas)


@invariant(exercised_by=FAILOVER)
def strong_isr(state: State, *, brokers: Brokers, _logs: _Logs = _WHOLE) -> Truth:
    """Every replica that considers itself leader agrees, below its high watermark, with each live member of the
    controller's ISR."""
    return all_of(_agrees_with(state, leader, state.quorum.isr, brokers, _logs) for leader in state.replicas)


@invariant
def leader_in_isr(state: State) -> Truth:
    """The controller's leader, if there is one, is in the ISR."""
    return implies(state.quorum.leader.is_some, state.quorum.isr.has(state.quorum.leader))


def _agrees_with(state: State, leader: Replica, isr: SetValue, brokers: Brokers, logs: _Logs) -> Truth:
    """If the replica leads, every member that is up holds what it counts as committed."""
    leads, is_up = presumes_leadership(state, leader), partial(brokers.works, state)
    below = listed(partial(logs.has_committed, state, leader), state.replicas[leader].log.offsets)

    def has_all(member: Replica, *given: Truth | bool) -> Truth:
        def has(offset: int, is_below: Truth) -> Truth:
            is_committed = all_of(leads, is_below, *given) if given else is_below
            return implies(is_committed, logs.has_copy(state, leader, member, offset))

        return all_of(has(offset, is_below) for offset, is_below in numbered(below))

    if logs.deletes:
        return all_of(has_all(member, isr.has(member), is_up(member)) for member in state.replicas)
    return implies(leads, isr.all(lambda member: implies(is_up(member), has_all(member))))


@reachable
def record_below_high_watermark(state: State) -> Truth:
    """A record is committed."""
    return any_of(state.replicas[replica].high_watermark > 0 for replica in state.replicas)


@reachable
def second_election(state: State) -> Truth:
    """A second leader is elected."""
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


# With epoch caches and acknowledgements


@invariant(exercised_by=LOSS)
def no_acknowledged_loss(state: State, *, _logs: _Logs = _WHOLE) -> Truth:
    """Every acknowledged record is in the current leader's log, at its offset."""
    return all_of(
        implies(is_true_leader(state, leader) & is_acknowledged, _logs.keeps(state, leader, offset, record))
        for leader in state.replicas
        for record in state.acknowledged
        for offset, is_acknowledged in _logs.cases(state.acknowledged[record], state.visible)
    )


@invariant(exercised_by=DIVERGENCE)
def no_divergence_below_high_watermark(state: State, *, _logs: _Logs = _WHOLE) -> Truth:
    """Two replicas that have truncated for the same leader epoch hold the same records below both high watermarks."""
    return all_pairs(state.replicas, lambda one, other: _do_not_diverge(state, one, other, _logs))


def _do_not_diverge(state: State, one: Replica, other: Replica, logs: _Logs) -> Truth:
    left, right = state.replicas[one], state.replicas[other]
    same_epoch, ends = left.leader_epoch == right.leader_epoch, (left.high_watermark, right.high_watermark)
    agree = numbered(listed(partial(logs.agree_at, state, one, other), left.log.offsets))
    if logs.deletes:
        settled = left.leader_epoch.is_some & ~left.truncating & right.leader_epoch.is_some & ~right.truncating
        return implies(settled & same_epoch, all_of(implies(offset < minimum(ends), each) for offset, each in agree))
    settled = left.leader_epoch.is_some & same_epoch & ~left.truncating & ~right.truncating
    return all_of(implies(settled, implies((offset < ends[0]) & (offset < ends[1]), each)) for offset, each in agree)


@invariant
def only_committed_is_read(
    state: State, *, readable: Callable[[ReplicaState], Number], serves: _Serves = serves_reads, _logs: _Logs = _WHOLE
) -> Truth:
    """KIP-392: every record that a leader or follower serves to consumers is the committed record at its offset."""
    return all_of(
        implies(
            _logs.serves(state, replica, offset, readable(state.replicas[replica]), serves),
            state.replicas[replica].log[offset].id == state.visible[offset],
        )
        for replica in state.replicas
        for offset in state.visible
    )


@invariant(exercised_by=FAILOVER)
def no_visible_rollback(state: State, *, serves: _Serves = serves_reads, _logs: _Logs = _WHOLE) -> Truth:
    """A record that consumers could read stays in the current leader's log, and no replica serves another at its
    offset."""

    def must_keep(replica: Replica, offset: Number, is_visible: Truth) -> Truth:
        leads, end = is_true_leader(state, replica), state.replicas[replica].high_watermark
        if _logs.deletes:
            return leads & is_visible
        return is_visible & (leads | _logs.serves(state, replica, offset, end, serves))

    stays = all_of(
        implies(must_keep(replica, offset, is_visible), _logs.keeps(state, replica, offset, record))
        for replica in state.replicas
        for offset in state.visible
        for record, is_visible in _logs.cases(state.visible[offset], state.acknowledged)
    )
    if _logs.deletes:  # a follower may lack a record, but not serve another
        return all_of(stays, only_committed_is_read(state, readable=lambda own: own.high_watermark, _logs=_logs))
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


@invariant
def loss_is_certain(state: State, *, _logs: _Logs = _WHOLE) -> Truth:
    """Every leader lacks an acknowledged record. For a given initial state, a counterexample is a recovery without
    loss."""
    leads, ledger = partial(is_true_leader, state), state.acknowledged
    if _logs.deletes:
        return implies(any_of(leads(leader) for leader in state.replicas), ~no_acknowledged_loss(state, _logs=_logs))
    return all_of(
        implies(
            leads(leader),
            any_of(ledger[record].is_some & ~_logs.keeps(state, leader, ledger[record], record) for record in ledger),
        )
        for leader in state.replicas
    )


def _same_epoch_at(one: Log[LogRecord], other: Log[LogRecord], offset: Number | int) -> Truth:
    """Both logs have a record at `offset`, written in the same epoch."""
    return one.has(offset) & other.has(offset) & (one[offset].epoch == other[offset].epoch)


PUBLISHED = (leader_in_isr, weak_isr, strong_isr)


def install(model: Model) -> None:
    features = model.features
    model.add(*PUBLISHED, record_below_high_watermark, second_election, epochs_used_up)
    if features.uses_epoch_caches and features.acks != "unobserved":
        model.add(no_acknowledged_loss, no_divergence_below_high_watermark, no_visible_rollback)
        model._on_request = {each.name: [each] for each in (durability, agreement)}
        model.add(offset_epoch_identifies_record, no_epoch_ahead_of_replica)
        if features.controller == "kraft":
            model.add(loss_is_certain)
