"""Defines `tidegauge lab run`, which tests whether a counterexample of the model also happens on real brokers.

The trace becomes a plan: the operations that force each step on a cluster. The plan's `_violates` names the property
that should fail. A control run repeats the faults with a protective setting, under which nothing should be lost.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import click

from tidegauge.checker.cli import completion
from tidegauge.checker.cli.emit import emit, require_writable
from tidegauge.checker.cli.options import PATH, beside_trace
from tidegauge.checker.cli.output_flags import document_options
from tidegauge.checker.cli.project import find_trace
from tidegauge.checker.core.trace.trace_file import load
from tidegauge.checker.report.console import live_progress, warn
from tidegauge.checker.spec import NOTHING_KNOWN, Known
from tidegauge.checker.study.operations.conform.jars import DEFAULT
from tidegauge.checker.study.operations.lab.patch import read_patch
from tidegauge.checker.study.operations.lab.pauses import with_pauses
from tidegauge.checker.study.operations.lab.plan import Plan, plan_for
from tidegauge.checker.study.operations.lab.properties import OBSERVERS
from tidegauge.checker.study.operations.lab.report import lab_document, lab_lines
from tidegauge.checker.study.operations.lab.run import run_plan
from tidegauge.checker.study.operations.lab.scenarios import SCENARIOS, scenario_plan
from tidegauge.checker.study.operations.lab.settings import CONTROLLER, name_of, parse_controls
from tidegauge.checker.study.operations.lab.wire import require_client
from tidegauge.model.errors import ExitCode, UsageError, is_slip, nearest


@click.group()
def command() -> None:
    """Run counterexamples on a temporary Kafka cluster on this machine."""


@command.command("run")
@click.argument("trace", shell_complete=completion.traces)
@beside_trace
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
@click.option(
    "--classes",
    type=PATH,
    metavar="DIR",
    help="Run these compiled classes, as from conform fixes, in place of Kafka's.",
)
@click.option(
    "--patched",
    multiple=True,
    metavar="NODES",
    help="The nodes that get --classes, separated by commas, such as controller,A.  [default: all]",
)
@click.option("--keep", type=PATH, metavar="DIR", help="Keep the nodes' data and logs in this new or empty directory.")
@document_options
def run(
    trace: Path | str,
    known: Known,
    version: str,
    controls: tuple[str, ...],
    keep: Path | None,
    json_file: str | None,
    quiet: bool,
    pauses: bool = False,
    classes: Path | None = None,
    patched: tuple[str, ...] = (),
) -> ExitCode:
    """Force TRACE step by step on a real KRaft controller and one broker per replica, and print what the model
    predicts beside what Kafka does. TRACE is a file, the name of a shipped counterexample, or a fixed scenario without
    predictions: disabled-elr or abandoned-future-log.

    \b
    Example: tidegauge lab run unclean-leader-NoAcknowledgedLoss

    Needs the extra `lab`, JDK 17 or later, and Maven to download Kafka once. Everything listens on loopback.

    Exit codes: 0 clients saw the violation as predicted (with --control or --classes: neither it nor a loss, and
    patched brokers accept writes), 1 otherwise, 2 the trace cannot be forced or the classes do not fit, 3 lab cannot
    observe the property, something that it needs is missing, or the run did not finish.
    """
    require_client()
    require_writable(None, json_file)
    plan = _load_plan(str(trace), known, version, parse_controls(controls))
    if pauses:
        plan = with_pauses(plan)
    if classes is not None:
        # Some plans start a spare broker that the trace does not have.
        brokers = filter(None, [*plan.brokers, plan.settings._spare])
        nodes = {"controller": CONTROLLER} | {name_of(broker): broker for broker in brokers}
        patch = read_patch(classes, patched, nodes, plan.settings.version)
        plan = replace(plan, settings=replace(plan.settings, _patch=patch))
    elif patched:
        raise UsageError("--patched needs --classes", instead="Add --classes DIR")
    # `OBSERVERS` has the properties whose violation a Kafka client can see.
    if plan._violates and plan._violates not in OBSERVERS:
        warn(f"lab cannot observe {plan._violates}, and will only compare the steps.")
    with live_progress(quiet) as observer:
        result = run_plan(plan, keep, observer)
    emit(lambda width: lab_lines(result, keep, width), lab_document(result), json_file, quiet)
    return result._exit_code


def _load_plan(name: str, model_options: Known, version: str, controls: dict[str, str]) -> Plan:
    """Plan a fixed scenario or a trace. `model_options` holds --spec and the other flags that give a trace's model."""
    if name in SCENARIOS and not Path(name).is_file():
        if model_options != NOTHING_KNOWN:
            raise UsageError(f"{name} has no model", instead="Leave out --spec, --policy, --protocol and --invariants")
        return scenario_plan(name, version, controls)
    try:
        path, model_options = find_trace(name, model_options)
    except UsageError as error:
        # The name may be a misspelt scenario.
        if is_slip(name, SCENARIOS):
            error.instead = nearest(name, SCENARIOS)
        raise
    stored_trace = load(path, model_options)
    if stored_trace.warning:
        warn(stored_trace.warning)
    return plan_for(stored_trace, version, controls)
