"""After two refusals in one epoch, a leader asks for no more expansions. The repair is a timer."""

from tidegauge.model.kafka import Feature, Replica
from tidegauge.model.language import *

FEATURES = [Feature("repaired", ["no", "yes"])]


@action
def backoff_ends(state, leader: Replica):
    require(state.replicas[leader].refusals == 2)
    state.replicas[leader].refusals = 0


def refused(state, leader):
    state.replicas[leader].refusals = minimum(state.replicas[leader].refusals + 1, 2)


def install(model):
    model.replica_variables(refusals=Range(0, 2))
    model.after("leader_gives_up_request", refused)
    model.before("propose_expansion", lambda state, leader, follower: require(state.replicas[leader].refusals < 2))
    model.on("become_leader", lambda state, replica: reset(state.replicas[replica], "refusals"))
    if model.features.repaired == "yes":
        model.add(backoff_ends)
