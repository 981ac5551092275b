"""The command `tidegauge assess`, which tells from a cluster's settings whether it can lose acknowledged data.

It reads the files, groups the topics by their settings, checks each group, and writes the reports. A group's result has
a cell for each failure scenario, whose `answer._loss` is the counterexample, if there is any.
"""

from __future__ import annotations

import json
import shlex
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Final

import click

from tidegauge.checker.base.files import require_replaceable, write_text
from tidegauge.checker.base.text import Line, Style, line
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.cli.emit import TraceFolder, emit, require_writable
from tidegauge.checker.cli.options import PATH, output_options, search_options
from tidegauge.checker.core.trace.trace_file import to_document
from tidegauge.checker.options import AUTO, Options
from tidegauge.checker.report.compare import reuse_text
from tidegauge.checker.report.console import live_progress, warn
from tidegauge.checker.report.error_stream import print_note
from tidegauge.checker.report.folder import require_reportable
from tidegauge.checker.spec.render import spec_text
from tidegauge.checker.study.operations.assess.assessment import Assessment, GroupResult, InterimResult, assess
from tidegauge.checker.study.operations.assess.decide import ONE_RECORD, Answer, add_stronger_invariants
from tidegauge.checker.study.operations.assess.groups import grouped, overrides_of
from tidegauge.checker.study.operations.assess.inputs import read_inputs
from tidegauge.checker.study.operations.assess.refusals import unclear_input_error
from tidegauge.checker.study.operations.assess.report import assess_document, assess_pages, assess_report
from tidegauge.checker.study.operations.assess.report_words import finding_text
from tidegauge.checker.study.operations.assess.settings import SCENARIOS, released_spec, spec_for
from tidegauge.checker.study.operations.assess.version import note_other_versions, stated_version
from tidegauge.model.errors import ExitCode, UsageError
from tidegauge.model.study.releases import RELEASES, Release, release

#: How a file of `--spec` begins.
_SPEC_SIGNATURE: Final = r'(method = "auto"\n)?title = "Kafka \d[^\n]*"\nvariant = '


def _parse_kafka_option(_context: click.Context, _option: click.Parameter, version: str | None) -> Release | None:
    return None if version is None else _look_up_release(version)


def _look_up_release(version: str) -> Release:
    """Return the release, and warn if `version` is older than the patch level whose bugs are known."""
    kafka = release(version)
    patch = version.split(".")[2:]
    if patch and int(patch[0]) < int(kafka.checked.split(".")[2]):
        warn(f"the known bugs are those of Kafka {kafka.checked}; {version} may have more.")
    return kafka


@click.command()
@click.argument("files", nargs=-1, type=PATH, metavar="[FILE]...")
@click.option(
    "--kafka",
    callback=_parse_kafka_option,
    metavar="VERSION",
    help=f"One of {', '.join(RELEASES)}. Default: the version in the files.",
)
@click.option("--set", "settings", multiple=True, metavar="NAME=VALUE", help="Override a Kafka setting. Repeatable.")
@click.option(
    "--require",
    multiple=True,
    type=click.Choice(list(SCENARIOS)),
    metavar="SCENARIO",
    help=f"Exit 1 only if the settings can lose data in this scenario: {', '.join(SCENARIOS)}. Repeatable.",
)
@click.option("--as-released", is_flag=True, help="Make the release's known bugs count for --require and --spec.")
@click.option("--quick", is_flag=True, help="Skip single bugs and fixes; with --require, the other scenarios too.")
@click.option("--verbose", is_flag=True, help="Print the whole plan, the commands for each change, and the evidence.")
@click.option("--report", type=PATH, metavar="DIR", help="Also write the result and every counterexample as HTML.")
@click.option("--spec", type=PATH, metavar="FILE", help="Also write a spec for `check`; further groups get FILE-2, ...")
@search_options("max_states", "time_limit", "memory_limit", "cache", "workers")
@output_options
def command(
    files: tuple[Path, ...],
    kafka: Release | None,
    settings: tuple[str, ...],
    require: tuple[str, ...],
    as_released: bool,
    quick: bool,
    verbose: bool,
    report: Path | None,
    spec: Path | None,
    options: Options,
    output: Path,
    json_file: str | None,
    quiet: bool,
) -> ExitCode:
    """Find out from a KRaft cluster's settings whether it can lose acknowledged data, and which change prevents it.

    Each FILE is a server.properties, producer properties, Strimzi resources, a Docker Compose or env file, or the
    output of `kafka-topics --describe`, `kafka-configs --describe` or `kafka-features describe`. Only the values of
    modelled settings are printed or stored. Each verdict is about a model, once of the release and once with its known
    bugs fixed. The report opens with a plan, and names the known losses that the model does not have.

    Exit codes: 0 no loss; 1 a loss, with --require only in a required scenario; 2 bad or ambiguous input, or with
    --require input that was not fully understood; 3 inconclusive.
    """
    inputs = read_inputs(files)
    kafka = kafka or _look_up_release(stated_version(inputs))
    note_other_versions(inputs, kafka)
    groups = grouped(inputs, overrides_of(settings), kafka)
    spec_files = _name_spec_files(spec, len(groups))
    _refuse_overwriting_inputs(spec_files, files)
    if json_file:
        _refuse_overwriting_inputs([Path(json_file)], files)
    require_writable(output, json_file)
    if report is not None:
        require_reportable(report)
    with live_progress(quiet) as observer:

        def show(finding: InterimResult) -> None:
            if not quiet:
                with observer._hidden():
                    print_note(finding_text(finding))

        assessment = assess(
            groups, kafka, require, options, observer, quick, show, _as_released=as_released, _reuses=True
        )
    assessment = replace(assessment, not_modelled=tuple(sorted(inputs.not_modelled)))
    traces = _store_traces(assessment, output)
    footer = _write_report_and_footer(assessment, traces, report, spec_files)
    document = assess_document(assessment, traces.paths)
    report_lines = partial(assess_report, assessment, traces.paths, _verbose=verbose)
    emit(lambda width: (*report_lines(width), *footer), document, json_file, quiet)
    for file, result in zip(spec_files, assessment.groups, strict=False):
        write_text(file, _render_group_spec(assessment, result))
    # A failure to write a trace is raised only now, so that the user still gets the report.
    traces.raise_failure()
    if assessment.exit_code is ExitCode.MISTAKE:
        raise unclear_input_error(assessment._unclear_notes)
    return assessment.exit_code


