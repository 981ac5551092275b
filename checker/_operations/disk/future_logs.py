"""Finds the records that an unfinished move between two log directories of one broker would lose.

Kafka moves a replica by filling a `-future` folder. If the controller already lists that folder's directory, a starting
broker makes the folder its replica and deletes the current log, without comparing them
(LogManager.recoverAbandonedFutureLogs, read and run in 3.9.2 and 4.3.1). So if the current log has offsets 0 to 99 and
the copy only 0 to 59, a start loses 60 to 99, and the user is advised to finish the copy first.

`inventory.py` calls `compare_move` for each such folder. It reuses the comparison of different brokers' logs:
`compared` finds where logs diverge, and `spans_of` cuts them into ranges of records, each with the brokers that hold
it.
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
    """The broker will start with `future`, which lacks the offsets `lost` of `current`. `should_finish` advises
    copying the current log over the future log. It is false if nothing is lost, or the future log is still better.
    """

    current: Replica
    future: Replica
    lost: Ranges
    should_finish: bool = False

    @property
    def judgement(self) -> Judgement:
        """The entry for the report: a mere remark if nothing is lost, and otherwise the lost offsets."""
        brokers = (self.current.broker,)
        files = (self.future.folder, self.current.folder)
        if not self.lost:
            text = f"Broker {brokers[0]} will replace its log with {files[0]}, which has all its records"
            return Judgement(kinds.REMARK, brokers, files, detail=text)
        offsets = self.lost[0][0], self.lost[-1][1]
        return Judgement(kinds.FUTURE_LOG, brokers, files, offsets, detail=ranges_text(self.lost))

    @property
    def finished(self) -> Move:
        """The move after the advised copy, in which the old future log is the log that is given up."""
        copied = replace(self.current, directory=self.future.directory)
        return Move(self.future, copied, ()) if self.should_finish else self


def compare_move(current: Replica, future: Replica, cleanup: Cleanup) -> Move:
    """Compare the two logs. The current log's high watermark also covers the records they share. Raises `OSError`."""
    old_log = _with_unused_broker_id(current)
    # Treat the two logs as the replicas of a nameless partition.
    log_pair = compared("", 0, [old_log, future], cleanup)
    spans = spans_of(log_pair, max(current.high_watermark or 0, future.high_watermark or 0))
    lost_ranges = ranges_of(span for span in spans if span.holders == {old_log.broker})
    # A log is worse if the other has committed a later epoch since they diverged, or else if it lacks more.
    current_cost, future_cost = (
        (is_superseded(log_pair, broker), size(lacking(spans, broker))) for broker in (old_log.broker, future.broker)
    )
    # Records that were committed in the current log (below `vouched`) stay committed in the copy, as far as the two
    # logs agree. Raise the copy's high watermark to say so.
    shared_committed_end = min(current.vouched, log_pair.same_until(old_log.broker, future.broker))
    is_higher = shared_committed_end > (future.high_watermark or 0)
    future = replace(future, high_watermark=shared_committed_end) if is_higher else future
    return Move(current, future, lost_ranges, bool(lost_ranges) and current_cost <= future_cost)


def spans_with_deleted_logs(partition: Partition, deleted: Sequence[Replica], committed_end: int) -> Iterator[Span]:
    """Yield the partition's spans. Logs that will be `deleted` show what was written and committed, but do not
    count as holders, since no leader will have them. Raises `OSError`.
    """
    all_logs = [*partition.replicas.values(), *map(_with_unused_broker_id, deleted)]
    for span in spans_of(compared(partition.topic, partition.number, all_logs, partition.cleanup), committed_end):
        yield span._replace(holders=span.holders.intersection(partition.replicas))


def _with_unused_broker_id(replica: Replica) -> Replica:
    """Give the replica an id that no broker has, so that two logs of one broker can be compared."""
    return replace(replica, broker=-1 - replica.broker)
