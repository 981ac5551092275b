"""A TCP proxy in front of every Kafka node, with which `tidegauge lab` makes real brokers follow a counterexample.

A counterexample needs its messages in an exact order, which pausing processes cannot achieve. Suppose that a step says
"broker 2 fetches from broker 1, and the response is lost". The fetch is waiting here, and `held(FETCH, 2, 1)` returns
it as an `Exchange`. Setting `forward` lets broker 1 answer. Setting `dropped` and then `deliver` closes the connection
in place of the response.

Each connection has a thread, in which `_respond` sorts the requests. Replica fetches and AlterPartition requests wait
in `_hold`. Heartbeats and fetches of the metadata log obey the switches in the broker's `Link`, which the lab sets from
its own thread. The relay delays, drops, shortens and repeats messages, but never invents one.
"""

from __future__ import annotations

import contextlib
import re
import select
import socket
import threading
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Final

from tidegauge.checker.study.operations.disk.encoding import Decoder, Malformed
from tidegauge.checker.study.operations.lab import wire
from tidegauge.checker.study.operations.lab.consumer import CLIENT_ID
from tidegauge.checker.study.operations.lab.settings import CONTROLLER, HOST

# Kafka's API keys.
FETCH: Final = 1
ALTER_PARTITION: Final = 56
HEARTBEAT: Final = 63

#: The client ids of a broker's controller channels, metadata fetcher and replica fetcher.
_SENDER: Final = re.compile(rb"(?:raft-client-|broker-)?(\d)(?:-fetcher-\d+)?")
_POLL_SECONDS: Final = 0.05
_METADATA_SECONDS: Final = 0.3
_REPEAT_SECONDS: Final = 1.0


@dataclass(frozen=True, slots=True)
class Heartbeat:
    """`offset` is that of the last metadata record that the broker has applied. A starting broker `wants_fence`."""

    frame: bytes
    broker_epoch: int
    offset: int
    wants_fence: bool


@dataclass(slots=True)
class Link:
    """The switches that decide what one broker and the controller hear of each other."""

    heartbeats_pass: bool = True
    # Whether the relay repeats the last heartbeat, so that the session lasts until a step of the trace ends it.
    kept: bool = False
    # If set, the broker receives only the metadata records below this offset.
    metadata_limit: int | None = None
    # The broker's latest heartbeat, whether or not it was forwarded.
    heartbeat: Heartbeat | None = None
    # Heartbeats up to this broker epoch come from a process that has been replaced, and are dropped.
    ended_epoch: int = -1
    # An older heartbeat to repeat instead, while the controller must not yet hear of a failed disk.
    _repeated: Heartbeat | None = field(default=None, kw_only=True)
    # Whether a heartbeat that asks for a controlled shutdown has reached the controller.
    _asked_to_stop: bool = field(default=False, kw_only=True)
    # Whether the broker may get the response to that heartbeat, and so go on with its shutdown.
    _may_stop: bool = field(default=False, kw_only=True)


@dataclass(slots=True, eq=False)
class Exchange:
    """A held request. Setting `forward` sends it on; `deliver` then returns its response, unless that is `dropped`.
    An `_abandoned` request has outlived its sender's connection."""

    key: int
    version: int
    sender: int
    receiver: int
    client: socket.socket
    response: bytes | None = None
    dropped: bool = False
    ended: bool = False
    forward: threading.Event = field(default_factory=threading.Event)
    deliver: threading.Event = field(default_factory=threading.Event)
    _abandoned: bool = field(default=False, kw_only=True)

    def _abandon(self) -> None:
        """Close the sender's connection, as a proxy might, and keep the request."""
        self._abandoned = True
        with contextlib.suppress(OSError):
            self.client.shutdown(socket.SHUT_RDWR)


