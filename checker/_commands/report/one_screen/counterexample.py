"""The parts of a short report around a counterexample: the scenarios that fail, and the commands that show more."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from tidegauge.checker._base.text import BLANK, Line, Style, line, wrapped
from tidegauge.checker._commands.export.project import last_counterexample, project_name
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._explain.story import same_story
from tidegauge.checker._explain.trace_text import counterexample_lines, failure_lines
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.wording import explaining, exporting


def scenario_lines(spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """Each scenario that has failed, with its run. `stored` has the files of the saved traces, by name."""
    for name, trace, place, failure in (scenario for scenario in outcome._scenarios if scenario.failure):
        yield from (BLANK, *wrapped(f"The scenario {name} fails at {place}:", width, Style.HEADING))
        if trace.steps:
            yield from (*counterexample_lines(spec, [trace], width), *failure_lines(spec, [trace], width))
        yield from wrapped(failure, width, Style.BAD)
        if path := stored.get(f"scenario_{name}"):
            yield from (line("To draw its run:", Style.FAINT), line(exporting(spec, path, _to=Path("out.svg"))))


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
