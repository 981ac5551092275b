"""Two alternative fixes for the bug `trimmed-epoch`, between which a spec chooses with `fetch_at_log_start`.

Suppose that retention has deleted the leader's records below offset 5, and a follower fetches from 5. The leader can no
longer tell whether the follower's record 4 was its own. Kafka answers anyway, which is the default, `served`. Both
fixes can make such a follower restart its log: drop its records and its epoch cache, and go on from offset 5.

With `out-of-range`, the leader answers OFFSET_OUT_OF_RANGE. After the restart, the follower's next fetch names no epoch
and is served. In Kafka, two comparisons would change:

    Partition.readRecords: `fetchOffset <= initialLogStartOffset`, where the fetch has a last fetched epoch
    AbstractFetcherThread.fetchOffsetAndTruncate: `leaderStartOffset >= replicaEndOffset`

With `not-counted`, the leader answers, but the fetch from 5 must not take the follower into the ISR:

- Kafka's patched leader admits a follower only once that reports the log start 5 too. The model's leader just forgets
  the offset. Everything below 5 is committed, so joining the ISR is all that the offset could be used for.
- Kafka's patched follower drops its first response in the leader epoch, and restarts its log. The model allows more:
  the restart may come later, and followers whose logs end elsewhere may join at once.

`install` attaches the functions here to the model's fetch actions. Those that return nothing are guards, whose
`require` disables the step. The forgetting is in `_protocol/fetch.py`.

Source: these methods and LeaderEpochFileCache.endOffsetFor (4.3.1, read).
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.context import features
from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka._proofs.lemmas import retention as lemmas
from tidegauge.model.kafka._protocol.fetch import accepts_response, ends_at_log_start, is_in_range
from tidegauge.model.kafka.core.state import Replica, State
from tidegauge.model.kafka.epoch_cache import is_empty
from tidegauge.model.language import Truth, require


def is_unverifiable(state: State, follower: Replica, leader: Replica) -> Truth:
    """The fetch is below the leader's log start, or at it with a last fetched epoch."""
    own, start = state.replicas[follower], state.replicas[leader].log_start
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
        # `_is_out_of_range` is the condition on which a follower restarts its log. `on` and `before` add a guard to an
        # event and to an action.
        model.provide(_is_out_of_range=is_unverifiable)
        model.on("fetch", is_verifiable)
        # A fetch that finds a divergence gets the guard too. Its action has another name if responses can be delayed.
        is_late = features.fetch_answers == "may-be-late"
        model.before("send_diverging_fetch" if is_late else "fetch_diverging", is_verifiable)
    # The second fix: the leader serves the fetch, but does not count it.
    if features.fetch_at_log_start == "not-counted":
        model.provide(_is_out_of_range=has_only_deleted)
        if features.fetch_answers != "may-be-late":
            # These fetches include their response, so disable them where the patched follower would drop it. With late
            # responses, `send_fetch` has this guard built in. Attaching it here keeps the released order of guards.
            model.before("fetch_record_if_matching", accepts_response)
            model.before("fetch_nothing_if_matching", accepts_response)
        if features.fetch_recording == "after-check":
            # In `stall_fetch`, a thread validates a fetch and records its offset later.
            model.before("stall_fetch", will_count)
    if features.fetch_at_log_start != "served":
        # The lemmas for proofs with retention are added only with a fix.
        lemmas.install(model)
    if features.fetch_recording == "after-check":
        # A stalled request thread records its offset without the event `fetch`, so it needs the guard separately.
        model.before("stall_fetch", is_verifiable if is_fixed else is_in_range)
