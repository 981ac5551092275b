"""Models fetch requests that take effect late, because the network delays them or a request thread stalls.

A leader takes a fetch offset as proof of what the follower has. For example, B sends a fetch for offset 2, crashes and
loses its records. If the leader accepts the request afterwards, it wrongly believes that B has two records. Only that
recorded offset (`positions`) is modelled here: if the follower still waits for the response, that is an ordinary fetch.

Each delay is a pair of actions. `delay_fetch` stores a request in the follower's state, and `late_fetch_arrives`
delivers it. The two `further` actions do the same with extra slots, for specs that allow three delayed requests.
`stall_fetch` and `record_stalled_fetch` put the delay inside the leader, after it has validated the request.

Kafka's defence is the broker epoch, a number in each fetch that changes when the sender restarts. In its place, the
model has two flags on a stored request, which other files set. B's request goes through three stages:

1. Until B restarts, the request needs only the usual checks of a fetch.
2. B's restart sets `restarted`. The offset now counts only if the leader lags behind the controller, and so still has B
   among its in-sync replicas (ISR) or will have it there (`_matters`).
3. When the leader asks to add B to the ISR again, it knows the new broker epoch, and the request is erased. With
   Kafka's bug ("accepted-if-fenced") it is only marked `superseded`, and counts while B is fenced (considered down).

`state.quorum` is the controller's view. A false `require` disables the step, and `where(c, a, b)` is `a if c else b`.

Source: Partition.fetchRecords and updateFollowerFetchState, Replica.updateFetchStateOrThrow,
KRaftMetadataCache.getAliveBrokerEpoch (4.3.1, read).
"""

from __future__ import annotations

from typing import Any, TypeAlias

from tidegauge.model.kafka.conditions import may_wait_for, presumes_leadership
from tidegauge.model.kafka.display import messages
from tidegauge.model.kafka.epoch_cache import UNDEFINED
from tidegauge.model.kafka.state import Offset, Replica, ReplicaState, State
from tidegauge.model.language import (
    Number,
    Truth,
    action,
    all_of,
    none,
    require,
    reset,
    where,
)
from tidegauge.model.language.staging.conditional import only_if
from tidegauge.model.study.display.variants import (
    describe_record_stalled,
    describe_stall_fetch,
    draw_record_stalled,
    draw_stall_fetch,
)
from tidegauge.model.study.extension.context import features, rules
from tidegauge.model.study.extension.handlers import announce, is_handled
from tidegauge.model.study.roles.fetch import validate
from tidegauge.model.study.roles.leader import flushed_end

FetchSlot: TypeAlias = Number


@action(describe=messages.describe_delay_fetch, draws=messages.draw_delay_fetch)
def delay_fetch(state: State, follower: Replica) -> None:
    """A follower sends a fetch that is delayed, perhaps to a leader that has yet to start the epoch."""
    _delay(state, follower, state.replicas[follower].late_fetch)


@action(describe=messages.describe_delay_fetch, draws=messages.draw_delay_fetch)
def delay_further_fetch(state: State, follower: Replica, slot: FetchSlot) -> None:
    """As `delay_fetch`, while other fetches may be delayed."""
    _delay(state, follower, state.replicas[follower].further_fetches[slot])


def _delay(state: State, follower: Replica, fetch: Any) -> None:
    """Store in the slot `fetch` the request that the follower would send now."""
    own = state.replicas[follower]
    # In this variant, a follower reports an offset only once its whole log is on disk.
    if features.flush == "before-it-counts":
        require(flushed_end(own) == own.log.length)
    require(own.leader != none, own.leader != follower)
    # The request names the epoch in which the follower's log ends, so that the leader can detect divergence.
    last_epoch = rules.truncation_policy.epoch_asked_by(own)
    is_unknown = last_epoch == UNDEFINED
    if features.has_idle_fetchers:
        # KAFKA-15510: after an empty response, the fetcher sends no last epoch.
        is_unknown = is_unknown | own.idle
    if features.fetch_at_log_start == "not-counted":  # without records, it has nothing for the leader to compare
        is_unknown = is_unknown | (own.log_start == own.log.length)
    fetch.epoch = own.leader_epoch
    fetch.offset = own.log.length
    fetch.last_epoch = where(is_unknown, none, last_epoch)
    fetch.restarted = False
    if features.stale_broker_epoch == "accepted-if-fenced":
        fetch.superseded = False


@action(describe=messages.describe_late_fetch, draws=messages.draw_late_fetch)
def late_fetch_arrives(state: State, follower: Replica, leader: Replica) -> None:
    """The leader of that epoch records the offset, whatever the follower has done since."""
    _arrive(state, follower, leader, state.replicas[follower].late_fetch)


@action(describe=messages.describe_late_fetch, draws=messages.draw_late_fetch)
def further_fetch_arrives(state: State, follower: Replica, leader: Replica, slot: FetchSlot) -> None:
    """As `late_fetch_arrives`. Delayed fetches may arrive in any order."""
    _arrive(state, follower, leader, state.replicas[follower].further_fetches[slot])


