"""A background thread computes a high watermark and publishes it later.

An offset is staged only if Kafka could commit it, and from then on a follower must reach it to join the ISR. So it
acts as a high watermark that clients see late. A change of role drops it. The twin admits followers below it.
"""

from tidegauge.model.kafka import Feature, Replica
from tidegauge.model.language import action, maximum, require

FEATURES = [Feature("twin", ["no", "yes"])]


def install(model):
    is_correct = model.features.twin == "no"

    @action
    def stage_commit(state, leader: Replica, *, caught_up, min_insync):
        own = state.replicas[leader]
        end = maximum(own.staged, own.high_watermark) + 1
        require(own.leader == leader, end <= own.log.length, own.isr.size >= min_insync)
        require(own.isr.union(own.proposal.isr).all(lambda each: caught_up(state, each, leader, end)))
        own.staged = end

    @action
    def publish_commit(state, leader: Replica):
        own = state.replicas[leader]
        require(own.leader == leader, own.staged > own.high_watermark)
        own.high_watermark = own.staged
        own.staged = 0

    def drop(own):
        own.staged = 0

    def change_role(state, replica):
        drop(state.replicas[replica])

    def stricter(usual):
        def may_join(state, leader, follower):
            own = state.replicas[leader]
            return usual(state, leader, follower) & (own.positions[follower] >= own.staged)

        return may_join

    model.replica_variables(staged=model.offset)
    model.on("forget", drop)
    model.on("become_leader", change_role)
    model.on("become_follower", change_role)
    model.add(stage_commit, publish_commit)
    if is_correct:
        model.wrap("isr_expansion", stricter)
