"""Models one producer that retries, and the sequence numbers by which leaders recognise its retries (KIP-98, KIP-360).

For example, the producer sends the message p0 with sequence 0, and the leader appends it as the record m0. The response
is lost, so p0 arrives again. A leader that remembers sequence 0 does not append it. One that has forgotten the producer
may append it as m1, and committing both violates `no_duplicate_message`.

There is no network. A message that has been sent may arrive at any replica that considers itself leader, at any time
and any number of times, with its latest sequence number. That covers lost requests, lost responses and retriable
errors.

A message is a batch of one record, unless the spec allows batches of two. Then `state.batched_records` marks each
record as alone (0), FIRST or SECOND, and only a batch's last record carries the message.

`state.messages` is the producer's view of each message, and `state.produced_records` has the message and numbers with
which each record was written. What a broker (`own`) remembers of the producer is computed from its log. With retention,
it also has a flag for each offset, `has_producer_state`, since it may forget deleted records.

`install` adds all this to the model. Where Kafka's behaviour can differ, the spec (`features`) picks one of the
functions under "Rules", and actions receive it as a keyword parameter such as `first_sequence`. Of these,
`producer_state` (or `state_start`) returns the offset from which a broker remembers batches.

Source (4.3.1, read): ProducerAppendInfo, ProducerStateEntry, ProducerStateManager.truncateAndReload,
UnifiedLog.analyzeAndValidateProducerState; TransactionManager.canRetry and handleFailedBatch.
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import combinations
from typing import Any, Final, TypeAlias

from tidegauge.model.kafka.conditions import presumes_leadership
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.state import Offset, Replica, ReplicaState, State
from tidegauge.model.language import (
    Bool,
    Enum,
    Map,
    Number,
    Option,
    Range,
    Record,
    Truth,
    action,
    all_of,
    any_of,
    count,
    implies,
    invariant,
    maximum,
    reachable,
    record,
    require,
    situation,
    where,
)
from tidegauge.model.study.core.rules import Commitment
from tidegauge.model.study.display import clients as text
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.features import rule_feature
from tidegauge.model.study.extension.handlers import Unfinished, run_handler
from tidegauge.model.study.extension.loader import OFFSET, RuleKind
from tidegauge.model.study.optional.clients.ledger import acknowledge
from tidegauge.model.study.optional.storage import FIRST, SECOND
from tidegauge.model.study.optional.storage.batches import is_half, is_inside_batch
from tidegauge.model.study.roles.leader import may_acknowledge

Rule: TypeAlias = Callable[..., Any]
MessageId: TypeAlias = Number
#: A message with its `sequence` number and its producer epoch. The latter is called `bumps`, so that the code which
#: renumbers leader epochs does not take it for one.
Batch: TypeAlias = Any
REMEMBERED_BATCHES: Final = 5
#: The next epoch bump makes a `rejected` message `dropped`, and one that is `out_of_order` `pending` again.
STATUS: Final = Enum("Status", ("pending", "acknowledged", "rejected", "dropped", "out_of_order"))


# The broker's producer state, as a function of its log


def _batch_at(state: State, own: ReplicaState, offset: Offset | int) -> Batch:
    return state.produced_records[own.log[offset].id]


def _remembered(state: State, own: ReplicaState, end: Offset, state_start: Rule) -> list[tuple[Truth, Batch]]:
    """The batch at each offset, and whether it is part of the producer state below `end`."""
    batches = []
    for offset in own.log.offsets:
        batch = _batch_at(state, own, offset)
        is_kept = (
            own.has_producer_state[offset] & (offset >= state_start(own)) if features.retention != "none" else True
        )
        batches.append((all_of(offset < end, batch.message.is_some, is_kept), batch))
    return batches


def _is_same(batch: Batch, other: Batch) -> Truth:
    return all_of(batch.bumps == other.bumps, batch.sequence == other.sequence)


def _is_duplicate(remembered: list[tuple[Truth, Batch]], batch: Batch) -> Truth:
    """ProducerStateEntry.findDuplicateBatch, for a batch of the latest producer epoch."""
    # The batch must equal one of the last five that the broker remembers.
    return any_of(
        all_of(
            is_known,
            _is_same(known_batch, batch),
            count(later for later, _ in remembered[offset:]) <= REMEMBERED_BATCHES,
        )
        for offset, (is_known, known_batch) in enumerate(remembered)
    )


def _is_next(remembered: list[tuple[Truth, Batch]], batch: Batch, if_unknown: Truth | bool) -> Truth:
    """ProducerAppendInfo.checkProducerEpoch and checkSequence, against the last remembered batch."""
    # `if_unknown` is the answer if nothing is remembered. Each remembered batch overrides the answer so far, so the
    # last one decides. Sequence numbers go up by one within a producer epoch, and start at 0 in a new one.
    accepted = all_of(if_unknown)
    for is_known, last in remembered:
        expected = where(batch.bumps == last.bumps, last.sequence + 1, 0)
        accepted = where(is_known, (batch.bumps >= last.bumps) & (batch.sequence == expected), accepted)
    return accepted


def check_replicated(
    state: State, replica: Replica, offset: Offset, *, follower_sequence: Rule, producer_state: Rule
) -> None:
    # A follower that has no state for the producer appends only a sequence number that its rule accepts.
    broker = state.replicas[replica]
    is_known = any_of(is_remembered for is_remembered, _ in _remembered(state, broker, offset, producer_state))
    batch = _batch_at(state, broker, offset)
    if features.batches != "one-record":
        # Check a batch of two only once. Its first record, which has no message, always passes. For the second,
        # subtract 1 to get the log end before the batch.
        is_known = is_known | batch.message.is_none
        offset = offset - count(is_inside_batch(state, replica, offset))
    require(any_of(presumes_leadership(state, replica), is_known, follower_sequence(batch.sequence, offset)))


def remember(state: State, replica: Replica, offset: Offset) -> None:
    # After an append, set the flag of the new offset.
    broker = state.replicas[replica]
    broker.has_producer_state = broker.has_producer_state.mapped(lambda index, has_state: has_state | (index == offset))


def reload_state(own: ReplicaState) -> None:
    """The worst case: no snapshot is usable, so the state is rebuilt from the records that are left."""
    own.has_producer_state = _rebuilt(own)


def truncate_state(own: ReplicaState) -> None:
    # The state is rebuilt only if the truncation has removed a batch that was part of it.
    has_state = own.has_producer_state
    own.has_producer_state = where(
        any_of(has_state[offset] & ~own.log.has(offset) for offset in has_state), _rebuilt(own), has_state
    )


def _rebuilt(own: ReplicaState) -> Any:
    """Return the flags without those of records that truncation or retention has removed."""
    return own.has_producer_state.mapped(
        lambda offset, has_state: has_state & own.log.has(offset) & (offset >= own.log_start)
    )


# The producer


def _is_open(batch: Batch) -> Truth:
    return all_of(batch.status != "acknowledged", batch.status != "dropped")


def _needs_bump(batch: Batch) -> Truth:
    return any_of(batch.status == "rejected", batch.status == "out_of_order")


def _has_failed(batch: Batch) -> Truth:
    return any_of(batch.status == "rejected", batch.status == "dropped")


def _open_before(state: State, message: MessageId) -> Number:
    """Count the earlier messages that the producer has neither seen acknowledged nor dropped."""
    return count((other < message) & _is_open(state.messages[other]) for other in state.messages)


def number_messages(state: State) -> None:
    for sequence, message in enumerate(state.messages):
        state.messages[message].sequence = sequence


@action(describe=text.describe_write, draws=text.draw_write)
def write(
    state: State,
    leader: Replica,
    message: MessageId,
    *,
    append_record: Rule,
    max_in_flight: int,
    first_sequence: Rule,
    producer_state: Rule,
    _half: int = 0,
) -> None:
    """A produce request or its retry arrives, and the leader appends it because its sequence number is the next."""
    broker = state.replicas[leader]
    batch = state.messages[message]
    written = state.next_record
    end = broker.log.length
    # `_half` is 0 for a batch of one. A batch of two calls this with FIRST, which makes the checks, and then with
    # SECOND, whose record carries the message.
    if _half != SECOND:
        require(~_has_failed(batch), _open_before(state, message) < max_in_flight)
        require(_is_next(_remembered(state, broker, end, producer_state), batch, first_sequence(batch.sequence, end)))
        require(_keeps_its_size(state, message, SECOND if _half else 0))
    # Users' handlers of the append wait for `finish`, when the record has its message.
    with Unfinished() as append:
        run_handler(append_record, state, leader)
    if _half != FIRST:
        state.produced_records[written] = record(message=message, bumps=batch.bumps, sequence=batch.sequence)
    append.finish()


def _keeps_its_size(state: State, message: MessageId, last_half: int) -> Truth | bool:
    """A retry has as many records as every earlier append of the message."""
    # The record that carries the message is marked 0 in a batch of one, and SECOND in a batch of two.
    produced = state.produced_records
    return features.batches == "one-record" or all_of(
        implies(produced[record_id].message == message, state.batched_records[record_id] == last_half)
        for record_id in produced
    )


@action(describe=text.describe_response, draws=text.draw_response)
def produce_succeeds(
    state: State, leader: Replica, message: MessageId, *, commitment: Commitment, min_insync: int
) -> None:
    """A leader that has committed the batch responds: to the first request, or to a retry that it does not append."""
    broker = state.replicas[leader]
    batch = state.messages[message]
    require(presumes_leadership(state, leader), batch.status == "pending")
    require(may_acknowledge(state, leader, commitment.waits_for(state, leader), min_insync))
    # Find the committed offsets that hold this message with its present numbers.
    held = {offset: _batch_at(state, broker, offset) for offset in broker.log.offsets}
    matches = {
        offset: (offset < broker.high_watermark) & (held_batch.message == message) & _is_same(held_batch, batch)
        for offset, held_batch in held.items()
    }
    require(any_of(*matches.values()))
    for offset, is_found in matches.items():  # of duplicates, the response may name either
        acknowledge(state, broker.log[offset].id, offset, when=is_found)
        # The first record of a batch of two is acknowledged with the second.
        if offset > 0 and features.batches != "one-record":
            is_whole = is_half(FIRST, state, leader, offset - 1) & is_inside_batch(state, leader, offset)
            acknowledge(state, broker.log[offset - 1].id, offset - 1, when=is_found & is_whole)
    batch.status = "acknowledged"
    state.producer.leader_epoch = maximum(state.producer.leader_epoch, broker.leader_epoch)


@action(describe=text.describe_response, draws=text.draw_response)
def produce_is_out_of_order(
    state: State, leader: Replica, message: MessageId, *, first_sequence: Rule, producer_state: Rule
) -> None:
    """OUT_OF_ORDER_SEQUENCE_NUMBER or UNKNOWN_PRODUCER_ID for the batch after the last acknowledged one; any other is
    simply retried. The producer's metadata is at least as recent as its last acknowledgement."""
    broker = state.replicas[leader]
    batch = state.messages[message]
    messages = state.messages
    require(presumes_leadership(state, leader), batch.status == "pending", _open_before(state, message) == 0)
    require(all_of(implies(later > message, messages[later].status != "acknowledged") for later in messages))
    # The producer sends only to a broker that was made leader in the latest epoch that it knows, or in a later one.
    known_epoch = state.producer.leader_epoch
    require(any_of((epoch >= known_epoch) & (state.requests[epoch].leader == leader) for epoch in state.requests))
    remembered = _remembered(state, broker, broker.log.length, producer_state)
    require(~_is_duplicate(remembered, batch))
    require(~_is_next(remembered, batch, first_sequence(batch.sequence, broker.log.length)))
    batch.status = "out_of_order"


