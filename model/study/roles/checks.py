"""Invariants and witnesses of single features. They check the model itself, and what a KIP states of its part.

`state.quorum` is the controller's view of the partition. A variable `own` is the state of one replica. `features` has
the spec's choice of Kafka's behaviours.

A witness (`@reachable`) is a condition that some run must reach, which shows that a feature is exercised at all.
`state.requests[epoch]` has the leader that the controller named for an epoch. A replica `presumes_leadership` if it
takes itself for leader, and `is_true_leader` if the controller agrees on leader and epoch.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator

from tidegauge.model.kafka.conditions import electable, is_active, is_true_leader, is_up_to_date, presumes_leadership
from tidegauge.model.kafka.properties import flushed_is_in_log
from tidegauge.model.kafka.state import Answer, Epoch, Replica, State
from tidegauge.model.language import Truth, all_of, any_of, implies, invariant, minimum, none, reachable
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.values.sizeless import key_count, listed
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.features import Features
from tidegauge.model.study.roles.controller import has_successor
from tidegauge.model.study.roles.fetch import in_epoch_of, is_awaited


def for_every_follower(state: State, belief: Callable[[State, Replica, Replica], Truth]) -> Truth:
    """`belief(state, follower, leader)` of any two replicas."""
    return all_of(
        belief(state, follower, leader)
        for leader in state.replicas
        for follower in state.replicas
        if follower != leader
    )


# The controller


@invariant
def last_epoch_is_in_force(state: State) -> Truth:
    """The controller's leader is the one named in the latest leader epoch."""
    epoch = state.quorum.leader_epoch
    is_last = state.next_epoch == epoch + 1
    return implies(epoch.is_some, is_last & (state.requests[epoch].leader == state.quorum.leader))


@invariant
def led_if_possible(state: State) -> Truth:
    """The partition is leaderless only while no replica can be elected."""
    return implies(state.quorum.leader == none, ~has_successor(state))


@reachable
def leader_at_work(state: State) -> Truth:
    """The controller's leader has applied its leader epoch."""
    return any_of(is_true_leader(state, replica) for replica in state.replicas)


@invariant
def eligible_if_needed(state: State, *, min_insync: int) -> Truth:
    """KIP-966: eligible replicas are outside the ISR, and there are none while it has min.insync.replicas."""
    isr = state.quorum.isr
    eligible = state.quorum.eligible
    return eligible.all(lambda replica: ~isr.has(replica) & (isr.size < min_insync))


@invariant
def enough_may_lead(state: State, *, crashes: int, min_insync: int) -> Truth:
    """KIP-966: until a broker crashes, the ISR and the eligible replicas are together no fewer than
    min.insync.replicas."""
    wanted = minimum(min_insync, key_count(state.replicas))
    return implies(state.crashes_left == crashes, electable(state).size >= wanted)


@invariant
def last_leader_is_known(state: State) -> Truth:
    """While there is no leader, the last known leader is that of the latest epoch that had one."""
    quorum = state.quorum
    led_last = all_of(
        implies(_is_last_led(state, epoch), quorum.last_leader == state.requests[epoch].leader)
        for epoch in state.requests
    )
    return (quorum.leader.is_some & (quorum.last_leader == none)) | ((quorum.leader == none) & led_last)


def _is_last_led(state: State, epoch: Epoch) -> Truth:
    """Return whether this is the latest epoch that has a leader."""
    later = listed(state.requests.__getitem__, state.requests)[epoch + 1 :]
    return state.requests[epoch].leader.is_some & all_of(request.leader == none for request in later)


@invariant
def requests_stand_for_now(state: State) -> Truth:
    """KIP-497: an AlterPartition request that can still be applied is from the current leader, which knows the current
    ISR."""
    return all_of(
        implies(state.replicas[leader].proposal.stands, is_up_to_date(state, leader)) for leader in state.replicas
    )


@invariant
def nothing_left_behind(state: State) -> Truth:
    """A removed replica is in neither the ISR nor the ELR, and has no state once its log is deleted."""
    return all_of(implies(state.quorum.removed.has(replica), _is_gone(state, replica)) for replica in state.replicas)


def _is_gone(state: State, replica: Replica) -> Truth:
    own = state.replicas[replica]
    has_deleted = own.log.is_empty & (own.leader_epoch == none)
    return ~electable(state).has(replica) & (state.quorum.deleting.has(replica) | has_deleted)


# Leaders and followers


@invariant
def counted_in_this_epoch(state: State) -> Truth:
    """A leader counts only fetch offsets that the follower sent in this leader epoch."""

    def is_counted_rightly(state: State, follower: Replica, leader: Replica) -> Truth:
        # `positions` has the last fetch offset of each follower. A follower has no epoch after a crash.
        epoch = state.replicas[follower].leader_epoch
        is_counted = state.replicas[leader].positions[follower].is_some
        has_come_so_far = epoch.is_none | (epoch >= state.replicas[leader].leader_epoch)
        return implies(presumes_leadership(state, leader) & is_counted, has_come_so_far)

    return for_every_follower(state, is_counted_rightly)


@invariant
def leader_has_truncated(state: State) -> Truth:
    """A replica that considers itself leader has no truncation pending, so invariants about truncated replicas cover
    it."""
    return all_of(
        implies(presumes_leadership(state, replica), ~state.replicas[replica].truncating) for replica in state.replicas
    )


