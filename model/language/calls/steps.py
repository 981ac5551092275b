"""Writes the functions that stand for an async action's steps, as plain Python."""

from __future__ import annotations

import ast
from collections.abc import Callable, Iterator, Sequence
from copy import copy
from typing import Final, TypeAlias

from tidegauge.model.language.calls.design import COPY
from tidegauge.model.language.calls.early_returns import replace_leaves
from tidegauge.model.language.calls.frames import Field, Frame, WaitingAction, is_idle, list_live_names
from tidegauge.model.language.calls.inlining import Wait, list_reached
from tidegauge.model.language.calls.roles import CALLS, MESSAGE, DerivedAction, StepRole
from tidegauge.model.language.calls.syntax import list_blocks, list_parameters, list_read_names, parse_at
from tidegauge.model.language.messages.messages import RECEIVER, SENDER

#: The names under which derived code finds `runtime`, its network and the functions that it calls while it is staged.
RUNTIME: Final = "__calls__"
NETWORK: Final = "__network__"
REQUIRE: Final = "__require__"
IS_REFUSED: Final = "__is_refused__"
HOLDS: Final = "__holds__"
ONLY_READ: Final = "__only_read__"
HAS_ROOM: Final = "__has_room__"
MAY_STOP: Final = "__may_stop__"
HAS_STOPPED: Final = "__has_stopped__"
REFUSE_STOPPED: Final = "__refuse_stopped__"
#: The endings of the kinds of message.
REQUEST: Final = "_request"
RESPONSE: Final = "_response"
ABANDONED: Final = "_abandoned_request"
_DISABLE: Final = f"{REQUIRE}(False)"

#: Gives the lines that take the place of a wait, or None if a step of this kind never gets past it.
_Replace: TypeAlias = Callable[[Wait], list[str] | None]


def list_kinds(frame: Frame) -> Iterator[tuple[str, list[Field]]]:
    """Yield each kind of message of a call or a pause, with its fields."""
    if not frame.wait.handler:
        yield frame.name, frame.request
        return
    if frame.is_awaited:
        yield frame.name + REQUEST, frame.request
        yield frame.name + RESPONSE, _list_response_fields(frame)
    if frame.can_be_abandoned:
        yield frame.name + ABANDONED, _list_abandoned_fields(frame)


def _list_response_fields(frame: Frame) -> list[Field]:
    sender, receiver, *payload = frame.request
    kept = (field for field in payload if field in frame.kept)
    return [receiver._replace(name=SENDER), sender._replace(name=RECEIVER), *kept, *filter(None, [frame.result])]


def _list_abandoned_fields(frame: Frame) -> list[Field]:
    needed = *frame.arguments.values(), *frame.choice
    return [*frame.request[:2], *(field for field in frame.request[2:] if field in needed)]


def _format_value(value: ast.expr) -> str:
    has_call = any(isinstance(node, ast.Call) for node in ast.walk(value))
    return f"{ONLY_READ}(lambda: {ast.unparse(value)})" if has_call else ast.unparse(value)


def _format_fields(fields: list[Field]) -> str:
    return ", ".join(f"{field.name}={_format_value(field.value)}" for field in fields if not _is_fixed(field))


def _is_fixed(field: Field) -> bool:
    """Whether this is an end that is the same for all messages, and so is not stored."""
    return field.name in (SENDER, RECEIVER) and field.type_text.startswith("'")


