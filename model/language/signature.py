"""The parameters that a protocol's function declares in its signature.

The first parameter is the state. Positional ones after it are chosen, each from the domain that its annotation names;
keyword-only ones are mechanisms, asked for by name.
"""

from __future__ import annotations

import inspect
import itertools
from collections.abc import Iterator, Mapping
from functools import lru_cache

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language._internal.annotations import declared_by, flat_parameters
from tidegauge.model.language._internal.source_location import definition
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.marks import Function
from tidegauge.model.language.protocol import Parameter


def every_choice(parameters: tuple[Parameter, ...]) -> Iterator[tuple[int, ...]]:
    """Every choice of values, as codes of their domains."""
    return itertools.product(*(parameter.domain.codes() for parameter in parameters))


def as_given(parameters: tuple[Parameter, ...], arguments: tuple[int, ...]) -> list[object]:
    """Parameters as a function is given them."""
    return [p.domain._member(code) for p, code in zip(parameters, arguments, strict=True)]


def parameters_of(function: Function, domains: Mapping[str, Scalar]) -> tuple[Parameter, ...]:
    """The positional parameters after the state, with the domains that their annotations name: one of `domains`, or one
    that the function can see. A message gives one for each key field. Raises `ModelError` for any other."""
    return flat_parameters(function, declared_by(function, domains, {}))


def compares_states(function: Function) -> bool:
    """Whether it is written `(before, after)`, as an invariant of a step is."""
    return _further(function) == ["after"]


def want_no_parameters(function: Function) -> None:
    """A property takes the state, and keyword-only mechanisms."""
    if compares_states(function):
        what = f"{function.__name__} takes two states, which only an @invariant can"
        raise ModelError(what, where=definition(function), instead=f"Write def {function.__name__}(state)")
    if name := next((each for each in _further(function) if each != "after"), ""):
        raise ModelError(
            f"{function.__name__} has the parameter {name!r}, but a property takes only the state",
            where=definition(function),
            instead=f"Quantify inside it: return all_of(... for {name} in Domain). For an invariant of a step, write "
            f"def {function.__name__}(before, after)",
        )


def _further(function: Function) -> list[str]:
    """The positional parameters after the state that have no default."""
    declared = list(inspect.signature(function).parameters.values())[1:]
    return [each.name for each in declared if each.kind is each.POSITIONAL_OR_KEYWORD and each.default is each.empty]


def mechanisms_for(function: Function, mechanisms: Mapping[str, object]) -> dict[str, object]:
    """Those that its keyword-only parameters ask for. Raises `ModelError` if one without a default is missing."""
    outer, inner = (getattr(each, "__kwdefaults__", None) or {} for each in (function, inspect.unwrap(function)))
    defaults = inner | outer
    wanted = [name for name in _asked_by_name(function) if name in mechanisms or name not in defaults]
    for name in wanted:
        if name not in mechanisms:
            raise ModelError(
                f"{function.__name__} asks for the mechanism {name!r}, which the protocol does not have",
                where=definition(function),
                instead=nearest(name, filter(str.isidentifier, mechanisms)),
            )
    return {name: mechanisms[name] for name in wanted}


@lru_cache(maxsize=1_000)  # functions may hold on to a lot, and a session may see many
def _asked_by_name(function: Function) -> tuple[str, ...]:
    declared = inspect.signature(function).parameters.values()
    return tuple(p.name for p in declared if p.kind is inspect.Parameter.KEYWORD_ONLY)
