"""Fetch requests that take effect late: delayed in the network, or stalled inside the leader.

Only the offset that the leader records matters. If the follower still waits for the response, that is an ordinary
fetch. The state has room for one or three delayed requests of each follower, and one stalled thread for each.

Kafka does not check the broker epoch of a follower that its metadata cache shows as fenced. Only
`stale_broker_epoch=accepted-if-fenced` has that, and takes the controller's fenced brokers for the cache's.

Source: Partition.fetchRecords and updateFollowerFetchState, Replica.updateFetchStateOrThrow,
KRaftMetadataCache.getAliveBrokerEpoch (4.3.1, read; the loss was run).
"""

from __future__ import annotations

from functools import partial
from typing import Any, Final, TypeAlias

from tidegauge.model.errors import ModelError
from tidegauge.model.kafka._display import messages as text
from tidegauge.model.kafka._extension.assembly import Model, _structural
from tidegauge.model.kafka._extension.features import Feature, is_user_rule
from tidegauge.model.kafka._proofs.reductions import follows_old_epoch, leads_old_epoch
from tidegauge.model.kafka.core._partition_epochs import counts_earlier_life, may_wait_for
from tidegauge.model.kafka.core.fetch import checked, fetched, fetches
from tidegauge.model.kafka.core.rules import FetchFencing
from tidegauge.model.kafka.core.state import Epoch, Replica, ReplicaState, State, presumes_leadership
from tidegauge.model.kafka.epoch_cache import UNDEFINED
from tidegauge.model.kafka.mechanisms.failures.flush import _counted
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language import (
    Bool,
    Map,
    Number,
    Option,
    Range,
    Record,
    Truth,
    action,
    all_of,
    any_of,
    declares,
    late,
    lemma,
    none,
    normaliser,
    require,
    reset,
    where,
)
from tidegauge.model.language._internal.sizeless import in_turn
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.reductions import Late

FetchSlot: TypeAlias = Number


@action(describe=text.tell_delay_fetch, draws=text.draw_delay_fetch)
def delay_fetch(state: State, follower: Replica, *, truncation_policy: Policy) -> None:
    """A follower sends a fetch that is delayed, perhaps to a leader that has yet to start the epoch."""
    _delay(state, follower, state.replicas[follower].late_fetch, truncation_policy)


@action(describe=text.tell_delay_fetch, draws=text.draw_delay_fetch)
def delay_further_fetch(state: State, follower: Replica, slot: FetchSlot, *, truncation_policy: Policy) -> None:
    """As `delay_fetch`, while other fetches may be delayed."""
    _delay(state, follower, state.replicas[follower].further_fetches[slot], truncation_policy)


def _delay(state: State, follower: Replica, fetch: Any, policy: Policy) -> None:
    own = state.replicas[follower]
    require(own.leader != none, own.leader != follower)
    last_epoch = policy.epoch_asked_by(own)
    is_unknown = (last_epoch == UNDEFINED) | (declares(own, "idle") and own.idle)
    fetch.epoch = own.leader_epoch
    fetch.offset = own.log.length
    fetch.last_epoch = where(is_unknown, none, last_epoch)
    fetch.restarted = False
    if declares(fetch, "superseded"):
        fetch.superseded = False


@action(describe=text.tell_late_fetch, draws=text.draw_late_fetch)
def late_fetch_arrives(state: State, follower: Replica, leader: Replica, *, truncation_policy: Policy) -> None:
    """The leader of that epoch records the offset, whatever the follower has done since. One of an earlier broker epoch
    matters only while the leader counts the follower in its ISR."""
    _arrive(state, follower, leader, state.replicas[follower].late_fetch, truncation_policy)


@action(describe=text.tell_late_fetch, draws=text.draw_late_fetch)
def further_fetch_arrives(
    state: State, follower: Replica, leader: Replica, slot: FetchSlot, *, truncation_policy: Policy
) -> None:
    """As `late_fetch_arrives`. Delayed fetches may arrive in any order."""
    _arrive(state, follower, leader, state.replicas[follower].further_fetches[slot], truncation_policy)


