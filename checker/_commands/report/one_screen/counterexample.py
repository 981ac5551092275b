"""What the short form says of a trace: its steps, what is wrong at the end, and the commands that show more."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby, zip_longest
from pathlib import Path
from typing import Final

from tidegauge.checker._base.text import BLANK, Line, Style, cut, line, listed, wrapped
from tidegauge.checker._commands.report.one_screen.steps import step_table
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._explain.cause import Cause, cause_of
from tidegauge.checker._explain.cause_text import is_of_diff, paragraph
from tidegauge.checker._explain.frames import Timeline, losses, with_attempt, without_diagram
from tidegauge.checker._explain.story import NARROWEST, same_story
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.meaning import gloss
from tidegauge.checker.spec.wording import explaining, exporting
from tidegauge.model.language._internal.messages import networks

#: What a terminal of 24 lines has for the cause, beside the failure and the next command.
_ROOM: Final = 17
#: The most lines for the first step's sentences, for its diff, and for each later part.
_SHARES: Final = ((_ROOM, _ROOM, _ROOM), (4, 6, 4), (3, 5, 3), (3, 5, 2), (2, 5, 2), (3, 5, 1), (1, 2, 1))


def counterexample_lines(
    spec: Spec, traces: Sequence[Trace], width: int, between: Iterable[Line] = ()
) -> Iterator[Line]:
    """The first trace, the lines `between`, why each property that it is the counterexample of fails, and the cause."""
    together = [replace(each, _spec=spec) for each in traces if same_story(each, traces[0])]
    trace, width, cause = together[0], max(width, NARROWEST), next(filter(None, map(cause_of, together)), None)
    timeline = replace(with_attempt(without_diagram(trace, spec.name), trace), cause=cause)
    yield from step_table(timeline, list(_sentences(spec, trace, timeline)), width)
    yield from (*between, BLANK) if trace.is_counterexample else between
    for each in (each for each in together if each.is_counterexample):
        yield from _failure(spec, each, timeline, width)
    for text in trace.reason().missing if trace.is_about_runs and not cause else ():
        yield from wrapped(f"Stuck at {text}", width, Style.WARNING)
    yield from _cause(cause, width) if cause else ()


def scenario_lines(spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """Each scenario that has failed, with its run."""
    for name, trace, place, failure in (each for each in outcome._scenarios if each.failure):
        yield from (BLANK, *wrapped(f"The scenario {name} fails at {place}:", width, Style.HEADING))
        yield from counterexample_lines(spec, [trace], width) if trace.steps else ()
        yield from wrapped(failure, width, Style.BAD)
        if path := stored.get(f"scenario_{name}"):
            yield from (line("To draw its run:", Style.FAINT), line(exporting(spec, path, _to=Path("out.svg"))))


def _cause(cause: Cause, width: int) -> list[Line]:
    """If it is too long, sentences and diffs are shortened, those of the first step least."""
    texts = cause.paragraphs if cause.steps else (" ".join(cause.sentences if cause.is_in_words else cause.texts),)
    for room in _SHARES:
        lines = wrapped(f"◆ {cause.heading}.", width, Style.WARNING)
        for at, (is_diff, group) in enumerate(groupby(texts, is_of_diff)):
            most, some = room[min(at, 2)], [*group]
            if is_diff and sum(len(paragraph(each, width)) for each in some) > most:
                some = _essential(some)
            for shown in [some] if is_diff else [[each] for each in some]:
                whole = [one for each in shown for one in paragraph(each, width)]
                if len(whole) > most:
                    whole[most - 1] = line(cut(f"{whole[most - 1].text} …", width), whole[most - 1].pieces[-1][1])
                lines += whole[:most]
        if len(lines) <= _ROOM or not cause.steps:
            break
    return lines


def _essential(diff: list[str]) -> list[str]:
    """Of new code, what follows its guards. Of changed code, the new guards."""
    new = [each for each in diff if each[0] == "+"]
    guards = [each for each in new if re.match(r"\+ +require", each)]
    if new == diff and any(each.startswith("+ if") for each in new):
        return [each for each in new if not each.startswith("+ require")]
    return guards or new or diff


def _sentences(spec: Spec, trace: Trace, timeline: Timeline) -> Iterator[str]:
    """A step without a sentence of its own lists what it changes, except for messages, which it names anyway."""
    traits, messages = traits_of(spec.protocol_source), networks(trace.protocol.variables)
    for frame, step in zip_longest(timeline.frames[1:], trace._attempted.steps):
        if step and trace.protocol.action_named[step.action].describe is None and not trace.protocol._edited_step:
            changes = [f"{each.path}={each.after}" for each in frame.changes if each.path.split(".")[0] not in messages]
            yield " → ".join(filter(None, (frame.sentence, ", ".join(changes))))
        elif timeline.cause and timeline.cause.step == frame.number and not timeline.cause.steps:
            yield frame.sentence
        else:
            yield traits.abridged(frame.sentence)


def _failure(spec: Spec, trace: Trace, timeline: Timeline, width: int) -> Iterator[Line]:
    name, reason = trace.predicate.name, trace.reason()
    who: dict[str, list[str]] = {}
    for replica, what in losses(replace(timeline, reason=reason), trace):
        who.setdefault(what.replace(", which was ", ", ").replace("diverges:", "has"), []).append(replica)
    lost = "; ".join(f"{'each of ' if len(names) > 1 else ''}{listed(names)} {what}" for what, names in who.items())
    if lost and gloss(spec, trace.predicate):
        yield from wrapped(f"{name} fails: {lost}.", width)
        return
    case = reason.bindings_text and f" for {reason.bindings_text}"
    yield from wrapped(f"{name} fails{case}{lost and f': {lost}'}. {timeline.ending}", width)
    if trace._stall:
        return
    values = ", ".join(f"{each.path}={each.value}" for each in reason.readings)
    is_ours = trace.predicate.place and trace.predicate.place.is_ours
    parts = [("Required", trace.predicate.summary)]
    if reason.where and not is_ours:
        parts += [("Failing", f"{reason.condition} in {reason.where}")]
    if not (lost and is_ours):
        parts += [("False", reason.comparison), ("Values", values)]
    for label, text in (*parts, *(("Disabled", each) for each in reason.missing if not trace.is_about_runs)):
        yield from wrapped(text and f"{label}: {text}", width, Style.FAINT, "  ")


def command_lines(spec: Spec, traces: Sequence[Trace], stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """Each command stays on one line, so that it can be copied."""
    if first := stored.get(traces[0].predicate.name):
        others = [each.predicate.name for each in traces if not same_story(each, traces[0])]
        shown = [explaining(spec, stored[name]) for name in others if name in stored]
        noun = "traces" if len(shown) > 1 else "trace"
        what = f"print the other {noun}, and draw this one" if shown else "draw this trace"
        yield from (BLANK, *wrapped(f"--verbose shows every variable. To {what}:", width, Style.FAINT))
        yield from map(line, (*shown, exporting(spec, first, _to=Path("out.svg"))))
