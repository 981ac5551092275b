"""The KRaft controller. It fences brokers whose heartbeats stop; one partition change both removes such a broker from
the ISR and elects its successor.

A change that keeps the leader has no leader epoch of its own; the leader sees it when it replays the metadata log.
Brokers replay that log in order, and may skip: `State.requests` has a registration for each leader epoch.

Source: ReplicationControlManager and PartitionChangeBuilder, Kafka 3.9 to 4.x; KIP-631, KIP-841, KIP-966.
"""

from __future__ import annotations

from typing import Any, Final

from tidegauge.model.kafka._display import controller as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import KRAFT, Feature
from tidegauge.model.kafka.core.rules import Brokers, Membership, Succession
from tidegauge.model.kafka.core.state import (
    Replica,
    Request,
    State,
    _has_messages,
    enter_epoch,
    is_active,
    is_down,
    is_true_leader,
    is_up_to_date,
    leader_is_down,
)
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.kafka.mechanisms.controller.alter_partition import controller_alters_isr
from tidegauge.model.language import (
    Set,
    SetValue,
    Truth,
    action,
    all_of,
    any_of,
    declares,
    implies,
    invariant,
    lemma,
    none,
    reachable,
    require,
    where,
)


@action(describe=text.tell_fence, draws=text.draw_fence, fair="weak", fair_where=is_down)
def fence(state: State, replica: Replica, *, membership: Membership) -> None:
    """The session of a follower expires, whether the broker is down or only slow."""
    require(state.quorum.leader != replica)
    _fence(state, replica, membership)


@action(describe=text.tell_fence, draws=text.draw_fence, fair="weak", fair_where=is_down)
def fence_outsider(state: State, replica: Replica, *, membership: Membership) -> None:
    """As `fence`, for a broker outside the ISR."""
    require(~state.quorum.isr.has(replica))
    fence.function(state, replica, membership=membership)


@action(describe=text.tell_fence, draws=text.draw_fence, fair="weak", fair_where=is_down)
def fence_member(state: State, replica: Replica, *, epochs: int, membership: Membership) -> None:
    """Before metadata version 3.6 the same leader begins a new epoch whenever the ISR shrinks (KAFKA-15021)."""
    require(state.quorum.isr.has(replica))
    fence.function(state, replica, membership=membership)
    enter_epoch(state, epochs, state.quorum.leader, state.quorum.isr)


@action(describe=text.tell_fence, draws=text.draw_fence, fair="weak", fair_where=is_down)
def fence_leader(
    state: State, replica: Replica, *, epochs: int, membership: Membership, succession: Succession
) -> None:
    """The leader's session expires, and no replica can succeed it."""
    require(state.quorum.leader == replica)
    _fence(state, replica, membership)
    require(~has_successor(state, succession))
    enter_epoch(state, epochs, none, state.quorum.isr)
    fire("leaderless", state, replica)


@action(describe=text.tell_fence, draws=text.draw_fence, fair="weak", fair_where=leader_is_down)
def fence_leader_and_elect(
    state: State,
    replica: Replica,
    successor: Replica,
    *,
    epochs: int,
    membership: Membership,
    succession: Succession,
) -> None:
    """The leader's session expires, and the same change elects its successor."""
    require(replica != successor)
    require(state.quorum.leader == replica)
    _fence(state, replica, membership)
    elect(state, successor, epochs, succession)


@action(describe=text.tell_unfence, draws=text.draw_unfence, fair="weak")
def unfence(state: State, replica: Replica, *, brokers: Brokers, succession: Succession) -> None:
    """A fenced broker's heartbeats resume."""
    _unfence(state, replica, brokers)
    require((state.quorum.leader != none) | ~has_successor(state, succession))


@action(describe=text.tell_unfence, draws=text.draw_unfence, fair="weak")
def unfence_and_elect(
    state: State, replica: Replica, *, epochs: int, membership: Membership, brokers: Brokers, succession: Succession
) -> None:
    """A broker is unfenced, and becomes leader of the leaderless partition."""
    require(state.quorum.leader == none)
    _unfence(state, replica, brokers)
    membership.store(state, state.quorum.isr)
    elect(state, replica, epochs, succession)


