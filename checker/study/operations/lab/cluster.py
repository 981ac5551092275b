"""Acts as producer, consumer and operator of a real Kafka cluster, while `tidegauge lab` replays a counterexample on
it.

Suppose that the model says: A acknowledges a record, loses power, and the record is gone. The replay calls `write`, and
then `crash` with `kept=0`. After each step, `run.py` calls `mark` and `_read_everywhere`. At the end, `recover` lets
the cluster heal, and `_finish` returns the `History` of what clients saw. A record that was acknowledged but can no
longer be read confirms the loss.

This base class has what both ways of replaying share. `Driver` adds control over timing by holding back messages, and
`Pauser` by suspending processes. Many underscored methods here are called only from those and other modules of `lab`.

There is a single partition, and a record is identified by its value. `Nodes` has the Kafka processes with their ports
and folders, and `wire` sends single Kafka requests to a port. Logs and metadata are read from the nodes' files, so that
a stopped node can be inspected too.
"""

from __future__ import annotations

import contextlib
import os
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final, Literal, TypeAlias, TypeVar

from tidegauge.checker.study.operations.disk import metadata_log
from tidegauge.checker.study.operations.disk.batches import batches, records, with_records
from tidegauge.checker.study.operations.disk.cluster import Cluster, Registration, replayed
from tidegauge.checker.study.operations.disk.text_files import offsets_by_partition
from tidegauge.checker.study.operations.lab import wire
from tidegauge.checker.study.operations.lab.nodes import LabError, Nodes
from tidegauge.checker.study.operations.lab.properties import History, Read
from tidegauge.checker.study.operations.lab.settings import (
    ACKS,
    CLEANUP,
    CONTROLLER,
    FLUSH,
    MIN_ISR,
    TOPIC,
    Settings,
    name_of,
)

Found = TypeVar("Found")
Kind: TypeAlias = Literal["edited-file", "lost-message", "admin-request", "retry", "late-request", "failed-disk"]

#: Seconds to wait for something that must happen; running out makes the run inconclusive.
PATIENCE: Final = 300
#: Seconds to wait for something that Kafka may decline to do.
GRACE: Final = 45
PARTITION: Final = f"{TOPIC}-0"
_POLL_SECONDS: Final = 0.1
_PROBE: Final = "probe"


@dataclass(frozen=True, slots=True)
class Intervention:
    """Something beyond delays, pauses and kills that was done in a step, or in the setup (step 0)."""

    step: int
    kind: Kind
    what: str


@dataclass(frozen=True, slots=True)
class Pause:
    """The time from SIGSTOP to SIGCONT."""

    broker: str
    seconds: float


