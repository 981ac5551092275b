"""A follower that truncates twice in one epoch may not rejoin. The repair forgives it when a fetch succeeds."""

from tidegauge.model.kafka import Feature
from tidegauge.model.language import *

FEATURES = [Feature("repaired", ["no", "yes"])]


def diverged(state, follower, leader):
    state.replicas[follower].cuts = minimum(state.replicas[follower].cuts + 1, 2)


def install(model):
    model.replica_variables(cuts=Range(0, 2))
    model.after("receive_divergence", diverged)
    model.before("propose_expansion", lambda state, leader, follower: require(state.replicas[follower].cuts < 2))
    model.on("become_follower", lambda state, replica: reset(state.replicas[replica], "cuts"))
    if model.features.repaired == "yes":
        model.on("fetch_response", lambda state, follower, leader, has_record: reset(state.replicas[follower], "cuts"))
