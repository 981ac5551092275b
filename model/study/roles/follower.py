"""Models how a broker starts to follow a new leader, and cuts off the records that this leader lacks.

Say that B has the log [m0, m1], and A is elected with [m0]. B reads the controller's announcement,
`state.requests[epoch]`, and must then drop m1. A spec models that in one of three ways:

    follow                    B notes that it is `truncating`. It learns the offset later, in `ask_and_truncate`
                              or from a fetch response (see `fetch`).
    become_follower           B looks at A's log and truncates, all in one step.
    adopt_leader, truncate    B does the same in two steps.

The functions build formulas, so `require` states a precondition, and `where(c, a, b)` is `a if c else b`. `own` is one
broker's state. `features` has the spec's switches, some of which turn on a deliberate bug (a mutation).

Users can change this code in two ways. They can replace a decision in `rules`, such as `truncation_policy`, which
computes B's offset, or a function marked `@rule`. Or they can attach a handler to an event, such as "truncate". The
function marked `@event` does Kafka's own work for that event, and its final `hook` runs the handlers.
"""

from __future__ import annotations

import functools
from dataclasses import replace
from typing import Any, Final

from tidegauge.model.kafka import epoch_cache as caches
from tidegauge.model.kafka.conditions import follows, presumes_leadership
from tidegauge.model.kafka.display import replication as text
from tidegauge.model.kafka.state import Epoch, Replica, ReplicaState, State
from tidegauge.model.language import SetValue, Truth, action, copy_of, minimum, require, reset, where
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.scalars import as_truth
from tidegauge.model.language.values.sizeless import in_turn
from tidegauge.model.study.core.rules import TruncationFencing
from tidegauge.model.study.core.whole_logs import diverges
from tidegauge.model.study.display.variants import (
    describe_adopt_leader,
    describe_become_follower,
    describe_truncate,
    draw_truncate,
)
from tidegauge.model.study.extension.context import features, rule, rules
from tidegauge.model.study.extension.handlers import Unfinished, event, hook
from tidegauge.model.study.roles.controller import is_up
from tidegauge.model.study.roles.leader import accepts_epoch, forget_leadership, leave_epoch


@action(describe=text.describe_follow, draws=text.draw_follow, fair="weak")
def follow(state: State, follower: Replica, leader: Replica, epoch: Epoch) -> None:
    """A broker applies a request that names another leader. If the policy has no epoch to look up, it truncates at
    once; otherwise its truncation is pending."""
    _receives_request(state, follower, leader, epoch)
    require(is_up(state, follower), accepts_epoch(state, follower, epoch))
    own = state.replicas[follower]
    # Say that this broker led epoch 1 and wrote nothing. The truncation below would drop that epoch from its cache. In
    # this variant the entry survives until the first fetch, so save the cache and restore it at the end.
    if features.empty_epoch == "kept":
        cache = copy_of(own.epoch_cache)
        log_end = own.log.length
    # A follower with no epoch to ask the leader about decides alone, now. Any other keeps its log until it has asked.
    has_no_epoch = rules.truncation_policy.is_silent(own)
    # Truncating to the log end removes no record, but does drop the cache entry of an epoch without records.
    truncate_log(own, where(has_no_epoch, rules.truncation_policy.without_answer(own).offset, own.log.length))
    # A truncation is pending if the follower has an epoch to ask about, and `must_truncate` says that it must ask.
    own.truncating = where(has_no_epoch | ~as_truth(must_truncate(own, leader)), False, True)
    _adopt(own, leader, epoch, isr_of_follower(state.requests[epoch].isr))
    # Drop what belongs to the old epoch, as far as the variant does: fetch responses, and waiting producers.
    leave_epoch(own)
    rules.deposed(own)
    start_following(state, follower)
    if features.empty_epoch == "kept":
        # Its first fetch then names an epoch without records, and it may truncate in two rounds instead of one.
        own.epoch_cache = where(own.log.length == log_end, cache, own.epoch_cache)


def _receives_request(state: State, follower: Replica, leader: Replica, epoch: Epoch) -> None:
    require(follower != leader)
    require(state.requests[epoch].leader == leader)
    require(state.replicas[follower].leader_epoch < epoch)


def _adopt(own: ReplicaState, leader: Replica, epoch: Epoch, isr: Any) -> None:
    own.leader_epoch = epoch
    own.leader = leader
    own.isr = isr


@rule("asks")
def must_truncate(own: ReplicaState, leader: Replica) -> Truth | bool:
    # A follower must ask where to truncate in every new epoch. The mutation skips that if the same broker leads again,
    # although that broker's log may have changed in between.
    if features.truncates_for == "every-epoch":
        return True
    return own.leader != leader  # a mutation: who led before is taken to have the log that it had then


@rule("brokers.noted")
def isr_of_follower(isr: SetValue) -> SetValue | set[Any]:
    """Under KRaft only a leader has use for the ISR, and a follower's would tell states apart for nothing."""
    return set() if features.controller == "kraft" else isr


@event("become_follower")
def start_following(state: State, follower: Replica) -> None:
    own = state.replicas[follower]
    forget_leadership(own)
    # With the bug KAFKA-15510, a follower whose last response had no records is `idle`, and leaves its last epoch out
    # of its fetches. A new follower has had no response yet.
    if features.fetched_epoch == "not-when-idle":
        own.idle = False
    if features.min_insync_fencing == "none":
        # In this variant, a broker may begin to lead with an outdated min ISR. Say that an operator has set 1 and then
        # 2 during the epoch that B now joins. B may have applied only the 1 when it is next elected, and would commit
        # alone. To cover that case, B takes on the epoch's lowest value, `first_min_insync`, if that is below its own.
        own.min_insync = minimum(own.min_insync, state.first_min_insync[own.leader_epoch])
    # Forget the records of a fetch response that was still on its way.
    if features.response_records == "several":
        reset(own, "fetched_log")
    hook("become_follower", state, follower)