@action(describe=text.tell_unfence, draws=text.draw_unfence, fair="weak")
def unfence_and_elect_another(
    state: State,
    replica: Replica,
    successor: Replica,
    *,
    epochs: int,
    membership: Membership,
    brokers: Brokers,
    succession: Succession,
) -> None:
    """A broker is unfenced, which lets the controller elect another one, such as that with the longest log."""
    require(replica != successor)
    require(state.quorum.leader == none)
    _unfence(state, replica, brokers)
    require(~succession.follows(state, replica))
    membership.store(state, state.quorum.isr)
    elect(state, successor, epochs, succession)


@action(describe=text.tell_elect_preferred, draws=text.draw_controller_elects)
def elect_preferred(
    state: State, replica: Replica, *, epochs: int, membership: Membership, succession: Succession
) -> None:
    """A preferred leader election moves the leadership within the ISR."""
    require(state.quorum.leader != none)
    require(state.quorum.leader != replica)
    require(state.quorum.isr.has(replica))
    membership.store(state, state.quorum.isr)
    elect(state, replica, epochs, succession)


@action(describe=text.tell_elect_by_hand, draws=text.draw_controller_elects_unclean)
def elect_by_hand(
    state: State, replica: Replica, *, epochs: int, membership: Membership, succession: Succession
) -> None:
    """No replica can be elected, and an operator runs `kafka-leader-election --election-type UNCLEAN`. Starting only
    one broker decides which is elected."""
    require(state.quorum.leader == none)
    require(is_active(state, replica))
    require(~has_successor(state, succession))
    alone = state.quorum.isr.just(replica)
    state.quorum.isr = set()
    if declares(state.quorum, "eligible"):
        state.quorum.eligible = set()
    membership.store(state, alone)
    _lead(state, replica, epochs)


@action(describe=text.tell_controller_alters_isr, draws=text.draw_controller_alters_isr, fair="weak")
def controller_expands_isr(state: State, leader: Replica, *, membership: Membership) -> None:
    """As `controller_alters_isr`, where shrinking takes an epoch of its own."""
    require(state.quorum.isr.minus(state.replicas[leader].proposal.isr).is_empty)
    controller_alters_isr.function(state, leader, membership=membership)


@action(describe=text.tell_controller_alters_isr, draws=text.draw_controller_alters_isr, fair="weak")
def controller_shrinks_isr_in_new_epoch(state: State, leader: Replica, *, epochs: int, membership: Membership) -> None:
    """Before metadata version 3.6 the leader that has a follower removed leads a new epoch then."""
    require(~state.quorum.isr.minus(state.replicas[leader].proposal.isr).is_empty)
    controller_alters_isr.function(state, leader, membership=membership)
    enter_epoch(state, epochs, leader, state.quorum.isr)


def _fence(state: State, replica: Replica, membership: Membership) -> None:
    require(~state.quorum.fenced.has(replica))
    state.quorum.fenced.add(replica)
    membership.store(state, state.quorum.isr.without(replica))


def _unfence(state: State, replica: Replica, brokers: Brokers) -> None:
    require(state.quorum.fenced.has(replica))
    require(brokers.works(state, replica))
    state.quorum.fenced.remove(replica)


def elect(state: State, successor: Replica, epochs: int, succession: Succession) -> None:
    """A leader from outside the ISR is alone in it."""
    quorum = state.quorum
    require(succession.follows(state, successor))
    require(succession.is_first(state, successor))
    quorum.isr = where(quorum.isr.has(successor), quorum.isr, quorum.isr.just(successor))
    _lead(state, successor, epochs)


def _lead(state: State, successor: Replica, epochs: int) -> None:
    enter_epoch(state, epochs, successor, state.quorum.isr)
    fire("elect", state, successor)


