"""What can be done to the cluster and seen of it. Every operation returns once its effect has been observed.

The driver does not know the model. An operation that does not apply to the cluster as it is, such as a fetch from a
broker that does not lead, does nothing. A run can therefore continue after Kafka has departed from the trace.
"""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Final, TypeVar

from tidegauge.checker.brokers.disk import metadata_log
from tidegauge.checker.brokers.disk.batches import batches, records, with_records
from tidegauge.checker.brokers.disk.cluster import Cluster, Registration, replayed
from tidegauge.checker.brokers.disk.text_files import offsets_by_partition
from tidegauge.checker.brokers.lab import wire
from tidegauge.checker.brokers.lab.nodes import LabError, Nodes
from tidegauge.checker.brokers.lab.relay import ALTER_PARTITION, FETCH, Exchange, Relay
from tidegauge.checker.brokers.lab.settings import ACKS, CONTROLLER, FLUSH, TOPIC, Settings, name_of

Found = TypeVar("Found")

#: Seconds to wait for something that must happen; running out makes the run inconclusive.
PATIENCE: Final = 300
#: Seconds to wait for something that Kafka may decline to do.
GRACE: Final = 45
_POLL_SECONDS: Final = 0.1
_PARTITION: Final = f"{TOPIC}-0"


class Driver:
    """Brokers are given by id. `marks` has the end of the metadata log at the start and after each step."""

    def __init__(self, settings: Settings, nodes: Nodes, relay: Relay) -> None:
        self.marks: list[int] = []
        self._settings, self._nodes, self._relay = settings, nodes, relay
        self._controller = nodes.ports[CONTROLLER]
        self._writes: dict[str, wire.Write] = {}
        self._isr_responses: dict[int, Exchange] = {}

    def close(self) -> None:
        for write in self._writes.values():
            write.close()

    # Observations

    def partition(self) -> Registration:
        """The partition as the controller has it."""
        return self._cluster().changes(TOPIC, 0)[-1].registration

    def log(self, broker: int) -> tuple[str, ...]:
        """The values in the broker's segment."""
        try:
            found = list(with_records(self._segment(broker)))
        except FileNotFoundError:
            return ()
        return tuple((each.value or b"").decode() for batch, data in found for each in records(batch, data))

    def acknowledged(self) -> tuple[str, ...]:
        return tuple(value for value, write in self._writes.items() if write.acknowledged())

    def epoch_end(self, broker: int, current_epoch: int, epoch: int) -> tuple[int, int] | str:
        return wire.epoch_end(self._nodes.ports[broker], current_epoch, epoch)

    def mark(self) -> None:
        """End a step. Raises `LabError` if the controller stalled for so long that a session expired by itself."""
        self.marks.append(self._metadata().end)
        for broker, link in self._relay.links.items():
            if link.kept and self._is_fenced(broker):
                raise LabError(f"the session of {name_of(broker)} expired out of turn", why="The machine is overloaded")

    def _metadata(self) -> metadata_log.MetadataLog:
        return metadata_log.open_log(self._nodes.directory(CONTROLLER) / metadata_log.FOLDER, CONTROLLER)

    def _cluster(self) -> Cluster:
        return replayed(metadata_log.entries(self._metadata(), []))

    def _is_fenced(self, broker: int) -> bool:
        return self._cluster().brokers[broker].is_fenced

    def _view(self, broker: int) -> Registration | None:
        """The partition as the broker has it, if it hosts a replica."""
        limit = self._relay.links[broker].metadata_limit or 0
        known = [each.registration for each in self._cluster().changes(TOPIC, 0) if each.offset < limit]
        return known[-1] if known and self._nodes.is_up(broker) and broker in known[-1].replicas else None

    def _segment(self, broker: int) -> Path:
        return self._nodes.directory(broker) / _PARTITION / f"{0:020}.log"

    def _serves(self, broker: int) -> bool:
        try:
            self.epoch_end(broker, -1, 0)
        except ConnectionError:
            return False
        return True

    def poll(self, condition: Callable[[], Found | None], seconds: float = GRACE) -> Found | None:
        """The first true value of the condition, or None when the time is up."""
        deadline = time.monotonic() + seconds
        while not (found := condition()):
            self._nodes.require_alive()
            if self._relay.failure:
                raise LabError("a message between the nodes cannot be decoded", why=self._relay.failure)
            if time.monotonic() > deadline:
                return None
            time.sleep(_POLL_SECONDS)
        return found

    def _wait(self, what: str, condition: Callable[[], Found | None]) -> Found:
        found = self.poll(condition, PATIENCE)
        if found is None:
            raise LabError(f"timed out after {PATIENCE} seconds waiting for {what}")
        return found

    # Processes and sessions

    def boot(self, replicas: Sequence[int]) -> None:
        """Start all nodes and create the partition, led by the first replica."""
        self._nodes.start(CONTROLLER, self._relay.ports)
        self._start_all()
        wire.create_topic(self._controller, replicas, self._settings.topic)
        for broker in self._relay.links:
            self.deliver_metadata(broker)

    def _start_all(self) -> None:
        for broker in self._relay.links:
            if not self._nodes.is_up(broker):
                self._launch(broker)
        for broker in self._relay.links:
            self._await_registration(broker)
            self.unfence(broker)

    def _launch(self, broker: int) -> None:
        link = self._relay.links[broker]
        if link.heartbeat:
            link.ended_epoch = link.heartbeat.broker_epoch
        link.kept, link.heartbeat, link.metadata_limit = False, None, None
        self._nodes.start(broker, self._relay.ports)

    def _await_registration(self, broker: int) -> None:
        link = self._relay.links[broker]
        self._wait(f"{name_of(broker)} to start", lambda: link.heartbeat and not link.heartbeat.wants_fence)

    def restart(self, broker: int) -> None:
        """The broker registers and recovers its log, but stays fenced."""
        self._launch(broker)
        self._await_registration(broker)
        self.deliver_metadata(broker)

    def crash(self, broker: int, kept: int | None = None) -> None:
        """SIGKILL. With `kept`, a power loss: unflushed records from that offset on are removed from the segment."""
        flushed = self._recovery_point(broker) if FLUSH in self._settings.values else 0
        self._nodes.kill(broker)
        segment = self._segment(broker)
        if kept is not None and segment.exists():
            os.truncate(segment, sum(each.size for each in batches(segment) if each.base_offset < max(kept, flushed)))

    def _recovery_point(self, broker: int) -> int:
        """The offset up to which the broker reports having flushed."""
        file = self._nodes.directory(broker) / "recovery-point-offset-checkpoint"
        self.poll(lambda: offsets_by_partition(file).get(_PARTITION, 0) >= len(self.log(broker)))
        return offsets_by_partition(file).get(_PARTITION, 0)

    def fence(self, broker: int) -> None:
        link = self._relay.links[broker]
        link.heartbeats_pass = link.kept = False
        self._wait(f"the session of {name_of(broker)} to expire", lambda: self._is_fenced(broker))

    def unfence(self, broker: int) -> None:
        link = self._relay.links[broker]
        link.heartbeats_pass = link.kept = True
        self._wait(f"{name_of(broker)} to be unfenced", lambda: not self._is_fenced(broker) and self._serves(broker))

    def deliver_metadata(self, broker: int, step: int | None = None) -> None:
        """The broker applies the metadata log as it was after that step, or all of it."""
        link = self._relay.links[broker]
        end = self._metadata().end if step is None else self.marks[step]
        link.metadata_limit = max(end, link.metadata_limit or 0)
        self._wait(f"{name_of(broker)} to apply metadata", lambda: link.heartbeat and link.heartbeat.offset >= end - 1)
        if response := self._isr_responses.pop(broker, None):
            response.deliver.set()

    # Replication

    def write(self, leader: int, value: str) -> None:
        write = self._writes[value] = wire.Write(self._nodes.ports[leader], value, self._settings.values[ACKS])
        self._wait(f"{value} to be appended", lambda: write.acknowledged() is not None or value in self.log(leader))

    def fetch(self, follower: int, leader: int, answered: bool = True) -> None:
        """Let one fetch through. Requests left over from earlier epochs fail, and do not count."""
        ours, theirs = self._view(follower), self._view(leader)
        if not (ours and theirs and ours.leader == leader and ours.leader_epoch == theirs.leader_epoch):
            return
        if follower not in theirs.replicas:
            return

        def succeeds() -> bool:
            exchange = self._forward(FETCH, follower, leader)
            if exchange is None or exchange.response is None:
                return False
            served = wire.fetch_succeeded(exchange.response, exchange.version)
            exchange.dropped = served and not answered
            exchange.deliver.set()
            return served

        what = f"{name_of(follower)} to fetch from {name_of(leader)}"
        self._wait(what, succeeds)
        self._wait(f"{what} again", lambda: self._relay.held(FETCH, follower, leader))  # it has handled the response

    def _forward(self, key: int, sender: int, receiver: int) -> Exchange | None:
        exchange = self._relay.held(key, sender, receiver)
        if exchange is not None:
            exchange.forward.set()
            self._wait(f"a response to {name_of(sender)}", lambda: exchange.response or exchange.ended)
        return exchange

    def await_isr_request(self, leader: int) -> None:
        """Wait until the leader asks for an ISR change; the request stays held."""
        if self.partition().leader == leader:
            self.poll(lambda: self._relay.held(ALTER_PARTITION, leader, CONTROLLER))

    def apply_isr_request(self, leader: int) -> None:
        """Let the leader's requests through until one is applied. Its response is held until `deliver_metadata`."""
        before = self.partition()

        def applied() -> bool:
            exchange = self._forward(ALTER_PARTITION, leader, CONTROLLER)
            if exchange is None:
                return False
            if self.partition() == before:
                exchange.deliver.set()
                return False
            self._isr_responses[leader] = exchange
            return True

        if before.leader == leader:
            self.poll(applied)

    # Admin requests

    def reassign(self, add: int | None = None, remove: int | None = None) -> None:
        staying = [each for each in self._target() if each not in (add, remove)]
        wire.reassign(self._controller, staying if add is None else [*staying, add])

    def prefer(self, broker: int) -> None:
        """Move the broker to the front of the assignment: Kafka elects the first candidate, the model any."""
        target = self._target()
        if broker in target[1:]:
            wire.reassign(self._controller, sorted(target, key=lambda each: each != broker))

    def elect(self, unclean: bool) -> None:
        wire.elect(self._controller, unclean=unclean)

    def _target(self) -> list[int]:
        partition = self.partition()
        return [each for each in partition.replicas if each not in partition.removing]

    # After the trace

    def recover(self) -> tuple[str, ...]:
        """End all faults, wait until every replica is in sync, and return what a consumer reads."""
        self._relay.open()
        self._start_all()

        def read() -> list[tuple[str, ...]] | None:
            partition = self.partition()
            if partition.leader < 0 or set(partition.isr) != set(partition.replicas):
                return None
            values = wire.consume(self._nodes.ports[partition.leader])
            return [values] if values is not None and all(self.log(each) == values for each in partition.isr) else None

        (values,) = self._wait("all replicas to be in sync", read)
        for broker in self._relay.links:
            self.deliver_metadata(broker)
        self.poll(lambda: all(write.acknowledged() is not None for write in self._writes.values()))
        return values
