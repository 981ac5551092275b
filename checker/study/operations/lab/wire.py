"""Sends single Kafka requests to one node for `tidegauge lab`, and inspects fetch responses. kafka-python encodes them.

A full client would find the current leader and retry, but a step of a trace addresses one broker, whatever that broker
believes. The lab's topic has only partition 0. In `Request[4]`, the index is the API version.
"""

from __future__ import annotations

import select
import socket
import struct
import time
import warnings
from collections.abc import Mapping, Sequence
from typing import Any, Final

from tidegauge.checker.study.operations.lab.nodes import LabError
from tidegauge.checker.study.operations.lab.settings import ELR, HOST, NEVER, TOPIC
from tidegauge.model.errors import MissingError

with warnings.catch_warnings():  # it loads its schemas with functions that Python 3.11 and 3.12 deprecate
    warnings.filterwarnings("ignore", "(read|open)_text is deprecated", DeprecationWarning)
    try:
        from kafka import errors
        from kafka.protocol import admin, consumer, producer
        from kafka.record import MemoryRecords, MemoryRecordsBuilder
    except ImportError:  # it is an extra, which the help and the shell's completion must not need
        _HAS_CLIENT = False
    else:
        _HAS_CLIENT = True

_SOCKET_TIMEOUT_SECONDS: Final = 120
_MEGABYTE: Final = 2**20
EARLIEST = -2
LATEST = -1
_TOPIC_RESOURCE = 2
_BROKER_RESOURCE = 4
_SET = 0
_SAFE_DOWNGRADE = 2
_ANY_REPLICA: Final = -2  # as the replica id of ListOffsets, it lets followers respond
#: The responses to a DeleteRecords request that has moved the leader's log start.
DELETED: Final = ("accepted", "REQUEST_TIMED_OUT")
STORAGE_ERROR: Final = "KAFKA_STORAGE_ERROR"
_ERRORS: Final = {6: "NOT_LEADER_OR_FOLLOWER", 56: STORAGE_ERROR}  # whatever kafka-python calls them


def require_client() -> None:
    if not _HAS_CLIENT:
        instead = "In tidegauge's checkout, run: pipx install --force '.[lab]', or pip install '.[lab]'"
        raise MissingError("lab needs kafka-python, which the extra `lab` installs", instead=instead)


def send_frame(connection: socket.socket, frame: bytes) -> None:
    connection.sendall(len(frame).to_bytes(4) + frame)


def receive_frame(connection: socket.socket) -> bytes:
    """Raises `ConnectionError` when the peer has closed the connection."""
    return _receive(connection, int.from_bytes(_receive(connection, 4)))


def _receive(connection: socket.socket, size: int) -> bytes:
    data = b""
    while len(data) < size:
        piece = connection.recv(min(size - len(data), _MEGABYTE))
        if not piece:
            raise ConnectionError("the connection was closed")
        data += piece
    return data


def connect(port: int) -> socket.socket:
    return socket.create_connection((HOST, port), timeout=_SOCKET_TIMEOUT_SECONDS)


def _encode_request(request: Any) -> bytes:
    request.with_header(client_id="tidegauge")
    return bytes(request.encode(header=True))


def _call(port: int, request: Any, response: Any) -> Any:
    with connect(port) as connection:
        send_frame(connection, _encode_request(request))
        return response.decode(receive_frame(connection), version=request.API_VERSION, header=True)


def _error_name(code: int) -> str:
    return _ERRORS.get(code) or str(errors.for_code(code).message)


def _require_success(result: Any, what: str) -> None:
    if result.error_code:
        raise LabError(f"Kafka refused to {what}: {_error_name(result.error_code)}", why=result.error_message or "")


def create_topic(port: int, replicas: Sequence[int], configs: Mapping[str, str]) -> None:
    # With an explicit assignment, the partition count and the replication factor must be -1.
    topic = (TOPIC, -1, -1, [(0, list(replicas))], list(configs.items()))
    request = admin.CreateTopicsRequest[4](topics=[topic], timeout_ms=NEVER)
    _require_success(_call(port, request, admin.CreateTopicsResponse).topics[0], "create the topic")


def reassign(port: int, replicas: Sequence[int]) -> None:
    _alter_reassignment(port, list(replicas), "reassign the partition")


