"""Names the steps of a design with `await` as its author knows them. No verdict depends on this file."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from tidegauge.model.language._calls.roles import MESSAGE, StepRole
from tidegauge.model.language._internal.arguments import without_keys
from tidegauge.model.language.protocol import Protocol, Step

_PHRASES: Final = {
    StepRole.START: "the start of {call}",
    StepRole.HANDLE: "{wait} for {action}",
    StepRole.RESUME: "{call} after {wait}",
    StepRole.END: "{call} to a false require after {wait}",
    StepRole.TIMEOUT: "the timeout of {wait} in {call}",
    StepRole.TEAR: "a loss of power within {call}",
    StepRole.ASSERT: "{call}",
}


def format_call(action: str, arguments: Mapping[str, str]) -> str:
    return f"{action}({', '.join(f'{name}={text}' for name, text in arguments.items())})"


def name_step(protocol: Protocol, step: Step) -> str:
    """Return such as `consume(replica=A) after read`, or `step_text` for a step that the user has written."""
    action = protocol.action_named.get(step.action)
    if not action or not action._is_derived:
        return format_call(step.action, protocol.arguments(step))
    if not (origin := action._origin):
        return f"the loss of the {action._messages[MESSAGE].call_noun}"
    arguments = without_keys(action, protocol.arguments(step))
    # A parameter that ends in two underscores is one of `lose_power`.
    written_arguments = {name: text for name, text in arguments.items() if not name.endswith("__")}
    call = format_call(origin.action, written_arguments).removesuffix("()")
    wait = origin.handler or ("a timeout" if origin.follows_timeout else "a pause")
    return _PHRASES[origin.role].format(call=call, action=origin.action, wait=wait)


def list_uncaught_calls(protocol: Protocol) -> list[str]:
    """Return the handlers whose answer an action waits for outside a `try`."""
    origins = [action._origin for action in protocol.actions if action._origin and not action._origin.is_abandoned]
    caught = {(origin.action, origin.number) for origin in origins if origin.role is StepRole.TIMEOUT}
    calls = (origin for origin in origins if origin.role is StepRole.HANDLE)
    return [*dict.fromkeys(call.handler for call in calls if (call.action, call.number) not in caught)]
