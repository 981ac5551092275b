"""Simple facts about the shape of every reachable state. They hold for broken variants too, and are cheap to prove.

The proofs of reductions (ways for a search to skip states) assume them. `state.quorum` is the controller's view,
`state.requests[epoch]` what it announced for an epoch, and `state.visible[offset]` the first record committed there.

A broker's view is the leader and epoch that it has adopted. Its `registration` is the controller's leader epoch when it
last registered. Only a leader has `positions` (its followers' fetch offsets) and a `proposal` (a pending ISR change).
"""

from __future__ import annotations

from collections.abc import Iterator

from tidegauge.model.kafka.conditions import presumes_leadership
from tidegauge.model.kafka.lemmas.controller import leader_is_unfenced
from tidegauge.model.kafka.lemmas.structure import (
    is_latest_epoch,
    list_replicas,
    records_have_one_offset,
    views_have_epochs,
    views_match_requests,
)
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Truth, all_of, implies, lemma
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.features import Features
from tidegauge.model.study.roles.checks import led_if_possible, requests_stand_for_now


@lemma
def epochs_are_consecutive(state: State) -> Truth:
    """The current epoch is the last one given out, and its request names the current leader."""
    current_epoch = state.quorum.leader_epoch
    sent = state.requests
    return all_of(is_latest_epoch(state), (implies(current_epoch < epoch, sent[epoch].isr.is_empty) for epoch in sent))


@lemma
def no_future_epochs(state: State) -> Truth:
    """No broker's view or registration is ahead of the controller."""
    current_epoch = state.quorum.leader_epoch
    return all_of(
        (broker.leader_epoch <= current_epoch)
        & (broker.registration <= current_epoch if features.has_broker_epochs else True)
        for broker in list_replicas(state)
    )


@lemma
def stopped_brokers_have_no_view(state: State) -> Truth:
    """A crash clears the leader and the epoch."""
    return all_of(broker.up | (broker.leader.is_none & broker.leader_epoch.is_none) for broker in list_replicas(state))


@lemma
def views_follow_registration(state: State) -> Truth:
    """A broker adopts no epoch from before its registration."""
    return all_of(
        implies(broker.leader_epoch.is_some, broker.registration <= broker.leader_epoch)
        for broker in list_replicas(state)
    )


@lemma
def offsets_are_in_log(state: State) -> Truth:
    """Neither the high watermark nor the epoch start is beyond the log end."""
    return all_of(
        (broker.high_watermark <= broker.log.length)
        & (broker.epoch_start <= broker.log.length if features.has_positions else True)
        for broker in list_replicas(state)
    )


@lemma
def roles_are_separate(state: State) -> Truth:
    """A leader is not truncating, and any other broker has none of a leader's state."""

    def claims(replica: Replica) -> Iterator[Truth]:
        broker = state.replicas[replica]
        leads = presumes_leadership(state, replica)
        yield ~(leads & broker.truncating)
        yield leads | all_of(broker.epoch_start == 0, (broker.positions[name].is_none for name in state.replicas))
        if features.isr_change == "in-flight":
            yield leads | broker.proposal.isr.is_empty

    return all_of(all_of(claims(replica)) for replica in state.replicas)


@lemma
def ledger_has_written_records(state: State) -> Truth:
    """Only a record that has been written is visible, acknowledged or waiting to be."""
    maps = [state.acknowledged]
    if features.acknowledges != "with-commit":
        maps += [broker.waiting for broker in list_replicas(state)]
    return all_of(
        (state.visible[offset] < state.next_record for offset in state.visible),
        (implies(offsets[record].is_some, record < state.next_record) for offsets in maps for record in offsets),
    )


@lemma
def committed_offsets_are_visible(state: State) -> Truth:
    """Some record has been visible at every offset below a high watermark."""
    return all_of(
        implies(offset < broker.high_watermark, state.visible[offset].is_some)
        for broker in list_replicas(state)
        for offset in state.visible
    )


def lemmas_for(variant: Features) -> Iterator[PredicateFunction]:
    """Those that can be stated of a variant."""
    yield from (epochs_are_consecutive, no_future_epochs, views_have_epochs, views_match_requests)
    yield from (offsets_are_in_log, records_have_one_offset)
    if variant.crash != "none":
        yield stopped_brokers_have_no_view
        if variant.request_fencing == "registration":
            yield views_follow_registration
    if variant.has_positions and variant.uses_epoch_caches:
        yield roles_are_separate
    if variant.acks != "unobserved":
        yield from (ledger_has_written_records, committed_offsets_are_visible)
    if variant.controller == "kraft":
        yield leader_is_unfenced
        # `led_if_possible` says that a partition with a candidate has a leader. That fails if an election can wait.
        may_pass_over = variant.offline_replicas == "unfenced"
        if not may_pass_over:
            yield led_if_possible
        yield requests_stand_for_now