@action(describe=text.describe_rejection)
def produce_is_rejected(state: State, message: MessageId, *, max_in_flight: int) -> None:
    """A message that no leader has appended fails for good, which leaves a gap in the sequence numbers."""
    batch = state.messages[message]
    produced = state.produced_records
    require(batch.status == "pending", _open_before(state, message) < max_in_flight)
    require(all_of(produced[written].message != message for written in produced))
    batch.status = "rejected"


@action(describe=text.describe_bump)
def producer_bumps_epoch(state: State, *, epoch_bump: Rule, records: int) -> None:
    """After an error, the producer numbers its unacknowledged messages from 0 in a new producer epoch."""
    batches = [state.messages[message] for message in state.messages]
    require(any_of(_needs_bump(batch) for batch in batches), epoch_bump(state), state.producer.bumps < records)
    state.producer.bumps += 1
    # Messages that can still succeed are renumbered and pending again. Rejected ones are dropped.
    stays = [_is_open(batch) & ~_has_failed(batch) for batch in batches]
    for index, batch in enumerate(batches):
        batch.bumps = where(stays[index], state.producer.bumps, batch.bumps)
        batch.sequence = where(stays[index], count(stays[:index]), batch.sequence)
        settled = where(_has_failed(batch), STATUS["dropped"], batch.status)
        batch.status = where(stays[index], STATUS["pending"], settled)


