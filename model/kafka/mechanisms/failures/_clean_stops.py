"""Clean stops without a handover, which a planned stop of the whole cluster needs.

Source: ReplicationControlManager.handleBrokerInControlledShutdown, BrokerServer.shutdown (4.3.1, read).
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka._display import failures, operations
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka._extension.handlers import as_step_of
from tidegauge.model.kafka.core.rules import Checkpoint, Membership, Succession
from tidegauge.model.kafka.core.state import Replica, State, enter_epoch
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.kafka.mechanisms.controller.kraft import has_successor
from tidegauge.model.kafka.mechanisms.failures.crashes import go_down
from tidegauge.model.kafka.mechanisms.failures.kraft_shutdown import _shut_down
from tidegauge.model.language import action, none, require


@action(describe=operations.tell_last_leader_shutdown, draws=failures.draw_begin_shutdown)
def begin_shutdown_of_last_leader(
    state: State, replica: Replica, *, epochs: int, membership: Membership, succession: Succession
) -> None:
    """A leader without a successor begins a controlled shutdown, and the partition has no leader."""
    require(state.quorum.leader == replica)
    _shut_down(state, replica, membership)
    require(~has_successor(state, succession))
    enter_epoch(state, epochs, none, state.quorum.isr)
    fire("leaderless", state, replica)


@action(describe=operations.tell_stop_unannounced, draws=failures.draw_stop)
def stop_unannounced(state: State, replica: Replica, *, checkpoint: Checkpoint) -> None:
    """A broker stops cleanly without the controller's consent: it is fenced already, or its shutdown times out."""
    require(~state.quorum.shutting_down.has(replica))
    with as_step_of("stop", state, replica):
        go_down(state, replica, checkpoint)
        fire("stop", state, replica)


FEATURES: Final = (
    Feature(
        "clean_stops",
        ("with-handover", "any"),
        "whether the last leader can shut down too, and a broker that the controller does not hear",
        ("controller=kraft with shutdown=controlled",),
    ),
)


def install(model: Model) -> None:
    if model.features.clean_stops == "any":
        model.add(begin_shutdown_of_last_leader, stop_unannounced)
        model.optional |= {"begin_shutdown_of_last_leader", "stop_unannounced"}
