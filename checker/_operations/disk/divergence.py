"""Where two replicas' logs diverge: by their batches where both have them, and by epochs elsewhere."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from tidegauge.checker._operations.disk.batches import Batch
from tidegauge.checker._operations.disk.replicas import DELETE_ONLY, Cleanup, Log, Replica, epoch_at, log_batches


@dataclass(frozen=True, slots=True)
class Parting:
    """Where two logs hold different records for the first time: `offset`, and the epoch that each has there. `clash` is
    the first offset at which they do so in the same epoch; none if there is none."""

    offset: int
    epochs: tuple[int, int]
    clash: int | None


def parting(one: Log, other: Log, cleanup: Cleanup = DELETE_ONLY) -> Parting | None:
    """Compare two logs where both have records; none if they agree there. Raises `OSError`."""
    if one.digest is not None and one.digest == other.digest:
        return None
    first: Parting | None = None
    for a, b in _side_by_side(log_batches(one), log_batches(other)):
        if a == b or (a.epoch == b.epoch and _may_be_rewritten(a, b, cleanup)):
            continue
        clash = max(a.base_offset, b.base_offset) if a.epoch == b.epoch else None
        first = first or Parting(max(a.base_offset, b.base_offset), (a.epoch, b.epoch), None)
        if clash is not None:
            return Parting(first.offset, first.epochs, clash)
    return first


def _may_be_rewritten(a: Batch, b: Batch, cleanup: Cleanup) -> bool:
    return a.base_offset < cleanup.cleaned or (cleanup.compacted and not (a.is_original and b.is_original))


def divergence(one: Replica, other: Replica, cleanup: Cleanup) -> Parting | None:
    """As `parting`, but also in gaps and below a log's start, where only epochs can be compared. Raises `OSError`.

    Different epoch caches prove nothing: a follower that copies a compacted log starts each epoch at its first
    surviving batch. They only locate a divergence once one log has an epoch that the other cannot have had.
    """
    found = parting(one.log, other.log, cleanup)
    if not (one.log.has_gaps or other.log.has_gaps or one.log.start != other.log.start):
        return found
    end = found.offset + 1 if found else min(one.log.end, other.log.end)
    ours = one.epochs
    theirs = other.epochs
    clash = found.clash if found else None
    since = None
    for offset in sorted({start for _, start in (*ours, *theirs) if start < end}):
        a = epoch_at(ours, offset)
        b = epoch_at(theirs, offset)
        epochs_differ = a != b and min(a, b) >= 0  # -1 means unknown
        since = (since or Parting(offset, (a, b), clash)) if epochs_differ else None
        if (highest := other.highest_epoch(offset)) < a:
            return since or Parting(offset, (a, highest), clash)
        if (highest := one.highest_epoch(offset)) < b:
            return since or Parting(offset, (highest, b), clash)
    return found


def _side_by_side(one: Iterator[Batch], other: Iterator[Batch]) -> Iterator[tuple[Batch, Batch]]:
    """The pairs of batches that overlap."""
    a = next(one, None)
    b = next(other, None)
    while a is not None and b is not None:
        if a.end_offset > b.base_offset and b.end_offset > a.base_offset:
            yield a, b
        a_end = a.end_offset
        b_end = b.end_offset
        if a_end <= b_end:
            a = next(one, None)
        if b_end <= a_end:
            b = next(other, None)
