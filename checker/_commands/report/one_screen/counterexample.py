"""Prints a counterexample in the short reports of `check` and `gate`.

A check has a trace for each violated property, but the report has room only for the first. Properties that fail by the
same steps (`same_story`) are reported with it. For a lost record, `counterexample_lines` prints a table of the steps,
and then a paragraph such as "Cause: step 5 truncates m0, which B should keep". `failure_lines` says which replica lacks
the record at the end, and `command_lines` says how to see more. `scenario_lines` does the like for the test runs that a
spec lists.

Other modules do the analysis, and this one chooses what to print. It works from a `Timeline`, the trace in words, which
`without_diagram` builds for the terminal. Frame 0 of a timeline is the initial state, and frame n has the sentence and
the changed variables of step n.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import zip_longest
from pathlib import Path
from typing import Final

from tidegauge.checker._base.text import BLANK, Line, Style, cut, line, listed, wrapped
from tidegauge.checker._commands.export.project import last_counterexample, project_name
from tidegauge.checker._commands.report.one_screen.steps import step_table
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._explain.breaking_line import describe_breaking_line
from tidegauge.checker._explain.cause import Cause, cause_of
from tidegauge.checker._explain.cause_text import wrap_cause_paragraph
from tidegauge.checker._explain.frames import Timeline, describe_log_damage, with_recovery_attempt, without_diagram
from tidegauge.checker._explain.story import NARROWEST, same_story
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.meaning import gloss
from tidegauge.checker.spec.wording import explaining, exporting
from tidegauge.model.language._internal.messages import networks

#: A longer cause would push the trace off the screen.
_MOST_QUOTED_LINES: Final = 18


def failure_lines(spec: Spec, traces: Sequence[Trace], width: int) -> Iterator[Line]:
    """What is wrong at the end of the first trace, for each property that it is the counterexample of."""
    # With its spec attached, a trace can be explained by comparing the user's rules with Kafka's.
    same_traces = [replace(trace, _spec=spec) for trace in traces if same_story(trace, traces[0])]
    timeline = without_diagram(same_traces[0], spec.name)
    for trace in same_traces:
        if trace.is_counterexample:
            yield from _explain_failure(spec, trace, timeline, max(width, NARROWEST), is_alone=len(traces) == 1)


def counterexample_lines(spec: Spec, traces: Sequence[Trace], width: int, abridges: bool = True) -> Iterator[Line]:
    """The steps of the first trace, and its cause. With `abridges`, the edit is shortened to fit on a screen."""
    same_traces = [replace(candidate, _spec=spec) for candidate in traces if same_story(candidate, traces[0])]
    trace = same_traces[0]
    width = max(width, NARROWEST)
    cause = next(filter(None, map(cause_of, same_traces)), None)
    # For a stuck state, the table goes on with an attempt to recover, which shows where that fails.
    timeline = replace(with_recovery_attempt(without_diagram(trace, spec.name), trace), cause=cause)
    # The first row says who leads at the start. Abridging leaves out what the logs beside a sentence already show.
    opening = traits_of(spec.protocol_source).abridge_sentence(timeline._opening)
    yield from step_table(timeline, [opening, *_describe_steps(spec, trace, timeline)], width)
    if cause:
        yield from (BLANK, *_format_cause(cause, width, abridges))
    elif trace.is_about_runs:
        # A liveness violation without a cause lists the disabled steps that the run is waiting for.
        for text in trace.reason().missing:
            yield from (BLANK, *wrapped(f"Stuck at {text}", width, Style.WARNING))


def scenario_lines(spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """Each scenario that has failed, with its run. `stored` has the files of the saved traces, by name."""
    for name, trace, place, failure in (scenario for scenario in outcome._scenarios if scenario.failure):
        yield from (BLANK, *wrapped(f"The scenario {name} fails at {place}:", width, Style.HEADING))
        if trace.steps:
            yield from (*counterexample_lines(spec, [trace], width), *failure_lines(spec, [trace], width))
        yield from wrapped(failure, width, Style.BAD)
        if path := stored.get(f"scenario_{name}"):
            yield from (line("To draw its run:", Style.FAINT), line(exporting(spec, path, _to=Path("out.svg"))))


def _format_cause(cause: Cause, width: int, abridges: bool) -> list[Line]:
    """Return the heading, such as "◆ Cause: step 5 truncates m0, which B should keep.", and the text below it."""
    texts: Sequence[str]
    if _blames_edit(cause):
        # The paragraphs are kept apart, since some are lines of the edit's diff.
        texts = _abridge_quotations(cause, width) if abridges else cause.paragraphs
    elif cause.is_in_words:  # it is clear without the values of the variables
        texts = (" ".join(cause.sentences),)
    else:
        sentences_and_values = cause.texts
        texts = (" ".join(sentences_and_values),)
    lines = wrapped(f"◆ {cause.heading}.", width, Style.WARNING)
    diff = [text for text in texts if abridges and text.startswith(("- ", "+ "))]
    for text in texts:
        lines += wrap_cause_paragraph(_without_common_end(text, diff, width - 4), width)
    return lines


def _abridge_quotations(cause: Cause, width: int) -> list[str]:
    """Return the cause's paragraphs. Steps after the first keep their code only as long as that fits on the screen."""
    texts: list[str] = []
    for quotation in cause._quotations:
        line_count = sum(len(wrap_cause_paragraph(text, width)) for text in (*texts, *quotation))
        if texts and line_count > _MOST_QUOTED_LINES and quotation[1:]:
            texts.append(f"{quotation[0]} --verbose quotes it.")
        else:
            texts += quotation
    return [*texts, *cause.paragraphs[sum(map(len, cause._quotations)) :]]