def _arrive(state: State, follower: Replica, leader: Replica, fetch: Any, policy: Policy) -> None:
    source = state.replicas[leader]
    require(follower != leader, presumes_leadership(state, leader), source.leader_epoch == fetch.epoch)
    is_accepted = ~fetch.restarted | may_wait_for(state, leader, follower)
    if declares(fetch, "superseded"):
        # A deposed leader has seen only what was fenced during its epoch, when the fetch could have arrived as well.
        is_unchecked = state.quorum.fenced.has(follower) & (source.leader_epoch == state.quorum.leader_epoch)
        is_accepted = where(fetch.superseded, is_unchecked, is_accepted)
        fetch.superseded = False
    require(is_accepted)
    require(policy.fetch_check(source.epoch_cache, source.log.length, fetch.last_epoch, fetch.offset).served)
    require(fetch.offset <= source.log.length)
    source.positions[follower] = fetch.offset
    reset(fetch, "epoch", "offset", "last_epoch", "restarted")


def _delayed(own: ReplicaState) -> list[Any]:
    further = own.further_fetches.values() if declares(own, "further_fetches") else []
    return [own.late_fetch, *further]


def flush_first(state: State, follower: Replica, *, _recovers: bool) -> None:
    require(_counted(state.replicas[follower], _recovers) == state.replicas[follower].log.length)


def note_restart(state: State, replica: Replica) -> None:
    for fetch in _delayed(state.replicas[replica]):
        fetch.restarted = fetch.epoch.is_some


def fence_earlier_life(state: State, leader: Replica, follower: Replica) -> None:
    """KAFKA-15221: a leader that asks to add a follower knows its broker epoch, and refuses fetches of earlier ones:
    always with the proposed fix, and as released while the follower is unfenced."""
    for fetch in _delayed(state.replicas[follower]):
        is_fenced = fetch.restarted & (fetch.epoch == state.replicas[leader].leader_epoch)
        if declares(fetch, "superseded"):
            fetch.superseded = fetch.superseded | is_fenced
            continue
        for name, blank in (("epoch", none), ("offset", 0), ("last_epoch", none), ("restarted", False)):
            setattr(fetch, name, where(is_fenced, blank, getattr(fetch, name)))


@action(describe=text.tell_stall_fetch, draws=text.draw_stall_fetch)
def stall_fetch(
    state: State, follower: Replica, leader: Replica, *, fetch_fencing: FetchFencing, truncation_policy: Policy
) -> None:
    """A request thread validates a fetch and releases the partition's lock, then stalls."""
    fetches(state, follower, leader, fetch_fencing)
    require(checked(state, follower, leader, truncation_policy).served)
    require(state.replicas[follower].log.length <= state.replicas[leader].log.length)
    state.replicas[leader].stalled_fetches[follower] = state.replicas[follower].log.length


@action(describe=text.tell_record_stalled, draws=text.draw_record_stalled)
def record_stalled_fetch(state: State, follower: Replica, leader: Replica) -> None:
    """The thread records the offset in its `Replica` object, which a leader keeps when it is elected again."""
    own = state.replicas[leader]
    require(follower != leader, presumes_leadership(state, leader), own.stalled_fetches[follower] != none)
    own.positions[follower] = own.stalled_fetches[follower]
    own.stalled_fetches[follower] = none


def drop_replica_objects(own: ReplicaState) -> None:
    reset(own, "stalled_fetches")


def step_down(state: State, replica: Replica) -> None:
    drop_replica_objects(state.replicas[replica])


def drop_earlier_life(state: State, replica: Replica) -> None:
    for leader in in_turn(state.replicas):
        stalled = state.replicas[leader].stalled_fetches
        stalled[replica] = where(counts_earlier_life(state, leader, replica), stalled[replica], none)


@lemma
def late_fetches_are_past(state: State) -> Truth:
    """A delayed request is not of a later epoch than its follower has adopted, or can adopt after a restart."""

    def is_past(own: ReplicaState, epoch: Epoch) -> Truth:
        is_forgotten = (~own.up | (epoch <= own.registration)) if declares(own, "up") else any_of()
        return (epoch <= state.quorum.leader_epoch) & ((epoch <= own.leader_epoch) | is_forgotten)

    followers = (state.replicas[follower] for follower in state.replicas)
    return all_of(is_past(own, fetch.epoch) for own in followers for fetch in _delayed(own))