class StepWriter:
    """Collects the definitions for one action in `statements`, and the origin of each new action in `origins`."""

    def __init__(self, action: WaitingAction, assert_lines: set[int]) -> None:
        self._action = action
        self._assert_lines = assert_lines
        self._name = action.function.name
        self._state = action.state_name
        self._signature = ", ".join((self._state, *map(ast.unparse, action.parameters)))
        self.statements: list[ast.stmt] = []
        self.origins: dict[str, tuple[DerivedAction, str]] = {}  # each with the class of a handler's actor
        self.lemmas: list[str] = []
        origin = DerivedAction(self._name, StepRole.START)
        self._write_segment(origin, self._signature, [], action.body)
        for frame in action.frames.values():
            self._write_frame(frame)

    def _define(self, origin: DerivedAction, name: str, signature: str, body: list[ast.stmt], by: str = "None") -> None:
        (definition,) = parse_at(self._action.function, f"def {name}({signature}): pass")
        definition.body = replace_leaves(body)  # type: ignore[attr-defined]
        self.statements.append(definition)
        self.origins[name] = origin, by

    # From the start or from a wait, up to the next wait

    def _write_segment(
        self, origin: DerivedAction, signature: str, opening: list[ast.stmt], body: list[ast.stmt]
    ) -> None:
        """Write the step that runs this body, and the steps in which it ends in another way."""
        name = origin.name
        reached, _ = list_reached(body)
        frames = self._action.frames
        if frames:
            self._define(origin, name, signature, [*opening, *self._rewrite(body, self._suspend_if_room)])

        def define_variant(variant: DerivedAction, suffix: str, replace: _Replace, more: str = "") -> None:
            statements = self._rewrite(body, replace, is_partial=True, has_asserts=variant.role is StepRole.ASSERT)
            counter = parse_at(self._action.function, "__writes__ = 0")
            self._define(variant, name + suffix, signature + more, [*opening, *counter, *statements])

        waits = [*dict.fromkeys(statement for statement in reached if isinstance(statement, Wait))]
        if any(map(self._abandon, waits)):
            define_variant(origin._replace(is_abandoned=True), "_abandoned", self._abandon)
        for number in range(1, sum(wait.is_disk for wait in waits) + 1):
            parameters = list_parameters(self._action.design.functions["lose_power"])[2:]
            more = "".join(f", {parameter.arg}__: {ast.unparse(parameter.annotation)}" for parameter in parameters)  # type: ignore[arg-type]
            broker = self._action.parameters[0].arg
            arguments = ", ".join((self._state, broker, *(f"{parameter.arg}__" for parameter in parameters)))
            crash = [
                "__writes__ += 1",
                f"if __writes__ == {number}:",
                f"  lose_power.function({arguments})",
                "  return",
            ]
            disks = {wait: crash for wait in waits if wait.is_disk}
            define_variant(origin._replace(role=StepRole.TEAR, disk=number), f"_torn{number}", disks.get, more)
        if any(isinstance(statement, ast.Assert) and statement.lineno in self._assert_lines for statement in reached):
            define_variant(origin._replace(role=StepRole.ASSERT), "_assert", lambda _wait: None)

    def _rewrite(
        self, block: Sequence[ast.stmt], replace: _Replace, is_partial: bool = False, has_asserts: bool = False
    ) -> list[ast.stmt]:
        """Return the block with its waits replaced. A step that `is_partial` can end only where `replace` says."""
        statements: list[ast.stmt] = []
        for statement in block:
            if isinstance(statement, Wait):
                lines = replace(statement)
                if not statement.is_disk:
                    return [*statements, *parse_at(statement, *(lines or [_DISABLE]))]
                statements += parse_at(statement, *(lines or ()))
            elif isinstance(statement, ast.Return):
                return [*statements, *(parse_at(statement, _DISABLE) if is_partial else [statement])]
            elif isinstance(statement, ast.Assert) and statement.lineno in self._assert_lines:
                if has_asserts:
                    statements += parse_at(statement, f"assert {ONLY_READ}(lambda: {ast.unparse(statement.test)})")
            else:
                rewritten = copy(statement)
                statements.append(rewritten)
                if isinstance(rewritten, ast.Match):
                    rewritten.cases = [*map(copy, rewritten.cases)]
                for node, field in list_blocks(rewritten):
                    inner = self._rewrite(getattr(node, field), replace, is_partial, has_asserts)
                    setattr(node, field, inner or parse_at(statement, "pass"))
        return statements

    def _suspend(self, wait: Wait) -> list[str] | None:
        if wait.is_disk:
            return None
        kind, fields = next(list_kinds(self._action.frames[wait]))
        return [self._send(kind, fields), "return"]

    def _suspend_if_room(self, wait: Wait) -> list[str] | None:
        if wait.is_disk:
            return None
        frame = self._action.frames[wait]
        return [*self._end_if_stopped(frame), *self._send_if_room(frame, *next(list_kinds(frame))), "return"]

    def _end_if_stopped(self, frame: Frame) -> list[str]:
        """Return the lines for a broker that has stopped in this very step, and so never waits here.

        No timeout can then abandon a request under `try`, so the step itself does. Lines after the await have no
        meaning, since the prompt step would run them although the stop has ended the action.
        """
        if not self._action.is_brokers:
            return []
        broker = self._action.parameters[0].arg
        has_stopped = f"{HAS_STOPPED}({broker}, {self._state}.replicas[{broker}].up)"
        if not is_idle(frame.wait.rest):
            return [f"if {MAY_STOP}():", f"  {REFUSE_STOPPED}({has_stopped})"]
        if frame.wait.on_timeout:
            sending = self._send(frame.name + ABANDONED, _list_abandoned_fields(frame))
            return [f"if {MAY_STOP}() and {has_stopped}:", f"  {sending}", "  return"]
        return []

    def _abandon(self, wait: Wait) -> list[str] | None:
        """A call under `try` is abandoned by its timeout, or by `_end_if_stopped`, instead."""
        frame = self._action.frames.get(wait)
        if frame and frame.is_awaited and frame.can_be_abandoned and not wait.on_timeout:
            return [self._send(frame.name + ABANDONED, _list_abandoned_fields(frame)), "return"]
        return None

    def _send_if_room(self, frame: Frame, kind: str, fields: list[Field]) -> list[str]:
        """A send to a full queue loses the oldest message, so a message that is never lost waits for room."""
        key_names = {SENDER, RECEIVER, *(field.name for field in frame.choice)}
        keys = _format_fields([field for field in fields if field.name in key_names])
        guards = [f"{REQUIRE}({HAS_ROOM}({self._state}.{CALLS}.{kind}, {keys}))"] if frame.wait.is_never_lost else []
        return [*guards, self._send(kind, fields)]

    def _send(self, kind: str, fields: list[Field]) -> str:
        return f"{self._state}.{CALLS}.{kind}.send({_format_fields(fields)})"

    # The steps that take a message

    def _write_frame(self, frame: Frame) -> None:
        handler = frame.wait.handler
        origin = DerivedAction(self._name, StepRole.RESUME, frame.number, handler.name if handler else "")
        before, after = frame.wait.asserts
        for kind, fields in list_kinds(frame):
            is_request = handler and kind != frame.name + RESPONSE
            claims = before if is_request else after
            self._write_lemmas(kind, fields, claims if handler else [*before, *after])
            if is_request:
                self._write_handling(frame, origin._replace(role=StepRole.HANDLE), kind)
            else:
                self._write_resumption(frame, origin, kind, fields)
            if frame.wait.on_timeout and kind != frame.name + ABANDONED:
                self._write_timeout(frame, origin._replace(role=StepRole.TIMEOUT), kind, fields)

    def _write_handling(self, frame: Frame, origin: DerivedAction, kind: str) -> None:
        assert frame.wait.handler is not None
        keywords = {parameter.arg: f"{parameter.arg}=" for parameter in frame.wait.handler.args.kwonlyargs}
        arguments = (f"{keywords.get(name, '')}{COPY}({self._read(field)})" for name, field in frame.arguments.items())
        call = f"{frame.wait.handler.name}({', '.join((self._state, *arguments))})"
        name = origin.name
        if kind == frame.name + ABANDONED:
            lines = [call]
            name += "_abandoned"
            origin = origin._replace(is_abandoned=True)
        else:
            sender, receiver, *_ = frame.request
            sources = {SENDER: self._read(receiver), RECEIVER: self._read(sender)}
            if frame.result:
                sources[frame.result.name] = "__result__"
            fields = [
                field._replace(value=ast.Name(sources.get(field.name, self._read(field)), ast.Load()))
                for field in _list_response_fields(frame)
            ]
            lines = [f"__result__ = {call}", *self._send_if_room(frame, frame.name + RESPONSE, fields)]
        lines.append(f"{self._state}.{CALLS}.{kind}.discard({MESSAGE})")
        signature = f"{self._state}, {MESSAGE}: {NETWORK}.{kind}"
        self._define(origin, name, signature, parse_at(frame.wait, *lines), frame.callee.name)

    def _read(self, field: Field) -> str:
        return field.type_text if _is_fixed(field) else f"{MESSAGE}.{field.name}"

    def _write_resumption(self, frame: Frame, origin: DerivedAction, kind: str, fields: list[Field]) -> None:
        wait = frame.wait
        lines = self._open_message(fields, list_live_names(wait.rest, set()))
        discard = f"{self._state}.{CALLS}.{kind}.discard({MESSAGE})"
        signature = f"{self._signature}, {MESSAGE}: {NETWORK}.{kind}"
        self._write_segment(origin, signature, parse_at(wait, *lines, discard), wait.rest)
        if wait.is_never_lost:
            # A refused response is otherwise as good as lost. Here a further step must end the action.
            origin = origin._replace(role=StepRole.END)
            (attempt,) = parse_at(wait, "def __attempt__(): pass")
            # The attempt does not ask for room at a later await, since a full queue is no reason to end the action.
            rest = replace_leaves(self._rewrite(wait.rest, self._suspend))
            attempt.body = [*parse_at(wait, *lines), *rest]  # type: ignore[attr-defined]
            guards = [line for line in lines if line.startswith(REQUIRE)]
            ending = parse_at(wait, f"{REQUIRE}({IS_REFUSED}(__attempt__))", discard)
            self._define(origin, origin.name, signature, [*parse_at(wait, *guards), attempt, *ending])

    def _write_timeout(self, frame: Frame, origin: DerivedAction, kind: str, fields: list[Field]) -> None:
        """Write the step in which the caller stops waiting. A request stays in flight, and a response is dropped."""
        assert frame.wait.on_timeout is not None
        lines = self._open_message([field for field in fields if field is not frame.result], set())
        if kind == frame.name + REQUEST:
            copies = [field._replace(value=ast.Name(self._read(field))) for field in _list_abandoned_fields(frame)]
            lines.append(self._send(frame.name + ABANDONED, copies))
        lines.append(f"{self._state}.{CALLS}.{kind}.discard({MESSAGE})")
        lines += self._suspend_if_room(frame.wait.on_timeout) or ()
        signature = f"{self._signature}, {MESSAGE}: {NETWORK}.{kind}"
        self._define(origin, origin.name + kind.removeprefix(frame.name), signature, parse_at(frame.wait, *lines))

    def _open_message(self, fields: list[Field], names: set[str]) -> list[str]:
        """Return the lines that match the step's parameters with the message, and then restore the locals."""
        parameters = {parameter.arg for parameter in self._action.parameters}
        # The parameters come first, since most choices of them fail at once.
        guards = [f"{REQUIRE}({self._read(field)} == {field.local})" for field in fields if field.local in parameters]
        return [*guards, *self._restore([field for field in fields if field.local not in parameters], names)]

    def _restore(self, fields: list[Field], names: set[str]) -> list[str]:
        """Return the lines that give these names their values from the message."""
        # A result comes last, since it may replace a local that was an argument.
        lines = [f"{field.local} = {COPY}({self._read(field)})" for field in fields if field.local]
        return [*lines, *(f"{name} = {ast.unparse(value)}" for name, value in self._action.list_aliases(names).items())]

    def _write_lemmas(self, kind: str, fields: list[Field], claims: Sequence[ast.Assert]) -> None:
        """Write that each assert holds while a message is in flight, as far as the message has its locals."""
        carried_names = {field.local for field in fields}
        for claim in claims:
            is_conjunction = isinstance(claim.test, ast.BoolOp) and isinstance(claim.test.op, ast.And)
            parts = claim.test.values if is_conjunction else [claim.test]  # type: ignore[attr-defined]
            parts = [part for part in parts if self._action.list_stored_names(list_read_names(part)) <= carried_names]
            if parts:
                name = f"assert_of_{kind}{len(self.lemmas) + 1}"
                restoring = self._restore(fields, set().union(*map(list_read_names, parts)))
                self.statements += parse_at(
                    claim,
                    f"def {name}({self._state}):",
                    f"  def __fits__({MESSAGE}):",
                    *(f"    {line}" for line in restoring),
                    f"    return {HOLDS}(lambda: {' and '.join(f'({ast.unparse(part)})' for part in parts)})",
                    f"  return {self._state}.{CALLS}.{kind}.all(__fits__)",
                )
                self.lemmas.append(name)
