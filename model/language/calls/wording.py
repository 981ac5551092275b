"""Names the steps of a design with `await` as its author knows them. No verdict depends on this file.

Each step has its own name, by which a scenario can refer to it. `sentences` says what a step does in a given state.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from tidegauge.model.language.calls.roles import MESSAGE, Call, MessageRole, StepRole
from tidegauge.model.language.messages.messages import OVERTAKES, RECEIVER, SENDER
from tidegauge.model.language.protocol import Action, Protocol, Step
from tidegauge.model.language.values.arguments import without_keys

#: A parameter with this ending is one of `lose_power`, in a step that crashes at `await disk()`.
CRASH_ENDING: Final = "__"
_NAMES: Final = {
    StepRole.START: "the start of {action}",
    StepRole.HANDLE: "{wait} for {action}",
    StepRole.RESUME: "{action}{after}",
    StepRole.END: "{action}{after} to a false require",
    StepRole.TIMEOUT: "the timeout of the {message} in {action}",
    StepRole.TEAR: "a loss of power at {disk} in {action}{after}",
    StepRole.ASSERT: "an assert in {action}{after}",
    None: "the loss of the {message} in {action}",
}
_FAULT_NOUNS: Final = {"lose": "loss", "duplicate": "duplication"}


def format_call(action: str, arguments: Mapping[str, str]) -> str:
    return f"{action}({', '.join(f'{name}={text}' for name, text in arguments.items())})"


def number_repetition(name: str, number: int) -> str:
    """Tell an action's second call of one handler from its first, as in `read #2`."""
    return name if number == 1 else f"{name.removeprefix('a ')} #{number}"


def find_call(action: Action) -> Call | None:
    """Return what the message stands for that this action takes, if that is a part of a call or a pause."""
    return next((kind.call for kind in action._messages.values()), None)


def name_action(action: Action) -> str:
    """Return the name of the action that the user has written, and from which this one may be derived."""
    origin = find_call(action) or action._origin
    return origin.action if origin else action.name


def name_step(protocol: Protocol, step: Step) -> str:
    """Return such as `consume(replica=A) after read`, or the call of an action that the user has written."""
    action = protocol.action_named.get(step.action)
    arguments = protocol.arguments(step)
    # A fault that the checker has derived from an action has an ending, as in `ask__lost_request`.
    stem, _, ending = step.action.rpartition("__")
    is_added = bool(action and action._is_fault and action._is_copied and stem and not ending.startswith("await"))
    fault = f", {ending.replace('_', ' ')}" if is_added else ""
    if not action or not action._is_derived:
        return format_call(stem if is_added else step.action, arguments) + fault
    call = find_call(action)
    name = _NAMES[action._role].format(
        action=name_written_step(protocol, step),
        wait=call and call.wait,
        after=f" after {call.wait}" if call else "",
        message=call and call.noun,
        disk=action._origin and number_repetition("disk", action._origin.disk),
    )
    return ", ".join((name, *_list_details(action, arguments))) + fault


def name_network_fault(protocol: Protocol, steps: Sequence[Step]) -> str:
    """Return such as `the loss of vote(sender=A)` for steps of one fault of a design's network, or else ""."""
    action = protocol.action_named[steps[0].action]
    for parameter, kind in action._messages.items():
        for verb in kind.faults:
            if action.name == f"{verb}_{kind.name}" and not kind.call:
                arguments = protocol.arguments(steps[0]) if len(steps) == 1 else {}
                fields = {name.removeprefix(f"{parameter}_"): text for name, text in arguments.items()}
                return f"the {_FAULT_NOUNS[verb]} of {format_call(kind.name, fields).removesuffix('()')}"
    return ""


def name_written_step(protocol: Protocol, step: Step) -> str:
    """Return the action that the user has written with its arguments, for a step that is a part of it."""
    action = protocol.action_named[step.action]
    arguments = protocol.arguments(step)
    call = find_call(action)
    if call and action._role in (None, StepRole.HANDLE):  # only the message has the arguments, and a set is no key
        keys = {name: f"{MESSAGE}_{field}" for name, field in call.parameters.items()}
        arguments = {name: arguments[key] for name, key in keys.items() if key in arguments}
    written = {name: text for name, text in without_keys(action, arguments).items() if not name.endswith(CRASH_ENDING)}
    return format_call(name_action(action), written).removesuffix("()")


def _list_details(action: Action, arguments: Mapping[str, str]) -> Iterator[str]:
    """Yield what tells a step from the others that have the same role and the same arguments of the action."""
    call = find_call(action)
    known_fields = [*call.parameters.values()] if call else []
    if call and call.role is MessageRole.PAUSE:  # both its ends are the actor
        known_fields += SENDER, RECEIVER
    for field, words in ((SENDER, "from"), (RECEIVER, "to"), (OVERTAKES, "overtaking")):
        value = arguments.get(f"{MESSAGE}_{field}")
        if value and field not in known_fields:
            yield f"{words} {value}"
    for name, value in arguments.items():
        if name.endswith(CRASH_ENDING):
            yield f"{name.removesuffix(CRASH_ENDING)}={value}"
    if is_unanswered(action):
        yield "unanswered"


def is_unanswered(action: Action) -> bool:
    """Whether the action sends, handles or loses a request that nothing waits for."""
    call = find_call(action)
    return bool(action._origin and action._origin.is_abandoned) or bool(call and call.role is MessageRole.ABANDONED)


def list_deliveries(protocol: Protocol, step: Step) -> list[Step]:
    """Return the steps that differ from this one only in a message's place in its queue, or in being unanswered."""

    def identify(other: Step) -> object:
        action = protocol.action_named[other.action]
        arguments = {name: text for name, text in protocol.arguments(other).items() if not name.endswith(OVERTAKES)}
        call = find_call(action)
        if call and not action._origin:  # a loss
            return call.action, call.noun, arguments
        if action._origin and not action._is_fault and action._role is not StepRole.TIMEOUT:
            return action._origin._replace(is_abandoned=False), arguments
        return action.name, arguments

    key = identify(step)
    return [other for other in protocol.steps if identify(other) == key]


def list_uncaught_calls(protocol: Protocol) -> list[str]:
    """Return the handlers whose answer an action waits for outside a `try`."""
    origins = [action._origin for action in protocol.actions if action._origin and not action._origin.is_abandoned]
    caught = {(origin.action, origin.number) for origin in origins if origin.role is StepRole.TIMEOUT}
    calls = (origin for origin in origins if origin.role is StepRole.HANDLE)
    return [*dict.fromkeys(call.handler for call in calls if (call.action, call.number) not in caught)]
