"""Adapts the safety proof to retention. The model keeps the entries below a log start, so most lemmas stay as they are.

A follower that has deleted all its records fetches without an epoch, and the leader compares nothing. That is safe
because those records were committed. So with retention, the lemmas on matching logs (step 2 of the proof) rest on those
about commits (step 5). `state.visible[offset]` is the record first committed at an offset.

A broker's `own` has its variables, and `responses` the fetch response in flight, if the variant delays them. Its
`stored` records leave out those that such a response will truncate. A leftover is a cached epoch without records.
"""

from __future__ import annotations

from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._proofs.lemmas.terms import Broker, Rules, each_broker
from tidegauge.model.kafka.core.state import Epoch, State
from tidegauge.model.language import Number, Truth, all_of, any_of, first, implies, lemma, maximum, none, where
from tidegauge.model.language._internal.sizeless import listed, numbered


@lemma
def epoch_cache_indexes_what_is_left(state: State, *, rules: Rules) -> Truth:
    """From the log start on, the epoch cache has the first offset of each epoch, also of one that the broker leads."""
    return all_of(
        _is_indexed(broker, epoch) for replica, broker in each_broker(state, rules) for epoch in broker.own.epoch_cache
    )


def _is_indexed(broker: Broker, epoch: Epoch) -> Truth:
    """Return whether the cache has the start of the epoch that a scan of the undeleted records would find."""
    own, log = broker.own, broker.own.log
    has = listed(lambda offset: log.has(offset) & (log[offset].epoch == epoch), log.offsets)
    scanned = first(((here & (own.log_start <= index), index) for index, here in numbered(has)), otherwise=none)
    expected = where(broker.leads & (broker.epoch == epoch), maximum(own.epoch_start, own.log_start), scanned)
    # An entry without records is that of a former leader, or of the last record of a log that has expired.
    was_last = any_of(here & (own.log_start == index + 1) for index, here in numbered(has))
    may_stay = all_of(~broker.leads, was_last, own.log_start == log.length) | broker.may_keep_empty(epoch)
    start = own.epoch_cache[epoch]
    return any_of(start == expected, all_of(may_stay, scanned == none, start == log.length))


@lemma
def log_starts_cover_deletions(state: State, *, rules: Rules) -> Truth:
    """What was committed below a log start, or below one that a response is bringing, was deleted on purpose."""
    return all_of(
        implies(offset < start, state.deleted_records.has(state.visible[offset]))
        for replica, broker in each_broker(state, rules)
        for start in (broker.own.log_start, *_starts_in_flight(broker))
        for offset in state.visible
    )


def _starts_in_flight(broker: Broker) -> list[Number]:
    return [broker.own.answers[leader].log_start for leader in broker.own.answers] if broker.responses else []


@lemma
def responses_start_below_commits(state: State, *, rules: Rules) -> Truth:
    """The log start in a response is at most its high watermark and the fetch offset."""
    return all_of(
        (start <= response.high_watermark) & (start <= broker.own.log.length)
        for replica, broker in each_broker(state, rules)
        for response in broker.responses
        for start in _starts_in_flight(broker)
    )


@lemma
def commits_were_produced(state: State) -> Truth:
    """Every committed record has been produced."""
    return all_of(state.visible[offset] < state.next_record for offset in state.visible)


@lemma
def divergence_spares_known_commits(state: State, *, rules: Rules) -> Truth:
    """No diverging epoch in flight makes a follower truncate below its high watermark."""
    return all_of(
        implies(offset < broker.own.high_watermark, entry.exists)
        for replica, broker in each_broker(state, rules)
        for offset, entry in numbered(broker.stored)
    )


@lemma
def records_follow_leftover_epochs(state: State, *, rules: Rules) -> Truth:
    """A fetch from the log start that names an epoch without records is served, but only with records of later ones."""
    return all_of(
        implies(broker.has_leftover(epoch) & (response.record >= 0), response.epoch > epoch)
        for replica, broker in each_broker(state, rules)
        for response in broker.responses
        for epoch in state.requests
    )


def install(model: Model) -> None:
    # `replace` takes the name of a lemma of the main proof. With no replacement, it removes that lemma.
    model.replace("EpochCacheIndexesTheLog", epoch_cache_indexes_what_is_left)
    model.replace("TruncatedFollowersAgree")  # step 5 implies what is needed of it
    model.add(log_starts_cover_deletions, commits_were_produced)
    if model.features.fetch_answers == "may-be-late":
        model.add(responses_start_below_commits)
    if model.features.fetch_at_log_start == "not-counted":
        model.add(divergence_spares_known_commits)
        if model.features.empty_epoch == "kept":
            model.replace("LeftoverEpochsAreTruncated", records_follow_leftover_epochs)
