"""`tidegauge certify`."""

from __future__ import annotations

import click

from tidegauge.checker._base.observer import SILENT
from tidegauge.checker._commands.report.certify import certification_document, certify_report
from tidegauge.checker._commands.report.console import live_progress, warn
from tidegauge.checker.cli import completion
from tidegauge.checker.cli.emit import emit, require_writable
from tidegauge.checker.cli.options import ModelChoice, document_options, model_options, search_options
from tidegauge.checker.cli.specs import LOADING, changed
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.checker.spec.wording import one_size
from tidegauge.model.errors import ExitCode


@click.command()
@click.argument("spec", shell_complete=completion.specs)
@model_options
@search_options("max_states", "time_limit", "memory_limit", "symmetry", "cache", "workers")
@click.option("--all-sizes", is_flag=True, help="Prove for any number of epochs, records and crashes.")
@click.option("--lemmas", is_flag=True, help="List every written lemma with its statement.")
@click.option("--verbose", is_flag=True, help="Also print timings, and what a proof consists of.")
@document_options
def command(
    spec: str,
    model: ModelChoice,
    options: Options,
    all_sizes: bool,
    lemmas: bool,
    json_file: str | None,
    quiet: bool,
    verbose: bool = False,
) -> ExitCode:
    """Prove the invariants of SPEC by induction, at bounds that no search can reach.

    Bounds and invariants default to the spec's [certify] table, if it has one. A failed proof shows a counterexample to
    induction, and a small search (limited by --max-states) finds out which lemmas are false. With --all-sizes only the
    replicas and min.insync.replicas keep their numbers, and crashes or losses that are 0 or given.

    Exit codes: 0 every selected invariant is proved for these bounds, 3 not proved.
    """
    from tidegauge.checker._decide.proofs.request import requested

    with options.clock(SILENT).phase(LOADING), sized_for_proofs():
        subject, certify = requested(load_spec(spec), all_sizes, {**model.features, **model.bounds})
        subject = changed(subject, model)
    if subject.sweep:
        warn(one_size(subject))
    require_writable(None, json_file)
    with live_progress(quiet) as observer:
        found = certify(subject, options, observer)
    emit(
        lambda width: certify_report(found, width, lemmas, _short=not verbose),
        certification_document(found),
        json_file,
        quiet,
    )
    return found.exit_code
