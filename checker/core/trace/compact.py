"""Reads and writes steps as text, and the compact trace files (schema `tidegauge/steps/1`) that consist of such steps.

The shipped counterexamples are stored in this form. A file names the model as a full trace file does, and lists steps
such as `write(leader=A)`, one on a line. It has no states and no model hash, so it stays the same when the model
changes elsewhere. Its key `start` is the index of the initial state, if that is not the first.
"""

from __future__ import annotations

import json
import re
from typing import Any, Final

from tidegauge.checker.core.trace.trace import Trace, replay
from tidegauge.checker.migrations.calls import upgrade_texts
from tidegauge.model.errors import StaleTraceError, TraceError, UsageError, nearest
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.messages.messages import OVERTAKES
from tidegauge.model.language.protocol import Predicate, Protocol, Step

SCHEMA: Final = "tidegauge/steps/1"
#: The keys of a full trace file that replay computes.
DERIVED: Final = ("model_hash", "states", "failing")
_ARGUMENT: Final = r"\w+=\w+"
_FILLER: Final = r" |\( *\)"  # what may be left out of a step's name


def render(trace: Trace, document: dict[str, Any]) -> str:
    """Return the compact text of a trace. `document` is its full JSON form."""
    header = {key: value for key, value in document.items() if key not in (*DERIVED, "steps")} | {"schema": SCHEMA}
    if start := trace.protocol.initial.index(trace.states[0]):
        header["start"] = start
    # The JSON is laid out by hand, so that each key and each step takes exactly one line.
    lines = [f" {json.dumps(key)}: {json.dumps(value)}," for key, value in header.items()]
    steps = ",\n".join(f"  {json.dumps(step_text(trace.protocol, step))}" for step in trace.steps)
    return "\n".join(["{", *lines, ' "steps": [', steps, " ]", "}\n"])


def run_of(trace: Trace) -> tuple[str, ...]:
    """Return the steps of a trace as text, such as `write(leader=A)`."""
    return tuple(step_text(trace.protocol, step) for step in trace.steps)


def sort_step_arguments(protocol: Protocol, text: str) -> str:
    """Put the arguments of a step in the order in which `step_text` has them. Any other text stays as it is."""
    call = re.fullmatch(r"(.*?)\b(\w+)\s*\((.*)\)(.*)", text.strip())
    if not call or call[2] not in protocol.action_named:
        return text
    opening, action, argument_text, ending = call.groups()
    positions = {parameter.name: index for index, parameter in enumerate(protocol.action_named[action].parameters)}
    arguments = re.split(r",\s*(?=\w+\s*=)", argument_text.strip())  # only before `name=`, since a set has commas too
    # Arguments with unknown names go last.
    arguments.sort(key=lambda argument: positions.get(argument.partition("=")[0].strip(), len(positions)))
    return f"{opening}{action}({', '.join(arguments)}){ending}"


def parse_step(protocol: Protocol, text: str) -> Step:
    """Find the step that a text names, as a report or a stored trace does, whatever its spaces and order of arguments.

    Raises `UsageError` if there is none. The protocol also lacks steps whose arguments alone make the guard false.
    """
    sorted_text = sort_step_arguments(protocol, text)
    steps = {name_step(protocol, step): step for step in protocol.steps}
    stored_steps = {step_text(protocol, step): step for step in protocol.steps}
    for name, step in (*stored_steps.items(), *steps.items()):
        if re.sub(_FILLER, "", name) == re.sub(_FILLER, "", sorted_text):
            return step

    action = text.partition("(")[0].strip()
    action_steps = [name for name, step in steps.items() if step.action == action]
    # A step that receives from a queue says how many older messages it overtakes, but omits that argument if it is 0.
    if default_argument := re.search(rf"\w+_{OVERTAKES}=0\b", text):
        suggestion = f"Leave out {default_argument[0]}"
    elif action in protocol.action_named and not action_steps:
        suggestion = f"No state allows any step of {action}"
    else:
        # Prefer a step that shares an argument, so that the suggestion does not swap two roles.
        typed_arguments = {*re.findall(_ARGUMENT, text.replace(" ", ""))}
        similar_steps = [name for name in action_steps if typed_arguments.intersection(re.findall(_ARGUMENT, name))]
        suggestion = nearest(sorted_text, similar_steps or action_steps or steps)
    raise UsageError(f"{text!r} is not a possible step at these bounds", instead=suggestion)


def replayed(document: dict[str, Any], protocol: Protocol, predicate: Predicate) -> Trace:
    """Replay a compact document, and return its trace.

    Raises `TraceError` unless it is a counterexample in this protocol, or a walk taken by hand, which may end anywhere.
    """
    texts = document["steps"]
    start = document.get("start", 0)
    # A counterexample to liveness may end in a cycle, which returns to the state with this index.
    loop = document.get("loop")
    if not isinstance(texts, list) or not all(isinstance(text, str) for text in texts):
        raise TraceError("steps is not a list of strings")
    if type(start) is not int or not 0 <= start < len(protocol.initial):
        raise TraceError(f"start is {start!r}, which is not the index of an initial state")
    if loop is not None and (type(loop) is not int or not 0 <= loop <= len(texts)):
        raise TraceError(f"loop is {loop!r}, which is not the index of a state")
    steps = {step_text(protocol, step): step for step in protocol.steps}
    texts = [sort_step_arguments(protocol, text) for text in texts]
    if not steps.keys() >= {*texts}:
        texts = upgrade_texts(protocol, protocol.initial[start], texts)
    for position, text in enumerate(texts, start=1):
        if text not in steps:
            raise TraceError(f"step {position}, {text!r}, is not a step of the model", instead=nearest(text, steps))
    trace = replay(protocol, predicate, protocol.initial[start], [steps[text] for text in texts], loop)
    if not (trace.is_counterexample or trace.is_walk):
        raise StaleTraceError(f"the steps still apply, but {predicate.name} holds after them")
    return trace
