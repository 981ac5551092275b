"""Step 2 of the safety proof: an offset and an epoch identify a log's prefix, so truncating by epochs makes logs match.

A broker's `own` has its variables, and its `log` also includes the records of a fetch response in flight. In a pair of
brokers, `ahead` is the leader and `behind` the follower.

`pairs` yields a name and a broker for each of two different replicas. A broker `leads_afresh` if its epoch had no
records when it started, which only a spec's own initial state can make false.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka._extension.context import features
from tidegauge.model.kafka._proofs.lemmas.terms import Broker, Rules, each_broker, pairs
from tidegauge.model.kafka.core.state import Epoch, Replica, ReplicaState, State
from tidegauge.model.language import Truth, all_of, any_of, implies, lemma, none, where
from tidegauge.model.language._internal.sizeless import numbered


@lemma
def log_epochs_never_decrease(state: State, *, rules: Rules) -> Truth:
    """Epochs never decrease along a log."""
    return all_of(
        implies(later.exists, earlier.epoch <= later.epoch)
        for replica, broker in each_broker(state, rules)
        for offset, earlier in numbered(broker.log)
        for later in broker.log[offset + 1 :]
    )


@lemma
def high_watermark_is_in_the_log(state: State, *, rules: Rules) -> Truth:
    """A high watermark is at most the log end offset."""
    return all_of(broker.own.high_watermark <= broker.own.log.length for replica, broker in each_broker(state, rules))


@lemma
def epoch_start_splits_the_log(state: State, *, rules: Rules) -> Truth:
    """A leader's records have its epoch from its epoch start offset on, and earlier epochs below it."""
    return all_of(
        implies(
            broker.leads_afresh,
            (broker.own.epoch_start <= broker.own.log.length)
            & implies(entry.exists, (entry.epoch == broker.epoch) == (broker.own.epoch_start <= offset)),
        )
        for replica, broker in each_broker(state, rules)
        for offset, entry in numbered(broker.log)
    )


@lemma
def epoch_cache_indexes_the_log(state: State, *, rules: Rules) -> Truth:
    """The leader epoch cache has the first offset of each epoch in the log, and of the epoch that the broker leads."""
    return all_of(_cache_is_right(broker) for replica, broker in each_broker(state, rules))


def _cache_is_right(broker: Broker) -> Truth:
    own, log = broker.own, broker.own.log

    def is_led(epoch: Epoch) -> Truth:
        return broker.leads_afresh & (broker.epoch == epoch)

    def starts_in_place(epoch: Epoch) -> Truth:
        start = own.epoch_cache[epoch]
        is_in_log = log.has(start) & (log[start].epoch == epoch)
        # A former leader may still have the entry of an epoch in which it wrote nothing.
        is_left_over = broker.may_keep_empty(epoch) & (start == log.length)
        if features.recovery == "keep-everything":  # the file may be ahead of the log
            is_left_over = start >= log.length
        is_at_start = start == own.epoch_start
        if features.epoch_cache == "at-first-append":
            is_at_start |= start.is_none & (log.length == own.epoch_start)
        is_right: Truth = where(is_led(epoch), is_at_start, start.is_none | is_in_log | is_left_over)
        return is_right

    def is_indexed(offset: int) -> Truth:
        epoch = log[offset].epoch
        start = own.epoch_cache.get(epoch, none)
        return implies(log.has(offset) & ~is_led(epoch), start.is_some & (start <= offset))

    is_whole = own.log_start == 0 if features.retention != "none" else True  # deletion trims the cache
    if features.compaction != "none":  # a follower skips the gaps
        is_whole = all_of(is_whole, *(own.compacted[offset] == 0 for offset in log.offsets))
    # Both directions are needed: each entry points into its epoch, and each record has an entry at or before it.
    entries = (starts_in_place(epoch) for epoch in own.epoch_cache)
    return implies(is_whole, all_of(entries, (is_indexed(offset) for offset in log.offsets)))


# Hints for proofs for all sizes: what the epoch cache means for one step of a follower. Where a hint is proved of a
# step, the other lemmas can do without the cache. Where it is not, it is left out.


