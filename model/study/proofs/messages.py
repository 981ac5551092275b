"""Helps the checker with specs in which ISR changes and fetch requests travel as separate, delayed messages.

A proof by induction considers states that no run reaches, such as a response to a request that was never sent. Each
`@lemma` rules some of them out. The reductions further down let a search skip states. `install` adds those that fit the
spec's `features`, and the checker proves each before it relies on it.

`model/kafka/lemmas/messages.py` explains the variables, and has the lemmas that machines need too.
"""

from __future__ import annotations

from tidegauge.model.kafka.conditions import (
    electable,
    is_current,
    is_true_leader,
    records_of,
    unread,
)
from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.kafka.lemmas.controller import isr_is_active, leaderless_isr_is_minimal
from tidegauge.model.kafka.lemmas.elections import leader_is_in_its_isr
from tidegauge.model.kafka.lemmas.messages import (
    is_within,
    last_record_has_the_isr,
    leaders_expect_every_member,
    responses_answer_requests,
    unread_isrs_shrink,
    unstarted_epochs_only_shrink,
    valid_requests_are_current,
)
from tidegauge.model.kafka.lemmas.terms import Rules, each_broker
from tidegauge.model.kafka.state import Epoch, Replica, ReplicaState, State
from tidegauge.model.language import Truth, all_of, any_of, implies, late, lemma, normaliser, require, reset
from tidegauge.model.language.reductions import Late
from tidegauge.model.study.extension.assembly import Model, structural
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.proofs import operations
from tidegauge.model.study.proofs.reductions import follows_old_epoch, is_behind, leads_old_epoch, may_adopt
from tidegauge.model.study.roles.isr_changes import delayed_fetches

# Lemmas about the messages alone, which hold with Kafka's bugs too


# Lemmas for the proof that no committed record is lost


@lemma
def requests_know_min_insync(state: State) -> Truth:
    """The current leader's min.insync.replicas is at most the controller's, and equal if it has a valid request."""
    # `first[epoch]` is the lowest value that the setting has had since that epoch began.
    quorum = state.quorum
    first = state.first_min_insync

    def knows(leader: Replica) -> Truth:
        broker = state.replicas[leader]
        is_asking = broker.proposal.stands | is_true_leader(state, leader) & ~quorum.late_copies.is_empty
        return all_of(
            implies(is_true_leader(state, leader), broker.min_insync <= quorum.min_insync),
            implies(is_asking, broker.min_insync == quorum.min_insync),
            # An accepted request was made with the current value, and its record has no higher one.
            implies(broker.isr_response == "accepted", broker.min_insync >= unread(state, leader)[0].min_insync),
        )

    # The leader will take its next value from an unread record or from `first`, so those must not be too high either.
    return all_of(
        *(knows(leader) for leader in state.replicas),
        *(
            record.isr.is_empty | (record.min_insync <= quorum.min_insync)
            for record in records_of(state, quorum.leader_epoch)
        ),
        (implies(quorum.leader_epoch == epoch, first[epoch] <= quorum.min_insync) for epoch in first),
    )


@lemma
def committing_leaders_leave_nobody_out(state: State, *, rules: Rules) -> Truth:
    """Nobody is eligible while the current leader has read every record and may commit, by whatever value it uses."""
    # `has_enough` says that the leader's ISR reaches the min ISR that this leader knows. `electable` is the
    # controller's ISR plus the eligible leader replicas. A current leader has that same ISR, so none of the latter may
    # be outside it.
    return all_of(
        implies(is_current(state, replica) & broker.has_enough, is_within(electable(state), broker.own.isr))
        for replica, broker in each_broker(state, rules)
    )


@lemma
def late_fetches_are_past(state: State) -> Truth:
    """A delayed request is not of a later epoch than its follower has adopted, or can adopt after a restart."""

    def is_past(own: ReplicaState, epoch: Epoch) -> Truth:
        # A crash makes the follower forget its epoch. After the restart, it adopts none below its `registration`. An
        # empty `any_of()` is false.
        is_forgotten = (~own.up | (epoch <= own.registration)) if features.crash != "none" else any_of()
        return (epoch <= state.quorum.leader_epoch) & ((epoch <= own.leader_epoch) | is_forgotten)

    followers = (state.replicas[follower] for follower in state.replicas)
    return all_of(is_past(own, fetch.epoch) for own in followers for fetch in delayed_fetches(own))