def has_successor(state: State, succession: Succession) -> Truth:
    if _has_offline_replicas(state):
        return any_of(succession.follows(state, each) & ~_may_be_offline(state, each) for each in state.replicas)
    return ~all_of(~succession.follows(state, replica) for replica in state.replicas)


def _has_offline_replicas(state: State) -> bool:
    return _has_messages(state) and declares(state.quorum, "lost_directories")


def _may_be_offline(state: State, replica: Replica) -> Truth:
    """The controller may pass over it in an election: see `offline_replicas`."""
    return state.quorum.lost_directories.has(replica) if _has_offline_replicas(state) else any_of()


# The ISR, as the controller and the metadata log store it


def store_unless_empty(state: State, isr: SetValue) -> None:
    """Without eligible leader replicas an ISR is never empty: the last member stays."""
    state.quorum.isr = where(isr.is_empty, state.quorum.isr, isr)


def forget_isr(registration: Request) -> None:
    """A partition's registration is read once by its leader, and nobody else looks at the ISR in it."""
    registration.isr = set()


def no_isr(_isr: SetValue) -> set[Any]:
    """Only a leader has use for the ISR; what followers know of it would tell states apart for nothing."""
    return set()


# Properties


@invariant
def last_epoch_is_in_force(state: State) -> Truth:
    """The controller's leader is the one named in the latest leader epoch."""
    epoch = state.quorum.leader_epoch
    is_last = state.next_epoch == epoch + 1
    return implies(epoch.is_some, is_last & (state.requests[epoch].leader == state.quorum.leader))


@invariant
def led_if_possible(state: State, *, succession: Succession) -> Truth:
    """The partition is leaderless only while no replica can be elected."""
    return implies(state.quorum.leader == none, ~has_successor(state, succession))


@reachable
def leader_at_work(state: State) -> Truth:
    """The controller's leader has applied its leader epoch."""
    return any_of(is_true_leader(state, replica) for replica in state.replicas)


ELECTIONS: Final = (fence_leader, fence_leader_and_elect, unfence, unfence_and_elect, elect_preferred)
#: What an ISR that shrinks without a new leader costs.
SHRINKS: Final = {
    "partition-epoch": (fence, controller_alters_isr),
    "leader-epoch": (fence_outsider, fence_member, controller_expands_isr, controller_shrinks_isr_in_new_epoch),
}
BY_HAND: Final = {"none": (), "unclean": (elect_by_hand,)}

FEATURES: Final = (
    Feature("election_by_hand", tuple(BY_HAND), "whether an operator may force an unclean election", KRAFT),
    Feature(
        "isr_shrink",
        tuple(SHRINKS),
        "which epoch is bumped when the ISR shrinks under the same leader",
        KRAFT,
        {"leader-epoch": ("shutdown=none",)},
    ),
)


@lemma
def isr_is_active(state: State) -> Truth:
    """While there is a leader, no member of the ISR is fenced, shutting down or removed."""
    return implies(state.quorum.leader.is_some, state.quorum.isr.all(lambda member: is_active(state, member)))


@lemma
def leaderless_isr_is_minimal(state: State) -> Truth:
    """Without a leader, KRaft's ISR is empty, or keeps one member where there are no eligible leader replicas."""
    quorum = state.quorum
    return implies(quorum.leader == none, quorum.isr.size == (0 if declares(quorum, "eligible") else 1))


def install(model: Model) -> None:
    features = model.features
    if features.controller != "kraft":
        return
    model.controller_variables(fenced=(Set(model.replica), "The brokers that the controller has fenced."))
    model.override("membership.store", store_unless_empty)
    model.override("membership.hears", is_up_to_date)
    model.override("brokers.led", forget_isr)
    model.override("brokers.noted", no_isr)
    model.add(*SHRINKS[features.isr_shrink], *ELECTIONS)
    if features.election == "longest-log-of-all":
        model.add(unfence_and_elect_another)
    model.add(*BY_HAND[features.election_by_hand], leader_at_work)
    if features.has_registrations:
        model.add(last_epoch_is_in_force, led_if_possible)
    model.add(isr_is_active, leaderless_isr_is_minimal)
