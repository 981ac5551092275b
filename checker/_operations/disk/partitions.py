"""One partition on several brokers, as a value: its replicas, where their logs part, and the same in small numbers.

Epochs and offsets of real logs are large, and rules of replication only compare them. So they are ranked: what lies
between two neighbouring offsets of `Ranks.offsets` is one block, which no rule and no replica can tell apart. This is
what the truncation policies of the model are asked with, and what an initial state of the model would be made of.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import combinations, pairwise

from tidegauge.checker._operations.disk.divergence import Parting, divergence
from tidegauge.checker._operations.disk.replicas import DELETE_ONLY, Cleanup, Epochs, Replica, epoch_at, loaded_epochs


@dataclass(frozen=True, slots=True)
class Block:
    """Offsets `start` up to `end` of a log, the last of them of this `epoch`. Two replicas hold the same there if and
    only if their `source` is the same: the lowest id of the brokers that do."""

    start: int
    end: int
    epoch: int
    source: int


@dataclass(frozen=True, slots=True)
class Side:
    """What a truncation policy sees of a broker that has started, in ranks; the high watermark is within the log."""

    epochs: Epochs
    log_end: int
    high_watermark: int


@dataclass(frozen=True, slots=True)
class Ranks:
    """The offsets and the epochs that matter, in ascending order: their positions are their ranks."""

    offsets: tuple[int, ...]
    epochs: tuple[int, ...]

    def offset(self, offset: int) -> int:
        """The rank of an offset that matters."""
        return bisect_left(self.offsets, offset)

    def epoch(self, epoch: int) -> int:
        """The rank of an epoch that matters."""
        return bisect_left(self.epochs, epoch)


@dataclass(frozen=True, slots=True)
class Partition:
    """A partition's replicas by broker, and where the logs of each two brokers part (the lower id first)."""

    topic: str
    number: int
    replicas: Mapping[int, Replica]
    partings: Mapping[tuple[int, int], Parting]
    cleanup: Cleanup = DELETE_ONLY

    @property
    def starts(self) -> dict[int, int]:
        """By broker, the offset below which its lineage was deleted on purpose, or moved to remote storage."""
        tiered = self.cleanup.tiered
        own = {broker: each.start if tiered else each.intended_start for broker, each in self.replicas.items()}
        if len(set(own.values())) == 1:
            return own
        return {broker: max(self._shared(broker, other, start) for other, start in own.items()) for broker in own}

    def _shared(self, broker: int, other: int, start: int) -> int:
        """How far the records that `other` has deleted below `start` can have been those of `broker`."""
        if broker == other or self.same_until(broker, other) > start:
            return start
        # A log that agrees with `other` up to there shows what the deleted records were.
        alike = (
            each
            for each in self.replicas
            if self.same_until(each, other) > start
            or (self.same_until(each, other) == start and not self.parting(each, other))
        )
        partings = (self.parting(broker, each) for each in (other, *alike))
        apart = [parting.offset for parting in partings if parting]
        highest = self.replicas[other].highest_epoch(start - 1)
        newer = [offset for epoch, offset in self.replicas[broker].epoch_cache if epoch > highest]
        return min([start, *apart, *newer])

    @property
    def name(self) -> str:
        return f"{self.topic}-{self.number}"

    def parting(self, one: int, other: int) -> Parting | None:
        """Where two brokers' logs part, if they do."""
        return self.partings.get((min(one, other), max(one, other)))

    def same_until(self, one: int, other: int) -> int:
        """Up to which offset two brokers' logs hold the same."""
        apart = self.parting(one, other)
        return apart.offset if apart else min(self.replicas[one].log.end, self.replicas[other].log.end)

    @property
    def ranks(self) -> Ranks:
        """Every offset at which a log, an epoch, a high watermark or an agreement ends."""
        replicas = self.replicas.values()
        starts = [entry for replica in replicas for entry in (*replica.epochs, *loaded_epochs(replica))]
        ends = [offset for replica in replicas for offset in (replica.start, replica.log.end, replica.vouched)]
        committed = [replica.high_watermark or 0 for replica in replicas]
        apart = [each.offset for each in self.partings.values()]
        holes = [offset for replica in replicas for hole in replica.log.holes for offset in hole]
        offsets = {0, *self.starts.values(), *holes, *ends, *committed, *apart, *(start for _, start in starts)}
        return Ranks(tuple(sorted(offsets)), tuple(sorted({epoch for epoch, _ in starts})))

    def side(self, broker: int, ranks: Ranks) -> Side:
        """A broker as truncation policies see it."""
        replica = self.replicas[broker]
        return Side(
            tuple((ranks.epoch(epoch), ranks.offset(start)) for epoch, start in loaded_epochs(replica)),
            ranks.offset(replica.log.end),
            ranks.offset(max(replica.vouched, replica.start)),
        )

    def blocks(self, broker: int, ranks: Ranks) -> tuple[Block, ...]:
        """A broker's log in blocks."""
        replica = self.replicas[broker]
        epochs = replica.epochs
        return tuple(
            Block(start, end, epoch_at(epochs, end - 1), self._source(broker, end))
            for start, end in pairwise(ranks.offsets)
            if replica.start <= start and end <= replica.log.end
        )

    def _source(self, broker: int, end: int) -> int:
        return min(other for other in self.replicas if other == broker or self.same_until(broker, other) >= end)


def compared(topic: str, number: int, replicas: Sequence[Replica], cleanup: Cleanup = DELETE_ONLY) -> Partition:
    """The partition that these replicas are of. Logs that differ are read again. Raises `OSError`."""
    by_broker = {replica.broker: replica for replica in sorted(replicas, key=lambda replica: replica.broker)}
    apart = {
        (one, other): divergence(by_broker[one], by_broker[other], cleanup) for one, other in combinations(by_broker, 2)
    }
    return Partition(topic, number, by_broker, {pair: found for pair, found in apart.items() if found}, cleanup)
