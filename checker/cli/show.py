"""The command `tidegauge show`: prints the source of a spec's protocol, or exports it to TLA+."""

from __future__ import annotations

import re
import shlex
from pathlib import Path

import click

from tidegauge.checker.base.files import require_folder, require_replaceable, write_together
from tidegauge.checker.base.text import Line, line, wrapped
from tidegauge.checker.cli.emit import STANDARD_OUTPUT
from tidegauge.checker.cli.options import ModelChoice, model_options
from tidegauge.checker.cli.project import project_argument
from tidegauge.checker.cli.specs import spec_of_one_size
from tidegauge.checker.report.console import Console
from tidegauge.checker.report.show import part_report, protocol_report
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import ExitCode


@click.command()
@project_argument("spec")
@click.argument("action", required=False)
@click.option("--format", "form", type=click.Choice(["text", "tla"]), default="text", help="tla exports to TLA+.")
@click.option("-o", "--output", metavar="DIR", help="Directory for the files of --format tla.")
@model_options
def command(
    spec: str, action: str | None, model: ModelChoice, form: str = "text", output: str | None = None
) -> ExitCode:
    """Print the protocol of SPEC as it is checked: its variables, and the source of each action and property with the
    branches, rules and handlers that SPEC selects.

    ACTION, the name of an action or a property, prints that one alone.

    With --format tla, write the protocol as a TLA+ module and a configuration for TLC.
    """
    if form == "tla" and output in (None, "", STANDARD_OUTPUT):
        raise click.UsageError("--format tla writes two files; give their directory with -o DIR")
    if form == "tla" and action is not None:
        raise click.UsageError(f"--format tla exports the whole protocol; leave out {action}")
    if form != "tla" and output is not None:
        raise click.UsageError("-o requires --format tla")
    console = Console()
    # Nothing is searched, so allow the large states of a proof, and send the model's own prints to standard error.
    # Below, `window` gives any unlimited bound a finite value.
    with sized_for_proofs(), prints_aside():
        loaded_spec = spec_of_one_size(spec, model)
        if output is not None:
            lines = _export_tla(loaded_spec, Path(output), console.width)
        elif action is None:
            lines = list(protocol_report(loaded_spec, loaded_spec.window().full_protocol(), console.width))
        else:
            lines = list(part_report(loaded_spec, loaded_spec.window().full_protocol(), action, console.width))
    console.show(lines)
    return ExitCode.PASSED


def _export_tla(spec: Spec, folder: Path, width: int) -> list[Line]:
    from tidegauge.checker.commands.tla.export import export_tla

    require_folder(folder)
    files, left_out = export_tla(spec)
    module, configuration = (folder / f"{files.name}.{extension}" for extension in ("tla", "cfg"))
    require_replaceable(module, ".*Exported by tidegauge")
    require_replaceable(configuration, re.escape(files.configuration.partition("\n")[0]))
    write_together(folder, {module.name: files.module, configuration.name: files.configuration})
    return [
        line(f"Wrote {module} and {configuration.name}."),
        *wrapped(f"Left out: {'; '.join(left_out)}.", width),
        line("To check it:"),
        line(f"  java -cp tla2tools.jar tlc2.TLC -deadlock {shlex.quote(str(module))}"),
    ]
