"""What the parameters of an action range over. A message becomes one parameter for each of its key fields."""

from __future__ import annotations

import inspect
import re
from collections.abc import Mapping
from contextlib import suppress
from functools import wraps
from typing import cast

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language._internal.message_values import received
from tidegauge.model.language._internal.messages import Kind, Messages
from tidegauge.model.language._internal.sets import MOST_SUBSETS
from tidegauge.model.language._internal.source_location import definition
from tidegauge.model.language._internal.subsets import Subsets
from tidegauge.model.language._internal.typed import as_domain, is_struct
from tidegauge.model.language.domains import Map, Record, Scalar, Sequence, Set
from tidegauge.model.language.marks import Function
from tidegauge.model.language.protocol import Parameter

_NAME_A_DOMAIN = (
    "Annotate it with a scalar domain of its module or a Set of one, or name the domain in protocol(domains={...})"
)


def flattened(name: str, domain: Scalar | Kind) -> list[Parameter]:
    if isinstance(domain, Kind):
        return [Parameter(f"{name}_{key}", each) for key, each in domain.keys.items()]
    return [Parameter(name, domain)]


def messages_of(function: Function, domains: Mapping[str, Scalar]) -> dict[str, Kind]:
    return {name: each for name, each in declared_by(function, domains).items() if isinstance(each, Kind)}


def flat_names(names: tuple[str, ...] | None, messages: Mapping[str, Kind]) -> tuple[str, ...] | None:
    """With the parameters for its key fields in place of each message."""
    keys = {name: [each.name for each in flattened(name, kind)] for name, kind in messages.items()}
    return names and tuple(each for name in names for each in keys.get(name, [name]))


def with_messages(action: Function, domains: Mapping[str, Scalar], condition: Function | None = None) -> Function:
    """The action as a function of `parameters_of`, which requires that its messages are there. Or likewise a
    `condition` with the action's parameters, which requires nothing."""
    declared, function = declared_by(action, domains).values(), condition or action

    @wraps(function)
    def regrouped(state: object, *arguments: object, **rules: object) -> object:
        rest = iter(arguments)
        given = [
            received(state, each, tuple(next(rest) for _ in each.keys), condition is None)
            if isinstance(each, Kind)
            else next(rest)
            for each in declared
        ]
        return function(state, *given, **rules)

    vars(regrouped)["takes_messages"] = True
    return regrouped if any(isinstance(each, Kind) for each in declared) else function


def declared_by(function: Function, domains: Mapping[str, Scalar]) -> dict[str, Scalar | Kind]:
    declared = list(inspect.signature(function).parameters.values())
    positional = [p for p in declared if p.kind is not inspect.Parameter.KEYWORD_ONLY]
    if not positional:
        raise ModelError(
            f"{function.__name__} does not take the state",
            where=definition(function),
            instead=f"Write def {function.__name__}(state, ...)",
        )
    return {p.name: _domain(function, p, domains) for p in positional[1:]}


def _domain(function: Function, parameter: inspect.Parameter, domains: Mapping[str, Scalar]) -> Scalar | Kind:
    annotation = parameter.annotation
    found = _named(annotation, function, domains) if isinstance(annotation, str) else annotation
    kinds = vars(found)["__kinds__"] if is_struct(found) else ()
    found = kinds[0] if kinds else as_domain(found)
    if isinstance(found, Scalar | Kind):
        return found
    if isinstance(found, Messages):
        what = f"the parameter {parameter.name!r} of {function.__name__} names no kind of message"
        raise ModelError(what, where=definition(function), instead=f"Add one: .{', .'.join(found.fields)}")
    if isinstance(found, Set):
        if found.element.size >= MOST_SUBSETS.bit_length():
            what = f"the parameter {parameter.name!r} of {function.__name__} has more than {MOST_SUBSETS:,} values"
            raise ModelError(what, where=definition(function), instead="Use a smaller domain for its members")
        return Subsets(found.element)
    if isinstance(found, Map | Record | Sequence):
        raise ModelError(
            f"the parameter {parameter.name!r} of {function.__name__} is a {type(found).__name__}, not a scalar",
            where=definition(function),
            instead="Take a scalar or a Set for each part",
        )
    shown = "nothing" if annotation is inspect.Parameter.empty else repr(annotation)
    raise ModelError(
        f"the parameter {parameter.name!r} of {function.__name__} is annotated with {shown}, which is not a domain",
        where=definition(inspect.unwrap(function)),
        instead=nearest(str(annotation), domains) if domains else _NAME_A_DOMAIN,
    )


def _named(name: str, function: Function, domains: Mapping[str, Scalar]) -> object:
    if name in domains:
        return domains[name]
    if inner := re.fullmatch(r"Set\((\w+)\)", name):
        element = as_domain(_named(inner[1], function, domains))
        return Set(element) if isinstance(element, Scalar) else None
    if inner := re.fullmatch(r"(\w+)\.(\w+)", name):
        messages = _named(inner[1], function, domains)
        return messages._kinds.get(inner[2]) if isinstance(messages, Messages) else None
    for each in (function, inspect.unwrap(function)):  # a wrapper has the annotations of what it wraps
        for scope in (inspect.getclosurevars(each).nonlocals, each.__globals__):
            if name in scope:
                return cast(object, scope[name])
    with suppress(Exception):  # a postponed type, such as `Node | None`
        return cast(object, eval(name, inspect.unwrap(function).__globals__, domains))
    return None