def cancel_reassignment(port: int) -> None:
    _alter_reassignment(port, None, "cancel the reassignment")


def _alter_reassignment(port: int, replicas: list[int] | None, what: str) -> None:
    request = admin.AlterPartitionReassignmentsRequest[0](timeout_ms=NEVER, topics=[(TOPIC, [(0, replicas)])])
    response = _call(port, request, admin.AlterPartitionReassignmentsResponse)
    _require_success(response, what)
    _require_success(response.responses[0].partitions[0], what)


def configure_topic(port: int, name: str, value: str) -> None:
    _configure(port, (_TOPIC_RESOURCE, TOPIC), name, value)


def throttle_moves(port: int, broker: int) -> None:
    _configure(port, (_BROKER_RESOURCE, str(broker)), "replica.alter.log.dirs.io.max.bytes.per.second", "1")


def _configure(port: int, resource: tuple[int, str], name: str, value: str) -> None:
    request = admin.IncrementalAlterConfigsRequest[1](resources=[(*resource, [(name, _SET, value)])])
    _require_success(_call(port, request, admin.IncrementalAlterConfigsResponse).responses[0], f"set {name}")


def move_replica(port: int, directory: str) -> None:
    request = admin.AlterReplicaLogDirsRequest[1](dirs=[(directory, [(TOPIC, [0])])])
    if code := _call(port, request, admin.AlterReplicaLogDirsResponse).results[0].partitions[0].error_code:
        raise LabError(f"Kafka refused to move the replica: {_error_name(code)}")


def disable_elr(port: int) -> None:
    request = admin.UpdateFeaturesRequest[1](timeout_ms=NEVER, feature_updates=[(ELR, 0, _SAFE_DOWNGRADE)])
    response = _call(port, request, admin.UpdateFeaturesResponse)
    for result in (response, *response.results):
        _require_success(result, "switch ELR off")


def elect(port: int, *, unclean: bool) -> None:
    """A refused election is no error: the comparison of leaders reports it."""
    request = admin.ElectLeadersRequest[1](
        election_type=int(unclean), topic_partitions=[(TOPIC, [0])], timeout_ms=NEVER
    )
    _call(port, request, admin.ElectLeadersResponse)


def epoch_end(port: int, current_epoch: int, epoch: int) -> tuple[int, int] | str:
    """OffsetsForLeaderEpoch: an epoch and its end offset, or the name of an error."""
    request = consumer.OffsetForLeaderEpochRequest[3](replica_id=-1, topics=[(TOPIC, [(0, current_epoch, epoch)])])
    partition = _call(port, request, consumer.OffsetForLeaderEpochResponse).topics[0].partitions[0]
    return _error_name(partition.error_code) if partition.error_code else (partition.leader_epoch, partition.end_offset)


def consume(port: int) -> tuple[str, ...] | None:
    """The values that a consumer reads from offset 0, or None if the broker returns an error, as a follower does."""
    is_leader = not isinstance(epoch_end(port, -1, 0), str)
    fetched = fetch_as_consumer(port, 0) if is_leader else None
    return None if fetched is None else tuple(fetched[0].values())


def fetch_as_consumer(port: int, offset: int) -> tuple[dict[int, str], int] | None:
    """The values by offset and the high watermark, or None for an error. From version 11 on, followers respond too."""
    # The partition, current leader epoch, fetch offset, log start offset and size limit, with -1 for none.
    topics = [(TOPIC, [(0, -1, offset, -1, _MEGABYTE)])]
    request = consumer.FetchRequest[11](replica_id=-1, max_bytes=_MEGABYTE, topics=topics)
    partition = _call(port, request, consumer.FetchResponse).responses[0].partitions[0]
    if partition.error_code:
        return None
    batches = MemoryRecords(bytes(partition.records or b""))
    return {record.offset: record.value.decode() for batch in batches for record in batch}, partition.high_watermark


def list_offset(port: int, which: int, current_epoch: int = -1) -> int | str:
    """Any replica's log start offset, the leader's latest offset as a consumer gets it, or the name of an error."""
    replica_id = _ANY_REPLICA if which == EARLIEST else -1
    request = consumer.ListOffsetsRequest[5](replica_id=replica_id, topics=[(TOPIC, [(0, current_epoch, which)])])
    partition = _call(port, request, consumer.ListOffsetsResponse).topics[0].partitions[0]
    return _error_name(partition.error_code) if partition.error_code else int(partition.offset)


