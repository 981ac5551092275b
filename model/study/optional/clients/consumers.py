"""Models one consumer that detects truncation by leader epochs (KIP-320), and may fetch from followers (KIP-392).

Say that the consumer has read offsets 0 and 1 in epoch 0, and then B is elected with only offset 0. The consumer asks B
where epoch 0 ends, and moves its position back from 2 to 1. Its `phase` changes like this:

    fetching   -> validating   it learns of a new leader epoch      consumer_refreshes
    validating -> fetching     the leader gives a usable answer     consumer_validates_position
    validating -> resetting    the answer is not usable             consumer_validates_position
    fetching   -> resetting    its position is out of range         consumer_out_of_range
    resetting  -> fetching     it takes a new position              consumer_resets

With auto.offset.reset=none, a truncation or a reset ends in the phase `failed` instead.

The functions build formulas over the state, in which `none` compares as -1. `all_of` is "and", and with one argument
only converts it to a formula. `state.quorum` is the controller's view, `state.requests[epoch]` has the leader that it
announced, and `own` is one replica's state.

The model fills in keyword-only parameters by name. `install` provides the consumer's, and other modules the rest:
`readable` (the offset up to which a replica serves reads), `lists_offsets` (whether a leader reports its latest offset
yet), `caught_up` (whether a follower has fetched up to an offset), `is_stored` and the bound `log_size`.

A request and its response are one step: Kafka discards a response if the position has changed since. A request that
fails with FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH or NOT_LEADER_OR_FOLLOWER changes nothing, so it is no step.

Source (4.3.1): SubscriptionState (run by `conform`); Metadata, FetchCollector, OffsetFetcherUtils, ConsumerUtils,
Partition, ReplicaManager.findPreferredReadReplica (read).
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, TypeAlias

from tidegauge.model.kafka.conditions import is_true_leader, presumes_leadership
from tidegauge.model.kafka.deletion import IsStored, is_in_log
from tidegauge.model.kafka.epoch_cache import UNDEFINED, EpochEnd, end_offset_for
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.state import Epoch, Offset, Replica, ReplicaState, State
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
    eventually_always,
    first,
    implies,
    invariant,
    maximum,
    none,
    progress,
    reachable,
    record,
    require,
    situation,
    where,
)
from tidegauge.model.language.runs import Claim
from tidegauge.model.language.values.sizeless import in_turn
from tidegauge.model.study.core.rules import CaughtUp, always
from tidegauge.model.study.display import clients as text
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.features import CACHES
from tidegauge.model.study.extension.loader import RuleKind
from tidegauge.model.study.optional.storage.deletion import accounts_for, skips_only_deleted
from tidegauge.model.study.roles.logs import serves_reads

Rule: TypeAlias = Callable[..., Any]
Consumer: TypeAlias = Any  # a value of `consumer_domain`
Position: TypeAlias = Any

PHASE: Final = Enum("Phase", ("fetching", "validating", "resetting", "failed"))
ERROR: Final = Enum("Error", ("ok", "truncated", "unknown_epoch", "beyond_end", "before_start"))


def log_start(own: ReplicaState) -> Offset | int:
    return own.log_start if features.retention != "none" else 0


def position_domain(model: Model) -> Record:
    """The next offset, and the epoch of the last record. `read` is a history variable: the records that the application
    believes to precede the offset."""
    entry = Record(id=Option(model.record), epoch=Option(model.epoch))
    size = model.bounds.log_size
    return Record(offset=Range(UNDEFINED, size), epoch=Option(model.epoch), read=Map(Range(0, size - 1), entry))


def consumer_domain(model: Model) -> Record:
    """`error` is that of the last response, and `preferred` the follower that the leader has redirected to."""
    return Record(
        position=position_domain(model),
        phase=PHASE,
        error=ERROR,
        leader=Option(model.replica),
        leader_epoch=Option(model.epoch),
        preferred=Option(model.replica),
    )


# Rules: the alternatives among which a spec chooses. `install` provides each choice under its feature's name, and an
# action receives it as the keyword parameter of that name.


def with_both_epochs(consumer: Consumer, _is_assigned: bool) -> Truth:
    """Validate if both the position and the metadata have an epoch."""
    return all_of(consumer.position.epoch.is_some, consumer.leader_epoch.is_some)


def not_on_assignment(consumer: Consumer, is_assigned: bool) -> Truth:
    """librdkafka#5158: a newly assigned position is used as it is."""
    return all_of(not is_assigned, with_both_epochs(consumer, is_assigned))


def with_position_epoch(consumer: Consumer, _is_assigned: bool) -> Truth:
    """Before KAFKA-9840: validate even if the request cannot be fenced."""
    return all_of(consumer.position.epoch.is_some)


