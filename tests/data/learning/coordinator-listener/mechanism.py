"""KAFKA-20634: a group coordinator answers its pending writes when the partition's high watermark passes them."""

from tidegauge.model.kafka import Feature
from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import *

FEATURES = [Feature("listener", ["always", "while-leader"])]


def defer(state, leader, record, offset):
    own = state.replicas[leader]
    with when(~own.resigning):
        own.pending[offset] = record


def resign(state, replica):
    own = state.replicas[replica]
    own.resigning = any_of(each.is_some for each in own.pending.values())


def forget(own):
    reset(own, "pending", "resigning")


@action
def unload(state, replica: Replica):
    require(state.replicas[replica].resigning)
    forget(state.replicas[replica])


@invariant
def answered_is_committed(state):
    """A write that the coordinator has answered is the committed record of its offset."""
    return all_of(implies(state.answered[o].is_some, state.answered[o] == state.visible[o]) for o in state.visible)


def install(model):
    Slot = Range(0, model.bounds.log_size - 1)
    Writes = Map(Slot, Option(model.record))

    @action
    def answer_write(state, replica: Replica, offset: Slot):
        own = state.replicas[replica]
        require(own.pending[offset].is_some, offset < own.high_watermark)
        if model.features.listener == "while-leader":
            require(~own.resigning)
        state.answered[offset] = own.pending[offset]
        own.pending[offset] = none

    model.replica_variables(pending=(Writes, "Deferred writes."), resigning=(Bool(), "An unload is queued."))
    model.variables(answered=(Writes, "History: the answered writes."))
    model.on("produce", defer)
    model.on("become_follower", resign)
    model.on("forget", forget)
    model.add(unload, answer_write, answered_is_committed)
