"""Defines the properties which say that the partition recovers once failures stop.

Suppose that a follower never completes its truncation. If it just waits, the model reaches a quiescent state, in which
no fair action (fetch, election, restart) would change anything. The invariants `quiet_…` catch that. If it retries for
ever, the `@progress` properties catch it. With `undisturbed=True`, they judge only the runs that eventually have no
more crashes, writes or preferred elections.

An exhausted bound must not look like a protocol bug. So nothing is required where no leader can be elected: the
election rule (`succession.follows`) allows no replica, or all `epochs` are used up. The model supplies such keyword
parameters by name.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka.conditions import is_active, is_true_leader
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.kafka.truncation.ending import truncation_ends
from tidegauge.model.language import (
    Truth,
    all_of,
    any_of,
    eventually_always,
    implies,
    invariant,
    progress,
    quiet,
    reachable,
    terminal,
)
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.recovery import RECOVERABILITY
from tidegauge.model.language.runs import Claim
from tidegauge.model.study.core.rules import Brokers, Succession
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.features import Features
from tidegauge.model.study.roles.checks import for_every_follower
from tidegauge.model.study.roles.logs import are_equal

_UNELECTABLE: Final = "states in which the election rule has no candidate, or no epoch is left"
#: For reports. A pass of one of these properties says nothing about the cases that its text names, so the user is
#: pointed to the stronger property beside the text.
EXEMPT: Final = {
    "TruncationEnds": ("states without a working leader", RECOVERABILITY),
    "ReplicasRejoin": (f"fenced brokers, and {_UNELECTABLE}", RECOVERABILITY),
    "AcknowledgedIsReadable": (_UNELECTABLE, RECOVERABILITY),
}


@invariant
def quiet_replicas_agree(state: State, *, brokers: Brokers) -> Truth:
    """In a quiescent state, every live replica has the leader's log and high watermark."""

    def has_caught_up(state: State, follower: Replica, leader: Replica) -> Truth:
        # `excuses_deleted` marks the version of this invariant for logs with retention or compaction. It omits the
        # test that the leader is up, which is implied: a broker that goes down forgets that it was the leader.
        leads = is_true_leader(state, leader) if features.excuses_deleted else _leads(state, leader, brokers)
        return implies(leads & takes_part(state, follower, brokers), are_equal(state, follower, leader))

    return implies(quiet(), for_every_follower(state, has_caught_up))


@invariant
def quiet_means_answered(state: State, *, brokers: Brokers, epochs: int) -> Truth:
    """In a quiescent state with a leader, no live replica has a truncation pending or, while leader epochs are left, an
    AlterPartition request."""
    return implies(
        quiet() & somebody_leads(state, brokers),
        all_of(
            implies(takes_part(state, replica, brokers), ~_waits(state, replica, epochs)) for replica in state.replicas
        ),
    )


@invariant
def quiet_means_led(state: State, *, brokers: Brokers, succession: Succession, epochs: int) -> Truth:
    """In a quiescent state with a candidate and a leader epoch left, the partition has a leader."""
    return implies(quiet() & can_elect(state, brokers, succession, epochs), somebody_leads(state, brokers))


@reachable
def quiet_with_a_record(state: State, *, brokers: Brokers) -> Truth:
    """A quiescent state in which the leader has committed a record."""
    return quiet() & any_of(
        _leads(state, leader, brokers) & (state.replicas[leader].high_watermark > 0) for leader in state.replicas
    )


@terminal
def no_epoch_left(state: State, *, epochs: int) -> Truth:
    """The bound on leader epochs is reached, so the partition may stay leaderless."""
    return state.next_epoch == epochs


def _leads(state: State, replica: Replica, brokers: Brokers) -> Truth:
    # The replica and the controller agree that it leads the current epoch, and its broker is up.
    return is_true_leader(state, replica) & brokers.works(state, replica)


def somebody_leads(state: State, brokers: Brokers) -> Truth:
    return any_of(_leads(state, replica, brokers) for replica in state.replicas)


def can_elect(state: State, brokers: Brokers, succession: Succession, epochs: int) -> Truth:
    """There is a leader epoch left, and a replica that could lead in it."""
    could_lead = (
        takes_part(state, replica, brokers) & succession.follows(state, replica) for replica in state.replicas
    )
    return (state.next_epoch < epochs) & any_of(could_lead)


def takes_part(state: State, replica: Replica, brokers: Brokers) -> Truth:
    # An active broker is assigned, and neither fenced nor shutting down.
    return is_active(state, replica) & brokers.works(state, replica)


def _waits(state: State, replica: Replica, epochs: int) -> Truth:
    own = state.replicas[replica]
    if features.isr_change != "in-flight":
        return own.truncating
    # `proposal` is a pending AlterPartition request. Granting it may take a leader epoch, so one must be left.
    return own.truncating | (~own.proposal.isr.is_empty & (state.next_epoch < epochs))


def quiet_invariants(variant: Features) -> tuple[PredicateFunction, ...]:
    """Return the invariants of quiescent states that apply to a variant.

    The variants without epoch caches follow the published TLA+ models of Kafka. There a follower learns the high
    watermark only with a record, and so may lag for ever. If fetch responses may be late, fetching never stops.
    """
    if not variant.uses_epoch_caches or variant.fetch_answers == "may-be-late":
        return ()
    return (quiet_replicas_agree, quiet_means_answered, quiet_means_led)


@progress
def replicas_rejoin(state: State, *, brokers: Brokers, succession: Succession, epochs: int) -> Claim:
    """Once failures stop, every live replica eventually stays in the ISR."""
    back = _all_in_sync(state, brokers)
    return eventually_always(back | ~can_elect(state, brokers, succession, epochs), undisturbed=True)


@progress
def acknowledged_is_readable(state: State, *, brokers: Brokers, succession: Succession, epochs: int) -> Claim:
    """Once failures stop, every acknowledged record eventually stays readable at the leader."""
    shown = any_of(is_true_leader(state, leader) & _shows_all(state, leader) for leader in state.replicas)
    return eventually_always(shown | ~can_elect(state, brokers, succession, epochs), undisturbed=True)


def _all_in_sync(state: State, brokers: Brokers) -> Truth:
    isr = state.quorum.isr
    return all_of(implies(takes_part(state, replica, brokers), isr.has(replica)) for replica in state.replicas)


def _shows_all(state: State, leader: Replica) -> Truth:
    # `acknowledged[record]` is the offset at which the record was acknowledged, if any. Consumers can read below `end`.
    end = state.replicas[leader].high_watermark
    return all_of(
        implies(state.acknowledged[record].is_some, state.acknowledged[record] < end) for record in state.acknowledged
    )


def liveness_properties(variant: Features) -> tuple[PredicateFunction, ...]:
    """Return the properties of runs that apply to a variant. Without epoch caches, it has no variable `truncating`."""
    if not variant.uses_epoch_caches:
        return ()
    if variant.acks == "unobserved":
        return (truncation_ends, replicas_rejoin)
    return (truncation_ends, replicas_rejoin, acknowledged_is_readable)