def is_defined(_position: Position, response: EpochEnd) -> Truth:
    """Use any response that has an epoch and an end offset."""
    return all_of(response.epoch != UNDEFINED, response.end_offset != UNDEFINED)


def is_of_same_epoch(position: Position, response: EpochEnd) -> Truth:
    """Not in Kafka: a response about an older epoch shows that the logs diverge, but not where."""
    return all_of(is_defined(position, response), response.epoch >= position.epoch)


def from_cache(own: ReplicaState, epoch: Epoch) -> EpochEnd:
    """The largest cached epoch that is not above the requested one, and its end."""
    return end_offset_for(own.epoch_cache, own.log.length, epoch)


def with_current_epoch(own: ReplicaState, epoch: Epoch) -> EpochEnd:
    """redpanda#11864: the right offset, with the leader's own epoch."""
    end = from_cache(own, epoch).end_offset
    return EpochEnd(own.leader_epoch, where(end == UNDEFINED, log_start(own), end))


def epoch_of_position(position: Position) -> Any:
    """Commit the epoch together with the offset."""
    return position.epoch


def no_epoch(_position: Position) -> int:
    return UNDEFINED


def every_epoch(_state: State, _epoch: Epoch) -> bool:
    """Every leader epoch reaches the brokers' metadata caches."""
    return True


def unless_reassigned(state: State, epoch: Epoch) -> Truth:
    """KAFKA-9212: the epoch of a reassignment reaches the replicas, but not the metadata caches."""
    return all_of(~state.reassignment_epochs[epoch])


def note_reassignment(state: State, _replica: Replica) -> None:
    current = state.quorum.leader_epoch
    state.reassignment_epochs = state.reassignment_epochs.mapped(lambda epoch, was: was | (epoch == current))


# The client's own transitions


def await_validation(consumer: Consumer, validates: Rule, is_assigned: bool) -> None:
    """SubscriptionState.validatePosition. A pending reset outlasts a leader change."""
    has_position = any_of(is_assigned, consumer.phase == "fetching", consumer.phase == "validating")
    phase = where(validates(consumer, is_assigned), PHASE["validating"], PHASE["fetching"])
    consumer.phase = where(has_position, phase, consumer.phase)


def complete_validation(consumer: Consumer, response: EpochEnd, accepts: Rule, policy: str) -> None:
    """SubscriptionState.maybeCompleteValidation."""
    position = consumer.position
    is_usable = all_of(accepts(position, response))
    is_truncated = is_usable & (response.end_offset < position.offset)
    consumer.error = first(
        [(~is_usable, ERROR["unknown_epoch"]), (is_truncated, ERROR["truncated"])], otherwise=ERROR["ok"]
    )
    # `policy` is auto.offset.reset. Without one, the application gets an exception.
    if policy == "none":
        consumer.phase = where(is_usable & ~is_truncated, PHASE["fetching"], PHASE["failed"])
        return
    consumer.phase = where(is_usable, PHASE["fetching"], PHASE["resetting"])
    position.offset = where(is_truncated, response.end_offset, position.offset)
    position.epoch = where(is_truncated, _optional(response.epoch), position.epoch)


def _optional(epoch: Number | int) -> Any:
    # Turn Kafka's -1 into none. `maximum` keeps the unused branch within the range of epochs.
    return where(epoch < 0, none, maximum(epoch, 0))


def _forget_from(position: Position, start: Offset | int) -> None:
    # Forget what was read from `start` on. `in_turn` lets the loop work for a log of unknown size.
    for offset in in_turn(position.read):
        entry = position.read[offset]
        entry.id, entry.epoch = (where(offset < start, value, none) for value in (entry.id, entry.epoch))


def _take_metadata(state: State, epoch: Epoch, publishes: Rule, is_fenced: bool) -> None:
    consumer = state.consumer
    require(state.requests[epoch].leader.is_some, publishes(state, epoch))
    consumer.leader = state.requests[epoch].leader
    consumer.leader_epoch = epoch if is_fenced else none
    consumer.preferred, consumer.error = none, "ok"


def _serves(state: State, replica: Replica) -> Truth:
    """Partition.checkCurrentLeaderEpoch: a request without an epoch is not fenced."""
    own = state.replicas[replica]
    epoch = state.consumer.leader_epoch
    return serves_reads(own) & any_of(epoch.is_none, epoch == own.leader_epoch)


def _is_its_leader(state: State, leader: Replica) -> Truth:
    return all_of(state.consumer.leader == leader, presumes_leadership(state, leader), _serves(state, leader))


