"""Draws a run of the model, usually one that shows a bug, as an SVG picture that fits a slide. `svg.py` calls it.

Time runs down, with a vertical line for each participant and an arrow for each message. To save room, states are shown
only at a few steps, as a box (card) on each line. For example, a run of six steps that goes wrong in step 4 (its
`turning_step`) gets cards after steps 4 and 6, and the explanation under those of step 4. An explanation that quotes
the user's code follows the diagram, which it would otherwise cut in two.

A card might show that A is the leader (a badge), that its log has the record m0 (a cell), that its high watermark is 1
(a mark), and any other variable (a fact). The `Timeline` supplies that: it has a frame for each state, with a lane for
each participant. The `Diagram` supplies the messages (`flights`), which `SpaceTime` draws.

`draw_page` stacks the parts, `_draw_state` draws one row of cards, and `_fill_card` one card. Sizes are in pixels.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker.commands.export.ink import (
    BAD,
    FAINT,
    GOOD,
    INK,
    NEW,
    PAPER,
    RULE,
    WARNING,
    document,
    fitted,
    label,
)
from tidegauge.checker.commands.export.picture import blocks
from tidegauge.checker.commands.export.picture.summary import outcome
from tidegauge.checker.commands.export.space_time import SpaceTime, Spacing, explain_signs
from tidegauge.checker.explain.diagram import Diagram
from tidegauge.checker.explain.frames import DrawnLane, Frame, Timeline
from tidegauge.model.language.sequence_diagram import Note

MARGIN: Final = 16
SLIDE_WIDTH: Final = 1200
SLIDE_HEIGHT: Final = 900
# The participants' lines are spread over `_LINES_SPAN`, with a gap between these limits unless a log needs more.
_LINES_SPAN: Final = 720
_MIN_GAP: Final = 144
_MAX_GAP: Final = 290
_MIN_SIDE_MARGIN: Final = 224  # room for the text beside the outer lines
_TEXT_MARGIN: Final = 450  # room for the column of text that a design with its own messages gets
_DIFF_COLOURS: Final = {"- ": BAD, "+ ": GOOD, "  ": INK}


def compact(timeline: Timeline, diagram: Diagram) -> str:
    """Return the picture with the largest font at which it fits a slide, or with size 13 if it fits at none."""
    sizes = (14, 13) if diagram.networks else (14, 13, 12, 11)  # such a picture is narrow, and may be long instead
    pages = [_Picture(timeline, diagram, size).draw_page() for size in sizes]
    page = next((candidate for candidate in pages if candidate.height <= SLIDE_HEIGHT), pages[1])
    sentences = " ".join(frame.sentence for frame in timeline.frames)
    return document((page.width + 2 * MARGIN, page.height), timeline.heading, sentences, [page.render_at(MARGIN, 0)])


class _Column:
    """Elements from top to bottom. `height` is where the next one goes."""

    def __init__(self, width: int, height: int = 0) -> None:
        self.width = width
        self.height = height
        self.elements: list[str] = []

    def write(self, text: str, size: int, colour: str = INK, *, bold: bool = False, indent: int = 6) -> None:
        # Bold letters are wider, so fewer fit on a line.
        for line in fitted(text, (self.width - 6 - indent) * (0.88 if bold else 1), size):
            self.elements.append(label(indent, self.height + size, line, size, colour, "bold" if bold else "normal"))
            self.height += size * 4 // 3

    def render_at(self, x: int, y: int, border: str = "") -> str:
        size = f'width="{self.width}" height="{self.height + 3}"'
        box = []
        if border:
            box.append(f'<rect {size} rx="5" fill="{PAPER}" fill-opacity="0.8" stroke="{border}"/>')
        return "\n".join((f'<g transform="translate({x} {y})">', *box, *self.elements, "</g>"))


class _Picture:
    def __init__(self, timeline: Timeline, diagram: Diagram, size: int) -> None:
        self._timeline = timeline
        self._diagram = diagram
        self._blames_edit = bool(timeline.cause and timeline.cause.steps)
        # Put a sentence such as "Initially: …", on who leads at first, at the top of the first participant's line.
        if timeline._opening:
            note = Note(diagram.participants[:1], timeline._opening)
            if diagram.networks:  # the first participant may have nothing to do with it
                note = replace(note, over=())
            self._diagram = replace(diagram, rows=((note, *diagram.rows[0]), *diagram.rows[1:]))
        self._cell_width = blocks.measure_cell_width(timeline)
        count = len(diagram.participants)
        even_gap = min(_MAX_GAP, _LINES_SPAN // max(1, count - 1))
        longest_log_width = timeline.width * self._cell_width
        gap = max(even_gap, longest_log_width + 24, _MIN_GAP)
        left_margin = max(_MIN_SIDE_MARGIN, gap // 2 + 30)
        right_margin = max(SLIDE_WIDTH - 2 * MARGIN - left_margin - gap * (count - 1), left_margin)
        if diagram.networks:
            gap = max(longest_log_width + 24, _MIN_GAP)
            left_margin = gap // 2 + 30
            right_margin = max(_TEXT_MARGIN, left_margin)
        self._spacing = Spacing(gap, left_margin, right_margin, size, padding=size - 10, is_compact=True)
        self._font_size = size
        self._small_font_size = max(11, size - 2)
        self._width = self._spacing.width(count)

    def draw_page(self) -> _Column:
        timeline = self._timeline
        page = _Column(self._width, 10)
        page.write(timeline.heading, self._font_size + 5, bold=True)
        is_stuck_or_repeats = bool(timeline.ending)
        if timeline.cause and self._blames_edit and is_stuck_or_repeats:
            page.write(f"{timeline.cause.heading}.", self._font_size + 2, WARNING, bold=True)
        subtitles = (timeline.title, timeline.source and f"Source: {timeline.source}")
        page.write(" ".join(f"{subtitle}." for subtitle in subtitles if subtitle), self._font_size, FAINT)
        # Show the state where things went wrong, and the last state.
        steps = sorted({timeline.turning_step or len(timeline.frames) - 1, len(timeline.frames) - 1})
        if any(drawn.lane.cells for drawn in timeline.frames[0].lanes):  # no step says where these records come from
            steps = [0, *steps]
        states = {step: self._draw_state(timeline.frames[step]) for step in steps}
        # The cards are drawn first, so that the diagram can leave room for them below their steps.
        state_heights = {step: state.height for step, state in states.items()}
        drawing = SpaceTime(self._diagram, timeline, spacing=self._spacing, below=state_heights)
        page.elements += [f'<g transform="translate(0 {page.height})">', *drawing.elements()]
        # `tops` has the y at which each step begins, so a row of cards ends where the next step starts.
        page.elements += [
            *(state.render_at(0, drawing.tops[step + 1] - state.height) for step, state in states.items()),
            "</g>",
        ]
        page.height += drawing.tops[-1] + 4
        page.write(outcome(timeline), self._font_size + 2, BAD, bold=True)
        if self._blames_edit:
            page.height += 6
            self._write_explanation(page)
            page.height += 6
        # With nothing to blame, name the disabled steps that the run is waiting for.
        if timeline.reason and is_stuck_or_repeats and not timeline.cause:
            for text in timeline.reason.missing:
                page.write(f"Stuck at {text}", self._font_size)
        page.write(timeline.summary and f"{timeline.predicate}: {timeline.summary}", self._small_font_size)
        page.write(f"Time runs down; {'; '.join(self._list_legend_entries(steps))}", 11, FAINT)
        page.height += 10
        return page

    def _list_legend_entries(self, steps: list[int]) -> Iterator[str]:
        """Explain the symbols that the picture uses, given the steps whose states it shows."""
        timeline = self._timeline
        frames = (timeline.frames[step] for step in steps)
        shown_timeline = replace(
            timeline, frames=tuple(replace(frame, lanes=self._select_lanes(frame)) for frame in frames)
        )
        yield from (
            f"{sign}: {meaning}" for sign, meaning in (*shown_timeline.marks, *shown_timeline.signs) if sign != meaning
        )
        yield "orange outline or text: just changed"
        yield from explain_signs(self._diagram, timeline)

    def _draw_state(self, frame: Frame) -> _Column:
        """A card on each participant's line, and below them whatever belongs to no participant."""
        timeline = self._timeline
        state = _Column(self._width)
        shared_card = _Column(self._width - 12, 3)
        columns = {name.casefold(): column for column, name in enumerate(self._diagram.participants)}
        for drawn in self._select_lanes(frame):
            if (column := columns.get(drawn.lane.name.casefold())) is None:
                self._fill_card(shared_card, drawn, is_named=True)
            elif (card := self._fill_card(_Column(self._spacing.gap - 6, 4), drawn)).elements:
                has_lost_data = frame is timeline.frames[-1] and drawn.lane.name in self._diagram.losses
                state.elements.append(
                    card.render_at(self._spacing.x(column) - card.width // 2, 0, BAD if has_lost_data else FAINT)
                )
                state.height = max(state.height, card.height + 7)
        if frame.number == timeline.turning_step and not self._blames_edit:
            self._write_explanation(shared_card)
        if shared_card.elements:
            state.elements.append(shared_card.render_at(6, state.height, RULE))
            state.height += shared_card.height + 7
        return state

    def _select_lanes(self, frame: Frame) -> tuple[DrawnLane, ...]:
        """Leave out a design's network, whose messages are arrows, and its lanes that have no line and never change."""
        if not self._diagram.networks:
            return frame.lanes
        names = {name.casefold() for name in self._diagram.participants}
        frames = [[drawn.lane for drawn in other.lanes] for other in self._timeline.frames]
        return tuple(
            drawn
            for drawn in frame.lanes
            if drawn.lane.name not in self._diagram.networks
            and (drawn.lane.name.casefold() in names or any(drawn.lane not in lanes for lanes in frames))
        )

    def _write_explanation(self, card: _Column) -> None:
        """Say what went wrong, under a heading such as "◆ Cause: step 5 truncates m0, which B should keep".

        If no cause was found, write only why this step is highlighted, as when it acknowledges the record that is lost.
        """
        cause = self._timeline.cause
        heading = cause.heading if cause else self._timeline.turning
        card.write(f"◆ {heading}", self._font_size + 1, WARNING, bold=bool(cause))
        sentences = []
        if cause:
            # The card does not list the values involved. If the cause needs those to be understood, the sentences
            # that quote a `require(...)` of the model are left out with them.
            needs_values = not cause.is_in_words
            sentences = [text for text in cause.sentences if not ("require(" in text and needs_values)]
        # A cause that blames the user's edit may quote it as a diff, whose lines must stay apart and indented.
        for text in sentences if self._blames_edit else [" ".join(sentences)]:
            sign = text[:2]
            code = text[2:]
            depth = len(code) - len(code.lstrip()) if sign in _DIFF_COLOURS else 0
            card.write(text, self._font_size, _DIFF_COLOURS.get(sign, INK), indent=6 + 5 * depth)

    def _fill_card(self, card: _Column, drawn: DrawnLane, is_named: bool = False) -> _Column:
        lane = drawn.lane
        words = [badge.text for badge in lane.badges]
        if lane.cells is not None:
            card.elements += blocks.draw_log(drawn, 8, card.height, self._cell_width)
            marks_x = 16 + self._cell_width * max([drawn.width, *(mark.offset for mark in lane.marks)])
            marks = [f"{mark.label} {mark.offset}" for mark in lane.marks]
            if not lane.cells:
                marks.insert(0, "empty")
            # Marks such as the high watermark go beside the log if they fit, and else below it with the roles (badges).
            if marks_x + 6.5 * len(", ".join(marks)) < card.width:
                card.elements.append(label(marks_x, card.height + 14, ", ".join(marks), 11))
            else:
                words = marks + words
            card.height += blocks.CELL_HEIGHT + 2
        prefix = f"{lane.name}: " if is_named else ""
        # A log needs its owner's name even without a role, as after a restart.
        if words or lane.cells is not None:
            title = f"{lane.name}: {', '.join(words)}" if words else lane.name
            card.write(title, self._small_font_size, BAD if lane.dimmed else INK)
        # The variables that have just changed (`fresh_facts`) are highlighted.
        for fact in lane.facts:
            text = f"{'' if fact.name == lane.name else prefix}{fact.name}: {fact.text}"
            card.write(text, self._small_font_size, NEW if fact in drawn.fresh_facts else FAINT)
        return card
