"""The command `tidegauge list`: prints the shipped specs and examples that match a filter."""

from __future__ import annotations

import sys
from collections.abc import Sequence

import click

from tidegauge.checker._commands.report.list_specs import list_report
from tidegauge.checker._commands.report.result import list_document
from tidegauge.checker.cli.emit import emit
from tidegauge.checker.cli.options import document_options
from tidegauge.checker.spec import Spec, load_examples, load_shipped
from tidegauge.model.errors import ExitCode, UsageError


@click.command()
@click.argument("wanted", metavar="[FILTER]", default="")
@document_options
def command(json_file: str | None, quiet: bool, wanted: str = "") -> ExitCode:
    """List the shipped specs with their expected verdicts.

    FILTER is a directory, such as `releases`, or words that the name, title or source must all contain, in any case:
    `KAFKA-7128`, "unclean kraft". Without one, a terminal gets a summary, and a pipe gets every spec.
    """
    # `is_trusted` presumes that the names in a spec exist, which saves building each protocol.
    specs = (*load_shipped(is_trusted=True), *load_examples(is_trusted=True))
    names = _find_matching_names(specs, wanted.casefold())
    if wanted and not names:
        raise UsageError(f"no shipped spec matches {wanted!r}", instead="Try part of a name, title or source")
    matching_specs = [spec for spec in specs if spec.name in names]
    is_summary = not wanted and sys.stdout.isatty()
    emit(
        lambda width: list_report(matching_specs, width, _is_summary=is_summary),
        list_document(matching_specs),
        json_file,
        quiet,
    )
    return ExitCode.PASSED


def _find_matching_names(specs: Sequence[Spec], filter_text: str) -> set[str]:
    texts = {spec.name: f"{spec.name} {spec.title} {spec.source}".casefold() for spec in specs}
    in_directory = {name for name in texts if name.partition("/")[0] == filter_text.removesuffix("/")}
    return in_directory or {name for name, text in texts.items() if all(word in text for word in filter_text.split())}
