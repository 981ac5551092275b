"""What a replica does while it considers itself leader: append, maintain the ISR, advance the high watermark."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from tidegauge.model.kafka._display import replication as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.bundles import notifies
from tidegauge.model.kafka._extension.features import ZOOKEEPER, Feature
from tidegauge.model.kafka.core.initial import _announce_epoch_zero
from tidegauge.model.kafka.core.rules import (
    Brokers,
    CaughtUp,
    Commitment,
    EpochCache,
    IsrExpansion,
    Membership,
    Producer,
)
from tidegauge.model.kafka.core.state import (
    Epoch,
    Replica,
    State,
    enter_epoch,
    is_enough_for,
    is_true_leader,
    presumes_leadership,
)
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.language import Truth, action, full_set, record, require
from tidegauge.model.language._internal.sizeless import in_turn


@action(describe=text.tell_become_leader, draws=text.draw_become_leader, fair="weak")
@notifies("brokers", "epoch_cache", "positions")
def become_leader(state: State, leader: Replica, epoch: Epoch, *, brokers: Brokers) -> None:
    """A replica applies a request that makes it leader. Its log and high watermark do not change."""
    request, replica = state.requests[epoch], state.replicas[leader]
    require(request.leader == leader)
    require(replica.leader_epoch < epoch)
    require(brokers.works(state, leader), brokers.accepts(state, leader, epoch))
    replica.leader_epoch = epoch
    replica.leader = leader
    replica.isr = request.isr
    fire("become_leader", state, leader, _epoch=epoch)


@action(describe=text.tell_write, draws=text.draw_write)
@notifies("epoch_cache", "producer")
def write(state: State, leader: Replica, *, records: int, min_insync: int, producer: Producer) -> None:
    """The leader appends a produced record in its own leader epoch."""
    replica = state.replicas[leader]
    offset, written = replica.log.length, state.next_record
    require(presumes_leadership(state, leader))
    require(~replica.log.is_full)
    require(written < records)
    require(producer.admits(state, replica.isr, min_insync))
    replica.log.append(record(id=written, epoch=replica.leader_epoch))
    state.next_record = written + 1
    fire("produce", state, leader, written, offset)
    fire("append", state, leader, offset)


@action(describe=text.tell_advance_high_watermark, draws=text.draw_advance_high_watermark, fair="weak")
@notifies("producer")
def advance_high_watermark(
    state: State, leader: Replica, *, caught_up: CaughtUp, commitment: Commitment, min_insync: int
) -> None:
    """The leader commits one more record, which every replica that it waits for has fetched."""
    require(presumes_leadership(state, leader))
    replica = state.replicas[leader]
    offset = replica.high_watermark
    require(offset < replica.log.length)
    require(commitment.allowed(state, leader, min_insync))
    waits_for = commitment.waits_for(state, leader)
    require(waits_for.all(lambda follower: caught_up(state, follower, leader, offset + 1)))
    enough = is_enough_for(state, leader, waits_for, min_insync)
    replica.high_watermark = offset + 1
    fire("commit", state, leader, offset, _enough=enough)


# The ISR, changed at the leader and the controller in one step


@action(describe=text.tell_leader_shrinks_isr, draws=text.draw_leader_changes_isr, fair="weak")
def leader_shrinks_isr(
    state: State, leader: Replica, follower: Replica, *, caught_up: CaughtUp, membership: Membership
) -> None:
    """The leader removes a follower that has not reached its log end from the ISR."""
    require(follower != leader)
    require(is_true_leader(state, leader))
    replica = state.replicas[leader]
    require(may_leave(state, leader, follower, caught_up))
    replica.isr.remove(follower)
    membership.store(state, replica.isr)


@action(describe=text.tell_leader_expands_isr, draws=text.draw_leader_changes_isr, fair="weak")
def leader_expands_isr(
    state: State,
    leader: Replica,
    follower: Replica,
    *,
    caught_up: CaughtUp,
    isr_expansion: IsrExpansion,
    membership: Membership,
) -> None:
    """The leader adds a follower that has reached its high watermark to the ISR."""
    require(follower != leader)
    require(is_true_leader(state, leader))
    replica = state.replicas[leader]
    require(may_join(state, leader, follower, caught_up, isr_expansion))
    replica.isr.add(follower)
    membership.store(state, replica.isr)


def may_leave(state: State, leader: Replica, follower: Replica, caught_up: CaughtUp) -> Truth:
    replica = state.replicas[leader]
    return replica.isr.has(follower) & ~caught_up(state, follower, leader, replica.log.length)


def may_join(
    state: State, leader: Replica, follower: Replica, caught_up: CaughtUp, isr_expansion: IsrExpansion
) -> Truth:
    replica = state.replicas[leader]
    reached = caught_up(state, follower, leader, replica.high_watermark)
    return ~replica.isr.has(follower) & reached & isr_expansion(state, leader, follower)


# Initial states


def nobody_elected(state: State, *, crashes: int, losses: int) -> None:
    """The published initial state: no leader yet, every replica in the ISR, all logs empty, all brokers up."""
    _fill_isr(state)
    fire("start", state, crashes=crashes, losses=losses)


def epoch_zero_led(state: State, leader: Replica, *, crashes: int, losses: int, epoch_cache: EpochCache) -> None:
    """An initial state for each leader: everybody has adopted epoch 0, with all replicas in the ISR and empty logs."""
    _fill_isr(state)
    everyone = state.quorum.isr
    enter_epoch(state, 1, leader, everyone)
    for name in in_turn(state.replicas):
        replica = state.replicas[name]
        replica.leader_epoch = 0
        replica.leader = leader
        replica.isr = everyone
    epoch_cache.elected(state.replicas[leader], state.quorum.leader_epoch)
    fire("start", state, crashes=crashes, losses=losses)
    _announce_epoch_zero(state, leader)


def _fill_isr(state: State) -> None:
    state.quorum.isr = full_set(state.quorum.isr._domain.element)


STARTS: Final[dict[str, Callable[..., None]]] = {"nobody-elected": nobody_elected, "epoch-0-led": epoch_zero_led}

FEATURES: Final = (
    Feature(
        "start",
        tuple(STARTS),
        "whether epoch 0 has a leader in the initial state",
        choice_needs={"nobody-elected": ZOOKEEPER},
    ),
)


def install(model: Model) -> None:
    model.add(become_leader, write, leader_shrinks_isr, leader_expands_isr, advance_high_watermark)
