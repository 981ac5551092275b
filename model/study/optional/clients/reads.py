"""Models what consumers can see, and checks that a change of leader takes none of it back.

Say that leader A has committed offsets 0 and 1, and reported 2 as the latest offset. B takes over while its own high
watermark is still 1. If B answered ListOffsets at once, the latest offset would go back to 1. So with KIP-207, B waits
until its high watermark reaches `epoch_start`, its log end when it became leader.

A spec chooses such behaviours by the two settings in `FEATURES`, whose values select functions from `READS` and
`LATEST_OFFSET`. `install` runs when the model is assembled. It provides three functions of a replica's state (`own`),
which invariants and consumers receive by naming them as keyword parameters:

    serves          whether it answers consumers, as followers may too (KIP-392)
    readable        the offset up to which they may read
    lists_offsets   whether, as a leader, it reports the latest offset

`state.visible[offset]` remembers the record first committed at an offset, and `is_some` means "is not None".
`exercised_by=FAILOVER` says that the invariant is put to the test only if the leader changes after a commit.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from tidegauge.model.kafka.conditions import is_true_leader
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.situations import FAILOVER
from tidegauge.model.kafka.state import ReplicaState, State
from tidegauge.model.language import Number, Truth, all_of, implies, invariant
from tidegauge.model.study.core.rules import always
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.roles.invariants import only_committed_is_read
from tidegauge.model.study.roles.logs import serves_reads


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
    """Whether the replica knows a leader epoch, and has finished truncating its log for it."""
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

# Each has a name, its values, a description, and a prerequisite: here, that leaders track followers' fetch offsets.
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
        # In Kafka, a replica serves reads as soon as it knows a leader epoch (`serves_reads`). Older saved searches
        # used `has_truncated` instead, and a search resumes only if its formulas are exactly the same. So keep that
        # form wherever it gives the same verdict.
        #
        # It does if a truncating follower shows only records that the invariants tested in an earlier state. `is_plain`
        # rules out three ways to show others: a stale response raises its high watermark, reads go beyond that, or the
        # run begins in the user's own state. A user's assignments are a fourth way.
        is_plain = features.answer_fencing != "none" and features.reads == "high-watermark" and model.initial is None
        return has_truncated(own) if is_plain and not model.has_custom_updates else serves_reads(own)

    model.provide(serves=serves, readable=READS[features.reads], lists_offsets=LATEST_OFFSET[features.latest_offset])
    # Other variants lack `epoch_start` or `state.visible`, which these invariants read.
    if features.uses_epoch_caches and features.acks != "unobserved":
        model.add(only_committed_is_read, latest_offset_never_back)
