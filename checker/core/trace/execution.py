"""Finds the lines of a plain Python file that one step runs in one state, and the values that each line reads.

A user writes `own = state.replicas[broker]` and `require(own.leader == broker)`. A report should then say
`own.leader is None`. But staging, which runs that Python on symbolic values, keeps only formulas over the state. So the
step is staged again under Python's profiler. Staging runs every branch, and a line counts only if the state at hand
takes its branch.

The profiler sees only calls, but the loader has rewritten each read into a call of a helper. This module recognises the
helpers by their names and parameters:

    own.leader      field(owner=own, name="leader")
    log[0]          entry(owner=log, key=0)
    require(x)      call(function=require, args=(x,))
    own.up = …      Target.__init__(self, owner=own, …), and later a method that stores the value
    if, return      methods of `Flow`, which runs both branches

When `field` is called above, `_note_line` notes the line, and that the object is known as `own`. When it returns,
`_note_result` names the symbolic result `own.leader`, and evaluates it in the state to get `None`.
"""

from __future__ import annotations

import ast
import inspect
import re
import sys
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from itertools import product
from types import FrameType
from typing import Any, Final, NamedTuple

from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import SourceLocation, TidegaugeError
from tidegauge.model.language.calls.roles import CALLS, MESSAGE
from tidegauge.model.language.domains import Domain, Key, Map, Record
from tidegauge.model.language.evaluate import Memo, evaluate, step_text
from tidegauge.model.language.messages.message_values import KindValue
from tidegauge.model.language.plain.files import RUNTIME
from tidegauge.model.language.plain.operators import truth
from tidegauge.model.language.plain.values import Either
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.scalars import Scalarlike, as_truth
from tidegauge.model.language.shapes import leaves_of
from tidegauge.model.language.staging.draft import drafts, require
from tidegauge.model.language.staging.source_location import is_language, watched_by
from tidegauge.model.language.staging.updates import step_of
from tidegauge.model.language.values.composites import Composite, load
from tidegauge.model.language.values.containers import RecordValue
from tidegauge.model.language.values.trees import show_value, tree_of
from tidegauge.model.sources import source_text

#: The loader puts calls of these helpers on a function's last line, even if the function returns before that line.
_MISPLACED_HELPERS: Final = ("Flow.__init__", "Flow.run", "Flow.returning")
#: A name that is no attribute, and whose whole value is read: `offset`, but not `own` in `own.log`. A name that
#: is being assigned, by `=` or `for`, is not read.
_BARE_NAME: Final = r"(?<![\w.])(?<!for )\w+\b(?![.\[]| ?=[^=])"
#: What the derived lines of an `await` read, and its author does not know.
_GENERATED_NAME: Final = rf"^{MESSAGE}\b|^\w+\.{CALLS}\b|^__\w+__"


def stage_again(protocol: Protocol, step: Step, observe: Callable[[FrameType, str, Any], None]) -> None:
    """Stage one step, with `observe` as Python's profiler."""
    stager: Any = protocol._stagers.get(step.action)
    with suppress(TidegaugeError), prints_aside(), watched_by(observe):
        if stager:
            # It is a `partial`, whose first argument says what to stage. Narrow that to this step.
            stager.func(replace(stager.args[0], only={step_text(protocol, step)}), *stager.args[1:])


def describe_value(name: str, value_text: str) -> str:
    """Return a phrase such as `own.up is True`."""
    if value_text.startswith("{("):  # a set of messages: drop its braces, within which a report never breaks a line
        return f"{name} has {value_text[1:-1]}"
    return f"{name} is {value_text}"


def _has_whole_records(domain: Domain) -> bool:
    """Whether a value is a record, or a map of records that have no short form. The fields that are read say more."""
    if isinstance(domain, Map):
        return _has_whole_records(domain.value) and not getattr(domain.value, "form", None)
    return isinstance(domain, Record)


def _look_up_name(name: str, line: SourceLocation, frame: FrameType) -> object:
    """Return the value that a name has on this line, or None if the frame does not know it.

    In `any(x > 5 for x in log)`, the function around the comprehension may have an `x` too. So the value is taken only
    from the frame that binds the comprehension's variable, which Python calls `<listcomp>` or `<lambda>`.
    """
    if (line.line, name) not in _find_comprehension_variables(source_text(line.file)):
        return frame.f_locals.get(name, frame.f_globals.get(name))
    if frame.f_code.co_name.startswith("<") and name not in frame.f_code.co_freevars:
        return frame.f_locals.get(name)
    return None


