"""Converts states, steps and expressions to text and JSON, for reports, trace files and diagrams.

Inside the checker, a state is a flat tuple of integer codes. The functions here decode it by the types (domains) of the
protocol's variables, so that the codes 1, 0, 1 of a set become `{A, C}` or `["A", "C"]`.

A model may word and draw its own steps, with `describe` and `draws` callbacks. They are called through `telling`, which
catches their errors, so that a faulty callback costs only the wording and never the trace.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from types import SimpleNamespace
from typing import Any, TypeAlias, TypeVar, assert_never

from tidegauge.model.errors import ModelError
from tidegauge.model.language import callbacks
from tidegauge.model.language.calls.roles import MessageRole, StepRole
from tidegauge.model.language.calls.sentences import (
    describe_call_message,
    describe_call_step,
    describe_prompt_calls,
    label_message,
    list_prompt_messages,
)
from tidegauge.model.language.calls.wording import CRASH_ENDING, format_call, name_step, name_written_step
from tidegauge.model.language.domains import (
    Domain,
    Json,
    Map,
    Record,
    Scalar,
    Sequence,
    Set,
    leaf_count,
    leaves,
)
from tidegauge.model.language.drawing import Lane
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.messages.messages import RECEIVER, SENDER, Messages, networks
from tidegauge.model.language.messages.traffic import (
    Letter,
    count_messages,
    is_taken_by_another,
    name_actor,
    name_endpoint,
    parameters,
    traffic,
)
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.values.arguments import arguments_of, plain_value, without_keys
from tidegauge.model.language.values.trees import (
    Fields,
    ScalarForm,
    beside,
    join_messages,
    listing,
    message_text,
    show_value,
    shown_message,
    tree_of,
)

Answer = TypeVar("Answer")


@dataclass(frozen=True, slots=True)
class Change:
    """One variable, or part of one, that differs between two states."""

    path: str
    before: str
    after: str


@dataclass(frozen=True, slots=True)
class _Edit:
    """How a step of a user's edited copy of a shipped model compares with the original's step."""

    actor: str  # who takes the step; empty for a fault such as a crash
    original_after: State | None  # the state after the step, or None if the original's step has another effect
    remarks: str  # the difference in words, such as " This sets A's timer to 0."


# Whole states


def to_json(protocol: Protocol, state: State) -> dict[str, Json]:
    """A state as plain JSON: records and maps are objects, sets and sequences are arrays, none is null."""
    tree: dict[str, Json] = tree_of(
        Record(**protocol.variables), iter(state), lambda domain, code: domain.to_json(code)
    )
    return tree


def from_json(protocol: Protocol, data: object) -> State:
    """The inverse of `to_json`. Raises `ValueError`, naming the variable, for anything else."""
    return tuple(_encode_json(Record(**protocol.variables), data, "the state"))


#: A state, or a record in it, as the functions that describe and draw steps see it.
Snapshot: TypeAlias = SimpleNamespace


def snapshot(protocol: Protocol, state: State) -> Snapshot:
    """Return a state as plain Python values, for a model's callbacks.

    Records have attributes, maps are dicts, and sequences and sets are lists. Scalars are numbers, bools, None or
    names.
    """
    namespace: Snapshot = _as_namespace(tree_of(Record(**protocol.variables), iter(state), plain_value))
    return namespace


def _as_namespace(tree: Any) -> Any:
    if isinstance(tree, Fields):
        return tree.namespace(**{name: _as_namespace(value) for name, value in tree.items()})
    if isinstance(tree, dict):
        return {key: _as_namespace(value) for key, value in tree.items()}
    if isinstance(tree, list):
        return type(tree)(map(_as_namespace, tree))
    return tree


def _encode_json(domain: Domain, data: object, name: str) -> Iterator[int]:
    match domain:
        case Messages(_kinds=kinds):
            if not isinstance(data, dict) or set(data) != set(kinds):
                raise ValueError(f"{name} needs exactly the keys {', '.join(kinds)}")
            for kind in kinds.values():
                path = f"{name}.{kind.name}"
                # JSON lists the messages, and `packed` puts them into their kind's table, with up to `most` copies in a
                # slot.
                items = _require_list(data[kind.name], path, leaf_count(kind.table) * kind.most)
                yield from kind.packed([tuple(_encode_json(kind.record, message, path)) for message in items], path)
        case Record(fields=fields):
            yield from _encode_object(dict(fields), data, name)
        case Map(key, value):
            yield from _encode_object({key.show(code): value for code in key.codes()}, data, name)
        case Set(element):
            present = {_encode_scalar(element, item, name) for item in _require_list(data, name, element.size)}
            yield from (int(code in present) for code in element.codes())
        case Sequence(capacity=capacity, slot=slot):
            items = _require_list(data, name, capacity)
            yield len(items)
            for position, item in enumerate(items):
                yield from _encode_json(slot, item, f"{name}[{position}]")
            for _ in range(capacity - len(items)):
                yield from (leaf.domain.low for leaf in leaves(slot))
        case Scalar():
            yield _encode_scalar(domain, data, name)


def _encode_object(parts: dict[str, Domain], data: object, name: str) -> Iterator[int]:
    if not isinstance(data, dict) or set(data) != set(parts):
        raise ValueError(f"{name} needs exactly the keys {', '.join(parts)}")
    for key, part in parts.items():
        yield from _encode_json(part, data[key], key if name == "the state" else f"{name}.{key}")


def _require_list(data: object, name: str, limit: int) -> list[Any]:
    if not isinstance(data, list) or len(data) > limit:
        raise ValueError(f"{name} needs a list of at most {limit}")
    return data


def _encode_scalar(domain: Scalar, data: Any, name: str) -> int:
    try:
        return domain.code_of(data)
    except ValueError as error:
        raise ValueError(f"{name}: {error}") from None


# Differences


def differences(protocol: Protocol, before: State, after: State) -> tuple[Change, ...]:
    """List what changed, in the order of declaration. Sequences and sets are compared whole, and the rest by scalar."""
    # Variables that the user's file lacks are left out. `beside` abbreviates the messages that both states have.
    old_rows = _list_state_rows(protocol, before, only_declared=True)
    row_pairs = zip(old_rows, _list_state_rows(protocol, after, only_declared=True), strict=True)
    return tuple(Change(path, beside(old, new), beside(new, old)) for (path, old), (_, new) in row_pairs if old != new)


def _list_state_rows(protocol: Protocol, state: State, only_declared: bool) -> Iterator[tuple[str, str]]:
    """Yield a path and a text for each scalar, set, sequence and kind of message in a state."""

    def format_scalar(scalar: Scalar, code: int) -> str:
        # `shown_as` has better words for values whose stored names would mislead.
        return protocol._presentation.shown_as.get((scalar, scalar.show(code)), scalar.show(code))

    codes = iter(state)
    for name, domain in protocol.variables.items():
        # Decode even a hidden variable, to consume its codes.
        rows = [*_list_value_rows(domain, codes, name, format_scalar)]
        if only_declared and isinstance(domain, Messages) and any(kind.call for kind in domain._kinds.values()):
            calls = (message for message in Counter(count_messages(protocol, state)).elements() if message.kind.call)
            rows = [(name, join_messages([describe_call_message(protocol, message) for message in calls]))]
        if not (only_declared and name in protocol._presentation.hidden):
            yield from rows


def _list_value_rows(
    domain: Domain, codes: Iterator[int], path: str, format_scalar: ScalarForm
) -> Iterator[tuple[str, str]]:
    match domain:
        case Messages(_kinds=kinds):
            tree = tree_of(domain, codes, format_scalar)
            yield from ((f"{path}.{name}", listing(kind, tree[name])) for name, kind in kinds.items())
        case Record(fields=fields):
            for name, part in fields.items():
                yield from _list_value_rows(part, codes, f"{path}.{name}", format_scalar)
        case Map(key, value):
            for code in key.codes():
                yield from _list_value_rows(value, codes, f"{path}[{key.show(code)}]", format_scalar)
        case Set() | Sequence() | Scalar():
            yield path, show_value(tree_of(domain, codes, format_scalar), domain)


def shown_values(protocol: Protocol, state: State) -> dict[str, Any]:
    """The value of each variable, with its scalars as text: what `show_value` takes."""
    values: dict[str, Any] = tree_of(Record(**protocol.variables), iter(state), lambda scalar, code: scalar.show(code))
    return values


def show_state(protocol: Protocol, state: State, *, _declared: bool = False) -> list[tuple[str, str]]:
    """Every variable with its value, as `(path, text)`. `_declared` leaves out those that only proofs need."""
    return [(path, str(text)) for path, text in _list_state_rows(protocol, state, _declared)]


def drawn_as_declared(protocol: Protocol, state: State) -> tuple[Lane, ...]:
    """What the protocol's own function draws. Raises `ModelError` for an error in it."""
    assert protocol.draws_state is not None
    return callbacks.answer("draws_state", protocol.draws_state, callbacks.lanes, (snapshot(protocol, state),))