def _blames_edit(cause: Cause) -> bool:
    """Return whether the cause is the user's edit of the model. It then lists the steps in which that edit shows."""
    return bool(cause.steps)


def _without_common_end(text: str, diff: Sequence[str], width: int) -> str:
    """Cut a long line of a diff to the width, if the old and new lines end alike, so that the end shows no edit."""
    end = text[width - 8 :]  # with a little of what stays, so that a difference at the cut is not hidden
    if text in diff and any(diff_line[0] != text[0] and diff_line.endswith(end) for diff_line in diff):
        return cut(text, width)
    return text


def _describe_steps(spec: Spec, trace: Trace, timeline: Timeline) -> Iterator[str]:
    """Yield the text for each step's row in the table."""
    traits = traits_of(spec.protocol_source)
    network_variables = networks(trace.protocol.variables)
    # A failed attempt to recover may end with an extra frame, "Stuck: … is disabled.", for which `step` is None.
    for frame, step in zip_longest(timeline.frames[1:], trace._with_recovery_attempt.steps):
        if step and trace.protocol.action_named[step.action].describe is None and not trace.protocol._edited_step:
            # A step is put into words by its action's `describe`, or by `_edited_step` in an edited copy of Kafka's
            # model. This step has neither, so list what it changes, except for messages, which its text names anyway.
            changes = [
                f"{change.path}={change.after}"
                for change in frame.changes
                if change.path.split(".")[0] not in network_variables
            ]
            yield " → ".join(filter(None, (frame.sentence, ", ".join(changes))))
        elif timeline.cause and timeline.cause.step == frame.number and not _blames_edit(timeline.cause):
            # This is the one step that the cause blames, so its sentence stays whole.
            yield frame.sentence
        else:
            yield traits.abridge_sentence(frame.sentence)


