"""Builds the states in which the runs of the Kafka model begin.

A spec can name one of `STARTS`. With the replicas A, B and C, "nobody-elected" gives one state without a leader, and
"epoch-0-led" gives three, one for each leader. Or it describes a cluster with existing logs as an `Initial`, which
numbers the replicas by position, and `starting_from` copies that into the state. All three ways call `start`.

Each function fills in a blank state, in which every variable is false, none, empty or zero. `state.quorum` is the
controller's view of the partition, and `own` is one broker's. The spec being checked supplies `features` (its choice of
Kafka's behaviours), `bounds` (its limits) and `rules` (replaceable parts of the protocol). `in_turn` is a loop that
also works when the number of replicas is unknown, as in some proofs.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from tidegauge.model.kafka.state import Replica, ReplicaState, State
from tidegauge.model.language import full_set, none, record
from tidegauge.model.language.values.sizeless import in_turn
from tidegauge.model.study.core.initial import Initial, InitialReplica
from tidegauge.model.study.extension.context import bounds, features, passing, rules, with_rules
from tidegauge.model.study.extension.handlers import event, hook
from tidegauge.model.study.extension.history import announce_epoch_zero, announce_history
from tidegauge.model.study.roles.controller import enter_epoch


def epoch_zero_led(state: State, leader: Replica) -> None:
    """An initial state for each leader: everybody has adopted epoch 0, with all replicas in the ISR and empty logs."""
    _fill_isr(state)
    everyone = state.quorum.isr
    # `enter_epoch` has the controller begin an epoch, and requires that one is left. `passing` overrides that bound.
    with passing({"epochs": 1}):  # so that the guard is true whatever the bounds
        enter_epoch(state, leader, everyone)
    for name in in_turn(state.replicas):
        own = state.replicas[name]
        own.leader_epoch = 0
        own.leader = leader
        own.isr = everyone
    # Update the leader's epoch cache as an election would.
    rules.epoch_cache.elected(state.replicas[leader], state.quorum.leader_epoch)
    start(state)
    # Users' handlers hear of the election, so that their own variables fit this state.
    announce_epoch_zero(state, leader)


def nobody_elected(state: State) -> None:
    """The published initial state: no leader yet, every replica in the ISR, all logs empty, all brokers up."""
    _fill_isr(state)
    start(state)


STARTS: Final[dict[str, Callable[..., None]]] = {"nobody-elected": nobody_elected, "epoch-0-led": epoch_zero_led}


def _fill_isr(state: State) -> None:
    state.quorum.isr = full_set(state.quorum.isr._domain.element)


@event("start")
def start(state: State) -> None:
    # Bring the brokers up, and set how many crashes, and how many that lose records, a run may have.
    if features.crash != "none":
        for replica in in_turn(state.replicas):
            state.replicas[replica].up = True if rules.initial is None else rules.initial.replicas[replica.position].up
        state.crashes_left = bounds.crashes
    if features.limits_losses:
        state.losses_left = bounds.losses
    # If min.insync.replicas can change during a run, the controller and each broker have their own copy of it.
    if features.min_insync_change == "any":
        state.quorum.min_insync = bounds.min_insync
        state.first_min_insync[state.quorum.leader_epoch] = bounds.min_insync
        for replica in state.replicas:
            state.replicas[replica].min_insync = bounds.min_insync
    # Let optional features and users' code initialise their own variables.
    hook("start", state)


# A given initial state


def starting_from(initial: Initial) -> Callable[..., None]:
    """The function that makes this initial state."""

    def begin(state: State) -> None:
        replicas = list(state.replicas)
        for replica, initial_replica in zip(replicas, initial.replicas, strict=True):
            _restore(state.replicas[replica], initial_replica, initial.leader_epoch)
        _register(state, initial, replicas)
        # Records are numbered as they are written. `initial.offsets` maps each existing record's number to its offset.
        state.next_record = max(initial.offsets, default=-1) + 1
        # Note which records clients already count on, so that the invariants notice if one of them is lost.
        for written in initial.committed:
            offset = initial.offsets[written]
            state.acknowledged[written] = offset
            state.visible[offset] = written
        # `start` reads `rules.initial` to see which brokers are up.
        with with_rules(initial=initial):
            start(state)
        announce_history(state, initial.committed)

    return begin


def _restore(own: ReplicaState, initial_replica: InitialReplica, leader_epoch: int) -> None:
    """Give one broker the log and the other stored values that the spec describes."""
    for written, epoch in initial_replica.log:
        own.log.append(record(id=written, epoch=epoch))
    for epoch, start in initial_replica.epoch_cache:
        own.epoch_cache[epoch] = start
    own.high_watermark = initial_replica.high_watermark
    if initial_replica.up:
        # A broker accepts no leader epoch from before its registration.
        own.registration = leader_epoch
    if features.has_flushed_offset:
        own.flushed = len(initial_replica.log)
    if features.has_clean_mark:
        own.clean = initial_replica.clean


def _register(state: State, initial: Initial, replicas: list[Replica]) -> None:
    """Give the controller the sets of replicas, the leader and the epoch that the spec describes."""
    quorum = state.quorum
    for field in ("isr", "eligible", "fenced", "removed", "adding"):
        for member in getattr(initial, field):
            getattr(quorum, field).add(replicas[member])
    if initial.last_leader is not None:
        quorum.last_leader = replicas[initial.last_leader]
    # `enter_epoch` begins the epoch `next_epoch`, and announces its leader and ISR.
    state.next_epoch = initial.leader_epoch
    enter_epoch(state, none if initial.leader is None else replicas[initial.leader], quorum.isr)