# Steps and expressions


def sentence(protocol: Protocol, step: Step, before: State, after: State) -> str:
    """Describe a step in the protocol's own words, followed by the messages that it receives and sends.

    Without a `describe` callback, or if that fails, the description is the action's name and arguments.
    """
    description, effects = _describe_action(protocol, step, before, after)
    if not networks(protocol.variables):
        return description + effects
    # `traffic` compares the two states. Its `fault` is "lose" or "duplicate" for a step of the network itself.
    messages = traffic(protocol, step, before, after)
    # The description of a call's step has its messages.
    messages = messages.without_calls()
    if messages.fault and messages.received:
        return f"The network {messages.fault}s {_format_messages(messages.received)}."
    # A step receives the messages that are its arguments, unless they are for another, and reads any others that it
    # depends on.
    actor = name_actor(protocol, step, messages)
    taken = [message for message in messages.received if is_taken_by_another(protocol, message, actor)]
    received = [message for message in messages.received if message not in taken]
    dropped = [message for message in messages.dropped if message not in messages.replaced]
    parts = {"receives": received, "reads": [*taken, *messages.read], "discards": dropped, "sends": messages.sent}
    parts["the network loses"] = messages.replaced
    text = "; ".join(f"{verb} {_format_messages(group)}" for verb, group in parts.items() if group)
    if not text:
        return description + effects
    if description.endswith("."):
        return f"{description} {text.capitalize()[0]}{text[1:]}.{effects}"
    return f"{description} {text}{effects}"


