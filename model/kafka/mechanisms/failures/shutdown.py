"""Controlled shutdown, and keeping fenced or stopping brokers out of the ISR (KIP-841).

The actions here are those under ZooKeeper; `kraft_shutdown` has KRaft's, under the same names.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka._display import failures as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import CRASHING, KRAFT, ZOOKEEPER, Feature
from tidegauge.model.kafka.core.rules import Checkpoint, IsrExpansion, Membership
from tidegauge.model.kafka.core.state import Replica, State, is_active, is_true_leader
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.kafka.mechanisms.failures.crashes import go_down
from tidegauge.model.language import Set, SetValue, Truth, action, implies, invariant, none, require, where
from tidegauge.model.language._internal.sizeless import in_turn


@action(describe=text.tell_begin_shutdown, draws=text.draw_begin_shutdown)
def begin_shutdown(state: State, replica: Replica, *, membership: Membership) -> None:
    """The controller removes a stopping broker from the ISR, without a new leader epoch. Brokers that have not applied
    this epoch's request yet get it with the new ISR."""
    quorum = state.quorum
    require(state.replicas[replica].up)
    require(~quorum.shutting_down.has(replica))
    require(quorum.leader != replica)
    require(~quorum.isr.is_just(replica))
    require(quorum.leader_epoch != none)
    quorum.shutting_down.add(replica)
    membership.store(state, quorum.isr.without(replica))
    state.requests[quorum.leader_epoch].isr = quorum.isr
    for leader in in_turn(state.replicas):
        own = state.replicas[leader]
        own.isr = where(is_true_leader(state, leader), own.isr.without(replica), own.isr)


@action(describe=text.tell_stop, draws=text.draw_stop, fair="weak")
def stop(state: State, replica: Replica, *, checkpoint: Checkpoint) -> None:
    """The broker stops, having written everything to disk."""
    require(state.quorum.shutting_down.has(replica))
    go_down(state, replica, checkpoint)
    fire("stop", state, replica)


def end_shutdown(state: State, replica: Replica) -> None:
    state.quorum.shutting_down.remove(replica)


def only_active(rule: IsrExpansion) -> IsrExpansion:
    """KIP-841: beside what `rule` asks, the follower must be neither fenced nor shutting down."""

    def expansion(state: State, leader: Replica, follower: Replica) -> Truth:
        return rule(state, leader, follower) & is_active(state, follower)

    return expansion


def all_active(state: State, isr: SetValue) -> Truth:
    """KIP-841: the controller refuses an ISR with a broker that is fenced or shutting down."""
    return isr.all(lambda member: is_active(state, member))


@invariant
def isr_is_running(state: State) -> Truth:
    """KIP-841: while there is a leader, no member of the controller's ISR is fenced or shutting down."""
    return implies(state.quorum.leader.is_some, state.quorum.isr.all(lambda member: is_active(state, member)))


FEATURES: Final = (
    Feature(
        "shutdown",
        ("none", "controlled"),
        "whether brokers also perform controlled shutdowns",
        CRASHING,
        {"controlled": (*ZOOKEEPER, "restart=as-stopped", "restart=leaves-isr")},
    ),
    Feature(
        "isr_members",
        ("running", "any"),
        "whether a broker that is fenced or shutting down may join the ISR",
        ("shutdown=controlled", *KRAFT),
    ),
)


def install(model: Model) -> None:
    features = model.features
    if features.shutdown == "controlled":
        model.controller_variables(shutting_down=(Set(model.replica), "The brokers in controlled shutdown."))
        model.on("restart", end_shutdown)
        if features.controller == "zookeeper":
            model.add(begin_shutdown, stop)
    if features.shutdown == "controlled" or features.controller == "kraft":
        model.add(isr_is_running)
        if features.isr_members == "running":
            if features.isr_messages == "merged":  # otherwise the leader's metadata may not show it yet
                model.wrap("isr_expansion", only_active)
            model.override("membership.admits", all_active)