# Properties


def _holds_pending(state: State, where_also: Callable[[ReplicaState, int], Truth]) -> Truth:
    """A leader's log has a message that the producer may still retry."""
    return any_of(
        all_of(
            presumes_leadership(state, leader),
            state.replicas[leader].log.has(offset) & where_also(state.replicas[leader], offset),
            _batch_at(state, state.replicas[leader], offset).message == message,
            state.messages[message].status == "pending",
        )
        for leader in state.replicas
        for offset in state.replicas[leader].log.offsets
        for message in state.messages
    )


# If no run gets here, the invariants below are untested, and the report advises raising the bound `records`.
@situation(bound="records")
def message_is_retried(state: State, *, records: int) -> Truth:
    """A leader has an unacknowledged message, and the bounds leave room to append its retry."""
    return _holds_pending(state, lambda own, _: ~own.log.is_full & (state.next_record < records))


@invariant(exercised_by=(message_is_retried,))
def no_duplicate_message(state: State) -> Truth:
    """No log has a message twice below its high watermark, counting the records that retention has deleted."""

    def differ(own: ReplicaState, earlier: int, later: int) -> Truth:
        earlier_message, later_message = (_batch_at(state, own, offset).message for offset in (earlier, later))
        return implies((later < own.high_watermark) & earlier_message.is_some, earlier_message != later_message)

    return all_of(
        differ(state.replicas[replica], earlier, offset)
        for replica in state.replicas
        for earlier, offset in combinations(state.replicas[replica].log.offsets, 2)
    )