def _format_messages(messages: list[Letter]) -> str:
    return ", ".join(message_text(message.kind, shown_message(message.kind, message.codes)) for message in messages)


def _find_edit(protocol: Protocol, step: Step, before: State, after: State) -> _Edit | None:
    """Return None unless the user has edited this step's action without giving it a `describe` of their own."""
    comparison = protocol._presentation.edited_step(step, before, after) if protocol._presentation.edited_step else None
    return _Edit(*comparison) if comparison else None


def _describe_action(protocol: Protocol, step: Step, before: State, after: State) -> tuple[str, str]:
    """Describe a step without its messages. Return the text that goes before them, and the text that goes after.

    An edited action inherits the original's `describe`, which may no longer be true. So that callback is used only if
    the step has the original's effect, and the edit's remarks follow.
    """
    if protocol._presentation.cut_step and (cut := protocol._presentation.cut_step(step, before, after)):
        return cut.sentence, ""
    action = protocol.action_named[step.action]
    edit = _find_edit(protocol, step, before, after)
    original_after = edit.original_after if edit else after
    edit_remarks = edit.remarks if edit else ""
    if action._role is StepRole.TEAR:
        return _describe_crash_at_disk(protocol, step, before, after), edit_remarks
    if action._is_derived and action.describe is None:
        return describe_call_step(protocol, step, before, after, edit.actor if edit else ""), edit_remarks
    prompt_calls = describe_prompt_calls(protocol, step, before)
    if action.describe is None or original_after is None:
        # Leave out the arguments that only identify a message, since `sentence` names the whole message.
        call = format_call(step.action, without_keys(action, protocol.arguments(step)))
        if not edit:
            return call + (prompt_calls and f".{prompt_calls}"), ""
        subject = "The controller" if edit.actor == "Controller" else edit.actor
        name = call.removesuffix("()")
        return (f"{subject} runs {name}." if subject else f"{name} happens.") + prompt_calls, edit_remarks
    try:
        description = _run_callback(protocol, step, before, original_after, "describe", callbacks.text)
    except ModelError as error:
        description = f"{name_step(protocol, step)} ({callbacks.remark(error)})"
    return description + prompt_calls, edit_remarks


