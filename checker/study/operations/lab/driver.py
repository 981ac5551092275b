"""The operations with which `tidegauge lab` forces a counterexample's steps on real Kafka brokers.

Real brokers act when they please, so they talk through a proxy, the relay, which holds each fetch and each request for
an ISR change (AlterPartition). For the step "B fetches from A", `fetch` takes B's held request, lets it through, hands
B the response, and waits for B's next request as the sign that B is done. Each step is translated elsewhere into such
calls, including calls of the methods with an underscore.

A held request is an `Exchange`: `forward.set()` sends it on, `deliver.set()` releases its response, and `_abandon()`
breaks the sender's connection. All of this lasts while `relay.holding` is true, which is until `recover`.

A broker's `link` controls what it and the controller hear of each other:

- Its heartbeats arrive if `heartbeats_pass`. While the link is `kept`, the relay also repeats the last heartbeat (or
  `_repeated`, if set), so that even a crashed broker keeps its session until the trace fences it.
- It sees the metadata log below `metadata_limit`. A starting broker has no limit, until its first `deliver_metadata`.
- `_asked_to_stop` shows that it has asked for a controlled shutdown. It gets the answer only once `_may_stop` is set.

The driver does not know the model. An operation that does not apply, such as a fetch from a broker that does not lead,
is skipped (`_note_unforced_step`), so a run can continue after Kafka has departed from the trace.
`_record_intervention` notes an artificial fault for the report.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from tidegauge.checker.study.operations.disk.cluster import Registration
from tidegauge.checker.study.operations.lab import wire
from tidegauge.checker.study.operations.lab.cluster import RunningCluster
from tidegauge.checker.study.operations.lab.consumer import MARKER, JavaConsumer
from tidegauge.checker.study.operations.lab.nodes import LabError, Nodes
from tidegauge.checker.study.operations.lab.properties import History
from tidegauge.checker.study.operations.lab.relay import ALTER_PARTITION, FETCH, Exchange, Relay
from tidegauge.checker.study.operations.lab.settings import CONTROLLER, RESET, TOPIC, Settings, name_of

_OFFSET_OUT_OF_RANGE: Final = 1
_ISR_REQUEST_SECONDS: Final = 2
#: What Partition logs once it has handled an AlterPartition response. No request shows that.
_ISR_RESPONSE_LOGGED: Final = re.compile("ISR updated to|Failed to alter partition to")


class Driver(RunningCluster):
    """Forces faults through the relay.

    Of the inherited methods, `_wait` raises if its condition stays false, whereas `poll` gives up sooner and returns
    None. `partition()` is the controller's view, and `marks` has the end of the metadata log after each step.
    """

    def __init__(self, settings: Settings, nodes: Nodes, relay: Relay) -> None:
        super().__init__(settings, nodes)
        self._relay = relay
        # The responses that are being held back: by leader, and by follower and leader.
        self._isr_responses: dict[int, Exchange] = {}
        self._fetch_responses: dict[tuple[int, int], Exchange] = {}
        # The requests that are set aside, to arrive in a later step.
        self._late_isr_requests: dict[frozenset[int], Exchange] = {}  # by the followers that they add or remove
        self._late_fetches: dict[int, Exchange] = {}
        self._failed_disks: dict[int, Path] = {}
        self._consumer: JavaConsumer | None = None

    def close(self) -> None:
        super().close()
        if self._consumer:
            self._consumer.close()

    def mark(self) -> None:
        """End a step. Raises `LabError` if the controller stalled for so long that a session expired by itself."""
        super().mark()
        for broker, link in self._relay.links.items():
            if link.kept and self._is_fenced(broker):
                raise LabError(f"the session of {name_of(broker)} expired out of turn", why="The machine is overloaded")

    def _require_working(self) -> None:
        super()._require_working()
        if self._relay.failure:
            raise LabError("a message between the nodes cannot be decoded", why=self._relay.failure)

    def _get_broker_view(self, broker: int) -> Registration | None:
        """Return the partition as last delivered to the broker, or None if the broker is down or has no replica."""
        limit = self._relay.links[broker].metadata_limit or 0  # without a limit, no delivery has been made
        applied_states = [
            change.registration for change in self._replay_metadata().changes(TOPIC, 0) if change.offset < limit
        ]
        return (
            applied_states[-1]
            if applied_states and self._nodes.is_up(broker) and broker in applied_states[-1].replicas
            else None
        )

    # Processes and sessions

    def boot(self, replicas: Sequence[int]) -> None:
        """Start all nodes and create the partition, led by the first replica."""
        self._nodes.start(CONTROLLER, self._relay.ports)
        self._start_all()
        wire.create_topic(self._controller, replicas, self._settings.topic)
        for broker in sorted(self._settings._two_disks):
            self.deliver_metadata(broker)
            self._await_directory(broker)
        # The leader comes last, so that its lag timer starts last.
        for broker in sorted(self._brokers, key=lambda node: node == replicas[0]):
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
        # Have the relay ignore late heartbeats of the old process.
        if link.heartbeat:
            link.ended_epoch = link.heartbeat.broker_epoch
        # Reset the link for the new process. While the relay holds messages, a shutdown must wait for `_stop`.
        link.kept = False
        link.heartbeat = None
        link.metadata_limit = None
        link._repeated = None
        link._asked_to_stop = False
        link._may_stop = not self._relay.holding
        self._nodes.start(broker, self._relay.ports)

    def _await_registration(self, broker: int) -> None:
        link = self._relay.links[broker]
        self._wait(f"{name_of(broker)} to start", lambda: link.heartbeat and not link.heartbeat.wants_fence)

    def restart(self, broker: int) -> None:
        """Start a broker again. It registers and recovers its log, but stays fenced."""
        if broker in self._failed_disks:
            self._remove_failed_directory(broker, is_replaced=True)
        self._launch(broker)
        self._await_registration(broker)
        if broker in self._settings._two_disks:
            self._await_directory(broker)
        self.deliver_metadata(broker)

    def fence(self, broker: int) -> None:
        link = self._relay.links[broker]
        # Only a heartbeat tells the controller of the failed directory, so let those pass before the session ends.
        if link.kept and broker in self._failed_disks:
            link.heartbeats_pass = True
            self._wait(
                "the failure to be reported", lambda: len(self._replay_metadata().brokers[broker].directories) == 1
            )
        link.heartbeats_pass = link.kept = False
        self._wait(f"the session of {name_of(broker)} to expire", lambda: self._is_fenced(broker))

    def unfence(self, broker: int) -> None:
        link = self._relay.links[broker]
        link.heartbeats_pass = link.kept = True
        self._wait(
            f"{name_of(broker)} to be unfenced", lambda: not self._is_fenced(broker) and self._is_serving(broker)
        )

    def deliver_metadata(self, broker: int, step: int | None = None) -> None:
        """Do `_send_metadata`, and then release any held response to the broker's AlterPartition request."""
        self._send_metadata(broker, step)
        if response := self._isr_responses.pop(broker, None):
            response.deliver.set()

    def _send_metadata(self, broker: int, step: int | None = None) -> None:
        """Let the broker apply the metadata log as it was after that step of the trace, or else all of it."""
        link = self._relay.links[broker]
        end = self._metadata().end if step is None else self.marks[step]
        link.metadata_limit = max(end, link.metadata_limit or 0)
        self._wait(f"{name_of(broker)} to apply metadata", lambda: link.heartbeat and link.heartbeat.offset >= end - 1)

    def _deliver_all_metadata(self) -> None:
        """Bring every running broker up to date, and release the held AlterPartition responses too.

        A leader that has read an ISR change logs nothing when the response comes. If that stayed held, a later
        `_answer_isr_request` would wait in vain for the log line, for so long that followers would count as lagging.
        """
        for broker in filter(self._nodes._is_running, self._brokers):
            self.deliver_metadata(broker)

    def _begin_shutdown(self, broker: int) -> None:
        """Send SIGTERM. The broker asks the controller for a shutdown, and runs on while the response is withheld."""
        link = self._relay.links[broker]
        link.kept = False
        self._nodes._terminate(broker)
        self._wait(f"{name_of(broker)} to ask for a shutdown", lambda: link._asked_to_stop)
        link.heartbeats_pass = False

    def _stop(self, broker: int) -> None:
        """Complete a clean shutdown, by letting the controller's permission reach the broker."""
        self._relay.links[broker]._may_stop = True
        if broker not in self._nodes._stopping:
            self._nodes._terminate(broker)
        self._wait(f"{name_of(broker)} to stop", lambda: self._nodes._has_exited(broker))
        self._nodes.kill(broker)

    # Log directories

    def _await_directory(self, broker: int) -> None:
        """Wait until a broker with several directories has told the controller which of them has its replica."""

        def is_known() -> bool:
            partition = self.partition()
            assigned = dict(zip(partition.replicas, partition.directories, strict=True))
            return broker not in assigned or assigned[broker] in self._replay_metadata().brokers[broker].directories

        self._wait(f"{name_of(broker)} to report the directory of its replica", is_known)

    def _begin_move(self, broker: int) -> None:
        """Start to move the broker's replica to its other directory, and wait until the controller has accepted that.

        Kafka fills a copy there (the future log). The throttle makes that copy fall behind the records written later.
        """
        wire.throttle_moves(self._controller, broker)
        self._deliver_all_metadata()
        before = self.partition().directories
        (target,) = set(self._nodes._disks[broker]) - {self._disk(broker)}
        wire.move_replica(self._nodes.ports[broker], str(target.resolve()))
        self._record_intervention("admin-request", f"the replica of {name_of(broker)} is moved at one byte per second")
        self._wait("the controller to accept the new directory", lambda: self.partition().directories != before)

    def _fail_directory(self, broker: int) -> None:
        """Break the replica's directory, and wait until the broker notices. The controller hears of it in `fence`."""
        link = self._relay.links[broker]
        disk = self._disk(broker)
        # Keep the session alive with the last heartbeat from before the failure.
        link._repeated = link.heartbeat
        link.heartbeats_pass = False
        disk.rename(disk.with_suffix(".failed"))
        disk.touch()
        self._failed_disks[broker] = disk
        self._record_intervention(
            "failed-disk", f"one of the two log directories of {name_of(broker)} was replaced by a file"
        )
        # The broker notices at its next checkpoint. Only the query's error matters, and -1 skips the epoch check.
        self._wait(
            f"{name_of(broker)} to notice",
            lambda: self.epoch_end(broker, current_epoch=-1, epoch=0) == wire.STORAGE_ERROR,
        )

    def _remove_failed_directory(self, broker: int, is_replaced: bool) -> None:
        self._stop(broker)
        disk = self._failed_disks.pop(broker)
        disk.unlink()
        if not is_replaced:
            self._nodes._disks[broker].remove(disk)
        what = "replaced by a new, formatted one" if is_replaced else "removed from log.dirs"
        self._record_intervention(
            "edited-file", f"{name_of(broker)} was stopped cleanly, and its failed directory {what}"
        )

    # Replication

    def fetch(self, follower: int, leader: int, answered: bool = True) -> None:
        """Let fetches through until one succeeds, and lose its response unless `answered`.

        Requests left over from earlier epochs fail, and do not count. Nor does a divergence that removes no record:
        Kafka needs that extra fetch to drop an empty epoch, which the model drops as soon as a broker follows.
        """
        self._fetch(follower, leader, answered)

    def _replicate(self, leader: int, follower: int, value: str) -> None:
        """Write a value, and let the follower fetch until the producer has its response."""

        def is_answered() -> bool:
            self.fetch(follower, leader)
            return self._writes[value].acknowledged() is not None

        self.write(leader, value)
        self._wait(f"a response to the producer of {value}", is_answered)

    def _fetch_diverging(self, follower: int, leader: int) -> None:
        """Like `fetch`, but a response that reports a divergence counts even if it removes no record."""
        self._fetch(follower, leader, diverges=True)

    def _restart_log(self, follower: int, leader: int) -> None:
        """Let through the fetch that shows the follower that its log ends below the leader's log start."""
        if self._log_start(leader) > self._log_end(follower):
            self._fetch(follower, leader, error=_OFFSET_OUT_OF_RANGE)
        else:
            self._note_unforced_step(
                f"the log of {name_of(follower)} did not end below the log start of {name_of(leader)}"
            )

    def _fetch(self, follower: int, leader: int, answered: bool = True, diverges: bool = False, error: int = 0) -> None:
        self._serve_fetch(follower, leader, diverges, error)
        self._answer_fetch(follower, leader, is_lost=not answered)

    def _serve_fetch(self, follower: int, leader: int, diverges: bool = False, error: int = 0) -> None:
        """Let the leader handle one fetch, and hold the response until `_answer_fetch`."""
        self._answer_fetch(follower, leader)  # release any response of an earlier epoch, which the follower ignores
        follower_view = self._get_broker_view(follower)
        leader_view = self._get_broker_view(leader)
        views_agree = (
            follower_view
            and leader_view
            and follower_view.leader == leader
            and follower_view.leader_epoch == leader_view.leader_epoch
        )
        if not (views_agree and leader_view and follower in leader_view.replicas):
            self._note_unforced_step(f"{name_of(follower)} was not a follower of {name_of(leader)} in the same epoch")
            return

        def succeeds() -> bool:
            exchange = self._forward(FETCH, follower, leader)
            if exchange is None or exchange.response is None:
                return False
            code, truncation_offset = wire.fetch_outcome(exchange.response, exchange.version)  # -1 if the logs agree
            # Hold a response that counts, as `fetch` defines it. Deliver any other, so that the follower tries again.
            if code in (0, error) and (diverges or truncation_offset < self._log_end(follower)):
                self._fetch_responses[follower, leader] = exchange
                return True
            exchange.deliver.set()
            return False

        self._wait(f"{name_of(follower)} to fetch from {name_of(leader)}", succeeds)

    def _answer_fetch(self, follower: int, leader: int, is_lost: bool = False) -> None:
        """Deliver or drop the held response. The follower's next request shows that it has handled the response."""
        exchange = self._fetch_responses.pop((follower, leader), None)
        if exchange is None or exchange.ended:
            return
        exchange.dropped = is_lost
        exchange.deliver.set()
        if self._nodes.is_up(leader):
            what = f"{name_of(follower)} to fetch from {name_of(leader)} again"
            self._wait(what, lambda: self._relay.held(FETCH, follower, leader))
        else:
            # The leader is down, so watch the follower's log instead.
            self.poll(lambda: self._log_end(follower) >= wire.fetched_end(exchange.response or b"", exchange.version))
        if is_lost:
            self._record_intervention("lost-message", f"a fetch response from {name_of(leader)} to {name_of(follower)}")

    def _delay_fetch(self, follower: int, leader: int) -> None:
        """Set a fetch aside for `_deliver_late_fetch`, and break its connection.

        The first request may be left over from an earlier epoch, so the one after it is kept.
        """
        self._late_fetches.pop(follower, None)
        for _ in range(2):
            if exchange := self.poll(lambda: self._relay.held(FETCH, follower, leader)):
                exchange._abandon()
                self._late_fetches[follower] = exchange
        if follower not in self._late_fetches:
            self._note_unforced_step(f"{name_of(follower)} sent no fetch to {name_of(leader)}")
            return
        self._record_intervention(
            "lost-message", f"the connection of {name_of(follower)} to {name_of(leader)} broke during a fetch"
        )

    def _deliver_late_fetch(self, follower: int) -> None:
        self._deliver_late(self._late_fetches.pop(follower, None), "a fetch")

    def _deliver_late(self, exchange: Exchange | None, what: str) -> None:
        if exchange is None:
            self._note_unforced_step(f"{what} was to arrive late, but none had been kept")
            return
        self._pass_on(exchange)
        exchange.deliver.set()
        if exchange._abandoned:
            self._record_intervention(
                "late-request", f"{what} of {name_of(exchange.sender)} arrived after its connection had closed"
            )

    def _forward(self, key: int, sender: int, receiver: int) -> Exchange | None:
        exchange = self._relay.held(key, sender, receiver)
        if exchange is not None:
            self._pass_on(exchange)
        return exchange

    def _pass_on(self, exchange: Exchange) -> None:
        exchange.forward.set()
        self._wait(f"a response to {name_of(exchange.sender)}", lambda: exchange.response or exchange.ended)

    # ISR changes

    def await_isr_request(self, leader: int) -> None:
        """Wait until the leader asks for an ISR change; the request stays held."""
        leads = self.partition().leader == leader
        if leads and not self.poll(lambda: self._relay.held(ALTER_PARTITION, leader, CONTROLLER)):
            self._note_unforced_step(f"{name_of(leader)} asked for no ISR change")

    def _prompt_expansion(self, follower: int, leader: int) -> None:
        """Make the leader ask to add the follower to the ISR, unless it has just asked.

        Kafka asks only while it serves a fetch. The trace has no fetch here, so the follower must not get the response.
        """
        if not self.poll(lambda: self._relay.held(ALTER_PARTITION, leader, CONTROLLER), _ISR_REQUEST_SECONDS):
            self.fetch(follower, leader, answered=False)

    def apply_isr_request(self, leader: int) -> None:
        """Let the leader's requests through until one is applied. Its response is held until `deliver_metadata`."""
        old_partition = self.partition()

        def applied() -> bool:
            exchange = self._forward(ALTER_PARTITION, leader, CONTROLLER)
            if exchange is None:
                return False
            # The request has changed nothing, so answer it and wait for the next.
            if self.partition() == old_partition:
                exchange.deliver.set()
                return False
            self._isr_responses[leader] = exchange
            return True

        if old_partition.leader == leader:
            self.poll(applied)

    def _refuse_isr_request(self, leader: int) -> None:
        """Let through one request that the controller is expected to refuse, and hold its response."""
        if exchange := self.poll(lambda: self._forward(ALTER_PARTITION, leader, CONTROLLER)):
            self._isr_responses[leader] = exchange
        else:
            self._note_unforced_step(f"{name_of(leader)} had no AlterPartition request to refuse")

    def _clear_isr_request(self, leader: int) -> None:
        """Get a held request out of the way, if there is one: forward it, and deliver its response at once."""
        if exchange := self._forward(ALTER_PARTITION, leader, CONTROLLER):
            exchange.deliver.set()

    def _answer_isr_request(self, leader: int) -> None:
        """Deliver the held response without new metadata, and wait until the leader logs that it has handled it."""
        if response := self._isr_responses.pop(leader, None):
            output_length = len(self._nodes._output(leader))
            response.deliver.set()
            self.poll(lambda: _ISR_RESPONSE_LOGGED.search(self._nodes._output(leader), output_length))
        else:
            self._note_unforced_step(f"no AlterPartition response to {name_of(leader)} was held")

    def _keep_isr_request(self, leader: int, changed: frozenset[int]) -> None:
        """Remember the held request, for which its leader is about to stop waiting."""
        if exchange := self._relay.held(ALTER_PARTITION, leader, CONTROLLER):
            self._late_isr_requests[changed] = exchange

    def _interrupt_isr_request(self, leader: int, changed: frozenset[int]) -> None:
        """Break the leader's connection so that it sends its request again, and keep the first copy to arrive late."""
        self._keep_isr_request(leader, changed)
        if exchange := self._relay.held(ALTER_PARTITION, leader, CONTROLLER) or self._isr_responses.pop(leader, None):
            exchange._abandon()
            self._record_intervention(
                "retry", f"the connection of {name_of(leader)} broke, and it sent AlterPartition again"
            )
            self.poll(lambda: self._relay.held(ALTER_PARTITION, leader, CONTROLLER))
        else:
            self._note_unforced_step(f"{name_of(leader)} had no AlterPartition request to retry")

    def _deliver_late_isr_request(self, changed: frozenset[int]) -> None:
        self._deliver_late(self._late_isr_requests.pop(changed, None), "an AlterPartition request")

    # The Java consumer

    def _start_consumer(self) -> None:
        ports = [self._relay.ports[broker] for broker in self._brokers]
        self._consumer = JavaConsumer(self._nodes, ports, self._settings.values[RESET])
        self._history.consumer = self._consumer.consumed
        self._consumer.poll()  # returns once its JVM has started

    def _consume(self, broker: int, offset: int | None = None) -> None:
        """Let the consumer poll only this broker until it has read the offset or, without one, has sent a fetch."""
        consumer = self._consumer
        relay = self._relay
        assert consumer is not None
        relay._consumer_reaches = broker
        relay._consumer_fetched = False
        self._record_intervention("lost-message", f"the consumer's requests to any broker but {name_of(broker)}")

        def is_done() -> bool:
            consumed = consumer.poll()
            return bool(consumed.error) or (relay._consumer_fetched if offset is None else offset in consumed.records)

        self.poll(is_done)
        relay._consumer_reaches = None

    # After the trace

    def recover(self) -> tuple[str, ...]:
        """End all faults, bring every broker back, and return the values that can still be read."""
        self._inform_elected_leader()
        self._relay.open()
        for broker in list(self._failed_disks):
            self._relay.links[broker].kept = False
            self._remove_failed_directory(broker, is_replaced=True)
        for broker in list(self._nodes._stopping):
            self._stop(broker)
        self._start_all()
        values = self._read_back()
        for broker in self._relay.links:
            self.deliver_metadata(broker)
        return values

    def _inform_elected_leader(self) -> None:
        """A leader that has yet to hear of its election could still fetch the records that the trace says it lacks."""
        leader = self.partition().leader
        if leader in self._relay.links and self._nodes._is_running(leader):
            view = self._get_broker_view(leader)
            if view and view.leader != leader:
                self._send_metadata(leader)

    def _finish(self) -> History:
        """Write a marker record for any consumer, wait until it resumes or fails, and return the run's history."""
        if consumer := self._consumer:
            marker = self._send(self.partition().leader, MARKER)
            try:
                self._wait("the consumer to resume", lambda: consumer.poll().error or consumer.has_resumed)
            finally:
                marker.close()
        return super()._finish()
