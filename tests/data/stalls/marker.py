"""A follower joins only with a record of the current epoch. Writing a marker is no repair below min ISR."""

from tidegauge.model.kafka import Feature, Replica, write_record
from tidegauge.model.language import *

FEATURES = [Feature("repaired", ["no", "yes"])]


@action(fair="weak")
def write_marker(state, leader: Replica):
    require(state.replicas[leader].log.length == state.replicas[leader].epoch_start)
    write_record(state, leader)


def has_new_record(state, leader, follower):
    return state.replicas[leader].positions[follower] > state.replicas[leader].epoch_start


def install(model):
    model.override("isr_expansion", has_new_record)
    if model.features.repaired == "yes":
        model.add(write_marker)
