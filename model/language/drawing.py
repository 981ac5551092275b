"""Describes the picture of one state, independently of colours and pixels.

A picture has one row, or lane, for each participant. A broker's lane might show its log as a track of blocks, a line at
its high watermark, and the badge "leader". The checker's pictures of traces are rendered from these objects.

A protocol supplies them with `protocol(..., draws_state=function)`. The function gets the state as plain Python values
(`tidegauge.model.language.show.snapshot`), and must always return the same lanes in the same order.
"""

from __future__ import annotations

import enum
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, TypeAlias


class Role(enum.Enum):
    """What a badge says of its lane; pictures give each role a look of its own."""

    LEADER = "leader"
    STALE = "stale"  # claims a role that it no longer has
    MEMBER = "member"
    DOWN = "down"
    NOTE = "note"


@dataclass(frozen=True, slots=True)
class Badge:
    """One or two words on a lane."""

    text: str
    role: Role = Role.NOTE


@dataclass(frozen=True, slots=True)
class CellText:
    """One block of a lane, such as a record in a log.

    Blocks with the same `colour` (0, 1, …) look alike, and the `note` below a block says in words what its colour
    means. A special block has a symbol as its `mark`, which `meaning` explains.
    """

    text: str
    colour: int = 0
    note: str = ""
    mark: str = ""
    meaning: str = ""


@dataclass(frozen=True, slots=True)
class Mark:
    """A line before the block at `offset`, such as the high watermark. `label` is the short form of its name."""

    offset: int
    name: str
    label: str
    #: Whether a run's pictures leave this mark out if it stays at offset 0 in every lane.
    _is_optional: bool = field(default=False, compare=False, repr=False, kw_only=True)


@dataclass(frozen=True, slots=True)
class Fact:
    """A named value that is printed beside the blocks."""

    name: str
    text: str


@dataclass(frozen=True, slots=True)
class Lane:
    """The row of one participant. If `cells` is None, and not just empty, the lane has no track and is a line of
    text.
    """

    name: str
    cells: tuple[CellText, ...] | None = None
    marks: tuple[Mark, ...] = ()
    badges: tuple[Badge, ...] = ()
    facts: tuple[Fact, ...] = ()
    dimmed: bool = False
    #: Facts that are true but may be left out. One that appears after a step is not drawn as that step's change.
    _implied_facts: tuple[Fact, ...] = field(default=(), compare=False, repr=False, kw_only=True)


#: Draws a snapshot of a state.
Drawer: TypeAlias = Callable[[Any], tuple[Lane, ...]]


def described(lane: Lane) -> str:
    """A lane in words, for readers who cannot see the picture.

    >>> described(Lane("A", (CellText("m0", 0, "e0"),), (Mark(1, "high watermark", "HW"),), (Badge("leader"),)))
    'A, leader: offset 0 holds m0 e0; high watermark 1'
    """
    head = ", ".join((lane.name, *(badge.text for badge in lane.badges)))
    parts = [_describe_block(offset, cell) for offset, cell in enumerate(lane.cells or ())]
    if lane.cells == ():
        parts.append("empty")
    parts += [f"{mark.name} {mark.offset}" for mark in lane.marks]
    return f"{head}: {'; '.join(parts)}" if parts else head


def _describe_block(offset: int, cell: CellText) -> str:
    return f"offset {offset} holds {' '.join(part for part in (cell.text, cell.note, cell.meaning) if part)}"