def delete_records(port: int, offset: int) -> str:
    """The leader moves its log start at once. It reports a timeout if a live follower has not yet done the same."""
    request = admin.DeleteRecordsRequest[1](topics=[(TOPIC, [(0, offset)])], timeout_ms=0)
    code = _call(port, request, admin.DeleteRecordsResponse).topics[0].partitions[0].error_code
    return _error_name(code) if code else "accepted"


def new_producer_id(port: int) -> tuple[int] | None:
    """Return the id in a tuple, so that id 0 is true too, or None while the broker awaits ids from the controller."""
    request = producer.InitProducerIdRequest[1](transactional_id=None, transaction_timeout_ms=NEVER)
    response = _call(port, request, producer.InitProducerIdResponse)
    return None if response.error_code else (response.producer_id,)


class Write:
    """A produce request for one record. It is sent once and may stay unanswered."""

    def __init__(self, port: int, value: str, acks: str, *, _producer_id: int = -1, _has_key: bool = False) -> None:
        initial = min(_producer_id, 0)  # an idempotent producer's first epoch and sequence number, or -1 for none
        # The batch has format 2 and no compression.
        batch = MemoryRecordsBuilder(
            2, 0, _MEGABYTE, producer_id=_producer_id, producer_epoch=initial, base_sequence=initial
        )
        batch.append(int(time.time() * 1000), value.encode() if _has_key else None, value.encode())
        batch.close()
        data = [(TOPIC, [(0, bytes(batch.buffer()))])]
        request = producer.ProduceRequest[7](
            transactional_id=None, acks=-1 if acks == "all" else 1, timeout_ms=NEVER, topic_data=data
        )
        self._error: str | None = None  # empty for a success
        self._offset = -1
        self._connection = connect(port)
        send_frame(self._connection, _encode_request(request))

    def acknowledged(self) -> bool | None:
        """None while the producer is waiting."""
        if self._error is None and select.select([self._connection], [], [], 0)[0]:
            try:
                response = producer.ProduceResponse.decode(receive_frame(self._connection), version=7, header=True)
                partition = response.responses[0].partition_responses[0]
                self._error = _error_name(partition.error_code) if partition.error_code else ""
                self._offset = partition.base_offset
            except ConnectionError:
                self._error = "a closed connection"
        return None if self._error is None else not self._error

    def close(self) -> None:
        self._connection.close()


def fetch_outcome(frame: bytes, version: int) -> tuple[int | None, int]:
    """The partition's error code, if the response has the partition, and the end of its diverging epoch or -1."""
    response = consumer.FetchResponse.decode(frame, version=version, header=True)
    for topic in response.responses:
        for partition in topic.partitions:
            return partition.error_code, partition.diverging_epoch.end_offset if partition.diverging_epoch else -1
    return None, -1


def fetched_end(frame: bytes, version: int) -> int:
    """The offset after the last record of a fetch response, or 0."""
    topics = consumer.FetchResponse.decode(frame, version=version, header=True).responses
    batches = (batch for topic in topics for batch in MemoryRecords(bytes(topic.partitions[0].records or b"")))
    return max((int(record.offset) + 1 for batch in batches for record in batch), default=0)


def shorten_fetch(frame: bytes, version: int, limit: int) -> bytes:
    """A fetch response without the batches from offset `limit` on. It has none at all until everything below `limit` is
    committed, so that the broker applies those batches together."""
    response = consumer.FetchResponse.decode(frame, version=version, header=True)
    for topic in response.responses:
        for partition in topic.partitions:
            data = bytes(partition.records or b"")
            end = 0
            # A batch begins with 12 bytes: its base offset, and the length of the rest.
            while end + 12 <= len(data) and partition.high_watermark >= limit:
                offset, length = struct.unpack_from(">qi", data, end)
                if offset >= limit:
                    break
                end += 12 + length
            if end < len(data):
                partition.records = data[:end]
                return bytes(response.encode(header=True))
    return frame
