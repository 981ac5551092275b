"""Unfenced brokers whose replica is offline.

A broker with a failed log directory keeps sending heartbeats. The controller takes it out of the ISR without fencing
it, and may unfence it, add it to the ISR and elect it. After a restart on another directory it can join the ISR, but is
not elected until it has reported that directory. The model does not keep the reports: once a broker's directory has
failed, the controller may pass over it in any election.

Source: ReplicationControlManager.processBrokerHeartbeat, handleDirectoriesOffline, LeaderAcceptor (4.3.1, run).
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka._display import operations as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka.core.rules import Membership, Succession
from tidegauge.model.kafka.core.state import Replica, State, enter_epoch, is_active
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.kafka.mechanisms.controller._completion import Successor, hand_over
from tidegauge.model.kafka.mechanisms.controller.custom_elections import _add_optional, elect_when_possible
from tidegauge.model.kafka.mechanisms.controller.kraft import has_successor
from tidegauge.model.language import Option, Set, Truth, action, lemma, none, require


@action(describe=text.tell_remove_offline_follower, draws=text.draw_remove_offline)
def remove_offline_follower(state: State, replica: Replica, *, membership: Membership) -> None:
    """A follower reports its failed directory, and leaves the ISR."""
    require(state.quorum.leader != replica)
    _report(state, replica, membership)


@action(describe=text.tell_remove_offline_leader, draws=text.draw_remove_offline)
def remove_offline_leader(
    state: State, replica: Replica, successor: Successor, *, epochs: int, membership: Membership, succession: Succession
) -> None:
    """The leader reports its failed directory, and the same change elects its successor, if there is one."""
    require(successor != replica, state.quorum.leader == replica)
    _report(state, replica, membership)
    hand_over(state, successor, epochs, succession)


def _report(state: State, replica: Replica, membership: Membership) -> None:
    quorum = state.quorum
    require(quorum.lost_directories.has(replica), ~state.replicas[replica].up, quorum.isr.has(replica))
    membership.store(state, quorum.isr.without(replica))


@action(describe=text.tell_depose_offline_leader, draws=text.draw_remove_offline)
def depose_offline_leader(state: State, replica: Replica, *, epochs: int, succession: Succession) -> None:
    """Some partition change finds that the leader's directory is offline. It stays in the ISR, and nobody leads."""
    require(state.quorum.leader == replica, ~state.replicas[replica].up)
    require(state.quorum.lost_directories.has(replica), ~has_successor(state, succession))
    enter_epoch(state, epochs, none, state.quorum.isr)
    fire("leaderless", state, replica)


@action(describe=text.tell_repeat_election, draws=text.draw_repeat_election)
def repeat_election(state: State, *, epochs: int) -> None:
    """One heartbeat of a leader both begins its shutdown and reports its directory. Each makes the same change."""
    quorum = state.quorum
    require(quorum.lost_directories.any(lambda replica: ~state.replicas[replica].up))
    enter_epoch(state, epochs, quorum.leader, quorum.isr)


@action(describe=text.tell_unfence_offline, draws=text.draw_unfence_offline)
def unfence_offline(state: State, replica: Replica) -> None:
    """A heartbeat unfences a broker whose directory has failed, or that has stopped since it sent the heartbeat."""
    require(state.quorum.fenced.has(replica), ~state.replicas[replica].up)
    state.quorum.fenced.remove(replica)


def note_lost_directory(state: State, replica: Replica) -> None:
    state.quorum.lost_directories.add(replica)


@lemma
def isr_stays_active(state: State) -> Truth:
    """No member of the ISR is fenced, shutting down or removed, even while the controller passes over all of them."""
    return state.quorum.isr.all(lambda member: is_active(state, member))


FEATURES: Final = (
    Feature(
        "offline_replicas",
        ("fenced", "unfenced"),
        "whether a broker that has crashed or lost its log directory can be unfenced and elected, or passed over",
        ("failed_directory=replaced with isr_messages=separate", "failed_directory=dropped with isr_messages=separate"),
    ),
)


def install(model: Model) -> None:
    if model.features.offline_replicas == "fenced":
        return
    model.domains["Successor"] = Option(model.replica)
    model.controller_variables(
        lost_directories=(Set(model.replica), "The brokers whose log directory has ever failed.")
    )
    model.after("fail_directory", note_lost_directory)
    model.add(remove_offline_follower, remove_offline_leader, depose_offline_leader, repeat_election, unfence_offline)
    _add_optional(model, elect_when_possible)
    model.replace("LedIfPossible")  # an election may now wait for the next partition change
    if model.features.has_eligible_replicas:
        model.replace("LeaderlessIsrIsMinimal", isr_stays_active)
