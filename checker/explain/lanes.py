"""Draws the replicas' logs in one state, for `explore`, `disk` and a counterexample to induction.

Each replica has a line, its lane:

    A  [+m0 e0 ]|   ·     leader, epoch 0, ISR

Here A has just appended record m0 of epoch 0. Each record is a block, `|` marks an offset such as the high watermark,
`·` is an empty slot, and the words on the right are badges. The record that the violation is about is in brackets from
its write to its loss. Whatever a colour shows, a character shows as well.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from tidegauge.checker.base.text import BLANK, Line, Piece, Style, faint, listed, plain, wrapped
from tidegauge.checker.explain.frames import (
    DrawnLane,
    Timeline,
    followed,
)
from tidegauge.checker.explain.record_history import identity
from tidegauge.model.language.drawing import Badge, CellText, Lane, Role

#: The characters for a lane's first, second and third marked offset.
MARKS: Final = "|:!"
BLOCKS: Final = (Style.BLOCK_0, Style.BLOCK_1, Style.BLOCK_2, Style.BLOCK_3, Style.BLOCK_4, Style.BLOCK_5)
BADGES: Final = {
    Role.LEADER: Style.GOOD,
    Role.STALE: Style.WARNING,
    Role.MEMBER: Style.PLAIN,
    Role.DOWN: Style.BAD,
    Role.NOTE: Style.FAINT,
}
NAMED: Final = 4  # the legend lists the affected records only if there are at most this many


class Lanes:
    """The lanes of a timeline's frames, all drawn to the same measures."""

    def __init__(self, timeline: Timeline, width: int) -> None:
        self._timeline = timeline
        self._affected_records = followed(timeline)
        self._sizes = _measure_lanes(timeline, width)

    def rows(self, number: int, margin: str) -> Iterator[Line]:
        """Draw the lanes of one frame."""
        before = {drawn.lane.name: drawn.lane for drawn in self._timeline.frames[max(0, number - 1)].lanes}
        for drawn in self._timeline.frames[number].lanes:
            # A participant without a log, such as the controller, has None for its cells and is not drawn here.
            if drawn.lane.cells is not None:
                yield from _Row(drawn, before[drawn.lane.name], self._sizes, self._affected_records).lines(margin)

    def legend(self) -> Iterator[Line]:
        """Explain the symbols that occur in this trace."""
        drawn = [drawn for frame in self._timeline.frames for drawn in frame.lanes if drawn.lane.cells is not None]
        if not drawn:
            return
        entries = [f'"{symbol}" {name}' for symbol, (_, name) in zip(MARKS, self._timeline.marks, strict=False)]
        if any(lane.fresh_cells for lane in drawn):
            entries.append('"+" new')
        if self._timeline.has_dropped:
            entries.append('"-" removed')
        slot_count = self._timeline.width
        if any(lane.width < slot_count for lane in drawn):
            entries.append('"·" empty')
        entries += [f'"{suffix}" {meaning}' for suffix, meaning in self._timeline.signs]
        names = sorted(self._affected_records)
        if 0 < len(names) <= NAMED:
            entries.append(f'"[ ]" affected: {listed(names)}')
        text = ", ".join(entries)
        yield from wrapped(f"Legend: {text}." if text else "", self._sizes.width, Style.FAINT)
        yield BLANK


@dataclass(frozen=True, slots=True)
class _Sizes:
    """The measures that all lanes share, so that they line up."""

    width: int  # columns of the screen
    name: int  # columns for a replica's name
    block: int  # columns for a record's text
    slots: int  # records in the longest lane
    signs: int  # columns for `MARKS` between two records


def _measure_lanes(timeline: Timeline, width: int) -> _Sizes:
    lanes = [drawn for frame in timeline.frames for drawn in frame.lanes if drawn.lane.cells is not None]
    return _Sizes(
        width=width,
        name=max((len(drawn.lane.name) for drawn in lanes), default=0),
        block=max((len(_format_block(cell)) for drawn in lanes for cell in drawn.track), default=0),
        slots=timeline.width,
        signs=min(len(MARKS), max((len(drawn.lane.marks) for drawn in lanes), default=0)),
    )


def _format_block(cell: CellText) -> str:
    """Return a record's text, such as `m0 e0`. A special record has a symbol as a suffix, which the legend explains."""
    suffix = cell.mark
    return f"{identity(cell)}{suffix}"


