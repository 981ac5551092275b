"""Records what clients were promised, so that invariants can tell whether a record was lost.

With acks=all, when the high watermark passes record 0 at offset 2, `state.visible[2]` becomes 0: consumers may have
read it. If enough replicas are in sync, `state.acknowledged[0]` also becomes 2. No real broker has these two maps,
which are called the ledger.

Each acks setting is a `Producer`, with three functions that the leader calls: `admits` before a write, `appended` after
it, and `committed` when the high watermark passes the record. The setting `acknowledges` says when the leader responds:

    with-commit   in the step that commits the record
    by-offset     later, as in Kafka: the request stays in `waiting`, and fails if the broker becomes a follower
    whoever-led   a deliberate bug: the request survives that, so another record at its offset can satisfy it

The code builds formulas, so it writes `where(condition, a, b)` for if-then-else. `own` is one replica's state. The
model fills in keyword-only parameters by name, from the spec's bounds and rules.

Source: KIP-679 (acks), min.insync.replicas; KAFKA-15583 (the high watermark frozen below it). For delayed responses:
DelayedProduce, Partition.checkEnoughReplicasReachOffset, ReplicaManager.applyLocalFollowersDelta (4.3.1, read).
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.errors import UsageError
from tidegauge.model.kafka.conditions import is_enough, presumes_leadership
from tidegauge.model.kafka.epoch_cache import nothing
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.lemmas.terms import Rules, each_broker
from tidegauge.model.kafka.properties import record_acknowledged
from tidegauge.model.kafka.state import Replica, ReplicaState, State
from tidegauge.model.language import (
    Map,
    Number,
    Option,
    Range,
    Truth,
    action,
    all_of,
    any_of,
    implies,
    lemma,
    none,
    reachable,
    require,
    where,
)
from tidegauge.model.language.values.sizeless import in_turn, numbered
from tidegauge.model.study.core.rules import Commitment, Producer, always
from tidegauge.model.study.display import clients as text
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.features import CACHES
from tidegauge.model.study.extension.loader import RuleKind
from tidegauge.model.study.roles.leader import may_acknowledge


def acknowledge(state: State, record: Number | int, offset: Number | int, when: Truth | bool = True) -> None:
    """A producer gets a success response for the record, in the states where `when` holds. Every success response
    goes through here."""
    state.acknowledged[record] = offset if when is True else where(when, offset, state.acknowledged[record])


def see(state: State, record: Number, offset: Number, _enough: Truth) -> None:
    """Note that consumers may read the record at this offset, unless another record was committed there first."""
    state.visible[offset] = where(state.visible[offset] == none, record, state.visible[offset])


def see_and_acknowledge(state: State, record: Number, offset: Number, enough: Truth) -> None:
    """acks=all: safe when the high watermark passes it while enough replicas are in sync."""
    see(state, record, offset, enough)
    acknowledge(state, record, offset, when=enough)


# Actions


@action(describe=text.describe_acknowledge, draws=text.draw_acknowledge, fair="weak")
def acknowledge_by_offset(state: State, leader: Replica, *, commitment: Commitment, min_insync: int) -> None:
    """The high watermark has passed the offsets of delayed produce requests. They are acknowledged, or fail if the ISR
    has become too small."""
    own = state.replicas[leader]
    # Success needs min ISR members among the replicas that the high watermark waits for.
    enough = may_acknowledge(state, leader, commitment.waits_for(state, leader), min_insync)

    def is_passed(offset: Number) -> Truth:
        return (offset != none) & (offset < own.high_watermark)

    require(presumes_leadership(state, leader))
    require(any_of(is_passed(own.waiting[written]) for written in own.waiting))
    # Answer every request below the high watermark. `in_turn` lets the loop work for an unknown number of records.
    for written in in_turn(own.waiting):
        acknowledge(state, written, own.waiting[written], when=is_passed(own.waiting[written]) & enough)
    own.waiting = own.waiting.mapped(lambda _, offset: where(is_passed(offset), none, offset))


def delay_response(state: State, replica: Replica, written: Number, offset: Number) -> None:
    state.replicas[replica].waiting[written] = offset


def wait_no_more(own: ReplicaState) -> None:
    """A broker that no longer leads responds with an error."""
    if features.acknowledges != "with-commit":
        own.waiting = own.waiting.mapped(lambda _written, _offset: none)


@reachable
def record_visible(state: State) -> Truth:
    """Consumers can read a record."""
    return any_of(state.visible[offset].is_some for offset in state.visible)


NO_LEDGER: Final = Producer(admits=always, appended=nothing, committed=nothing)
PRODUCERS: Final[dict[str, Producer]] = {
    "unobserved": NO_LEDGER,
    "all": Producer(admits=is_enough, appended=nothing, committed=see_and_acknowledge),
    "1": Producer(admits=always, appended=acknowledge, committed=see),
}

_ACKS: Final = Feature(
    "acks",
    tuple(PRODUCERS),
    "the producers' acks setting; with `unobserved`, acknowledgements are not tracked",
    # A spec may also name its own `Producer` with these three functions. "all" is the template for that.
    custom=RuleKind(PRODUCERS, "all", ("admits", "appended", "committed"), bundle=Producer),
)
# A `Feature` has a name, its choices with the default first, a description, what the other choices need, and what
# single choices need. `CACHES` selects the models of real brokers. Only their followers call `deposed` (see `install`).
FEATURES: Final = (
    _ACKS,
    Feature(
        "acknowledges",
        ("with-commit", "by-offset", "whoever-led"),
        "whether a record is acknowledged as it is committed, or later by comparing its offset with the high watermark",
        ("acks=all",),
        {"by-offset": CACHES, "whoever-led": CACHES},
    ),
)


@lemma
def producers_wait_for_their_record(state: State, *, rules: Rules) -> Truth:
    """A producer waits only at a leader that has its record at the offset it waits for."""
    return all_of(
        implies(broker.own.waiting[record] == offset, broker.leads & entry.is_record(record))
        for replica, broker in each_broker(state, rules)
        for record in state.acknowledged
        for offset, entry in numbered(broker.log)
    )


def install(model: Model) -> None:
    """Add the variables, actions and handlers that the spec's two switches call for to the model being assembled."""
    features = model.features
    slot = Range(0, model.bounds.log_size - 1)
    # `deposed` runs when a broker becomes a follower. With `whoever-led`, its waiting requests survive that.
    model.provide(
        producer=model.chosen(_ACKS), deposed=wait_no_more if features.acknowledges == "by-offset" else nothing
    )
    if features.acks != "unobserved":
        model.variables(
            acknowledged=Map(model.record, Option(slot)),
            visible=Map(slot, Option(model.record)),
        )
        model.add(record_acknowledged, record_visible)
    if features.acknowledges == "with-commit":
        return
    if model.rule("producer.committed") not in (see, see_and_acknowledge):
        raise UsageError(
            f"acknowledges={features.acknowledges} would replace the `committed` function of the custom acks rule",
            key="acknowledges",
            instead="Set acknowledges=with-commit, or write committed=see in the rule",
        )
    model.replica_variables(waiting=(Map(model.record, Option(slot)), "Offsets that producers wait for."))
    # A commit now only makes the record visible, and a separate action responds.
    model.override("producer.committed", see)
    model.on("produce", delay_response)
    # The event `forget` is the loss of a broker's memory, as in a crash.
    model.on("forget", wait_no_more)
    # This keeps the action, and inserts the new one directly after it.
    model.replace("advance_high_watermark", model.get("advance_high_watermark"), acknowledge_by_offset)
    # The lemma is false with `whoever-led`. That does no harm, since a lemma is used only where it is proved.
    model.add(producers_wait_for_their_record)
