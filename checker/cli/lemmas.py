"""The command `tidegauge lemmas`, which helps a user to find the lemmas (auxiliary invariants) that an inductive
proof needs.
"""

from __future__ import annotations

from functools import partial

import click

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.cli.emit import emit, require_writable
from tidegauge.checker.cli.options import ModelChoice, model_options, search_options
from tidegauge.checker.cli.output_flags import document_options
from tidegauge.checker.cli.project import load_spec_or_project, project_argument
from tidegauge.checker.cli.specs import LOADING, changed
from tidegauge.checker.decide.proofs.lemma_round import run_lemma_round
from tidegauge.checker.options import Options
from tidegauge.checker.report.console import live_progress
from tidegauge.checker.report.layouts.terminal import lay_out
from tidegauge.checker.report.lemmas import describe_lemma_round, lemmas_document
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.model.errors import ExitCode


@click.command()
@project_argument("spec")
@model_options
@search_options("time_limit", "memory_limit", "cache", "workers")
@click.option("--guess", is_flag=True, help="Also guess lemmas about new messages and variables, and print them.")
@document_options
def command(
    spec: str, model: ModelChoice, options: Options, guess: bool, json_file: str | None, quiet: bool
) -> ExitCode:
    """Make one round of a proof of SPEC, usually a machine.py, and say which lemma to write next.

    It tries induction with the written lemmas, and learns none. If that fails, it lists the claims that the invariants
    need as false, broken by a step, or dependent on those. A success is confirmed at larger bounds.

    Exit codes: 0 the invariants are proved within bounds, 1 a run violates one, 3 not proved.
    """
    # A proof stores no states, so `sized_for_proofs` allows larger states than a search does.
    with options.clock(SILENT).phase(LOADING), sized_for_proofs():
        loaded_spec = changed(load_spec_or_project(spec), model)
    require_writable(None, json_file)
    with live_progress(quiet) as observer:
        result = run_lemma_round(loaded_spec, options, observer, guess, needs_examples=bool(json_file))
    emit(partial(lay_out, describe_lemma_round(result)), lemmas_document(result) if json_file else {}, json_file, quiet)
    return result.exit_code
