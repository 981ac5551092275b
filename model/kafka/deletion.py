"""Tells a record that was deleted on purpose from one that was lost.

A design with retention gives these functions to its properties, as the rules `is_stored` and `_may_lack`.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final, TypeAlias

from tidegauge.model.kafka.state import Replica, ReplicaState, State
from tidegauge.model.language import Number, Truth, all_of, any_of

#: What the description of a property gains in such a design.
EXCUSE: Final = "A record that was deleted on purpose is not missing."

IsStored: TypeAlias = Callable[[State, Replica, Number | int], Truth]


# This is `is_stored` before any feature has narrowed it: every entry of the log counts.
def is_in_log(state: State, replica: Replica, offset: Number | int) -> Truth:
    return state.replicas[replica].log.has(offset)


def is_deleted_at(state: State, own: ReplicaState, offset: Number | int) -> Truth:
    """Whether the record that belongs at this offset of the replica's log was deleted on purpose."""
    entry = own.log[offset].id
    # Below its log start, a follower may have kept the entry of a record that was never acknowledged, in place of the
    # committed record. Then it is enough that the committed record was deleted.
    is_discarded = (offset < own.log_start) & state.acknowledged[entry].is_none
    return any_of(state.deleted_records.has(entry), is_discarded & state.deleted_records.has(state.visible[offset]))


def from_log_start(usual: IsStored) -> IsStored:
    """Narrow the test `is_stored`, so that it fails below the log start."""

    def is_from_log_start(state: State, replica: Replica, offset: Number | int) -> Truth:
        is_kept: Truth = state.replicas[replica].log_start <= offset
        return usual(state, replica, offset) & is_kept

    return is_from_log_start


def has_deleted(state: State, replica: Replica, offset: Number | int, record: Number) -> Truth:
    return all_of(state.deleted_records.has(record), offset < state.replicas[replica].log_start)
