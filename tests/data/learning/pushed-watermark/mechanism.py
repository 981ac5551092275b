"""A leader broadcasts its high watermark in a message that may be late.

A follower that has truncated for the message's epoch holds a prefix of that leader's log, so its records below the
pushed offset are committed. The twin also applies the message before it has truncated.
"""

from tidegauge.model.kafka import Feature, Replica
from tidegauge.model.language import Option, action, maximum, minimum, require

FEATURES = [Feature("twin", ["no", "yes"])]


def install(model):
    is_correct = model.features.twin == "no"

    @action
    def push_watermark(state, leader: Replica):
        own = state.replicas[leader]
        require(own.leader == leader, own.high_watermark > 0)
        own.push_epoch = own.leader_epoch
        own.push_watermark = own.high_watermark

    @action
    def take_watermark(state, follower: Replica, leader: Replica):
        own, sent = state.replicas[follower], state.replicas[leader]
        require(follower != leader, own.leader == leader, sent.push_epoch == own.leader_epoch)
        if is_correct:
            require(~own.truncating)
        own.high_watermark = maximum(own.high_watermark, minimum(sent.push_watermark, own.log.length))

    model.replica_variables(push_epoch=Option(model.epoch), push_watermark=model.offset)
    model.add(push_watermark, take_watermark)
