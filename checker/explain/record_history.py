"""Tells the history of a lost record: when it was acknowledged, and what became of each copy.

`frames.py` uses it to sum up a counterexample: "m0 e0 is acknowledged in step 4. A appends it in step 1 and drops it in
step 9. B never has it." The facts come from the states if the protocol says where its records are. Otherwise they come
from the lanes, the rows that draw each participant's log, in which a replica that is down is dimmed.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import TypeAlias

from tidegauge.checker.core.trace.trace import Trace
from tidegauge.model.language.drawing import CellText, Lane
from tidegauge.model.language.evaluate import evaluate

#: For each state of a trace, whether one replica holds the record, and whether it is down.
_Holding: TypeAlias = Sequence[tuple[bool, bool]]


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
    """The history of `record` as the lanes draw it, for a protocol that does not say where its records are."""
    # Regroup the lanes by participant. A lane's cells are the records of its log, or None if it has no log.
    logs = [lanes for lanes in zip(*states, strict=False) if lanes[0].cells is not None]
    logs = [lanes for lanes in logs if lanes[0].marks] or logs  # unlike a log, a consumer has no high watermark
    statuses = [{status for lane in state for status in _read_statuses(lane, record)} for state in states]
    holdings = {
        lanes[0].name: [(record in map(identity, lane.cells or ()), lane.dimmed) for lane in lanes] for lanes in logs
    }
    return _build_history(record, statuses, holdings)


def read_record_history(trace: Trace, record: str) -> RecordHistory | None:
    """The history of `record`, named as in the lanes, from the states of a protocol that says where its records are."""
    # For each record, by its name without the epoch, the protocol gives conditions on a state: that the record is
    # acknowledged, that it is committed, and for each replica that it stores the record or is down.
    record_conditions = (
        trace.protocol._presentation.records().get(record.split()[0]) if trace.protocol._presentation.records else None
    )
    if record_conditions is None:
        return None
    conditions = {"acknowledged": record_conditions.acknowledged, "committed": record_conditions.committed}
    statuses = [
        {name for name, condition in conditions.items() if evaluate(condition, state)} for state in trace.states
    ]
    holdings = {
        name: [
            (bool(evaluate(stored, state)), bool(evaluate(record_conditions.down[name], state)))
            for state in trace.states
        ]
        for name, stored in record_conditions.stored.items()
    }
    return _build_history(record, statuses, holdings)


def _build_history(record: str, statuses: Sequence[set[str]], holdings: Mapping[str, _Holding]) -> RecordHistory | None:
    """None if the record was never acknowledged or committed, or if it ends up in every log."""
    if all(holding[-1][0] for holding in holdings.values()):
        return None
    # Prefer the acknowledgement, since that is the promise to the client which a loss breaks.
    for status in ("acknowledged", "committed"):
        for step in (step for step, step_statuses in enumerate(statuses) if status in step_statuses):
            return RecordHistory(
                record, status, step, {name: tuple(_find_copies(holding)) for name, holding in holdings.items()}
            )
    return None


def _read_statuses(lane: Lane, record: str) -> Iterator[str]:
    for offset, cell in enumerate(lane.cells or ()):
        if identity(cell) == record:
            yield cell.meaning
            if any(mark.name == "high watermark" and offset < mark.offset for mark in lane.marks):
                yield "committed"


def _find_copies(holding: _Holding) -> Iterator[Copy]:
    """Yield each unbroken stay of the record in one log. It ends in a crash if the replica is then down."""
    start = 0
    for has_record, run in groupby(is_held for is_held, _ in holding):
        end = start + len(list(run))
        if has_record and end == len(holding):
            yield Copy(start, None)
        elif has_record:
            yield Copy(start, end, crashed=holding[end][1])
        start = end


def _copy_text(copy: Copy) -> str:
    gained = f"appends it in step {copy.gained}" if copy.gained else "starts with it"
    if copy.lost is None:
        return f"{gained} and keeps it"
    return f"{gained} and {'loses it in a crash' if copy.crashed else 'drops it'} in step {copy.lost}"
