"""Unfinished moves between the log directories of one broker.

If the controller has the directory of the `-future` folder, a starting broker makes that its replica and deletes the
current log, without comparing them (LogManager.recoverAbandonedFutureLogs; 3.9.2 and 4.3.1, read and run).
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from tidegauge.checker._operations.disk import judgements as kinds
from tidegauge.checker._operations.disk.committed import Span, is_superseded, lacking, ranges_of, size, spans_of
from tidegauge.checker._operations.disk.judgements import Judgement, ranges_text
from tidegauge.checker._operations.disk.partitions import Partition, compared
from tidegauge.checker._operations.disk.replicas import Cleanup, Ranges, Replica


class Move(NamedTuple):
    """The broker starts with `future`, which lacks the offsets `lost` of `current`. The move `is_to_finish` by copying
    unless the future log is the better one all the same."""

    current: Replica
    future: Replica
    lost: Ranges
    is_to_finish: bool = False

    @property
    def judgement(self) -> Judgement:
        brokers = (self.current.broker,)
        files = (self.future.folder, self.current.folder)
        if not self.lost:
            text = f"Broker {brokers[0]} will replace its log with {files[0]}, which has all its records"
            return Judgement(kinds.REMARK, brokers, files, detail=text)
        offsets = self.lost[0][0], self.lost[-1][1]
        return Judgement(kinds.FUTURE_LOG, brokers, files, offsets, detail=ranges_text(self.lost))

    @property
    def finished(self) -> Move:
        """Once the current log has been copied over the future log, which is then the one that is given up."""
        copied = replace(self.current, directory=self.future.directory)
        return Move(self.future, copied, ()) if self.is_to_finish else self


def move_of(current: Replica, future: Replica, cleanup: Cleanup) -> Move:
    """The current log's high watermark also vouches for what the two share. Raises `OSError`."""
    old = _apart(current)
    both = compared("", 0, [old, future], cleanup)
    spans = spans_of(both, max(current.high_watermark or 0, future.high_watermark or 0))
    lost = ranges_of(span for span in spans if span.holders == {old.broker})
    own, other = ((is_superseded(both, at), size(lacking(spans, at))) for at in (old.broker, future.broker))
    shared = min(current.vouched, both.same_until(old.broker, future.broker))
    is_higher = shared > (future.high_watermark or 0)
    future = replace(future, high_watermark=shared) if is_higher else future
    return Move(current, future, lost, bool(lost) and own <= other)


def spans_with(partition: Partition, deleted: Sequence[Replica], committed_end: int) -> Iterator[Span]:
    """Logs that will be `deleted` show what was written and committed, but no leader has them. Raises `OSError`."""
    every = [*partition.replicas.values(), *map(_apart, deleted)]
    for span in spans_of(compared(partition.topic, partition.number, every, partition.cleanup), committed_end):
        yield span._replace(holders=span.holders.intersection(partition.replicas))


def _apart(replica: Replica) -> Replica:
    """With an id that no broker has."""
    return replace(replica, broker=-1 - replica.broker)
