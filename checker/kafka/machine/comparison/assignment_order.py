"""Recovers the order of a step's assignments, which its formulas have lost, by staging the step again.

`lost_messages.py` needs that order to tell what an actor did before it sent its request.
"""

from __future__ import annotations

from collections import defaultdict
from traceback import walk_stack
from types import FrameType
from typing import NamedTuple

from tidegauge.checker.core.trace.execution import stage_again
from tidegauge.model.errors import InternalError, SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Cell, Protocol, Step
from tidegauge.model.language.staging.draft import BlockStart, Draft
from tidegauge.model.language.staging.source_location import is_language


class Assignment(NamedTuple):
    cell: Cell
    value: ex.Expr
    condition: ex.Expr  # under which its line runs
    place: SourceLocation | None
    #: The tests of the enclosing `if` statements, outermost first.
    tests: tuple[ex.Expr, ...]
    #: The same number for all that one run of a line assigns.
    line_run: int
    #: That line, and those through which it is called. All turns of a loop have the same.
    lines: tuple[int, ...]


class _Call(NamedTuple):
    """A call from the design into the language, which may assign many cells."""

    caller: FrameType
    offset: int  # of the caller's instruction
    line: int
    callee: FrameType

    def continues_line(self, previous: _Call) -> bool:
        """Whether no other line has run since the previous call, nor that line again."""
        is_same_line = self.caller is previous.caller and self.line == previous.line
        return is_same_line and (self.offset > previous.offset or self.callee is previous.callee)


def list_assignments(copy: Protocol, step: Step) -> list[Assignment]:
    """Return what the step assigns, in order. The formulas are about the state before the step."""
    by_draft: dict[Draft, list[Assignment]] = defaultdict(list)  # staging may run the action several times
    tests: dict[ex.Expr, tuple[ex.Expr, ...]] = {}  # of the open blocks, by the condition that they make together
    calls: list[_Call] = []  # the last of each run of a line

    def note_assignment(draft: Draft, number: int, value: ex.Expr, call: _Call) -> None:
        if calls and call.continues_line(calls[-1]):
            calls.pop()
        calls.append(call)
        origin = draft.assigned.get(number), tests.get(draft._scope, ()), len(calls)
        lines = tuple(line for frame, line in walk_stack(call.caller) if not is_language(frame.f_code.co_filename))
        by_draft[draft].append(Assignment(copy.cells[number], value, draft._scope, *origin, lines))

    def observe(frame: FrameType, event: str, result: object) -> None:
        if frame.f_code is Draft._begin_block.__code__ and isinstance(result, BlockStart):
            if (scope := frame.f_locals["self"]._scope) is not result.scope:
                tests[scope] = *tests.get(result.scope, ()), result.test.expr
        elif event == "return" and frame.f_code is Draft.store.__code__ and not frame.f_locals["self"].shows_gaps:
            note_assignment(frame.f_locals["self"], frame.f_locals["leaf"], frame.f_locals["value"], _find_call(frame))

    stage_again(copy, step, observe)
    assignments = next(reversed(by_draft.values()), [])
    # A step that could not be staged again would silently lose no message. Some updates only signal a model error.
    changed_cells = {update.cell for update in step.updates if not update.errors}
    if not changed_cells <= {assignment.cell.number for assignment in assignments}:
        raise InternalError(f"the assignments of {step.action} were not observed")
    return assignments


def _find_call(callee: FrameType) -> _Call:
    while callee.f_back and is_language(callee.f_back.f_code.co_filename):
        callee = callee.f_back
    caller = callee.f_back or callee
    return _Call(caller, caller.f_lasti, caller.f_lineno, callee)