def _describe_crash_at_disk(protocol: Protocol, step: Step, before: State, after: State) -> str:
    """Use the sentence of `lose_power`, whose arguments are the step's first and those with their own ending."""
    broker, *others = zip(protocol.action_named[step.action].parameters, step.arguments, strict=True)
    arguments = broker[1], *(code for parameter, code in others if parameter.name.endswith(CRASH_ENDING))
    crash = replace(step, action="lose_power", arguments=arguments)
    text = name_step(protocol, crash)
    if protocol.action_named[crash.action].describe:
        # A broker that waits for its disk is running, even if it has yet to register.
        up = ("replicas", broker[0].domain.show(broker[1]), "up")
        running = tuple(1 if cell.path.names == up else code for cell, code in zip(protocol.cells, before, strict=True))
        with suppress(ModelError):
            text = _run_callback(protocol, crash, running, after, "describe", callbacks.text)
    return f"At await disk() in {name_written_step(protocol, step)}, {text.removesuffix('.')}."


def _callback_arguments(protocol: Protocol, step: Step, before: State) -> dict[str, Any]:
    """Return a step's arguments as plain values, with each message whole in place of its key fields."""
    arguments = without_keys(protocol.action_named[step.action], arguments_of(protocol, step))
    for name, message in parameters(protocol, step, before).items():
        arguments[name] = _as_namespace(tree_of(message.kind.record, iter(message.codes), plain_value))
    return arguments


def _run_callback(
    protocol: Protocol, step: Step, before: State, after: State, role: str, validate: Callable[[Any], Answer]
) -> Answer:
    """Call the action's `describe` or `draws`, as `role` says, and validate its result."""
    action = protocol.action_named[step.action]
    arguments = _callback_arguments(protocol, step, before)
    snapshots = (snapshot(protocol, before), snapshot(protocol, after))
    return callbacks.answer(f"{role} of {action.name}", getattr(action, role), validate, snapshots, arguments)


def drawn_step(protocol: Protocol, step: Step, before: State, after: State) -> tuple[Drawn, ...]:
    """Return a step's arrows and notes in a sequence diagram. The default is its sentence, over its actor."""
    if protocol._presentation.cut_step and (cut := protocol._presentation.cut_step(step, before, after)):
        return cut.drawing
    action = protocol.action_named[step.action]
    messages = traffic(protocol, step, before, after)
    if messages.fault:
        return (Note((), sentence(protocol, step, before, after)),)
    edit = _find_edit(protocol, step, before, after)
    actor = edit.actor if edit else ""
    has_original_effect = edit is None or edit.original_after == after
    remark = ""
    calls = [draw_message(protocol, message) for message in list_prompt_messages(protocol, step, before)]
    participants = tuple(filter(None, [actor or name_actor(protocol, step, messages)]))
    if action.draws is not None:
        try:
            elements = _run_callback(protocol, step, before, after, "draws", callbacks.steps_drawn)
            # An edited action has a `describe` only if it has inherited the original's callbacks.
            if has_original_effect or action.describe is None:
                return (*calls, *elements)
            # The original's drawing would show the wrong effect. Use it only to place the note, if there is no actor.
            participants = next(
                (element.over for element in elements if isinstance(element, Note) and not actor), participants
            )
        except ModelError as error:
            # The original's callback may well fail on a state that only the edit reaches, which is no user's error.
            remark = f" ({callbacks.remark(error)})" if has_original_effect else ""
    text = "".join(_describe_action(protocol, step, before, after))
    if participants and not (edit or action.describe or action._is_derived):  # the text is only the action's call
        text = f"{participants[0]} runs {text.removesuffix('()')}"
    return (*calls, Note(participants, text + remark))


