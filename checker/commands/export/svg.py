"""Writes a trace as one SVG picture, for `export` and the HTML reports.

The default is compact (`picture/compact.py`). This module draws the long form: a panel (frame) for each state, beside
the space-time diagram or, without messages, in up to three columns. A panel has a lane for each participant:

    3   B fetches m1 from A.                     the step's number and sentence
    A   [m0][m1]   HW 1   (leader)   epoch: 0    a lane: its name, `cells`, `marks`, `badges` and `facts`
        0   100                                  the `offsets`, only if each cell stands for many records
    in flight   A → B: …                         only beside a diagram

`_Drawing` first measures the panels, and then draws the heading, the panels and a footer that explains the violation.
A text's width is estimated as its length × the font size × `LETTER`, or × `BOLD_DIGIT` if it is bold.

The output is plain SVG 1.1 with presentation attributes, so that every program shows the same. The only style sheet has
the colours for dark mode.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import accumulate

from tidegauge.checker.commands.export.ink import (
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
from tidegauge.checker.commands.export.picture import blocks
from tidegauge.checker.commands.export.picture.compact import compact
from tidegauge.checker.commands.export.picture.summary import only_changes
from tidegauge.checker.commands.export.space_time import SpaceTime, explain_signs
from tidegauge.checker.core.trace.trace_file import StoredTrace
from tidegauge.checker.explain.diagram import Diagram, diagram_of
from tidegauge.checker.explain.frames import DrawnLane, Frame, Timeline, timeline_of_stored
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
_HEADING_LINE = 24
_PANEL_GAP = 8  # below each panel
_MARK_GAP = 8  # before each mark
_BADGE_GAP = 6  # after each badge
# Where these texts begin in a panel.
_SENTENCE_X = 40
_IN_FLIGHT_X = 60
AGAIN = "↻"  # before the number of a step that repeats forever
BADGES = {Role.LEADER: ACCENT, Role.STALE: WARNING, Role.MEMBER: GOOD, Role.DOWN: BAD, Role.NOTE: FAINT}


def svg(stored: StoredTrace, *, panels: bool = False) -> str:
    """The picture of a trace; the same text for the same trace, everywhere. `panels` shows the state after every step,
    as is always done for a protocol without participants."""
    timeline = timeline_of_stored(stored)
    lanes = [drawn.lane for drawn in timeline.frames[0].lanes]
    # A trace without messages has no diagram yet, but the compact picture can still draw its participants' lines.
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
    def name_width(self) -> int:
        """The width reserved for the names of the lanes that have blocks."""
        return max([NAME_WIDTH, *(_name_width(drawn) for drawn in self.lanes if drawn.lane.cells is not None)])

    @cached_property
    def cell_width(self) -> int:
        return blocks.measure_cell_width(self.timeline)

    @cached_property
    def log_end_x(self) -> int:
        """Where the blocks of the longest lane end."""
        return self.name_width + self.timeline.width * self.cell_width

    @cached_property
    def space_time(self) -> SpaceTime | None:
        heights = [self._measure_frame_height(frame) + _PANEL_GAP for frame in self.timeline.frames]
        return SpaceTime(self.diagram, self.timeline, heights) if self.diagram else None

    @property
    def columns(self) -> int:
        return 1 if self.diagram else columns_for(len(self.timeline.frames))

    @property
    def panels_x(self) -> int:
        return EDGE + (self.space_time.width + ARROW if self.space_time else 0)

    @property
    def width(self) -> int:
        return self.panels_x + self.columns * (self.frame_width + EDGE)

    @property
    def size(self) -> tuple[int, int]:
        return self.width, self._panels_y + self.tops[-1] + len(self._build_footer()) * LINE + 2 * EDGE

    @property
    def _panels_y(self) -> int:
        return EDGE + len(self._wrap_heading()) * _HEADING_LINE + len(self._wrap_subtitle()) * LINE + EDGE // 2

    def _wrap_heading(self) -> list[str]:
        return fitted(self.timeline.heading, self.width - 2 * EDGE, 18)

    def _wrap_subtitle(self) -> list[str]:
        """What the spec is about, and where that comes from."""
        texts = [
            f"{text}."
            for text in (self.timeline.title, self.timeline.source and f"Source: {self.timeline.source}")
            if text
        ]
        texts += filter(None, [" ".join(self.timeline.notes.split())])
        return [line for text in texts for line in fitted(text, self.width - 2 * EDGE, 13)]

    def elements(self) -> Iterator[str]:
        for position, text in enumerate(self._wrap_heading()):
            yield label(EDGE, EDGE + 16 + position * _HEADING_LINE, text, 18, weight="bold")
        next_y = EDGE + 10 + len(self._wrap_heading()) * _HEADING_LINE
        for position, text in enumerate(self._wrap_subtitle()):
            yield label(EDGE, next_y + position * LINE, text, 13, FAINT)
        if self.space_time:
            yield from (f'<g transform="translate({EDGE} {self._panels_y})">', *self.space_time.elements(), "</g>")
        for position, frame in enumerate(self.timeline.frames):
            row, column = divmod(position, self.columns)
            left_x = self.panels_x + column * (self.frame_width + EDGE)
            height = self.tops[row + 1] - self.tops[row]
            yield from self._draw_frame(frame, left_x, self._panels_y + self.tops[row], height - _PANEL_GAP)
        top = self._panels_y + self.tops[-1] + 10
        for position, (text, colour) in enumerate(self._build_footer()):
            yield label(EDGE, top + 12 + position * LINE, text, 13, colour, "bold" if colour == BAD else "normal")

    @cached_property
    def tops(self) -> list[int]:
        """Where each row of frames begins, and where the last one ends."""
        if self.space_time:
            return self.space_time.tops
        heights = [self._measure_frame_height(frame) + _PANEL_GAP for frame in self.timeline.frames]
        return [0, *accumulate(max(heights[n : n + self.columns]) for n in range(0, len(heights), self.columns))]

    # One frame

    def _select_lanes(self, frame: Frame) -> list[DrawnLane]:
        """Return the lanes that a panel shows, which are usually all.

        A model may keep its messages in variables of their own (`networks`). Those get no lane, since the diagram has
        them as arrows. For such a model, a panel shows only the lanes that have changed. But the first panel shows all,
        and the last also shows the participants that have lost data.
        """
        if not (self.diagram and self.diagram.networks):
            return list(frame.lanes)
        lanes = [drawn for drawn in frame.lanes if drawn.lane.name not in self.diagram.networks]
        # `is_changed` is not enough, since a lane that has only lost a role must be shown too.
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

    def _measure_frame_height(self, frame: Frame) -> int:
        lanes = sum(self._lane_height(drawn) for drawn in self._select_lanes(frame))
        return 16 + len(self._wrap_sentence(frame)) * LINE + lanes + len(self._wrap_in_flight(frame)) * LABEL_HEIGHT

    def _lane_height(self, drawn: DrawnLane) -> int:
        lines = max((line for _, line, _, _ in self._lay_out_facts(drawn)), default=0)
        return LANE_HEIGHT + self._height_below_log(lines)

    def _height_below_log(self, fact_lines: int) -> int:
        offset_lines = 1 if self.timeline.offsets else 0
        return LABEL_HEIGHT * (fact_lines + offset_lines)

    def _wrap_sentence(self, frame: Frame) -> list[str]:
        cause = self.timeline.cause
        marks = []
        if cause and frame.number in cause._marked_steps:
            marks.append(f"◆ {cause.mark}")
        room = self.frame_width - _SENTENCE_X - 12
        return [line for text in (frame.sentence, *marks) for line in fitted(text, room, 13)] or [""]

    def _wrap_in_flight(self, frame: Frame) -> list[str]:
        if not self.diagram:
            return []
        # Where a panel shows only the changed lanes, it also lists only the messages that its step has sent.
        texts = self.diagram.in_flight(frame.number, only_new=bool(self.diagram.networks))
        return [line for text in texts for line in fitted(text, self.frame_width - _IN_FLIGHT_X - 4, 10)]

    def _badges_left(self, drawn: DrawnLane) -> int:
        return (
            _name_width(drawn)
            if drawn.lane.cells is None
            else self.log_end_x + _MARK_GAP + _marks_width(self._format_marks(drawn))
        )

    def _format_marks(self, drawn: DrawnLane) -> list[str]:
        return [f"{mark.label} {self.timeline.offset_text(mark.offset)}" for mark in drawn.lane.marks]

    def _lay_out_facts(self, drawn: DrawnLane) -> Iterator[tuple[int, int, str, bool]]:
        """Yield the x, line number and text of each piece after the badges, and whether it has just changed."""
        x = self._badges_left(drawn) + _badges_width(drawn)
        line = 0
        for fact in drawn.lane.facts:
            fact_text = fact.text if fact.name == drawn.lane.name else f"{fact.name}: {fact.text}"
            for text in fitted(fact_text, self.frame_width - self.name_width - 8, 11):
                width = round(len(text) * 11 * LETTER)
                if x + width > self.frame_width - 4:
                    x = self.name_width
                    line += 1
                yield x, line, text, fact in drawn.fresh_facts
                x += width + 10

    def _draw_frame(self, frame: Frame, left_x: int, top: int, height: int) -> Iterator[str]:
        border = self._choose_border(frame)
        yield f'<rect x="{left_x}" y="{top}" width="{self.frame_width}" height="{height}" rx="6" fill="none" {border}/>'
        repeat_sign = AGAIN if self.timeline.is_repeated(frame.number) else ""
        yield label(left_x + 10, top + 19, f"{repeat_sign}{frame.number}", 13, BAD if repeat_sign else FAINT, "bold")
        for position, text in enumerate(self._wrap_sentence(frame)):
            yield label(left_x + _SENTENCE_X, top + 19 + position * LINE, text, 13)
        next_y = top + 11 + len(self._wrap_sentence(frame)) * LINE
        losses = self.diagram.losses if self.diagram and frame is self.timeline.frames[-1] else {}
        for drawn in self._select_lanes(frame):
            if drawn.lane.name in losses:
                size = f'width="{self.frame_width - 8}" height="{self._lane_height(drawn)}"'
                yield f'<rect x="{left_x + 4}" y="{next_y - 2}" {size} rx="4" fill="{BAD}" opacity="0.25"/>'
            yield from self._draw_lane(drawn, left_x, next_y)
            next_y += self._lane_height(drawn)
        for position, text in enumerate(self._wrap_in_flight(frame)):
            if not position:
                yield label(left_x + 10, next_y + 10, "in flight", 10, ACCENT, "bold")
            yield label(left_x + _IN_FLIGHT_X, next_y + 10 + position * LABEL_HEIGHT, text, 10, ACCENT)

    def _choose_border(self, frame: Frame) -> str:
        if self.timeline.is_repeated(frame.number):
            return f'stroke="{BAD}" stroke-width="2" stroke-dasharray="7 4"'
        goes_wrong_here = frame.number == self.timeline.turning_step
        return f'stroke="{WARNING}" stroke-width="2.5"' if goes_wrong_here else f'stroke="{RULE}"'

    def _draw_lane(self, drawn: DrawnLane, left_x: int, top: int) -> Iterator[str]:
        yield '<g opacity="0.5">' if drawn.lane.dimmed else "<g>"
        yield label(left_x + 10, top + 14, drawn.lane.name, 12, weight="bold")
        if drawn.lane.cells is not None:
            yield from self._draw_log(drawn, left_x, top)
        yield "</g>"
        yield from _draw_badges(drawn, left_x + self._badges_left(drawn), top + 1)
        for x, line, text, is_new in self._lay_out_facts(drawn):
            y = top + 14
            if line > 0:  # the fact did not fit beside the badges
                y += 4 + self._height_below_log(line)
            yield label(left_x + x, y, text, 11, NEW if is_new else FAINT)

    def _draw_log(self, drawn: DrawnLane, frame_x: int, top: int) -> Iterator[str]:
        width = self.cell_width
        left_x = frame_x + self.name_width
        yield f'<path d="M{left_x} {top + CELL_HEIGHT}H{frame_x + self.log_end_x}" stroke="{RULE}"/>'
        yield from blocks.draw_log(drawn, left_x, top, width)
        for position in range(self.timeline.width if self.timeline.offsets else 0):
            yield label(left_x + position * width + 2, top + 31, self.timeline.offset_text(position), 9, FAINT)
        texts = self._format_marks(drawn)
        for row in range(len(texts)):
            colour = blocks.choose_mark_colour(drawn, row)
            x = frame_x + self.log_end_x + _MARK_GAP + _marks_width(texts[:row])
            yield label(x, top + 14, texts[row], 10, colour, "bold")

    # The end

    def _build_footer(self) -> list[tuple[str, str]]:
        """Return the lines below the panels, each with its colour. Any part may be missing.

        They say which step is to blame (`cause`), where the run took its bad turn (`turning`), whether it is stuck or
        repeats (`ending`), and which part of the property is false in the last state (`reason`). The legend follows.
        """
        lines = []
        if cause := self.timeline.cause:
            lines += [(cause.heading, BAD)]
            lines += [(line, INK) for text in cause.texts for line in fitted(text, self.width - 2 * EDGE, 13)]
        lines += [(line, WARNING) for line in fitted(self.timeline.turning, self.width - 2 * EDGE, 13)]
        lines += [(line, BAD) for line in fitted(self.timeline.ending, self.width - 2 * EDGE, 13)]
        if self.timeline.reason:
            lines.append((f"Why {self.timeline.predicate} fails here", BAD))
        for text in _explain_violation(self.timeline):
            lines += [(line, INK) for line in fitted(text, self.width - 2 * EDGE, 13)]
        legend = _build_legend(self.timeline, self.diagram)
        return lines + [(line, FAINT) for line in fitted(legend, self.width - 2 * EDGE, 13)]


def _build_legend(timeline: Timeline, diagram: Diagram | None) -> str:
    entries = [f"{short}: {name}" for short, name in timeline.marks if short != name]
    entries += [f"{sign}: {meaning}" for sign, meaning in timeline.signs]
    lanes = [drawn for frame in timeline.frames for drawn in frame.lanes]
    has_changes = any(drawn.fresh_cells or drawn.moved_marks or drawn.fresh_badges for drawn in lanes)
    if has_changes:
        entries.append("orange: new in this step")
    if timeline.has_dropped:
        entries.append("dashed and struck out: removed in this step")
    if diagram:
        entries += ("time runs down", *explain_signs(diagram, timeline))
    return f"{'; '.join(entries)}." if entries else ""


def _explain_violation(timeline: Timeline) -> Iterator[str]:
    reason = timeline.reason
    if reason is None:
        return
    yield timeline.summary and f"Property: {timeline.summary}"
    if reason.bindings:
        yield f"Fails for {reason.bindings_text}."
    if reason.comparison:
        # The values follow below, so a comparison that quotes the source with its values would repeat them.
        yield f"False condition: {reason.condition if reason._is_quoted else reason.comparison}."
    yield from reason.missing
    yield ", ".join(f"{reading.path} = {reading.value}" for reading in reason.readings)


# Names, marks, badges


def _name_width(drawn: DrawnLane) -> int:
    return round(len(drawn.lane.name) * 12 * BOLD_DIGIT) + 20


def _marks_width(texts: list[str]) -> int:
    return sum(round(len(text) * 10 * BOLD_DIGIT) + _MARK_GAP for text in texts)


def _draw_badges(drawn: DrawnLane, left_x: int, top: int) -> Iterator[str]:
    for badge in drawn.lane.badges:
        width = _badge_width(badge)
        yield _draw_badge(badge, left_x, top, width, badge in drawn.fresh_badges)
        left_x += width + _BADGE_GAP


def _draw_badge(badge: Badge, x: int, y: int, width: int, is_new: bool) -> str:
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
    return sum(_badge_width(badge) + _BADGE_GAP for badge in drawn.lane.badges)
