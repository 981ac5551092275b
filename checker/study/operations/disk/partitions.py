"""Compares the copies of one partition that `tidegauge disk` has read from the brokers' log directories.

`compared` builds a `Partition`, which records for each pair of brokers where their logs begin to differ (a `Parting`).

The Kafka model can then say what a restart would truncate, but it handles only small numbers. Replication only compares
offsets and epochs, so each can be replaced by its rank. Suppose that two logs end at 730 and differ from 500 on. The
offsets 0, 500 and 730 become 0, 1 and 2, and each log becomes two blocks, of which the first is shared. `truncation.py`
and `as_spec.py` pass these numbers to the model, and `pictures.py` draws the blocks.

A replica has three lists of (epoch, first offset), which can disagree after a crash. `epochs` describes its records.
`epoch_cache` is Kafka's separate file, which can outlive them. `loaded_epochs` predicts that cache after recovery, and
is the list by which a started broker truncates.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import combinations, pairwise

from tidegauge.checker.study.operations.disk.divergence import Parting, divergence
from tidegauge.checker.study.operations.disk.replicas import (
    DELETE_ONLY,
    Cleanup,
    Epochs,
    Replica,
    epoch_at,
    loaded_epochs,
)


@dataclass(frozen=True, slots=True)
class Block:
    """The offsets from `start` up to `end` of a log, the last of which has this `epoch`. `source` is the lowest id
    of the brokers with the same records there, so two replicas agree on a block exactly if its `source` is equal.
    """

    start: int
    end: int
    epoch: int
    source: int


@dataclass(frozen=True, slots=True)
class Side:
    """A started leader or follower as a truncation policy sees it, in ranks. The high watermark is within the log."""

    epochs: Epochs
    log_end: int
    high_watermark: int


@dataclass(frozen=True, slots=True)
class Ranks:
    """The offsets and the epochs that matter, in ascending order: their positions are their ranks."""

    offsets: tuple[int, ...]
    epochs: tuple[int, ...]

    def offset(self, offset: int) -> int:
        """Return the rank of one of the `offsets`."""
        return bisect_left(self.offsets, offset)

    def epoch(self, epoch: int) -> int:
        """Return the rank of one of the `epochs`."""
        return bisect_left(self.epochs, epoch)


@dataclass(frozen=True, slots=True)
class Partition:
    """A partition's replicas by broker, and where each pair of logs (the lower id first) diverges, if it does."""

    topic: str
    number: int
    replicas: Mapping[int, Replica]
    partings: Mapping[tuple[int, int], Parting]
    # How the topic discards old records.
    cleanup: Cleanup = DELETE_ONLY

    @property
    def starts(self) -> dict[int, int]:
        """By broker, the offset below which a missing record is no loss, as some replica removed it on purpose."""
        # With tiered storage, whatever lies below the local log's `start` is taken to be in remote storage. Otherwise
        # only the deletion that the replica's checkpoints confirm (`intended_start`) counts.
        tiered = self.cleanup.tiered
        own_starts = {
            broker: replica.start if tiered else replica.intended_start for broker, replica in self.replicas.items()
        }
        if len(set(own_starts.values())) == 1:
            return own_starts
        # Replicas delete independently, so take for each broker the furthest deletion that applies to its records.
        return {
            broker: max(self._shared_deletion_end(broker, peer, start) for peer, start in own_starts.items())
            for broker in own_starts
        }

    def _shared_deletion_end(self, broker: int, peer: int, start: int) -> int:
        """Return the offset below which the records of `broker` can be those that `peer` has deleted below `start`.

        If `peer` has deleted up to 100 but the logs diverge at 80, that is 80: the later records of `broker` are
        different ones.
        """
        # The logs still agree after the deleted part, so all of that part was shared.
        if broker == peer or self.same_until(broker, peer) > start:
            return start
        # The deleted records cannot be compared. But a third log that agrees with `peer` up to `start` shows what they
        # were, so diverging from that log counts as diverging from `peer`. A log that merely ends at `start` will do.
        # A log that differs at `start` will not, since the difference may have begun in the deleted part.
        agreeing_brokers = (
            candidate
            for candidate in self.replicas
            if self.same_until(candidate, peer) > start
            or (self.same_until(candidate, peer) == start and not self.parting(candidate, peer))
        )
        partings = (self.parting(broker, candidate) for candidate in (peer, *agreeing_brokers))
        divergence_offsets = [parting.offset for parting in partings if parting]
        # Records of an epoch that the peer cannot have had are not among those that it deleted.
        epoch_bound = self.replicas[peer].highest_epoch(start - 1)
        newer_starts = [offset for epoch, offset in self.replicas[broker].epoch_cache if epoch > epoch_bound]
        return min([start, *divergence_offsets, *newer_starts])

    @property
    def name(self) -> str:
        return f"{self.topic}-{self.number}"

    def parting(self, one: int, other: int) -> Parting | None:
        """Return where two brokers' logs diverge, if they do."""
        return self.partings.get((min(one, other), max(one, other)))

    def same_until(self, one: int, other: int) -> int:
        """Return the offset up to which two brokers' logs hold the same records."""
        parting = self.parting(one, other)
        return parting.offset if parting else min(self.replicas[one].log.end, self.replicas[other].log.end)

    @property
    def ranks(self) -> Ranks:
        """The ranks of all epochs, and of each offset where a log, an epoch or a committed or common prefix ends."""
        replicas = self.replicas.values()
        # `blocks` needs the epochs of the records, and `side` needs those of the loaded cache.
        epoch_entries = [entry for replica in replicas for entry in (*replica.epochs, *loaded_epochs(replica))]
        epoch_starts = [offset for _, offset in epoch_entries]
        ends = [offset for replica in replicas for offset in (replica.start, replica.log.end, replica.vouched)]
        watermarks = [replica.high_watermark or 0 for replica in replicas]
        divergences = [parting.offset for parting in self.partings.values()]
        holes = [offset for replica in replicas for hole in replica.log.holes for offset in hole]
        offsets = {0, *self.starts.values(), *holes, *ends, *watermarks, *divergences, *epoch_starts}
        return Ranks(tuple(sorted(offsets)), tuple(sorted({epoch for epoch, _ in epoch_entries})))

    def side(self, broker: int, ranks: Ranks) -> Side:
        """Return the epoch cache, log end and high watermark that the broker will have once started, as ranks."""
        replica = self.replicas[broker]
        return Side(
            epochs=tuple((ranks.epoch(epoch), ranks.offset(start)) for epoch, start in loaded_epochs(replica)),
            log_end=ranks.offset(replica.log.end),
            high_watermark=ranks.offset(max(replica.vouched, replica.start)),  # `vouched` is capped at the log's end
        )

    def blocks(self, broker: int, ranks: Ranks) -> tuple[Block, ...]:
        """Split a broker's log into blocks."""
        replica = self.replicas[broker]
        epochs = replica.epochs
        return tuple(
            Block(start, end, epoch_at(epochs, end - 1), self._lowest_agreeing_broker(broker, end))
            for start, end in pairwise(ranks.offsets)
            if replica.start <= start and end <= replica.log.end
        )

    def _lowest_agreeing_broker(self, broker: int, end: int) -> int:
        return min(peer for peer in self.replicas if peer == broker or self.same_until(broker, peer) >= end)


def compared(topic: str, number: int, replicas: Sequence[Replica], cleanup: Cleanup = DELETE_ONLY) -> Partition:
    """Compare the replicas in pairs and return the partition. Logs that differ are read again. Raises `OSError`."""
    by_broker = {replica.broker: replica for replica in sorted(replicas, key=lambda replica: replica.broker)}
    partings = {
        (broker, peer): divergence(by_broker[broker], by_broker[peer], cleanup)
        for broker, peer in combinations(by_broker, 2)
    }
    return Partition(
        topic, number, by_broker, {pair: parting for pair, parting in partings.items() if parting}, cleanup
    )
