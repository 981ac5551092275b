"""Says what a step of a call does in a run, for `show` to pass on to every report. No verdict depends on this file."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from tidegauge.model.errors import ModelFault
from tidegauge.model.language.calls.roles import CALLS, DELIVERIES, Call, MessageRole, StepRole
from tidegauge.model.language.calls.wording import format_call, name_action, name_step, name_written_step
from tidegauge.model.language.evaluate import apply, enabled
from tidegauge.model.language.messages.messages import RECEIVER, SENDER
from tidegauge.model.language.messages.traffic import Letter, count_messages, name_endpoint, traffic
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.values.trees import show_value, shown_message

_TIMEOUTS: Final = {
    MessageRole.REQUEST: "The request stays in flight.",
    MessageRole.RESPONSE: "The request was handled, but the response is late.",
}


def describe_call_step(protocol: Protocol, step: Step, before: State, after: State, actor: str) -> str:
    """Say who starts, handles or resumes what, and what it sends. `actor` is needed only if there is no message."""
    messages = traffic(protocol, step, before, after)
    role = protocol.action_named[step.action]._role
    action = name_written_step(protocol, step)
    taken = next((message for message in messages.received if message.kind.call), None)
    sent = next((message for message in messages.sent if message.kind.call), None)
    if taken is None:
        actor = _name_end(protocol, sent, SENDER) if sent else _name_party(actor)
        text = f"{actor} starts {action}" if actor else name_step(protocol, step)
    elif role is None:
        return f"The network loses {describe_call_message(protocol, taken)}."
    elif role is StepRole.TIMEOUT:
        call = _get_call(taken)
        caller = _name_end(protocol, taken, SENDER if call.role is MessageRole.REQUEST else RECEIVER)
        text = _capitalise(f"{caller}'s call of {call.wait} in {action} times out. {_TIMEOUTS[call.role]}")
        return text + " It replaces an earlier request that timed out." * bool(messages.replaced)
    elif role is StepRole.HANDLE:
        text = f"{_name_end(protocol, taken, RECEIVER)} handles {label_message(taken)}"
        text += f" from {_name_end(protocol, taken, SENDER)}"
    else:
        text = f"{_name_end(protocol, taken, RECEIVER)} resumes {action} after {_get_call(taken).wait}"
        if result := _format_result(taken):
            text += f" has returned {result}"
    if role is StepRole.END:
        text += ", and ends it at a false require"
    if sent:
        text += f", and {_describe_sending(protocol, sent, is_replacing=bool(messages.replaced))}"
    is_abandoned = sent and _get_call(sent).role is MessageRole.ABANDONED and _get_call(sent).is_awaited
    return _capitalise(f"{text}.") + " No response will come." * bool(is_abandoned)


def _describe_sending(protocol: Protocol, message: Letter, is_replacing: bool) -> str:
    role = _get_call(message).role
    if role is MessageRole.PAUSE:
        return "pauses"
    if role is MessageRole.RESPONSE:
        result = _format_result(message)
        text = f"responds with {result}" if result else "responds"
    else:
        text = f"sends {label_message(message)} to {_name_end(protocol, message, RECEIVER)}"
    return text + f". That replaces an earlier {role.noun} in flight" * is_replacing


def describe_prompt_calls(protocol: Protocol, step: Step, before: State) -> str:
    """Return a sentence for each call that this step has answered at once, each with a leading space."""
    text = ""
    for message in list_prompt_messages(protocol, step, before):
        if _get_call(message).role is not MessageRole.RESPONSE:
            text += f" {_capitalise(_name_end(protocol, message, RECEIVER))} handles {label_message(message)} at once."
        elif result := _format_result(message):
            text = f"{text.removesuffix('.')}, and returns {result}."
    return text


def list_prompt_messages(protocol: Protocol, step: Step, before: State) -> Iterator[Letter]:
    """Yield the requests and responses that a prompt step stands for, by taking its parts one at a time."""
    if protocol.action_named[step.action]._role is not StepRole.PROMPT:
        return
    actions = (action for action in protocol.actions if name_action(action) == step.action and not action._is_fault)
    origins = {action.name: action._origin for action in actions if action._origin}
    parts = [(part, origins[part.action]) for part in protocol.steps if part.action in origins]
    # A request is unanswered only if no other step can take it, as in a one-way call.
    parts.sort(key=lambda pair: pair[1].is_abandoned)
    deliveries = [part for part, origin in parts if origin.role in DELIVERIES]
    candidates = [part for part, origin in parts if origin.role is StepRole.START and part.arguments == step.arguments]
    state = tuple(
        empty if cell.path.names[0] == CALLS else value
        for cell, value, empty in zip(protocol.cells, before, protocol.initial[0], strict=True)
    )
    with suppress(ModelFault):  # a message may be unable to hold a value that the prompt step passes on
        while part := next((candidate for candidate in candidates if enabled(candidate, state)), None):
            state = apply(protocol, part, state)
            messages = count_messages(protocol, state)
            yield from (message for message in messages if message.kind.call and not message.is_pause)
            candidates = deliveries


def describe_call_message(protocol: Protocol, message: Letter) -> str:
    """Return such as `the request read(replica=A, offset=0) from Consumer to A`."""
    call = _get_call(message)
    sender, receiver = (_name_end(protocol, message, end) for end in (SENDER, RECEIVER))
    shown_fields = {SENDER, RECEIVER, call.result, *call.arguments.values()}
    kept = _format_fields(message, {field: field for field in message.kind.record.fields if field not in shown_fields})
    # A helper's local has gained underscores if the action has one of that name.
    assignments = [f"{name.rstrip('_')}={text}" for name, text in kept.items()]
    locals_text = f" with {', '.join(assignments)}" if kept else ""
    if call.role is MessageRole.PAUSE:
        return f"{sender}'s {call.action} at {call.wait}{locals_text}"
    noun = "" if call.role is MessageRole.RESPONSE else "request "
    if call.role is MessageRole.ABANDONED and call.is_awaited:
        noun = "unanswered request "
    return f"the {noun}{label_message(message)} from {sender} to {receiver}{locals_text}"


def label_message(message: Letter) -> str:
    """Return the text of a message's arrow: the handler with its arguments, or its result."""
    call = _get_call(message)
    if call.role is MessageRole.PAUSE:
        return call.wait.removeprefix("a ")
    if call.role is MessageRole.RESPONSE:
        result = _format_result(message)
        return f"response to {call.wait}{result and f' ({result})'}"
    return format_call(call.handler, _format_fields(message, call.arguments)).removesuffix("()")


def _name_party(name: str) -> str:
    return "the controller" if name == "Controller" else name


def _name_end(protocol: Protocol, message: Letter, end: str) -> str:
    return _name_party(name_endpoint(protocol, message, end))


def _get_call(message: Letter) -> Call:
    assert message.kind.call is not None
    return message.kind.call


def _format_fields(message: Letter, fields: dict[str, str]) -> dict[str, str]:
    """Return the text of each of these fields, under the name that the design has for it."""
    kind = message.kind
    values = shown_message(kind, message.codes)
    return {name: show_value(values[field], kind.record.fields[field]) for name, field in fields.items()}


def _format_result(message: Letter) -> str:
    field = _get_call(message).result
    return field and _format_fields(message, {field: field})[field]


def _capitalise(text: str) -> str:
    return text.replace("the ", "The ", 1) if text.startswith("the ") else text
