"""Defines `tidegauge conform fixes`, which writes patches for Kafka's known bugs, for a release or a checkout."""

from __future__ import annotations

from pathlib import Path

import click
from click.core import ParameterSource

from tidegauge.checker.base.text import BLANK, line
from tidegauge.checker.cli.options import PATH
from tidegauge.checker.report.console import Console, live_progress
from tidegauge.checker.study.operations.conform.fixes import output, patches
from tidegauge.checker.study.operations.conform.jars import DEFAULT
from tidegauge.model.errors import ExitCode, UsageError


@click.command("fixes", epilog=f"\b\nNAME is one of:\n  {f'{chr(10)}  '.join(patches.NAMES)}")
@click.argument("names", nargs=-1, metavar="[NAME]...")
@click.option("--kafka", "version", default=DEFAULT, show_default=True, metavar="VERSION", help="A 4.3 or 4.4 release.")
@click.option("-o", "--output", "folder", type=PATH, required=True, metavar="DIR", help="Directory to write into.")
@click.option("--source", type=PATH, metavar="DIR", help="Write the patches for this checkout of Kafka; compile none.")
def command(names: tuple[str, ...], version: str, folder: Path, source: Path | None = None) -> ExitCode:
    """Write proposed fixes for Kafka's known bugs, by default all: DIR/NAME.patch for `git apply` in Kafka's
    repository, and DIR/classes with all of them compiled, for --classes.

    Needs JDK 17 or later, and Maven to download Kafka and its sources once; --source needs neither.

    Exit codes: 0 written, 2 an edit does not apply, 3 Java, Maven or Kafka is missing.
    """
    if source is None:
        fixes = patches.load(names, version)
        with live_progress() as observer:
            observer.phase("patching and compiling Kafka's sources")
            target = f"Kafka {version}"
            closing_line = f"Compiled: {output.write(fixes, version, folder)}"
    elif click.get_current_context().get_parameter_source("version") is ParameterSource.COMMANDLINE:
        raise UsageError("--kafka has no effect with --source", instead="Leave out one of them")
    else:
        fixes = output.write_for_checkout(names, source, folder)
        target = str(source)
        closing_line = "Not compiled: apply them there, and run Kafka's build."
    width = max(len(fix.name) for fix in fixes) + len(".patch")
    rows = [line(f"  {f'{fix.name}.patch':{width}}  for the {' and the '.join(fix.nodes)}") for fix in fixes]
    Console().show([line(f"Fixes for {target} in {folder}"), *rows, BLANK, line(closing_line)])
    return ExitCode.PASSED
