"""A follower joins the ISR only after two consecutive fetches at the leader's log end."""

from tidegauge.model.language import Map, Range, minimum, reset, where


def count_fetch(state, follower, leader):
    own = state.replicas[leader]
    at_end = state.replicas[follower].log.length == own.log.length
    counts = at_end & ~own.isr.has(follower)
    own.streak[follower] = where(counts, minimum(own.streak[follower] + 1, 2), 0)


def forget(own):
    reset(own, "streak")


def new_role(state, replica):
    forget(state.replicas[replica])


def after_two_fetches(usual):
    def may_join(state, leader, follower):
        return usual(state, leader, follower) & (state.replicas[leader].streak[follower] == 2)

    return may_join


def install(model):
    model.replica_variables(streak=Map(model.replica, Range(0, 2)))
    model.on("fetch", count_fetch)
    model.on("become_leader", new_role)
    model.on("become_follower", new_role)
    model.on("forget", forget)
    model.wrap("isr_expansion", after_two_fetches)
