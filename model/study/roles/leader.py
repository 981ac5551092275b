"""A replica that considers itself leader: it starts its epoch, appends records, and advances the high watermark.

For example, the controller (`state.quorum`) announces the leader A and the ISR {A, B} in `state.requests[epoch]`. A
takes `become_leader`, and `write` appends a record at offset 0. B fetches it, but A learns that only from B's next
fetch, which sets A's `positions[B]` to 1. Now `advance_high_watermark` can commit the record.

To change the ISR, A sends an AlterPartition request, its `proposal`. With `isr_messages == "separate"`, the response
and the metadata record of that change arrive in steps of their own, so A may lag several ISRs behind the controller.

The file covers many versions of Kafka. A variable exists only if the spec's `features` need it, so most tests of a
feature only ask whether there is a variable to update. Similar functions, such as the four `by_…`, are alternatives,
and `rules` and `chosen` hold those that the spec selects. Users can replace a `@rule`, and `hook` runs their handlers.

Source: Partition.makeLeader, makeFollower, Replica.resetReplicaState (4.3.1, read and run);
Partition.maybeIncrementLeaderHW (4.3.1, read).
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from tidegauge.model.kafka.conditions import follows, is_enough_for, presumes_leadership
from tidegauge.model.kafka.display import replication as text
from tidegauge.model.kafka.state import Epoch, Replica, ReplicaState, Request, State
from tidegauge.model.language import (
    Number,
    SetValue,
    Truth,
    action,
    any_of,
    maximum,
    minimum,
    none,
    record,
    require,
    reset,
    where,
)
from tidegauge.model.language.values.sizeless import by_parameters
from tidegauge.model.study.core.rules import CaughtUp, always
from tidegauge.model.study.extension.context import bounds, chosen, features, rule, rules
from tidegauge.model.study.extension.handlers import event, hook
from tidegauge.model.study.roles.controller import is_up
from tidegauge.model.study.roles.state import forget_answers

# What a replica believes


# A new leader epoch


@action(describe=text.describe_become_leader, draws=text.draw_become_leader, fair="weak")
def become_leader(state: State, leader: Replica, epoch: Epoch) -> None:
    """A replica applies a request that makes it leader. Its log and high watermark do not change."""
    request = state.requests[epoch]
    own = state.replicas[leader]
    require(request.leader == leader)
    require(own.leader_epoch < epoch)
    require(is_up(state, leader), accepts_epoch(state, leader, epoch))
    leave_epoch(own)
    own.leader_epoch = epoch
    own.leader = leader
    own.isr = request.isr
    consume_request(request)
    rules.epoch_cache.elected(own, epoch)
    rules.positions.start_epoch(own)
    start_leading(state, leader)


@rule("brokers.accepts")
def accepts_epoch(state: State, replica: Replica, epoch: Epoch) -> Truth | bool:
    """KIP-380: a broker takes no leader epoch from before its registration. The current one is sent again."""
    # `registration` is the controller's leader epoch when the broker last registered or deleted its log.
    accepts = epoch >= state.replicas[replica].registration if features.has_broker_epochs else True
    if features.reassignment != "none":
        # A reassignment puts a replica in both `removed` and `deleting`. The broker goes on as before until it reads
        # that news, deletes its log and leaves `deleting`. From then on it accepts no epoch while it is `removed`.
        is_removed = state.quorum.removed.has(replica)
        accepts = accepts & (~is_removed | state.quorum.deleting.has(replica))  # until it reads of its removal
        if features.reassignment_cancels == "any-time" or features.has_late_fetches:
            # Even before that, a removed broker cannot reach the current epoch, since the removal comes first in the
            # metadata. Otherwise it could fetch in that epoch before it is assigned again.
            accepts = ~(is_removed & (state.quorum.leader_epoch == epoch)) & accepts
    return accepts


@rule("brokers.adopted")
def leave_epoch(own: ReplicaState) -> None:
    if features.has_registrations and features.has_broker_epochs:
        own.registration = none  # its new epoch now rules out older ones
    # Fetch responses that are still on their way belong to the old epoch, and would be rejected.
    if features.fetch_answers == "may-be-late" and features.answer_fencing == "leader-epoch":
        forget_answers(own)  # KAFKA-18991


@rule("brokers.led")
def consume_request(request: Request) -> None:
    if features.controller == "kraft":
        request.isr = set()  # no other broker reads it, and keeping it would add states


@event("become_leader")
def start_leading(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    if features.uses_epoch_caches:
        own.truncating = False
    if features.isr_messages == "separate":
        _forget_response(own)
    if features.min_insync_change == "any":
        # Operators may change min.insync.replicas. The leader may use the lowest value since its epoch began.
        value = state.first_min_insync[own.leader_epoch]
        # Kafka as released ("none") applies a batch of metadata to the partition first, and to its configuration later.
        # So if one batch raises the value from 1 to 2 and elects A, then A starts to lead with its old value of 1.
        own.min_insync = minimum(own.min_insync, value) if features.min_insync_fencing == "none" else value
    # Drop the copy of its former leader's log, which stood for a fetch response with several records.
    if features.response_records == "several":
        reset(own, "fetched_log")
    if features.outsider_offsets == "kept":
        # Suppose that B left A's ISR, and rejoined under a leader of whom A never heard. Once A is elected again, it
        # counts B's old fetch offset. `last_offsets` has that offset, since `positions` drops those outside the ISR.
        own.positions = own.last_offsets.mapped(lambda follower, offset: where(own.isr.has(follower), offset, none))
    hook("become_leader", state, leader)


def forget_leadership(own: ReplicaState) -> None:
    """A replica that follows or is down has nothing of what only a leader has."""
    if features.has_positions:
        forget_followers(own)
    if features.isr_messages == "separate":
        _forget_response(own)
    # Drop the fetch offsets that it has validated but not yet recorded.
    if features.fetch_recording == "after-check":
        reset(own, "stalled_fetches")
    if features.outsider_offsets == "kept":
        reset(own, "last_offsets")


def forget_followers(own: ReplicaState) -> None:
    reset(own, "positions")
    forget_request(own)
    own.epoch_start = 0


def forget_request(own: ReplicaState) -> None:
    """Its AlterPartition request is answered, or is of an earlier epoch and will be refused."""
    if features.has_proposals:
        # An empty ISR means that there is no request. A request `stands` while the epochs in it are current.
        own.proposal.isr = set()
        own.proposal.stands = False


def _forget_response(own: ReplicaState) -> None:
    reset(own, "isr_response")
    # This flag says that it knows an ISR change from the response, and has yet to read it in the metadata.
    if features.known_metadata == "drops-request":
        own.known_record = False


# The followers' offsets in a new epoch: `rules.positions.start_epoch`


def keep_positions(leader: ReplicaState) -> None:
    """Partition.makeLeader: a leader that is elected again, and has read of no other leader in between, still counts
    what the members of its ISR had fetched before."""
    forget_outsiders(leader)
    forget_request(leader)
    leader.epoch_start = leader.log.length


def start_epoch(leader: ReplicaState) -> None:
    """Offsets of an earlier epoch say nothing about this one, which starts at the log end."""
    reset(leader, "positions")
    forget_request(leader)
    leader.epoch_start = leader.log.length


def forget_outsiders(leader: ReplicaState) -> None:
    """The leader does not wait for followers outside the ISR, and admits them by their next fetch."""
    members = leader.isr
    leader.positions = leader.positions.mapped(lambda follower, offset: where(members.has(follower), offset, none))


# Records


@action(describe=text.describe_write, draws=text.draw_write)
def write(state: State, leader: Replica) -> None:
    """The leader appends a produced record in its own leader epoch."""
    own = state.replicas[leader]
    offset = own.log.length
    written = state.next_record
    require(presumes_leadership(state, leader))
    require(~own.log.is_full)
    require(written < bounds.records)
    require(rules.producer.admits(state, own.isr, bounds.min_insync))
    own.log.append(record(id=written, epoch=own.leader_epoch))
    rules.epoch_cache.appended(own, own.leader_epoch, offset)
    rules.producer.appended(state, written, offset)
    state.next_record = written + 1
    hook("produce", state, leader, written, offset)
    hook("append", state, leader, offset)


@action(describe=text.describe_advance_high_watermark, draws=text.draw_advance_high_watermark, fair="weak")
def advance_high_watermark(state: State, leader: Replica) -> None:
    """The leader commits one more record, which every replica that it waits for has fetched."""
    own = state.replicas[leader]
    offset = own.high_watermark
    require(presumes_leadership(state, leader))
    require(offset < own.log.length)
    require(rules.commitment.allowed(state, leader, bounds.min_insync))
    waits_for = rules.commitment.waits_for(state, leader)
    require(waits_for.all(lambda follower: is_caught_up(state, follower, leader, offset + 1)))
    enough = may_acknowledge(state, leader, waits_for, bounds.min_insync)
    rules.producer.committed(state, own.log[offset].id, offset, enough)
    own.high_watermark = offset + 1
    hook("commit", state, leader, offset)


def may_acknowledge(state: State, leader: Replica, waited_for: SetValue, min_insync: int) -> Truth:
    """A producer gets a success response if the maximal ISR is large enough, even if custom code waits for fewer."""
    # If the user's code chooses whom to wait for, either set may be large enough. `is_as_in_0_4` asks for the model of
    # tidegauge 0.4, which lacked this case.
    if rules.commitment.waits_for not in COMMITMENT_WAITS_FOR.values() and not features.is_as_in_0_4:
        kafka_isr = maximal_isr(state, leader) if features.has_proposals else the_isr(state, leader)
        return any_of(is_enough_for(state, leader, isr, min_insync) for isr in (waited_for, kafka_isr))
    return is_enough_for(state, leader, waited_for, min_insync)


# When the high watermark moves: `rules.commitment.allowed` and `rules.commitment.waits_for`


def enough_in_sync(state: State, leader: Replica, min_insync: int) -> Truth:
    """KAFKA-15583: below min.insync.replicas, judged on the committed ISR, the high watermark does not move."""
    return is_enough_for(state, leader, state.replicas[leader].isr, min_insync)


def maximal_isr(state: State, leader: Replica) -> SetValue:
    """KIP-497: the ISR, and any replica that a pending request may already have added."""
    own = state.replicas[leader]
    return own.isr.union(own.proposal.isr)


def the_isr(state: State, leader: Replica) -> SetValue:
    return state.replicas[leader].isr


def proposed_isr(state: State, leader: Replica) -> SetValue:
    """A mutation: the leader goes by the ISR that it has asked for, granted or not (KAFKA-3042)."""
    own = state.replicas[leader]
    isr: SetValue = where(own.proposal.isr.is_empty, own.isr, own.proposal.isr)
    return isr


COMMITMENT_ALLOWED: Final[dict[str, Callable[[State, Replica, int], Truth | bool]]] = {
    "always": always,
    "min-insync": enough_in_sync,
}
COMMITMENT_WAITS_FOR: Final = {"isr": the_isr, "maximal-isr": maximal_isr, "proposed-isr": proposed_isr}


# How far a follower has come


@rule("caught_up")
def is_caught_up(state: State, follower: Replica, leader: Replica, offset: Number | int) -> Truth:
    """The leader knows that the follower has its log below `offset`."""
    is_known = chosen.synchrony(state, follower, leader, offset)
    if features.flush == "before-it-counts" and follower == leader:
        return is_known & (flushed_end(state.replicas[leader]) >= offset)  # KAFKA-10533
    return is_known


def flushed_end(own: ReplicaState) -> Number:
    """The end of what the broker takes to be flushed."""
    # After a process crash, a broker also counts the records that it `recovered` from the page cache.
    return maximum(own.flushed, own.recovered) if features.counts_recovered else own.flushed


def by_position(state: State, follower: Replica, leader: Replica, offset: Number | int) -> Truth:
    """What brokers do: the leader remembers from which offset the follower fetched last."""
    position = state.replicas[leader].positions[follower]
    has_fetched = (position != none) & (position >= offset)
    # A leader sends no fetch, so it goes by its own log end. `by_parameters` is an if-then-else.
    return by_parameters(follower == leader, state.replicas[leader].log.length >= offset, has_fetched)


def by_leader_epoch(state: State, follower: Replica, leader: Replica, offset: Number | int) -> Truth:
    """KIP-320: fetches carry the current leader epoch, and the leader refuses every other."""
    own = state.replicas[follower]
    source = state.replicas[leader]
    in_epoch = (source.leader == leader) & (own.leader == leader) & (own.leader_epoch == source.leader_epoch)
    return in_epoch & (own.log.length >= offset)


def by_record_epoch(state: State, follower: Replica, leader: Replica, offset: Number | int) -> Truth:
    """KIP-320, first try: the last records below `offset` were written in the same epoch; the follower's current epoch
    is not compared."""
    own = state.replicas[follower].log
    other = state.replicas[leader].log
    reached = (own.length >= offset) & (other.length >= offset)
    same = (offset == 0) | (reached & (own[offset - 1].epoch == other[offset - 1].epoch))
    return presumes_leadership(state, leader) & follows(state, follower, leader) & same


def by_leader(state: State, follower: Replica, leader: Replica, offset: Number | int) -> Truth:
    """Before KIP-320: the follower names this leader, in whatever epoch, and both logs are long enough."""
    reached = (state.replicas[follower].log.length >= offset) & (state.replicas[leader].log.length >= offset)
    return follows(state, follower, leader) & ((offset == 0) | reached)


SYNCHRONY: Final[dict[str, CaughtUp]] = {
    "leader": by_leader,
    "leader-epoch": by_leader_epoch,
    "record-epoch": by_record_epoch,
    "position": by_position,
}