def _explain_failure(spec: Spec, trace: Trace, timeline: Timeline, width: int, is_alone: bool) -> Iterator[Line]:
    """Say which records are lost, or how the run is stuck, or else which condition is false.

    If the trace `is_alone`, the headline has already named its property.
    """
    name = trace.predicate.name
    reason = trace.reason()
    timeline = replace(timeline, reason=reason)
    damage = _summarise_log_damage(timeline, trace)
    # Only built-in invariants have a stock explanation (`gloss`), and for them the damage says enough.
    if damage and gloss(spec, trace.predicate):
        yield from wrapped(f"{damage[0].upper()}{damage[1:]}." if is_alone else f"{name} fails: {damage}.", width)
    elif trace._stall:  # the last state cannot recover, and `ending` says what can never happen from there
        yield from wrapped(timeline.ending if is_alone else f"{name} fails. {timeline.ending}", width)
    else:
        # For example, "NoGaps fails for replica = B, offset = 1.", with the details below.
        case = reason.bindings_text and f" for {reason.bindings_text}"
        yield from wrapped(f"{name} fails{case}{damage and f': {damage}'}. {timeline.ending}", width)
        for label, text in _list_failure_details(timeline, trace, has_damage=bool(damage)):
            yield from wrapped(text and f"{label}: {text}", width, Style.FAINT, "  ")


def _summarise_log_damage(timeline: Timeline, trace: Trace) -> str:
    """Return a text such as "each of A and B lacks m0, acknowledged in step 3", or "" if no damage is found."""
    replicas_by_loss: dict[str, list[str]] = {}
    for replica, loss in describe_log_damage(timeline, trace):
        # Shorten "lacks m0, which was acknowledged in step 3" or "diverges: m0 e0 at offset 0".
        short_loss = loss.replace(", which was ", ", ").replace("diverges:", "has")
        replicas_by_loss.setdefault(short_loss, []).append(replica)
    return "; ".join(
        f"{'each of ' if len(names) > 1 else ''}{listed(names)} {loss}" for loss, names in replicas_by_loss.items()
    )


def _list_failure_details(timeline: Timeline, trace: Trace, has_damage: bool) -> Iterator[tuple[str, str]]:
    """Yield the label and text of each row of detail. The caller drops rows with an empty text.

        Required: <the property's summary>
        Failing: <the source of the failing condition> in mine.py:9
        False: <the one comparison in that condition that is to blame>
        Values: <the variables that it reads>
        Broken by: <the line of the last step that makes a user's invariant false>

    A built-in property has no row "Failing", and only the first row if the damage to the logs has been described.
    """
    reason = timeline.reason
    assert reason is not None
    values = ", ".join(f"{reading.path}={reading.value}" for reading in reason.readings)
    is_builtin = trace.predicate.place and trace.predicate.place.is_ours
    # A quoted comparison reads "`own.up` is false: own.up is False". For a user's property it replaces three rows. For
    # a built-in property it would repeat the row "Values", so the bare condition is shown in its place.
    comparison_has_source_and_values = reason._is_quoted
    yield "Required", trace.predicate.summary
    if comparison_has_source_and_values and not is_builtin:
        yield reason.where, reason.comparison
    else:
        if reason.where and not is_builtin:
            yield "Failing", f"{reason.condition} in {reason.where}"
        if not (has_damage and is_builtin):
            yield "False", reason.condition if comparison_has_source_and_values else reason.comparison
            yield "Values", values
    yield "Broken by", describe_breaking_line(trace)
    # For a deadlock, say why each action is disabled. For liveness, `counterexample_lines` does that.
    if not trace.is_about_runs:
        yield from (("Disabled", step) for step in reason.missing)


def command_lines(spec: Spec, traces: Sequence[Trace], stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """Suggest commands that draw the first trace and print the others. Each stays on one line, for copying."""
    if first_path := stored.get(traces[0].predicate.name):
        others = [trace.predicate.name for trace in traces if not same_story(trace, traces[0])]
        explain_commands = [explaining(spec, stored[name]) for name in others if name in stored]
        noun = "traces" if len(explain_commands) > 1 else "trace"
        purpose = f"print the other {noun}, and draw this one" if explain_commands else "draw this trace"
        command = exporting(spec, first_path, _to=Path("out.svg"))
        # For an edited copy of Kafka's model, the project's folder is a shorter name for its newest trace.
        if spec._edits and first_path == last_counterexample(spec):
            command = shlex.join(["tidegauge", "export", project_name(spec), "-o", "out.svg"])
        yield from wrapped(f"--verbose shows every variable. To {purpose}:", width, Style.FAINT)
        yield from map(line, (*explain_commands, command))
