"""Eligible leader replicas (ELR) and the last known leader, for the choices of `election` that use them.

Source: KIP-966; PartitionRegistration and PartitionChangeBuilder, Kafka 4.x.
"""

from __future__ import annotations

from collections.abc import Callable

from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._proofs.lemmas.terms import electable
from tidegauge.model.kafka.core.state import Epoch, Replica, State, _changes_min_insync, is_enough
from tidegauge.model.language import (
    Option,
    Set,
    SetValue,
    Truth,
    all_of,
    count,
    declares,
    implies,
    invariant,
    lemma,
    minimum,
    none,
    where,
)
from tidegauge.model.language._internal.sizeless import key_count, listed


def eligible_at(min_insync: int) -> Callable[[State, SetValue], None]:
    """KIP-966: below min.insync.replicas the high watermark is frozen, so whoever leaves the ISR then still holds
    everything committed, and stays eligible until the ISR is large enough again."""

    def store(state: State, isr: SetValue) -> None:
        left = state.quorum.isr.minus(isr)
        kept = state.quorum.eligible.union(left).minus(isr)
        state.quorum.eligible = where(is_enough(state, isr, min_insync), set(), kept)
        state.quorum.isr = isr

    return store


def leave_eligible(state: State, replica: Replica) -> None:
    """The replica leaves the ELR, if there is one."""
    if declares(state.quorum, "eligible"):
        state.quorum.eligible.remove(replica)


def note_last_leader(state: State, replica: Replica) -> None:
    state.quorum.last_leader = replica


def forget_last_leader(state: State, _successor: Replica) -> None:
    state.quorum.last_leader = none


# Properties


@invariant
def eligible_if_needed(state: State, *, min_insync: int) -> Truth:
    """KIP-966: eligible replicas are outside the ISR, and there are none while it has min.insync.replicas."""
    isr, eligible = state.quorum.isr, state.quorum.eligible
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
    later = listed(state.requests.__getitem__, state.requests)[epoch + 1 :]
    return state.requests[epoch].leader.is_some & all_of(each.leader == none for each in later)


@lemma
def eligible_replicas_fill_a_gap(state: State, *, min_insync: int) -> Truth:
    """Replicas are eligible only while the ISR is too small, and at most one if one replica is enough."""
    quorum = state.quorum
    wanted = quorum.min_insync if _changes_min_insync(state) else min_insync
    return implies(is_enough(state, quorum.isr, min_insync), quorum.eligible.is_empty) & implies(
        wanted == 1, quorum.eligible.size <= 1
    )


@lemma
def last_leader_needs_no_leader(state: State) -> Truth:
    """There is a last known leader only while there is no leader."""
    return state.quorum.leader.is_none | state.quorum.last_leader.is_none


@lemma
def only_restarts_cost_candidates(state: State, *, crashes: int, min_insync: int) -> Truth:
    """The ISR and the eligible replicas fall short of min.insync.replicas by at most one for each unclean restart."""
    replicas = [state.replicas[replica] for replica in state.replicas]
    crashed = count(~own.up & ~own.clean if declares(own, "clean") else ~own.up for own in replicas)
    restarts = crashes - state.crashes_left - crashed
    return (restarts >= 0) & (electable(state).size + restarts >= minimum(min_insync, len(replicas)))


def install(model: Model) -> None:
    features = model.features
    if not features.has_eligible_replicas:
        return
    model.controller_variables(eligible=(Set(model.replica), "The eligible leader replicas (ELR)."))
    model.override("membership.store", eligible_at(model.bounds.min_insync))
    model.override("membership.last_stays", False)
    if features.controller == "kraft":
        model.on("elect", leave_eligible)
    if features.has_last_leader:
        model.controller_variables(last_leader=(Option(model.replica), "The last known leader, while none leads."))
        model.on("leaderless", note_last_leader)
        model.on("elect", forget_last_leader)
        model.add(last_leader_needs_no_leader)
    if features.has_registrations and features.min_insync_change == "none":
        model.add(eligible_if_needed)
        if features.reassignment == "none":
            model.add(enough_may_lead)
        if features.has_last_leader:
            model.add(last_leader_is_known)
    model.add(eligible_replicas_fill_a_gap)
    if features.crash != "none" and features.election != "eligible" and features.min_insync_change == "none":
        model.add(only_restarts_cost_candidates)
