"""Delayed fetch responses with several records.

The response keeps the leader's log as it was, and the follower appends any number of its records, one at a time.
Kafka's follower appends them in one step, so the model also allows a crash in between.

Source: Partition.readRecords, ReplicaFetcherThread.processPartitionData (4.3.1, read and run).
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka._display import replication as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka.core.state import Replica, ReplicaState, State
from tidegauge.model.language import Record, Sequence, action, copy_of, record, require, reset, where
from tidegauge.model.language.marks import Function


@action(describe=text.tell_receive_record, draws=text.draw_receive_answer)
def receive_one_of_several(state: State, follower: Replica, leader: Replica, *, _receive_one: Function) -> None:
    """The follower appends the first record in the response, and has yet to append the next."""
    own = state.replicas[follower]
    offset, answer, log = own.log.length + 1, copy_of(own.answers[leader]), copy_of(own.fetched_log)
    require(follower != leader, log.has(offset))
    _receive_one(state, follower, leader)
    kept = {name: getattr(answer, name) for name in answer._domain.fields}
    own.answers[leader] = record(
        **kept | {"fetched_from": offset, "record": log[offset].id, "epoch": log[offset].epoch}
    )
    own.fetched_log = log


def send_later_records(state: State, follower: Replica, leader: Replica) -> None:
    own, log = state.replicas[follower], state.replicas[leader].log
    own.fetched_log = log.take(where(log.has(own.log.length + 1), log.length, 0))


def drop_later_records(own: ReplicaState) -> None:
    reset(own, "fetched_log")


def end_response(state: State, follower: Replica) -> None:
    drop_later_records(state.replicas[follower])


FEATURES: Final = (
    Feature(
        "response_records",
        ("one", "several"),
        "how many records a delayed fetch response can have",
        ("fetch_answers=may-be-late with answer_fencing=leader-epoch with batches=one-record",),
    ),
)


def install(model: Model) -> None:
    if model.features.response_records == "one":
        return
    log = Sequence(Record(id=model.record, epoch=model.epoch).written("{id}(e{epoch})"), model.bounds.log_size)
    model.replica_variables(fetched_log=(log, "The leader's log as it sent the response, if that has several records."))
    model.after("send_fetch", send_later_records)
    model.after("receive_record", end_response)
    model.on("become_follower", end_response)
    model.on("become_leader", end_response)
    model.on("forget", drop_later_records)
    model.provide(_receive_one=model._as_part("receive_record"))
    model.add(receive_one_of_several)
