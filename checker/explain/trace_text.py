"""The terminal's printer of traces: what fails, a table of the steps, and the cause.

The short reports of `check` and `gate` place `failure_lines` and `counterexample_lines` themselves. `trace_lines`
prints the same parts unabridged and with the variables, for `explain`, `--verbose`, JUnit, pytest and the library.
Several traces that differ only in their property (`same_story`) are printed as one.

Other modules do the analysis, and this one chooses what to print. It works from a `Timeline`, the trace in words. Frame
0 of a timeline is the initial state, and frame n has the sentence and the changed variables of step n.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import zip_longest
from typing import Final

from tidegauge.checker.base.text import BLANK, Line, Style, wrapped
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.explain.cause import Cause, cause_of
from tidegauge.checker.explain.cause_text import blames_edit, cause_lines
from tidegauge.checker.explain.failure_text import describe_failure, summarise_failure
from tidegauge.checker.explain.frames import START, Timeline, key_step, with_recovery_attempt, without_diagram
from tidegauge.checker.explain.step_table import step_table
from tidegauge.checker.explain.story import heading, same_story
from tidegauge.checker.explain.variable_rows import TraceView
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.model.errors import UsageError
from tidegauge.model.language.messages.messages import networks

_MIN_WIDTH: Final = 40
_CHANGES: Final = TraceView()


def failure_lines(spec: Spec, traces: Sequence[Trace], width: int) -> Iterator[Line]:
    """What is wrong at the end of the first trace, for each property that it is the counterexample of."""
    same_traces = _select_same_traces(spec, traces)
    timeline = without_diagram(same_traces[0], spec.name)
    for trace in same_traces:
        if trace.is_counterexample:
            yield from summarise_failure(spec, trace, timeline, max(width, _MIN_WIDTH), is_alone=len(traces) == 1)


def counterexample_lines(
    spec: Spec, traces: Sequence[Trace], width: int, abridges: bool = True, *, explains: bool = True
) -> Iterator[Line]:
    """The steps of the first trace, and with `explains` its cause. `abridges` shortens the edit to fit on a screen."""
    same_traces = _select_same_traces(spec, traces)
    trace = same_traces[0]
    width = max(width, _MIN_WIDTH)
    cause = next(filter(None, map(cause_of, same_traces)), None)
    # For a stuck state, the table goes on with an attempt to recover, which shows where that fails.
    timeline = replace(with_recovery_attempt(without_diagram(trace, spec.name), trace), cause=cause)
    # The first row says who leads at the start. Abridging leaves out what the logs beside a sentence already show.
    opening = traits_of(spec.protocol_source).abridge_sentence(timeline._opening)
    yield from step_table(timeline, [opening, *_abridge_steps(spec, trace, timeline)], width)
    if not explains:
        return
    if cause:
        yield from (BLANK, *cause_lines(cause, width, abridges))
    else:
        yield from _list_obstacles(trace, width)


def trace_lines(
    traces: Sequence[Trace], name: str, width: int, view: TraceView = _CHANGES, scope: str = ""
) -> Iterator[Line]:
    """A whole report on traces with the same steps. The heading has the spec's `name`, and its `scope` follows.

    Raise `UsageError` if the `view` asks for steps or variables that the trace does not have.
    """
    trace = traces[0]
    width = max(width, _MIN_WIDTH)
    step_count = len(trace.steps)
    first_step, last_step = view.steps or (1, step_count)
    if view.steps and not 1 <= first_step <= min(last_step, step_count):
        raise UsageError(
            f"the trace has no steps {first_step}..{last_step}; it has {step_count}",
            instead=f"Choose steps within 1..{step_count}" if step_count else "",
        )
    cause = next(filter(None, map(cause_of, traces)), None)
    timeline = replace(without_diagram(trace, name), cause=cause)
    yield from wrapped(heading(traces, name), width, Style.HEADING)
    yield from wrapped(scope, width, Style.FAINT)
    shows_end = last_step >= step_count
    if shows_end and trace.is_counterexample:
        yield BLANK
        for same_trace in traces:
            yield from describe_failure(same_trace, timeline, width, abridges=False)
    yield BLANK
    yield from _tabulate_whole_steps(with_recovery_attempt(timeline, trace), width, view)
    if shows_end and view.has_logs:
        yield from wrapped(_describe_final_roles(timeline), width, Style.FAINT)
    if cause:
        # The values behind the cause are listed even if its words are clear without them.
        yield from (BLANK, *cause_lines(replace(cause, is_in_words=False), width, abridges=False))
    if shows_end:
        yield from _list_obstacles(trace, width, cause)
    # The summary gives the history of a lost record, or else names a step that was decisive.
    _, summary = key_step(trace, timeline)
    if summary:
        yield from (BLANK, *wrapped(summary, width, Style.HEADING))


def step_lines(trace: Trace, width: int) -> Iterator[Line]:
    """The table alone, with what the last step changes. It is for a report that explains that step itself."""
    view = TraceView(variables_from=max(1, len(trace.steps)))
    return _tabulate_whole_steps(without_diagram(trace, ""), max(width, _MIN_WIDTH), view)


def _select_same_traces(spec: Spec, traces: Sequence[Trace]) -> list[Trace]:
    # With its spec attached, a trace can be explained by comparing the user's rules with Kafka's.
    return [replace(trace, _spec=spec) for trace in traces if same_story(trace, traces[0])]


def _tabulate_whole_steps(timeline: Timeline, width: int, view: TraceView) -> Iterator[Line]:
    opening = timeline._opening
    if view.full or timeline.step_count == 0:  # the initial state's variables need a row
        opening = opening or START
    sentences = [frame.sentence for frame in timeline.frames[1:]]
    return step_table(timeline, [opening, *sentences], width, view)


def _describe_final_roles(timeline: Timeline) -> str:
    """Return a text such as "After step 8: A (stale leader), B (down)." No single variable shows such a role."""
    lanes = [drawn.lane for drawn in timeline.frames[-1].lanes if drawn.lane.cells is not None and drawn.lane.badges]
    roles = ", ".join(f"{lane.name} ({', '.join(badge.text for badge in lane.badges)})" for lane in lanes)
    return roles and f"After step {timeline.step_count}: {roles}."


def _list_obstacles(trace: Trace, width: int, cause: Cause | None = None) -> Iterator[Line]:
    """For a liveness violation, list the disabled steps that the run is waiting for, unless the cause does."""
    if trace.is_about_runs:
        for text in trace.reason().missing:
            if not cause or f"Stuck at {text}" not in cause.sentences:
                yield from (BLANK, *wrapped(f"Stuck at {text}", width, Style.WARNING))


def _abridge_steps(spec: Spec, trace: Trace, timeline: Timeline) -> Iterator[str]:
    """Yield the text for each step's row in a table without variables."""
    traits = traits_of(spec.protocol_source)
    network_variables = networks(trace.protocol.variables)
    # A failed attempt to recover may end with an extra frame, "Stuck: … is disabled.", for which `step` is None.
    for frame, step in zip_longest(timeline.frames[1:], trace._with_recovery_attempt.steps):
        if (
            step
            and trace.protocol.action_named[step.action].describe is None
            and not trace.protocol._presentation.edited_step
        ):
            # A step is put into words by its action's `describe`, or by `edited_step` in an edited copy of Kafka's
            # model. This step has neither, so list what it changes, except for messages, which its text names anyway.
            changes = [
                f"{change.path}={change.after}"
                for change in frame.changes
                if change.path.split(".")[0] not in network_variables
            ]
            yield " → ".join(filter(None, (frame.sentence, ", ".join(changes))))
        elif timeline.cause and timeline.cause.step == frame.number and not blames_edit(timeline.cause):
            # This is the one step that the cause blames, so its sentence stays whole.
            yield frame.sentence
        else:
            yield traits.abridge_sentence(frame.sentence)
