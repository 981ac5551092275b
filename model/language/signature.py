"""Reads the signature of a model's function, so that `staging` knows which arguments to call it with.

    def elect(state, replica: Replica, *, min_insync): ...

The first parameter is the state. Each further positional parameter takes every value of the finite domain that its
annotation names, and these values are stored as integer codes. A keyword-only parameter asks for a mechanism: a Python
object, such as a setting or a rule, that was given to `protocol(mechanisms={...})` under that name.
"""

from __future__ import annotations

import inspect
import itertools
from collections.abc import Iterator, Mapping
from functools import lru_cache

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.marks import Function
from tidegauge.model.language.protocol import Parameter
from tidegauge.model.language.staging.source_location import definition
from tidegauge.model.language.values.annotations import declared_by, flatten_parameters


def every_choice(parameters: tuple[Parameter, ...]) -> Iterator[tuple[int, ...]]:
    """Every choice of values, as codes of their domains."""
    return itertools.product(*(parameter.domain.codes() for parameter in parameters))


def as_given(parameters: tuple[Parameter, ...], arguments: tuple[int, ...]) -> list[object]:
    """Convert the codes of arguments to the symbolic constants that the function is called with."""
    return [parameter.domain._member(code) for parameter, code in zip(parameters, arguments, strict=True)]


def parameters_of(function: Function, domains: Mapping[str, Scalar]) -> tuple[Parameter, ...]:
    """Return the positional parameters after the state, each with a scalar domain.

    A parameter may also be a message in the model's network. It is replaced by the fields that identify the message: if
    votes are stored by sender and term, `def count(state, m: Vote)` has the parameters `m_sender` and `m_term`.

    Raise `ModelError` unless each annotation names one of `domains`, or a domain that the function can see.
    """
    # The state's variables could store votes by other fields than `Vote` declares. This goes by `Vote` alone.
    return flatten_parameters(function, declared_by(function, domains, variables={}))


def compares_states(function: Function) -> bool:
    """Return whether the function is written `(before, after)`, as an invariant of a step is."""
    return _list_extra_parameters(function) == ["after"]


def want_no_parameters(function: Function) -> None:
    """Raise `ModelError` if a property needs any positional argument other than the state."""
    if compares_states(function):
        problem = f"{function.__name__} takes two states, which only an @invariant can"
        raise ModelError(problem, where=definition(function), instead=f"Write def {function.__name__}(state)")
    if name := next((parameter for parameter in _list_extra_parameters(function) if parameter != "after"), ""):
        raise ModelError(
            f"{function.__name__} has the parameter {name!r}, but a property takes only the state",
            where=definition(function),
            instead=f"Quantify inside it: return all_of(... for {name} in Domain). For an invariant of a step, write "
            f"def {function.__name__}(before, after)",
        )


def _list_extra_parameters(function: Function) -> list[str]:
    """The positional parameters after the state that have no default."""
    parameters = list(inspect.signature(function).parameters.values())[1:]
    return [
        parameter.name
        for parameter in parameters
        if parameter.kind is parameter.POSITIONAL_OR_KEYWORD and parameter.default is parameter.empty
    ]


def mechanisms_for(function: Function, mechanisms: Mapping[str, object]) -> dict[str, object]:
    """Return the mechanisms that the function asks for. Raise `ModelError` if one without a default is missing."""
    # A decorator with `functools.wraps` shows the inner function's signature, but does not copy its defaults.
    wrapper_defaults, wrapped_defaults = (
        getattr(layer, "__kwdefaults__", None) or {} for layer in (function, inspect.unwrap(function))
    )
    defaults = wrapped_defaults | wrapper_defaults
    needed_names = [name for name in _list_keyword_only(function) if name in mechanisms or name not in defaults]
    for name in needed_names:
        if name not in mechanisms:
            # Kafka's model keeps internal entries under names such as "selected features", which no parameter can have.
            possible_names = filter(str.isidentifier, mechanisms)
            raise ModelError(
                f"{function.__name__} asks for the mechanism {name!r}, which the protocol does not have",
                where=definition(function),
                instead=nearest(name, possible_names),
            )
    return {name: mechanisms[name] for name in needed_names}


@lru_cache(maxsize=1_000)  # bounded, since a function may keep large objects alive
def _list_keyword_only(function: Function) -> tuple[str, ...]:
    parameters = inspect.signature(function).parameters.values()
    return tuple(parameter.name for parameter in parameters if parameter.kind is inspect.Parameter.KEYWORD_ONLY)
