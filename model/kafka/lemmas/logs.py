"""Helper invariants (lemmas) about logs, for step 2 of the proof that Kafka loses no committed record.

A follower decides where to truncate by comparing leader epochs, and never the records. These lemmas say why that is
enough. For example, if A and B both have a record of epoch 3 at offset 5, their logs are equal from offset 0 to 5. The
checker proves each lemma before it relies on it.

`each_broker` yields each replica's name with a `Broker`, and `pairs` does so for any two different replicas. Of such a
pair, `ahead` is the leader and `behind` the follower. `broker.own` has the broker's actual variables. `broker.log` has
an entry for every possible offset, which `exists` if the record is stored, or is on its way in a fetch response. Two
entries match if both exist and have the same record and epoch. `numbered` is `enumerate`.

`rules` and `features` describe the variant of Kafka that is being checked.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka.layout import layout
from tidegauge.model.kafka.lemmas.terms import Broker, Rules, each_broker, pairs
from tidegauge.model.kafka.state import Epoch, Replica, ReplicaState, State
from tidegauge.model.language import Truth, all_of, any_of, implies, lemma, none, where
from tidegauge.model.language.values.sizeless import numbered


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
    # `leads_afresh` excludes a leader whose epoch already had records when it started, which only a spec's own initial
    # state can bring about.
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
    """Return whether the cache agrees with the log. Records of the epochs 0, 0, 2 need the cache {0: 0, 2: 2}."""
    own = broker.own
    log = broker.own.log

    def is_led(epoch: Epoch) -> Truth:
        return broker.leads_afresh & (broker.epoch == epoch)

    def starts_in_place(epoch: Epoch) -> Truth:
        """Return whether the cached offset is where the current leadership began, or else at a record of that epoch."""
        start = own.epoch_cache[epoch]
        is_in_log = log.has(start) & (log[start].epoch == epoch)
        # A former leader may still have the entry of an epoch in which it wrote nothing.
        is_left_over = broker.may_keep_empty(epoch) & (start == log.length)
        if layout.keeps_whole_cache:  # the file may be ahead of the log
            is_left_over = start >= log.length
        is_at_start = start == own.epoch_start
        # In this variant, a new leader has no cache entry until it writes its first record.
        if layout.caches_at_first_append:
            is_at_start |= start.is_none & (log.length == own.epoch_start)
        is_right: Truth = where(is_led(epoch), is_at_start, start.is_none | is_in_log | is_left_over)
        return is_right

    def is_indexed(offset: int) -> Truth:
        """Return whether the record's epoch starts no later in the cache. The epoch being led is covered above."""
        epoch = log[offset].epoch
        start = own.epoch_cache.get(epoch, none)
        return implies(log.has(offset) & ~is_led(epoch), start.is_some & (start <= offset))

    # Nothing is claimed of a log from which retention or compaction has removed records.
    is_whole = own.log_start == 0 if layout.has_retention else True  # deletion trims the cache
    if layout.has_compaction:  # a follower skips the gaps
        is_whole = all_of(is_whole, *(own.compacted[offset] == 0 for offset in log.offsets))
    # Both directions are needed: each entry points into its epoch, and each record has an entry at or before it.
    entries = (starts_in_place(epoch) for epoch in own.epoch_cache)
    return implies(is_whole, all_of(entries, (is_indexed(offset) for offset in log.offsets)))


# The `HINTS` help the proof for logs of any length. Each says what one step may mean for a follower's log, without
# mentioning the epoch cache. Where a hint is proved of a step, the lemmas can use it in place of the cache. Elsewhere
# it is left out, so a hint need not be true of every step.


def _shares(own: ReplicaState, source: ReplicaState, offset: int) -> Truth:
    return own.log.has(offset) & source.log.has(offset) & (own.log[offset] == source.log[offset])


def _had_a_prefix(before: State, _after: State, follower: Replica, leader: Replica) -> Truth:
    """Before the step, the leader had every record of the follower."""
    old = before.replicas[follower]
    source = before.replicas[leader]
    return all_of(implies(old.log.has(index), _shares(old, source, index)) for index in old.log.offsets)


def _keeps_only_a_prefix(before: State, after: State, follower: Replica, leader: Replica) -> Truth:
    """If the follower has finished truncating, the leader had every record that it kept."""
    old = before.replicas[follower]
    new = after.replicas[follower]
    source = before.replicas[leader]
    return all_of(
        implies(old.log.has(index) & new.log.has(index) & ~new.truncating, _shares(old, source, index))
        for index in old.log.offsets
    )


def _keeps_everything(before: State, after: State, follower: Replica) -> Truth:
    """The step does not shorten the follower's log."""
    old = before.replicas[follower]
    new = after.replicas[follower]
    return all_of(implies(old.log.has(index), new.log.has(index)) for index in old.log.offsets)


def _keeps_what_the_leader_has(before: State, after: State, follower: Replica, leader: Replica) -> Truth:
    """The step cuts off no offset at which follower and leader agreed."""
    old = before.replicas[follower]
    new = after.replicas[follower]
    source = before.replicas[leader]
    return all_of(implies(_shares(old, source, index), new.log.has(index)) for index in old.log.offsets)


HINTS: Final = (_had_a_prefix, _keeps_only_a_prefix, _keeps_everything, _keeps_what_the_leader_has)


@lemma
def same_epoch_means_same_prefix(state: State, *, rules: Rules) -> Truth:
    """Two logs that have records of one epoch are equal up to the earlier of these records."""
    return all_of(
        implies(
            entry.exists & any_of(later.exists & (later.epoch == entry.epoch) for later in peer.log[offset:]),
            all_of(broker.log[earlier].matches(peer.log[earlier]) for earlier in broker.own.log.offsets[: offset + 1]),
        )
        for one, broker, other, peer in pairs(state, rules)
        for offset, entry in numbered(broker.log)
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
            all_of(broker._has_role, ~broker.own.truncating, peer.has_truncated_for(broker.epoch)),
            implies(entry.exists & peer.log[offset].exists, entry.matches(peer.log[offset])),
        )
        for one, broker, other, peer in pairs(state, rules)
        for offset, entry in numbered(broker.log)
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
        implies(entry.exists & peer.log[offset].is_record(entry.id), entry.matches(peer.log[offset]))
        for one, broker, other, peer in pairs(state, rules)
        for offset, entry in numbered(broker.log)
    )