@normaliser(late_steps="skipped")
def old_late_fetches(state: State, follower: Replica) -> None:
    """Only a request of the current epoch ever arrives."""
    own = state.replicas[follower]
    require(own.late_fetch.epoch < state.quorum.leader_epoch)
    reset(own, "late_fetch")


def _late_in_old_epochs(of_follower: ActionFunction, of_leader: ActionFunction) -> tuple[Late, Late]:
    return late(of_follower)(follows_old_epoch.function), late(of_leader)(leads_old_epoch.function)


_NEEDS: Final = "controller=kraft with truncates=on-fetch"
FEATURES: Final = (
    Feature(
        "fetch_requests",
        ("arrive", "may-be-late"),
        "whether fetch requests can be delayed",
        (f"{_NEEDS} with fetch_fencing=leader-epoch",),
    ),
    Feature(
        "late_fetches",
        ("one", "three"),
        "how many fetch requests of one follower can be delayed at a time",
        ("fetch_requests=may-be-late",),
    ),
    Feature(
        "stale_broker_epoch",
        ("refused", "accepted-if-fenced"),
        "what a leader does with a fetch from before a restart, once it knows the follower's new broker epoch",
        ("fetch_requests=may-be-late with isr_messages=separate with admission=this-life",),
    ),
    Feature(
        "fetch_recording",
        ("with-check", "after-check"),
        "whether a leader can record a fetch offset long after it has checked the epoch",
        (_NEEDS,),
    ),
)


def _want_shipped(model: Model, feature: str, rule: str, shipped: object) -> None:
    """A late fetch cannot use a rule that reads the follower as it is on arrival."""
    if model.rule(rule) is not shipped:
        what = f"{feature} cannot be combined with a custom rule {rule}"
        raise ModelError(what, why="Late fetches would bypass the rule", instead="Remove one of the two")


def install(model: Model) -> None:
    checks_broker_epoch = model.features.admission == "this-life"
    if model.features.fetch_requests == "may-be-late":
        fencing = None if is_user_rule(model.features.fetch_fencing) else model.rule("fetch_fencing")
        for rule, shipped in (("fetch_fencing", fencing), ("positions.fetched", fetched)):
            model.deferred.append(partial(_want_shipped, model, "fetch_requests=may-be-late", rule, shipped))
        epoch = Option(model.epoch)
        flags = {} if model.features.stale_broker_epoch == "refused" else {"superseded": Bool()}
        fetch = Record(epoch=epoch, offset=model.offset, last_epoch=epoch, restarted=Bool(), **flags)
        model.replica_variables(late_fetch=(fetch, "The follower's delayed fetch request, unless it has no epoch."))
        if checks_broker_epoch:
            model.on("restart", note_restart)
            if model.features.isr_messages == "separate":
                model.after("propose_expansion", fence_earlier_life)
        model.add(delay_fetch, late_fetch_arrives, *_late_in_old_epochs(delay_fetch, late_fetch_arrives))
        if has_further := model.features.late_fetches == "three":
            slot = model.domains["FetchSlot"] = Range(0, 1)
            model.replica_variables(further_fetches=(Map(slot, fetch), "Its other delayed fetch requests."))
            further = (delay_further_fetch, further_fetch_arrives)
            model.add(*further, *_late_in_old_epochs(*further))
        model.add(*_structural(late_fetches_are_past), old_late_fetches)
        model.optional |= {"delay_fetch", "late_fetch_arrives"}
        if model.features.flush == "before-it-counts":
            model.provide(_recovers=model.features.page_cache == "survives")
            for delay in (delay_fetch, delay_further_fetch)[: 1 + has_further]:
                model.before(delay, flush_first)
    if model.features.fetch_recording == "after-check":
        model.deferred.append(
            partial(_want_shipped, model, "fetch_recording=after-check", "positions.fetched", fetched)
        )
        offsets = Map(model.replica, Option(model.offset))
        model.replica_variables(stalled_fetches=(offsets, "Offsets that a leader has validated but not yet recorded."))
        model.on("become_follower", step_down)
        model.on("forget", drop_replica_objects)
        if checks_broker_epoch:
            model.on("restart", drop_earlier_life)
        model.add(stall_fetch, record_stalled_fetch, *_late_in_old_epochs(stall_fetch, record_stalled_fetch))
