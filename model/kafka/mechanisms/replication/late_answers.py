"""Delayed fetch responses: the response is a step of its own, applied in whatever role and epoch the follower has then.

A broker has a fetcher thread for each leader, which waits for its response before it fetches again. A partition may be
taken from the thread meanwhile and given back; the response then counts if the log still ends where the fetch began.

Source: AbstractFetcherThread.processFetchRequest in Kafka 3.9.2 to 4.3.1 (read), and before KAFKA-18991.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from tidegauge.model.kafka._display import replication as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.bundles import notifies
from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka._proofs.lemmas.terms import Broker, Rules, each_broker
from tidegauge.model.kafka.core.fetch import (
    _apply,
    _Diverging,
    _Entry,
    _read,
    _Response,
    fetch_unanswered,
    fetches_diverging,
    in_epoch_of,
)
from tidegauge.model.kafka.core.follower import truncate_log
from tidegauge.model.kafka.core.rules import FetchFencing
from tidegauge.model.kafka.core.state import (
    Answer,
    Replica,
    ReplicaState,
    State,
    _has_messages,
    follows,
    for_every_follower,
)
from tidegauge.model.kafka.epoch_cache import UNDEFINED, EpochEnd
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language import (
    Map,
    Option,
    Record,
    Truth,
    action,
    all_of,
    any_of,
    declares,
    implies,
    invariant,
    lemma,
    none,
    reachable,
    record,
    require,
    reset,
    where,
)
from tidegauge.model.language._internal.sizeless import in_turn
from tidegauge.model.language.domains import leaves


@action(describe=text.tell_send_fetch, draws=text.draw_send_fetch, fair="weak")
@notifies("positions")
def send_fetch(
    state: State, follower: Replica, leader: Replica, *, fetch_fencing: FetchFencing, truncation_policy: Policy
) -> None:
    """The leader finds that the logs agree, records the fetch offset, and sends its response."""
    fetch_unanswered(state, follower, leader, fetch_fencing=fetch_fencing, truncation_policy=truncation_policy)
    own, source = state.replicas[follower], state.replicas[leader]
    offset = own.log.length
    own.truncating = False
    answer, has_record = own.answers[leader], source.log.has(offset)
    high_watermark, (entry,), *_ = _read(source, offset)
    answer.fetched_from = offset
    answer.high_watermark = high_watermark
    answer.record = where(has_record, entry.record.id, none)
    answer.epoch = where(has_record, entry.epoch, none)
    answer.diverges_at = none


@action(describe=text.tell_send_fetch, draws=text.draw_send_fetch, fair="weak")
def send_diverging_fetch(
    state: State,
    follower: Replica,
    leader: Replica,
    *,
    fetch_fencing: FetchFencing,
    truncation_policy: Policy,
    diverging: _Diverging,
) -> None:
    """The leader finds that the logs diverge, and responds with the diverging epoch and its end offset."""
    fetches_diverging(state, follower, leader, fetch_fencing, truncation_policy, diverging)
    own = state.replicas[follower]
    end = truncation_policy.answered_by(state.replicas[leader], truncation_policy.epoch_asked_by(own))
    answer = own.answers[leader]
    answer.fetched_from = own.log.length
    answer.high_watermark = 0
    answer.record = none
    answer.epoch = where(end.epoch == UNDEFINED, none, end.epoch)
    answer.diverges_at = where(end.end_offset == UNDEFINED, none, end.end_offset)


@action(describe=text.tell_receive_record, draws=text.draw_receive_answer, fair="weak")
@notifies("epoch_cache")
def receive_record(state: State, follower: Replica, leader: Replica) -> None:
    """The follower appends the record in the response, and adopts its high watermark."""
    own = state.replicas[follower]
    answer = own.answers[leader]
    require(is_awaited(state, follower, leader))
    require(answer.record != none)
    entry = _Entry(own.log.length, record(id=answer.record, epoch=answer.epoch), answer.epoch)
    _apply(state, follower, leader, _receive(answer, entry))


@action(describe=text.tell_receive_nothing, draws=text.draw_receive_answer, fair="weak")
def receive_nothing(state: State, follower: Replica, leader: Replica) -> None:
    """The response has only a high watermark."""
    answer = state.replicas[follower].answers[leader]
    require(is_awaited(state, follower, leader))
    require(answer.record == none, answer.diverges_at == none)
    _apply(state, follower, leader, _receive(answer))


@action(describe=text.tell_receive_divergence, draws=text.draw_receive_answer, fair="weak")
def receive_divergence(state: State, follower: Replica, leader: Replica, *, truncation_policy: Policy) -> None:
    """The response is a diverging epoch, and the follower truncates."""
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
    for leader in in_turn(own.answers):
        _forget(own.answers[leader])


def _receive(answer: Answer, *entries: _Entry) -> _Response:
    log_start = answer.log_start if declares(answer, "log_start") else None
    return _Response(answer.high_watermark, list(entries), lambda: _forget(answer), log_start)


def _forget(answer: Answer) -> None:
    answer.fetched_from = none
    answer.high_watermark = 0
    answer.record = none
    answer.epoch = none
    answer.diverges_at = none
    reset(answer, *(name for name in ("log_start", "other_record") if declares(answer, name)))


# Properties


@invariant
def answered_in_this_epoch(state: State) -> Truth:
    """A fetch response that will be applied is from this leader epoch: it is a diverging epoch, or the leader has
    recorded the fetch and the follower has truncated."""

    def is_given(state: State, follower: Replica, leader: Replica) -> Truth:
        own, position = state.replicas[follower], state.replicas[leader].positions[follower]
        is_current = in_epoch_of(state, follower, leader) & is_awaited(state, follower, leader)
        # With separate ISR messages, a leader forgets the offset of a follower that leaves the ISR.
        is_served = ~own.truncating if _has_messages(state) else position.is_some & ~own.truncating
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
    brings_record, tells_end = answer.record.is_some, answer.diverges_at.is_some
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


SPLIT_FETCH: Final = (send_fetch, send_diverging_fetch, receive_record, receive_nothing, receive_divergence)
FEATURES: Final = (
    Feature(
        "answer_fencing",
        ("leader-epoch", "none"),
        "whether a follower drops fetch responses from an earlier leader epoch",
        ("fetch_answers=may-be-late",),
    ),
)


@lemma
def responses_are_awaited(state: State, *, rules: Rules) -> Truth:
    """A response in flight is from the follower's leader, for its log end, with a record or a divergence, not both."""
    return all_of(
        _is_well_formed(broker, replica, leader, rules)
        for replica, broker in each_broker(state, rules)
        for leader in state.replicas
    )