@dataclass(frozen=True, slots=True)
class _Row:
    drawn: DrawnLane
    before: Lane
    sizes: _Sizes
    affected_records: frozenset[str]

    def lines(self, margin: str) -> Iterator[Line]:
        """Yield the log, on several lines if it is too long for one, with the badges beside or below it."""
        indent = len(margin) + self.sizes.name + 2
        # A block takes three columns besides its text: two for brackets, and one for `+` or `-`.
        per_line = max(1, (self.sizes.width - indent) // (self.sizes.signs + self.sizes.block + 3))
        heads = [plain(margin), self._styled(f"{self.drawn.lane.name:{self.sizes.name}}  ", Style.PLAIN)]
        starts = range(0, self.sizes.slots, per_line) or range(1)
        for start in starts[:-1]:
            yield _join_pieces([*heads, *self._draw_range(start, start + per_line)])
            heads = [plain(" " * indent)]
        yield from self._with_badges([*heads, *self._draw_range(starts[-1], self.sizes.slots)], " " * indent)

    def _draw_range(self, start: int, end: int) -> Iterator[Piece]:
        for position in range(start, end):
            yield from self._draw_marks(position)
            yield from self._draw_slot(position)
        if end == self.sizes.slots:
            yield from self._draw_marks(end)

    def _draw_marks(self, position: int) -> Iterator[Piece]:
        # Each kind of mark has its own column between two blocks, so marks at one offset do not hide each other.
        marks = self.drawn.lane.marks[: self.sizes.signs]
        for row, mark in enumerate(marks):
            style = Style.CHANGED if row in self.drawn.moved_marks else Style.PLAIN
            yield self._styled(MARKS[row], style) if mark.offset == position else plain(" ")
        yield plain(" " * (self.sizes.signs - len(marks)))

    def _draw_slot(self, position: int) -> Iterator[Piece]:
        track = self.drawn.track  # the log, followed by the records that the step removed
        width = self.sizes.block + 1
        if position >= len(track):
            yield faint(f" {'·':^{width}} ")
            return
        cell = track[position]
        is_gone = position >= len(self.drawn.lane.cells or ())
        if is_gone:
            sign = "-"
            style = Style.BAD
        else:
            sign = "+" if self._is_new(position, cell) else " "
            # The note, such as `e0`, says what the colour means. A colour without one would be unexplained.
            style = BLOCKS[cell.colour % len(BLOCKS)] if cell.note else Style.PLAIN
        left, right = ("[", "]") if identity(cell) in self.affected_records else ("", "")
        bracket_style = Style.FOLLOWED if left else Style.PLAIN
        yield left or " ", bracket_style
        yield self._styled(f"{sign}{_format_block(cell):{width - 1}}", style)
        yield right or " ", bracket_style

    def _is_new(self, position: int, cell: CellText) -> bool:
        """Whether the step put the record there. A record that has only gained a suffix is not new."""
        old = (self.before.cells or ())[position : position + 1]
        return position in self.drawn.fresh_cells and [identity(old_cell) for old_cell in old] != [identity(cell)]

    def _with_badges(self, log_pieces: list[Piece], indent: str) -> Iterator[Line]:
        badges = list(self._badges())
        if not badges:
            yield _join_pieces(log_pieces)
            return
        length = sum(len(text) for text, _ in (*log_pieces, *badges)) + 2
        if length <= self.sizes.width:
            yield _join_pieces([*log_pieces, plain("  "), *badges])
            return
        yield _join_pieces(log_pieces)
        badge_text = "".join(text for text, _ in badges)
        if len(indent + badge_text) <= self.sizes.width:
            yield Line((plain(indent), *badges))
        else:
            yield from wrapped(badge_text, self.sizes.width, Style.FAINT, indent)

    def _badges(self) -> Iterator[Piece]:
        for number, badge in enumerate(self.drawn.lane.badges):
            yield faint(", " if number else "")
            yield self._styled(badge.text, self._badge_style(badge))

    def _badge_style(self, badge: Badge) -> Style:
        # The other roles keep their colours even when they are new, since those colours have a meaning.
        is_news = badge in self.drawn.fresh_badges and badge.role in (Role.NOTE, Role.MEMBER)
        return Style.CHANGED if is_news else BADGES[badge.role]

    def _styled(self, text: str, style: Style) -> Piece:
        is_dim = self.drawn.lane.dimmed and style is not Style.BAD
        return text, Style.FAINT if is_dim else style


def _join_pieces(pieces: list[Piece]) -> Line:
    """The pieces without blanks at the end."""
    visible_pieces = [piece for piece in pieces if piece[0]]
    while visible_pieces and not visible_pieces[-1][0].strip():
        visible_pieces.pop()
    if visible_pieces:
        visible_pieces[-1] = (visible_pieces[-1][0].rstrip(), visible_pieces[-1][1])
    return Line(tuple(visible_pieces))
