"""Calls. Only plain functions, tidegauge's own and the listed built-ins may run."""

from __future__ import annotations

import itertools
from functools import cache, partial
from inspect import isgeneratorfunction
from types import BuiltinFunctionType, FunctionType, MethodType
from typing import Any, Final

from tidegauge.model._internal.seen import Caution, warn
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language._internal.composites import record
from tidegauge.model.language._internal.containers import MapValue
from tidegauge.model.language._internal.draft import drafts, require
from tidegauge.model.language._internal.message_values import KindValue
from tidegauge.model.language._internal.methods import StrictMethods
from tidegauge.model.language._internal.sizeless import in_effect
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._internal.typed import is_struct
from tidegauge.model.language._plain.access import Method, refuse_change
from tidegauge.model.language._plain.files import PLAIN, VALUE_CLASSES, is_rewritten
from tidegauge.model.language._plain.functions import BUILT_IN
from tidegauge.model.language._plain.items import MOST_ITEMS, Item, Items, fixed, source_of
from tidegauge.model.language._plain.operators import truth
from tidegauge.model.language._plain.paths import decided, demand, refuse
from tidegauge.model.language._plain.values import (
    SEE_VALUES,
    Either,
    as_it_is,
    concrete,
    for_the_state,
    in_each_case,
    is_concrete,
    parts_of,
    present,
    stored,
    with_parts,
)
from tidegauge.model.language.quantifiers import all_of

#: They rearrange items without looking at them.
_COMBINING: Final = (itertools.combinations, itertools.permutations, itertools.product)
_ON_CONSTANTS: Final = (divmod, float, pow, round, str)

#: Holds the plain function that plain code is about to call, whose result needs no conversion.
entering: list[object] = []
_is_ours = cache(lambda file: SourceLocation(file, 0).is_ours)


def call(function: Any, /, *given: Any, **named: Any) -> Any:
    if isinstance(function, Either):
        return in_each_case(lambda each: call(each, *given, **named))(present(function))
    if function is print and (at := here()):
        warn([Caution(at, f"print runs while the model is staged, and not in each state. {SEE_VALUES}.")])
    if isinstance(function, Method) or any(function is each for each in (print, partial)):
        return function(*given, **named)
    if isinstance(function, partial):  # also the functions and methods of the language
        return call(function.func, *function.args, *given, **(function.keywords | named))
    if isinstance(function, FunctionType | MethodType):
        return _call_python(function, given, named)
    if not isinstance(function, type | BuiltinFunctionType):
        refuse(f"{getattr(function, '__name__', 'this')} cannot be called here", "Call a function without a decorator")
    return _call_built_in(function, given, named)


def _call_python(function: Any, given: tuple[Any, ...], named: dict[str, Any]) -> Any:
    if is_rewritten(function):
        entering.append(function)
        try:
            result = function(*given, **named)
            return next(result) if isgeneratorfunction(function) else result  # its `yield` is refused
        finally:
            entering.clear()
    if function is require and not named:
        for each in [*map(truth, given)]:
            demand(each)
        return None
    if function is vars(record)["__wrapped__"] or function.__code__ is Item._replace.__code__:  # of any named tuple
        return function(*given, **named)
    is_other_mechanism = "__syntax__" in function.__globals__ and decided(in_effect()) is True  # a wrapped rule
    if not (_is_ours(function.__code__.co_filename) or is_other_mechanism):
        refuse(f"{function.__name__} is not plain Python", f"Define it in a file that imports from {PLAIN}")
    if function.__module__ == all_of.__module__ and any(isinstance(each, MapValue) for each in given):
        refuse(f"{function.__name__} does not know which keys a dict has", "Write `if`, min, max, any or all")
    return call_language(function, *given, **named)


def call_language(function: Any, /, *given: Any, **named: Any) -> Any:
    owner = getattr(function, "__self__", None)
    if isinstance(owner, KindValue):
        named = {name: stored(each, owner._kind.record.fields.get(name), is_part=True) for name, each in named.items()}
    convert = for_the_state if isinstance(owner, StrictMethods) else exported

    @in_each_case
    def run(*values: Any) -> Any:
        converted = [*map(convert, values)]
        drafts[-1].allow_overwriting()
        return function(*converted[: len(given)], **dict(zip(named, converted[len(given) :], strict=True)))

    return run(*given, *named.values())


def _call_built_in(function: Any, given: tuple[Any, ...], named: dict[str, Any]) -> Any:
    owner = getattr(function, "__self__", None)
    module = function.__module__ or ""
    if function in BUILT_IN:
        if named.get("key") is not None:
            named["key"] = partial(call, named["key"])
        return BUILT_IN[function](*given, **named)
    is_named_tuple = hasattr(function, "_fields") and issubclass(function, tuple)
    if function in VALUE_CLASSES or is_named_tuple or is_struct(function):
        return function(*given, **named)
    if module.startswith("tidegauge."):
        return call_language(function, *given, **named)
    if function in _COMBINING:
        made = function(*(each if type(each) is int else fixed(each) for each in given), **named)
        return Items("iterator", source_of([*itertools.islice(made, MOST_ITEMS + 1)]))
    if isinstance(owner, list | dict | set) and function.__name__ not in ("copy", "count", "index"):
        refuse_change()
    if module != "math" and function not in _ON_CONSTANTS:
        shows = function.__name__ in ("breakpoint", "format", "repr", "vars")
        instead = SEE_VALUES if shows else "Write a list comprehension, or loop over range(len(...))"
        refuse(f"{function.__name__} cannot be called here", instead)
    return function(*(concrete(given, SEE_VALUES) if function is str else concrete(given)), **concrete(named))


def exported(value: Any) -> Any:
    """A value for code that is not plain."""
    if isinstance(value, Either) and isinstance(value := as_it_is(present(value)), Either):
        instead = "Give one type on every path; for a condition, write bool(...)"
        refuse("the type of this value depends on the state", instead)
    if isinstance(value, Items):
        value = fixed(value)
    parts = None if is_concrete(value) else parts_of(value)
    return value if parts is None else with_parts(value, [*map(exported, parts)])
