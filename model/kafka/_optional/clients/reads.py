"""What consumers can read, at leaders and followers (KIP-392), and which latest offset a leader reports (KIP-207).

A variable `own` is the state of one replica. `state.visible[offset]` is the record first committed at an offset.
`features` has the spec's choice of Kafka's behaviours.

`install` provides three functions, which invariants and consumers receive as keyword parameters: whether a replica
`serves` reads, the end of what is `readable`, and whether a leader `lists_offsets`. A replica `serves_reads` once it
has a leader epoch. A mutation is a deliberate bug, and `FAILOVER` is the situation that puts the invariant to the test.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka._protocol.invariants import only_committed_is_read
from tidegauge.model.kafka._protocol.leader import is_true_leader
from tidegauge.model.kafka._protocol.logs import serves_reads
from tidegauge.model.kafka._protocol.situations import FAILOVER
from tidegauge.model.kafka.core.rules import always
from tidegauge.model.kafka.core.state import ReplicaState, State
from tidegauge.model.language import Number, Truth, all_of, implies, invariant


@invariant(exercised_by=FAILOVER)
def latest_offset_never_back(state: State, *, lists_offsets: Callable[[ReplicaState], Truth | bool]) -> Truth:
    """KIP-207: the current leader never reports a latest offset below what consumers could already read."""
    return all_of(
        implies(
            is_true_leader(state, leader) & lists_offsets(state.replicas[leader]) & state.visible[offset].is_some,
            offset < state.replicas[leader].high_watermark,
        )
        for leader in state.replicas
        for offset in state.visible
    )


def has_truncated(own: ReplicaState) -> Truth:
    """Stands in for `serves_reads` where a truncating follower exposes only records that were checked before."""
    return serves_reads(own) & ~own.truncating


def to_high_watermark(own: ReplicaState) -> Number:
    return own.high_watermark


def to_log_end(own: ReplicaState) -> Number:
    """A mutation: consumers may read whatever is there."""
    return own.log.length


def from_epoch_start(own: ReplicaState) -> Truth:
    """KIP-207: until then a new leader's high watermark may lag behind its predecessor's."""
    return own.high_watermark >= own.epoch_start


READS: Final = {"high-watermark": to_high_watermark, "log-end": to_log_end}
LATEST_OFFSET: Final = {"after-epoch-start": from_epoch_start, "at-once": always}

FEATURES: Final = (
    Feature("reads", tuple(READS), "how far consumers can read, at leaders and followers", ("synchrony=position",)),
    Feature(
        "latest_offset",
        tuple(LATEST_OFFSET),
        "when a new leader starts to serve ListOffsets for the latest offset",
        ("synchrony=position",),
    ),
)


def install(model: Model) -> None:
    features = model.features

    def serves(own: ReplicaState) -> Truth:
        # Where the high watermark cannot rise during truncation, both conditions give the same verdicts and lengths,
        # and `has_truncated` keeps stored checkpoints valid.
        is_plain = features.answer_fencing != "none" and features.reads == "high-watermark" and model.initial is None
        return has_truncated(own) if is_plain and not model.has_custom_updates else serves_reads(own)

    model.provide(serves=serves, readable=READS[features.reads], lists_offsets=LATEST_OFFSET[features.latest_offset])
    # Other variants lack `epoch_start` or `state.visible`, which these invariants read.
    if features.uses_epoch_caches and features.acks != "unobserved":
        model.add(only_committed_is_read, latest_offset_never_back)
