"""Released rules, wrappers and handlers, whose work the Kafka model's actions now do themselves."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from tidegauge.model.kafka._protocol.controller import is_active, is_enough
from tidegauge.model.kafka._protocol.failures import count_loss as _count_loss
from tidegauge.model.kafka._protocol.fetch import is_awaited
from tidegauge.model.kafka._protocol.leader import forget_followers, is_true_leader
from tidegauge.model.kafka._protocol.state import forget_answers
from tidegauge.model.kafka.core.initial import Initial
from tidegauge.model.kafka.core.rules import CaughtUp, FetchFencing, IsrExpansion
from tidegauge.model.kafka.core.state import Epoch, Offset, Replica, ReplicaState, Request, State
from tidegauge.model.kafka.epoch_cache import truncated
from tidegauge.model.language import Number, SetValue, Truth, all_of, declares, maximum, minimum, none, where
from tidegauge.model.language._internal.sizeless import in_turn


def store_isr(state: State, isr: SetValue) -> None:
    state.quorum.isr = isr


def the_same_isr(isr: SetValue) -> SetValue:
    return isr


def as_it_was(state: State, leader: Replica) -> Truth:
    return state.replicas[leader].proposal.stands


def note_response(state: State, follower: Replica, _leader: Replica, has_record: bool) -> None:
    state.replicas[follower].idle = not has_record


def restart_fetcher(state: State, follower: Replica) -> None:
    state.replicas[follower].idle = False


def end_truncation(state: State, leader: Replica) -> None:
    state.replicas[leader].truncating = False  # a leader has no one to ask


def asks_a_new_leader(replica: ReplicaState, leader: Replica) -> Truth:
    return replica.leader != leader


def outdating_proposals(store: Callable[[State, SetValue], None]) -> Callable[[State, SetValue], None]:
    def store_and_outdate(state: State, isr: SetValue) -> None:
        store(state, isr)
        for leader in in_turn(state.replicas):
            state.replicas[leader].proposal.stands = False

    return store_and_outdate


def of_the_leader(state: State, leader: Replica) -> Truth:
    proposal = state.replicas[leader].proposal
    return is_true_leader(state, leader) & ~proposal.isr.is_empty & (proposal.isr != state.quorum.isr)


def first_assigned(follows: Callable[[State, Replica], Truth | bool]) -> Callable[[State, Replica], Truth | bool]:
    def is_first(state: State, successor: Replica) -> Truth:
        replicas = list(state.replicas)
        return all_of(~follows(state, earlier) for earlier in replicas[: replicas.index(successor)])

    return is_first


def eligible_at(min_insync: int) -> Callable[[State, SetValue], None]:
    def store(state: State, isr: SetValue) -> None:
        left = state.quorum.isr.minus(isr)
        kept = state.quorum.eligible.union(left).minus(isr)
        state.quorum.eligible = where(is_enough(state, isr, min_insync), set(), kept)
        state.quorum.isr = isr

    return store


def leave_eligible(state: State, replica: Replica) -> None:
    if declares(state.quorum, "eligible"):
        state.quorum.eligible.remove(replica)


def note_last_leader(state: State, replica: Replica) -> None:
    state.quorum.last_leader = replica


def forget_last_leader(state: State, _successor: Replica) -> None:
    state.quorum.last_leader = none


def store_unless_empty(state: State, isr: SetValue) -> None:
    state.quorum.isr = where(isr.is_empty, state.quorum.isr, isr)


def forget_isr(registration: Request) -> None:
    registration.isr = set()


def no_isr(_isr: SetValue) -> set[Any]:
    return set()


def while_assigned(accepts: Callable[[State, Replica, Epoch], Truth | bool]) -> Callable[..., Truth]:
    def accepts_own(state: State, replica: Replica, epoch: Epoch) -> Truth:
        return accepts(state, replica, epoch) & (
            ~state.quorum.removed.has(replica) | state.quorum.deleting.has(replica)
        )

    return accepts_own


def refuse_deletion(state: State, replica: Replica) -> None:
    state.quorum.deleting.remove(replica)


def is_up(state: State, replica: Replica) -> Truth:
    return state.replicas[replica].up


def may_lead(state: State, replica: Replica) -> Truth:
    return is_up(state, replica) & is_active(state, replica)


def start_brokers(state: State, *, initial: Initial | None = None) -> None:
    for replica in in_turn(state.replicas):
        state.replicas[replica].up = initial is None or initial.replicas[replica.position].up


def allow_crashes(state: State, *, crashes: int) -> None:
    state.crashes_left = crashes


def truncate_flushed(replica: ReplicaState) -> None:
    replica.flushed = minimum(replica.flushed, replica.log.length)


def _counted(own: ReplicaState, recovers: bool) -> Number:
    return maximum(own.flushed, own.recovered) if recovers else own.flushed


def flushed_up_to(rule: CaughtUp, _recovers: bool = False) -> CaughtUp:
    def caught_up(state: State, follower: Replica, leader: Replica, offset: Number | int) -> Truth:
        known = rule(state, follower, leader, offset)
        return known & (_counted(state.replicas[leader], _recovers) >= offset) if follower == leader else known

    return caught_up


def flushed_first(rule: FetchFencing, _recovers: bool = False) -> FetchFencing:
    def fetches(state: State, follower: Replica, leader: Replica) -> Truth:
        own = state.replicas[follower]
        return rule(state, follower, leader) & (_counted(own, _recovers) == own.log.length)

    return fetches


def allow_losses(state: State, *, losses: int) -> None:
    state.losses_left = losses


def count_loss(state: State, replica: Replica, kept: Offset) -> None:
    _count_loss(state, kept < state.replicas[replica].log.length)


def note_registration(state: State, replica: Replica) -> None:
    state.replicas[replica].registration = state.quorum.leader_epoch


def of_this_life(state: State, replica: Replica, epoch: Epoch) -> Truth:
    return epoch >= state.replicas[replica].registration


def forget_registration(own: ReplicaState) -> None:
    if declares(own, "registration"):
        own.registration = none


def forget_positions_of(state: State, replica: Replica) -> None:
    for leader in in_turn(state.replicas):
        own = state.replicas[leader]
        own.positions[replica] = none
        if declares(own, "proposal"):
            own.proposal.stands = own.proposal.stands & ~own.proposal.isr.has(replica)


def mark_clean(state: State, replica: Replica) -> None:
    state.replicas[replica].clean = True


def unmark_clean(state: State, replica: Replica) -> None:
    state.replicas[replica].clean = False


def end_shutdown(state: State, replica: Replica) -> None:
    state.quorum.shutting_down.remove(replica)


def only_active(rule: IsrExpansion) -> IsrExpansion:
    def expansion(state: State, leader: Replica, follower: Replica) -> Truth:
        return rule(state, leader, follower) & is_active(state, follower)

    return expansion


def all_active(state: State, isr: SetValue) -> Truth:
    return isr.all(lambda member: is_active(state, member))


def truncate_cache(replica: ReplicaState) -> None:
    replica.epoch_cache = truncated(replica.epoch_cache, replica.log.length)


def one_at_a_time(rule: FetchFencing) -> FetchFencing:
    def may_fetch(state: State, follower: Replica, leader: Replica) -> Truth:
        return rule(state, follower, leader) & ~is_awaited(state, follower, leader)

    return may_fetch


def forgetting(adopted: Callable[[ReplicaState], None]) -> Callable[[ReplicaState], None]:
    def adopted_and_forgotten(own: ReplicaState) -> None:
        adopted(own)
        forget_answers(own)

    return adopted_and_forgotten


def step_down(state: State, replica: Replica) -> None:
    forget_followers(state.replicas[replica])