@invariant(exercised_by=(message_is_retried,))
def no_reordered_message(state: State) -> Truth:
    """A committed message comes after every earlier message that has not failed."""

    def is_in_order(own: ReplicaState, offset: int, message: MessageId) -> Truth:
        is_later = (offset < own.high_watermark) & (_batch_at(state, own, offset).message > message)
        precedes = (_batch_at(state, own, earlier).message == message for earlier in range(offset))
        return implies(is_later, any_of(_has_failed(state.messages[message]), *precedes))

    return all_of(
        is_in_order(state.replicas[replica], offset, message)
        for replica in state.replicas
        for offset in state.replicas[replica].log.offsets
        for message in state.messages
    )


@invariant(exercised_by=(message_is_retried,))
def no_sequence_error(state: State) -> Truth:
    """No leader refuses the sequence number that follows the last acknowledged one."""
    return all_of(state.messages[message].status != "out_of_order" for message in state.messages)


@reachable
def retry_after_failover(state: State) -> Truth:
    """A leader has, from an earlier epoch, a message that the producer is still retrying."""
    return _holds_pending(state, lambda own, offset: own.log[offset].epoch < own.leader_epoch)


# Rules


def any_sequence(_sequence: Number, _log_end: Offset) -> bool:
    """A producer that the replica has no state for may start anywhere."""
    return True


def zero_only(sequence: Number, _log_end: Offset) -> Truth:
    return sequence == 0


def zero_in_empty_log(sequence: Number, log_end: Offset) -> Truth:
    """KAFKA-15591: a log that never had a record cannot have forgotten the producer."""
    return (sequence == 0) | (log_end > 0)


def at_once(_state: State) -> bool:
    """Bump the epoch whatever is in flight."""
    return True


def after_earlier_batches(state: State) -> Truth:
    """Proposed for KAFKA-14034: wait until the batches before the failed one are complete."""
    return any_of(
        _needs_bump(state.messages[message]) & (_open_before(state, message) == 0) for message in state.messages
    )


