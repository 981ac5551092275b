"""A guard's values in the file's own names, such as `own.leader`.

A staged guard knows only paths, such as `replicas[B].leader`. So the step is staged again, with Python's profiler
watching. At each call of `require`, the caller's locals show that `own` stands for `replicas[B]`.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import replace
from traceback import walk_stack
from types import FrameType
from typing import Any, Final

from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import SourceLocation, TidegaugeError
from tidegauge.model.language._internal.containers import RecordValue
from tidegauge.model.language._internal.draft import Draft
from tidegauge.model.language._internal.source_location import is_language, watched_by
from tidegauge.model.language.domains import leaves
from tidegauge.model.language.evaluate import evaluate, step_text
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.scalars import Number

_IN_PYTHON: Final = {"none": "None", "yes": "True", "no": "False"}


def stage_again(protocol: Protocol, step: Step, observe: Callable[[FrameType, str, Any], None]) -> None:
    """Stage one step, with `observe` as Python's profiler."""
    stager: Any = protocol._stagers.get(step.action)
    with suppress(TidegaugeError), prints_aside(), watched_by(observe):
        if stager:
            # It is a `partial`, whose first argument says what to stage. Narrow that to this step.
            stager.func(replace(stager.args[0], only={step_text(protocol, step)}), *stager.args[1:])


def chosen(expr: Expr, state: State) -> Expr:
    """Resolve the conditionals at the top of an expression to the branches that this state takes."""
    while expr.op is Op.IF:
        condition, then, otherwise = expr.args
        expr = then if evaluate(condition, state) else otherwise
    return expr


class OwnNames:
    """The locals at the first `require` of one of the `conditions`, or else at the step's last one.

    `numbers` describes the locals on that line that hold a number, as in `offset is 1`. A call may have several
    conditions, as in `require(a, b)`, and `argument` is the position of that one.
    """

    def __init__(self, protocol: Protocol, step: Step, state: State, conditions: Collection[Expr]) -> None:
        self.numbers: list[str] = []
        self.argument = 0
        self._records: dict[str, str] = {}  # the local for each path
        self._lines: list[SourceLocation] = []  # of each condition so far
        self._protocol = protocol
        self._state = state
        self._conditions = conditions
        stage_again(protocol, step, self._observe)

    def value(self, path: str, shown: str) -> str:
        """Return a variable and its value as the file would write them: `own.leader is None`."""
        owner = max((each for each in self._records if path.startswith(f"{each}.")), key=len, default="")
        name = self._records[owner] + path.removeprefix(owner) if owner else f"state.{path}"
        return _in_words(name, shown)

    def _observe(self, frame: FrameType, event: str, _: object) -> None:
        """Note the caller's locals at each `require`, and stop at a wanted one. Python's profiler calls this."""
        if event != "call" or frame.f_code is not Draft.require.__code__:
            return
        caller = next(each for each, _ in walk_stack(frame) if not is_language(each.f_code.co_filename))
        line = SourceLocation(caller.f_code.co_filename, caller.f_lineno)
        self._lines.append(line)
        is_wanted = frame.f_locals["condition"].expr in self._conditions and "require" in line.source()
        self.argument = self._lines.count(line) - 1
        self._records = {}
        for name, value in caller.f_locals.items():
            if isinstance(value, RecordValue):
                self._note_record(name, value)
            # A number counts if the line has its name as a whole word, and not as an attribute.
            elif is_wanted and isinstance(value, Number) and re.search(rf"(?<![\w.]){name}\b", line.source()):
                self.numbers.append(_in_words(name, value.domain.show(evaluate(value.expr, self._state))))
        if is_wanted:
            sys.setprofile(None)

    def _note_record(self, name: str, record: RecordValue) -> None:
        """Find which part of the state a local is, by the cell that its first value reads."""
        first = chosen(record._source.load(record._base), self._state)
        if first.op is Op.READ:
            # The record's path is that of its first cell, without the cell's path within the record.
            inner = next(iter(leaves(record._domain))).path
            self._records[str(self._protocol.cells[first.value].path).removesuffix(f".{inner}")] = name


def _in_words(name: str, shown: str) -> str:
    """Return a phrase such as `own.up is True`, for a value as a trace shows it."""
    if shown.startswith("{("):  # a set of messages: drop its braces, within which a report never breaks a line
        return f"{name} has {shown[1:-1]}"
    return f"{name} is {_IN_PYTHON.get(shown, shown)}"
