"""Defines `tidegauge conform` and its subcommands (except `fixes`), which test Kafka's real classes in a JVM.

The commands save what they find for `conform replay`, or print it. A gap is a run of Kafka that the model cannot
follow. `ask` is the function that sends requests to the running Java program.
"""

from __future__ import annotations

import dataclasses
import functools
import time
from pathlib import Path

import click
from click.core import ParameterSource

from tidegauge.checker.base.files import write_document_file
from tidegauge.checker.base.shipped_files import shipped_specs
from tidegauge.checker.cli.emit import emit, require_writable
from tidegauge.checker.cli.options import PATH, output_options
from tidegauge.checker.cli.output_flags import document_options
from tidegauge.checker.cli.project import load_spec_or_project
from tidegauge.checker.core.trace.trace_file import read_document
from tidegauge.checker.report.console import Console, live_progress
from tidegauge.checker.report.result import json_text
from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.operations.conform import (
    against_model,
    difference_file,
    fuzzing,
    report_against,
    report_fuzz,
    run_files,
)
from tidegauge.checker.study.operations.conform.crashes import report as report_crashes
from tidegauge.checker.study.operations.conform.crashes.search import enumerate_crashes, storage
from tidegauge.checker.study.operations.conform.difference_file import difference_document, parse_differences
from tidegauge.checker.study.operations.conform.fixes.cli import command as fixes_command
from tidegauge.checker.study.operations.conform.jars import DEFAULT
from tidegauge.checker.study.operations.conform.report import conform_document, conform_lines, exit_code, replay_lines
from tidegauge.checker.study.operations.conform.rings import QUICK, ask_again, compare
from tidegauge.model.errors import ExitCode, UsageError

_CLASSES_OPTION = click.option(
    "--classes",
    "patch",
    type=PATH,
    metavar="DIR",
    help="A directory of compiled classes that override Kafka's, to test a patch.",
)
_AGAINST_OPTION = click.option(
    "--against", metavar="SPEC", help="Check that this spec's model can follow Kafka's events."
)


@click.group(invoke_without_command=True)
@click.option(
    "--kafka", "version", default=DEFAULT, show_default=True, metavar="VERSION", help="The release to compare."
)
@click.option(
    "--epochs",
    type=click.IntRange(1, 9),
    default=QUICK.epochs,
    show_default=True,
    metavar="N",
    help="Leader epochs in the broker comparison; 3 takes minutes.",
)
@_CLASSES_OPTION
@output_options
@click.pass_context
def command(
    context: click.Context,
    version: str,
    epochs: int,
    patch: Path | None,
    output: Path,
    json_file: str | None,
    quiet: bool,
) -> ExitCode:
    """Compare Kafka's epoch cache, controller and broker classes with the model, exhaustively within small bounds.
    Differences are saved for `conform replay`.

    Needs JDK 17 or later, and Maven to download Kafka once.

    Exit codes: 0 no differences, 1 differences found, 3 Java, Maven or Kafka is missing.
    """
    if context.invoked_subcommand:
        _refuse_options(context)
        return ExitCode.PASSED
    require_writable(output, json_file)
    start_time = time.perf_counter()
    with live_progress(quiet) as observer:
        comparisons = compare(version, dataclasses.replace(QUICK, epochs=epochs), patch, observer)
    differences = [difference for comparison in comparisons for difference in comparison.differences]
    saved_path = output / f"conform-{version}.json" if differences else None
    if saved_path:
        write_document_file(saved_path, json_text(difference_document(version, differences)))
    seconds = time.perf_counter() - start_time
    emit(
        lambda width: conform_lines(version, comparisons, saved_path, seconds, width),
        conform_document(version, comparisons, saved_path),
        json_file,
        quiet,
    )
    return exit_code(comparisons)


command.add_command(fixes_command)


def _refuse_options(context: click.Context) -> None:
    """Reject options that precede a subcommand, since they would be silently ignored."""
    for parameter in context.command.params:
        if context.get_parameter_source(str(parameter.name)) is ParameterSource.COMMANDLINE:
            option = parameter.opts[-1]
            name = context.invoked_subcommand
            raise click.UsageError(f"{option} has no effect before {name}; put options after the subcommand")


