"""Finds the first offset at which two replicas' logs diverge, for `partitions.py`.

If both logs agree up to offset 9, and offset 10 was written in leader epoch 3 on one and in epoch 4 on the other, the
result is `Parting(10, (3, 4), None)`. `parting` finds that by comparing the record batches that both logs still have.
Compaction or retention may have removed the batches that differed, so `divergence` also compares each replica's
`epochs`, which are pairs of a leader epoch and its first offset.

`Cleanup` says whether the topic is compacted, and up to which offset it has been `cleaned`.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from tidegauge.checker.study.operations.disk.batches import Batch
from tidegauge.checker.study.operations.disk.replicas import DELETE_ONLY, Cleanup, Log, Replica, epoch_at, log_batches


@dataclass(frozen=True, slots=True)
class Parting:
    """The point of divergence: the first `offset` at which two logs differ, and the epoch that each log has there.
    `clash` is the first offset at which they differ within the same epoch, if any. Truncation cannot detect a
    clash.
    """

    offset: int
    epochs: tuple[int, int]
    clash: int | None


def parting(one: Log, other: Log, cleanup: Cleanup = DELETE_ONLY) -> Parting | None:
    """Compare two logs where both have records, and return None if they agree there. Raises `OSError`."""
    # Equal digests mean equal batch headers, which saves reading the logs again.
    if one.digest is not None and one.digest == other.digest:
        return None
    first_difference: Parting | None = None
    for batch, other_batch in _pair_overlapping_batches(log_batches(one), log_batches(other)):
        if batch == other_batch or (
            batch.epoch == other_batch.epoch and _may_be_rewritten(batch, other_batch, cleanup)
        ):
            continue
        # Remember the first difference, but read on, since a difference within one epoch may still follow.
        clash = max(batch.base_offset, other_batch.base_offset) if batch.epoch == other_batch.epoch else None
        first_difference = first_difference or Parting(
            max(batch.base_offset, other_batch.base_offset), (batch.epoch, other_batch.epoch), None
        )
        if clash is not None:
            return Parting(first_difference.offset, first_difference.epochs, clash)
    return first_difference


def _may_be_rewritten(batch: Batch, other_batch: Batch, cleanup: Cleanup) -> bool:
    """Whether compaction can explain why two batches of one epoch differ."""
    # Either the cleaner has passed this offset, or a batch shows signs of compaction, such as missing records.
    return batch.base_offset < cleanup.cleaned or (
        cleanup.compacted and not (batch.is_original and other_batch.is_original)
    )


def divergence(one: Replica, other: Replica, cleanup: Cleanup) -> Parting | None:
    """As `parting`, but also in gaps and below a log's start, where only epochs can be compared. Raises `OSError`.

    Different epoch caches prove nothing: a follower that copies a compacted log starts each epoch at its first
    surviving batch. They only locate a divergence once one log has an epoch that the other cannot have had.
    """
    batch_difference = parting(one.log, other.log, cleanup)
    # Without gaps and with equal starts, the batches have told everything.
    if not (one.log.has_gaps or other.log.has_gaps or one.log.start != other.log.start):
        return batch_difference
    # Look for an earlier divergence, at each offset where either replica begins an epoch.
    end = batch_difference.offset + 1 if batch_difference else min(one.log.end, other.log.end)
    epochs = one.epochs
    other_epochs = other.epochs
    clash = batch_difference.clash if batch_difference else None
    mismatch_start = None
    for offset in sorted({start for _, start in (*epochs, *other_epochs) if start < end}):
        epoch = epoch_at(epochs, offset)
        other_epoch = epoch_at(other_epochs, offset)
        epochs_differ = epoch != other_epoch and min(epoch, other_epoch) >= 0  # -1 means unknown
        # Track where the current stretch of differing epochs began. It is reported only if a test below confirms it.
        mismatch_start = (mismatch_start or Parting(offset, (epoch, other_epoch), clash)) if epochs_differ else None
        # `highest_epoch` is an upper bound on a log's epoch at that offset, even if the record is gone.
        if (epoch_bound := other.highest_epoch(offset)) < epoch:
            return mismatch_start or Parting(offset, (epoch, epoch_bound), clash)
        if (epoch_bound := one.highest_epoch(offset)) < other_epoch:
            return mismatch_start or Parting(offset, (epoch_bound, other_epoch), clash)
    return batch_difference


def _pair_overlapping_batches(
    batches: Iterator[Batch], other_batches: Iterator[Batch]
) -> Iterator[tuple[Batch, Batch]]:
    batch = next(batches, None)
    other_batch = next(other_batches, None)
    while batch is not None and other_batch is not None:
        if batch.end_offset > other_batch.base_offset and other_batch.end_offset > batch.base_offset:
            yield batch, other_batch
        end = batch.end_offset
        other_end = other_batch.end_offset
        if end <= other_end:
            batch = next(batches, None)
        if other_end <= end:
            other_batch = next(other_batches, None)
