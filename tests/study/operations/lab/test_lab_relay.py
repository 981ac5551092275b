"""The relay, with the test as both the sending and the receiving node."""

from __future__ import annotations

import contextlib
import select
import socket
import struct
import time

import pytest

from tidegauge.checker.study.operations.lab.relay import ALTER_PARTITION, FETCH, HEARTBEAT, Relay
from tidegauge.checker.study.operations.lab.settings import CONTROLLER, HOST
from tidegauge.checker.study.operations.lab.wire import connect, receive_frame, send_frame, shorten_fetch


@contextlib.contextmanager
def connected(receiver):
    with socket.create_server((HOST, 0)) as node:
        relay = Relay(dict.fromkeys((CONTROLLER, 1, 2), node.getsockname()[1]))
        with contextlib.closing(relay), connect(relay.ports[receiver]) as client, node.accept()[0] as server:
            server.settimeout(120)
            yield relay, client, server


def request(key, client_id, body=b""):
    return struct.pack(">hhih", key, 1, 7, len(client_id)) + client_id + b"\0" + body


def eventually(condition):
    deadline = time.monotonic() + 120
    while not (found := condition()):
        assert time.monotonic() < deadline
        time.sleep(0.01)
    return found


def test_a_fetch_and_its_response_are_held_separately():
    fetch = request(FETCH, b"broker-2-fetcher-0")
    with connected(1) as (relay, client, server):
        send_frame(client, fetch)
        exchange = eventually(lambda: relay.held(FETCH, 2, 1))
        assert not select.select([server], [], [], 0.1)[0]
        exchange.forward.set()
        assert receive_frame(server) == fetch
        send_frame(server, b"records")
        assert not select.select([client], [], [], 0.1)[0]
        exchange.deliver.set()
        assert receive_frame(client) == b"records"


def test_the_held_fetch_of_a_killed_broker_is_never_sent():
    with connected(1) as (relay, client, server):
        send_frame(client, request(FETCH, b"broker-2-fetcher-0"))
        eventually(lambda: relay.held(FETCH, 2, 1))
        client.close()
        assert server.recv(1) == b""
        assert relay.held(FETCH, 2, 1) is None


def test_an_abandoned_request_outlives_its_connection_and_arrives_only_on_demand():
    alter = request(ALTER_PARTITION, b"1")
    with connected(CONTROLLER) as (relay, client, server):
        send_frame(client, alter)
        exchange = eventually(lambda: relay.held(ALTER_PARTITION, 1, CONTROLLER))
        exchange._abandon()
        assert client.recv(1) == b""
        assert relay.held(ALTER_PARTITION, 1, CONTROLLER) is None
        relay.open()
        assert not select.select([server], [], [], 0.2)[0]
        exchange.forward.set()
        assert receive_frame(server) == alter


def test_a_broker_that_shuts_down_gets_no_response_until_it_may_stop():
    leaving = request(HEARTBEAT, b"1", struct.pack(">iqqbb", 1, 5, 9, 0, 1))
    with connected(CONTROLLER) as (relay, client, server):
        send_frame(client, leaving)
        send_frame(client, request(0, b"1"))
        for response in (b"withheld", b"next"):
            receive_frame(server)
            send_frame(server, response)
        assert (receive_frame(client), relay.links[1]._asked_to_stop) == (b"next", True)
        relay.links[1].heartbeats_pass, relay.links[1]._may_stop = False, True
        send_frame(client, leaving)
        assert receive_frame(server) == leaving
        send_frame(server, b"stop")
        assert receive_frame(client) == b"stop"


def test_the_consumer_reaches_only_the_chosen_broker():
    fetch = request(FETCH, b"lab-consumer")
    with connected(1) as (relay, client, server):
        relay._consumer_reaches = 1
        send_frame(client, fetch)
        assert receive_frame(server) == fetch
        send_frame(server, b"records")
        assert receive_frame(client) == b"records"
        relay._consumer_reaches = 2
        send_frame(client, fetch)
        assert server.recv(1) == b""


def test_a_fenced_broker_can_start_but_not_unfence_itself():
    running, starting = (request(HEARTBEAT, b"1", struct.pack(">iqqbb", 1, 5, 9, fence, 0)) for fence in (0, 1))
    with connected(CONTROLLER) as (relay, client, server):
        relay.links[1].heartbeats_pass = False
        send_frame(client, running)
        send_frame(client, starting)
        assert receive_frame(server) == starting
        assert relay.links[1].heartbeat.offset == 9


def fetch_response(offsets, high_watermark):
    """Version 17, with one partition; a batch is its offset, its length and one byte."""
    batches = b"".join(struct.pack(">qib", offset, 1, 0) for offset in offsets)
    head = struct.pack(">ibihib16sb", 7, 0, 0, 0, 0, 2, b"t" * 16, 2)
    return head + struct.pack(">ihqqqbib", 0, 0, high_watermark, -1, 0, 0, -1, len(batches) + 1) + batches + b"\0\0\0"


@pytest.mark.parametrize(
    ("limit", "committed", "kept"), [(3, 9, []), (5, 9, [3]), (8, 8, [3, 5]), (9, 9, [3, 5, 8]), (8, 5, [])]
)
def test_metadata_is_delivered_up_to_the_limit_and_all_at_once(limit, committed, kept):
    assert shorten_fetch(fetch_response([3, 5, 8], committed), 17, limit) == fetch_response(kept, committed)
