"""Opens a trace in which an earlier release guessed where a step loses a message.

Below `strictness = 5`, the checker derived steps such as `admit__lost_message` from the order of an action's lines, and
a trace with such a step has one of `GUESSING_BOUNDS`. Those bounds now stand for today's lost requests and responses.
If those do not give the stored step, it is taken from the file's states. Nothing confirms that the design has such a
step, so `trace_file.load` uses the resulting protocol only to show the trace.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, Final, TypeAlias

from tidegauge.model.errors import UndecidedTraceError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.evaluate import apply, enabled
from tidegauge.model.language.parts import Cell, Condition, Step, Update
from tidegauge.model.language.protocol import Protocol, State
from tidegauge.model.language.show import from_json

GUESSING_BOUNDS: Final = ("with lost responses", "with lost messages within actions")
NOT_CONFIRMED: Final = (
    "This trace is unconfirmed: an earlier release guessed a lost message that today's rules do not give. "
    "That step is shown as it was stored."
)
_GUESSED_ACTION: Final = re.compile(r"(\w+)__lost_(?:response|message)\d*")

#: An action's name and its arguments.
_StepKey: TypeAlias = tuple[str, tuple[int, ...]]
#: The states before and after a step.
_Transition: TypeAlias = tuple[State, State]


def rename_guessing_bounds(bounds: Iterable[str], name: str) -> list[str]:
    """Return the bounds with today's name for lost messages in place of the earlier ones."""
    return [name if bound in GUESSING_BOUNDS else bound for bound in bounds]


def add_unconfirmed_steps(protocol: Protocol, document: Mapping[str, Any]) -> Protocol:
    """Add the trace's guessed steps that the protocol cannot take. Return the same object if there are none."""
    if document["bounds"].keys().isdisjoint(GUESSING_BOUNDS):
        return protocol
    try:
        guessed_steps = _read_guessed_steps(protocol, document)
    except (LookupError, TypeError, ValueError) as error:
        raise UndecidedTraceError("a step that an earlier release guessed no longer fits the model") from error
    for key, transitions in guessed_steps.items():
        if not _can_replay(protocol, key, transitions):
            protocol = _add_step(protocol, key, transitions)
    return protocol


def _read_guessed_steps(protocol: Protocol, document: Mapping[str, Any]) -> dict[_StepKey, list[_Transition]]:
    transitions = defaultdict(list)
    for number, entry in enumerate(document["steps"]):
        if match := _GUESSED_ACTION.fullmatch(entry["action"]):
            parameters = protocol.action_named[match[1]].parameters
            arguments = tuple(parameter.domain.code_of(entry["parameters"][parameter.name]) for parameter in parameters)
            before, after = (from_json(protocol, state) for state in document["states"][number : number + 2])
            transitions[entry["action"], arguments].append((before, after))
    return transitions


def _can_replay(protocol: Protocol, key: _StepKey, transitions: Sequence[_Transition]) -> bool:
    if key not in protocol.step_numbers:
        return False
    step = protocol.steps[protocol.step_numbers[key]]
    return all(enabled(step, before) and apply(protocol, step, before) == after for before, after in transitions)


def _add_step(protocol: Protocol, key: _StepKey, transitions: Sequence[_Transition]) -> Protocol:
    """Add a fault that has just these transitions. It replaces any step of today's with that name and arguments."""
    name, arguments = key
    written_name = name.rpartition("__")[0]
    describe = partial(_describe_step, written_name)
    action = replace(protocol.action_named[written_name], name=name, describe=describe, draws=None)
    action = replace(action, fairness=None, _is_fault=True, _is_copied=True)
    actions = {**protocol.action_named, name: action}

    guards = []
    values: dict[Cell, ex.Expr] = {}
    for before, after in transitions:
        is_before = ex.conjunction(ex.equal(cell.read(), _get_value(cell, before)) for cell in protocol.cells)
        guards.append(is_before)
        for cell in protocol.cells:
            if before[cell.number] != after[cell.number]:
                values[cell] = ex.choose(is_before, _get_value(cell, after), values.get(cell, cell.read()))
    updates = (Update(cell.number, values[cell], None, proved=False) for cell in protocol.cells if cell in values)
    number = protocol.step_numbers.get(key, len(protocol.steps))
    step = Step(number, name, arguments, (Condition(ex.disjunction(guards), None),), tuple(updates))
    steps = (*protocol.steps[:number], step, *protocol.steps[number + 1 :])
    # `cut_step` would describe the step by today's rules.
    return replace(
        protocol,
        actions=tuple(actions.values()),
        steps=steps,
        _presentation=replace(protocol._presentation, cut_step=None),
    )


def _get_value(cell: Cell, state: State) -> ex.Expr:
    return ex.constant(state[cell.number], cell.domain.sort)


def _describe_step(action: str, _before: Any, _after: Any, /, *arguments: Any, **keywords: Any) -> str:
    return f"Unconfirmed: {action}({', '.join(map(str, (*arguments, *keywords.values())))}) loses a message."
