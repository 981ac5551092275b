"""Recovers the order of a step's assignments, which its formulas have lost, by staging the step again.

`lost_messages.py` needs that order to tell what an actor did before it sent its request.
"""

from __future__ import annotations

from collections import defaultdict
from types import FrameType
from typing import NamedTuple

from tidegauge.checker._core.trace.execution import stage_again
from tidegauge.model.errors import InternalError, SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.draft import Draft
from tidegauge.model.language.protocol import Cell, Protocol, Step


class Assignment(NamedTuple):
    cell: Cell
    value: ex.Expr
    condition: ex.Expr  # under which its line runs
    place: SourceLocation | None


def list_assignments(copy: Protocol, step: Step) -> list[Assignment]:
    """Return what the step assigns, in order. The formulas are about the state before the step."""
    by_draft: dict[Draft, list[Assignment]] = defaultdict(list)  # staging may run the action several times

    def note_assignment(frame: FrameType, event: str, _result: object) -> None:
        if event == "return" and frame.f_code is Draft.store.__code__:
            draft, number, value = (frame.f_locals[name] for name in ("self", "leaf", "value"))
            if not draft.shows_gaps:
                by_draft[draft].append(Assignment(copy.cells[number], value, draft._scope, draft.assigned.get(number)))

    stage_again(copy, step, note_assignment)
    assignments = next(reversed(by_draft.values()), [])
    # A step that could not be staged again would silently lose no message. Some updates only signal a model error.
    changed_cells = {update.cell for update in step.updates if not update.errors}
    if not changed_cells <= {assignment.cell.number for assignment in assignments}:
        raise InternalError(f"the assignments of {step.action} were not observed")
    return assignments
