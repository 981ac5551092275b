"""Lemmas for a design with retention, which deletes the oldest records.

Suppose that epoch 0 has the offsets 0 and 1, and retention moves the log start to 1. The epoch cache now says that
epoch 0 starts at 1, so the usual lemma that it has each epoch's first offset is false, and one from here replaces it.
Most others stay true, since the model keeps deleted entries in the log.

Each lemma builds a formula over a symbolic state, in which an absent number (`none`) is -1. `listed` and `numbered` are
`map` and `enumerate` for logs of unknown length. A `Broker` wraps one replica, whose variables are `own`.
"""

from __future__ import annotations

from tidegauge.model.kafka.deletion import is_deleted_at
from tidegauge.model.kafka.lemmas.terms import Broker, Rules, each_broker
from tidegauge.model.kafka.properties import log_start_in_range
from tidegauge.model.kafka.state import Epoch, State
from tidegauge.model.language import Number, Truth, all_of, any_of, first, implies, lemma, maximum, none, where
from tidegauge.model.language.values.sizeless import listed, numbered


@lemma
def epoch_cache_indexes_what_is_left(state: State, *, rules: Rules) -> Truth:
    """From the log start on, the epoch cache has the first offset of each epoch, also of one that the broker leads."""
    return all_of(
        _is_indexed(broker, epoch) for replica, broker in each_broker(state, rules) for epoch in broker.own.epoch_cache
    )


def _is_indexed(broker: Broker, epoch: Epoch) -> Truth:
    """Return whether the cache has the start of the epoch that a scan of the undeleted records would find."""
    own = broker.own
    log = broker.own.log
    # Mark the offsets that have a record of this epoch, and find the first that is not below the log start.
    has = listed(lambda offset: log.has(offset) & (log[offset].epoch == epoch), log.offsets)
    scanned = first(((here & (own.log_start <= index), index) for index, here in numbered(has)), otherwise=none)
    # The epoch's leader has the entry even before it writes. Retention moves the entry up to the log start.
    expected = where(broker.leads & (broker.epoch == epoch), maximum(own.epoch_start, own.log_start), scanned)
    # An epoch with no record left may still have an entry at the log's end (`may_stay`), in two cases:
    # - The whole log has expired, and its last record was of this epoch. In the example, the log start moves on to 2.
    # - The broker may have led the epoch without writing.
    was_last = any_of(here & (own.log_start == index + 1) for index, here in numbered(has))
    may_stay = all_of(~broker.leads, was_last, own.log_start == log.length) | broker.may_keep_empty(epoch)
    start = own.epoch_cache[epoch]
    return any_of(start == expected, all_of(may_stay, scanned == none, start == log.length))


@lemma
def log_starts_cover_deletions(state: State, *, rules: Rules) -> Truth:
    """What was committed below a log start, or below one that a response is bringing, was deleted on purpose."""
    # `state.visible[offset]` is the record that was first committed at this offset.
    return all_of(
        implies(offset < start, state.deleted_records.has(state.visible[offset]))
        for replica, broker in each_broker(state, rules)
        for start in (broker.own.log_start, *_starts_in_flight(broker))
        for offset in state.visible
    )


def _starts_in_flight(broker: Broker) -> list[Number]:
    """Return the log starts in the responses on their way to this broker. `answers` has a slot for each sender."""
    # `responses` has one element, for the response in flight, if the model can delay responses. Otherwise it is empty.
    if not broker.responses:
        return []
    return [broker.own.answers[leader].log_start for leader in broker.own.answers]


@lemma
def responses_start_below_commits(state: State, *, rules: Rules) -> Truth:
    """The log start in a response is at most its high watermark and the fetch offset."""
    # At most one sender's slot is in use. The others have the log start 0, which passes both tests. The fetch offset
    # is the length of the follower's log, which does not change while the follower awaits the response.
    return all_of(
        (start <= response.high_watermark) & (start <= broker.own.log.length)
        for replica, broker in each_broker(state, rules)
        for response in broker.responses
        for start in _starts_in_flight(broker)
    )


@lemma
def commits_were_produced(state: State) -> Truth:
    """Every committed record has been produced."""
    # Records are numbered in the order in which they are produced. Another lemma says the same of deleted records,
    # and retention turns committed records into deleted ones.
    return all_of(state.visible[offset] < state.next_record for offset in state.visible)


@lemma
def divergence_spares_known_commits(state: State, *, rules: Rules) -> Truth:
    """No diverging epoch in flight makes a follower truncate below its high watermark."""
    # `stored` has an entry for every offset. Its `exists` is false if a response in flight will truncate that offset.
    return all_of(
        implies(offset < broker.own.high_watermark, entry.exists)
        for replica, broker in each_broker(state, rules)
        for offset, entry in numbered(broker.stored)
    )


@lemma
def log_starts_below_high_watermark(state: State) -> Truth:
    """Each replica's high watermark is between its log start offset and its log end offset."""
    return all_of(log_start_in_range(state))


@lemma
def log_starts_skip_only_deleted(state: State) -> Truth:
    """A log starts past a record only if that was committed, and then deleted on purpose."""
    return all_of(
        implies(offset < state.replicas[replica].log_start, is_deleted_at(state, state.replicas[replica], offset))
        for replica in state.replicas
        for offset in state.visible
    )
