"""Rewrites the steps of a trace of release fe1738d7, in which all calls at one await between two actors shared a queue.

A step named a call by its place in that queue, and a new call or pause pushed out the oldest. Today each choice of the
action's parameters has a queue of its own. So this takes the steps in today's protocol, and keeps the old queues beside
it. A message that was pushed out may now stay, and no later step takes it:

    old step                  old queue    today's step                     today's queues
    start(to=B), start(to=C)  [C]          the same                         [B], [C]
    handle()                  []           handle(m_to=C)                   [B], []

Nothing here is trusted, since the caller replays the result.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator
from typing import Any, Final

from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.user_protocol import EXTRA_PER_PAIR
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.calls.roles import CALLS, MESSAGE, WAITING_CALLS
from tidegauge.model.language.calls.wording import format_call
from tidegauge.model.language.evaluate import apply, enabled, step_text
from tidegauge.model.language.messages.messages import OVERTAKES, Kind
from tidegauge.model.language.messages.traffic import Letter, count_messages, parameters
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.show import to_json

_POSITION: Final = f"{MESSAGE}_{OVERTAKES}"
#: A kind of message, and the keys of one of its queues.
_Queue = tuple[Kind, tuple[int, ...]]


def upgrade_trace(document: dict[str, Any], spec: Spec, can_resize: bool) -> tuple[dict[str, Any], Spec] | None:
    """Return a full trace file in today's form, or None if it is not in the old form.

    If a pause pushed out another of the same queue, both must now wait, and the returned spec has room for that.
    """
    protocol = spec.full_protocol()
    if CALLS not in protocol.variables or not all(isinstance(document.get(key), list) for key in ("steps", "states")):
        return None
    bounds = spec.used_bounds()
    bound = WAITING_CALLS if WAITING_CALLS in document["bounds"] or not spec._is_machine else EXTRA_PER_PAIR
    starts = (state for state in protocol.initial if [to_json(protocol, state)] == document["states"][:1])
    added_room = bounds.get(bound, 0) - document["bounds"].get(bound, 0 if spec._is_machine else bounds.get(bound, 0))
    run = _OldRun(protocol, next(starts, protocol.initial[0]), added_room)
    # A message that stays could be what makes progress, so a counterexample to liveness must lose it.
    is_about_runs = document.get("invariant") not in (None, *(invariant.name for invariant in protocol.invariants))
    upgraded = {**document, "steps": [], "states": document["states"][:1]}
    for number, entry in enumerate(document["steps"]):
        if not (step := run.take_step(entry)):
            return None
        steps = [step, *run.lose_pushed_out()] if is_about_runs else [step]
        upgraded["steps"] += (_format_entry(protocol, step) for step in steps)
        upgraded["states"] += document["states"][number + 1 : number + 2] * len(steps)
        if document.get("loop") == number + 1:
            upgraded["loop"] = len(upgraded["steps"])
    if "failing_step" in document and (step := run.take_step(document["failing_step"])):
        upgraded["failing_step"] = _format_entry(protocol, step)
    if run.lacks_room and can_resize:
        return upgrade_trace(document, spec._resized({bound: bounds.get(bound, 0) + 1}), can_resize)
    return upgraded, spec


def upgrade_texts(protocol: Protocol, start: State, texts: list[str]) -> list[str]:
    """Return steps such as those under `violated_by` in today's form. Any other text stays as it is."""
    if CALLS not in protocol.variables:
        return texts
    run = _OldRun(protocol, start)
    return [step_text(protocol, step) if (step := run.take_step(text)) else text for text in texts]


def _format_entry(protocol: Protocol, step: Step) -> dict[str, Any]:
    arguments = zip(protocol.action_named[step.action].parameters, step.arguments, strict=True)
    values = {parameter.name: parameter.domain.to_json(code) for parameter, code in arguments}
    return {"action": step.action, "parameters": values}


def _get_queue(message: Letter) -> _Queue:
    return message.kind, message.key[:-1]