# Actions. Each is possible where its `require`s hold. A `fair` action cannot stay possible forever without running.
# `fair_where` limits that duty: current metadata must arrive in the end, whereas stale metadata only may.


def _is_current(state: State, epoch: Epoch) -> Truth:
    return state.quorum.leader_epoch == epoch


@action(describe=text.describe_refresh, draws=text.draw_refresh, fair="weak", fair_where=_is_current)
def consumer_refreshes(
    state: State, epoch: Epoch, *, consumer_metadata: Rule, consumer_validates: Rule, consumer_is_fenced: bool
) -> None:
    """The consumer gets metadata, which may be stale. It ignores an epoch below the one that it knows."""
    consumer = state.consumer
    require(consumer.leader_epoch < epoch if consumer_is_fenced else consumer.leader != state.requests[epoch].leader)
    _take_metadata(state, epoch, consumer_metadata, consumer_is_fenced)
    await_validation(consumer, consumer_validates, is_assigned=False)


@action(describe=text.describe_validate, draws=text.draw_validate, fair="weak")
def consumer_validates_position(
    state: State, leader: Replica, *, validation_response: Rule, consumer_accepts: Rule, consumer_reset: str
) -> None:
    """The consumer asks its leader where the epoch of its position ends. Unlike a follower, it asks only once."""
    consumer = state.consumer
    require(consumer.phase == "validating", _is_its_leader(state, leader))
    response = validation_response(state.replicas[leader], consumer.position.epoch)
    complete_validation(consumer, response, consumer_accepts, consumer_reset)
    _forget_from(consumer.position, consumer.position.offset)


@action(describe=text.describe_fetch, draws=text.draw_fetch, fair="weak")
def consumer_fetches(
    state: State, replica: Replica, offset: Offset, *, readable: Rule, log_size: int, is_stored: IsStored = is_in_log
) -> None:
    """The consumer reads one record, from its preferred replica or else from the replica that it takes for leader."""
    consumer = state.consumer
    own = state.replicas[replica]
    position = consumer.position
    require(offset < log_size)
    require(consumer.phase == "fetching", _serves(state, replica), position.offset == offset)
    require(where(consumer.preferred.is_some, consumer.preferred, consumer.leader) == replica)
    require(offset < readable(own), is_stored(state, replica, offset))
    fetched = own.log[offset]
    position.read[offset] = record(id=fetched.id, epoch=fetched.epoch)
    position.offset, position.epoch = offset + 1, fetched.epoch
    consumer.error = "ok"


@action(describe=text.describe_out_of_range, draws=text.draw_out_of_range, fair="weak")
def consumer_out_of_range(state: State, leader: Replica, *, consumer_reset: str) -> None:
    """OFFSET_OUT_OF_RANGE. An offset between the high watermark and the log end is in range."""
    consumer = state.consumer
    own = state.replicas[leader]
    require(consumer.phase == "fetching", consumer.preferred.is_none, consumer.leader == leader, _serves(state, leader))
    is_beyond = consumer.position.offset > own.log.length
    require(is_beyond | (consumer.position.offset < log_start(own)))
    consumer.error = where(is_beyond, ERROR["beyond_end"], ERROR["before_start"])
    consumer.phase = "failed" if consumer_reset == "none" else "resetting"


@action(describe=text.describe_reset, draws=text.draw_reset, fair="weak")
def consumer_resets(state: State, leader: Replica, *, consumer_reset: str, lists_offsets: Rule) -> None:
    """auto.offset.reset: ListOffsets gives a new position, which has no epoch."""
    consumer = state.consumer
    own = state.replicas[leader]
    require(consumer.phase == "resetting", _is_its_leader(state, leader))
    require(consumer_reset == "earliest" or lists_offsets(own))
    consumer.position.offset = log_start(own) if consumer_reset == "earliest" else own.high_watermark
    consumer.position.epoch = none
    _forget_from(consumer.position, 0)
    consumer.phase, consumer.error = "fetching", "ok"


@action(describe=text.describe_redirect, draws=text.draw_redirect)
def consumer_is_redirected(state: State, leader: Replica, follower: Replica, *, caught_up: CaughtUp) -> None:
    """The leader names a preferred read replica: an ISR member that has fetched up to the consumer's position."""
    consumer = state.consumer
    require(follower != leader)
    require(consumer.phase == "fetching", consumer.preferred.is_none, _is_its_leader(state, leader))
    require(state.replicas[leader].isr.has(follower), caught_up(state, follower, leader, consumer.position.offset))
    consumer.preferred = follower


