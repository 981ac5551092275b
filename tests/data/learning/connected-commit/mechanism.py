"""A leader has a connection per follower. The bug computes the commit offset over connections only."""

from tidegauge.model.kafka import Feature
from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import *

FEATURES = [Feature("disconnected", ["blocks", "ignored"])]


@action
def disconnect(state, leader: Replica, follower: Replica):
    require(state.replicas[leader].connected.has(follower))
    state.replicas[leader].connected.remove(follower)


def install(model):
    def present(state, leader, members):
        return members.filter(lambda r: (r == leader) | state.replicas[leader].connected.has(r))

    model.replica_variables(connected=Set(model.replica))
    model.add(disconnect)
    model.on("fetch", lambda state, follower, leader: state.replicas[leader].connected.add(follower))
    model.on("forget", lambda own: own.connected.clear())
    for hook in ("become_leader", "become_follower"):
        model.on(hook, lambda state, replica: state.replicas[replica].connected.clear())
    if model.features.disconnected == "ignored":
        model.wrap(
            "commitment.waits_for", lambda usual: lambda state, leader: present(state, leader, usual(state, leader))
        )
        model.wrap(
            "commitment.allowed",
            lambda usual: lambda state, leader, n: usual(state, leader, n) & ~state.replicas[leader].connected.is_empty,
        )
    else:
        model.wrap(
            "commitment.allowed",
            lambda usual: (
                lambda state, leader, n: (
                    usual(state, leader, n)
                    & (present(state, leader, state.replicas[leader].isr) == state.replicas[leader].isr)
                )
            ),
        )
