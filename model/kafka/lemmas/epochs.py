"""Step 1 of the safety proof: each leader epoch has at most one leader, which leads it at most once.

`state.quorum` is the controller's view. A broker's `floor` is the oldest epoch in which it may still act.

Each `@lemma` is a helper invariant, which the checker proves by induction before it uses it. `each_broker` pairs each
replica's name, which a report shows if the lemma fails, with facts about it in the variant that `rules` describes.
"""

from __future__ import annotations

from tidegauge.model.kafka.lemmas import structure
from tidegauge.model.kafka.lemmas.terms import Rules, each_broker, some_may_start
from tidegauge.model.kafka.state import State
from tidegauge.model.language import Truth, all_of, implies, lemma
from tidegauge.model.language.values.sizeless import numbered


@lemma
def current_epoch_is_the_latest(state: State) -> Truth:
    """The controller's leader is that of the latest epoch, and no later epoch has one."""
    return structure.is_latest_epoch(state)


@lemma
def brokers_trail_the_controller(state: State, *, rules: Rules) -> Truth:
    """No broker has reached an epoch that the controller has not started."""
    return all_of(broker.floor <= state.quorum.leader_epoch for replica, broker in each_broker(state, rules))


@lemma
def brokers_know_their_leader(state: State, *, rules: Rules) -> Truth:
    """A broker has a leader exactly if it is in an epoch, and that is the epoch's leader."""
    if rules._is_weakened:
        return all_of(
            implies(
                broker._has_role,
                broker.epoch.is_some
                & implies(broker.epoch == epoch, broker.own.leader == state.requests[epoch].leader),
            )
            for replica, broker in each_broker(state, rules)
            for epoch in state.requests
        )
    return all_of(structure.views_have_epochs(state), structure.views_match_requests(state))


@lemma
def epochs_end_with_the_process(state: State, *, rules: Rules) -> Truth:
    """A broker that is in an epoch is running, and has not registered again since."""
    return all_of(
        implies(broker._has_role, broker.up & (broker.floor == broker.epoch))
        for replica, broker in each_broker(state, rules)
    )


@lemma
def records_trail_their_broker(state: State, *, rules: Rules) -> Truth:
    """No log has a record of a later leader epoch than its broker knows."""
    return all_of(
        implies(entry.exists, entry.epoch <= broker.floor)
        for replica, broker in each_broker(state, rules)
        for offset, entry in numbered(broker.log)
    )


@lemma
def unstarted_epochs_are_empty(state: State, *, rules: Rules) -> Truth:
    """Until a broker has become leader of its epoch, no record has that epoch, and no follower with records has
    finished truncating for it."""
    everyone = each_broker(state, rules)
    # Deleted records are exempt: a follower that has no others may have no epoch to ask about, and is done at once.
    return all_of(
        implies(
            some_may_start(everyone, epoch),
            all_of(
                implies(
                    entry.exists,
                    (entry.epoch != epoch) & (broker.has_deleted(offset) | ~broker.has_truncated_for(epoch)),
                )
                for replica, broker in everyone
                for offset, entry in numbered(broker.log)
            ),
        )
        # A spec's initial state may already have records of an epoch that its leader has yet to start.
        | (rules.resumed_epoch is not None and epoch == rules.resumed_epoch)
        for epoch in state.requests
    )
