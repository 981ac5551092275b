"""A leader pushes each new record to its followers.

The message may be late or repeated, and outlives its sender. A follower that has truncated for its epoch holds a prefix
of that leader's log, and the record at its log end extends that prefix. The twin does not check the offset.
"""

from tidegauge.model.kafka import Feature, Replica, fire
from tidegauge.model.language import Option, action, record, require

FEATURES = [Feature("twin", ["no", "yes"])]


def install(model):
    is_correct = model.features.twin == "no"

    def push(state, leader, record, offset):
        own = state.replicas[leader]
        own.push_epoch = own.leader_epoch
        own.push_offset = offset
        own.push_record = record

    @action
    def take_record(state, follower: Replica, leader: Replica, *, epoch_cache):
        own, sent = state.replicas[follower], state.replicas[leader]
        offset = own.log.length
        require(follower != leader, own.leader == leader, sent.push_epoch.is_some, ~own.log.is_full)
        require(sent.push_epoch == own.leader_epoch, ~own.truncating)
        if is_correct:
            require(sent.push_offset == offset)
        own.log.append(record(id=sent.push_record, epoch=sent.push_epoch))
        epoch_cache.appended(own, sent.push_epoch, offset)
        fire("append", state, follower, offset)

    model.replica_variables(push_epoch=Option(model.epoch), push_offset=model.offset, push_record=model.record)
    model.on("produce", push)
    model.add(take_record)
