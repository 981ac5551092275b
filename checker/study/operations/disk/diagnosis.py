"""Runs the analysis of `tidegauge disk`, from log directories and archives to the findings for a whole cluster.

`diagnose` reads the metadata, examines each partition and plans the restart. The `Question` holds the user's options. A
`Judgement` is one finding, and the weight `REMARK` means that it is harmless.
"""

from __future__ import annotations

import os
import tempfile
from collections.abc import Collection, Iterator, Sequence
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path
from typing import cast

from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.study.operations.disk.archives import relocated, unpack
from tidegauge.checker.study.operations.disk.directories import all_directories, open_directory, parsed
from tidegauge.checker.study.operations.disk.examine import Examiner
from tidegauge.checker.study.operations.disk.findings import Diagnosis, Findings, Plan, Question
from tidegauge.checker.study.operations.disk.inventory import Inventory
from tidegauge.checker.study.operations.disk.judgements import Judgement, Weight, inconclusive
from tidegauge.checker.study.operations.disk.plan import plan_for, plan_repair
from tidegauge.model.errors import TidegaugeError, UsageError, nearest


def diagnose(paths: Sequence[Path], question: Question, observer: Observer = SILENT) -> Findings:
    """Read the directories and tar archives, and judge what is in them. Raises `DirectoryError`, `UsageError`, and
    `ModelError` for an error in the user's truncation policy.
    """
    with ExitStack() as cleanup:
        folders = []
        archives = {}  # by temporary folder, so that `relocated` can put the archive back into paths
        for path in dict.fromkeys(paths):
            folder = path
            if os.path.isfile(path):  # noqa: PTH113  # never raises; an unreadable path is refused below
                observer.phase("unpacking")
                folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="tidegauge-")))
                archives[str(folder)] = str(path)
                unpack(path, folder)
            folders.append(folder)
        observer.phase("reading metadata")
        try:
            inventory = Inventory([open_directory(path) for path in all_directories(folders)], question.checksum)
        except TidegaugeError as error:
            error.what = relocated(error.what, archives)
            raise
        findings = cast(Findings, relocated(_examine_cluster(inventory, question, observer), archives))
        return replace(findings, given=tuple(dict.fromkeys(paths)), archives=tuple(map(Path, archives.values())))


def _examine_cluster(inventory: Inventory, question: Question, observer: Observer) -> Findings:
    all_names = inventory.names()
    names = _select_partitions(all_names, question.topic)
    observer.phase("reading logs")
    examiner = Examiner(inventory, question)
    partitions = []
    for count, name in enumerate(names, start=1):
        diagnosis = examiner.diagnosis(name)
        is_needed = question.details or len(names) == 1 or diagnosis.judgements or diagnosis.weight is not Weight.REMARK
        # dropping details saves memory
        partitions.append(diagnosis if is_needed else Diagnosis(name, ()))
        observer.done(count, len(names), "partitions")
    observer.phase("planning the restart")
    cluster_judgements = (*inventory.judgements(), *_report_skipped_checks(inventory, question, all_names))
    cluster = inventory.cluster
    brokers = [node for node in inventory.brokers if node in cluster.brokers]

    def add_node_facts(plan: Plan) -> Plan:
        return replace(
            plan,
            # The voters are the controllers, so these nodes have both roles.
            combined=tuple(node for node in cluster.voters if node in cluster.brokers),
            not_given=tuple(sorted(cluster.brokers.keys() - brokers)),
            unfenced=tuple(
                sorted(node for node, registration in cluster.brokers.items() if not registration.is_fenced)
            ),
            has_own_controllers=not cluster.voters or any(node not in cluster.brokers for node in cluster.voters),
        )

    plan = add_node_facts(plan_for(partitions, brokers))
    # a second plan, if copying folders saves more
    repair = plan_repair(partitions, brokers, plan)
    left_out = len(all_names) - len(names)
    return Findings(
        inventory.directories, cluster_judgements, tuple(partitions), plan, left_out, repair and add_node_facts(repair)
    )


def _report_skipped_checks(inventory: Inventory, question: Question, names: Collection[str]) -> Iterator[Judgement]:
    if not inventory.holding:
        yield inconclusive("The given directories contain no partition; add the log.dirs of every broker")
    if question.wants_checksum and question.checksum is None:
        yield inconclusive("Checksums were not verified: that needs the package crc32c, from the extra verify")
    for name in question.acknowledged:
        if name not in names:
            yield inconclusive(f"The acknowledged offsets of {name!r} were not checked: there is no such partition")


def _select_partitions(names: Collection[str], topic: str | None) -> list[str]:
    """Return the partitions that --topic selects, in order. A topic's name wins over a partition's."""
    parsed_names = {name: parsed(name) or (name, 0) for name in names}
    selected_names = [name for name, (topic_name, _) in parsed_names.items() if topic in (None, topic_name)]
    if topic is None or selected_names:
        return sorted(selected_names, key=lambda name: (parsed_names[name], name))
    if topic not in parsed_names:
        suggestion = nearest(topic, {topic_name for topic_name, _ in parsed_names.values()})
        raise UsageError(f"there is no topic or partition {topic!r}", instead=suggestion)
    return [topic]


def the_only_one(findings: Findings) -> Diagnosis:
    """Return the single partition that --spec needs. Raises `UsageError` if there are several, or none."""
    names = [diagnosis.name for diagnosis in findings.partitions]
    if len(names) != 1:
        raise UsageError(
            f"--spec needs one partition, and there are {len(names)}",
            instead=f"Select one: --topic {names[0]}" if names else "Add the brokers' directories",
        )
    return findings.partitions[0]


def want_replica(findings: Findings, broker: int) -> None:
    """Raise `UsageError` unless the broker of --if-leads has a replica of an examined partition."""
    brokers = {election.leader for diagnosis in findings.partitions for election in diagnosis.leading}
    if broker not in brokers:
        broker_list = ", ".join(map(str, sorted(brokers))) or "none"
        raise UsageError(
            f"broker {broker} has no replica of these partitions", instead=f"Brokers with one: {broker_list}"
        )
