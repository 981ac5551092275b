"""What the parameters of an action range over. A message becomes one parameter for each of its key fields."""

from __future__ import annotations

import inspect
import re
from collections.abc import Mapping
from contextlib import suppress
from functools import wraps
from typing import TypeAlias, cast

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language._internal.message_values import received
from tidegauge.model.language._internal.messages import Kind, Messages, as_held
from tidegauge.model.language._internal.sets import MOST_SUBSETS
from tidegauge.model.language._internal.source_location import definition
from tidegauge.model.language._internal.subsets import Subsets
from tidegauge.model.language._internal.typed import as_domain, is_struct
from tidegauge.model.language.domains import Domain, Map, Record, Scalar, Sequence, Set
from tidegauge.model.language.marks import Function
from tidegauge.model.language.protocol import Parameter

_NAME_A_DOMAIN = (
    "Annotate it with a scalar domain of its module or a Set of one, or name the domain in protocol(domains={...})"
)
#: The parameters of a function after the state, as it declares them.
Declared: TypeAlias = Mapping[str, Scalar | Kind]


def flat_parameters(function: Function, declared: Declared) -> tuple[Parameter, ...]:
    """List one parameter for each scalar, and for each key field of a message."""
    found = [each for pair in declared.items() for each in flattened(*pair)]
    for name in (each.name for each in found if [other.name for other in found].count(each.name) > 1):
        what = f"the parameter {name!r} of {function.__name__} is also the key field of a message"
        raise ModelError(what, where=definition(function), instead="Rename it")
    return tuple(found)


def flattened(name: str, domain: Scalar | Kind) -> list[Parameter]:
    if isinstance(domain, Kind):
        return [Parameter(f"{name}_{key}", each) for key, each in domain.keys.items()]
    return [Parameter(name, domain)]


def messages_of(declared: Declared) -> dict[str, Kind]:
    return {name: each for name, each in declared.items() if isinstance(each, Kind)}


def flat_names(names: tuple[str, ...] | None, declared: Declared) -> tuple[str, ...] | None:
    """Give `fair_each` with the parameters for its key fields in place of each message. Under `per_pair`, fairness is
    for the pair. Fairness for each slot would rule out the runs that deliver in order."""
    messages = messages_of(declared)
    if names is None and any(kind.per_pair for kind in messages.values()):
        names = tuple(declared)
    keys = {name: [f"{name}_{key}" for key in kind.address] for name, kind in messages.items()}
    return names and tuple(each for name in names for each in keys.get(name, [name]))


def with_messages(function: Function, declared: Declared, is_action: bool = True) -> Function:
    """Make it a function of the flattened parameters. An action then requires that its messages are there. A condition
    with an action's parameters requires nothing."""

    @wraps(function)
    def regrouped(state: object, *arguments: object, **rules: object) -> object:
        rest = iter(arguments)
        given = [
            received(state, each, tuple(next(rest) for _ in each.keys), is_action)
            if isinstance(each, Kind)
            else next(rest)
            for each in declared.values()
        ]
        return function(state, *given, **rules)

    vars(regrouped)["takes_messages"] = True
    return regrouped if messages_of(declared) else function


def declared_by(function: Function, domains: Mapping[str, Scalar], variables: Mapping[str, Domain]) -> Declared:
    declared = list(inspect.signature(function).parameters.values())
    positional = [p for p in declared if p.kind is not inspect.Parameter.KEYWORD_ONLY]
    if not positional:
        raise ModelError(
            f"{function.__name__} does not take the state",
            where=definition(function),
            instead=f"Write def {function.__name__}(state, ...)",
        )
    found = {p.name: _domain(function, p, domains) for p in positional[1:]}
    return found | {name: as_held(kind, variables) for name, kind in messages_of(found).items()}


def _domain(function: Function, parameter: inspect.Parameter, domains: Mapping[str, Scalar]) -> Scalar | Kind:
    annotation = parameter.annotation
    found = _named(annotation, function, domains) if isinstance(annotation, str) else annotation
    kinds = is_struct(found) and vars(found)["__kinds__"]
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
