"""A fetch and its answer as two steps: what the answer carries is judged when it arrives, in whatever role and epoch.

A broker has a fetcher thread for each leader, which waits for its answer before it fetches again. A partition may be
taken from the thread meanwhile and given back; the answer then counts if the log still ends where the fetch began.

Source: AbstractFetcherThread.processFetchRequest in Kafka 3.9.2 to 4.3.1 (read), and before KAFKA-18991.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from tidegauge.model.kafka import arrows, stories
from tidegauge.model.kafka.epoch_cache import UNDEFINED, EpochEnd
from tidegauge.model.kafka.follower import (
    fetch_out_of_range,
    fetch_unanswered,
    fetches_diverging,
    fetches_matching,
    follow,
    note_idle,
    truncate_log,
)
from tidegauge.model.kafka.mechanisms import EpochCache, FetchFencing, Positions
from tidegauge.model.kafka.state import Answer, Replica, ReplicaState, State, follows
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language import Truth, action, minimum, none, record, require, where


@action(tells=stories.send_fetch, draws=arrows.send_fetch, fair="weak")
def send_fetch(
    state: State,
    follower: Replica,
    leader: Replica,
    *,
    fetch_fencing: FetchFencing,
    positions: Positions,
    truncation_policy: Policy,
) -> None:
    """The leader finds that the logs agree, notes how far the follower has come, and answers."""
    fetches_matching(state, follower, leader, fetch_fencing, positions, truncation_policy)
    own, source = state.replicas[follower], state.replicas[leader]
    offset = own.log.length
    own.truncating = False
    answer, has_record = own.answers[leader], source.log.has(offset)
    answer.fetched_from = offset
    answer.high_watermark = source.high_watermark
    answer.record = where(has_record, source.log[offset].id, none)
    answer.epoch = where(has_record, source.log[offset].epoch, none)
    answer.diverges_at = none


@action(tells=stories.send_fetch, draws=arrows.send_fetch, fair="weak")
def send_diverging_fetch(
    state: State,
    follower: Replica,
    leader: Replica,
    *,
    fetch_fencing: FetchFencing,
    truncation_policy: Policy,
    diverging: Callable[[State, Replica, Replica], None],
) -> None:
    """The leader finds that the logs diverge, and answers with the epoch and offset where they do."""
    fetches_diverging(state, follower, leader, fetch_fencing, truncation_policy, diverging)
    own = state.replicas[follower]
    end = truncation_policy.answered_by(state.replicas[leader], truncation_policy.epoch_asked_by(own))
    answer = own.answers[leader]
    answer.fetched_from = own.log.length
    answer.high_watermark = 0
    answer.record = none
    answer.epoch = where(end.epoch == UNDEFINED, none, end.epoch)
    answer.diverges_at = where(end.end_offset == UNDEFINED, none, end.end_offset)


@action(tells=stories.receive_record, draws=arrows.receive_answer, fair="weak")
def receive_record(state: State, follower: Replica, leader: Replica, *, epoch_cache: EpochCache) -> None:
    """The follower appends the record that the answer brings, and takes the high watermark in it."""
    own = state.replicas[follower]
    answer = own.answers[leader]
    require(is_awaited(state, follower, leader))
    require(answer.record != none)
    offset = own.log.length
    own.log.append(record(id=answer.record, epoch=answer.epoch))
    epoch_cache.appended(own, answer.epoch, offset)
    note_idle(own, False)
    _take_high_watermark(own, answer)


@action(tells=stories.receive_nothing, draws=arrows.receive_answer, fair="weak")
def receive_nothing(state: State, follower: Replica, leader: Replica) -> None:
    """The answer brings a high watermark alone."""
    own = state.replicas[follower]
    answer = own.answers[leader]
    require(is_awaited(state, follower, leader))
    require(answer.record == none, answer.diverges_at == none)
    note_idle(own, True)
    _take_high_watermark(own, answer)


@action(tells=stories.receive_divergence, draws=arrows.receive_answer, fair="weak")
def receive_divergence(state: State, follower: Replica, leader: Replica, *, truncation_policy: Policy) -> None:
    """The follower cuts its log, and fetches again."""
    own = state.replicas[follower]
    answer = own.answers[leader]
    require(is_awaited(state, follower, leader))
    require(answer.diverges_at != none)
    truncate_log(own, truncation_policy.cut_by(own, EpochEnd(answer.epoch, answer.diverges_at)).offset)
    _forget(answer)


def is_awaited(state: State, follower: Replica, leader: Replica) -> Truth:
    """The answer to the follower's last fetch from this leader will count: the log still ends where the fetch began."""
    own = state.replicas[follower]
    return follows(state, follower, leader) & (own.answers[leader].fetched_from == own.log.length)


def one_at_a_time(rule: FetchFencing) -> FetchFencing:
    """A fetcher thread waits for its answer. One that will not count is as good as none."""

    def may_fetch(state: State, follower: Replica, leader: Replica) -> Truth:
        return rule(state, follower, leader) & ~is_awaited(state, follower, leader)

    return may_fetch


def forgetting(adopted: Callable[[ReplicaState], None]) -> Callable[[ReplicaState], None]:
    """KAFKA-18991: an answer counts only in the leader epoch in which it was asked for."""

    def adopted_and_forgotten(own: ReplicaState) -> None:
        adopted(own)
        forget_answers(own)

    return adopted_and_forgotten


def forget_answers(own: ReplicaState) -> None:
    """Whoever goes down waits for nothing."""
    for leader in own.answers:
        _forget(own.answers[leader])


def _take_high_watermark(own: ReplicaState, answer: Answer) -> None:
    own.high_watermark = minimum(answer.high_watermark, own.log.length)
    _forget(answer)


def _forget(answer: Answer) -> None:
    answer.fetched_from = none
    answer.high_watermark = 0
    answer.record = none
    answer.epoch = none
    answer.diverges_at = none


#: What a follower does that fetches so; an answer that is lost is lost at once.
ACTIONS: Final = (
    *(send_fetch, send_diverging_fetch, receive_record, receive_nothing, receive_divergence),
    *(fetch_out_of_range, fetch_unanswered, follow),
)