def from_first_record(_own: ReplicaState) -> int:
    """The producer state outlives the records that it came from."""
    return 0


FIRST_SEQUENCES: Final = {"any": any_sequence, "zero-in-empty-log": zero_in_empty_log, "zero": zero_only}
EPOCH_BUMPS: Final = {"at-once": at_once, "after-earlier-batches": after_earlier_batches}
# A feature lists its choices with the default first, and the settings that the other choices need, such as these two.
# `RuleKind` and `rule_feature` also let a spec name its own function, with the given parameters.
_ON: Final = ("retries=idempotent",)
_WITH_RETENTION: Final = ("retries=idempotent with retention=delete",)
_RULES: Final = (
    Feature(
        "first_sequence",
        tuple(FIRST_SEQUENCES),
        "which sequence number a leader accepts from a producer that it has no state for (KAFKA-15591)",
        _ON,
        custom=RuleKind(FIRST_SEQUENCES, "zero-in-empty-log", ("sequence", "log_end")),
    ),
    rule_feature(
        "follower_sequence",
        "which sequence number a follower accepts from a producer that it has no state for (KAFKA-6003)",
        _ON,
        {"any": any_sequence, "zero": zero_only},
        "sequence log_end",
    ),
    Feature(
        "epoch_bump",
        tuple(EPOCH_BUMPS),
        "when the producer bumps its epoch after an error (KAFKA-14034)",
        _ON,
        custom=RuleKind(EPOCH_BUMPS, "after-earlier-batches", ("state",)),
    ),
    rule_feature(
        "producer_state",
        "the offset from which a replica remembers the producer's batches (KAFKA-7190)",
        _WITH_RETENTION,
        {"outlives-records": from_first_record, "from-log-start": lambda own: own.log_start},
        "own",
        OFFSET,
    ),
)
FEATURES: Final = (
    Feature(
        "retries",
        ("none", "idempotent"),
        "whether records come from an idempotent producer that retries",
        ("synchrony=position with acks=all",),
        # This choice needs these settings as well.
        {"idempotent": ("compaction=none with tiering=none",)},
    ),
    Feature("max_in_flight", ("5", "1"), "the producer's max.in.flight.requests.per.connection", _ON),
    *_RULES,
)


def install(model: Model) -> None:
    features = model.features
    records = model.bounds.records
    if features.retries == "none":
        return
    message = model.domains["MessageId"] = Range(0, records - 1, label="p{}")
    bumps = Range(0, records)
    sequence = Range(0, records - 1)
    model.variables(
        producer=(Record(bumps=bumps, leader_epoch=model.epoch), "The producer epoch, and its latest leader epoch."),
        messages=(
            Map(message, Record(status=STATUS, bumps=bumps, sequence=sequence)),
            "Each message's status and numbers.",
        ),
        produced_records=(
            Map(model.record, Record(message=Option(message), bumps=bumps, sequence=sequence)),
            "The message, producer epoch and sequence number of each record.",
        ),
    )
    # Supply the actions' keyword parameters. The usual `write` becomes `append_record`, which the new `write` calls.
    model.provide(**{feature.name: model.chosen(feature) for feature in _RULES})
    model.provide(append_record=model.get("write").function, max_in_flight=int(features.max_in_flight))
    model.replace("write", write)
    model.add(produce_succeeds, produce_is_out_of_order, produce_is_rejected, producer_bumps_epoch)
    # Do not warn if this action is never enabled.
    model.optional.add("produce_is_out_of_order")
    model.add(no_duplicate_message, no_reordered_message, no_sequence_error, retry_after_failover)
    # Each of these functions runs as part of every step that has the named event.
    model.on("start", number_messages)
    model.on("append", check_replicated)
    # Add the producer to the pictures of states.
    model.wrap("lanes", text.with_producer)
    if features.retention != "none":
        by_offset = Map(Range(0, model.bounds.log_size - 1), Bool())
        model.replica_variables(has_producer_state=(by_offset, "The batches in its producer state."))
        model.on("append", remember)
        model.on("truncate", truncate_state)
        # "forget" is the loss of a broker's memory, as in a crash.
        model.on("forget", reload_state)
