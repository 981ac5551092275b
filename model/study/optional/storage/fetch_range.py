"""Two alternative fixes for the bug `trimmed-epoch`, between which a spec chooses with `fetch_at_log_start`.

Suppose that retention has deleted the leader's records below offset 5, and a follower fetches from 5. The leader can no
longer tell whether the follower's record 4 was its own. Kafka answers anyway, which is the default, `served`. So a
follower with a diverged log can join the in-sync replicas (ISR), and later lead. Both fixes can make such a follower
restart its log: drop its records and its epoch cache, and go on from offset 5.

With `out-of-range`, the leader answers OFFSET_OUT_OF_RANGE. After the restart, the follower's next fetch names no epoch
and is served. In Kafka, two comparisons would change:

    Partition.readRecords: `fetchOffset <= initialLogStartOffset`, where the fetch has a last fetched epoch
    AbstractFetcherThread.fetchOffsetAndTruncate: `leaderStartOffset >= replicaEndOffset`

With `not-counted`, the leader answers, but does not record that the follower has reached 5, so this fetch cannot take
the follower into the ISR. That part is in `roles/fetch.py`. The follower drops the response if it is its first in
the leader epoch, and may restart its log. The patch for Kafka is stricter than this model: its follower restarts at
once, and its leader admits no follower until that reports the log start 5 too.

Each fix has two functions here. The first says when a follower may restart its log. The second is a guard, whose
`require` disables a step. `install` attaches them to the model's actions.

Source: these methods and LeaderEpochFileCache.endOffsetFor (4.3.1, read).
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka.epoch_cache import is_empty
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Truth, require
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.proofs.lemmas import retention as lemmas
from tidegauge.model.study.roles.fetch import accepts_response, ends_at_log_start, is_in_range


def is_unverifiable(state: State, follower: Replica, leader: Replica) -> Truth:
    """The fetch is below the leader's log start, or at it with a last fetched epoch."""
    own = state.replicas[follower]
    start = state.replicas[leader].log_start
    # With KAFKA-15510, a fetcher is `idle` after an empty response, and then sends no epoch.
    names_epoch = (
        ~is_empty(own.epoch_cache) & ~own.idle
        if features.fetched_epoch == "not-when-idle"
        else ~is_empty(own.epoch_cache)
    )
    is_refused: Truth = (own.log.length < start) | (own.log.length == start) & names_epoch
    return is_refused


def is_verifiable(state: State, follower: Replica, leader: Replica) -> None:
    """Disable a fetch that the fix `out-of-range` refuses."""
    require(~is_unverifiable(state, follower, leader))


def has_only_deleted(state: State, follower: Replica, leader: Replica) -> Truth:
    # `ends_at_log_start` says that the follower has records, and that they end just where the leader's log starts.
    is_behind: Truth = state.replicas[follower].log.length < state.replicas[leader].log_start
    return is_behind | ends_at_log_start(state, follower, leader)


def will_count(state: State, follower: Replica, leader: Replica) -> None:
    """Disable a fetch whose offset the fix `not-counted` would forget."""
    require(~ends_at_log_start(state, follower, leader))


FEATURES: Final = (
    Feature(
        "fetch_at_log_start",
        ("served", "out-of-range", "not-counted"),
        "how a leader answers a fetch from its log start offset that has a last fetched epoch",
        ("retention=delete with truncates=on-fetch with tiering=none",),
    ),
)


def install(model: Model) -> None:
    features = model.features
    if features.retention == "none":
        return
    # The first fix: the leader refuses the fetch.
    is_fixed = features.fetch_at_log_start == "out-of-range"
    if is_fixed:
        # `_is_out_of_range` is the condition on which a follower restarts its log. Every action that serves a fetch
        # raises the event `fetch`, so `on` guards them all.
        model.provide(_is_out_of_range=is_unverifiable)
        model.on("fetch", is_verifiable)
        # A fetch that finds a divergence raises no such event, so guard its action by name. That name depends on
        # whether responses can be delayed.
        is_late = features.fetch_answers == "may-be-late"
        model.before("send_diverging_fetch" if is_late else "fetch_diverging", is_verifiable)
    # The second fix: the leader serves the fetch, but does not count it.
    if features.fetch_at_log_start == "not-counted":
        model.provide(_is_out_of_range=has_only_deleted)
        if features.fetch_answers != "may-be-late":
            # In these actions, a fetch and its response are one step. `accepts_response` disables that step if the
            # follower would drop the response. The action for delayed responses has this guard built in.
            # These two get it here, so that their guards stay in the same order as in earlier releases.
            model.before("fetch_record_if_matching", accepts_response)
            model.before("fetch_nothing_if_matching", accepts_response)
        if features.fetch_recording == "after-check":
            # In `stall_fetch`, a thread validates a fetch and pauses. It later records the offset without looking at
            # the log start, so a fetch that must not count may not take this path.
            model.before("stall_fetch", will_count)
    if features.fetch_at_log_start != "served":
        # The lemmas for proofs with retention are added only with a fix.
        lemmas.install(model)
    if features.fetch_recording == "after-check":
        # `stall_fetch` also bypasses the usual test of the fetch offset, so add that even without a fix. `is_in_range`
        # is Kafka's own test, which refuses only an offset below the log start.
        model.before("stall_fetch", is_verifiable if is_fixed else is_in_range)