class _OldRun:
    """Takes old steps in today's protocol, whose queues are `added_room` longer than the old ones were."""

    def __init__(self, protocol: Protocol, state: State, added_room: int = 0) -> None:
        self._protocol = protocol
        self._state = state
        self._added_room = added_room
        self._empty_cells = {cell.number: state[cell.number] for cell in protocol.cells if cell.path.names[0] == CALLS}
        #: For each old queue, today's queue of each of its messages. Those are the newest messages there.
        self._old_queues: dict[_Queue, list[_Queue]] = defaultdict(list)
        self._has_failed = False
        #: Whether a step has failed only because it would pause at a full queue.
        self.lacks_room = False

    def take_step(self, entry: object) -> Step | None:
        """Return today's step for an old one, as text or as JSON. Once a step has failed, only the name has to fit."""
        name = entry.get("action") if isinstance(entry, dict) else str(entry).partition("(")[0]
        steps = [step for step in self._protocol.steps if step.action == name]
        for step in steps:
            position = self._find_old_position(step)
            if position is not None and entry in self._list_old_forms(step, position):
                try:
                    self._has_failed = self._has_failed or not self._apply_step(step, position)
                except ModelFault:
                    self._has_failed = True
                return step
        return steps[0] if steps and self._has_failed else None

    def lose_pushed_out(self) -> Iterator[Step]:
        """Take and yield the loss of each request or response that an old queue no longer has."""
        for queue, count in self._count_messages(self._state).items():
            kind, keys = queue
            if kind.is_lossy and count > self._get_old_queue(queue).count(queue):
                step = self._protocol.steps[self._protocol.step_numbers[f"lose_{kind.name}", (*keys, 0)]]
                self._state = apply(self._protocol, step, self._state)
                yield step

    def _get_old_queue(self, queue: _Queue) -> list[_Queue]:
        kind, keys = queue
        return self._old_queues[kind, keys[: len(keys) - len(kind.choice_keys)]]

    def _count_messages(self, state: State) -> Counter[_Queue]:
        messages = Counter(count_messages(self._protocol, state)).elements()
        return Counter(_get_queue(message) for message in messages if message.kind.is_derived)

    def _find_message(self, step: Step) -> Letter | None:
        message = parameters(self._protocol, step, self._state).get(MESSAGE)
        return message if message and message.kind.is_derived else None

    def _find_old_position(self, step: Step) -> int | None:
        """Return the place in the old queue of the message that the step takes, or None if it has no such place."""
        if not (message := self._find_message(step)):
            return 0
        queue = _get_queue(message)
        positions = [position for position, other in enumerate(self._get_old_queue(queue)) if other == queue]
        pushed_out_count = self._count_messages(self._state)[queue] - len(positions)
        return dict(enumerate(positions, start=pushed_out_count)).get(message.key[-1])

    def _list_old_forms(self, step: Step, position: int) -> tuple[object, ...]:
        entry = _format_entry(self._protocol, step)
        texts = dict(self._protocol.arguments(step))
        if message := self._find_message(step):
            for key in message.kind.choice_keys:
                del entry["parameters"][f"{MESSAGE}_{key}"], texts[f"{MESSAGE}_{key}"]
            entry["parameters"][_POSITION] = position
            texts.pop(_POSITION, None)
            if position:
                texts[_POSITION] = str(position)
        return entry, format_call(step.action, texts)

    def _apply_step(self, step: Step, position: int) -> bool:
        """Return whether the step is enabled. What it sends shows in a state that has no calls but the one it takes."""
        message = self._find_message(step)
        other_cells = {
            cell: code for cell, code in self._empty_cells.items() if not message or cell not in message.cells
        }
        bare_state = tuple(other_cells.get(cell, code) for cell, code in enumerate(self._state))
        if not enabled(step, self._state):
            self.lacks_room = enabled(step, bare_state)
            return False
        if message:
            del self._get_old_queue(_get_queue(message))[position]
        for queue in self._count_messages(apply(self._protocol, step, bare_state)):
            old_queue = self._get_old_queue(queue)
            old_queue[:] = [*old_queue, queue][self._added_room - queue[0].per_pair :]
        self._state = apply(self._protocol, step, self._state)
        counts = self._count_messages(self._state)
        for old_queue in self._old_queues.values():  # a broker's stop empties its queues
            old_queue[:] = [queue for queue in old_queue if counts[queue]]
        return True