def _is_well_formed(broker: Broker, replica: Replica, leader: Replica, rules: Rules) -> Truth:
    own, response = broker.own, broker.own.answers[leader]
    is_blank = all_of(getattr(response, leaf.path.names[0]) == leaf.domain.low for leaf in leaves(response._domain))
    return is_blank | all_of(
        replica != leader,
        own.leader == leader,
        response.fetched_from == own.log.length,
        implies(own.truncating, response.diverges_at.is_some),
        rules.keeps_empty_epochs or implies(response.diverges_at.is_some, own.truncating),
        implies(response.diverges_at.is_some, response.record.is_none & (response.high_watermark == 0)),
        implies(response.record.is_some, response.epoch.is_some & ~own.log.is_full),
    )


def install(model: Model) -> None:
    if model.features.fetch_answers != "may-be-late":
        return
    response = Record(
        fetched_from=Option(model.offset),
        high_watermark=model.offset,
        record=Option(model.record),
        epoch=Option(model.epoch),
        diverges_at=Option(model.offset),
        **({"log_start": model.offset} if model.features.retention != "none" else {}),
        **({"other_record": Option(model.record)} if model.features.batches != "one-record" else {}),
    )
    model.replica_variables(answers=(Map(model.replica, response), "The fetch response on its way from each leader."))
    model.replace("fetch_record_if_matching", *SPLIT_FETCH)
    model.replace("fetch_nothing_if_matching")
    model.replace("fetch_diverging")
    model.replace("follow", fetch_unanswered, model.get("follow"))  # a response that is lost is lost at once
    model.wrap("fetch_fencing", one_at_a_time)
    if model.features.answer_fencing == "leader-epoch":
        model.wrap("brokers.adopted", forgetting)
    model.on("forget", forget_answers)
    model.add(answered_in_this_epoch, answers_are_whole, record_replaced, responses_are_awaited)
