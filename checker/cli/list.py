"""The command `tidegauge list`: prints the shipped specs and examples that match a filter."""

from __future__ import annotations

import sys
from collections.abc import Collection, Sequence

import click

from tidegauge.checker.cli.output_flags import document_options
from tidegauge.checker.report.console import Console
from tidegauge.checker.report.list_specs import ListedSpec, format_listing, read_shipped_listing
from tidegauge.model.errors import ExitCode, UsageError


@click.command()
@click.argument("wanted", metavar="[FILTER]", default="")
@document_options
def command(json_file: str | None, quiet: bool, wanted: str = "") -> ExitCode:
    """List the shipped specs with their expected verdicts.

    FILTER is a directory, such as `releases`, or words that the name, title or source must all contain, in any case:
    `KAFKA-7128`, "unclean kraft". Without one, a terminal gets a summary, and a pipe gets every spec.
    """
    specs = read_shipped_listing()
    names = _find_matching_names(specs, wanted.casefold())
    if wanted and not names:
        raise UsageError(f"no shipped spec matches {wanted!r}", instead="Try part of a name, title or source")
    matching_specs = [spec for spec in specs if spec.name in names]
    is_summary = not wanted and sys.stdout.isatty()
    console = Console(quiet or json_file == "-")
    try:
        console.show(format_listing(matching_specs, console.width, is_summary))
    finally:
        if json_file is not None:
            _write_json(names, json_file)
    return ExitCode.PASSED


def _write_json(names: Collection[str], json_file: str) -> None:
    """The JSON has each spec's rules, bounds and assumptions, so only the JSON needs the models."""
    from tidegauge.checker.cli.emit import emit
    from tidegauge.checker.report.result import list_document
    from tidegauge.checker.spec import load_examples, load_shipped

    specs = (*load_shipped(is_trusted=True), *load_examples(is_trusted=True))
    emit(lambda _: (), list_document([spec for spec in specs if spec.name in names]), json_file, quiet=True)


def _find_matching_names(specs: Sequence[ListedSpec], filter_text: str) -> set[str]:
    texts = {spec.name: f"{spec.name} {spec.title} {spec.source}".casefold() for spec in specs}
    in_directory = {name for name in texts if name.partition("/")[0] == filter_text.removesuffix("/")}
    return in_directory or {name for name, text in texts.items() if all(word in text for word in filter_text.split())}
