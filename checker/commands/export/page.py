"""Writes a trace as one self-contained HTML page, for `export`, the HTML reports and the explorer.

The page has the steps as a plain list, which is readable without scripts, and JSON from which `page.js` draws. A
`Timeline` has a frame for each state. A frame has a lane for each participant, with its log records (`cells`), offsets
such as the high watermark (`marks`), roles (`badges`) and other values (`facts`). "Fresh" parts have just changed.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from tidegauge.checker.commands.export.picture.summary import outcome
from tidegauge.checker.commands.export.space_time import diagram_document
from tidegauge.checker.commands.export.template import filled
from tidegauge.checker.core.result.meaning import spec_warnings
from tidegauge.checker.core.trace.trace_file import StoredTrace
from tidegauge.checker.explain.frames import DrawnLane, Frame, Timeline, timeline_of_stored
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.wording import within
from tidegauge.model.language.drawing import CellText, described

_BOUNDS = "Bounds:"


def page(stored: StoredTrace, home: str = "") -> str:
    """The page of a trace; the same text for the same trace, everywhere. `home` is the page that it belongs to."""
    return page_of(timeline_of_stored(stored), intro(stored.spec, stored.warning), home)


def intro(spec: Spec, warning: str) -> tuple[str, ...]:
    """What a reader should know before the first step: the spec's bounds, whether the model is the current one."""
    bounds = f"{_BOUNDS} {within(spec)}." if within(spec) else ""
    return tuple(text for text in (bounds, warning, *spec_warnings(spec)) if text)


def page_of(timeline: Timeline, paragraphs: Iterable[str] = (), home: str = "") -> str:
    """The page of a trace's frames, with paragraphs below its heading, and a link to `home` if it is one of several."""
    texts = tuple(paragraphs)
    settings = [text for text in texts if text.startswith(_BOUNDS)]
    template_values = {"paragraphs": texts, "settings": settings, "home": home, "outcome": outcome(timeline)}
    return filled("commands/export/page.html", timeline=timeline, data=_build_script_data(timeline), **template_values)


# What the script draws from


def _build_script_data(timeline: Timeline) -> dict[str, Any]:
    """Return the JSON for `page.js`. Only the first state has all its values, since the others follow from the
    changes.
    """
    diagram = timeline._space_time

    def list_in_flight(frame: Frame) -> Iterable[str]:
        if not diagram:
            return []
        return diagram.in_flight(frame.number)

    return {
        "width": timeline.width,
        "arrows": timeline.most_arrows,
        "diagram": diagram_document(timeline),
        "in_flight": [list_in_flight(frame) for frame in timeline.frames],
        "turning": timeline.turning_step,
        **({} if timeline.loop is None else {"loop": timeline.loop}),
        "values": timeline.frames[0].values,
        "frames": [frame_document(frame) for frame in timeline.frames],
    }


def frame_document(frame: Frame) -> dict[str, Any]:
    """One frame, as `lanes.js` draws it."""
    return {
        "step": frame.step,
        "sentence": frame.sentence,
        "lanes": [_encode_lane(drawn) for drawn in frame.lanes],
        "changes": [[change.path, change.before, change.after] for change in frame.changes],
        "arrows": [
            [arrow.sender, arrow.receiver, arrow.message.text, arrow.message.is_answer] for arrow in frame.arrows
        ],
    }


def _encode_lane(drawn: DrawnLane) -> dict[str, Any]:
    lane = drawn.lane
    return {
        "name": lane.name,
        "says": described(lane),
        "dimmed": lane.dimmed,
        "changed": drawn.is_changed,
        "badges": [[badge.text, badge.role.value, badge in drawn.fresh_badges] for badge in lane.badges],
        "facts": [[fact.name, fact.text, fact in drawn.fresh_facts] for fact in lane.facts],
        "cells": None if lane.cells is None else _encode_log(lane.cells, drawn),
        "marks": [
            [mark.offset, mark.name, mark.label, position in drawn.moved_marks]
            for position, mark in enumerate(lane.marks)
        ],
    }


def _encode_log(cells: tuple[CellText, ...], drawn: DrawnLane) -> list[list[Any]]:
    present_cells = [
        _encode_cell(cell, "fresh" if offset in drawn.fresh_cells else "") for offset, cell in enumerate(cells)
    ]
    return present_cells + [_encode_cell(cell, "dropped") for cell in drawn.dropped]


def _encode_cell(cell: CellText, state: str) -> list[Any]:
    return [cell.text, cell.note, cell.colour, cell.mark, cell.meaning, state]