@reachable
def truncation_pending(state: State) -> Truth:
    """A follower has adopted a leader epoch and not yet truncated for it."""
    return any_of(state.replicas[replica].truncating for replica in state.replicas)


@invariant
def answered_in_this_epoch(state: State) -> Truth:
    """A fetch response that will be applied is from this leader epoch: it is a diverging epoch, or the leader has
    recorded the fetch and the follower has truncated."""

    def is_given(state: State, follower: Replica, leader: Replica) -> Truth:
        own = state.replicas[follower]
        position = state.replicas[leader].positions[follower]
        is_current = in_epoch_of(state, follower, leader) & is_awaited(state, follower, leader)
        # With separate ISR messages, a leader forgets the offset of a follower that leaves the ISR.
        is_served = ~own.truncating if features.isr_messages == "separate" else position.is_some & ~own.truncating
        return implies(is_current, own.answers[leader].diverges_at.is_some | is_served)

    return for_every_follower(state, is_given)


@invariant
def answers_are_whole(state: State) -> Truth:
    """A fetch response has a record with its epoch, a diverging epoch, or neither; a consumed or dropped one leaves
    nothing behind."""
    return for_every_follower(
        state, lambda state, follower, leader: _is_whole(state.replicas[follower].answers[leader])
    )


def _is_whole(answer: Answer) -> Truth:
    # `fetched_from` is the fetch offset, or none if no response is in flight.
    brings_record = answer.record.is_some
    tells_end = answer.diverges_at.is_some
    names_epoch = answer.epoch.is_some == (brings_record | tells_end)
    is_empty = ~brings_record & ~tells_end & (answer.high_watermark == 0)
    return names_epoch & ~(brings_record & tells_end) & implies(answer.fetched_from.is_none, is_empty)


@reachable
def record_replaced(state: State) -> Truth:
    """A follower has fetched a record in the place of an earlier one, and knows that it is committed."""
    return any_of(_shows_a_replacement(state, replica) for replica in state.replicas)


def _shows_a_replacement(state: State, replica: Replica) -> Truth:
    """Records are numbered as they are written: one at a smaller offset has lost others before it."""
    own = state.replicas[replica]
    has_followed = own.leader.is_some & (own.leader != replica) & ~own.truncating
    return has_followed & any_of(
        (offset < own.high_watermark) & (own.log[offset].epoch == own.leader_epoch) & (own.log[offset].id > offset)
        for offset in own.log.offsets
    )


# Failures


@reachable
def crash_happened(state: State) -> Truth:
    """Some broker is down."""
    return any_of(~state.replicas[replica].up for replica in state.replicas)


@invariant
def elected_in_this_life(state: State) -> Truth:
    """The leader was elected in its current broker epoch."""
    # `registration` is the controller's leader epoch at the time when the broker last registered.
    return all_of(
        implies(state.quorum.leader == replica, state.replicas[replica].registration < state.quorum.leader_epoch)
        for replica in state.replicas
    )


@invariant
def isr_is_running(state: State) -> Truth:
    """KIP-841: while there is a leader, no member of the controller's ISR is fenced or shutting down."""
    return implies(state.quorum.leader.is_some, state.quorum.isr.all(lambda member: is_active(state, member)))


@invariant
def stopped_means_fenced(state: State) -> Truth:
    """KIP-841: after a clean shutdown a broker is fenced, and no longer shutting down."""
    quorum = state.quorum
    return all_of(
        implies(state.replicas[replica].clean, quorum.fenced.has(replica) & ~quorum.shutting_down.has(replica))
        for replica in state.replicas
    )


@invariant
def counted_is_flushed(state: State) -> Truth:
    """A follower has flushed its log up to the fetch offset that its leader has recorded."""

    def is_flushed(state: State, follower: Replica, leader: Replica) -> Truth:
        position = state.replicas[leader].positions[follower]
        return implies(in_epoch_of(state, follower, leader), position <= state.replicas[follower].flushed)

    return for_every_follower(state, is_flushed)


def checks(features: Features) -> Iterator[PredicateFunction]:
    """Those that can be stated of a variant."""
    if features.controller == "kraft":
        yield leader_at_work
    if features.controller == "kraft" or features.shutdown == "controlled":
        yield isr_is_running
    if features.has_registrations:
        yield from _of_registrations(features)
    if features.uses_epoch_caches:
        yield from (counted_in_this_epoch, leader_has_truncated, truncation_pending)
    if features.fetch_answers == "may-be-late":
        yield from (answered_in_this_epoch, answers_are_whole, record_replaced)
    if features.crash != "none":
        yield crash_happened
    if features.flush != "never":
        yield from (flushed_is_in_log, counted_is_flushed)


def _of_registrations(features: Features) -> Iterator[PredicateFunction]:
    yield from (last_epoch_is_in_force, requests_stand_for_now, elected_in_this_life)
    if features.offline_replicas == "fenced":  # otherwise an election may wait for the next partition change
        yield led_if_possible
    if features.has_eligible_replicas and features.min_insync_change == "none":
        yield eligible_if_needed
        if features.reassignment == "none":
            yield enough_may_lead
        if features.has_last_leader:
            yield last_leader_is_known
    if features.reassignment != "none":
        yield nothing_left_behind
    if features.shutdown == "controlled" and features.restart == "as-stopped":
        yield stopped_means_fenced  # also with clean_stops=any, which violates it: released specs select it
