"""The history of a lost record: when it was acknowledged, and what became of each copy.

It is read from the drawn lanes, so it needs no knowledge of a protocol's variables.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from tidegauge.model.language.drawing import CellText, Lane


@dataclass(frozen=True, slots=True)
class Copy:
    """A stay of the record in one log, from step `gained` (0 is the initial state) to step `lost`, if it ends."""

    gained: int
    lost: int | None
    crashed: bool = False


@dataclass(frozen=True, slots=True)
class RecordHistory:
    """The record became `status` (acknowledged, or else committed) in `step`. `copies` has an entry for every log."""

    record: str
    status: str
    step: int
    copies: dict[str, tuple[Copy, ...]]

    @property
    def text(self) -> str:
        when = f"in step {self.step}" if self.step else "before the trace starts"
        logs = (
            f"{name} {', then '.join(map(_copy_text, copies)) or 'never has it'}."
            for name, copies in self.copies.items()
        )
        return f"{self.record} is {self.status} {when}. {' '.join(logs)}"


def identity(cell: CellText) -> str:
    """The name of a record in any log: `m0 e0`."""
    return " ".join(part for part in (cell.text, cell.note) if part)


def record_history(record: str, states: Sequence[Sequence[Lane]]) -> RecordHistory | None:
    """The history of `record`; none if it was never acknowledged or committed, or if it ends up in every log."""
    logs = [lanes for lanes in zip(*states, strict=False) if lanes[0].cells is not None]
    logs = [lanes for lanes in logs if lanes[0].marks] or logs  # unlike a log, a consumer has no high watermark
    if all(_holds(lanes[-1], record) for lanes in logs):
        return None
    for status in ("acknowledged", "committed"):
        for step, state in enumerate(states):
            if any(status in _statuses(lane, record) for lane in state):
                copies = {lanes[0].name: tuple(_copies(lanes, record)) for lanes in logs}
                return RecordHistory(record, status, step, copies)
    return None


def _holds(lane: Lane, record: str) -> bool:
    return record in map(identity, lane.cells or ())


def _statuses(lane: Lane, record: str) -> Iterator[str]:
    for offset, cell in enumerate(lane.cells or ()):
        if identity(cell) == record:
            yield cell.meaning
            if any(mark.name == "high watermark" and offset < mark.offset for mark in lane.marks):
                yield "committed"


def _copies(lanes: Sequence[Lane], record: str) -> Iterator[Copy]:
    start = 0
    for held, run in groupby(_holds(lane, record) for lane in lanes):
        end = start + len(list(run))
        if held and end == len(lanes):
            yield Copy(start, None)
        elif held:
            yield Copy(start, end, crashed=lanes[end].dimmed and not lanes[end - 1].dimmed)
        start = end


def _copy_text(copy: Copy) -> str:
    gained = f"appends it in step {copy.gained}" if copy.gained else "starts with it"
    if copy.lost is None:
        return f"{gained} and keeps it"
    return f"{gained} and {'loses it in a crash' if copy.crashed else 'drops it'} in step {copy.lost}"
