"""What `disk` found as a document for programs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import Any, Final

from tidegauge.checker._operations.disk.cluster import Registration
from tidegauge.checker._operations.disk.controller import Start
from tidegauge.checker._operations.disk.findings import Diagnosis, Findings, Loss, Plan
from tidegauge.checker._operations.disk.judgements import Judgement
from tidegauge.checker._operations.disk.metadata_records import NO_LEADER
from tidegauge.checker._operations.disk.report_commands import Commands, Instruction
from tidegauge.checker._operations.disk.wording import advice

SCHEMA: Final = "tidegauge/disk/1"


def disk_document(findings: Findings, verified: bool) -> dict[str, Any]:
    """Everything as data; its form is fixed by `docs/result.schema.json`."""
    document = streamed_disk_document(findings, verified)
    return {**document, "partitions": list(document["partitions"])}


def streamed_disk_document(findings: Findings, verified: bool) -> dict[str, Any]:
    """The document for `json_pieces`. Built whole, that of a large cluster would take gigabytes."""
    return {
        "schema": SCHEMA,
        "exit_code": int(findings.exit_code),
        "checksums_compared": verified,
        "judgements": [_judgement(each) for each in findings.judgements],
        "partitions": (_diagnosis(each, findings.plan) for each in findings.partitions),
        "plan": _plan(findings.plan),
        "left_out": findings.left_out,
        "repair": _plan(findings.repair) if findings.repair else None,
        "instructions": _instructions(findings),
    }


def _instructions(findings: Findings) -> list[dict[str, Any]]:
    commands = Commands(findings, full=True)
    plan = findings.plan
    every: list[Instruction] = []
    if plan.backups or plan.steps:
        every += commands.backups()
    if plan.steps:
        every += commands.steps()
    return [
        {"text": each.text or "Back up these folders.", "commands": list(map(" ".join, each.commands))}
        for each in every
    ]


def _plan(plan: Plan) -> dict[str, Any]:
    return {
        "backups": [str(folder) for folder in plan.backups],
        "steps": [{"broker": step.broker, "elect": list(step.elect)} for step in plan.steps],
        "losses": list(map(_loss, plan.losses)),
        "unconfirmed": list(map(_loss, plan.unconfirmed)),
        "rebuild": [{"broker": broker, "folder": str(folder)} for broker, folder in plan.rebuild],
        "undecided": list(plan.undecided),
        "combined_nodes": list(plan.combined),
        "brokers_not_given": list(plan.not_given),
        "unfenced_brokers": list(plan.unfenced),
        "copies": [
            {
                "partition": each.partition,
                "from_broker": each.from_broker,
                "source": str(each.source),
                "to_broker": each.to_broker,
                "target": str(each.target),
            }
            for each in plan.copies
        ],
    }


def _loss(loss: Loss) -> dict[str, Any]:
    return {
        "partition": loss.partition,
        "offsets": list(map(list, loss.offsets)),
        "leaders": list(loss.leaders),
        "certain": loss.is_certain,
        "sources": list(loss.sources),
    }


def _diagnosis(diagnosis: Diagnosis, plan: Plan) -> dict[str, Any]:
    brokers = diagnosis.partition.replicas if diagnosis.partition else ()
    return {
        "partition": diagnosis.name,
        "weight": diagnosis.weight.value,
        "committed": diagnosis.committed,
        "replicas": [_replica(diagnosis, broker) for broker in brokers],
        "judgements": [_judgement(each) for each in diagnosis.judgements],
        "history": [
            {
                "offset": change.offset,
                "timestamp": change.timestamp,
                "from_snapshot": change.from_snapshot,
                **_registration_document(change.registration),
            }
            for change in diagnosis.history
        ],
        "if_leads": [
            {
                "leader": each.leader,
                "keeps": each.keeps,
                "loses": each.loses,
                "others_keep": _by_name(each.cuts),
                "lost": list(map(list, each.lost)),
            }
            for each in diagnosis.leading
        ],
        "starts": _starts(diagnosis.starts),
        "advice": list(advice(diagnosis, plan)),
        "rules": asdict(diagnosis.rules) if diagnosis.rules else None,
        "alternatives": [{"rules": asdict(rules), "starts": _starts(each)} for rules, each in diagnosis.alternatives],
    }


def _starts(starts: Sequence[Start]) -> list[dict[str, Any]]:
    return [
        {
            "brokers": list(start.brokers),
            "last": start.last,
            "elected": [{"leader": each.leader, "how": each.how.value} for each in start.elected],
        }
        for start in starts
    ]


def _replica(diagnosis: Diagnosis, broker: int) -> dict[str, Any]:
    assert diagnosis.partition is not None
    replica = diagnosis.partition.replicas[broker]
    return {
        "broker": broker,
        "folder": str(replica.folder),
        "log_start": replica.start,
        "log_end": replica.log.end,
        "high_watermark": replica.high_watermark,
        "recovery_point": replica.recovery_point,
        "epochs_of_log": [list(entry) for entry in replica.log.epochs],
        "epoch_cache": [list(entry) for entry in replica.epoch_cache],
        "clean_stop": diagnosis.clean.get(broker, replica.clean_stop is not None),
        "holes": list(map(list, replica.log.holes)),
        "absent": replica.is_absent,
        "offline": broker in diagnosis.offline,
    }


def _registration_document(now: Registration) -> dict[str, Any]:
    return {
        "leader": None if now.leader == NO_LEADER else now.leader,
        "leader_epoch": now.leader_epoch,
        "partition_epoch": now.partition_epoch,
        "isr": list(now.isr),
        "elr": list(now.elr),
        "last_known": list(now.last_known),
    }


def _judgement(found: Judgement) -> dict[str, Any]:
    return {
        "kind": found.kind.name,
        "weight": found.kind.weight.value,
        "certainty": found.kind.certainty.value,
        "text": found.text,
        "brokers": list(found.brokers),
        "offsets": list(found.offsets) if found.offsets else None,
        "epochs": list(found.epochs),
        "files": [str(Path(file)) for file in found.files],
    }


def _by_name(cuts: Mapping[int, int]) -> dict[str, int]:
    return {str(broker): end for broker, end in cuts.items()}
