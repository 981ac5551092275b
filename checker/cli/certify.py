"""The command `tidegauge certify`: loads a spec, tries to prove its invariants by induction, and prints the report."""

from __future__ import annotations

from functools import partial

import click

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.cli.emit import emit, require_writable
from tidegauge.checker.cli.options import ModelChoice, model_options, search_options
from tidegauge.checker.cli.output_flags import document_options
from tidegauge.checker.cli.project import load_spec_or_project, project_argument
from tidegauge.checker.cli.specs import LOADING, changed
from tidegauge.checker.options import Options
from tidegauge.checker.report.certify import certification_document, describe_proof
from tidegauge.checker.report.console import live_progress, warn
from tidegauge.checker.report.layouts.terminal import lay_out
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.checker.spec.wording import one_size
from tidegauge.model.errors import ExitCode


@click.command()
@project_argument("spec")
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
    from tidegauge.checker.decide.proofs.finish import finish_certification
    from tidegauge.checker.decide.proofs.request import choose_proof

    # The time limit also covers loading. A proof stores no states, so `sized_for_proofs` allows larger states than a
    # search does.
    with options.clock(SILENT).phase(LOADING), sized_for_proofs():
        # `choose_proof` returns the spec to prove, and the prover for fixed bounds or for all sizes.
        loaded_spec, certify = choose_proof(load_spec_or_project(spec), all_sizes, {**model.features, **model.bounds})
        loaded_spec = changed(loaded_spec, model)
    # the spec lists several sizes, but a proof uses only one
    if loaded_spec.sweep:
        warn(one_size(loaded_spec))
    require_writable(None, json_file)
    with live_progress(quiet) as observer:
        result = finish_certification(certify(loaded_spec, options, observer))
    emit(partial(lay_out, describe_proof(result, lemmas, verbose)), certification_document(result), json_file, quiet)
    return result.exit_code