def _shares(own: ReplicaState, source: ReplicaState, offset: int) -> Truth:
    return own.log.has(offset) & source.log.has(offset) & (own.log[offset] == source.log[offset])


def _had_a_prefix(before: State, _after: State, follower: Replica, leader: Replica) -> Truth:
    old, source = before.replicas[follower], before.replicas[leader]
    return all_of(implies(old.log.has(index), _shares(old, source, index)) for index in old.log.offsets)


def _keeps_only_a_prefix(before: State, after: State, follower: Replica, leader: Replica) -> Truth:
    old, new, source = before.replicas[follower], after.replicas[follower], before.replicas[leader]
    return all_of(
        implies(old.log.has(index) & new.log.has(index) & ~new.truncating, _shares(old, source, index))
        for index in old.log.offsets
    )


def _keeps_everything(before: State, after: State, follower: Replica) -> Truth:
    old, new = before.replicas[follower], after.replicas[follower]
    return all_of(implies(old.log.has(index), new.log.has(index)) for index in old.log.offsets)


def _keeps_what_the_leader_has(before: State, after: State, follower: Replica, leader: Replica) -> Truth:
    old, new, source = before.replicas[follower], after.replicas[follower], before.replicas[leader]
    return all_of(implies(_shares(old, source, index), new.log.has(index)) for index in old.log.offsets)


HINTS: Final = (_had_a_prefix, _keeps_only_a_prefix, _keeps_everything, _keeps_what_the_leader_has)


@lemma
def same_epoch_means_same_prefix(state: State, *, rules: Rules) -> Truth:
    """Two logs that have records of one epoch are equal up to the earlier of these records."""
    return all_of(
        implies(
            entry.exists & any_of(later.exists & (later.epoch == entry.epoch) for later in right.log[offset:]),
            all_of(left.log[earlier].matches(right.log[earlier]) for earlier in left.own.log.offsets[: offset + 1]),
        )
        for one, left, other, right in pairs(state, rules)
        for offset, entry in numbered(left.log)
    )


@lemma
def leader_has_all_it_wrote(state: State, *, rules: Rules) -> Truth:
    """A leader still has every record that was written in its epoch."""
    return all_of(
        implies(ahead.leads & entry.exists & (entry.epoch == ahead.epoch), entry.matches(ahead.log[offset]))
        for leader, ahead, follower, behind in pairs(state, rules)
        for offset, entry in numbered(behind.log)
    )


@lemma
def truncated_follower_is_a_prefix(state: State, *, rules: Rules) -> Truth:
    """Once a follower has truncated, its log has nothing that differs from its leader's or goes beyond it."""
    return all_of(
        implies(ahead.leads & behind.has_truncated_for(ahead.epoch) & entry.exists, entry.matches(ahead.log[offset]))
        for leader, ahead, follower, behind in pairs(state, rules)
        for offset, entry in numbered(behind.log)
    )


@lemma
def truncated_followers_agree(state: State, *, rules: Rules) -> Truth:
    """Replicas that have truncated for the same epoch agree wherever both have a record, even if its leader is gone."""
    return all_of(
        implies(
            all_of(left.epoch.is_some, ~left.own.truncating, right.has_truncated_for(left.epoch)),
            implies(entry.exists & right.log[offset].exists, entry.matches(right.log[offset])),
        )
        for one, left, other, right in pairs(state, rules)
        for offset, entry in numbered(left.log)
    )


@lemma
def logs_hold_produced_records(state: State, *, rules: Rules) -> Truth:
    """Every record in a log has been produced."""
    return all_of(
        implies(entry.exists, entry.id < state.next_record)
        for replica, broker in each_broker(state, rules)
        for offset, entry in numbered(broker.log)
    )


@lemma
def records_keep_their_epoch(state: State, *, rules: Rules) -> Truth:
    """All copies of a record have the same epoch."""
    return all_of(
        implies(entry.exists & right.log[offset].is_record(entry.id), entry.matches(right.log[offset]))
        for one, left, other, right in pairs(state, rules)
        for offset, entry in numbered(left.log)
    )
