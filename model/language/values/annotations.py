"""Reads the annotations of an action's parameters, to find the finite set of values (the domain) of each.

`staging` and `symbolic/staging` turn an action into steps by running it for every choice of arguments, which must be
scalars. Take `def count(state, node: Node, m: Net.vote)`. `Net.vote` is a `Kind` of message, and the state stores such
messages in a table by their key fields, say `sender` and `term`. Then:

    declared_by          gives {"node": Node, "m": Net.vote}
    flatten_parameters   gives the scalar parameters node, m_sender and m_term
    with_messages        gives a function of those three, which looks the message up and calls `count`
    flat_names           turns ("m",) into ("m_sender", "m_term"), for an option that names parameters
"""

from __future__ import annotations

import inspect
import re
from collections.abc import Mapping
from contextlib import suppress
from functools import wraps
from typing import TypeAlias, cast

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language.domains import Domain, Map, Record, Scalar, Sequence, Set
from tidegauge.model.language.marks import Function
from tidegauge.model.language.messages.message_values import read_message_argument
from tidegauge.model.language.messages.messages import Kind, Messages, find_current_kind
from tidegauge.model.language.protocol import Parameter
from tidegauge.model.language.staging.source_location import definition
from tidegauge.model.language.values.sets import MOST_SUBSETS
from tidegauge.model.language.values.subsets import Subsets
from tidegauge.model.language.values.typed import as_domain, is_struct

_NAME_A_DOMAIN = (
    "Annotate it with a scalar domain of its module or a Set of one, or name the domain in protocol(domains={...})"
)
#: The parameters of a function after the state, each with its scalar domain or its kind of message.
DeclaredParameters: TypeAlias = Mapping[str, Scalar | Kind]


def flatten_parameters(function: Function, declared: DeclaredParameters) -> tuple[Parameter, ...]:
    """List one parameter for each scalar, and for each key field of a message."""
    parameters = [parameter for declaration in declared.items() for parameter in flattened(*declaration)]
    # A generated name such as `m_term` may clash with a parameter that the user wrote.
    names = [parameter.name for parameter in parameters]
    for name in names:
        if names.count(name) > 1:
            problem = f"the parameter {name!r} of {function.__name__} is also the key field of a message"
            raise ModelError(problem, where=definition(function), instead="Rename it")
    return tuple(parameters)


def flattened(name: str, domain: Scalar | Kind) -> list[Parameter]:
    """Return the scalar parameters that stand for one declared parameter."""
    if isinstance(domain, Kind):
        return [Parameter(f"{name}_{key}", key_domain) for key, key_domain in domain.keys.items()]
    return [Parameter(name, domain)]


def messages_of(declared: DeclaredParameters) -> dict[str, Kind]:
    return {name: domain for name, domain in declared.items() if isinstance(domain, Kind)}


def flat_names(names: tuple[str, ...] | None, declared: DeclaredParameters) -> tuple[str, ...] | None:
    """Flatten the parameter names in an action's option `fair_each`. None means all parameters.

    With `fair_each=("m",)`, a run is fair only if it neglects no value of `m` for ever.

    A `per_pair` kind keeps a queue for each sender and receiver, so `m` flattens to a sender, a receiver and a position
    in the queue. The position is left out here, even for None. A run that always delivers the oldest message never
    uses position 1, and must still count as fair.
    """
    messages = messages_of(declared)
    if names is None and any(kind.per_pair for kind in messages.values()):
        names = tuple(declared)
    # A kind's `address` is its key fields, without that position.
    keys = {name: [f"{name}_{key}" for key in kind.address] for name, kind in messages.items()}
    return names and tuple(flat_name for name in names for flat_name in keys.get(name, [name]))


def with_messages(function: Function, declared: DeclaredParameters, is_action: bool = True) -> Function:
    """Wrap a function so that it takes the flattened parameters, and is passed the messages that they identify.

    An action then requires that its messages are in the network. A condition with an action's parameters requires
    nothing.
    """

    @wraps(function)
    def call_with_messages(state: object, *arguments: object, **rules: object) -> object:
        remaining = iter(arguments)
        # A message takes one argument for each key field, and is read from the state's table at those keys.
        original_arguments = [
            read_message_argument(state, domain, tuple(next(remaining) for _ in domain.keys), is_action)
            if isinstance(domain, Kind)
            else next(remaining)
            for domain in declared.values()
        ]
        return function(state, *original_arguments, **rules)

    # If `staging` has no arguments for a condition, it checks that the function takes only the state. But a message
    # without key fields is a parameter that needs no argument. This flag switches that check off.
    vars(call_with_messages)["takes_messages"] = True
    return call_with_messages if messages_of(declared) else function