@command.command("crashes")
@click.option("--kafka", "version", default=DEFAULT, show_default=True, metavar="VERSION", help="A 4.3 or 4.4 release.")
@click.option(
    "--depth", type=click.IntRange(1, 7), default=5, show_default=True, metavar="N", help="Operations in a sequence."
)
@_CLASSES_OPTION
@document_options
def _crashes_command(version: str, depth: int, patch: Path | None, json_file: str | None, quiet: bool) -> ExitCode:
    """Run every short sequence of operations on Kafka's log, and load all that a process crash or a power loss can
    leave. The recovered log must be a prefix of the old one, with a matching epoch cache and no higher high watermark.

    Needs JDK 17 or later, and Maven to download Kafka once.

    Exit codes: 0 no breach, 1 a breach found, 3 interrupted, or Java, Maven or Kafka is missing.
    """
    require_writable(None, json_file)
    with live_progress(quiet) as observer:
        observer.phase("preparing Kafka's classes")
        with storage(version, patch) as ask:
            enumeration = enumerate_crashes(ask, depth, observer)
    report = functools.partial(report_crashes.lines, f"{version} with {patch}" if patch else version, enumeration)
    emit(report, report_crashes.document(version, patch, enumeration), json_file, quiet)
    return report_crashes.exit_code(enumeration)


@command.command("fuzz")
@click.option("--kafka", "version", default=DEFAULT, show_default=True, metavar="VERSION", help="A 4.3 or 4.4 release.")
@click.option(
    "--seed", type=click.IntRange(0, 2**63 - 1), default=0, show_default=True, metavar="N", help="Random seed."
)
@click.option(
    "--walks", type=click.IntRange(min=1), default=5_000, show_default=True, metavar="N", help="Number of walks."
)
@click.option(
    "--events",
    "kinds",
    default="all",
    show_default=True,
    metavar="KINDS",
    help=f"all, basic, or kinds to add to the basic events, separated by commas: {', '.join(fuzzing.GROUPS)}.",
)
@_AGAINST_OPTION
@click.option(
    "--careful",
    is_flag=True,
    help="With --against: skip events that break careful operation, and end with a recovery and a new write.",
)
@_CLASSES_OPTION
@output_options
def _fuzz_command(
    version: str,
    seed: int,
    walks: int,
    kinds: str,
    against: str | None,
    careful: bool,
    patch: Path | None,
    output: Path,
    json_file: str | None,
    quiet: bool,
) -> ExitCode:
    """Search Kafka's own classes for lost records, by random walks that do not use the model. One shrunk run for each
    cause is saved for `conform replay`.

    With --against, search instead for runs of Kafka that the spec's model cannot follow.

    Needs JDK 17 or later, and Maven to download Kafka once.

    Exit codes: 1 a violation or gap found, 3 none found, or Java, Maven or Kafka is missing.
    """
    search = fuzzing.Search(version, seed, fuzzing.event_groups(kinds), classes=patch)
    require_writable(output, json_file)
    if against is not None:
        model = against_model.Model(load_spec_or_project(against))
        comparison = against_model.Comparison(version, seed, model, search.groups, is_careful=careful)
        return _fuzz_against(comparison, walks, patch, output, json_file, quiet)
    if careful:
        raise UsageError("--careful needs a spec", instead="Add --against current/kafka-fixed")
    start_time = time.perf_counter()
    with live_progress(quiet) as observer:
        observer.phase("preparing Kafka's classes")
        with fuzzing.cluster(version, patch, walks) as ask:
            fuzzing.fuzz(ask, search, walks, observer)
    seconds = time.perf_counter() - start_time
    saved_paths = dict[str, Path]()
    try:
        for finding in search.findings.values():
            path = output / f"fuzz-{version}-{seed}-{finding.name}.json"
            write_document_file(path, json_text(run_files.run_document(version, finding.run)))
            saved_paths[finding.name] = path
    finally:  # a long search is reported even if its runs cannot be saved
        report = functools.partial(report_fuzz.fuzz_lines, search, saved_paths, seconds)
        emit(report, report_fuzz.fuzz_document(search, saved_paths), json_file, quiet)
    return report_fuzz.exit_code(search)


