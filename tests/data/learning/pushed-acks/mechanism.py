"""Push-style acks: a follower reports its log end in a late message of its own, without waiting for the next fetch."""

from tidegauge.model.kafka import Feature, Replica
from tidegauge.model.language import Option, action, none, require, when

FEATURES = [Feature("twin", ["no", "yes"])]


def install(model):
    def send(state, follower, leader, has_record):
        own = state.replicas[follower]
        with when(has_record):
            own.ack_epoch = own.leader_epoch
            own.ack_end = own.log.length

    def drop(own):
        own.ack_epoch = none
        own.ack_end = 0

    @action
    def take_ack(state, follower: Replica, leader: Replica):
        own, f = state.replicas[leader], state.replicas[follower]
        require(follower != leader, own.leader == leader, f.ack_epoch != none, own.isr.has(follower))
        if model.features.twin == "no":
            require(f.ack_epoch == own.leader_epoch)
        own.positions[follower] = f.ack_end
        drop(f)

    model.replica_variables(ack_epoch=Option(model.epoch), ack_end=model.offset)
    model.on("fetch_response", send)
    model.on("forget", drop)
    model.add(take_ack)
