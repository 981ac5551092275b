"""Conditions on brokers and on the controller, in which Kafka's properties and lemmas are stated.

`state.quorum` is the controller's state, and `state.replicas[name]` a broker's.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Final

from tidegauge.model.kafka.layout import layout, rules
from tidegauge.model.kafka.state import Epoch, Replica, ReplicaState, State
from tidegauge.model.language import Number, SetValue, Truth, all_of, any_of, implies, maximum, minimum
from tidegauge.model.language.values.sizeless import key_count, listed


def holds_the_same(one: ReplicaState, other: ReplicaState, offset: Number | int) -> Truth:
    """Both logs have a record at `offset`, and it is the same record."""
    return one.log.has(offset) & other.log.has(offset) & (one.log[offset] == other.log[offset])


def electable(state: State) -> SetValue:
    """The controller's ISR and the eligible leader replicas."""
    quorum = state.quorum
    return quorum.isr.union(quorum.eligible) if layout.has_eligible_replicas else quorum.isr


def is_active(state: State, replica: Replica) -> Truth:
    """For the controller the broker has the partition, and neither is fenced nor shuts down."""
    return all_of(
        ~state.quorum.fenced.has(replica) if layout.has_fencing else True,
        ~state.quorum.shutting_down.has(replica) if layout.has_shutdowns else True,
        ~state.quorum.removed.has(replica) if layout.has_removals else True,
    )


def is_down(state: State, replica: Replica) -> Truth | bool:
    """A controller may fence any broker, but fairness demands it only for one that is down."""
    return ~state.replicas[replica].up if layout.has_crashes else False


# A fairness condition takes the parameters of its action, which is why the next two have some that they ignore.
def leader_is_down(state: State, replica: Replica, successor: Replica) -> Truth | bool:
    return is_down(state, replica)


def is_enough(state: State, isr: SetValue, min_insync: int) -> Truth:
    """The ISR has min.insync.replicas members, or all assigned replicas if those are fewer."""
    wanted = state.quorum.min_insync if layout.can_change_min_isr else min_insync
    if layout.has_removals:  # ReplicationControlManager.getTopicEffectiveMinIsr
        wanted = minimum(wanted, key_count(state.replicas) - state.quorum.removed.size)
    return isr.size >= wanted


def records_of(state: State, epoch: Epoch) -> list[Any]:
    """The records of a leader epoch that its leader has yet to apply, oldest first. An unused slot has no ISR."""
    records = state.unread[maximum(epoch, 0)]  # no leader's epoch is none
    return [records[slot] for slot in records]


def adds_active_follower(state: State, leader: Replica, follower: Replica) -> Truth:
    """A leader asks to add a fenced follower only while its metadata is stale, so that is no fair step."""
    return is_active(state, follower)


def presumes_leadership(state: State, replica: Replica) -> Truth:
    """The replica's own view names it as the leader; others may know better."""
    return state.replicas[replica].leader == replica


def is_true_leader(state: State, replica: Replica) -> Truth:
    """The controller agrees: same leader, same epoch."""
    same_epoch = state.quorum.leader_epoch == state.replicas[replica].leader_epoch
    return (state.quorum.leader == replica) & presumes_leadership(state, replica) & same_epoch


def is_up_to_date(state: State, leader: Replica) -> Truth:
    """It is the controller's leader, and has the controller's ISR."""
    return is_true_leader(state, leader) & (state.replicas[leader].isr == state.quorum.isr)


def is_current(state: State, leader: Replica) -> Truth:
    """It is the controller's leader, and at the controller's partition epoch."""
    return is_up_to_date(state, leader) & ~has_unread(state, leader)


def unread(state: State, leader: Replica) -> list[Any]:
    # These are the metadata records of its epoch that it has yet to apply, oldest first. An unused slot has no ISR.
    return records_of(state, state.replicas[leader].leader_epoch)


def has_unread(state: State, leader: Replica) -> Truth:
    oldest: SetValue = unread(state, leader)[0].isr
    return ~oldest.is_empty


def follows(state: State, follower: Replica, leader: Replica) -> Truth:
    """The follower's view names this leader. A leader follows itself."""
    return state.replicas[follower].leader == leader


def keeps_stale_offset(state: State, leader: Replica, follower: Replica) -> Truth:
    """Whether the leader keeps the fetch offset that a follower reported before it restarted.

    Kafka always keeps it. It cannot take the follower into the ISR (KIP-903), but may count towards a commit. So the
    model drops it only if the leader is the controller's, and has the follower in no ISR that it may still use.
    """
    if layout.has_isr_responses:
        return ~is_true_leader(state, leader) | may_wait_for(state, leader, follower)
    # An empty `any_of` is false.
    return any_of()


def may_wait_for(state: State, leader: Replica, follower: Replica) -> Truth:
    """The follower is in the leader's ISR, or in that of a record which the leader has yet to apply."""
    if layout.has_isr_responses:
        return any_of(view.isr.has(follower) for view in (state.replicas[leader], *unread(state, leader)))
    return any_of()


def is_enough_for(state: State, leader: Replica, isr: SetValue, min_insync: int) -> Truth:
    """The ISR has min.insync.replicas members, as far as the leader knows."""
    wanted = state.replicas[leader].min_insync if layout.can_change_min_isr else min_insync
    if layout.has_removals:
        # If a reassignment leaves fewer replicas than min ISR, `is_enough` accepts an ISR with all of them, as does
        # Partition.effectiveMinIsr. The model stores only the controller's assignment, so only the controller's leader
        # gets that exception. In Kafka, a deposed leader can get it too.
        return (isr.size >= wanted) | (is_true_leader(state, leader) & is_enough(state, isr, min_insync))
    return isr.size >= wanted


#: Functions of the state that a user may call in a query, a condition given as text.
HELPERS: Final = {
    function.__name__: function
    for function in (follows, holds_the_same, is_active, is_true_leader, presumes_leadership)
}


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
