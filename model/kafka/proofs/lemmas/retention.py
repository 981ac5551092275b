"""Adapts the helper invariants (lemmas) of Kafka's safety proof to retention, which deletes the oldest records.

Suppose that epoch 0 has the offsets 0 and 1, and retention moves the log start to 1. The epoch cache now says that
epoch 0 starts at 1, so the usual lemma that it has each epoch's first offset is false. `install` replaces such lemmas,
and adds some about log starts. Most others stay true, since the model keeps deleted entries in the log.

A leader whose log starts at 1 cannot check a fetch from 1 for divergence. That is a bug in Kafka, so these lemmas are
installed only with a fix: the leader refuses such a fetch (`out-of-range`), or serves it but ignores its offset
(`not-counted`). A follower that has deleted all its own records is not checked either, since it names no epoch. That is
safe because those records were committed.

Each lemma builds a formula over a symbolic state, in which an absent number (`none`) is -1. `listed` and `numbered` are
`map` and `enumerate` for logs of unknown length. A `Broker` wraps one replica, whose variables are `own`.
"""

from __future__ import annotations

from tidegauge.model.kafka.core.state import Epoch, State
from tidegauge.model.kafka.extension.assembly import Model
from tidegauge.model.kafka.proofs.lemmas.terms import Broker, Rules, each_broker
from tidegauge.model.language import Number, Truth, all_of, any_of, first, implies, lemma, maximum, none, where
from tidegauge.model.language.internal.sizeless import listed, numbered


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
def records_follow_leftover_epochs(state: State, *, rules: Rules) -> Truth:
    """A fetch from the log start that names an epoch without records is served, but only with records of later ones."""
    # Say that B led epoch 1 without writing, and still has it in its cache (`has_leftover`). The formula says that any
    # record on its way to B is of epoch 2 or later. It need not mention the log start: at other offsets, the leader
    # makes B drop the leftover epoch before it sends any record. The keys of `state.requests` are all the epochs.
    return all_of(
        implies(broker.has_leftover(epoch) & (response.record >= 0), response.epoch > epoch)
        for replica, broker in each_broker(state, rules)
        for response in broker.responses
        for epoch in state.requests
    )


def install(model: Model) -> None:
    # `replace` takes the name of a lemma of the main proof. With no replacement, it removes that lemma.
    model.replace("EpochCacheIndexesTheLog", epoch_cache_indexes_what_is_left)
    # This lemma says that followers of one epoch have matching logs, which rests on the check for divergence. It
    # is needed only below their high watermarks, where the lemmas on commits already say that both have the
    # committed record.
    model.replace("TruncatedFollowersAgree")
    model.add(log_starts_cover_deletions, commits_were_produced)
    if model.features.fetch_answers == "may-be-late":
        # A follower adopts the log start in a late response, which must not take it past its committed records.
        model.add(responses_start_below_commits)
    if model.features.fetch_at_log_start == "not-counted":
        # This fix still answers a fetch at the log start, from a trimmed cache. That answer must not cut off commits.
        model.add(divergence_spares_known_commits)
        # Here a former leader keeps the cache entry of an epoch in which it wrote nothing. The usual lemma says that
        # its first fetch removes the entry, which is false if that fetch is served at the log start.
        if model.features.empty_epoch == "kept":
            model.replace("LeftoverEpochsAreTruncated", records_follow_leftover_epochs)