@lru_cache(maxsize=16)
def _find_comprehension_variables(text: str) -> set[tuple[int, str]]:
    """Pair each line number of each comprehension in a file with each name that the comprehension binds."""
    variables: set[tuple[int, str]] = set()
    with suppress(SyntaxError, ValueError):  # the file has changed since it was staged
        for node in ast.walk(ast.parse(text)):
            if isinstance(node, ast.GeneratorExp | ast.ListComp | ast.SetComp | ast.DictComp):
                targets = (part for clause in node.generators for part in ast.walk(clause.target))
                names = [target.id for target in targets if isinstance(target, ast.Name)]
                variables.update(product(range(node.lineno, (node.end_lineno or 0) + 1), names))
    return variables


class _Reading(NamedTuple):
    name: str
    value: str
    #: If the name begins with a local that stands for an entry of a map, its key: `B` for `own = state.replicas[B]`.
    key: str = ""


def _name_owners(readings: Sequence[_Reading], arguments: Collection[str]) -> list[tuple[str, str]]:
    """Return a line's names and values. Write `own.lease of B` unless the step's arguments show whose value it is."""
    keyed_names = {(name, key) for name, _, key in readings if key}
    has_one_owner = len(keyed_names) == len(dict(keyed_names))
    is_clear = has_one_owner and all(key in arguments for _, key in keyed_names)
    return [(name if is_clear or not key else f"{name} of {key}", value) for name, value, key in readings]


