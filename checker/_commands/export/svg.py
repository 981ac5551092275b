"""Writes a trace as one SVG picture, for `export` and the HTML reports.

The default is compact (`picture/compact.py`). This module draws the long form: a panel (frame) for each state, beside
the space-time diagram or, without messages, in up to three columns. A panel has a lane for each participant, with its
log records (`cells`), offsets such as the high watermark (`marks`), roles (`badges`) and other values (`facts`).

The output is plain SVG 1.1 with presentation attributes, so that every program shows the same. The only style sheet has
the colours for dark mode.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import accumulate

from tidegauge.checker._commands.export.ink import (
    ACCENT,
    BAD,
    FAINT,
    GOOD,
    INK,
    LETTER,
    NEW,
    PAPER,
    RULE,
    WARNING,
    document,
    fitted,
    label,
)
from tidegauge.checker._commands.export.ink import COLOURS as COLOURS
from tidegauge.checker._commands.export.ink import DARK as DARK
from tidegauge.checker._commands.export.ink import FONT as FONT
from tidegauge.checker._commands.export.ink import OUTLINE as OUTLINE
from tidegauge.checker._commands.export.ink import UNCOLOURED as UNCOLOURED
from tidegauge.checker._commands.export.picture import blocks
from tidegauge.checker._commands.export.picture.compact import compact
from tidegauge.checker._commands.export.picture.summary import only_changes
from tidegauge.checker._commands.export.space_time import LEGEND, SpaceTime
from tidegauge.checker._core.trace.trace_file import StoredTrace
from tidegauge.checker._explain.diagram import Diagram, diagram_of
from tidegauge.checker._explain.frames import DrawnLane, Frame, Timeline, timeline_of_stored
from tidegauge.model.language.drawing import Badge, Role

# Lengths are in pixels, sizes of text too.
# the margin
EDGE = 20
CELL = blocks.CELL
CELL_HEIGHT = blocks.CELL_HEIGHT
BOLD_DIGIT = blocks.BOLD_DIGIT
LANE_HEIGHT = 24  # without facts
LABEL_HEIGHT = 14  # of a line of facts or offsets
LINE = 17
NAME_WIDTH = 30  # more if a name needs it
ARROW = 14  # between the diagram and the panels
AGAIN = "↻"  # before the number of a step that repeats forever
BADGES = {Role.LEADER: ACCENT, Role.STALE: WARNING, Role.MEMBER: GOOD, Role.DOWN: BAD, Role.NOTE: FAINT}


def svg(stored: StoredTrace, *, panels: bool = False) -> str:
    """The picture of a trace; the same text for the same trace, everywhere. `panels` shows the state after every step,
    as is always done for a protocol without participants."""
    timeline = timeline_of_stored(stored)
    lanes = [drawn.lane for drawn in timeline.frames[0].lanes]
    diagram = timeline._space_time or diagram_of(stored.trace, lanes, (), needs_messages=False)
    return compact(timeline, diagram) if diagram and diagram.participants and not panels else svg_of(timeline)


def svg_of(timeline: Timeline) -> str:
    """The picture with every panel: its heading, its frames, and why it ends."""
    drawing = _Drawing(only_changes(timeline), timeline._space_time)
    sentences = " ".join(frame.sentence for frame in timeline.frames)
    return document(drawing.size, timeline.heading, sentences, drawing.elements())


def columns_for(frames: int) -> int:
    """How many frames stand side by side: pictures should be about as wide as high."""
    if frames <= 2:
        return 1
    return 2 if frames <= 8 else 3


@dataclass(frozen=True)
class _Drawing:
    timeline: Timeline
    diagram: Diagram | None

    @cached_property
    def lanes(self) -> list[DrawnLane]:
        return [drawn for frame in self.timeline.frames for drawn in frame.lanes]

    @cached_property
    def frame_width(self) -> int:
        return max(
            [
                480 if self.diagram else 380,
                *(self._badges_left(drawn) + _badges_width(drawn) + 6 for drawn in self.lanes),
            ]
        )

    @cached_property
    def names(self) -> int:
        """The width reserved for the names of the lanes that have blocks."""
        return max([NAME_WIDTH, *(_name_width(drawn) for drawn in self.lanes if drawn.lane.cells is not None)])

    @cached_property
    def cell(self) -> int:
        return blocks.cell_width(self.timeline)

    @cached_property
    def track(self) -> int:
        """Where the blocks of the longest lane end."""
        return self.names + self.timeline.width * self.cell

    @cached_property
    def space_time(self) -> SpaceTime | None:
        heights = [self._height(frame) + 8 for frame in self.timeline.frames]
        return SpaceTime(self.diagram, self.timeline, heights) if self.diagram else None

    @property
    def columns(self) -> int:
        return 1 if self.diagram else columns_for(len(self.timeline.frames))

    @property
    def left(self) -> int:
        return EDGE + (self.space_time.width + ARROW if self.space_time else 0)

    @property
    def width(self) -> int:
        return self.left + self.columns * (self.frame_width + EDGE)

    @property
    def size(self) -> tuple[int, int]:
        return self.width, self._top + self.tops[-1] + len(self._last_lines()) * LINE + 2 * EDGE

    @property
    def _top(self) -> int:
        return EDGE + len(self._heading()) * 24 + len(self._about()) * LINE + EDGE // 2

    def _heading(self) -> list[str]:
        return fitted(self.timeline.heading, self.width - 2 * EDGE, 18)

    def _about(self) -> list[str]:
        """What the spec is about, and where that comes from."""
        texts = [
            f"{text}."
            for text in (self.timeline.title, self.timeline.source and f"Source: {self.timeline.source}")
            if text
        ]
        texts += filter(None, [" ".join(self.timeline.notes.split())])
        return [line for text in texts for line in fitted(text, self.width - 2 * EDGE, 13)]

    def elements(self) -> Iterator[str]:
        for position, text in enumerate(self._heading()):
            yield label(EDGE, EDGE + 16 + position * 24, text, 18, weight="bold")
        next_y = EDGE + 10 + len(self._heading()) * 24
        for position, text in enumerate(self._about()):
            yield label(EDGE, next_y + position * LINE, text, 13, FAINT)
        if self.space_time:
            yield from (f'<g transform="translate({EDGE} {self._top})">', *self.space_time.elements(), "</g>")
        for position, frame in enumerate(self.timeline.frames):
            row, column = divmod(position, self.columns)
            left_x = self.left + column * (self.frame_width + EDGE)
            height = self.tops[row + 1] - self.tops[row]
            yield from self._frame(frame, left_x, self._top + self.tops[row], height - 8)
        top = self._top + self.tops[-1] + 10
        for position, (text, colour) in enumerate(self._last_lines()):
            yield label(EDGE, top + 12 + position * LINE, text, 13, colour, "bold" if colour == BAD else "normal")

    @cached_property
    def tops(self) -> list[int]:
        """Where each row of frames begins, and where the last one ends."""
        if self.space_time:
            return self.space_time.tops
        heights = [self._height(frame) + 8 for frame in self.timeline.frames]
        return [0, *accumulate(max(heights[n : n + self.columns]) for n in range(0, len(heights), self.columns))]

    # One frame

    def _shown(self, frame: Frame) -> list[DrawnLane]:
        """With `Messages` variables, show only the changed lanes, plus all at the start and those with a loss at
        the end.
        """
        if not (self.diagram and self.diagram.networks):
            return list(frame.lanes)
        lanes = [drawn for drawn in frame.lanes if drawn.lane.name not in self.diagram.networks]
        previous_badges = {drawn.lane.name: drawn.lane.badges for drawn in self.timeline.frames[frame.number - 1].lanes}
        always_shown: set[str] = set()
        if not frame.number:
            always_shown.update(previous_badges)
        elif frame is self.timeline.frames[-1]:
            always_shown.update(self.diagram.losses)
        return [
            drawn
            for drawn in lanes
            if drawn.is_changed
            or drawn.lane.name in always_shown
            or drawn.lane.badges != previous_badges.get(drawn.lane.name)
        ]

    def _height(self, frame: Frame) -> int:
        lanes = sum(self._lane_height(drawn) for drawn in self._shown(frame))
        return 16 + len(self._sentence(frame)) * LINE + lanes + len(self._in_flight(frame)) * LABEL_HEIGHT

    def _lane_height(self, drawn: DrawnLane) -> int:
        lines = max((line for _, line, _, _ in self._facts(drawn)), default=0)
        return LANE_HEIGHT + LABEL_HEIGHT * (lines + bool(self.timeline.offsets))

    def _sentence(self, frame: Frame) -> list[str]:
        cause = self.timeline.cause
        marks = []
        if cause and cause.step == frame.number:
            marks.append(f"◆ {cause.mark}")
        return [line for text in (frame.sentence, *marks) for line in fitted(text, self.frame_width - 52, 13)] or [""]

    def _in_flight(self, frame: Frame) -> list[str]:
        if not self.diagram:
            return []
        texts = self.diagram.in_flight(frame.number, only_new=bool(self.diagram.networks))
        return [line for text in texts for line in fitted(text, self.frame_width - 64, 10)]

    def _badges_left(self, drawn: DrawnLane) -> int:
        return _name_width(drawn) if drawn.lane.cells is None else self.track + 8 + _marks_width(self._marks(drawn))

    def _marks(self, drawn: DrawnLane) -> list[str]:
        return [f"{mark.label} {self.timeline.offset_text(mark.offset)}" for mark in drawn.lane.marks]

    def _facts(self, drawn: DrawnLane) -> Iterator[tuple[int, int, str, bool]]:
        """Yield the x, line number and text of each piece after the badges, and whether it has just changed."""
        x = self._badges_left(drawn) + _badges_width(drawn)
        line = 0
        for fact in drawn.lane.facts:
            fact_text = fact.text if fact.name == drawn.lane.name else f"{fact.name}: {fact.text}"
            for text in fitted(fact_text, self.frame_width - self.names - 8, 11):
                width = round(len(text) * 11 * LETTER)
                if x + width > self.frame_width - 4:
                    x = self.names
                    line += 1
                yield x, line, text, fact in drawn.fresh_facts
                x += width + 10

    def _frame(self, frame: Frame, left: int, top: int, height: int) -> Iterator[str]:
        border = self._border(frame)
        yield f'<rect x="{left}" y="{top}" width="{self.frame_width}" height="{height}" rx="6" fill="none" {border}/>'
        repeat_sign = AGAIN if self.timeline.is_repeated(frame.number) else ""
        yield label(left + 10, top + 19, f"{repeat_sign}{frame.number}", 13, BAD if repeat_sign else FAINT, "bold")
        for position, text in enumerate(self._sentence(frame)):
            yield label(left + 40, top + 19 + position * LINE, text, 13)
        next_y = top + 11 + len(self._sentence(frame)) * LINE
        losses = self.diagram.losses if self.diagram and frame is self.timeline.frames[-1] else {}
        for drawn in self._shown(frame):
            if drawn.lane.name in losses:
                size = f'width="{self.frame_width - 8}" height="{self._lane_height(drawn)}"'
                yield f'<rect x="{left + 4}" y="{next_y - 2}" {size} rx="4" fill="{BAD}" opacity="0.25"/>'
            yield from self._lane(drawn, left, next_y)
            next_y += self._lane_height(drawn)
        for position, text in enumerate(self._in_flight(frame)):
            if not position:
                yield label(left + 10, next_y + 10, "in flight", 10, ACCENT, "bold")
            yield label(left + 60, next_y + 10 + position * LABEL_HEIGHT, text, 10, ACCENT)

    def _border(self, frame: Frame) -> str:
        if self.timeline.is_repeated(frame.number):
            return f'stroke="{BAD}" stroke-width="2" stroke-dasharray="7 4"'
        return (
            f'stroke="{WARNING}" stroke-width="2.5"'
            if frame.number == self.timeline.turning_step
            else f'stroke="{RULE}"'
        )

    def _lane(self, drawn: DrawnLane, left: int, top: int) -> Iterator[str]:
        yield '<g opacity="0.5">' if drawn.lane.dimmed else "<g>"
        yield label(left + 10, top + 14, drawn.lane.name, 12, weight="bold")
        if drawn.lane.cells is not None:
            yield from self._track(drawn, left, top)
        yield "</g>"
        yield from _badges(drawn, left + self._badges_left(drawn), top + 1)
        for x, line, text, is_new in self._facts(drawn):
            y = top + 14 + (line and 4 + LABEL_HEIGHT * (line + bool(self.timeline.offsets)))
            yield label(left + x, y, text, 11, NEW if is_new else FAINT)

    def _track(self, drawn: DrawnLane, edge: int, top: int) -> Iterator[str]:
        width = self.cell
        left_x = edge + self.names
        yield f'<path d="M{left_x} {top + CELL_HEIGHT}H{edge + self.track}" stroke="{RULE}"/>'
        yield from blocks.track(drawn, left_x, top, width)
        for position in range(self.timeline.width if self.timeline.offsets else 0):
            yield label(left_x + position * width + 2, top + 31, self.timeline.offset_text(position), 9, FAINT)
        texts = self._marks(drawn)
        for row in range(len(texts)):
            colour = blocks.mark_colour(drawn, row)
            yield label(edge + self.track + 8 + _marks_width(texts[:row]), top + 14, texts[row], 10, colour, "bold")

    # The end

    def _last_lines(self) -> list[tuple[str, str]]:
        """Return the lines below the panels, each with its colour: why the property fails, and the legend."""
        lines = []
        if cause := self.timeline.cause:
            lines += [(cause.heading, BAD)]
            lines += [(line, INK) for text in cause.texts for line in fitted(text, self.width - 2 * EDGE, 13)]
        lines += [(line, WARNING) for line in fitted(self.timeline.turning, self.width - 2 * EDGE, 13)]
        lines += [(line, BAD) for line in fitted(self.timeline.ending, self.width - 2 * EDGE, 13)]
        if self.timeline.reason:
            lines.append((f"Why {self.timeline.predicate} fails here", BAD))
        for text in _reasons(self.timeline):
            lines += [(line, INK) for line in fitted(text, self.width - 2 * EDGE, 13)]
        legend = _legend(self.timeline, self.diagram)
        return lines + [(line, FAINT) for line in fitted(legend, self.width - 2 * EDGE, 13)]


def _legend(timeline: Timeline, diagram: Diagram | None) -> str:
    entries = [f"{short}: {name}" for short, name in timeline.marks if short != name]
    entries += [f"{sign}: {meaning}" for sign, meaning in timeline.signs]
    lanes = [drawn for frame in timeline.frames for drawn in frame.lanes]
    has_changes = any(drawn.fresh_cells or drawn.moved_marks or drawn.fresh_badges for drawn in lanes)
    if has_changes:
        entries.append("orange: new in this step")
    if timeline.has_dropped:
        entries.append("dashed and struck out: removed in this step")
    if diagram:
        entries.append(LEGEND)
    return f"{'; '.join(entries)}." if entries else ""


def _reasons(timeline: Timeline) -> Iterator[str]:
    reason = timeline.reason
    if reason is None:
        return
    yield timeline.summary and f"Property: {timeline.summary}"
    if reason.bindings:
        yield f"Fails for {reason.bindings_text}."
    if reason.comparison:
        yield f"False condition: {reason.comparison}."
    yield from reason.missing
    yield ", ".join(f"{reading.path} = {reading.value}" for reading in reason.readings)


# Names, marks, badges


def _name_width(drawn: DrawnLane) -> int:
    return round(len(drawn.lane.name) * 12 * BOLD_DIGIT) + 20


def _marks_width(texts: list[str]) -> int:
    return sum(round(len(text) * 10 * BOLD_DIGIT) + 8 for text in texts)


def _badges(drawn: DrawnLane, left: int, top: int) -> Iterator[str]:
    for badge in drawn.lane.badges:
        width = _badge_width(badge)
        yield _badge(badge, left, top, width, badge in drawn.fresh_badges)
        left += width + 6


def _badge(badge: Badge, x: int, y: int, width: int, is_new: bool) -> str:
    colour = BADGES[badge.role]
    is_filled = badge.role in (Role.LEADER, Role.DOWN)
    dashes = ' stroke-dasharray="3 2"' if badge.role is Role.STALE else ""
    frame = f'stroke="{NEW}" stroke-width="2.5"' if is_new else f'stroke="{colour}"{dashes}'
    box = f'<rect x="{x}" y="{y}" width="{width}" height="18" rx="9" fill="{colour if is_filled else "none"}" {frame}/>'
    ink = PAPER if is_filled else colour
    return box + label(x + width // 2, y + 13, badge.text, 11, ink, anchor="middle")


def _badge_width(badge: Badge) -> int:
    return round(len(badge.text) * 11 * LETTER) + 12


def _badges_width(drawn: DrawnLane) -> int:
    return sum(_badge_width(badge) + 6 for badge in drawn.lane.badges)
