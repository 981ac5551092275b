"""Finds the records that an unfinished move between two log directories of one broker would lose.

Kafka moves a replica by filling a `-future` folder. If the controller already lists that folder's directory, a starting
broker makes the folder its replica and deletes the current log, without comparing them
(LogManager.recoverAbandonedFutureLogs, read and run in 3.9.2 and 4.3.1). So if the current log has offsets 0 to 99 and
the copy only 0 to 59, a start loses 60 to 99, and the user is advised to finish the copy first.

`inventory.py` calls `compare_move` for each such folder. `examine.py` then diagnoses the partition with the future log
as the broker's replica, and uses `spans_with_deleted_logs` so that offsets 60 to 99 are not forgotten. It diagnoses the
partition again with `Move.finished`, to see what following the advice would save.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from tidegauge.checker.study.operations.disk import judgements as kinds
from tidegauge.checker.study.operations.disk.committed import Span, is_superseded, lacking, ranges_of, size, spans_of
from tidegauge.checker.study.operations.disk.judgements import Judgement, ranges_text
from tidegauge.checker.study.operations.disk.partitions import Partition, compared
from tidegauge.checker.study.operations.disk.replicas import Cleanup, Ranges, Replica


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
        """The state after the advised copy. As before, `future` is the log that survives and `current` is discarded."""
        # The current log's records now lie in the destination directory, so none is lost. What gets discarded is the
        # half-filled log that they overwrite.
        surviving_log = replace(self.current, directory=self.future.directory)
        discarded_log = self.future
        return Move(current=discarded_log, future=surviving_log, lost=()) if self.should_finish else self


def compare_move(current: Replica, future: Replica, cleanup: Cleanup) -> Move:
    """Work out what the move loses, and whether to advise finishing it. Raises `OSError`."""
    old_log = _with_unused_broker_id(current)
    # Treat the two logs as the replicas of a nameless partition. A span is a range of records and who holds them.
    log_pair = compared(topic="", number=0, replicas=[old_log, future], cleanup=cleanup)
    spans = spans_of(log_pair, max(current.high_watermark or 0, future.high_watermark or 0))
    lost_ranges = ranges_of(span for span in spans if span.holders == {old_log.broker})
    # A log is worse if the other has committed a later epoch since they diverged, or else if it lacks more.
    current_cost, future_cost = (
        (is_superseded(log_pair, broker), size(lacking(spans, broker))) for broker in (old_log.broker, future.broker)
    )
    future = _inherit_high_watermark(future, current, shared_end=log_pair.same_until(old_log.broker, future.broker))
    return Move(current, future, lost_ranges, should_finish=bool(lost_ranges) and current_cost <= future_cost)


def _inherit_high_watermark(future: Replica, current: Replica, shared_end: int) -> Replica:
    """Raise the future log's high watermark, since records that are committed stay committed when they are copied."""
    committed_end = min(current.vouched, shared_end)  # `vouched` is the high watermark, capped at the log's end
    return replace(future, high_watermark=committed_end) if committed_end > (future.high_watermark or 0) else future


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