def _write_report_and_footer(
    assessment: Assessment, traces: TraceFolder, report: Path | None, spec_files: Sequence[Path]
) -> list[Line]:
    """Write the HTML report if it was asked for, and return the lines that end the terminal report."""
    footer: list[Line] = []
    if report is not None:
        footer += traces.add_report(report, assess_pages(assessment))
    footer += [line(f"To continue: {shlex.join(['tidegauge', 'check', str(file)])}") for file in spec_files]
    if text := reuse_text([answer._is_cached for answer in _collect_answers(assessment)]):
        footer.append(line(text, Style.FAINT))
    return footer


def _store_traces(assessment: Assessment, output: Path) -> TraceFolder:
    """Write the counterexamples. Those of Kafka as released get a subfolder, so that a scenario's name matches one
    file of a group.
    """
    traces = TraceFolder()
    for result in assessment.groups:
        released_names = {cell.answer.spec.name for cell in result._released}
        for name, answer in {cell.answer.spec.name: cell.answer for cell in result.all_cells}.items():
            if loss := answer._loss:
                folder = output / "as-released" if name in released_names else output
                document = loss.document or to_document(answer._build_trace(), answer.spec)
                text = json.dumps({**document, "spec": name}, indent=1, ensure_ascii=False) + "\n"
                traces.add_texts(answer.spec, {loss.invariant: text}, folder)
    return traces


def _collect_answers(assessment: Assessment) -> list[Answer]:
    cells = [cell for result in assessment.groups for cell in result.all_cells]
    return [cell.answer for cell in cells] + [cell.fix.answer for cell in cells if cell.fix and cell.fix.answer]


def _name_spec_files(first_file: Path | None, count: int) -> list[Path]:
    if first_file is None:
        return []
    require_writable(None, str(first_file))
    further_files = [first_file.with_stem(f"{first_file.stem}-{number}") for number in range(2, count + 1)]
    for path in further_files:
        require_replaceable(path, _SPEC_SIGNATURE)
    return [first_file, *further_files]


def _refuse_overwriting_inputs(outputs: Sequence[Path], inputs: Sequence[Path]) -> None:
    for path in outputs:
        if path.is_file() and any(path.samefile(input_file) for input_file in inputs):
            raise UsageError(f"{path} is an input and would be overwritten", instead="Name another file")


def _render_group_spec(assessment: Assessment, result: GroupResult) -> str:
    """Return the spec of the first unsafe scenario, or else of the last. If any is required, only those count."""
    cells = [
        cell for cell in assessment._deciding_cells(result) if cell.scenario.name in (assessment.required or SCENARIOS)
    ]
    cell = next((candidate for candidate in cells if candidate.answer.verdict is not Verdict.HOLDS), cells[-1])
    if loss := cell.answer._loss:
        has_one_record = sum(step.startswith("write(") for step in loss.run) == 1  # far fewer states
        spec = cell.answer.spec.changed(ONE_RECORD if has_one_record else None, invariants=[loss.invariant])
        return spec_text(spec, spec.title, {})
    # The answer's own spec may be a larger model, so build this one anew. It is seldom within reach of a search, so let
    # `check` choose the method, and add the stronger invariants that help a proof.
    spec = (released_spec if assessment._as_released else spec_for)(
        assessment.release, result.group.settings, cell.scenario
    )
    return f'method = "{AUTO}"\n{spec_text(add_stronger_invariants(spec), spec.title, {})}'
