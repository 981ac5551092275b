"""Builds the JSON document of `tidegauge disk --json`, whose keys `docs/result.schema.json` fixes.

It has the judgements (findings) on a stopped cluster, a diagnosis of each partition, and the plan for the restart.
`repair` is a second plan that first copies folders. Ranges of offsets are half-open.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.study.operations.disk.cluster import Registration
from tidegauge.checker.study.operations.disk.controller import Start
from tidegauge.checker.study.operations.disk.findings import Diagnosis, Findings, Loss, Plan
from tidegauge.checker.study.operations.disk.judgements import Judgement
from tidegauge.checker.study.operations.disk.metadata_records import NO_LEADER
from tidegauge.checker.study.operations.disk.report_commands import Commands, Instruction
from tidegauge.checker.study.operations.disk.wording import advice

SCHEMA: Final = "tidegauge/disk/1"


def streamed_disk_document(findings: Findings, verified: bool) -> dict[str, Any]:
    """Return the document with a generator for its partitions, since those of a large cluster would take gigabytes."""
    return {
        "schema": SCHEMA,
        "exit_code": int(findings.exit_code),
        "checksums_compared": verified,
        "judgements": [_judgement_document(judgement) for judgement in findings.judgements],
        "partitions": (_diagnosis_document(diagnosis, findings.plan) for diagnosis in findings.partitions),
        "plan": _plan_document(findings.plan),
        "left_out": findings.left_out,
        "repair": _plan_document(findings.repair) if findings.repair else None,
        "instructions": _instructions_document(findings),
    }


def _instructions_document(findings: Findings) -> list[dict[str, Any]]:
    commands = Commands(findings, full=True)
    plan = findings.plan
    instructions: list[Instruction] = []
    if plan.backups or plan.steps:
        instructions += commands.backups()
    if plan.steps:
        instructions += commands.steps()
    return [
        {"text": instruction.text or "Back up these folders.", "commands": list(map(" ".join, instruction.commands))}
        for instruction in instructions
    ]


def _plan_document(plan: Plan) -> dict[str, Any]:
    return {
        "backups": [str(folder) for folder in plan.backups],
        "steps": [{"broker": step.broker, "elect": list(step.elect)} for step in plan.steps],
        "losses": list(map(_loss_document, plan.losses)),
        # records that may have been acknowledged
        "unconfirmed": list(map(_loss_document, plan.unconfirmed)),
        "rebuild": [{"broker": broker, "folder": str(folder)} for broker, folder in plan.rebuild],
        "undecided": list(plan.undecided),
        "combined_nodes": list(plan.combined),
        "brokers_not_given": list(plan.not_given),
        "unfenced_brokers": list(plan.unfenced),
        "copies": [
            {
                "partition": copy.partition,
                "from_broker": copy.from_broker,
                "source": str(copy.source),
                "to_broker": copy.to_broker,
                "target": str(copy.target),
            }
            for copy in plan.copies
        ],
    }


def _loss_document(loss: Loss) -> dict[str, Any]:
    return {
        "partition": loss.partition,
        "offsets": list(map(list, loss.offsets)),
        "leaders": list(loss.leaders),
        "certain": loss.is_certain,
        "sources": list(loss.sources),
    }


def _diagnosis_document(diagnosis: Diagnosis, plan: Plan) -> dict[str, Any]:
    replicas: list[dict[str, Any]] = []
    if diagnosis.partition:
        replicas = [_replica_document(diagnosis, broker) for broker in diagnosis.partition.replicas]
    return {
        "partition": diagnosis.name,
        # the severity
        "weight": diagnosis.weight.value,
        "committed": diagnosis.committed,
        "replicas": replicas,
        "judgements": [_judgement_document(judgement) for judgement in diagnosis.judgements],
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
                "leader": election.leader,
                # the leader has all committed records below this offset
                "keeps": election.keeps,
                "loses": election.loses,
                # where the followers truncate
                "others_keep": _with_string_keys(election.cuts),
                "lost": list(map(list, election.lost)),
            }
            for election in diagnosis.leading
        ],
        "starts": _starts_document(diagnosis.starts),
        "advice": list(advice(diagnosis, plan)),
        "rules": asdict(diagnosis.rules) if diagnosis.rules else None,
        # The elections under other possible values of unknown settings.
        "alternatives": [
            {"rules": asdict(rules), "starts": _starts_document(starts)} for rules, starts in diagnosis.alternatives
        ],
    }


def _starts_document(starts: Sequence[Start]) -> list[dict[str, Any]]:
    """List who may be elected after each set of brokers has been started."""
    return [
        {
            "brokers": list(start.brokers),
            "last": start.last,
            "elected": [{"leader": winner.leader, "how": winner.how.value} for winner in start.elected],
        }
        for start in starts
    ]


def _replica_document(diagnosis: Diagnosis, broker: int) -> dict[str, Any]:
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


def _registration_document(registration: Registration) -> dict[str, Any]:
    return {
        "leader": None if registration.leader == NO_LEADER else registration.leader,
        "leader_epoch": registration.leader_epoch,
        "partition_epoch": registration.partition_epoch,
        "isr": list(registration.isr),
        "elr": list(registration.elr),
        "last_known": list(registration.last_known),
    }


def _judgement_document(judgement: Judgement) -> dict[str, Any]:
    return {
        "kind": judgement.kind.name,
        "weight": judgement.kind.weight.value,
        "certainty": judgement.kind.certainty.value,
        "text": judgement.text,
        "brokers": list(judgement.brokers),
        "offsets": list(judgement.offsets) if judgement.offsets else None,
        "epochs": list(judgement.epochs),
        "files": [str(Path(file)) for file in judgement.files],
    }


def _with_string_keys(offsets: Mapping[int, int]) -> dict[str, int]:
    return {str(broker): end for broker, end in offsets.items()}
