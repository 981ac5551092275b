"""Adapts the helper invariants (lemmas) of Kafka's safety proof to retention, which deletes the oldest records.

A leader whose log starts at 1 cannot check a fetch from 1 for divergence. That is a bug in Kafka, so these lemmas are
installed only with a fix: the leader refuses such a fetch (`out-of-range`), or serves it but ignores its offset
(`not-counted`). A follower that has deleted all its own records is not checked either, since it names no epoch. That is
safe because those records were committed.
"""

from __future__ import annotations

from tidegauge.model.kafka.lemmas.retention import (
    commits_were_produced,
    divergence_spares_known_commits,
    epoch_cache_indexes_what_is_left,
    log_starts_cover_deletions,
    responses_start_below_commits,
)
from tidegauge.model.kafka.lemmas.terms import Rules, each_broker
from tidegauge.model.kafka.state import State
from tidegauge.model.language import Truth, all_of, implies, lemma
from tidegauge.model.study.extension.assembly import Model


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