class Execution:
    """What one step does in one state, up to its first false `require`.

    `lines` has the lines that run, in order, each with the values that it reads: `("own.log[0].epoch", "1")`. If the
    step is disabled, `false_argument` has the line and the column of that `require`, and the index of its first false
    argument.
    """

    def __init__(self, protocol: Protocol, step: Step, state: State) -> None:
        self.false_argument: tuple[SourceLocation, int | None, int] | None = None
        self._readings: dict[SourceLocation, list[_Reading]] = {}
        self._cells = protocol.cells
        self._state = state
        self._memo = Memo()
        #: The name and key of each value that was read, by its `id`. The value is stored so that no `id` is reused.
        self._names: dict[int, tuple[str, str, object]] = {}
        #: The network has a slot for each message that may be in flight. `net.vote.any(lambda m: …)` stages its lambda
        #: on every slot, but an empty slot must not count. This has a flag for each such lambda that is running.
        self._slots_occupied: list[bool] = []
        # A condition without a source line was added by the language, and says that the step's message is in flight.
        # If that is false, none of the user's lines runs.
        added_conditions = (condition for condition in step.guard if not condition.place)
        if all(evaluate(condition.expr, state) for condition in added_conditions):
            stage_again(protocol, step, self._observe)
        if protocol.action_named[step.action]._is_derived:
            for readings in self._readings.values():
                readings[:] = [reading for reading in readings if not re.search(_GENERATED_NAME, reading.name)]
        arguments = protocol.arguments(step).values()
        self.lines = {line: _name_owners(readings, arguments) for line, readings in self._readings.items()}

    def _observe(self, frame: FrameType, event: str, result: object) -> None:
        """Follow the calls that the user's code makes to the language. Python's profiler calls this."""
        code = frame.f_code
        caller = frame.f_back
        # `step_of` builds the finished step. Staging may then run the action again, on values that no state has.
        if code is step_of.__code__:
            sys.setprofile(None)
        elif code is KindValue._apply_predicate.__code__:  # it runs the lambda of `net.vote.any(lambda m: …)` on a slot
            if event == "call":
                messages = frame.f_locals["self"]
                slot = frame.f_locals["keys"]
                has_any_message = messages._has_message(slot, fields={})
                self._slots_occupied.append(self._is_true(has_any_message))
            elif event == "return":
                self._slots_occupied.pop()
        elif caller and RUNTIME in caller.f_globals and is_language(code.co_filename) and self._is_reached():
            # Only a rewritten file has the global `RUNTIME`, so this is a call from the user's code to a helper.
            line = SourceLocation(caller.f_code.co_filename, caller.f_lineno)
            if event == "call" and code.co_qualname not in _MISPLACED_HELPERS:
                self._note_line(line, caller, frame.f_locals)
            elif event == "return":
                self._note_result(line, code.co_name, frame.f_locals, result)

    def _is_reached(self) -> bool:
        """Whether the code that is being staged runs in this state.

        The last draft is the step that is being built, and its scope is the condition of the enclosing branches.
        """
        return bool(drafts and all(self._slots_occupied) and evaluate(drafts[-1]._scope, self._state, self._memo))

    def _is_true(self, condition: Any) -> bool:
        return bool(evaluate(as_truth(truth(condition)).expr, self._state, self._memo))

    def _note_line(self, line: SourceLocation, caller: FrameType, arguments: dict[str, Any]) -> None:
        """Note that a line runs, with the locals and constants that it reads. Stop at a false `require`."""
        readings = self._readings.setdefault(line, [])
        for name, value in caller.f_locals.items():
            if name.isidentifier():  # the loader adds locals such as `<item>`
                self._names[id(value)] = name, "", value
        # A line calls several helpers. Those that are methods come last, when `x = x + 1` may have changed x already.
        # So locals are read then only if nothing else has been noted for the line.
        may_have_assigned = "self" in arguments
        if not may_have_assigned or not readings:
            for name in re.findall(_BARE_NAME, line.source().partition("#")[0]):
                value = _look_up_name(name, line, caller)
                is_parameter = isinstance(value, Scalarlike) and value.expr.is_constant  # the step's name has those
                if not (is_parameter or isinstance(value, RecordValue)):
                    readings.append(_Reading(name, self._format_value(value)))
        if arguments.get("function") is require:
            truths = [*map(self._is_true, arguments["args"])]
            if not all(truths):
                position: Any = inspect.getframeinfo(caller, context=0).positions
                self.false_argument = line, position.col_offset, truths.index(False)
                sys.setprofile(None)

    def _note_result(self, line: SourceLocation, helper: str, arguments: dict[str, Any], result: object) -> None:
        """Note the value of an attribute, a subscript or a call, in place of the value that it is a part of.

        For `len(own.log)`, the helper `field` first notes `own.log`, which `call` then replaces with its length. In a
        template, `@` stands for the name so far.
        """
        match helper, arguments:
            case "field", {"owner": owner, "name": attribute}:
                template = f"@.{attribute}"
            case "__init__", {"owner": owner}:  # the `Target` of an assignment, which is not read
                template = "@"
            case "entry", {"owner": owner, "key": key}:
                template = f"@[{self._format_value(key) or '…'}]"
            case "call", {"function": function, "args": [owner]} if function is len:
                template = "len(@)"
            case "call", {"function": owner}:
                template = "@(…)"
            case _:
                return
        if id(owner) not in self._names:  # such as a module, or the result of an operator
            return
        owner_name, owner_key, _ = self._names[id(owner)]
        if owner_name.isidentifier() and isinstance(owner, RecordValue):
            owner_key = self._find_key(owner)
        name = template.replace("@", owner_name)
        self._names[id(result)] = name, owner_key, result
        readings = self._readings[line]
        if not callable(result):  # for a method, as in `own.isr.add(…)`, the set itself is worth showing
            readings[:] = [reading for reading in readings if reading.name != owner_name]
        readings.append(_Reading(name, self._format_value(result), owner_key))

    def _find_key(self, record: RecordValue) -> str:
        """Return whose record this is, such as `B`, or "" unless its variable has an entry for each name."""
        for cell, is_addressed in record._source._addresses(record._base).items():
            if evaluate(is_addressed, self._state, self._memo):
                path = self._cells[cell].path
                is_in_entry = len(path.parts) >= 2 + len(leaves_of(record._domain)[0].path.parts)
                if is_in_entry and isinstance(path.parts[1], Key) and path.names[1].isidentifier():
                    return path.names[1]
        return ""

    def _format_value(self, value: Any) -> str:
        """Return a value in this state as text. It is empty for a record, a map of records, a function and the like."""
        if isinstance(value, Either):  # one of two objects, depending on the state
            branch = value.then if self._is_true(value.test) else value.otherwise
            return "None" if branch is None else self._format_value(branch)
        if isinstance(value, Scalarlike):
            code = evaluate(value.expr, self._state, self._memo)
            # A trace writes `yes` and `none`, but beside source code they are `True` and `None`.
            python_value = value.domain.to_json(code)
            return str(python_value) if isinstance(python_value, bool | None) else value.domain.show(code)
        if isinstance(value, Composite) and not _has_whole_records(value._domain):
            # A set, list or dict is stored as several integers, which `tree_of` puts back into its shape.
            codes = (evaluate(leaf, self._state, self._memo) for leaf in load(value))
            return show_value(tree_of(value._domain, codes, lambda domain, code: domain.show(code)), value._domain)
        if isinstance(value, int):
            return str(value)
        return ""