def _arrive(state: State, follower: Replica, leader: Replica, fetch: Any) -> None:
    """Have the leader check a stored request, record its offset, and free its slot."""
    source = state.replicas[leader]
    if features.has_retention:
        _require_in_range(fetch, source)
    # The receiver must consider itself leader, in the epoch that the request names.
    require(follower != leader, presumes_leadership(state, leader), source.leader_epoch == fetch.epoch)
    require(_is_accepted(state, follower, leader, fetch))
    # The leader applies its usual test for divergence, to the log that the follower had when it sent the request.
    check = rules.truncation_policy.fetch_check(source.epoch_cache, source.log.length, fetch.last_epoch, fetch.offset)
    require(check.served)
    require(fetch.offset <= source.log.length)
    _record_late(state, follower, leader, fetch)
    # Run the handlers that users have attached to the arrival of an offset.
    announce("fetch_offset", state, follower, leader, fetch.offset)
    reset(fetch, "epoch", "offset", "last_epoch", "restarted")


def _require_in_range(fetch: Any, leader: ReplicaState) -> None:
    """Require that retention has not moved the leader's log start past the fetch offset."""
    require(fetch.offset >= leader.log_start)
    # This variant also refuses a fetch exactly at the log start, if it names a last epoch.
    if features.fetch_at_log_start == "out-of-range":
        require(fetch.last_epoch.is_none | (fetch.offset > leader.log_start))


def _is_accepted(state: State, follower: Replica, leader: Replica, fetch: Any) -> Any:
    """Whether the request may arrive. Normally it does so only if its offset will be recorded."""
    # A request that does not matter is treated as lost. But a user's handler of "fetch_offset" may act on it. So with a
    # handler it arrives (an empty `all_of` is true), and `_record_late` ignores its offset.
    is_accepted = all_of() if is_handled("fetch_offset") else _matters(state, follower, leader, fetch)
    # A request with a broker epoch that the leader knows to be old gets through only if that check is skipped.
    if features.stale_broker_epoch == "accepted-if-fenced":
        return where(fetch.superseded, _skips_broker_epoch(state, follower, leader), is_accepted)
    return is_accepted


def _matters(state: State, follower: Replica, leader: Replica, fetch: Any) -> Any:
    """Whether the offset can have an effect.

    An offset from before a restart cannot take a follower into the ISR (KIP-903). It can only advance the high
    watermark, for which the leader must already be waiting for that follower.
    """
    return ~fetch.restarted | may_wait_for(state, leader, follower)


def _skips_broker_epoch(state: State, follower: Replica, leader: Replica) -> Truth:
    """Whether Kafka's bug applies: a leader checks no broker epoch of a follower that its metadata shows as fenced."""
    # The controller's fenced brokers stand in for that metadata. A deposed leader has not seen who was fenced after its
    # epoch, so the epoch must be current. No run is missed, as the fetch could have arrived while it still was.
    return state.quorum.fenced.has(follower) & (state.replicas[leader].leader_epoch == state.quorum.leader_epoch)


def _record_late(state: State, follower: Replica, leader: Replica, fetch: Any) -> None:
    # Store the offset in the leader's state (`source`), as evidence of what the follower has.
    source = state.replicas[leader]
    counted = fetch.offset
    if features.fetch_at_log_start == "not-counted":
        # Take a fetch from offset 5, at a leader whose retention has deleted records 0 to 4. The leader cannot compare
        # the follower's record 4, so this proposed fix stores no offset. A fetch without a last epoch still counts.
        counted = where(fetch.last_epoch.is_some & (fetch.offset == source.log_start), none, counted)
    if is_handled("fetch_offset"):
        # Ignore a request that arrived only for the handler's sake. A superseded request has passed its own test.
        matters = _matters(state, follower, leader, fetch)
        with only_if(matters | fetch.superseded if features.stale_broker_epoch == "accepted-if-fenced" else matters):
            _record(source, follower, counted)
    else:
        _record(source, follower, counted)
    if features.stale_broker_epoch == "accepted-if-fenced":
        fetch.superseded = False


def _record(source: ReplicaState, follower: Replica, offset: Offset) -> None:
    source.positions[follower] = offset
    # In this variant, a re-elected leader counts the old offset of a follower that had left its ISR, so keep a copy.
    if features.outsider_offsets == "kept":
        source.last_offsets[follower] = source.positions[follower]


@action(describe=describe_stall_fetch, draws=draw_stall_fetch)
def stall_fetch(state: State, follower: Replica, leader: Replica) -> None:
    """A request thread validates a fetch and releases the partition's lock, then stalls."""
    validate(state, follower, leader)
    state.replicas[leader].stalled_fetches[follower] = state.replicas[follower].log.length


@action(describe=describe_record_stalled, draws=draw_record_stalled)
def record_stalled_fetch(state: State, follower: Replica, leader: Replica) -> None:
    """The thread records the offset in its `Replica` object, which a leader keeps when it is elected again."""
    own = state.replicas[leader]
    require(follower != leader, presumes_leadership(state, leader), own.stalled_fetches[follower] != none)
    _record(own, follower, own.stalled_fetches[follower])
    own.stalled_fetches[follower] = none
    announce("fetch_offset", state, follower, leader, own.positions[follower])
