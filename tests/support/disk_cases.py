"""Small log directories shared by the tests of `disk`."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from pathlib import Path

import kafka_files
from kafka_files import log, metadata, write_broker

from tidegauge.checker.study.operations.disk.diagnosis import Findings, Question, diagnose
from tidegauge.checker.study.operations.disk.metadata_records import Kind

LAST_KNOWN, DIVERGED = "stopped/last-known-leader", "stopped/diverged"
TWO = (1, 2)


def controller_log(
    isr: Sequence[int] = TWO, leader: int = 1, epoch: int = 1, configs: Mapping[str, str] | None = None
) -> bytes:
    """A topic t with one partition on brokers 1 and 2, both registered at offsets 0 and 1."""
    brokers = [
        metadata(
            Kind.REGISTER_BROKER,
            0,
            {
                "broker_id": broker,
                "incarnation_id": kafka_files.TOPIC_ID,
                "broker_epoch": broker,
                "end_points": (),
                "features": (),
                "rack": None,
                "fenced": False,
            },
        )
        for broker in TWO
    ]
    topic = metadata(Kind.TOPIC, 0, {"name": "t", "topic_id": kafka_files.TOPIC_ID})
    settings = [
        metadata(Kind.CONFIG, 0, {"resource_type": 2, "resource_name": "t", "name": name, "value": value})
        for name, value in (configs or {}).items()
    ]
    nobody: dict[str, object] = {"removing_replicas": (), "adding_replicas": (), "partition_epoch": 0}
    partition = {"partition_id": 0, "topic_id": kafka_files.TOPIC_ID, "replicas": TWO, "isr": isr}
    last = metadata(Kind.PARTITION, 0, {**partition, **nobody, "leader": leader, "leader_epoch": epoch})
    return kafka_files.batch(0, 1, [*brokers, topic, *settings, last])


def two(
    logs: Sequence[bytes],
    marks: Sequence[int],
    caches: Sequence[Sequence[tuple[int, int]]] = (((0, 0),), ((0, 0),)),
    metadata_log: bytes | None = None,
) -> Findings:
    """Both brokers' directories, judged; both stopped in order."""
    controller = controller_log() if metadata_log is None else metadata_log
    for broker, content, mark, cache in zip(TWO, logs, marks, caches, strict=True):
        write_broker(
            Path(f"two/n{broker}"), broker, {"t-0": content}, {"t-0": mark}, {"t-0": cache}, broker, controller
        )
    return diagnose([Path("two")], Question())


SAME = log((0, 0, "a"), (1, 0, "b"))


def setting(resource, name, value):
    """Of a topic, of a node (a number), or the cluster default (an empty name)."""
    kind = 2 if resource and isinstance(resource, str) else 4
    return metadata(
        Kind.CONFIG, 0, {"resource_type": kind, "resource_name": str(resource), "name": name, "value": value}
    )


def cluster_records(brokers, unfenced=(), elr=False, topic="t"):
    """Brokers whose epoch is their id, and a topic."""
    same = {"incarnation_id": kafka_files.TOPIC_ID, "end_points": (), "features": (), "rack": None}
    registered = [{**same, "broker_id": each, "broker_epoch": each, "fenced": each not in unfenced} for each in brokers]
    return [
        metadata(Kind.FEATURE_LEVEL, 0, {"name": "eligible.leader.replicas.version", "feature_level": int(elr)}),
        *(metadata(Kind.REGISTER_BROKER, 0, fields) for fields in registered),
        metadata(Kind.TOPIC, 0, {"name": topic, "topic_id": kafka_files.TOPIC_ID}),
    ]


def partition_record(replicas, isr, leader=-1, **fields):
    empty = dict.fromkeys(("removing_replicas", "adding_replicas", "directories"), ())
    usual = {"partition_id": 0, "topic_id": kafka_files.TOPIC_ID, "leader_epoch": 5, "partition_epoch": 0}
    return metadata(Kind.PARTITION, 2, {**empty, **usual, "replicas": replicas, "isr": isr, "leader": leader, **fields})


def write_controller(root, records, node=100, voters=(100,)):
    content = b"".join(kafka_files.batch(offset, 1, [value]) for offset, value in enumerate(records))
    return write_broker(root / f"c{node}", node, {}, metadata_log=content, voters=voters)


def printed_commands(output: str) -> list[str]:
    """The commands in a report, as an operator would paste them."""
    programs = r"(?:cp|mv|mkdir|test|printf|until|while|tidegauge|kafka-\S+\.sh)"
    return re.findall(rf"(?m)^ +({programs} (?:.*(?:\\|&&|\|)\n)*.*)", output)
