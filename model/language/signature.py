"""The parameters that a protocol's function declares in its signature.

The first parameter is the state. Positional ones after it are chosen, each from the domain that its annotation names;
keyword-only ones are mechanisms, asked for by name.
"""

from __future__ import annotations

import inspect
import itertools
import re
from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import cast

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language._internal.sets import MOST_SUBSETS
from tidegauge.model.language._internal.source_location import definition
from tidegauge.model.language._internal.subsets import Subsets
from tidegauge.model.language.domains import Map, Record, Scalar, Sequence, Set
from tidegauge.model.language.marks import Function
from tidegauge.model.language.protocol import Parameter

_NAME_A_DOMAIN = (
    "Annotate it with a scalar domain of its module or a Set of one, or name the domain in protocol(domains={...})"
)


def every_choice(parameters: tuple[Parameter, ...]) -> Iterator[tuple[int, ...]]:
    """Every choice of values, as codes of their domains."""
    return itertools.product(*(parameter.domain.codes() for parameter in parameters))


def as_given(parameters: tuple[Parameter, ...], arguments: tuple[int, ...]) -> list[object]:
    """Parameters as a function is given them."""
    return [p.domain._member(code) for p, code in zip(parameters, arguments, strict=True)]


def parameters_of(function: Function, domains: Mapping[str, Scalar]) -> tuple[Parameter, ...]:
    """The positional parameters after the state, with the domains that their annotations name: one of `domains`, or one
    that the function can see. Raises `ModelError` for any other."""
    declared = list(inspect.signature(function).parameters.values())
    positional = [p for p in declared if p.kind is not inspect.Parameter.KEYWORD_ONLY]
    if not positional:
        raise ModelError(
            f"{function.__name__} does not take the state",
            where=definition(function),
            instead=f"Write def {function.__name__}(state, ...)",
        )
    return tuple(Parameter(p.name, _domain(function, p, domains)) for p in positional[1:])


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


def _domain(function: Function, parameter: inspect.Parameter, domains: Mapping[str, Scalar]) -> Scalar:
    annotation = parameter.annotation
    found = _named(annotation, function, domains) if isinstance(annotation, str) else annotation
    if isinstance(found, Scalar):
        return found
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
        element = _named(inner[1], function, domains)
        return Set(element) if isinstance(element, Scalar) else None
    for each in (function, inspect.unwrap(function)):  # a wrapper has the annotations of what it wraps
        for scope in (inspect.getclosurevars(each).nonlocals, each.__globals__):
            if name in scope:
                return cast(object, scope[name])
    return None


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
