"""Builds the folder of `tidegauge disk --report`: an HTML page, pictures of partitions, and files for elections.

The page has a summary of the stopped cluster, and then details of each partition with judgements (findings). A weight
is a severity, which styles the entry. The page has no scripts, fetches nothing, and is the same for the same input.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any, Final

from tidegauge.checker.commands.export.svg import svg_of
from tidegauge.checker.commands.export.template import filled
from tidegauge.checker.study.operations.disk.directories import parsed
from tidegauge.checker.study.operations.disk.findings import Diagnosis, Findings, Step
from tidegauge.checker.study.operations.disk.judgements import Judgement, Weight
from tidegauge.checker.study.operations.disk.pictures import timeline_of
from tidegauge.checker.study.operations.disk.report import (
    HISTORY,
    history_texts,
    last_remark,
    quiet_text,
    rules_of,
    worth_telling,
)
from tidegauge.checker.study.operations.disk.report_commands import election_file
from tidegauge.checker.study.operations.disk.report_summary import counts_text, sections
from tidegauge.checker.study.operations.disk.wording import basis_text, cost_text, headline, start_text

#: This tag marks a folder as a report, which a newer report may replace.
SIGN: Final = '<meta name="generator" content="tidegauge disk">'
MAX_DETAILED: Final = 200
#: A name from a damaged metadata log must not become a path.
_SAFE_FILE_NAME: Final = re.compile(r"[A-Za-z0-9._-]{1,250}")


def disk_pages(findings: Findings, verified: bool, everything: bool = False) -> dict[str, str]:
    """Return the contents of the files by name. With `everything`, healthy partitions get details too."""
    shown_partitions = worth_telling(findings, everything)[:MAX_DETAILED]
    pictures = {diagnosis.name: _draw_partition(diagnosis) for diagnosis in shown_partitions if diagnosis.partition}
    page = filled(
        "study/operations/disk/report_pages.html",
        sign=SIGN,
        summary=counts_text(findings),
        sections=list(sections(findings, full=True)),
        anchors={diagnosis.name: number for number, diagnosis in enumerate(shown_partitions)},
        partitions=[_partition_context(diagnosis, pictures.get(diagnosis.name, "")) for diagnosis in shown_partitions],
        columns=HISTORY,
        remark=f"{quiet_text(findings, shown_partitions)} {last_remark(verified)}",
    )
    return {
        "index.html": page,
        **{f"{name}.svg": picture for name, picture in pictures.items() if _SAFE_FILE_NAME.fullmatch(name)},
        **{
            election_file(step): _election_json(step) for step in (findings.repair or findings.plan).steps if step.elect
        },
    }


def _election_json(step: Step) -> str:
    """Return the input of `kafka-leader-election.sh --path-to-json-file`."""
    partitions = [{"topic": topic, "partition": number} for topic, number in filter(None, map(parsed, step.elect))]
    return json.dumps({"partitions": partitions}, indent=2) + "\n"


def _draw_partition(diagnosis: Diagnosis) -> str:
    assert diagnosis.partition is not None
    return svg_of(timeline_of(diagnosis, diagnosis.partition, tuple(diagnosis.partition.replicas)))


def _partition_context(diagnosis: Diagnosis, picture: str) -> dict[str, Any]:
    return {
        "name": diagnosis.name,
        "headline": headline(diagnosis),
        "weight": diagnosis.weight.value,
        "picture": picture,
        "judgements": [_judgement_entry(judgement) for judgement in diagnosis.judgements],
        "leaders": list(_election_entries(diagnosis)),
        "costs": [_text_entry(cost_text(diagnosis, election), election.loses) for election in diagnosis.leading],
        "history": list(history_texts(diagnosis)),
    }


def _election_entries(diagnosis: Diagnosis) -> Iterator[dict[str, str]]:
    """Yield who is elected after each start of brokers, and then the election settings."""
    for start in diagnosis.starts:
        yield _text_entry(start_text(diagnosis, start), start in diagnosis.losing_starts)
    if diagnosis.rules:
        yield _text_entry(rules_of(diagnosis))


def _text_entry(text: str, is_worry: bool = False) -> dict[str, str]:
    return {"text": text, "weight": (Weight.WORRY if is_worry else Weight.REMARK).value, "basis": ""}


def _judgement_entry(judgement: Judgement) -> dict[str, str]:
    """Return the entry for a finding. Its `basis` names the files that show it."""
    return {
        "text": judgement.text,
        "weight": judgement.kind.weight.value,
        "basis": basis_text(judgement) if judgement.files else "",
    }