def draw_message(protocol: Protocol, message: Letter) -> Message:
    """Return a message's arrow. An end that the message does not name is empty."""
    sender, receiver = (name_endpoint(protocol, message, end) for end in (SENDER, RECEIVER))
    kind = message.kind
    if kind.call:
        return Message(sender, receiver, label_message(message), is_answer=kind.call.role is MessageRole.RESPONSE)
    # The arrow shows its ends, so the text has them only if there is no other field.
    ends = {SENDER, RECEIVER}
    if kind.record.fields.keys() <= ends:
        ends.clear()
    return Message(sender, receiver, message_text(kind, shown_message(kind, message.codes), without=ends))


def want_tellable(protocol: Protocol) -> None:
    """Try the model's callbacks on an initial state, and raise `ModelError` for one that would fail in every state.

    That is a callback with the wrong parameters, or one that names a variable or field that does not exist.
    """
    state = protocol.initial[0]
    if protocol.draws_state is not None:
        callbacks.want_callable("draws_state", protocol.draws_state, ("state",))
        # `rehearse` ignores the failures that may be due to this particular state.
        callbacks.rehearse(lambda: drawn_as_declared(protocol, state))
    snapshots = (snapshot(protocol, state), snapshot(protocol, state))
    first_steps = {step.action: step for step in reversed(protocol.steps)}
    for action in protocol.actions:
        for role, function in (("describe", action.describe), ("draws", action.draws)):
            if function is not None:
                names = [
                    *without_keys(action, {parameter.name: parameter for parameter in action.parameters}),
                    *action._messages,
                ]
                callbacks.want_callable(f"{role} of {action.name}", function, ("before", "after"), names)
                if step := first_steps.get(action.name):
                    name = f"{role} of {action.name}"
                    arguments = _callback_arguments(protocol, step, state)
                    callbacks.rehearse(
                        partial(callbacks.answer, name, function, callbacks.anything, snapshots, arguments)
                    )


_INFIX = {
    Op.AND: " & ",
    Op.OR: " | ",
    Op.EQUAL: " = ",
    Op.LESS: " < ",
    Op.ADD: " + ",
    Op.SUBTRACT: " - ",
    Op.MULTIPLY: " * ",
}


def show_expr(protocol: Protocol, expr: Expr, most: int | None = None) -> str:
    """Format an expression, cut off after `most` characters.

    A shared node is written out at each use, so the full text can be far larger than the expression.
    """
    if most is None:
        return "".join(_emit_expr(protocol, expr))
    text = ""
    for piece in _emit_expr(protocol, expr):
        text += piece
        if len(text) > most:
            return f"{text[:most]}…"
    return text


def _emit_expr(protocol: Protocol, expr: Expr) -> Iterator[str]:
    match expr.op:
        case Op.CONSTANT:
            yield _show_constant(protocol, expr)
        case Op.READ:
            yield str(protocol.cells[expr.value].path)
        case Op.NOT:
            yield "~"
            yield from _emit_expr(protocol, expr.args[0])
        case Op.IF:
            yield from _emit_operands(protocol, "where(", expr.args, ", ")
        case Op.AND | Op.OR | Op.EQUAL | Op.LESS | Op.ADD | Op.SUBTRACT | Op.MULTIPLY:
            yield from _emit_operands(protocol, "(", expr.args, _INFIX[expr.op])
        case _:
            assert_never(expr.op)


def _emit_operands(protocol: Protocol, opening: str, parts: tuple[Expr, ...], separator: str) -> Iterator[str]:
    for number, part in enumerate(parts):
        yield separator if number else opening
        yield from _emit_expr(protocol, part)
    yield ")"


def _show_constant(protocol: Protocol, expr: Expr) -> str:
    if expr.sort == "bool":
        return "true" if expr.value else "false"
    domains = [domain for domain in protocol.named_domains if domain.sort == expr.sort]
    if not domains:
        return str(expr.value)
    return domains[0].show(expr.value) if expr.value >= 0 else "none"
