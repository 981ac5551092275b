"""The command `tidegauge simulate`: runs random walks, stores the traces that they find, and prints the report."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from pathlib import Path

import click

from tidegauge.checker.cli.emit import TraceFolder, emit, require_writable, storing_error_run
from tidegauge.checker.cli.options import ModelChoice, model_options, output_options, query_options, search_options
from tidegauge.checker.cli.project import project_argument
from tidegauge.checker.cli.specs import spec_of_one_size
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.meaning import caveats_of
from tidegauge.checker.decide.finish import finish_result
from tidegauge.checker.heuristics.simulate.simulation import SEED, WALKS, simulate
from tidegauge.checker.options import Options
from tidegauge.checker.report.console import live_progress
from tidegauge.checker.report.layouts.terminal import lay_out
from tidegauge.checker.report.result import simulation_document
from tidegauge.checker.report.simulate import describe_simulation
from tidegauge.checker.spec.query import Query
from tidegauge.model.errors import ExitCode


@click.command()
@project_argument("spec")
@model_options
@query_options
@click.option(
    "--walks", type=click.IntRange(min=1), default=WALKS, metavar="N", help=f"Number of walks.  [default: {WALKS:,}]"
)
@click.option("--seed", type=click.IntRange(0, 2**63 - 1), default=SEED, metavar="S", help="Random seed.")
@search_options("depth", "fail_fast", "time_limit", "cache", "workers")
@output_options
def command(
    spec: str,
    model: ModelChoice,
    queries: tuple[Query, ...],
    walks: int,
    seed: int,
    options: Options,
    output: Path,
    json_file: str | None,
    quiet: bool,
) -> ExitCode:
    """Run random walks through SPEC. This can find violations in a model too large to check, but proves nothing.

    Each step picks an enabled action, then its parameters. A walk ends at --depth (default 100) or in a deadlock.
    Counterexamples are replayed and shortened, but may not be the shortest.

    Exit codes: 1 violated, 3 no violation found. With --reach: 0 reached.
    """
    loaded_spec = spec_of_one_size(spec, model, options, queries)
    require_writable(output, json_file)
    with storing_error_run(loaded_spec, output), live_progress(quiet) as observer:
        simulation = simulate(loaded_spec, walks, seed, options, observer)
    trace_folder = TraceFolder()
    paths = trace_folder.add(loaded_spec, simulation.outcome, output)
    document = simulation_document(loaded_spec, simulation, paths)
    # A random walk need not be a shortest trace, so the expected lengths do not apply.
    shown_spec = replace(loaded_spec, expect={})
    # This command judges no design, and so need not compare the user's code with Kafka's.
    findings = Findings(tuple(caveats_of(shown_spec)))
    result = finish_result(shown_spec, replace(simulation.outcome, _code_findings=findings))
    emit(partial(lay_out, describe_simulation(result, simulation, paths)), document, json_file, quiet)
    trace_folder.raise_failure()
    return simulation.outcome.exit_code
