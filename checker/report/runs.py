"""The parts of a report that show the runs which a check has found, and the commands that open their files."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from tidegauge.checker.base.shipped_files import shipped_name
from tidegauge.checker.base.text import Style, count_text, listed
from tidegauge.checker.commands.export.project import last_counterexample, project_name
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.core.result.outcome import Endings, Outcome
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.explain.other_rules import also_in_base
from tidegauge.checker.report.blocks import GAP, Block, Cell, Drawing, Heading, Paragraph, Table, Verbatim
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.wording import drawing_all, explaining, exporting

_PICTURE = Path("out.svg")


def sort_traces(outcome: Outcome) -> list[Trace]:
    """Return the counterexamples, the shortest first, and then the traces of queries."""
    counterexamples = [invariant.trace for invariant in outcome.invariants if invariant.trace]
    query_traces = [trace for trace in outcome.reached if trace.predicate.name in outcome.sought]
    groups = (sorted(group, key=lambda trace: len(trace.steps)) for group in (counterexamples, query_traces))
    return [trace for group in groups for trace in group]


def show_run(spec: Spec, traces: Sequence[Trace], abridges: bool = True) -> Iterator[Block]:
    """Yield what is wrong at the end of the first trace, its steps and its cause."""
    # Usually there is no trace, so start-up is faster without this import.
    from tidegauge.checker.explain.trace_text import counterexample_lines, failure_lines

    yield from (Drawing(partial(failure_lines, spec, traces)), GAP)
    yield Drawing(partial(counterexample_lines, spec, traces, abridges=abridges))


def show_run_in_full(spec: Spec, traces: Sequence[Trace]) -> Iterator[Block]:
    """Yield the first trace with the variables that each step changes. One run may violate several properties."""
    from tidegauge.checker.explain.story import same_story
    from tidegauge.checker.explain.trace_text import trace_lines

    same_traces = [
        replace(trace, _spec=spec)
        for trace in traces
        if same_story(trace, traces[0]) and trace.is_counterexample == traces[0].is_counterexample
    ]
    yield from (GAP, Drawing(partial(trace_lines, same_traces, spec_display_name(spec))))


def show_failed_scenarios(result: Result, stored: Mapping[str, Path]) -> Iterator[Block]:
    spec = result.checked_spec
    for name, trace, place, failure, *_ in (scenario for scenario in result.outcome._scenarios if scenario.failure):
        yield from (GAP, Heading(f"The scenario {name} fails at {place}:"))
        if trace.steps or trace.is_about_runs:
            yield from show_run(spec, [trace])
        yield Paragraph(failure, Style.BAD)
        if path := stored.get(f"scenario_{name}"):
            yield from (
                Paragraph("To draw its run:", Style.FAINT),
                Verbatim(exporting(spec, path, _to=_PICTURE), margin=""),
            )


def compare_with_base(result: Result) -> Iterator[Block]:
    """Say so if the spec that this spec extends, its base, has the same counterexample."""
    spec = result.checked_spec
    if spec.path and shipped_name(spec.path) and not spec.changed_features:  # the user has changed no rule
        return
    if names := [invariant.name for invariant in result.outcome.invariants if also_in_base(invariant.trace, spec)]:
        text = f"The base {spec.document.base} has the same counterexample to {listed(names)} at these bounds"
        yield Paragraph(f"{text}, so the changed rules are not to blame.", Style.WARNING)


def suggest_commands(
    spec: Spec, traces: Sequence[Trace], stored: Mapping[str, Path], hint: str = ""
) -> Iterator[Block]:
    """Suggest the commands that draw the first trace and print the others, after the sentence `hint`."""
    from tidegauge.checker.explain.story import same_story

    if first_path := stored.get(traces[0].predicate.name):
        others = [trace.predicate.name for trace in traces if not same_story(trace, traces[0])]
        explain_commands = [explaining(spec, stored[name]) for name in others if name in stored]
        noun = "traces" if len(explain_commands) > 1 else "trace"
        purpose = f"print the other {noun}, and draw this one" if explain_commands else "draw this trace"
        command = exporting(spec, first_path, _to=_PICTURE)
        # For a machine, the project's folder is a shorter name for its newest trace.
        if spec._is_machine and first_path == last_counterexample(spec):
            command = shlex.join(["tidegauge", "export", project_name(spec), "-o", str(_PICTURE)])
        yield Paragraph(f"{hint} To {purpose}:".lstrip(), Style.FAINT)
        yield from (Verbatim(text, margin="") for text in (*explain_commands, command))


def suggest_witness_trace(result: Result, stored: Mapping[str, Path]) -> Iterator[Block]:
    """Point to the longest trace that reaches a witness."""
    if saved := [trace for trace in result.outcome.reached if trace.predicate.name in stored]:
        name = max(saved, key=lambda trace: len(trace.steps)).predicate.name
        yield from (GAP, Heading(f"Show a trace that reaches {name}:"))
        yield Verbatim(explaining(result.checked_spec, stored[name]))


def list_all_shortest(result: Result, stored: Mapping[str, Path]) -> Iterator[Block]:
    """Yield all shortest counterexamples, if they were asked for: one for each state in which they end."""
    for name, endings in result.outcome.endings.items():
        yield from (GAP, Heading(f"{name} has {_describe_endings(endings)}"))
        keys = [name, *(f"{name}-{number}" for number in range(2, len(endings.examples) + 1))]
        rows = [
            [Cell(str(stored[key])), Cell(count_text(ending.ways, "traces"))]
            for key, ending in zip(keys, endings.examples, strict=True)
            if key in stored and endings.states > 1
        ]
        yield Table((), rows)
        if name in stored and endings.ways > 1:
            yield from (Heading("Export them as one graph:"), Verbatim(drawing_all(result.checked_spec, stored[name])))


def _describe_endings(endings: Endings) -> str:
    """Return a text such as `3 shortest counterexamples up to symmetry. They end in 2 states:`."""
    total_text = f"{count_text(endings.ways, 'shortest counterexamples')} up to symmetry."
    if endings.states == 1:
        return total_text if endings.ways == 1 else f"{total_text} All end in one state."
    saved_text = "" if len(endings.examples) == endings.states else f", of which {len(endings.examples)} are saved"
    return f"{total_text} They end in {endings.states:,} states{saved_text}:"