@action(describe=text.describe_return, draws=text.as_note(text.describe_return), fair="weak")
def consumer_returns_to_leader(state: State) -> None:
    """The preferred replica expires, or responds with an error. Being out of range there causes no reset."""
    require(state.consumer.preferred.is_some)
    state.consumer.preferred = none


@action(describe=text.describe_commit, draws=text.as_note(text.describe_commit))
def consumer_commits_offset(state: State, *, consumer_commits: Rule) -> None:
    """The group coordinator stores the position, and never loses it."""
    position = state.consumer.position
    committed = state.committed_position
    require(state.consumer.phase == "fetching", position.offset >= 0)
    committed.offset, committed.read = position.offset, position.read
    committed.epoch = _optional(consumer_commits(position))


@action(describe=text.describe_restart, draws=text.as_note(text.describe_restart))
def consumer_restarts(
    state: State, epoch: Epoch, *, consumer_metadata: Rule, consumer_validates: Rule, consumer_is_fenced: bool
) -> None:
    """A new consumer takes over at the committed offset. Its metadata is at least as recent as the committed epoch."""
    consumer = state.consumer
    require(not consumer_is_fenced or epoch >= state.committed_position.epoch)
    _take_metadata(state, epoch, consumer_metadata, consumer_is_fenced)
    consumer.position = state.committed_position
    await_validation(consumer, consumer_validates, is_assigned=True)


def start_consumer(state: State, *, consumer_is_fenced: bool) -> None:
    consumer = state.consumer
    consumer.position.offset = 0
    consumer.leader = state.quorum.leader
    consumer.leader_epoch = state.quorum.leader_epoch if consumer_is_fenced else none
    if features.consumer_commits != "never":
        state.committed_position.offset = 0


# Properties. If no run reaches the `@situation` that exercises an invariant, the report advises raising that `bound`.


@situation(bound="epochs")
def consumer_meets_new_leader(state: State) -> Truth:
    """The consumer reaches a leader with a record from an earlier epoch."""
    read = state.consumer.position.read
    return any_of(
        _is_its_leader(state, leader)
        & read[offset].id.is_some
        & (read[offset].epoch < state.replicas[leader].leader_epoch)
        for leader in state.replicas
        for offset in read
    )


@invariant(exercised_by=(consumer_meets_new_leader,))
def no_undetected_truncation(state: State, *, is_stored: IsStored = is_in_log) -> Truth:
    """A consumer that is fetching has, before its position, only records that its leader has or deleted on purpose."""
    read = state.consumer.position.read
    return all_of(
        implies(
            (state.consumer.phase == "fetching") & _is_its_leader(state, leader) & read[offset].id.is_some,
            accounts_for(state, leader, offset, read[offset].id, is_stored),
        )
        for leader in state.replicas
        for offset in read
    )


@invariant(exercised_by=(consumer_meets_new_leader,))
def consumer_never_rewinds(state: State) -> Truth:
    """The consumer loses its position only if retention overtakes it, and skips only records deleted on purpose."""
    consumer = state.consumer
    skips_deleted = skips_only_deleted(state, consumer.leader, consumer.position.offset)
    return any_of(consumer.error == "ok", (consumer.error == "before_start") & skips_deleted)


@invariant(exercised_by=(consumer_meets_new_leader,))
def no_fetch_beyond_log_end(state: State) -> Truth:
    """The consumer learns of a truncation by validation, never by OFFSET_OUT_OF_RANGE from the current leader."""
    return all_of(
        implies(is_true_leader(state, leader) & _is_its_leader(state, leader), state.consumer.error != "beyond_end")
        for leader in state.replicas
    )


@invariant(exercised_by=(consumer_meets_new_leader,))
def position_is_valid(state: State) -> Truth:
    """The consumer's offset is not negative, and its epoch is not above that of the record before it."""
    position = state.consumer.position
    read = state.consumer.position.read
    return all_of(position.offset >= 0) & all_of(
        implies((position.offset == offset + 1) & read[offset].id.is_some, position.epoch <= read[offset].epoch)
        for offset in read
    )


@progress
def consumer_catches_up(state: State) -> Claim:
    """Once failures stop, a consumer that has not failed completes validation and reads up to the high watermark."""
    consumer = state.consumer
    is_done = all_of(
        implies(
            is_true_leader(state, leader),
            (consumer.phase != "validating") & (consumer.position.offset >= state.replicas[leader].high_watermark),
        )
        for leader in state.replicas
    )
    # `undisturbed` limits the claim to runs in which failures stop.
    return eventually_always(is_done | (consumer.phase == "failed"), undisturbed=True)


@reachable
def record_consumed(state: State) -> Truth:
    """The consumer reads a record."""
    return all_of(state.consumer.position.epoch.is_some)