class Relay:
    """`ports` has, for each node, the port at which the others reach it. Replica fetches and AlterPartition requests
    are held as long as `holding` is true. So long, too, the Java consumer can reach only one broker."""

    def __init__(self, targets: Mapping[int, int]) -> None:
        self.links = {node: Link() for node in targets if node != CONTROLLER}
        self.holding = True
        self.failure = ""
        # The only broker that the lab's consumer may talk to for now, and whether it has sent a fetch there.
        self._consumer_reaches: int | None = None
        self._consumer_fetched = False
        self._targets = targets
        self._exchanges: list[Exchange] = []
        self._closed = threading.Event()
        self._listeners = {socket.create_server((HOST, 0)): node for node in targets}
        self.ports: dict[int, int] = {node: listener.getsockname()[1] for listener, node in self._listeners.items()}
        self._acceptor = _spawn(self._accept)
        for link in self.links.values():
            _spawn(self._keep_session, link)

    def held(self, key: int, sender: int, receiver: int) -> Exchange | None:
        """A request that has not been forwarded, and whose sender is still waiting."""
        matches = (
            exchange
            for exchange in self._exchanges
            if (exchange.key, exchange.sender, exchange.receiver) == (key, sender, receiver)
        )
        return next(
            (exchange for exchange in matches if not exchange.forward.is_set() and not _has_hung_up(exchange.client)),
            None,
        )

    def open(self) -> None:
        """Let all messages through from now on."""
        self.holding = False
        for link in self.links.values():
            link.heartbeats_pass = True
            link.metadata_limit = None
            link._may_stop = True

    def close(self) -> None:
        self._closed.set()
        self._acceptor.join()
        for listener in self._listeners:
            listener.close()

    def _accept(self) -> None:
        while not self._closed.is_set():
            for listener in select.select(list(self._listeners), [], [], _POLL_SECONDS)[0]:
                with contextlib.suppress(ConnectionError):
                    _spawn(self._serve, listener.accept()[0], self._listeners[listener])

    def _serve(self, client: socket.socket, receiver: int) -> None:
        """Kafka handles the requests of a connection one at a time, and so does this."""
        with client, contextlib.suppress(OSError, Malformed), wire.connect(self._targets[receiver]) as server:
            while not self._closed.is_set():
                try:
                    response = self._respond(wire.receive_frame(client), client, server, receiver)
                except ValueError as error:  # a message version that kafka-python does not know
                    self.failure = str(error)
                    return
                if response is not None:
                    wire.send_frame(client, response)

    def _respond(self, frame: bytes, client: socket.socket, server: socket.socket, receiver: int) -> bytes | None:
        """Forward, hold or drop one request. Return the response for its sender, or None to leave it waiting."""
        request = Decoder(frame)
        # the header: API key, version and correlation id
        key, version, _ = map(request.number, "hhi")
        client_id = request.take(max(request.number("h"), 0))
        # Disconnect the lab's consumer from every broker but the one from which the trace has it read.
        if client_id == CLIENT_ID.encode() and self.holding:
            if receiver != self._consumer_reaches:
                raise ConnectionAbortedError
            self._consumer_fetched |= key == FETCH
        sender_match = _SENDER.fullmatch(client_id)
        sender = int(sender_match[1]) if sender_match else CONTROLLER
        link = self.links.get(sender)
        # Only brokers have links, so requests of clients and of the controller pass freely.
        if link is None:
            return _round_trip(server, frame)
        if key == HEARTBEAT:
            return _forward_heartbeat(link, request, frame, server)
        if key == FETCH and receiver == CONTROLLER:
            return self._forward_metadata_fetch(link, frame, version, server)
        if key in (FETCH, ALTER_PARTITION) and self.holding:
            return self._hold(Exchange(key, version, sender, receiver, client), frame, server)
        return _round_trip(server, frame)

    def _forward_metadata_fetch(self, link: Link, frame: bytes, version: int, server: socket.socket) -> bytes:
        """Forward a fetch of the metadata log, and cut from the response what the broker must not know yet."""
        # A limit raised during the round trip must not apply: the response may have only some of the batches below it.
        earlier_limit = link.metadata_limit
        response = _round_trip(server, frame)
        limit = link.metadata_limit if earlier_limit is None else earlier_limit
        shortened = response if limit is None else wire.shorten_fetch(response, version, limit)
        if shortened != response:
            self._closed.wait(_METADATA_SECONDS)  # the broker asks again at once
        return shortened

    def _hold(self, exchange: Exchange, frame: bytes, server: socket.socket) -> bytes:
        """Wait for the lab's permission twice: to forward the request, and to return the response."""
        self._exchanges.append(exchange)
        try:
            self._await(exchange.forward, exchange)
            exchange.response = _round_trip(server, frame)
            self._await(exchange.deliver, exchange)
            if exchange.dropped:
                raise ConnectionAbortedError
            return exchange.response
        finally:
            exchange.ended = True

    def _await(self, event: threading.Event, exchange: Exchange) -> None:
        """Wait for the event, or until the relay lets everything through. Abort if it closes, or the sender hangs up.

        An abandoned request is meant to arrive late, so it keeps waiting even without a sender or after `open`.
        """
        while (self.holding or exchange._abandoned) and not event.wait(_POLL_SECONDS):
            if self._closed.is_set() or (_has_hung_up(exchange.client) and not exchange._abandoned):
                raise ConnectionAbortedError

    def _keep_session(self, link: Link) -> None:
        """Resend a broker's heartbeat every second while its link is `kept`, so that its session does not expire."""
        while not self._closed.wait(_REPEAT_SECONDS):
            heartbeat = link._repeated or link.heartbeat
            if link.kept and heartbeat and not heartbeat.wants_fence:
                with contextlib.suppress(OSError), wire.connect(self._targets[CONTROLLER]) as server:
                    _round_trip(server, heartbeat.frame)


def _forward_heartbeat(link: Link, request: Decoder, frame: bytes, server: socket.socket) -> bytes | None:
    """Remember a heartbeat, and forward it if the link allows. Return None to leave the broker without a response."""
    # skip the header's tagged fields
    request.tagged()
    _, broker_epoch, offset, wants_fence, wants_shutdown = map(request.number, "iqqbb")
    if broker_epoch <= link.ended_epoch:
        return None
    link.heartbeat = Heartbeat(frame, broker_epoch, offset, bool(wants_fence))
    # A heartbeat that asks to be fenced cannot unfence the broker, so it always passes.
    if not (link.heartbeats_pass or wants_fence or (wants_shutdown and link._may_stop)):
        return None
    response = _round_trip(server, frame)
    link._asked_to_stop |= bool(wants_shutdown)
    # Withhold the answer to a request for shutdown until the lab lets the broker stop.
    return response if link._may_stop or not wants_shutdown else None


def _spawn(function: Callable[..., None], *arguments: object) -> threading.Thread:
    thread = threading.Thread(target=function, args=arguments, daemon=True)
    thread.start()
    return thread


def _round_trip(server: socket.socket, frame: bytes) -> bytes:
    wire.send_frame(server, frame)
    return wire.receive_frame(server)


def _has_hung_up(client: socket.socket) -> bool:
    try:
        return not client.recv(1, socket.MSG_PEEK | socket.MSG_DONTWAIT)
    except BlockingIOError:
        return False
    except OSError:
        return True
