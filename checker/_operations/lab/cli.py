"""`tidegauge lab`."""

from __future__ import annotations

from pathlib import Path

import click

from tidegauge.checker._operations.conform.jars import DEFAULT
from tidegauge.checker._operations.lab.pauses import with_pauses
from tidegauge.checker._operations.lab.plan import plan_for
from tidegauge.checker._operations.lab.properties import OBSERVERS
from tidegauge.checker._operations.lab.report import lab_document, lab_lines
from tidegauge.checker._operations.lab.run import run_plan
from tidegauge.checker._operations.lab.settings import parse_controls
from tidegauge.checker.cli.emit import emit, require_writable
from tidegauge.checker.cli.options import PATH, document_options, trace_argument
from tidegauge.checker.report.console import live_progress, warn
from tidegauge.checker.spec import Known
from tidegauge.checker.trace.trace_file import load
from tidegauge.model.errors import ExitCode


@click.group()
def command() -> None:
    """Run counterexamples on a temporary Kafka cluster on this machine."""


@command.command("run")
@trace_argument
@click.option("--kafka", "version", default=DEFAULT, show_default=True, metavar="VERSION", help="The release to run.")
@click.option(
    "--control",
    "controls",
    multiple=True,
    metavar="NAME=VALUE",
    help="Apply the same faults with a protective Kafka setting, such as acks=all, or with metadata=on-time, "
    "late-requests=dropped or failed-directory=replaced; repeatable.",
)
@click.option(
    "--pauses", is_flag=True, help="Force the re-election loss with signals and no relay, at default timeouts."
)
@click.option("--keep", type=PATH, metavar="DIR", help="Keep the nodes' data and logs in this new or empty directory.")
@document_options
def run(
    trace: Path,
    known: Known,
    version: str,
    controls: tuple[str, ...],
    keep: Path | None,
    json_file: str | None,
    quiet: bool,
    pauses: bool = False,
) -> ExitCode:
    """Force TRACE step by step on a real KRaft controller and one broker per replica, and print what the model
    predicts beside what Kafka does. TRACE is a file, or the name of a shipped counterexample.

    \b
    Example: tidegauge lab run unclean-leader-NoAcknowledgedLoss

    Needs JDK 17 or later, and Maven to download Kafka once. Everything listens on loopback.

    Exit codes: 0 clients saw the violation as predicted (with --control: neither it nor a loss), 1 otherwise, 2 the
    trace cannot be forced, 3 lab cannot observe the property, Java, Maven or Kafka is missing, or the run did not
    finish.
    """
    require_writable(None, json_file)
    changed = parse_controls(controls)
    stored = load(trace, known)
    if stored.warning:
        warn(stored.warning)
    plan = plan_for(stored, version, changed)
    if pauses:
        plan = with_pauses(plan)
    if plan._violates and plan._violates not in OBSERVERS:
        warn(f"lab cannot observe {plan._violates}, and will only compare the steps.")
    with live_progress(quiet) as observer:
        result = run_plan(plan, keep, observer)
    emit(lambda width: lab_lines(result, keep, width), lab_document(result), json_file, quiet)
    return result._exit_code