# Reductions. A `late` step is one in an old epoch, which a search may skip because it could have been taken earlier. A
# `@normaliser` resets values that nothing will read, so that more states are equal. Which values those are depends on
# whether late steps are skipped or taken.


@normaliser(late_steps="skipped")
def old_records(state: State, epoch: Epoch) -> None:
    """Only the current epoch's records are ever read."""
    require(epoch < state.quorum.leader_epoch)
    _forget_records(state, epoch)


@normaliser(late_steps="skipped")
def old_responses(state: State, replica: Replica) -> None:
    """A broker that is behind drops its request before it acts again."""
    require(is_behind(state, replica))
    broker = state.replicas[replica]
    reset(broker, "isr_response")
    if features.known_metadata == "drops-request":
        reset(broker, "known_record")


@normaliser(late_steps="taken")
def obsolete_records(state: State, epoch: Epoch) -> None:
    """An old epoch that its leader has left or skipped."""
    require(epoch < state.quorum.leader_epoch)
    for leader in state.replicas:
        broker = state.replicas[leader]
        may_read = (broker.leader_epoch == epoch) | may_adopt(broker, epoch)
        require(~((state.requests[epoch].leader == leader) & may_read))
    _forget_records(state, epoch)


def _forget_records(state: State, epoch: Epoch) -> None:
    for record in records_of(state, epoch):
        reset(record, *record._domain.fields)


@normaliser(late_steps="skipped")
def old_late_fetches(state: State, follower: Replica) -> None:
    """Only a request of the current epoch ever arrives."""
    broker = state.replicas[follower]
    require(broker.late_fetch.epoch < state.quorum.leader_epoch)
    reset(broker, "late_fetch")


def _late_in_old_epochs(of_follower: str, of_leader: str) -> tuple[Late, Late]:
    """Let a search skip these two actions, a follower's and a leader's, while that broker's epoch is outdated."""
    return late(of_follower)(follows_old_epoch.function), late(of_leader)(leads_old_epoch.function)


_OF_LEADERS = (
    "leader_learns_isr",
    "leader_gives_up_request",
    "leader_replays_partition",
    "leader_replays_known_change",
)


def install(model: Model) -> None:
    """Add the lemmas and reductions for the kinds of delay that the spec has.

    A lemma that is added plainly serves the safety proof, and a `structural` lemma serves the proofs of the reductions.
    A lemma that both need is added twice.
    """
    if model.features.isr_messages == "separate":
        _install_isr_messages(model)
    if model.features.fetch_requests == "may-be-late":
        model.add(*_late_in_old_epochs("delay_fetch", "late_fetch_arrives"))
        if model.features.late_fetches == "three":
            # A follower has two more slots for delayed fetches, with actions of their own.
            model.add(*_late_in_old_epochs("delay_further_fetch", "further_fetch_arrives"))
        model.add(*structural(late_fetches_are_past), old_late_fetches)
    if model.features.fetch_recording == "after-check":
        # A leader's thread may stall between checking a fetch and recording its offset.
        model.add(*_late_in_old_epochs("stall_fetch", "record_stalled_fetch"))
    operations.install(model)


def _install_isr_messages(model: Model) -> None:
    structure = (unread_isrs_shrink, last_record_has_the_isr, valid_requests_are_current, responses_answer_requests)
    # The reductions also need these lemmas of other modules. The last is false if an operator can switch eligible
    # leader replicas off. `rules[SELECTED]` is `model.features` with such derived flags added.
    borrowed = [leader_is_in_its_isr, isr_is_active]
    if not model.rules[SELECTED].has_elr_switch:
        borrowed.append(leaderless_isr_is_minimal)
    model.add(*structure, unstarted_epochs_only_shrink, leaders_expect_every_member)
    model.add(*structural(*structure, unstarted_epochs_only_shrink, *borrowed))
    if model.features.min_insync_change != "none":
        model.add(requests_know_min_insync, committing_leaders_leave_nobody_out)
    # The last of these actions exists only with that choice.
    actions = _OF_LEADERS if model.features.known_metadata == "drops-request" else _OF_LEADERS[:-1]
    model.add(late(*actions)(leads_old_epoch.function), old_responses, old_records, obsolete_records)
