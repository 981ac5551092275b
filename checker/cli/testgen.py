"""`tidegauge testgen`."""

from __future__ import annotations

from pathlib import Path

import click

from tidegauge.checker.cli.options import ModelChoice, model_options, search_options
from tidegauge.checker.cli.project import project_argument
from tidegauge.checker.cli.specs import spec_of_one_size
from tidegauge.checker.options import Options
from tidegauge.checker.report.console import Console, live_progress, warn
from tidegauge.model.errors import ExitCode, ModelFault, UsageError


@click.command()
@project_argument("project")
@click.option(
    "-o", "--output", type=click.Path(readable=False), required=True, metavar="DIR", help="Directory for the traces."
)
@click.option(
    "--driver",
    type=click.Choice(["java", "go", "python"]),
    help="Also write a driver to fill in, in a subfolder of DIR.",
)
@click.option(
    "--steps", type=click.IntRange(1, 100_000), default=10_000, show_default=True, metavar="N", help="Steps in all."
)
@click.option("--seed", type=click.IntRange(min=0), default=1, show_default=True, metavar="N", help="Random seed.")
@model_options
@search_options("time_limit", "memory_limit", "cache")
@click.option("--quiet", is_flag=True, help="Print no report and no progress.")
def command(
    project: str,
    output: str,
    driver: str | None,
    steps: int,
    seed: int,
    model: ModelChoice,
    options: Options,
    quiet: bool,
) -> ExitCode:
    """Write traces that test an implementation of PROJECT, which is a folder, a spec or a machine's file.

    The traces are numbered ITF files, the most useful first, and replace any earlier suite in DIR. They include steps
    that the code must refuse. The spec's table [testgen] says how the code differs from the model.
    """
    from tidegauge.checker.commands.testgen.report import report_suite
    from tidegauge.checker.commands.testgen.suite import write_suite

    if model.invariants:
        raise UsageError("testgen checks no property", instead="Leave out --invariant")
    if output in ("", "-"):
        raise UsageError("testgen writes several files, so -o must name a folder", instead="Write -o traces")
    spec = spec_of_one_size(project, model, options)
    try:
        with live_progress(quiet) as observer:
            summary = write_suite(spec, Path(output), steps, seed, options, observer, driver)
    except ModelFault as error:
        raise spec.rephrase(error) from None
    for warning in summary.warnings:
        warn(warning)
    console = Console(quiet)
    console.show(list(report_suite(summary, Path(output), console.width, driver)))
    return ExitCode.PASSED
