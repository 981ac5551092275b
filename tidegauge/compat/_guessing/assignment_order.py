"""Recovers the order of a step's assignments, which its formulas have lost, by staging the step again.

`responses.py` and `waits.py` need that order to tell what a broker did before it sent a request.
"""

from __future__ import annotations

from collections import defaultdict
from inspect import unwrap
from traceback import walk_stack
from types import CodeType, FrameType
from typing import NamedTuple

from tidegauge.checker._core.trace.execution import stage_again
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.draft import Draft
from tidegauge.model.language._internal.source_location import is_language
from tidegauge.model.language.protocol import Protocol, Step
from tidegauge.model.language.rewriting import reset


class Assignment(NamedTuple):
    cell: int
    #: The cell's value by then, on any branch.
    value: ex.Expr
    #: The condition of the assignment's branch.
    condition: ex.Expr
    #: The cells that the action has read since its last `require`, even if only into a local variable.
    cells_read: frozenset[int]
    #: The cells that it has read since its last assignment, in a `require` too.
    cells_just_read: frozenset[int]
    place: SourceLocation | None
    #: The user's function that assigns it, and then that function's callers.
    functions: tuple[CodeType, ...]
    #: One operation, such as `=` or `append`, may assign many cells. They then have the same number here.
    operation: int


def list_assignments(copy: Protocol, step: Step) -> list[Assignment]:
    drafts: dict[Draft, list[Assignment]] = {}  # staging may run the action several times
    cells_read: dict[Draft, set[int]] = defaultdict(set)
    cells_just_read: dict[Draft, set[int]] = defaultdict(set)
    operations: dict[tuple[FrameType, str], int] = {}

    def observe(frame: FrameType, event: str, _result: object) -> None:
        if event != "return":
            return
        if frame.f_code is Draft.load.__code__:
            for reads in (cells_read, cells_just_read):
                reads[frame.f_locals["self"]].add(frame.f_locals["leaf"])
        elif frame.f_code is Draft.require.__code__:
            cells_read[frame.f_locals["self"]].clear()
        elif frame.f_code is Draft.store.__code__:
            draft, number, value = (frame.f_locals[name] for name in ("self", "leaf", "value"))
            if not draft.shows_gaps:
                assignments = drafts.setdefault(draft, [])
                values = {assignment.cell: assignment.value for assignment in assignments}
                value = ex.choose(draft._scope, value, values.get(number, copy.cells[number].read()))
                just_read = frozenset(cells_just_read.pop(draft, ()))
                reading = frozenset(cells_read[draft]), just_read
                origin = draft.assigned.get(number), _list_callers(frame)
                operation = operations.setdefault(_find_operation(frame), len(operations))
                assignments.append(Assignment(number, value, draft._scope, *reading, *origin, operation))

    stage_again(copy, step, observe)
    return next(reversed(drafts.values()), [])


def _find_operation(frame: FrameType) -> tuple[FrameType, str]:
    """Return the call into the language that the user's code is making, and the field if that call is a `reset`."""
    field = ""
    while frame.f_back and is_language(frame.f_back.f_code.co_filename):
        frame = frame.f_back
        if frame.f_code is unwrap(reset).__code__:
            field = frame.f_locals["name"]
    return frame, field


def _list_callers(frame: FrameType) -> tuple[CodeType, ...]:
    return tuple(caller.f_code for caller, _ in walk_stack(frame) if not is_language(caller.f_code.co_filename))