def _fuzz_against(
    comparison: against_model.Comparison,
    walks: int,
    patch: Path | None,
    output: Path,
    json_file: str | None,
    quiet: bool,
) -> ExitCode:
    start_time = time.perf_counter()
    version = comparison.version
    with live_progress(quiet) as observer:
        observer.phase("preparing Kafka's classes")
        with fuzzing.cluster(version, patch) as ask:
            against_model.compare_walks(ask, comparison, walks, observer)
    seconds = time.perf_counter() - start_time
    saved_paths = dict[str, Path]()
    try:
        for kind, gap in comparison.shortest_runs():
            path = output / f"gap-{version}-{comparison.seed}-{kind}.json"
            document = {**run_files.run_document(version, gap.shortest.run), "against": comparison.model.name}
            write_document_file(path, json_text(document))
            saved_paths[kind] = path
    finally:
        report = functools.partial(report_against.comparison_lines, comparison, saved_paths, seconds)
        emit(report, report_against.comparison_document(comparison, saved_paths), json_file, quiet)
    return report_against.exit_code(comparison)


@command.command("replay")
@click.argument("file", type=PATH)
@click.option("--kafka", "version", metavar="VERSION", help="Use this release instead of the one recorded in FILE.")
@_AGAINST_OPTION
@_CLASSES_OPTION
def replay(file: Path, version: str | None, against: str | None, patch: Path | None) -> ExitCode:
    """Repeat the differences, or the run of `conform fuzz`, saved in FILE.

    Exit codes: 0 all resolved, 1 a difference, violation or gap remains, 2 invalid file, 3 the comparison was cut
    short or left the spec's assumption, or Java, Maven or Kafka is missing.
    """
    document = read_document(file, difference_file.SCHEMA, "record of differences", run_files.SCHEMA)
    if document["schema"] == run_files.SCHEMA:
        stored_version, events = run_files.stored_run(document, file)
        return _replay_run(
            version or stored_version, events, _load_model_for_replay(file, document.get("against"), against), patch
        )
    if against is not None:
        raise UsageError(f"{file} is not a run of conform fuzz", instead="Leave out --against")
    stored_version, differences = parse_differences(document, file)
    remaining_differences = ask_again(version or stored_version, differences, patch)
    console = Console()
    console.show(replay_lines(version or stored_version, len(differences), remaining_differences, console.width))
    return ExitCode.FAILED if remaining_differences else ExitCode.PASSED


def _load_model_for_replay(file: Path, stored_spec: object, requested_spec: str | None) -> against_model.Model | None:
    """A spec may run code, so a stored file chooses only among the shipped ones."""
    if requested_spec is not None:
        return against_model.Model(load_spec_or_project(requested_spec))
    if stored_spec is None:
        return None
    if not isinstance(stored_spec, str) or stored_spec not in shipped_specs():
        raise UsageError(
            f"{file} is a gap of {stored_spec!r}, which is not a shipped spec", instead="Add --against SPEC"
        )
    return against_model.Model(load_spec(shipped_specs()[stored_spec]))


def _replay_run(
    version: str, events: tuple[run_files.Event, ...], model: against_model.Model | None, patch: Path | None
) -> ExitCode:
    with fuzzing.cluster(version, patch) as ask:
        run = run_files.replay(ask, events)
        if model is not None:
            outcome = model.compare(run)
            cases = against_model.left_out_cases(ask, model, outcome)
    console = Console()
    if model is None:
        console.show(report_fuzz.run_lines(version, run, console.width, patch))
        return ExitCode.FAILED if run.violation else ExitCode.PASSED
    console.show(report_against.outcome_lines(version, model, outcome, cases, console.width))
    if outcome.gap:
        return ExitCode.FAILED
    return ExitCode.INCONCLUSIVE if outcome.cut_short or outcome.breaks else ExitCode.PASSED
