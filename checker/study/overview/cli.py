"""The command `tidegauge overview`, which prints a table of verdicts for truncation policies and for Kafka's release.

By default the bounds are pinned: each table cell has bounds at which its verdict is known to come quickly. If the
user's options rule that out, each spec is checked at its own bounds, with any that the user gave.

The columns are the `STRONG` invariants, Durability and Agreement. `LOSS` and `DIVERGENCE` name their weaker forms.

A truncation policy is the rule by which a follower cuts its log after a change of leader. The command's `model` has the
bounds, features and invariants from its flags. The method `AUTO` tries an inductive proof as well as a search.
"""

from __future__ import annotations

import time
from dataclasses import replace
from pathlib import Path
from typing import Final

import click

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.cli.emit import STANDARD_OUTPUT, TraceFolder, emit, require_writable
from tidegauge.checker.cli.options import ModelChoice, method_option, model_options, output_options, search_options
from tidegauge.checker.cli.specs import LOADING, chosen_specs
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.options import AUTO, Options
from tidegauge.checker.report.console import Console, live_progress
from tidegauge.checker.study.overview.checks import check_with_cache
from tidegauge.checker.study.overview.entries import (
    DIVERGENCE,
    LOSS,
    PINNED_PROBE,
    STRONG,
    Entry,
    pinned_entries,
    split_by_assumption,
    uniform_entries,
)
from tidegauge.checker.study.overview.report import Overview
from tidegauge.checker.study.overview.tables import TABLES
from tidegauge.model.errors import ExitCode, UsageError

#: The notes wrap at about the width of the table.
WIDTH: Final = 80


@click.command()
@model_options
@search_options()
@method_option(AUTO)
@output_options
def command(model: ModelChoice, options: Options, output: Path, json_file: str | None, quiet: bool) -> ExitCode:
    """Prove or refute Durability and Agreement under each truncation policy, and for the current Kafka release with
    and without the proposed fixes. This is what `make check` runs. With --json, their weaker forms are checked too.

    Each cell has bounds of its own, and the release's counterexamples are replayed. With a bound, another invariant or
    --method search, every cell is checked at its spec's bounds and those given, and Kafka without operations.

    Exit codes: 0 every result is conclusive and as expected, 1 a result is unexpected, 3 inconclusive.
    """
    start_time = time.perf_counter()
    if model.features:
        raise UsageError("--set would falsify the labels of the overview", instead="Use compare --vary")
    options = replace(options, method=options.method or AUTO)
    is_pinned = options.method == AUTO and not model.bounds and set(model.invariants) <= {*STRONG, LOSS, DIVERGENCE}
    if is_pinned:  # nearly all these searches need state-space reductions, so switch to them early
        options = replace(options, reduce_above=PINNED_PROBE)
    # Programs read the weaker invariants from the JSON document, so they are checked although no table shows them.
    json_only: tuple[str, ...] = ()
    if json_file and not model.invariants:
        json_only = (LOSS, DIVERGENCE)
    model = replace(model, invariants=tuple(dict.fromkeys(model.invariants)) or STRONG)
    overview = Overview(_load_entries(model, json_only, options, is_pinned), is_pinned, json_only)
    # Refuse an unwritable output now, before any time is spent on checks.
    require_writable(output, json_file)
    console = Console(quiet or json_file == STANDARD_OUTPUT)
    with live_progress(quiet) as observer:

        def print_row(position: int, row: Result) -> None:
            # hide the progress display meanwhile
            with observer._hidden():
                console.show(overview.add(position, row, min(console.width, WIDTH)))

        comparison = check_with_cache(overview.specs, options, observer, print_row, may_replay=is_pinned)
    # Save the counterexamples first, since the notes and the JSON give their paths.
    trace_folder = TraceFolder()
    for row in comparison.rows:
        trace_folder.add_texts(row.spec, row.traces, output)
    seconds = time.perf_counter() - start_time
    document = overview.document(trace_folder.paths)
    emit(lambda width: overview.notes(trace_folder.paths, min(width, WIDTH), seconds), document, json_file, quiet)
    # a trace that could not be saved is reported only after the results
    trace_folder.raise_failure()
    return comparison.exit_code


def _load_entries(model: ModelChoice, json_only: tuple[str, ...], options: Options, is_pinned: bool) -> list[Entry]:
    """Return the rows of the tables, each with the specs that must be checked for it."""
    if not is_pinned:
        names = tuple(name for labels in TABLES.values() for name in labels)
        specs = chosen_specs(names, replace(model, invariants=(*json_only, *model.invariants)), options)
        # Only the strong invariants are checked under an assumption that limits crashes, so a spec may become two.
        return uniform_entries([part for spec in specs for part in split_by_assumption(spec)])
    with options.clock(SILENT).phase(LOADING):
        return pinned_entries(model.invariants, json_only)
