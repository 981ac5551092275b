"""Step 3: what fetches tell leaders, and what responses tell followers, stays true for the rest of the epoch."""

from __future__ import annotations

from tidegauge.model.kafka.lemmas.terms import Broker, Rules, brokers, pairs
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Truth, all_of, implies, lemma


@lemma
def positions_are_in_the_log(state: State, *, rules: Rules) -> Truth:
    """Only a leader has fetch positions, and none is beyond its log end."""
    return all_of(
        implies(
            ahead.own.positions[follower].is_some, ahead.leads & (ahead.own.positions[follower] <= ahead.own.log.length)
        )
        for leader, ahead, follower, behind in pairs(state, rules)
    )


@lemma
def positions_are_of_this_epoch(state: State, *, rules: Rules) -> Truth:
    """A follower that has a position has reached the leader's epoch."""
    return all_of(
        implies(ahead.own.positions[follower].is_some, behind.floor >= ahead.epoch)
        for leader, ahead, follower, behind in pairs(state, rules)
    )


@lemma
def positions_describe_followers(state: State, *, rules: Rules) -> Truth:
    """Until it moves to a later epoch, a follower has a prefix of the leader's log that reaches its position."""
    return all_of(
        implies(
            ahead.own.positions[follower].is_some & behind.intact & (behind.floor == ahead.epoch),
            implies(entry.exists, entry.matches(ahead.log[offset]))
            & implies(ahead.own.positions[follower] > offset, behind.stored[offset].exists),
        )
        for leader, ahead, follower, behind in pairs(state, rules)
        for offset, entry in enumerate(behind.log)
    )


@lemma
def responses_are_awaited(state: State, *, rules: Rules) -> Truth:
    """A response in flight is from the follower's leader, for its log end, with a record or a divergence, not both."""
    return all_of(
        _is_awaited(broker, replica, leader) for replica, broker in brokers(state, rules) for leader in state.replicas
    )


def _is_awaited(broker: Broker, replica: Replica, leader: Replica) -> Truth:
    own, response = broker.own, broker.own.answers[leader]
    is_blank = all_of(
        response.fetched_from.is_none,
        response.record.is_none,
        response.epoch.is_none,
        response.diverges_at.is_none,
        response.high_watermark == 0,
    )
    return is_blank | all_of(
        replica != leader,
        own.leader == leader,
        response.fetched_from == own.log.length,
        own.truncating == response.diverges_at.is_some,
        implies(response.diverges_at.is_some, response.record.is_none & (response.high_watermark == 0)),
        implies(response.record.is_some, response.epoch.is_some & ~own.log.is_full),
    )
