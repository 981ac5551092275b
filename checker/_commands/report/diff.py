"""The report of `diff`: how two specs differ, and what one of them allows and the other forbids."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from tidegauge.checker._base.text import (
    BLANK,
    Line,
    Piece,
    Style,
    count_text,
    faint,
    grid,
    line,
    listed,
    plain,
    steps_text,
    wrapped,
)
from tidegauge.checker._commands.analysis.diff import Difference, Forbidden, OneWay
from tidegauge.checker._commands.report.meaning import meaning_notes
from tidegauge.checker._explain.story import tell_briefly
from tidegauge.checker.spec._internal.caveats import CaveatKind
from tidegauge.model.language.show import sentence

DIFF: Final = "tidegauge/diff/1"
ABSENT: Final = "-"


def diff_report(difference: Difference, width: int) -> tuple[Line, ...]:
    """The whole report: settings, verdicts, then a trace for each difference between the two."""
    return tuple(_lines(difference, width))


def _lines(difference: Difference, width: int) -> Iterator[Line]:
    names = [row.spec.name for row in difference.rows]
    yield from _table("Rules and bounds", difference.settings, names)
    for which in (0, 1):
        if difference.actions[which]:
            yield from wrapped(f"Only {names[which]} has the actions {listed(difference.actions[which])}.", width)
            yield BLANK
    yield from _table("Verdicts", difference.verdicts, names)
    if notes := meaning_notes(difference.rows):
        yield from (each for text in notes for each in wrapped(text, width, Style.WARNING))
        yield BLANK
    if difference.incomparable:
        yield from wrapped(f"Their steps cannot be compared: {difference.incomparable}.", width, Style.WARNING)
        return
    if difference.left_out:
        text = f"Not compared, because the initial values differ: {', '.join(difference.left_out)}."
        yield from wrapped(text, width, Style.FAINT)
        yield BLANK
    yield from _way(difference, names, 0, width)
    yield BLANK
    yield from _way(difference, names, 1, width)


def _table(title: str, pairs: Mapping[str, Sequence[str | int | None]], names: Sequence[str]) -> Iterator[Line]:
    """What differs is marked."""
    if not pairs:
        yield line(f"{title}: the same.", Style.HEADING)
        yield BLANK
        return
    yield line(f"{title}:", Style.HEADING)
    rows: list[list[Piece]] = [[plain(""), faint(names[0]), faint(names[1])]]
    for name, pair in pairs.items():
        style = Style.CHANGED if len(set(pair)) > 1 else Style.PLAIN
        rows.append([plain(name), *((ABSENT if value is None else str(value), style) for value in pair)])
    yield from grid(rows)
    yield BLANK


def _way(difference: Difference, names: Sequence[str], which: int, width: int) -> Iterator[Line]:
    way = difference.ways[which]
    able = names[which]
    unable = names[1 - which]
    if way.unmatched:
        states = count_text(way.unmatched, "initial states")
        yield from wrapped(f"{able} has {states} that {unable} lacks.", width, Style.HEADING)
    if way.found is None:
        seen = count_text(way.distinct, "pairs of states")
        if way.stopped:
            none = f"No trace of {able} that {unable} forbids was found in {seen}"
            text = f"{none}, but the search is not complete: {way.stopped.text}."
            yield from wrapped(text, width, Style.WARNING)
        else:
            yield from wrapped(f"Every trace of {able} is allowed by {unable} ({seen}: complete).", width, Style.GOOD)
        return
    trace = way.found.trace
    count = steps_text(len(trace.steps))
    yield from wrapped(f"Shortest trace that {able} allows and {unable} forbids ({count}):", width, Style.HEADING)
    yield BLANK
    yield from tell_briefly(trace, width)
    yield from _why(way.found, able, unable, width)


def _why(forbidden: Forbidden, able: str, unable: str, width: int) -> Iterator[Line]:
    if forbidden.disagreements:
        yield from wrapped(f"In {unable} the last step has a different effect:", width)
        rows: list[list[Piece]] = [[plain(""), faint(able), faint(unable)]]
        yield from grid(
            [*rows, *([plain(d.path), plain(d.allowed), plain(d.forbidding)] for d in forbidden.disagreements)]
        )
    elif forbidden.obstacles:
        yield from wrapped(f"In {unable} the last step is disabled by this guard:", width)
        for obstacle in forbidden.obstacles:
            yield from wrapped(obstacle.text, width, margin="  ")
            if obstacle.place is not None:
                yield from wrapped(obstacle.place.portable, width, Style.FAINT, margin="    ")
    else:
        yield from wrapped(f"{unable} has no such step at all.", width)


def diff_document(difference: Difference) -> dict[str, Any]:
    """Return the report as JSON data."""
    specs = []
    for row in difference.rows:
        spec_document = {"spec": row.spec.name, **row.spec.model_document(), "bounds": row.spec.all_bounds()}
        if assumption := row.outcome._findings(row.spec).text(CaveatKind.ASSUMES):
            spec_document["assumes"] = assumption
        specs.append(spec_document)
    return {
        "schema": DIFF,
        "specs": specs,
        "settings": {name: list(pair) for name, pair in difference.settings.items()},
        "actions": [list(names) for names in difference.actions],
        "verdicts": {name: list(pair) for name, pair in difference.verdicts.items()},
        "left_out": list(difference.left_out),
        "incomparable": difference.incomparable,
        "ways": [_way_document(way) for way in difference.ways],
    }


def _way_document(way: OneWay) -> dict[str, Any]:
    return {
        "unmatched_initial_states": way.unmatched,
        "pairs": way.distinct,
        "stopped": way.stopped.text if way.stopped else "",
        "trace": None if way.found is None else _trace_document(way.found),
    }


def _trace_document(forbidden: Forbidden) -> dict[str, Any]:
    trace = forbidden.trace
    states = zip(trace.steps, trace.states, trace.states[1:], strict=False)
    return {
        "steps": [
            {
                "action": step.action,
                "parameters": trace.protocol.arguments(step),
                "sentence": sentence(trace.protocol, step, before, after),
            }
            for step, before, after in states
        ],
        "obstacles": [
            {"requires": each.text, "place": each.place.portable if each.place else None}
            for each in forbidden.obstacles
        ],
        "disagreements": [
            {"path": each.path, "allowed": each.allowed, "forbidding": each.forbidding}
            for each in forbidden.disagreements
        ],
    }
