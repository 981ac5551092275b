"""From directories and archives to the findings for a whole cluster."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Collection, Iterator, Sequence
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path
from typing import cast

from tidegauge.checker._base.observer import SILENT, Observer
from tidegauge.checker._operations.disk.archives import relocated, unpack
from tidegauge.checker._operations.disk.directories import all_directories, open_directory, parsed
from tidegauge.checker._operations.disk.examine import Examiner
from tidegauge.checker._operations.disk.findings import Diagnosis, Findings, Plan, Question
from tidegauge.checker._operations.disk.inventory import Inventory
from tidegauge.checker._operations.disk.judgements import Judgement, Weight, inconclusive
from tidegauge.checker._operations.disk.plan import plan_for, repair_for
from tidegauge.model.errors import TidegaugeError, UsageError, nearest


def diagnose(paths: Sequence[Path], question: Question, observer: Observer = SILENT) -> Findings:
    """Read the directories and tar archives, and judge what is in them. Raises `DirectoryError`, `UsageError`, and
    `ModelError` for an error in the user's policy."""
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
        found = cast(Findings, relocated(_findings(inventory, question, observer), archives))
        return replace(found, given=tuple(dict.fromkeys(paths)), archives=tuple(map(Path, archives.values())))


def _findings(inventory: Inventory, question: Question, observer: Observer) -> Findings:
    every = inventory.names()
    names = _selected(every, question.topic)
    observer.phase("reading logs")
    examiner = Examiner(inventory, question)
    partitions = []
    for count, name in enumerate(names, start=1):
        found = examiner.diagnosis(name)
        is_needed = question.details or len(names) == 1 or found.judgements or found.weight is not Weight.REMARK
        partitions.append(found if is_needed else Diagnosis(name, ()))
        observer.done(count, len(names), "partitions")
    observer.phase("planning the restart")
    general = (*inventory.judgements(), *_unanswered(inventory, question, every))
    cluster = inventory.cluster
    brokers = [node for node in inventory.brokers if node in cluster.brokers]

    def placed(plan: Plan) -> Plan:
        return replace(
            plan,
            combined=tuple(node for node in cluster.voters if node in cluster.brokers),
            not_given=tuple(sorted(cluster.brokers.keys() - brokers)),
            unfenced=tuple(sorted(node for node, each in cluster.brokers.items() if not each.is_fenced)),
            has_own_controllers=not cluster.voters or any(node not in cluster.brokers for node in cluster.voters),
        )

    plan = placed(plan_for(partitions, brokers))
    repair = repair_for(partitions, brokers, plan)
    left_out = len(every) - len(names)
    return Findings(inventory.directories, general, tuple(partitions), plan, left_out, repair and placed(repair))


def _unanswered(inventory: Inventory, question: Question, names: Collection[str]) -> Iterator[Judgement]:
    if not inventory.holding:
        yield inconclusive("The given directories contain no partition; add the log.dirs of every broker")
    if question.wants_checksum and question.checksum is None:
        yield inconclusive("Checksums were not verified: that needs the package crc32c, from the extra verify")
    for name in question.acknowledged:
        if name not in names:
            yield inconclusive(f"The acknowledged offsets of {name!r} were not checked: there is no such partition")


def _selected(names: Collection[str], topic: str | None) -> list[str]:
    """The partitions that are asked for, in order. A topic's name wins over a partition's."""
    every = {name: parsed(name) or (name, 0) for name in names}
    chosen = [name for name, (its_topic, _) in every.items() if topic in (None, its_topic)]
    if topic is None or chosen:
        return sorted(chosen, key=lambda name: (every[name], name))
    if topic not in every:
        known = nearest(topic, {its_topic for its_topic, _ in every.values()})
        raise UsageError(f"there is no topic or partition {topic!r}", instead=known)
    return [topic]


def the_only_one(findings: Findings) -> Diagnosis:
    """The partition that was asked for. Raises `UsageError` if there are several, or none."""
    names = [each.name for each in findings.partitions]
    if len(names) != 1:
        raise UsageError(
            f"--spec needs one partition, and there are {len(names)}",
            instead=f"Select one: --topic {names[0]}" if names else "Add the brokers' directories",
        )
    return findings.partitions[0]


def want_replica(findings: Findings, broker: int) -> None:
    """Raise `UsageError` if a broker has no partition that was judged."""
    holding = {leading.leader for each in findings.partitions for leading in each.leading}
    if broker not in holding:
        known = ", ".join(map(str, sorted(holding))) or "none"
        raise UsageError(f"broker {broker} has no replica of these partitions", instead=f"Brokers with one: {known}")
