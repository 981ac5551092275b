"""The signatures of the replaceable decisions in the Kafka model, which are called rules.

Versions of Kafka differ in small decisions, so an action calls a rule instead of deciding itself. For example, before a
leader advances its high watermark, it asks `rules.commitment.waits_for(state, leader)` which replicas must have the
record. A user's extension (a mechanism) can wrap or override a rule, and a custom action requests one as a keyword-only
parameter.

A rule is one function, or a dataclass that bundles related functions. A function that returns `Truth`, a condition on
the state, answers a question. One that returns None updates the state. `Replica` is a broker's name, `ReplicaState` has
that broker's variables, and `SetValue` is a set of replicas.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Final, TypeAlias

from tidegauge.model.kafka.epoch_cache import EpochCache, nothing
from tidegauge.model.kafka.state import Epoch, Offset, Replica, ReplicaState, Request, State
from tidegauge.model.language import Number, SetValue, Truth

#: `(state, follower, leader, offset)`: whether the follower is known to hold the leader's log below the offset.
CaughtUp: TypeAlias = Callable[[State, Replica, Replica, Number | int], Truth]
#: `(state, leader, follower)`: whether a follower that has reached the high watermark may join the leader's ISR.
IsrExpansion: TypeAlias = Callable[[State, Replica, Replica], Truth | bool]
#: `(state, leader, epoch)`: whether the leader may tell a follower that is in this epoch where to truncate.
TruncationFencing: TypeAlias = Callable[[State, Replica, Epoch], Truth | bool]
#: `(state, follower, leader)`: whether the leader may answer the follower's fetch.
FetchFencing: TypeAlias = Callable[[State, Replica, Replica], Truth | bool]
#: `(state, replica)`: changes the replica's epoch cache to what an unclean stop leaves of it.
Recovery: TypeAlias = Callable[[State, Replica], None]
#: `(state, replica)`: the high watermark that the broker finds on disk when it comes back.
Checkpoint: TypeAlias = Callable[[State, Replica], Number | int]


def always(*_: Any) -> bool:
    """The rule of a mechanism that demands nothing."""
    return True


@dataclass(frozen=True, slots=True)
class Brokers:
    """The rules for a broker's life cycle.

    works        whether the broker is up
    electable    whether it may become leader
    accepts      whether it accepts a request of that epoch from the controller
    registered   called when it has come back
    adopted      called when it has taken on a leader epoch
    led          called when it has done so as the leader
    noted        what a follower remembers of the ISR that it is told
    """

    works: Callable[[State, Replica], Truth | bool]
    electable: Callable[[State, Replica], Truth | bool]
    accepts: Callable[[State, Replica, Epoch], Truth | bool]
    registered: Callable[[State, Replica], None]
    adopted: Callable[[ReplicaState], None]
    led: Callable[[Request], None]  # gets the controller's announcement of the epoch's leader and ISR
    noted: Callable[[SetValue], SetValue | set[Any]]


@dataclass(frozen=True, slots=True)
class Membership:
    """The rules by which the controller changes the ISR.

    store        makes a set the controller's ISR
    last_stays   whether a lost leader stays in the ISR if it is the last member
    admits       whether all members of a requested ISR may be in it
    stands       whether a leader's request may still be applied
    hears        whether the controller considers that leader's requests at all
    """

    store: Callable[[State, SetValue], None]
    last_stays: bool
    admits: Callable[[State, SetValue], Truth | bool]
    stands: Callable[[State, Replica], Truth]
    hears: Callable[[State, Replica], Truth | bool] = always


@dataclass(frozen=True, slots=True)
class Succession:
    """The rules for electing a leader when the partition has none.

    `follows` says whether a replica is a candidate, and `is_first` whether it is the candidate to choose.
    """

    follows: Callable[[State, Replica], Truth | bool]
    is_first: Callable[[State, Replica], Truth | bool]


@dataclass(frozen=True, slots=True)
class Commitment:
    """The rules for advancing a leader's high watermark.

    `allowed` says whether it may move at all, given min.insync.replicas. `waits_for` returns the replicas that must
    hold a record first.
    """

    allowed: Callable[[State, Replica, int], Truth | bool]  # (state, leader, min_insync)
    waits_for: Callable[[State, Replica], SetValue]  # (state, leader)


@dataclass(frozen=True, slots=True)
class Positions:
    """The rules by which a leader tracks its followers' offsets. `start_epoch` is called when a replica becomes leader,
    `fetched` for each fetch that it serves, and `learned` when it learns of a new ISR."""

    start_epoch: Callable[[ReplicaState], None]  # (leader_state)
    fetched: Callable[[State, Replica, Replica], None]  # (state, leader, follower)
    learned: Callable[[ReplicaState], None] = nothing  # (leader_state)


@dataclass(frozen=True, slots=True)
class Producer:
    """The rules for accepting and acknowledging writes.

    `admits` decides whether the leader accepts a new record. `appended` is called once the record is in the leader's
    log. `committed` is called when the high watermark passes the record, and is told whether enough replicas are in
    sync. Either of these two may record the acknowledgement."""

    admits: Callable[[State, SetValue, int], Truth | bool]  # (state, leader_isr, min_insync)
    appended: Callable[[State, Number, Offset], None]  # (state, record_id, offset)
    committed: Callable[[State, Number, Offset, Truth], None]  # (state, record_id, offset, has_enough_in_sync)


# By these classes, the loader of users' rules recognises a bundle, so as to wrap each function in it.
BUNDLES: Final = (Brokers, Membership, Succession, Commitment, Positions, EpochCache, Producer)


# For versions of the model in which a leader keeps no record of its followers' offsets.
OBSERVED: Final = Positions(start_epoch=nothing, fetched=nothing)
