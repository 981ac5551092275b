"""Brokers restart and register with a new broker epoch. After a restart any request may reach them again.

Source: KAFKA-1120, KIP-380 (broker epochs), KIP-903, KIP-966; ReplicationControlManager, Kafka 3.9 to 4.x.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka._display import failures as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.bundles import notifies
from tidegauge.model.kafka._extension.features import CRASHING, ZOOKEEPER, Feature, is_user_rule
from tidegauge.model.kafka._extension.handlers import announce
from tidegauge.model.kafka._extension.loader import ACTION, RuleKind
from tidegauge.model.kafka._proofs.lemmas.terms import Rules, each_broker
from tidegauge.model.kafka.core.controller import decide
from tidegauge.model.kafka.core.rules import Brokers, Membership, Succession
from tidegauge.model.kafka.core.state import Epoch, Replica, ReplicaState, State
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.kafka.mechanisms.controller.kraft import elect, has_successor
from tidegauge.model.language import (
    Bool,
    Option,
    Truth,
    action,
    all_of,
    declares,
    implies,
    invariant,
    lemma,
    none,
    require,
    where,
)
from tidegauge.model.language._internal.sizeless import in_turn


@action(describe=text.tell_restart, draws=text.draw_restart, fair="weak")
def restart_unnoticed(state: State, replica: Replica, *, brokers: Brokers) -> None:
    """KAFKA-1120: the broker is back before the controller has seen that it was gone."""
    come_up(state, replica, brokers)


@action(describe=text.tell_restart, draws=text.draw_restart, fair="weak")
def restart_in_new_epoch(
    state: State, replica: Replica, *, epochs: int, membership: Membership, brokers: Brokers
) -> None:
    """The controller sees a new registration: the old leadership ends, but the broker stays in the ISR."""
    leads = state.quorum.leader == replica
    decide(state, epochs, where(leads, none, state.quorum.leader), state.quorum.isr, membership)
    announce("leaderless", state, replica, when=leads)
    come_up(state, replica, brokers)


@action(describe=text.tell_restart, draws=text.draw_restart, fair="weak")
def restart_after_fencing(state: State, replica: Replica, *, brokers: Brokers) -> None:
    """A broker restarts once the controller has removed it as leader and, unless it is the only member, from the
    ISR."""
    require(state.quorum.leader != replica)
    require(~state.quorum.isr.has(replica) | state.quorum.isr.is_just(replica))
    come_up(state, replica, brokers)


@action(describe=text.tell_restart, draws=text.draw_restart, fair="weak")
def restart_uncleanly(state: State, replica: Replica, *, brokers: Brokers) -> None:
    """KIP-966: an unclean restart removes the broker from the ISR and the ELR."""
    require(state.quorum.leader != replica)
    require(~state.quorum.isr.has(replica))
    state.quorum.eligible.remove(replica)
    come_up(state, replica, brokers)


@notifies("brokers")
def come_up(state: State, replica: Replica, brokers: Brokers) -> None:  # `notifies` reads `brokers`
    own = state.replicas[replica]
    require(~own.up)
    own.up = True
    fire("restart", state, replica)


# Under KRaft, a registration waits until the previous broker epoch is fenced


@action(describe=text.tell_register, draws=text.draw_register, fair="weak")
def register(state: State, replica: Replica, *, brokers: Brokers) -> None:
    """A restarted broker registers. It stays in the ELR, whether or not its shutdown was clean."""
    require(state.quorum.fenced.has(replica))
    come_up(state, replica, brokers)


@action(describe=text.tell_register, draws=text.draw_register, fair="weak")
def register_cleanly(state: State, replica: Replica, *, brokers: Brokers) -> None:
    """As `register`, after a clean shutdown."""
    require(state.replicas[replica].clean)
    register.function(state, replica, brokers=brokers)


@action(describe=text.tell_register, draws=text.draw_register, fair="weak")
def register_uncleanly(
    state: State, replica: Replica, *, brokers: Brokers, membership: Membership, succession: Succession
) -> None:
    """KIP-966: without the file of a clean shutdown the broker may have lost records, and is no longer eligible."""
    _register_uncleanly(state, replica, brokers, membership)
    require((state.quorum.leader != none) | ~has_successor(state, succession))


@action(describe=text.tell_register, draws=text.draw_register, fair="weak")
def register_uncleanly_and_elect(
    state: State,
    replica: Replica,
    successor: Replica,
    *,
    epochs: int,
    brokers: Brokers,
    membership: Membership,
    succession: Succession,
) -> None:
    """An unclean restart empties the ELR, and the same change elects a waiting replica."""
    require(replica != successor)
    require(state.quorum.leader == none)
    _register_uncleanly(state, replica, brokers, membership)
    elect(state, successor, epochs, succession)


def _register_uncleanly(state: State, replica: Replica, brokers: Brokers, membership: Membership) -> None:
    require(state.quorum.fenced.has(replica))
    if declares(state.replicas[replica], "clean"):
        require(~state.replicas[replica].clean)
    membership.store(state, state.quorum.isr.without(replica))
    state.quorum.eligible.remove(replica)
    come_up(state, replica, brokers)


# Broker epochs


def note_registration(state: State, replica: Replica) -> None:
    state.replicas[replica].registration = state.quorum.leader_epoch


def of_this_life(state: State, replica: Replica, epoch: Epoch) -> Truth:
    """KIP-380: requests older than the broker's registration have a stale broker epoch. The current one is sent
    again."""
    return epoch >= state.replicas[replica].registration


def forget_registration(own: ReplicaState) -> None:
    """Whoever has replayed the metadata log up to an epoch takes no older one, in whatever life."""
    if declares(own, "registration"):
        own.registration = none


def forget_positions_of(state: State, replica: Replica) -> None:
    """KIP-903: what leaders remember of a follower's earlier life no longer counts once it has registered again, nor do
    requests that would take that life into the ISR."""
    for leader in in_turn(state.replicas):
        own = state.replicas[leader]
        own.positions[replica] = none
        if declares(own, "proposal"):
            own.proposal.stands = own.proposal.stands & ~own.proposal.isr.has(replica)


@invariant
def elected_in_this_life(state: State) -> Truth:
    """The leader was elected in its current broker epoch."""
    return all_of(
        implies(state.quorum.leader == replica, state.replicas[replica].registration < state.quorum.leader_epoch)
        for replica in state.replicas
    )


# The clean shutdown file


def mark_clean(state: State, replica: Replica) -> None:
    state.replicas[replica].clean = True


def unmark_clean(state: State, replica: Replica) -> None:
    state.replicas[replica].clean = False


RESTARTS: Final = {
    "unnoticed": restart_unnoticed,
    "new-epoch": restart_in_new_epoch,
    "leaves-isr": restart_after_fencing,
    "leaves-isr-and-elr": restart_uncleanly,
}

REGISTRATIONS: Final = {
    "leaves-isr": (register,),
    "leaves-isr-and-elr": (register_uncleanly,),
    "as-stopped": (register_cleanly, register_uncleanly),
}
#: Where a broker may have waited until nobody is eligible any more.
WAITS: Final = {
    "leaves-isr": (),
    "leaves-isr-and-elr": (register_uncleanly_and_elect,),
    "as-stopped": (register_uncleanly_and_elect,),
}

_BEYOND_ELR: Final = ("election=last-known", "election=longest-log", "election=longest-log-of-all")
_RESTART: Final = Feature(
    "restart",
    ("leaves-isr", "leaves-isr-and-elr", "as-stopped", "new-epoch", "unnoticed"),
    "how the controller handles a restarted broker",
    CRASHING,
    {
        "leaves-isr-and-elr": ("election=eligible", *_BEYOND_ELR),
        "as-stopped": ("controller=kraft with election=eligible", *_BEYOND_ELR),
        "new-epoch": ZOOKEEPER,
        "unnoticed": ZOOKEEPER,
    },
    RuleKind(RESTARTS, "leaves-isr-and-elr", ("state", "replica"), ACTION),
)
FEATURES: Final = (
    _RESTART,
    Feature(
        "request_fencing",
        ("registration", "none"),
        "whether control requests with a stale broker epoch are rejected (KIP-380)",
        CRASHING,
        {"none": ZOOKEEPER},
    ),
    Feature(
        "admission",
        ("this-life", "any-life"),
        "whether fetches from a stale broker epoch count toward the ISR (KIP-903)",
        CRASHING,
    ),
)


@lemma
def leaders_register_first(state: State) -> Truth:
    """No broker registers during an epoch that it was elected for."""
    return all_of(
        implies(
            state.replicas[replica].up & (state.replicas[replica].registration == epoch),
            state.requests[epoch].leader != replica,
        )
        for replica in state.replicas
        for epoch in state.requests
    )


@lemma
def clean_brokers_are_down(state: State, *, rules: Rules) -> Truth:
    """The mark of a clean shutdown is gone once the broker runs again."""
    return all_of(implies(broker.own.clean, ~broker.up) for replica, broker in each_broker(state, rules))


def install(model: Model) -> None:
    features = model.features
    if features.admission == "this-life":
        model.override("brokers.registered", forget_positions_of)
    if features.crash == "none":
        return
    if features.request_fencing == "registration":
        meaning = (
            "The controller's leader epoch when the broker last registered or deleted its log. "
            "Under KRaft, none once it adopts an epoch."
        )
        model.replica_variables(registration=(Option(model.epoch), meaning))
        model.override("brokers.accepts", of_this_life)
        model.on("restart", note_registration)
        model.add(leaders_register_first)
    if features.restart == "as-stopped":
        model.replica_variables(clean=(Bool(), "The broker is down after a clean shutdown."))
        model.on("stop", mark_clean)
        model.on("restart", unmark_clean)
        model.add(clean_brokers_are_down)
    if features.controller == "zookeeper" or is_user_rule(features.restart):
        model.provide(restart=model.chosen(_RESTART))
        model.add(model.rule("restart"))
    else:
        model.add(*REGISTRATIONS[features.restart], *(WAITS[features.restart] if features.elects_others else ()))
    if features.has_registrations:
        model.override("brokers.adopted", forget_registration)
        model.add(elected_in_this_life)
