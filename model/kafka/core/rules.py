"""The types of rules. A rule is a function, or a bundle of functions, that mechanisms can wrap and override. Custom
actions request one as a keyword-only parameter."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Final, TypeAlias

from tidegauge.model.kafka.core.state import Epoch, Offset, Replica, ReplicaState, Request, State
from tidegauge.model.language import Number, SetValue, Truth

#: The follower is known to hold the leader's log up to an offset (exclusive).
CaughtUp: TypeAlias = Callable[[State, Replica, Replica, Number | int], Truth]
#: The leader may take the follower into the ISR, provided that it has reached the high watermark.
IsrExpansion: TypeAlias = Callable[[State, Replica, Replica], Truth | bool]
#: The leader may tell a follower that acts in an epoch where to truncate.
TruncationFencing: TypeAlias = Callable[[State, Replica, Epoch], Truth | bool]
#: The leader may answer the follower's fetch.
FetchFencing: TypeAlias = Callable[[State, Replica, Replica], Truth | bool]
#: What an unclean stop leaves of a replica's epoch cache.
Recovery: TypeAlias = Callable[[State, Replica], None]
#: The high watermark that a broker finds on disk when it comes back.
Checkpoint: TypeAlias = Callable[[State, Replica], Number | int]

#: What becomes of a late request to delete a replica that is assigned again.
LateDeletion: TypeAlias = Callable[[State, Replica], None]
#: A replica asks its new leader where to cut.
Asks: TypeAlias = Callable[[ReplicaState, Replica], Truth | bool]


def always(*_: Any) -> bool:
    """The rule of a mechanism that demands nothing."""
    return True


def nothing(*_: Any) -> None:
    """The rule of a mechanism that has nothing to do, or nothing to remember."""


@dataclass(frozen=True, slots=True)
class Brokers:
    """`works`: the broker is up. `electable`: it may become leader. `accepts`: it takes a control request of that
    epoch. `registered` is called when it has come back, `adopted` when it has taken a leader epoch,
    `led` that it has done so as the leader. `noted`: what a follower keeps of the ISR."""

    works: Callable[[State, Replica], Truth | bool]
    electable: Callable[[State, Replica], Truth | bool]
    accepts: Callable[[State, Replica, Epoch], Truth | bool]
    registered: Callable[[State, Replica], None]
    adopted: Callable[[ReplicaState], None]
    led: Callable[[Request], None]
    noted: Callable[[SetValue], SetValue | set[Any]]


@dataclass(frozen=True, slots=True)
class Membership:
    """`store` makes a set the controller's ISR. `last_stays`: the ISR is never emptied by the loss of its leader.
    `admits`: an ISR that a leader asks for has only members that may be in it. `stands`: its request may still be
    applied. `hears`: the controller has to do with a leader's requests at all."""

    store: Callable[[State, SetValue], None]
    last_stays: bool
    admits: Callable[[State, SetValue], Truth | bool]
    stands: Callable[[State, Replica], Truth]
    hears: Callable[[State, Replica], Truth | bool] = always


@dataclass(frozen=True, slots=True)
class Succession:
    """`follows`: the replica may lead now that nobody else does. `is_first`: among those who may, it is the one."""

    follows: Callable[[State, Replica], Truth | bool]
    is_first: Callable[[State, Replica], Truth | bool]


@dataclass(frozen=True, slots=True)
class Commitment:
    """`allowed`: the high watermark may move at all. `waits_for`: the replicas that must hold a record first."""

    allowed: Callable[[State, Replica, int], Truth | bool]
    waits_for: Callable[[State, Replica], SetValue]


@dataclass(frozen=True, slots=True)
class Positions:
    """The rules by which a leader tracks its followers' offsets. `start_epoch` is called when a replica becomes leader,
    `fetched` for each fetch that it serves, and `learned` when it learns of a new ISR."""

    start_epoch: Callable[[ReplicaState], None]
    fetched: Callable[[State, Replica, Replica], None]
    learned: Callable[[ReplicaState], None] = nothing


@dataclass(frozen=True, slots=True)
class EpochCache:
    """The rules that maintain an epoch cache. `elected` is called when a replica becomes leader of an epoch, and
    `appended` after a record is added to its log."""

    elected: Callable[[ReplicaState, Epoch], None]
    appended: Callable[[ReplicaState, Epoch, Offset], None]


@dataclass(frozen=True, slots=True)
class Producer:
    """The rules for accepting and acknowledging writes.

    `admits` decides whether the leader accepts a new record. `appended` is called once the record is in the leader's
    log. `committed` is called when the high watermark passes the record, and is told whether enough replicas are in
    sync. Either of these two may record the acknowledgement."""

    admits: Callable[[State, SetValue, int], Truth | bool]
    appended: Callable[[State, Number, Offset], None]
    committed: Callable[[State, Number, Offset, Truth], None]


BUNDLES: Final = (Brokers, Membership, Succession, Commitment, Positions, EpochCache, Producer)


OBSERVED: Final = Positions(start_epoch=nothing, fetched=nothing)
