"""Draws a trace as a Lamport space-time diagram in SVG, for the pictures, the HTML page and the explorer.

Each participant has a line down the page, and each step a row. If A sends a fetch in step 2 and B receives it in step
5, an arrow runs from A's line in row 2 to B's line in row 5. Creating a `SpaceTime` computes the positions, in pixels,
and its `elements` then yields the SVG.

That fetch is a `Flight` with `sent == 2` and `ended == 5`, and rows 2 and 5 of the `Diagram` each have an `Event` for
it. Something local, such as a crash, is a `Note`. The `Timeline` adds each step's sentence and state.

The diagram has three uses:

- Alone, it has all the text.
- Beside panels that show the states, each row is at least as high as its panel, and omits the panel's sentence.
- In a compact picture, rows are low, text may cross other lines, and the step where things went wrong is shaded.

A design's own messages and calls often pass other actors, and their steps have long sentences. Such a diagram has all
text in a column to the right of the lines. An arrow there runs down beside its sender's line, and crosses to its
receiver at a height of its own, so that it touches no text and no other step's dot.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from tidegauge.checker.commands.export.ink import (
    ACCENT,
    BAD,
    FAINT,
    GOOD,
    INK,
    PAPER,
    RULE,
    WARNING,
    document,
    escape_xml,
    fitted,
    label,
)
from tidegauge.checker.explain.diagram import Diagram, Event
from tidegauge.checker.explain.frames import RECOVERY_ATTEMPT_HEADING, Timeline
from tidegauge.model.language.flights import Flight
from tidegauge.model.language.sequence_diagram import Note

LINE_GAP: Final = 140  # between two lines
NUMBER_WIDTH: Final = 30  # the width of the steps' numbers
_STUB_WIDTH: Final = 40  # of an arrow that is cut short
_STUB_DROP: Final = 24  # how far such an arrow falls if it points to the next line
_COMPACT_OVERHANG: Final = 240  # how much wider than its arrow a text may be in a compact picture
_TEXT_COLUMN_GAP: Final = 56  # between the last line and the column of text
#: The distances from its sender's line at which an arrow may run down.
_TRACKS: Final = (17, 23, 29, 35, 41, 47)


@dataclass(frozen=True, slots=True)
class Spacing:
    """The distance between two lines and the margins beside the outer ones; the size of text and the space in a row.

    A compact diagram lets text cross other lines, and marks the key step."""

    gap: int = LINE_GAP
    left: int = NUMBER_WIDTH + LINE_GAP - 10
    right: int = LINE_GAP
    size: int = 11
    padding: int = 10
    is_compact: bool = False

    def x(self, column: int) -> int:
        return self.left + self.gap * column

    def width(self, participants: int) -> int:
        return self.x(participants - 1) + self.right


_SPACING_WITH_TEXT_COLUMN: Final = Spacing(left=NUMBER_WIDTH + 44, right=290, size=12)


class SpaceTime:
    """A diagram that is laid out. `tops` has the y at which each row begins, and at which the last one ends.

    `heights` has the height of the panel beside each row, if there are panels. `below` maps a step's number to extra
    space under its row.
    """

    def __init__(
        self,
        diagram: Diagram,
        timeline: Timeline,
        heights: Sequence[int] = (),
        spacing: Spacing | None = None,
        below: Mapping[int, int] | None = None,
    ) -> None:
        self._diagram = diagram
        self._timeline = timeline
        self._is_beside_panels = bool(heights)
        self._spacing = spacing = spacing or (_SPACING_WITH_TEXT_COLUMN if diagram.networks else Spacing())
        self._line_height = spacing.size + 2
        self._x_by_name = {name: spacing.x(column) for column, name in enumerate(diagram.participants)}
        self.width = spacing.width(len(self._x_by_name))
        self._text_x = self.width - spacing.right + _TEXT_COLUMN_GAP if diagram.networks else None
        # Play down irrelevant lost messages in a compact picture, and in a lone diagram of a trace with a known cause.
        self._unimportant_flights = (
            _find_unimportant_flights(diagram, timeline)
            if spacing.is_compact or (timeline.cause and not self._is_beside_panels)
            else set()
        )
        self._start_ys: dict[Flight, int] = {}
        self._end_ys: dict[Flight, int] = {}
        self._dots: dict[int, int] = {}  # by a line's x, the y of the row's last note, where its messages start
        self._texts: list[str] = []
        self._tracks: list[tuple[int, int, int]] = []  # the x, top and bottom of each stretch that an arrow runs down
        self._names = {name: fitted(name, LINE_GAP - 20, 13) for name in self._x_by_name}
        self.tops = [12 + 15 * max(map(len, self._names.values()), default=1)]
        # Lay out every row now, since an arrow can be drawn only once both of its ends have a position.
        for number in range(len(diagram.rows)):
            y = self._place_row(number)
            bottom = max(y + spacing.padding, self.tops[-1] + self._choose_min_height(number, heights))
            self.tops.append(bottom + (below or {}).get(number, 0))
            # Panels make the page long, so every third row repeats the participants' names if it has room.
            if self._is_beside_panels and self.tops[-1] - y > 40 and number % 3 == 2:
                for name, x in self._x_by_name.items():
                    self._write_text(x, self.tops[-1] - 18, self._names[name][:1], FAINT, "middle")

    def _choose_min_height(self, number: int, panel_heights: Sequence[int]) -> int:
        if self._is_beside_panels:
            return panel_heights[number]
        if self._spacing.is_compact:
            return 20 if number else 0  # row 0, for the initial state, vanishes if it is empty
        return 28

    def _place_row(self, number: int) -> int:
        """Place a step's notes and messages below the previous row, and return the y at which they end."""
        diagram = self._diagram
        y = self.tops[-1] + self._spacing.padding
        if number == self._timeline.attempt:  # the run is stuck, and the steps from here on try to recover
            self._write_text(NUMBER_WIDTH, y, [RECOVERY_ATTEMPT_HEADING], GOOD, "start")
            y += self._line_height + self._spacing.padding
        self._dots = {}
        for entry in diagram.rows[number]:
            if isinstance(entry, Note):
                y = self._place_note(entry, number, y)
            else:
                y = self._place_message_event(entry, number, y)
        # The last row gets a red box for each participant with something wrong in its log.
        if number == len(diagram.rows) - 1 and not self._spacing.is_compact:
            y = max((self._place_data_loss(name, text, y + 6) for name, text in diagram.losses.items()), default=y)
        return y

    def elements(self) -> Iterator[str]:
        for name, x in self._x_by_name.items():
            for row, text in enumerate(self._names[name]):
                yield label(x, 18 + 15 * row, text, 13, weight="bold", anchor="middle")
            yield f'<path d="M{x} {self.tops[0]}V{self.tops[-1]}" stroke="{RULE}" stroke-width="3"/>'
        for frame, top, bottom in zip(self._timeline.frames, self.tops, self.tops[1:], strict=False):
            yield f'<path d="M0 {top}H{self.width}" stroke="{RULE}" stroke-width="0.5"/>'
            if frame.number == self._timeline.attempt:
                yield f'<path d="M0 {top}H{self.width}" stroke="{GOOD}" stroke-width="2" stroke-dasharray="8 4"/>'
            yield from self._draw_step_number(frame.number, top, bottom)
            # A participant's lane is `dimmed` while it is down.
            for x in (
                self._x_by_name[drawn.lane.name]
                for drawn in frame.lanes
                if drawn.lane.dimmed and drawn.lane.name in self._x_by_name
            ):
                yield f'<path d="M{x} {top}V{bottom}" stroke="{BAD}" stroke-width="3" stroke-dasharray="2 5"/>'
        self._tracks = []
        # Late messages are drawn last, so that they lie on top.
        yield from map(self._draw_arrow, sorted(self._diagram.flights, key=lambda flight: flight.is_late))
        yield from self._texts
        if self._spacing.is_compact:
            yield from self._highlight_marked_steps()

    def _highlight_marked_steps(self) -> Iterator[str]:
        cause = self._timeline.cause
        steps = cause._marked_steps if cause else (self._timeline.turning_step,)
        for step in filter(None, steps):
            size = f'width="{self.width}" height="{self.tops[step + 1] - self.tops[step]}" pointer-events="none"'
            yield f'<rect y="{self.tops[step]}" {size} rx="5" fill="{WARNING}" fill-opacity="0.1" stroke="{WARNING}"/>'

    def _draw_step_number(self, number: int, top: int, bottom: int) -> Iterator[str]:
        repeat_sign = "↻" if self._timeline.is_repeated(number) else ""
        is_empty_first_row = number == 0 and not self._diagram.rows[0]
        if not (is_empty_first_row and self._spacing.is_compact):
            yield label(
                4, top + self._spacing.padding + 12, f"{number}{repeat_sign}", 13, BAD if repeat_sign else FAINT, "bold"
            )
        if repeat_sign:
            yield f'<path d="M0 {top}V{bottom}" stroke="{BAD}" stroke-width="3"/>'

    # Each of these places something at `y`, and returns where the next thing goes.

    def _place_note(self, note: Note, number: int, y: int) -> int:
        """Draw a local event as a dot with its text, unless the panel beside the row has the same text."""
        is_repeated = note.text == self._timeline.frames[number].sentence and self._is_beside_panels
        xs = [self._x_by_name[name] for name in note.over]
        self._texts += [f'<circle cx="{x}" cy="{y + 8}" r="4" fill="{INK}"/>' for x in xs]
        self._dots |= dict.fromkeys(xs, y + 8)
        # A step of no participant is written beside its number, where it seems to belong to no line.
        x = max(xs, default=NUMBER_WIDTH - 9)
        is_on_first_line = x == min(self._x_by_name.values(), default=0)
        is_left = is_on_first_line
        if xs and self._spacing.is_compact:
            # Write on the right, unless an arrow may leave on that side, or the text would need over two lines there.
            starts_arrow = any(flight.sent == number and flight.ended != number for flight in self._diagram.flights)
            is_right_taken = is_on_first_line and starts_arrow
            is_left = is_right_taken or len(self._wrap_beside_line(x, note.text, is_left=False)) > 2
        return y + self._line_height if is_repeated else self._place_beside_line(x, y, note.text, INK, is_left)

    def _place_message_event(self, event: Event, number: int, y: int) -> int:
        """Place a message that is delivered within one step, or else the sending or the end of a message."""
        flight = event.flight
        message = flight.message
        start = self._x_by_name[message.sender]
        end = self._x_by_name[message.receiver]
        # An unimportant message is only a stub at its sender, so its end needs no room.
        if flight in self._unimportant_flights and flight.ended == number:
            return y
        # A message within one step is a horizontal arrow, with its text above it.
        if flight.sent == flight.ended and start != end and self._text_x is None:
            overhang = _COMPACT_OVERHANG if self._spacing.is_compact else -10  # or keep clear of both lines
            lines = fitted(event.text, abs(end - start) + overhang, self._spacing.size)
            self._write_text((start + end) // 2, y, lines, _choose_arrow_colour(flight), "middle")
            self._start_ys[flight] = self._end_ys[flight] = y + self._line_height * len(lines) + 4
            return self._end_ys[flight] + min(7, self._spacing.padding)
        # The message is sent now and stays in flight. Without a text, its arrow starts at the sender's dot.
        if flight.sent == number and flight.ended != number:
            self._start_ys[flight] = y + 8 if event.text else self._dots.get(start, y)
            return (
                self._place_beside_line(start, y, event.text, _choose_arrow_colour(flight), start < end)
                if event.text
                else y
            )
        # Otherwise the message ends here. If its sending was not drawn, start the arrow in the row that sent it.
        self._start_ys.setdefault(
            flight, y + 8 * (start != end) if flight.sent == number else self.tops[flight.sent] + self._spacing.padding
        )
        self._end_ys[flight] = y + 8
        return self._place_beside_line(
            end, y, self._diagram.label_end(event), _choose_arrow_colour(flight), end < start
        )

    def _place_data_loss(self, name: str, text: str, y: int) -> int:
        x = self._x_by_name.get(name, NUMBER_WIDTH + LINE_GAP // 2)
        lines = fitted(f"{name} {text}", LINE_GAP - 30, 12)
        height = 15 * len(lines) + 10
        self._texts.append(f'<rect x="{x - 66}" y="{y}" width="132" height="{height}" rx="5" fill="{BAD}"/>')
        self._texts += [
            label(x, y + 17 + 15 * row, line, 12, PAPER, "bold", "middle") for row, line in enumerate(lines)
        ]
        return y + height

    def _place_beside_line(self, x: int, y: int, text: str, colour: str, is_left: bool) -> int:
        if self._text_x is None:
            lines = self._wrap_beside_line(x, text, is_left)
            self._write_text(x - 9 if is_left else x + 9, y, lines, colour, "end" if is_left else "start")
        else:
            lines = fitted(text, self.width - self._text_x - 8, self._spacing.size)
            self._write_text(self._text_x, y, lines, colour, "start")
        return y + self._line_height * len(lines) + min(6, self._spacing.padding)

    def _wrap_beside_line(self, x: int, text: str, is_left: bool) -> list[str]:
        room = LINE_GAP - 16
        if self._spacing.is_compact:
            room = x - NUMBER_WIDTH if is_left else self.width - x
        return fitted(text, room, self._spacing.size)

    def _write_text(self, x: int, y: int, lines: list[str], colour: str, anchor: str) -> None:
        """Write on a patch of the background colour, since arrows pass behind the text."""
        for row, text in enumerate(lines):
            width = round(len(text) * self._spacing.size * 0.5)
            left_x = x - {"start": 0, "middle": width // 2, "end": width}[anchor]
            top = y + self._line_height * row
            geometry = f'x="{left_x}" y="{top + 1}" width="{width}" height="{self._line_height}"'
            patch = f'<rect {geometry} fill="{PAPER}" opacity="0.8"/>'
            self._texts.append(
                patch + label(x, top + self._spacing.size, text, self._spacing.size, colour, anchor=anchor)
            )

    def _draw_arrow(self, flight: Flight) -> str:
        message = flight.message
        colour = _choose_arrow_colour(flight)
        x = self._x_by_name[message.sender]
        y = self._start_ys.get(flight, self.tops[flight.sent] + self._spacing.padding)
        distance = self._x_by_name[message.receiver] - x
        # An unimportant message, or one still in flight, is a short stub, or unused broadcasts would fill the page. Any
        # other lost message ends in a cross just before its receiver, and a delivered one in an arrowhead.
        to_x = x + (_STUB_WIDTH if distance > 0 else -_STUB_WIDTH)
        # A stub is flatter for a farther receiver, so that the stubs of a broadcast fan out.
        drop = _STUB_DROP if self._text_x is None else _STUB_DROP // 3  # or it would leave the line of its text
        to_y = y + drop * self._spacing.gap // max(LINE_GAP, abs(distance))
        corners: list[tuple[int, int]] = []
        if flight in self._unimportant_flights:
            colour = FAINT
            tip = f'<path d="M{to_x - 3} {to_y - 3}l6 6m0 -6l-6 6" stroke="{FAINT}"/>'
        elif flight.ended is None:
            tip = f'<circle cx="{to_x}" cy="{to_y}" r="3" fill="{PAPER}" stroke="{colour}"/>'
        elif flight.is_lost:
            to_x = x + distance - (36 if distance > 0 else -36)
            to_y = self._end_ys[flight]
            corners = self._find_corners(flight, x, y)
            tip = f'<path d="M{to_x - 5} {to_y - 5}l10 10m0 -10l-10 10" stroke="{colour}" stroke-width="2"/>'
        else:
            to_x = x + distance
            to_y = self._end_ys[flight]
            corners = self._find_corners(flight, x, y)
            from_x, from_y = [(x, y), *corners][-1]
            angle = round(math.degrees(math.atan2(to_y - from_y, to_x - from_x)))
            tip = f'<path d="M0 0l-11 -4.5v9Z" transform="translate({to_x} {to_y}) rotate({angle})" fill="{colour}"/>'
        thickness = {WARNING: 3, FAINT: 1}.get(colour, 1.5)
        attributes = f'stroke="{colour}" stroke-width="{thickness}"'
        attributes += ' stroke-dasharray="5 3"' if message.is_answer else ""
        attributes += ' fill="none"' if corners else ""
        path = "L".join(f"{point_x} {point_y}" for point_x, point_y in ((x, y), *corners, (to_x, to_y)))
        return f'<g><title>{escape_xml(message.text)}</title><path d="M{path}" {attributes}/>{tip}</g>'

    def _find_corners(self, flight: Flight, x: int, y: int) -> list[tuple[int, int]]:
        """Return where an arrow from this point turns down, and then turns to its receiver. Others are straight."""
        end_y = self._end_ys[flight]
        if self._text_x is None or end_y == y:
            return []
        side = -1 if self._x_by_name[flight.message.receiver] < x else 1
        track_xs = [x + side * distance for distance in _TRACKS]
        taken_xs = {track_x for track_x, top, bottom in self._tracks if top <= end_y and y <= bottom}
        track_x = next((candidate for candidate in track_xs if candidate not in taken_xs), track_xs[-1])
        self._tracks.append((track_x, y, end_y))
        return [(track_x, min(y + 6, end_y)), (track_x, end_y)]


def _find_unimportant_flights(diagram: Diagram, timeline: Timeline) -> set[Flight]:
    """Return the lost messages that can be drawn as faint stubs.

    A loss matters if a step shows it: the message is lost as it is sent, or the model has an explicit network. A late
    message also matters if it is sent or ends in the step where things went wrong.
    """
    lost = (
        flight for flight in diagram.flights if flight.is_lost and flight.sent != flight.ended and not diagram.networks
    )
    return {flight for flight in lost if not (flight.is_late and timeline.turning_step in (flight.sent, flight.ended))}


def _choose_arrow_colour(flight: Flight) -> str:
    if flight.is_late:
        return WARNING
    return ACCENT if flight.fate == "received" else FAINT


def explain_signs(diagram: Diagram, timeline: Timeline) -> list[str]:
    """Return the legend's entry for each kind of arrow and line that the diagram has."""
    flights = diagram.flights
    entries = {
        "dashed arrow: response": any(flight.message.is_answer for flight in flights),
        "LATE: overtaken": any(flight.is_late and not flight.is_lost for flight in flights),
        "○: still in flight": any(flight.ended is None and not flight.reads for flight in flights),
        "○: read and left in the network": any(flight.ended is None and flight.reads for flight in flights),
        "×: lost or never applied": any(flight.is_lost and flight.fate != "removed" for flight in flights),
        "×: read and removed": any(flight.fate == "removed" for flight in flights),
        "dotted line: down": any(drawn.lane.dimmed for frame in timeline.frames[:-1] for drawn in frame.lanes),
        "red bar: repeats forever": timeline.is_repeated(len(timeline.frames) - 1),
    }
    return [text for text, is_used in entries.items() if is_used]


def diagram_document(timeline: Timeline) -> dict[str, Any] | None:
    """The diagram alone, for `lanes.js` to show as an image."""
    if (diagram := timeline._space_time) is None:
        return None
    drawing = SpaceTime(diagram, timeline)
    picture = document((drawing.width, drawing.tops[-1]), "Space-time diagram", "", drawing.elements())
    legend = "; ".join(("Time runs down", *explain_signs(diagram, timeline)))
    return {"svg": picture.replace("\n", ""), "tops": drawing.tops, "legend": legend}