def declared_by(
    function: Function, domains: Mapping[str, Scalar], variables: Mapping[str, Domain]
) -> DeclaredParameters:
    """Return the domain of each positional parameter after the state."""
    parameters = list(inspect.signature(function).parameters.values())
    positional = [parameter for parameter in parameters if parameter.kind is not inspect.Parameter.KEYWORD_ONLY]
    if not positional:
        raise ModelError(
            f"{function.__name__} does not take the state",
            where=definition(function),
            instead=f"Write def {function.__name__}(state, ...)",
        )
    domain_by_name = {
        parameter.name: _find_parameter_domain(function, parameter, domains) for parameter in positional[1:]
    }
    # The annotation may say `Net.vote` while the variable is declared as `Net.per_pair(2)`, a copy in which `vote` has
    # other keys. The variable's version is the one that counts.
    return domain_by_name | {
        name: find_current_kind(kind, variables) for name, kind in messages_of(domain_by_name).items()
    }


def _find_parameter_domain(
    function: Function, parameter: inspect.Parameter, domains: Mapping[str, Scalar]
) -> Scalar | Kind:
    """Return what one parameter ranges over. Raises `ModelError`, with advice, for an unusable annotation."""
    annotation = parameter.annotation
    domain = _resolve_annotation(annotation, function, domains) if isinstance(annotation, str) else annotation
    # A user's class that declares a message has its `Kind` in `__kinds__`. `as_domain` translates other Python types.
    message_kinds = is_struct(domain) and vars(domain).get("__kinds__")
    domain = message_kinds[0] if message_kinds else as_domain(domain)
    if isinstance(domain, Scalar | Kind):
        return domain
    if isinstance(domain, Messages):
        problem = f"the parameter {parameter.name!r} of {function.__name__} names no kind of message"
        raise ModelError(problem, where=definition(function), instead=f"Add one: .{', .'.join(domain.fields)}")
    # A set of n possible members becomes one scalar, a bit mask. Each of its 2 ** n values is a step, so n is limited.
    if isinstance(domain, Set):
        if domain.element.size >= MOST_SUBSETS.bit_length():
            problem = f"the parameter {parameter.name!r} of {function.__name__} has more than {MOST_SUBSETS:,} values"
            raise ModelError(problem, where=definition(function), instead="Use a smaller domain for its members")
        return Subsets(domain.element)
    if isinstance(domain, Map | Record | Sequence):
        raise ModelError(
            f"the parameter {parameter.name!r} of {function.__name__} is a {type(domain).__name__}, not a scalar",
            where=definition(function),
            instead="Take a scalar or a Set for each part",
        )
    hint_text = "nothing" if annotation is inspect.Parameter.empty else repr(annotation)
    raise ModelError(
        f"the parameter {parameter.name!r} of {function.__name__} is annotated with {hint_text}, which is not a domain",
        where=definition(inspect.unwrap(function)),
        instead=nearest(str(annotation), domains) if domains else _NAME_A_DOMAIN,
    )


def _resolve_annotation(name: str, function: Function, domains: Mapping[str, Scalar]) -> object:
    """Evaluate an annotation that is a string, such as `Node`, `Set(Node)` or `Net.vote`. Return None if that fails."""
    if name in domains:
        return domains[name]
    if match := re.fullmatch(r"Set\((\w+)\)", name):
        element = as_domain(_resolve_annotation(match[1], function, domains))
        return Set(element) if isinstance(element, Scalar) else None
    if match := re.fullmatch(r"(\w+)\.(\w+)", name):
        messages = _resolve_annotation(match[1], function, domains)
        return messages._kinds.get(match[2]) if isinstance(messages, Messages) else None
    for candidate in (function, inspect.unwrap(function)):  # a wrapper copies the annotations
        for scope in (inspect.getclosurevars(candidate).nonlocals, candidate.__globals__):
            if name in scope:
                return cast(object, scope[name])
    with suppress(Exception):  # a postponed type, such as `Node | None`
        return cast(object, eval(name, inspect.unwrap(function).__globals__, domains))
    return None
