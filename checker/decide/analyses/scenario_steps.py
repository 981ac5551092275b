"""Reads the steps of a scenario for `scenarios.py`, which may describe a message by any of its fields.

A protocol's step has only the keys of a message as arguments, such as `m_sender`. Other fields, such as `m_epoch`,
depend on the state. So `take(m_sender=A, m_epoch=1)` means the step that takes A's oldest message with that epoch.
The keys that have a waiting action's parameters may be left out too.
"""

from __future__ import annotations

import re

from tidegauge.checker.core.trace.compact import parse_step
from tidegauge.model.errors import UsageError
from tidegauge.model.language.calls.wording import is_unanswered, list_deliveries
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.messages.traffic import parameters
from tidegauge.model.language.protocol import Action, Protocol, State, Step
from tidegauge.model.language.values.trees import show_value, shown_message


class ScenarioStep:
    """A step as the user has written it. Raises `UsageError` if the protocol has no such step."""

    def __init__(self, protocol: Protocol, text: str) -> None:
        self.text = text
        self._protocol = protocol
        #: The values of the fields that are no arguments of the step, without spaces.
        self._fields: dict[str, str] = {}
        #: The keys that the text leaves out, for which any value fits.
        self._open_keys: set[str] = set()
        call = re.fullmatch(r"(\w+)(?:\((.*)\))?", text.replace(" ", ""))
        if call and (action := protocol.action_named.get(call[1])):
            field_names = {
                f"{name}_{field}" for name, kind in action._messages.items() for field in (*kind.payload, *kind.ends)
            }
            field_names -= {parameter.name for parameter in action.parameters}
            arguments = []
            # A set has commas too, so split only before `name=`.
            for argument in re.split(r",(?=\w+=)", call[2] or ""):
                name, _, value = argument.partition("=")
                if name in self._fields:
                    raise UsageError(f"{text} names {name} twice", instead="Remove one")
                if name in field_names:
                    self._fields[name] = value.strip("\"'")
                else:
                    arguments.append(argument)
            if self._fields:
                text = f"{action.name}({', '.join(arguments)})"
            text = self._add_choice_keys(action, arguments) or text
            # Every message has its kind's fixed sender or receiver, so naming that changes nothing.
            ends = {
                (f"{name}_{end}", actor) for name, kind in action._messages.items() for end, actor in kind.ends.items()
            }
            self._fields = dict(self._fields.items() - ends)
        self._step = parse_step(protocol, text)
        self._is_in_words = not (call and call[1] in protocol.action_named)

    def _add_choice_keys(self, action: Action, arguments: list[str]) -> str:
        """Return the text of some step with these arguments, if they leave out a parameter of a waiting action."""
        values = dict(argument.partition("=")[::2] for argument in arguments if argument)
        keys = {f"{name}_{key}" for name, kind in action._messages.items() for key in kind.choice_keys}
        self._open_keys = keys - values.keys()
        for step in (step for step in self._protocol.steps if self._open_keys and step.action == action.name):
            texts = self._protocol.arguments(step).items()
            if values == {name: text.replace(" ", "") for name, text in texts if name not in self._open_keys}:
                return step_text(self._protocol, step)
        return ""

    def find_step(self, state: State) -> Step | None:
        """Return the step that takes the oldest message with the fields, or None if no such message is in flight."""
        return next(iter(self.list_steps(state)), None)

    def list_steps(self, state: State) -> list[Step]:
        if self._is_in_words:
            return [step for step in self._list_covered_steps() if self._has_messages(step, state)]
        if not (self._fields or self._open_keys):
            return [self._step]
        # The arguments omit `m_overtakes=0`, so any position in a queue fits, unless the user has given a position.
        wanted = {**self._protocol.arguments(self._step), **self._fields}
        wanted = {name: value for name, value in wanted.items() if name not in self._open_keys}
        steps = [step for step in self._protocol.steps if step.action == self._step.action]
        steps = [step for step in steps if wanted.items() <= self._list_values(step, state).items()]
        if self._fields:
            return steps
        # The text is about one place in each queue. If all those are empty, it is refused like any such step.
        names = self._protocol.arguments(self._step).keys()
        steps = [step for step in steps if self._protocol.arguments(step).keys() == names]
        return [step for step in steps if self._has_messages(step, state)] or [self._step]

    def _list_covered_steps(self) -> list[Step]:
        """Return the steps that have at least the name's endings. So `put for ask` covers a request that timed out."""
        protocol = self._protocol
        steps = list_deliveries(protocol, self._step)
        if is_unanswered(protocol.action_named[self._step.action]):
            steps = [step for step in steps if is_unanswered(protocol.action_named[step.action])]
        return [step for step in steps if protocol.arguments(self._step).items() <= protocol.arguments(step).items()]

    def _has_messages(self, step: Step, state: State) -> bool:
        return all(state[message.cells.start] for message in parameters(self._protocol, step, state).values())

    def _list_values(self, step: Step, state: State) -> dict[str, str]:
        """Return the step's arguments, and the other fields of those of its messages that are in flight."""
        values = dict(self._protocol.arguments(step))
        for name, message in parameters(self._protocol, step, state).items():
            copies = state[message.cells.start]
            if copies:
                kind = message.kind
                shown = shown_message(kind, message.codes)
                payload = {field: show_value(shown[field], kind.record.fields[field]) for field in kind.payload}
                for field, value in payload.items():
                    values[f"{name}_{field}"] = value.replace(" ", "")
        return values
