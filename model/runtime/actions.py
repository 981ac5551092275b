"""Calls a design's actions with the arguments of a step, and defines the actions that a network adds."""

from __future__ import annotations

import inspect
from collections.abc import Iterator, Mapping
from copy import deepcopy
from itertools import product
from operator import attrgetter
from typing import Any

from tidegauge.model.runtime.coroutines import finish
from tidegauge.model.runtime.domains import Record, Scalar, read_domain
from tidegauge.model.runtime.language import Declaration, FalseGuard
from tidegauge.model.runtime.messages import MessageKind, has_fields


class Action:
    """An action with the domains of its `parameters`. `kinds` has the kinds of message by paths such as "net.vote".

    As in a scenario, a message `m` becomes a parameter for each field of its key, such as `m_sender`, and under
    `per_pair` also `m_overtakes`. A step may name the message's other fields too.
    """

    def __init__(self, function: Any, kinds: Mapping[str, MessageKind], declaration: Declaration) -> None:
        self.name: str = function.__name__
        self.function = function
        self.parameters: dict[str, Any] = {}
        #: The domains of the arguments that a step may omit.
        self.optional: dict[str, Any] = {}
        self._messages: dict[str, tuple[str, MessageKind]] = {}
        self._mechanisms = {}
        _, *parameters = inspect.signature(function, locals=declaration.domains, eval_str=True).parameters.values()
        for parameter in parameters:
            if parameter.kind is parameter.KEYWORD_ONLY:
                self._mechanisms[parameter.name] = declaration.mechanisms[parameter.name]
            else:
                self._add_parameter(parameter.name, read_domain(parameter.annotation), kinds)

    def _add_parameter(self, name: str, domain: Any, kinds: Mapping[str, MessageKind]) -> None:
        if not isinstance(domain, Record):
            self.parameters[name] = domain
            return
        paths = [path for path, kind in kinds.items() if kind.message is domain]
        if len(paths) != 1:
            raise TypeError(f"the parameter {name} of {self.name} is a Struct. Make it the kind of one MessageSet")
        kind = kinds[paths[0]]
        self._messages[name] = paths[0], kind
        for field_name, field in domain.fields.items():
            if field_name in kind.keys:
                self.parameters[f"{name}_{field_name}"] = field
            if field_name not in kind.keys or field.make_default() == field.highest:
                self.optional[f"{name}_{field_name}"] = field
        if kind.per_pair:
            self.parameters[f"{name}_overtakes"] = self.optional[f"{name}_overtakes"] = Scalar(range(kind.per_pair))

    def list_choices(self, /, **fixed: Any) -> Iterator[dict[str, Any]]:
        """Yield the arguments of each step that has the fixed ones."""
        names = [name for name in self.parameters if name not in fixed]
        for values in product(*(self.parameters[name].values for name in names)):
            yield self.convert_arguments(dict(zip(names, values, strict=True)) | fixed)

    def convert_arguments(self, arguments: Mapping[str, Any]) -> dict[str, Any]:
        domains = self.parameters | self.optional
        required = [name for name in self.parameters if name not in self.optional]
        if not set(required) <= arguments.keys() <= domains.keys():
            raise TypeError(f"the arguments do not fit. Write {self.name}({', '.join(f'{n}=…' for n in required)})")
        return {name: domains[name].convert(value) for name, value in arguments.items()}

    def bind(self, state: Any, arguments: Mapping[str, Any]) -> dict[str, Any]:
        """Return the arguments of the function, with the oldest message that matches for each of its messages."""
        keywords = dict(arguments)
        for name, (path, kind) in self._messages.items():
            fields = {field: domain.make_default() for field, domain in kind.keys.items()}
            for field in kind.message.fields:
                if f"{name}_{field}" in keywords:
                    fields[field] = keywords.pop(f"{name}_{field}")
            messages = attrgetter(path)(state).list_with_key(fields)
            if (position := keywords.pop(f"{name}_overtakes", None)) is not None:
                messages = messages[position : position + 1]
            keywords[name] = next((message for message in messages if has_fields(message, fields)), None)
            if keywords[name] is None:
                raise FalseGuard(f"{path} has no such message")
        return keywords

    def run(self, state: Any, arguments: Mapping[str, Any]) -> None:
        """Change the state, or raise `FalseGuard`, perhaps after some assignments."""
        result = self.function(state, **self.bind(state, arguments), **self._mechanisms)
        if inspect.iscoroutine(result):
            finish(result, state)


def make_network_actions(path: str, kind: MessageKind) -> Iterator[Any]:
    """Yield the functions `lose_KIND` and `duplicate_KIND`, as far as the kind has those faults."""

    def lose(state: Any, m: Any) -> None:
        attrgetter(path)(state).discard(m)

    def duplicate(state: Any, m: Any) -> None:
        messages = attrgetter(path)(state)
        if messages.list_with_key(vars(m)) != [m]:
            raise FalseGuard("the message already has a copy")
        messages.replace_with_key(vars(m), [m, deepcopy(m)])

    for function, is_present in ((lose, kind.is_lossy), (duplicate, kind.is_duplicating)):
        if is_present:
            function.__name__ += f"_{path.partition('.')[2]}"
            function.__annotations__ = {"m": kind.message}
            yield function
