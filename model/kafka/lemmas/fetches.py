"""Step 3 of the safety proof: what a fetch tells the leader about a follower stays true for the rest of the epoch.

In each pair of brokers, `ahead` is the leader and `behind` the follower. `ahead.own.positions` has the fetch offsets
that the leader has recorded. A broker's `floor` is the oldest epoch in which it may still act, and it is `intact` if no
crash or reassignment may have taken records that a leader counted.
"""

from __future__ import annotations

from tidegauge.model.kafka.lemmas.terms import Rules, pairs
from tidegauge.model.kafka.state import State
from tidegauge.model.language import Truth, all_of, implies, lemma
from tidegauge.model.language.values.sizeless import numbered


@lemma
def positions_are_in_the_log(state: State, *, rules: Rules) -> Truth:
    """Only a leader keeps followers' fetch offsets, and none is beyond its log end."""
    return all_of(
        implies(ahead._has_position(follower), ahead.leads & (ahead.own.positions[follower] <= ahead.own.log.length))
        for leader, ahead, follower, behind in pairs(state, rules)
    )


@lemma
def positions_are_of_this_epoch(state: State, *, rules: Rules) -> Truth:
    """A leader counts a follower's fetch offset only if that follower has reached the leader's epoch."""
    return all_of(
        implies(ahead._has_position(follower), behind.floor >= ahead.epoch)
        for leader, ahead, follower, behind in pairs(state, rules)
    )


@lemma
def positions_describe_followers(state: State, *, rules: Rules) -> Truth:
    """A follower's log matches its leader's up to the fetch offset that the leader has recorded, until the follower
    moves to a later epoch."""
    # `relies_on` leaves out an offset that may date from before the follower's restart and no longer matters. The
    # follower's `log` includes a response in flight, whereas `stored` has only the records that a leader may count.
    return all_of(
        implies(
            ahead._has_position(follower) & behind.intact & (behind.floor == ahead.epoch) & ahead.relies_on(behind),
            implies(entry.exists, entry.matches(ahead.log[offset]))
            & implies(
                ahead.own.positions[follower] > offset,
                behind.stored[offset].exists | (behind.may_lack(offset) & ~behind.up),
            ),
        )
        for leader, ahead, follower, behind in pairs(state, rules)
        for offset, entry in numbered(behind.log)
    )
