"""Takes the steps of a stored trace in CPython, so that `print` and a debugger see its values.

`cli/replay.py` calls this for `--python`. Whether the trace is still a counterexample is for the evaluator to say.
"""

from __future__ import annotations

import inspect
from bdb import BdbQuit
from collections.abc import Callable
from copy import deepcopy
from functools import partial
from pathlib import Path
from typing import Any

from tidegauge.checker.commands.debug.steps import (
    Refused,
    convert_error,
    describe_step,
    find_action,
    load_design,
    make_waiting_actions,
    report_refusal,
    take_step,
)
from tidegauge.checker.core.trace.error_run import FAILING_STEP
from tidegauge.checker.core.trace.trace import Trace
from tidegauge.checker.core.trace.trace_file import INVARIANT, WITNESS, StoredTrace, read_trace_document, to_document
from tidegauge.checker.spec import Known, spec_for_trace
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.keys import EDITED_PREFIX, UNDONE_PREFIX
from tidegauge.checker.spec.user_protocol import UserSource
from tidegauge.model.errors import ModelError, TidegaugeError, TraceError, UsageError
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.runtime.design import Design
from tidegauge.model.runtime.domains import List, Map, Record, Set
from tidegauge.model.runtime.messages import MessageKind
from tidegauge.model.runtime.waiting import WaitingActions


class _UndoneShortcutError(UsageError):
    """A step of the run is none of the design's, because it undoes a shortcut."""

    def __init__(self, trace: Trace, number: int) -> None:
        protocol = trace.protocol
        step = trace.steps[number - 1]
        cut = protocol._presentation.cut_step and protocol._presentation.cut_step(
            step, *trace.states[number - 1 : number + 1]
        )
        super().__init__(
            f"in step {number}, the run leaves your design's own steps here",
            where=(cut and cut.place) or protocol.action_named[step.action].place,
            why=f"It undoes a shortcut: {trace.sentences()[number - 1]}",
            instead="See the rest with explain --full",
        )


def replay_in_python(path: Path, known: Known, stored: StoredTrace | None, show: Callable[[str], None]) -> None:
    """Take the steps, and `show` each before it runs. `stored` is None if the evaluator no longer confirms the trace.

    It is also None for a run to a model error. Both run as far as they can. For a confirmed trace, it is a
    `ModelError` if Python does anything else. A run that undoes a shortcut is followed as long as its steps are the
    design's own, and then ends with a `UsageError`.
    """
    document = to_document(stored.trace, stored.spec) if stored else read_trace_document(path)
    spec = stored.spec if stored else spec_for_trace(document, known)
    if FAILING_STEP in document:
        document["steps"].append(document[FAILING_STEP])
    source = spec.protocol_source
    instead = "Leave out --python, or see the values with explain --full"
    if not isinstance(source, UserSource) or traits_of(source).is_shipped:
        raise UsageError(
            "--python runs a machine or a typed protocol, and not a policy or the full model", instead=instead
        )
    bounds = {name: value for name, value in source.bounds().items() if not name.startswith(UNDONE_PREFIX)}
    load = partial(load_design, source.path, source.function, bounds)
    # A trace does not name the arguments of its initial state, and the search for them must not stop in the debugger.
    silent_design = load(print=_ignore_call, breakpoint=_ignore_call)
    try:
        start = _find_initial_arguments(silent_design, document["states"][0])
        design = load()
        _take_steps(design, make_waiting_actions(design, bounds), start, document, show, stored)
    except (BdbQuit, SystemExit):  # since Python 3.14, pdb quits with `sys.exit`
        pass
    except _UndoneShortcutError:
        raise
    except Exception as error:
        problem = error if isinstance(error, TidegaugeError) else convert_error(error, source.path)
        if stored:
            why = "The checker confirms this trace, but --python cannot follow it"
            raise ModelError(
                problem.what, where=problem.where, why=why, instead="See its values with explain --full"
            ) from error
        show(str(problem))


def _ignore_call(*_arguments: Any, **_keywords: Any) -> None:
    pass


def _find_initial_arguments(design: Design, first_state: Any) -> dict[str, Any]:
    for arguments, state in design.list_successors(design.initial):
        if matches_json(design.domain, state, first_state):
            return arguments
    raise TraceError("the trace starts in none of the file's initial states")


def _take_steps(
    design: Design,
    waiting_actions: WaitingActions,
    start: dict[str, Any],
    document: dict[str, Any],
    show: Callable[[str], None],
    stored: StoredTrace | None,
) -> None:
    show(f"  0  {describe_step(design.initial, start)}")
    take_step(design, design.initial, start, design.state)
    before = design.state
    for number, step in enumerate(document["steps"], start=1):
        before = deepcopy(design.state)
        try:
            _take_stored_step(design, waiting_actions, number, step, show, stored)
            if stored and not matches_json(design.domain, design.state, document["states"][number]):
                raise TraceError(f"step {number} leads to another state in Python")
        except (Refused, TraceError, UsageError) as error:
            if stored and any(name.startswith(UNDONE_PREFIX) for name in stored.spec.all_bounds()):
                raise _UndoneShortcutError(stored.trace, number) from error
            raise
    name = document.get(INVARIANT) or document.get(WITNESS, "")
    if function := design.properties.get(name) or design.properties.get(name.removeprefix(EDITED_PREFIX)):
        is_of_steps = list(inspect.signature(function).parameters)[1:2] == ["after"]
        result = function(before, design.state) if is_of_steps else function(design.state)
        show(f"{function.__name__} returns {result}.")


def _take_stored_step(
    design: Design,
    waiting_actions: WaitingActions,
    number: int,
    step: dict[str, Any],
    show: Callable[[str], None],
    stored: StoredTrace | None,
) -> None:
    if waiting_actions.has_step(step["action"]):
        text = (
            name_step(stored.trace.protocol, stored.trace.steps[number - 1])
            if stored
            else get_written_name(step["action"])
        )
        show(f"{number:3}  {text}")
        with report_refusal(text):
            waiting_actions.take_step(step["action"], step["parameters"])
    else:
        action = find_action(design, step["action"])
        show(f"{number:3}  {describe_step(action, step['parameters'])}")
        take_step(design, action, step["parameters"], design.state)
    waiting_actions.end_stopped()


def matches_json(domain: Any, value: Any, data: Any) -> bool:
    """Compare a value with its form in a trace. Ignore the fields that only one side has, as after an edit."""
    match domain:
        case Record(_, fields):
            return all(matches_json(fields[name], getattr(value, name), data[name]) for name in fields.keys() & data)
        case Map(keys, entry):
            # A trace lists every key in order, under a label such as m0, and has null for an absent key.
            return matches_json(List(entry, len(keys)), [*map(value.get, keys)], data.values())
        case MessageKind(message):
            messages = sorted(value, key=lambda message: str(domain.read_key(vars(message))))
            stored_messages = sorted(data, key=lambda fields: str(domain.read_key(fields)))
            return matches_json(List(message, len(data)), messages, stored_messages)
        case List(element) | Set(element):
            return len(value) == len(data) and all(map(partial(matches_json, element), value, data))
    return bool(value == data)
