"""Shows a design's counterexamples and scenarios on the page of its review.

Those that fail the gate begin the page. The others, which the spec expects, follow the assumptions.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import groupby
from typing import Final

from tidegauge.checker.base.text import Style, listed, one_line
from tidegauge.checker.core.result.outcome import ScenarioResult
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.core.trace.trace_file import StoredTrace, reread
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.explain.cause_text import is_diff_line, list_paragraphs
from tidegauge.checker.explain.story import same_story
from tidegauge.checker.explain.trace_text import counterexample_lines, failure_lines
from tidegauge.checker.report.blocks import Block, Code, Drawing, Heading, Paragraph, Picture, Quoting
from tidegauge.checker.report.gate_pages.content import Entry
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import COUNTEREXAMPLE, SCENARIOS

#: A width at which no sentence is broken, since the browser does that.
_ONE_LINE: Final = 100_000


def describe_runs(entry: Entry, result: Result, *, are_failures: bool) -> Iterator[Block]:
    """Yield the counterexamples and then the scenarios: either those that fail the gate, or the others."""
    spec = result.spec
    lowered_traces = result.outcome._lowered_traces
    expected_names = {invariant.name for invariant in entry.select_expected_verdicts(result)} - lowered_traces.keys()
    for stored_traces in _group_by_story(spec, {**result.traces, **lowered_traces}):
        names = [stored.trace.predicate.name for stored in stored_traces.values()]
        is_failure = bool(entry.gated.exit_code) and not expected_names.issuperset(stored_traces)
        if is_failure == are_failures:
            caption = f"Counterexample to {listed(names)}"
            if next(iter(stored_traces)) in lowered_traces:
                caption += ", in a copy whose large numbers are read as small ones"
            yield Heading(caption, 3, Style.BAD if is_failure else Style.HEADING)
            yield from show_counterexample(spec, [*stored_traces.values()])
    for scenario in result.outcome._scenarios:
        if bool(scenario.failure) == are_failures:
            yield from _show_scenario(spec, scenario)


def _group_by_story(spec: Spec, texts: dict[str, str]) -> Iterator[dict[str, StoredTrace]]:
    """Yield each run once, with its trace for each property that it violates."""
    stored_traces = {name: reread(text, spec) for name, text in texts.items()}
    for name, stored in stored_traces.items():
        group = {
            other_name: other for other_name, other in stored_traces.items() if same_story(other.trace, stored.trace)
        }
        if name == next(iter(group)):
            yield group


def show_counterexample(spec: Spec, stored_traces: Sequence[StoredTrace]) -> Iterator[Block]:
    """Yield what is wrong at the end, the picture, and then the steps with their cause."""
    # With its spec attached, a trace can be explained by comparing the user's rules with Kafka's.
    traces = [replace(stored.trace, _spec=spec) for stored in stored_traces]
    sentences = [line.text.strip() for line in failure_lines(spec, traces, _ONE_LINE)]
    if traces[0].is_about_runs:
        sentences += (f"Stuck at {obstacle}" for obstacle in traces[0].reason().missing)
    yield from (Paragraph(Quoting(sentence)) for sentence in sentences)
    yield Picture(replace(stored_traces[0], trace=traces[0]))
    yield Drawing(partial(counterexample_lines, spec, traces, explains=False))
    if cause := next(filter(None, map(cause_of, traces)), None):
        yield Paragraph(f"◆ {cause.heading}.", Style.WARNING)
        for is_code, texts in groupby(list_paragraphs(cause), is_diff_line):
            if is_code:
                yield Code("\n".join(texts), "diff")
            else:
                yield from (Paragraph(Quoting(text)) for text in texts if text not in sentences)


def _show_scenario(spec: Spec, scenario: ScenarioResult) -> Iterator[Block]:
    table = spec.document.data[SCENARIOS][scenario.name]
    subject = f"The scenario {scenario.name}, a run that the spec requires to be possible,"
    if violated := table.get(COUNTEREXAMPLE):
        subject = f"The scenario {scenario.name}, which tries an earlier counterexample to {violated} as far as it can,"
    if scenario.failure:
        yield Heading(f"{subject} fails.", 3, Style.BAD)
        yield Paragraph(Quoting(scenario.failure))
    else:
        yield Heading(f"{subject} {scenario.status if scenario.remark else 'passes'}.", 3)
    yield Picture(StoredTrace(scenario.trace, spec, ""))
    yield number_steps(scenario.trace.sentences())
    if condition := table.get("then"):
        yield from (Paragraph("After its last step, this must be true:"), Code(condition.strip()))
    if refused_steps := table.get("refused"):
        yield from (Paragraph("After its last step, these must be impossible:"), Code("\n".join(refused_steps)))


def number_steps(sentences: Sequence[str]) -> Code:
    return Code("\n".join(f"{number}. {one_line(sentence)}" for number, sentence in enumerate(sentences, start=1)))
