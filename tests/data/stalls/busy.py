"""A leader is busy until its expansion is answered, and a new epoch drops the answer. The repair clears the flag."""

from tidegauge.model.kafka import Feature
from tidegauge.model.language import *

FEATURES = [Feature("repaired", ["no", "yes"])]


def ask(state, leader, follower):
    require(~state.replicas[leader].busy)
    state.replicas[leader].busy = True


def install(model):
    model.replica_variables(busy=Bool())
    model.before("propose_expansion", ask)
    model.after("leader_replays_partition", lambda state, leader: reset(state.replicas[leader], "busy"))
    model.on("forget", lambda own: reset(own, "busy"))
    model.on("become_follower", lambda state, replica: reset(state.replicas[replica], "busy"))
    if model.features.repaired == "yes":
        model.on("become_leader", lambda state, replica: reset(state.replicas[replica], "busy"))