class RunningCluster:
    """Brokers are given by id. `marks` has the end of the metadata log at the start and after each step."""

    def __init__(self, settings: Settings, nodes: Nodes) -> None:
        self.marks: list[int] = []
        self._history = History()
        self._interventions: list[Intervention] = []
        self._pauses: list[Pause] = []
        self._settings = settings
        self._nodes = nodes
        self._controller = nodes.ports[CONTROLLER]
        self._brokers = [node for node in nodes.ports if node != CONTROLLER]
        # The latest produce request for each value. Its `acknowledged()` is None while the response is outstanding.
        self._writes: dict[str, wire.Write] = {}
        self._producer_ids: dict[str, int] = {}
        # Notes for the report, on steps that could not be carried out as the model has them.
        self._skipped: list[str] = []
        self._log_starts = dict.fromkeys(self._brokers, 0)

    def close(self) -> None:
        for write in self._writes.values():
            write.close()

    def mark(self) -> None:
        """End a step."""
        self.marks.append(self._metadata().end)

    def recover(self) -> tuple[str, ...]:
        """End all faults, wait until every replica is in sync, and return what a consumer reads."""
        raise NotImplementedError

    def _finish(self) -> History:
        """What clients have seen, once the cluster has recovered."""
        self._history.acknowledged = self.acknowledged()
        self._history.offsets = {value: self._writes[value]._offset for value in self._history.acknowledged}
        return self._history

    def _record_intervention(self, kind: Kind, what: str) -> None:
        """Note an action beyond delays, pauses and kills, so that the report can say what the run needed."""
        if (intervention := Intervention(len(self.marks), kind, what)) not in self._interventions:
            self._interventions.append(intervention)

    def _note_unforced_step(self, why: str) -> None:
        """Note that Kafka could not be made to take all of a step.

        Comparing the cluster with the model would seldom reveal that, since most messages change no compared value.
        """
        where = f"Step {len(self.marks)}" if self.marks else "The setup"
        if (note := f"{where} was not fully forced: {why}.") not in self._skipped:
            self._skipped.append(note)

    # Waiting

    def poll(self, condition: Callable[[], Found | None], seconds: float = GRACE) -> Found | None:
        """The first true value of the condition, or None when the time is up."""
        deadline = time.monotonic() + seconds
        while not (value := condition()):
            self._require_working()
            if time.monotonic() > deadline:
                return None
            time.sleep(_POLL_SECONDS)
        return value

    def _require_working(self) -> None:
        self._nodes.require_alive()

    def _wait(self, what: str, condition: Callable[[], Found | None]) -> Found:
        """Like `poll`, but for something that must happen: wait longer, and raise `LabError` if it does not."""
        value = self.poll(condition, PATIENCE)
        if value is None:
            raise LabError(f"timed out after {PATIENCE} seconds waiting for {what}")
        return value

    # The nodes' files

    def partition(self) -> Registration:
        """The partition as the controller has it."""
        return self._replay_metadata().changes(TOPIC, 0)[-1].registration

    def log(self, broker: int) -> tuple[str, ...]:
        """The values in the broker's segments, from its log start offset on."""
        return tuple(self._read_stored_records(broker).values())

    def _read_stored_records(self, broker: int) -> dict[int, str]:
        start = self._log_start(broker)
        try:
            stored_batches = [
                batch_and_data for segment in self._segments(broker) for batch_and_data in with_records(segment)
            ]
        except FileNotFoundError:  # Kafka has just deleted a segment
            return self._read_stored_records(broker)
        stored_records = (record for batch, data in stored_batches for record in records(batch, data))
        return {record.offset: (record.value or b"").decode() for record in stored_records if record.offset >= start}

    def _log_end(self, broker: int) -> int:
        return max(self._read_stored_records(broker), default=self._log_start(broker) - 1) + 1

    def _segments(self, broker: int) -> list[Path]:
        return sorted((self._disk(broker) / PARTITION).glob("*.log"))

    def _disk(self, broker: int) -> Path:
        """The log directory that has the partition, if any has."""
        disks = self._nodes._disks[broker]
        return next((disk for disk in disks if (disk / PARTITION).exists()), disks[0])

    def _metadata(self) -> metadata_log.MetadataLog:
        return metadata_log.open_log(self._nodes.directory(CONTROLLER) / metadata_log.FOLDER, CONTROLLER)

    def _replay_metadata(self) -> Cluster:
        return replayed(metadata_log.entries(self._metadata(), []))

    def _is_fenced(self, broker: int) -> bool:
        return self._replay_metadata().brokers[broker].is_fenced

    def crash(self, broker: int, kept: int | None = None) -> None:
        """SIGKILL. With `kept`, a power loss: unflushed records from that offset on are removed from the segment."""
        # With flush.messages set, whatever the broker has flushed must survive, even beyond `kept`.
        flushed_offset = self._recovery_point(broker) if FLUSH in self._settings.values else 0
        self._nodes.kill(broker)
        if kept is None:
            return
        for segment in self._segments(broker):
            size = sum(batch.size for batch in batches(segment) if batch.base_offset < max(kept or 0, flushed_offset))
            if size < segment.stat().st_size:
                os.truncate(segment, size)
                self._record_intervention(
                    "edited-file", f"the segment of {name_of(broker)} was truncated to imitate a power loss"
                )

    def _recovery_point(self, broker: int) -> int:
        """The offset up to which the broker reports having flushed."""
        file = self._disk(broker) / "recovery-point-offset-checkpoint"
        self.poll(lambda: offsets_by_partition(file).get(PARTITION, 0) >= self._log_end(broker))
        return offsets_by_partition(file).get(PARTITION, 0)

    # Consumers

    def epoch_end(self, broker: int, current_epoch: int, epoch: int) -> tuple[int, int] | str:
        return wire.epoch_end(self._nodes.ports[broker], current_epoch, epoch)

    def _is_serving(self, broker: int) -> bool:
        if not self._nodes._is_running(broker):
            return False
        try:
            # Any response will do, even an error. A current epoch of -1 skips the broker's check of it.
            self.epoch_end(broker, -1, 0)
        except ConnectionError:
            return False
        return True

    def _log_start(self, broker: int) -> int:
        """Return the log start offset, or the last reported value if the broker cannot be asked."""
        if self._is_serving(broker):
            response = wire.list_offset(self._nodes.ports[broker], wire.EARLIEST)
            self._log_starts[broker] = response if isinstance(response, int) else 0
        return self._log_starts[broker]

    def _read(self, broker: int, step: int | None = None) -> Read | None:
        """Fetch the whole log as a consumer would. Return None if the broker does not serve the partition."""
        port = self._nodes.ports[broker]
        fetched = wire.fetch_as_consumer(port, self._log_start(broker)) if self._is_serving(broker) else None
        # `fetched` has the records by offset, and the high watermark. Fetch again if a record is not below that.
        if fetched and max(fetched[0], default=-1) >= fetched[1]:
            # Partition.readRecords takes the high watermark before the records, and it may advance in between.
            fetched = wire.fetch_as_consumer(port, self._log_start(broker))
        if fetched is None:
            return None
        partition = self.partition()
        latest = wire.list_offset(port, wire.LATEST, partition.leader_epoch) if partition.leader == broker else None
        return Read(step, name_of(broker), *fetched, latest)

    def _read_everywhere(self) -> None:
        """Consumers may fetch from followers (KIP-392), and from a leader that does not know it has been replaced."""
        self._history.reads += filter(None, (self._read(broker, len(self.marks) - 1) for broker in self._brokers))

    def _get_consumed_values(self) -> tuple[str, ...]:
        consumer = self._history.consumer
        if not consumer:
            return ()
        return tuple(consumer.records.values())

    def _read_back(self) -> tuple[str, ...]:
        """Wait until every replica is in sync, and read from the leader."""

        def read() -> Read | None:
            partition = self.partition()
            if partition.leader < 0 or set(partition.isr) != set(partition.replicas):
                return None
            leader_read = self._read(partition.leader)
            return (
                leader_read
                if leader_read and all(self._has_same_records(broker, leader_read) for broker in partition.isr)
                else None
            )

        self._history.reads.append(self._wait("all replicas to be in sync", read))
        # Give outstanding writes time to get their responses, so that late acknowledgements count too.
        self.poll(lambda: all(write.acknowledged() is not None for write in self._writes.values()))
        return tuple(self._history.reads[-1].records.values())

    def _has_same_records(self, broker: int, read: Read) -> bool:
        """Compare from the broker's own log start offset, which a follower never lowers to the leader's."""
        start = self._log_start(broker)
        return self._read_stored_records(broker) == {
            offset: value for offset, value in read.records.items() if offset >= start
        }

    # Producers

    def acknowledged(self) -> tuple[str, ...]:
        return tuple(value for value, write in self._writes.items() if write.acknowledged())

    def write(self, leader: int, value: str) -> None:
        write = self._writes[value] = self._send(leader, value)
        self._wait(f"{value} to be appended", lambda: write.acknowledged() is not None or value in self.log(leader))

    def _send(self, leader: int, value: str) -> wire.Write:
        values = self._settings.values
        producer_id = self._producer_ids.get(value, -1)
        port = self._nodes.ports[leader]
        # A compacted topic refuses records without a key.
        return wire.Write(port, value, values[ACKS], _producer_id=producer_id, _has_key=CLEANUP in values)

    def _accepts_writes(self) -> bool:
        """Whether the leader acknowledges one more record, and a consumer then reads it."""

        def is_written() -> bool:
            leader = self.partition().leader
            if leader < 0:
                return False
            with contextlib.closing(self._send(leader, _PROBE)) as write:
                self.poll(lambda: write.acknowledged() is not None)
                return bool(write.acknowledged() and self.poll(lambda: is_read(leader)))

        def is_read(leader: int) -> bool:
            read = self._read(leader)
            return read is not None and _PROBE in read.records.values()

        return bool(self.poll(is_written))

    def _write_idempotently(self, leader: int, value: str) -> None:
        self._producer_ids[value] = self._wait(
            "a producer id", lambda: wire.new_producer_id(self._nodes.ports[leader])
        )[0]
        self.write(leader, value)

    def _retry(self, leader: int, value: str) -> None:
        """The producer sends the same batch again. A leader that already has it responds with its offset."""
        first_attempt = self._writes[value]
        if first_attempt.acknowledged() or not self._is_serving(leader):
            return
        first_attempt.close()
        self._writes[value] = self._send(leader, value)
        why = first_attempt._error or "no response"
        self._record_intervention(
            "retry", f"the idempotent producer of {value} got {why}, and retried only now, at {name_of(leader)}"
        )

    # Admin requests

    def reassign(self, add: int | None = None, remove: int | None = None) -> None:
        staying = [replica for replica in self._get_target_replicas() if replica not in (add, remove)]
        self._assign(staying if add is None else [*staying, add], "reassignment to")

    def _begin_long_reassignment(self, add: int) -> None:
        """Begin a reassignment that stays open, so that a later step can cancel it.

        Kafka completes it once all new replicas are in sync, so also add a spare broker that never catches up.
        """
        spare = self._settings._spare
        assert spare is not None
        description = f"reassignment that also adds {name_of(spare)}, a further broker that does not catch up, to"
        self._assign(
            [*(replica for replica in self._get_target_replicas() if replica not in (add, spare)), add, spare],
            description,
        )

    def _cancel_reassignment(self) -> None:
        if self.partition().is_reassigned:
            wire.cancel_reassignment(self._controller)
            self._record_intervention("admin-request", "reassignment cancelled")
        else:
            self._note_unforced_step("there was no reassignment to cancel")

    def _reorder_replicas(self) -> None:
        self.prefer(self._get_target_replicas()[-1])

    def _set_min_isr(self, value: int) -> None:
        wire.configure_topic(self._controller, MIN_ISR, str(value))
        self._record_intervention("admin-request", f"{MIN_ISR}={value}")

    def prefer(self, broker: int) -> None:
        """Move the broker to the front of the assignment: Kafka elects the first candidate, the model any."""
        target = self._get_target_replicas()
        if broker in target[1:]:
            self._assign(sorted(target, key=lambda replica: replica != broker), "replicas reordered to")

    def _assign(self, replicas: Sequence[int], what: str) -> None:
        wire.reassign(self._controller, replicas)
        self._record_intervention("admin-request", f"{what} {', '.join(map(name_of, replicas))}")

    def elect(self, unclean: bool) -> None:
        wire.elect(self._controller, unclean=unclean)
        self._record_intervention(
            "admin-request", "manual unclean election" if unclean else "preferred leader election"
        )

    def _get_target_replicas(self) -> list[int]:
        """Return the replicas that the partition will have once any current reassignment is complete."""
        partition = self.partition()
        return [replica for replica in partition.replicas if replica not in partition.removing]

    def _delete_records(self, leader: int, offset: int) -> None:
        """Delete the records below an offset. Read and note them first, so that they are not reported as lost."""
        earlier_read = self._read(leader)
        if earlier_read is None:
            return
        response = wire.delete_records(self._nodes.ports[leader], offset)
        if response in wire.DELETED:
            if offset > earlier_read.high_watermark:  # what it removed would be taken for lost
                raise LabError("DeleteRecords removed records that lab had not read")
            self._history.deleted += tuple(
                value for position, value in earlier_read.records.items() if position < offset
            )
            self._history.deleted_below = max(self._history.deleted_below, offset)
        self._record_intervention(
            "admin-request", f"DeleteRecords below offset {offset} at {name_of(leader)} ({response})"
        )
