"""A record commits once min_insync ISR members have it; the controller elects the best log."""

from tidegauge.model.kafka import Feature
from tidegauge.model.language import *

FEATURES = [Feature("elects", ["best-log", "any-member"])]


def have_next(state, leader):
    own = state.replicas[leader]
    return own.isr.filter(lambda r: (r == leader) | (own.positions[r] > own.high_watermark))


def best(state, replica):
    def last(log):
        return where(log.length > 0, log.last.epoch, -1)

    a = state.replicas[replica].log
    return all_of(
        (last(a) > last(b)) | ((last(a) == last(b)) & (a.length >= b.length))
        for b in (o.log for o in state.replicas.values())
    )


def install(model):
    model.override("commitment.waits_for", have_next)
    model.override("commitment.allowed", lambda state, leader, n: have_next(state, leader).size >= n)
    if model.features.elects == "best-log":
        # Polling the logs also stops the old epoch's fetches.
        model.wrap(
            "fetch_fencing",
            lambda usual: (
                lambda state, follower, leader: (
                    usual(state, follower, leader)
                    & (state.replicas[follower].leader_epoch == state.quorum.leader_epoch)
                )
            ),
        )
        model.wrap(
            "succession.follows", lambda usual: lambda state, replica: usual(state, replica) & best(state, replica)
        )
