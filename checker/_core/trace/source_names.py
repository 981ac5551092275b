"""Describes the values in a false guard by the names that the user's source has for them.

A user writes `own = state.replicas[broker]` and `require(own.leader == broker)`. An explanation should then say
`own.leader is None`. But staging, which runs that Python on symbolic values to get expressions, keeps only paths such
as `replicas[B].leader`. So the step is staged again under Python's profiler. At each call of `require`, the caller's
locals show that `own` stands for `replicas[B]`.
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

_PYTHON_SPELLINGS: Final = {"none": "None", "yes": "True", "no": "False"}


def stage_again(protocol: Protocol, step: Step, observe: Callable[[FrameType, str, Any], None]) -> None:
    """Stage one step, with `observe` as Python's profiler."""
    stager: Any = protocol._stagers.get(step.action)
    with suppress(TidegaugeError), prints_aside(), watched_by(observe):
        if stager:
            # It is a `partial`, whose first argument says what to stage. Narrow that to this step.
            stager.func(replace(stager.args[0], only={step_text(protocol, step)}), *stager.args[1:])


def resolve_conditionals(expr: Expr, state: State) -> Expr:
    """Resolve the conditionals at the top of an expression to the branches that this state takes."""
    while expr.op is Op.IF:
        condition, then, otherwise = expr.args
        expr = then if evaluate(condition, state) else otherwise
    return expr


class SourceNames:
    """The locals at the first `require` of one of the `conditions`, or else at the step's last `require`.

    `number_phrases` describes the numeric locals on that line, as in `offset is 1`. A call may have several conditions,
    as in `require(a, b)`, and `argument_index` is the position of the condition that was found.
    """

    def __init__(self, protocol: Protocol, step: Step, state: State, conditions: Collection[Expr]) -> None:
        self.number_phrases: list[str] = []
        self.argument_index = 0
        self._local_by_path: dict[str, str] = {}
        self._condition_lines: list[SourceLocation] = []
        self._protocol = protocol
        self._state = state
        self._conditions = conditions
        stage_again(protocol, step, self._observe)

    def describe_value(self, path: str, value_text: str) -> str:
        """Return a variable and its value as the file would write them: `own.leader is None`."""
        record_path = max(
            (prefix for prefix in self._local_by_path if path.startswith(f"{prefix}.")), key=len, default=""
        )
        name = self._local_by_path[record_path] + path.removeprefix(record_path) if record_path else f"state.{path}"
        return _format_phrase(name, value_text)

    def _observe(self, frame: FrameType, event: str, _: object) -> None:
        """Note the caller's locals at each `require`, and stop at a wanted one. Python's profiler calls this."""
        if event != "call" or frame.f_code is not Draft.require.__code__:
            return
        caller = next(outer for outer, _ in walk_stack(frame) if not is_language(outer.f_code.co_filename))
        line = SourceLocation(caller.f_code.co_filename, caller.f_lineno)
        self._condition_lines.append(line)
        is_wanted = frame.f_locals["condition"].expr in self._conditions and "require" in line.source()
        self.argument_index = self._condition_lines.count(line) - 1
        self._local_by_path = {}
        for name, value in caller.f_locals.items():
            if isinstance(value, RecordValue):
                self._note_record(name, value)
            # A number counts if the line has its name as a whole word, and not as an attribute.
            elif is_wanted and isinstance(value, Number) and re.search(rf"(?<![\w.]){name}\b", line.source()):
                self.number_phrases.append(_format_phrase(name, value.domain.show(evaluate(value.expr, self._state))))
        if is_wanted:
            sys.setprofile(None)

    def _note_record(self, name: str, record: RecordValue) -> None:
        """Find which part of the state a local stands for, by the cell (position in the state) of its first field."""
        first_value = resolve_conditionals(record._source.load(record._base), self._state)
        if first_value.op is Op.READ:
            # The record's path is that of its first cell, without the cell's path within the record.
            inner_path = next(iter(leaves(record._domain))).path
            self._local_by_path[str(self._protocol.cells[first_value.value].path).removesuffix(f".{inner_path}")] = name


def _format_phrase(name: str, value_text: str) -> str:
    """Return a phrase such as `own.up is True`, for a value as a trace shows it."""
    if value_text.startswith("{("):  # a set of messages: drop its braces, within which a report never breaks a line
        return f"{name} has {value_text[1:-1]}"
    return f"{name} is {_PYTHON_SPELLINGS.get(value_text, value_text)}"
