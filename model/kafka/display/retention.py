"""Sentences and arrows for the steps that move a log's start."""

from __future__ import annotations

from tidegauge.model.kafka.display.phrases import fetch_arrows
from tidegauge.model.language.sequence_diagram import Drawn, Note
from tidegauge.model.language.show import Snapshot


def describe_delete_records(before: Snapshot, after: Snapshot, replica: str, offset: int) -> str:
    broker = before.replicas[replica]
    names = " and ".join(record.id for record in broker.log[broker.log_start : offset])
    return f"{replica}, at high watermark {broker.high_watermark}, deletes {names}: its log now starts at {offset}."


def describe_restart_log(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    broker = after.replicas[follower]
    place = "at" if len(before.replicas[follower].log) == broker.log_start else "below"
    cause = f"{follower} fetches {place} {leader}'s log start"
    return f"{cause}, and restarts its log at {broker.log_start} with high watermark {broker.high_watermark}."


def draw_restart_log(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    start = after.replicas[follower].log_start
    return *fetch_arrows(before, follower, leader, f"out of range: log start {start}"), Note(
        (follower,), f"restarts its log at {start}"
    )
