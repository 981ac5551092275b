"""`tidegauge list`."""

from __future__ import annotations

import click

from tidegauge.checker.cli.emit import emit
from tidegauge.checker.cli.options import document_options
from tidegauge.checker.report.list_specs import list_report
from tidegauge.checker.report.result import list_document
from tidegauge.checker.spec import load_examples, load_shipped
from tidegauge.model.errors import ExitCode


@click.command()
@document_options
def command(json_file: str | None, quiet: bool) -> ExitCode:
    """List the shipped specs with their expected verdicts."""
    specs, examples = load_shipped(is_trusted=True), load_examples(is_trusted=True)
    document = list_document((*specs, *examples))
    emit(lambda width: list_report(specs, width, examples), document, json_file, quiet)
    return ExitCode.AS_WISHED
