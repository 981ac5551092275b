"""KAFKA-19996: while the ISR is below min.insync.replicas, a follower may join only once it has fetched everything."""

from tidegauge.model.kafka import Feature
from tidegauge.model.language import Bool, Map, all_of, implies, invariant, reset

FEATURES = [Feature("joins", ["at-high-watermark", "after-catching-up"])]


def note_fetch(state, follower, leader, offset):
    own = state.replicas[leader]
    own.seen_at_end[follower] = own.seen_at_end[follower] | (offset == own.log.length)


def forget(own):
    reset(own, "seen_at_end")


def is_welcome(own, follower, min_insync):
    return (own.isr.size >= min_insync) | own.seen_at_end[follower]


@invariant
def joins_only_if_caught_up(state, *, min_insync):
    """Below min.insync.replicas, a leader asks to add only followers that have fetched at its log end."""
    return all_of(
        implies(own.proposal.isr.minus(own.isr).has(follower), is_welcome(own, follower, min_insync))
        for own in state.replicas.values()
        for follower in state.replicas
    )


def install(model):
    usual = model.rule("isr_expansion")

    def may_join(state, leader, follower):
        return usual(state, leader, follower) & is_welcome(state.replicas[leader], follower, model.bounds.min_insync)

    model.replica_variables(seen_at_end=(Map(model.replica, Bool()), "The followers that have fetched at its log end."))
    model.on("fetch_offset", note_fetch)
    model.on("become_leader", lambda state, replica: forget(state.replicas[replica]))
    model.on("forget", forget)
    model.add(joins_only_if_caught_up)
    if model.features.joins == "after-catching-up":
        model.override("isr_expansion", may_join)
