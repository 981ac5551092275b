"""Finds the line of plain Python that makes a user's invariant false, for the reports of `check` and `explain`.

The trace's last step is staged again, and the invariant is evaluated on the half-finished state after each operation of
that step. A step may break an invariant and restore it, so the line that counts is the one after which it stays false.

In an edited machine, that may be a line of the original, such as an election while a lease is held. If the violation
needs an edit, the cause quotes that edit, and the original's line is not named.
"""

from __future__ import annotations

import sys
from types import FrameType

from tidegauge.checker.core.trace.execution import stage_again
from tidegauge.checker.core.trace.last_step import holds_on_arrival
from tidegauge.checker.core.trace.trace import Trace
from tidegauge.checker.explain.blamed_edits import find_blamed_edits
from tidegauge.checker.kafka.copies import find_edits
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.evaluate import Memo, evaluate
from tidegauge.model.language.plain.files import RUNTIME
from tidegauge.model.language.staging.draft import drafts
from tidegauge.model.language.staging.updates import step_of


def describe_breaking_line(trace: Trace) -> str:
    """Return a text such as "lease.py:81 in step 10: `state.log.append(m.token)`", or "" if there is no such line."""
    place = trace.predicate.place
    if place is None or place.is_ours or not trace.steps or trace.is_about_runs:
        return ""
    watcher = _InvariantWatcher(trace)
    stage_again(trace.protocol, trace.steps[-1], watcher.observe)
    line = watcher.breaking_line
    if line is None:
        return ""
    if trace._spec and find_blamed_edits(trace):
        edits = find_edits(trace._spec)
        if edits and not edits.is_edited(line):
            return ""
    return f"{line.portable} in step {len(trace.steps)}: `{line.source()}`"


class _InvariantWatcher:
    def __init__(self, trace: Trace) -> None:
        self.breaking_line: SourceLocation | None = None
        self._predicate = trace.predicate
        self._before = trace.states[-2]
        self._state = self._before
        self._holds = True
        self._memo = Memo()

    def observe(self, frame: FrameType, event: str, _result: object) -> None:
        """Look at the state around each call that a plain file makes. Python's profiler calls this."""
        caller = frame.f_back
        if frame.f_code is step_of.__code__:  # the step is finished
            sys.setprofile(None)
        if not (drafts and caller and RUNTIME in caller.f_globals):
            return
        # Staging also runs the branches that this state does not take.
        if not evaluate(drafts[-1]._scope, self._before, self._memo):
            return
        state = tuple(evaluate(cell, self._before, self._memo) for cell in drafts[-1].cells)
        state += self._before[len(state) :]  # the checker's own variables
        if state == self._state:
            return
        holds = holds_on_arrival(self._predicate, self._before, state)
        if holds:
            self.breaking_line = None
        elif self._holds and event == "return":  # a change that shows before a call was made by other code
            self.breaking_line = SourceLocation(caller.f_code.co_filename, caller.f_lineno)
        self._state = state
        self._holds = holds