def truncate_log(replica: ReplicaState, to: Any) -> None:
    """Truncate the log, and with it the high watermark and whatever else depends on its end."""
    replica.log.truncate(to)
    replica.high_watermark = minimum(to, replica.high_watermark)
    finish_truncation(replica)


@event("truncate")
def finish_truncation(own: ReplicaState) -> None:
    # No stored offset may point beyond the new log end. `flushed` is the end of the records on disk, and `recovered`
    # the end of those that survived a process crash in the page cache.
    if features.uses_epoch_caches:
        own.epoch_cache = caches.truncated(own.epoch_cache, own.log.length)
    if features.flush != "never":
        own.flushed = minimum(own.flushed, own.log.length)
    if features.counts_recovered:
        own.recovered = minimum(own.recovered, own.log.length)
    if features.has_retention:
        lower_log_start(own)
    hook("truncate", own)


def lower_log_start(own: ReplicaState) -> None:
    own.log_start = minimum(own.log_start, own.log.length)


# Before Kafka 2.7: OffsetsForLeaderEpoch


@action(describe=text.describe_ask_and_truncate, draws=text.draw_ask_and_truncate, fair="weak")
def ask_and_truncate(state: State, follower: Replica, leader: Replica) -> None:
    """One round of OffsetsForLeaderEpoch: request, response, truncation. The policy may ask for another round."""
    _reaches_leader(state, follower, leader)
    own = state.replicas[follower]
    require(own.truncating)
    require(rules.truncation_fencing(state, leader, own.leader_epoch))
    cut = rules.truncation_policy.round(own, state.replicas[leader])
    truncate_log(own, cut.offset)
    own.truncating = where(cut.finished, False, True)


def _reaches_leader(state: State, follower: Replica, leader: Replica) -> None:
    require(follower != leader, presumes_leadership(state, leader), follows(state, follower, leader))


def truncation_in_epoch(state: State, leader: Replica, epoch: Epoch) -> Truth:
    """KIP-320: the leader responds only in the follower's leader epoch."""
    return presumes_leadership(state, leader) & (state.replicas[leader].leader_epoch == epoch)


def truncation_unfenced(_state: State, _leader: Replica, _epoch: Epoch) -> bool:
    """Before KIP-320: any broker that is asked for a truncation offset responds."""
    return True


def truncation_not_older(state: State, leader: Replica, epoch: Epoch) -> Truth:
    """A mutation: a leader of a newer epoch than the follower's answers too."""
    return presumes_leadership(state, leader) & (state.replicas[leader].leader_epoch >= epoch)


TRUNCATION_FENCING: Final[dict[str, TruncationFencing]] = {
    "none": truncation_unfenced,
    "leader-epoch": truncation_in_epoch,
    "not-older": truncation_not_older,
}


def leaving_entries(action: ActionFunction) -> ActionFunction:
    """Return the action with the bug KAFKA-10706: a truncation that removes no record leaves the epoch cache alone.

    `empty_epoch=kept` restores the cache only in `follow`, so a later truncation still cleans it. This wraps those
    truncations too. If an entry at the log end conflicts with the leader's, the follower therefore asks forever. Kafka
    2.6.1 and 2.7.0 fixed that.
    """

    @functools.wraps(action.function)
    def act(state: State, follower: Replica, *others: Any, **mechanisms: Any) -> None:
        own = state.replicas[follower]
        length = own.log.length
        entries = copy_of(own.epoch_cache)
        # Users' handlers wait for `finish`, so that they see the cache with its entries restored.
        with Unfinished() as truncation:
            action.function(state, follower, *others, **mechanisms)
        # Restore every entry if the log is as long as before. `in_turn` lets the loop work for any number of epochs.
        for epoch in in_turn(entries):
            own.epoch_cache[epoch] = where(own.log.length == length, entries[epoch], own.epoch_cache[epoch])
        truncation.finish()

    return replace(action, function=act)


# The published models, which compare whole logs


@action(describe=describe_become_follower, draws=text.draw_follow, fair="weak")
def become_follower(state: State, follower: Replica, leader: Replica, epoch: Epoch) -> None:
    """A replica applies a request that names another leader, and truncates as the policy says."""
    _receives_request(state, follower, leader, epoch)
    require(rules.truncation_fencing(state, leader, epoch))
    own = state.replicas[follower]
    point = rules.truncation(own, state.replicas[leader])
    require(point <= own.log.length)
    truncate_log(own, point)
    _adopt(own, leader, epoch, state.requests[epoch].isr)
    start_following(state, follower)


@action(describe=describe_adopt_leader, draws=text.draw_follow, fair="weak")
def adopt_leader(state: State, follower: Replica, leader: Replica, epoch: Epoch) -> None:
    """A replica applies a request that names another leader, and keeps its log until it detects divergence."""
    _receives_request(state, follower, leader, epoch)
    _adopt(state.replicas[follower], leader, epoch, state.requests[epoch].isr)
    start_following(state, follower)


@action(describe=describe_truncate, draws=draw_truncate, fair="weak")
def truncate(state: State, follower: Replica, leader: Replica) -> None:
    """A follower whose last record is not in the leader's log truncates."""
    _reaches_leader(state, follower, leader)
    own = state.replicas[follower]
    require(diverges(own, state.replicas[leader]))
    truncate_log(own, rules.truncation(own, state.replicas[leader]))