@reachable
def truncation_detected(state: State) -> Truth:
    """Validation finds that the consumer's position is not in the leader's log."""
    return any_of(state.consumer.error == "truncated", state.consumer.error == "unknown_epoch")


VALIDATES: Final = {
    "with-both-epochs": with_both_epochs,
    "not-on-assignment": not_on_assignment,
    "with-position-epoch": with_position_epoch,
}
ACCEPTS: Final = {"defined": is_defined, "anything": always, "same-epoch": is_of_same_epoch}
RESPONSES: Final = {"cached-epoch": from_cache, "current-epoch": with_current_epoch}
COMMITS: Final = {"never": no_epoch, "with-epoch": epoch_of_position, "offset-only": no_epoch}
METADATA: Final = {"every-epoch": every_epoch, "misses-reassignment": unless_reassigned}

# After its description, a `Feature` lists its prerequisites, and then those of single choices. A `RuleKind` lets a spec
# name a user's function instead, and has the shipped functions, the template among them, and the parameters.
_ON: Final = ("consumer=from-leader", "consumer=from-followers")
_RULES: Final = (
    Feature(
        "consumer_validates",
        tuple(VALIDATES),
        "when the consumer validates its position, after a leader change or an assignment",
        _ON,
        {"not-on-assignment": ("consumer_commits=with-epoch",), "with-position-epoch": ("consumer_fencing=none",)},
        RuleKind(VALIDATES, "with-both-epochs", ("consumer", "is_assigned")),
    ),
    Feature(
        "consumer_accepts",
        tuple(ACCEPTS),
        "which OffsetsForLeaderEpoch responses the consumer uses; any other invokes the reset policy",
        _ON,
        custom=RuleKind(ACCEPTS, "defined", ("position", "response")),
    ),
    Feature(
        "validation_response",
        tuple(RESPONSES),
        "which epoch a leader names in its OffsetsForLeaderEpoch response to the consumer",
        _ON,
        custom=RuleKind(RESPONSES, "cached-epoch", ("own", "epoch"), ((EpochEnd,), "an EpochEnd")),
    ),
    Feature(
        "consumer_commits",
        tuple(COMMITS),
        "whether the consumer commits its position and restarts from it",
        _ON,
        custom=RuleKind(COMMITS, "with-epoch", ("position",), ((Number, int), "an epoch, or -1 for none")),
    ),
    Feature(
        "consumer_metadata",
        tuple(METADATA),
        "which leader epochs the consumer can learn of",
        _ON,
        {"misses-reassignment": ("reassignment=fenced", "reassignment=unfenced")},
        RuleKind(METADATA, "every-epoch", ("state", "epoch")),
    ),
)
FEATURES: Final = (
    Feature(
        "consumer",
        ("none", "from-leader", "from-followers"),
        "whether a consumer reads, and from where",
        [f"{need} with compaction=none" for need in CACHES],
    ),
    Feature("consumer_reset", ("earliest", "latest", "none"), "the consumer's auto.offset.reset", _ON),
    Feature("consumer_fencing", ("epoch", "none"), "whether the consumer's metadata and requests have an epoch", _ON),
    *_RULES,
)


def install(model: Model) -> None:
    features = model.features
    if features.consumer == "none":
        return
    model.variables(consumer=(consumer_domain(model), "The consumer's position, phase, last error and metadata."))
    model.provide(**{feature.name: model.chosen(feature) for feature in _RULES})
    model.provide(consumer_reset=features.consumer_reset, consumer_is_fenced=features.consumer_fencing == "epoch")
    model.on("start", start_consumer)
    model.wrap("lanes", text.with_consumer)
    model.add(consumer_refreshes, consumer_validates_position, consumer_fetches, consumer_out_of_range)
    # It is not reported if these actions are never enabled.
    model.optional |= {"consumer_out_of_range", "consumer_resets"}
    if features.consumer_reset != "none":
        model.add(consumer_resets)
    if features.consumer == "from-followers":
        model.add(consumer_is_redirected, consumer_returns_to_leader)
    if features.consumer_commits != "never":
        model.variables(committed_position=(position_domain(model), "The position that the consumer has committed."))
        model.add(consumer_commits_offset, consumer_restarts)
    if features.consumer_metadata == "misses-reassignment":
        model.variables(reassignment_epochs=(Map(model.epoch, Bool()), "The epochs that a reassignment began."))
        model.after("remove_replica", note_reassignment)
    model.add(no_undetected_truncation, consumer_never_rewinds, no_fetch_beyond_log_end, position_is_valid)
    model.add(consumer_catches_up, record_consumed, truncation_detected)
