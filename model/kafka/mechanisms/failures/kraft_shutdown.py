"""Controlled shutdown under the KRaft controller (KIP-841)."""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka._display import failures as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka.core.rules import Checkpoint, Membership, Succession
from tidegauge.model.kafka.core.state import Replica, State, is_active
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.kafka.mechanisms.controller.kraft import elect
from tidegauge.model.kafka.mechanisms.failures.crashes import go_down
from tidegauge.model.language import Truth, action, all_of, implies, invariant, require


@action(describe=text.tell_begin_shutdown, draws=text.draw_begin_shutdown)
def begin_shutdown(state: State, replica: Replica, *, membership: Membership) -> None:
    """A follower begins a controlled shutdown, and leaves the ISR."""
    require(state.quorum.leader != replica)
    _shut_down(state, replica, membership)


@action(describe=text.tell_begin_shutdown, draws=text.draw_begin_shutdown)
def begin_shutdown_and_elect(
    state: State,
    replica: Replica,
    successor: Replica,
    *,
    epochs: int,
    membership: Membership,
    succession: Succession,
) -> None:
    """The leader begins a controlled shutdown, and the same change elects its successor. Without one, it keeps
    leading."""
    require(replica != successor)
    require(state.quorum.leader == replica)
    _shut_down(state, replica, membership)
    elect(state, successor, epochs, succession)


@action(describe=text.tell_stop, draws=text.draw_stop, fair="weak")
def stop(state: State, replica: Replica, *, checkpoint: Checkpoint) -> None:
    """The broker stops, having written everything to disk, and the controller fences it."""
    quorum = state.quorum
    require(quorum.shutting_down.has(replica))
    go_down(state, replica, checkpoint)
    quorum.shutting_down.remove(replica)
    quorum.fenced.add(replica)
    fire("stop", state, replica)


def _shut_down(state: State, replica: Replica, membership: Membership) -> None:
    require(state.replicas[replica].up)
    require(is_active(state, replica))
    state.quorum.shutting_down.add(replica)
    membership.store(state, state.quorum.isr.without(replica))


@invariant
def stopped_means_fenced(state: State) -> Truth:
    """KIP-841: after a clean shutdown a broker is fenced, and no longer shutting down."""
    quorum = state.quorum
    return all_of(
        implies(state.replicas[replica].clean, quorum.fenced.has(replica) & ~quorum.shutting_down.has(replica))
        for replica in state.replicas
    )


SHUTDOWNS: Final = (begin_shutdown, begin_shutdown_and_elect, stop)


def install(model: Model) -> None:
    features = model.features
    if features.shutdown == "controlled" and features.controller == "kraft":
        model.add(*SHUTDOWNS)
        if features.restart == "as-stopped":  # also with clean_stops=any, which violates it: released specs select it
            model.add(stopped_means_fenced)
