"""How the invariants read a log."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Final, TypeAlias

from tidegauge.model.kafka.core.state import Replica, ReplicaState, State
from tidegauge.model.kafka.truncation.whole_logs import holds_the_same
from tidegauge.model.language import Number, Truth

Serves: TypeAlias = Callable[[ReplicaState], Truth]


def serves_reads(own: ReplicaState) -> Truth:
    """KIP-392: a replica serves consumers once it knows the partition, whether or not it has truncated yet."""
    return own.leader_epoch.is_some


class Logs:
    """The terms in which invariants speak of logs. `deletion` redefines them for logs that lose records on purpose."""

    deletes = False

    def cases(self, value: Number, _values: Iterable[Number]) -> Iterable[tuple[Number, Truth]]:
        """What an entry of the ledger may be, each with the condition under which it is."""
        return [(value, value.is_some)]

    def keeps(self, state: State, replica: Replica, offset: Number, record: Number) -> Truth:
        log = state.replicas[replica].log
        return log.has(offset) & (log[offset].id == record)

    def has_committed(self, state: State, leader: Replica, offset: int) -> Truth:
        return offset < state.replicas[leader].high_watermark

    def serves(self, state: State, replica: Replica, offset: Number, end: Number, serves: Serves) -> Truth:
        return serves(state.replicas[replica]) & (offset < end)

    def agree_at(self, state: State, one: Replica, other: Replica, offset: int) -> Truth:
        return holds_the_same(state.replicas[one], state.replicas[other], offset)

    has_copy = agree_at  # the second replica has the first one's record

    def are_equal(self, state: State, one: Replica, other: Replica) -> Truth:
        left, right = state.replicas[one], state.replicas[other]
        return (left.log == right.log) & (left.high_watermark == right.high_watermark)


WHOLE: Final = Logs()
