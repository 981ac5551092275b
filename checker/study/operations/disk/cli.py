"""The command `tidegauge disk`. It collects its options in a `Question`, runs `diagnose` and writes the reports."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import click

from tidegauge.checker.base.files import write_text
from tidegauge.checker.cli.emit import emit, require_writable
from tidegauge.checker.cli.options import PATH
from tidegauge.checker.cli.output_flags import document_options
from tidegauge.checker.report.console import live_progress, warn
from tidegauge.checker.report.folder import require_reportable, write_report
from tidegauge.checker.study.operations.disk.acknowledged import read_acknowledged
from tidegauge.checker.study.operations.disk.as_spec import disk_spec
from tidegauge.checker.study.operations.disk.checksums import crc32c
from tidegauge.checker.study.operations.disk.diagnosis import diagnose, the_only_one, want_replica
from tidegauge.checker.study.operations.disk.findings import Question
from tidegauge.checker.study.operations.disk.report import disk_lines
from tidegauge.checker.study.operations.disk.report_document import streamed_disk_document
from tidegauge.checker.study.operations.disk.report_pages import SIGN, disk_pages
from tidegauge.checker.study.operations.disk.settings import read_static
from tidegauge.checker.study.operations.disk.truncation import policy_named
from tidegauge.model.errors import ExitCode
from tidegauge.model.kafka.truncation.loading import DEFAULT


@click.command()
@click.argument("directories", metavar="DIR...", type=PATH, nargs=-1, required=True)
@click.option(
    "--config",
    "configs",
    type=PATH,
    metavar="FILE",
    multiple=True,
    help="A controller's server.properties. Repeatable.",
)
@click.option("--topic", metavar="NAME[-PARTITION]", help="Check only this topic or partition, in detail.")
@click.option("--verbose", is_flag=True, help="Print full lists, and details of every finding.")
@click.option("--if-leads", type=int, metavar="BROKER", help="Draw the logs after this broker is elected.")
@click.option("--rule", default=DEFAULT, metavar="POLICY", help="The followers' truncation policy: a name or a file.")
@click.option("--min-insync", type=click.IntRange(min=1), metavar="N", help="The static min.insync.replicas.")
@click.option("--acknowledged", type=PATH, metavar="FILE", help="Acknowledged records: TOPIC PARTITION OFFSET lines.")
@click.option("--verify", is_flag=True, help="Also verify the checksum of every batch.")
@click.option("--report", type=PATH, metavar="DIR", help="Write an HTML report to DIR.")
@click.option("--spec", type=PATH, metavar="FILE", help="Write a spec with one partition as its initial state.")
@document_options
def command(
    directories: tuple[Path, ...],
    topic: str | None,
    if_leads: int | None,
    rule: str,
    min_insync: int | None,
    acknowledged: Path | None,
    verify: bool,
    report: Path | None,
    spec: Path | None,
    json_file: str | None,
    quiet: bool,
    configs: tuple[Path, ...],
    verbose: bool,
) -> ExitCode:
    """Inspect a stopped Kafka cluster: what a restart can lose, what to back up, and in which order to start brokers.

    DIR is a directory from log.dirs or metadata.log.dir, a folder above them, or a tar archive. Pass those of all
    brokers and controllers. Nothing in them is written or locked.
    """
    require_writable(report.parent if report else None, json_file)
    require_writable(spec.parent if spec else None, None)
    if report:
        require_reportable(report, SIGN)
    checksum = crc32c() if verify else None
    question = Question(
        topic=topic,
        min_insync=min_insync,
        policy=policy_named(rule),
        acknowledged=read_acknowledged(acknowledged) if acknowledged else {},
        checksum=checksum,
        wants_checksum=verify,
        configs=[read_static(file) for file in configs],
        details=any(option is not None for option in (topic, if_leads, json_file)),
    )
    for warning in (text for config in question.configs for text in config.warnings):
        warn(warning)
    if acknowledged and not question.acknowledged:
        warn(f"{acknowledged} lists no acknowledged records.")
    with live_progress(quiet) as progress:
        findings = diagnose(directories, question, progress)
    findings = replace(findings, options=_list_rerun_options(question, configs, rule, acknowledged))
    if if_leads is not None:
        # raises unless that broker has a replica
        want_replica(findings, if_leads)
    is_verified = checksum is not None
    if spec:
        # raises unless there is exactly one partition
        write_text(spec, disk_spec(the_only_one(findings)))
    if report:
        write_report(report, disk_pages(findings, is_verified, topic is not None))
    emit(
        lambda width: disk_lines(findings, if_leads, is_verified, width, spec, verbose, topic is not None),
        streamed_disk_document(findings, is_verified) if json_file is not None else {},
        json_file,
        quiet,
    )
    return findings.exit_code


def _list_rerun_options(
    question: Question, configs: tuple[Path, ...], rule: str, acknowledged: Path | None
) -> tuple[tuple[str, str], ...]:
    """List the options that affect the verdict, so that the report can print a command to run `disk` again."""
    flag_values = [
        *(("--config", file) for file in configs),
        ("--topic", question.topic),
        ("--min-insync", question.min_insync),
        ("--rule", None if rule == DEFAULT else rule),
        ("--acknowledged", acknowledged),
        ("--verify", "" if question.wants_checksum else None),
    ]
    return tuple((flag, str(value)) for flag, value in flag_values if value is not None)
