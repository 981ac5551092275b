"""Lemmas of the safety proof for reassignments: a removed replica counts for nothing until it has deleted its log.

It deletes the log when it reads of its removal. `state.quorum` is the controller's view, and a broker's `floor` is the
oldest epoch in which it may still act.
"""

from __future__ import annotations

from tidegauge.model.kafka.lemmas.terms import Rules, each_broker
from tidegauge.model.kafka.state import State
from tidegauge.model.language import Truth, all_of, any_of, implies, lemma, where


@lemma
def removed_replicas_fetch_no_more(state: State, *, rules: Rules) -> Truth:
    """A removed replica and its delayed fetches are of earlier epochs, and it leaves those when it deletes its log."""
    quorum = state.quorum
    # A removed replica is in `deleting` until it has deleted its log.
    return all_of(
        implies(
            quorum.removed.has(replica),
            where(
                quorum.deleting.has(replica),
                (broker.epoch < quorum.leader_epoch) & (fetch.epoch < quorum.leader_epoch),
                broker.epoch.is_none & (fetch.epoch < broker.floor),
            ),
        )
        for replica, broker in each_broker(state, rules)
        for fetch in broker.late_fetches
    )


@lemma
def unread_removals_keep_replicas_out(state: State, *, rules: Rules) -> Truth:
    """Until a replica has read of its removal it is no candidate, and is not elected in that epoch or a later one."""
    # `removal_epochs` has the replicas whose removal began each epoch. A candidate could be elected without fetching
    # again, and `leaderships` says of each epoch whether the broker leads it or may still do so.
    return all_of(
        implies(
            state.removal_epochs[epoch].has(replica),
            (epoch <= state.quorum.leader_epoch)
            & implies(
                broker.floor < epoch, ~broker.is_candidate & ~any_of(may for _, may in broker.leaderships[epoch:])
            ),
        )
        for replica, broker in each_broker(state, rules)
        for epoch in state.requests
    )
