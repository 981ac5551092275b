"""Calls. Only a function that is known to change no Python object may run."""

from __future__ import annotations

import itertools
from collections.abc import Iterator
from functools import cache, partial
from inspect import isgeneratorfunction
from types import BuiltinFunctionType, FunctionType, MethodType
from typing import Any, Final

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language._internal.composites import record
from tidegauge.model.language._internal.draft import drafts, require
from tidegauge.model.language._internal.methods import StrictMethods
from tidegauge.model.language._internal.sizeless import in_effect
from tidegauge.model.language._plain.access import Method, field, refuse_change
from tidegauge.model.language._plain.files import VALUE_CLASSES, is_rewritten
from tidegauge.model.language._plain.functions import BUILT_IN, KEEP_THE_BEST
from tidegauge.model.language._plain.items import MOST_ITEMS, Item, Items, fixed, source_of
from tidegauge.model.language._plain.operators import truth
from tidegauge.model.language._plain.paths import decided, demand, refuse
from tidegauge.model.language._plain.values import (
    Either,
    as_it_is,
    concrete,
    for_the_state,
    in_each_case,
    is_concrete,
    parts_of,
    present,
    with_parts,
)
from tidegauge.model.language._symbolic.loops import Span

#: They rearrange items without looking at them.
_COMBINING: Final = (itertools.combinations, itertools.permutations, itertools.product)
_ON_CONSTANTS: Final = (callable, dict, divmod, float, hasattr, isinstance, pow, repr, round, str)
#: Their Python code changes objects, or chooses by type.
_IMPURE: Final = ("collections", "collections.abc", "functools")
_READING: Final = ("copy", "count", "index", "isdisjoint")

#: Holds the plain function that plain code is about to call, whose result needs no conversion.
entering: list[object] = []
_is_ours = cache(lambda file: SourceLocation(file, 0).is_ours)


def call(function: Any, /, *given: Any, **named: Any) -> Any:
    if isinstance(function, Either):
        return in_each_case(lambda each: call(each, *given, **named))(present(function))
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
    if function.__globals__.get("__name__") in _IMPURE:
        refuse(f"{function.__name__} cannot be called here", "Write a function of your own, without a decorator")
    if not _is_ours(function.__code__.co_filename) and decided(in_effect()) is not True:
        what = f"{function.__name__} is not plain Python, and is called under a condition on the state"
        refuse(what, "Call it before the condition, or let its file import from tidegauge.model.plain")
    return _call_language(function, given, named)


def _call_language(function: Any, given: tuple[Any, ...], named: dict[str, Any]) -> Any:
    convert = for_the_state if isinstance(getattr(function, "__self__", None), StrictMethods) else exported

    @in_each_case
    def run(*values: Any) -> Any:
        converted = [*map(convert, values)]
        drafts[-1].allow_overwriting()
        return function(*converted[: len(given)], **dict(zip(named, converted[len(given) :], strict=True)))

    result = run(*given, *named.values())
    return (
        Items("iterator", source_of([*result]))
        if isinstance(result, Iterator) and not isinstance(result, Span)
        else result
    )


def _call_built_in(function: Any, given: tuple[Any, ...], named: dict[str, Any]) -> Any:
    owner, module = getattr(function, "__self__", None), function.__module__ or ""
    if function in BUILT_IN:
        if "key" in named:
            refuse("key= is not supported in a function of the state", KEEP_THE_BEST)
        return BUILT_IN[function](*given, **named)
    if function is getattr and len(given) == 2:
        return field(*given)
    if (
        isinstance(function, type) and issubclass(function, tuple) and hasattr(function, "_fields")
    ) or function in VALUE_CLASSES:
        return function(*given, **named)
    if module.startswith("tidegauge."):
        return _call_language(function, given, named)
    if function in _COMBINING:
        made = function(*(each if type(each) is int else fixed(each) for each in given), **named)
        return Items("iterator", source_of([*itertools.islice(made, MOST_ITEMS + 1)]))
    if isinstance(owner, list | dict | set) and function.__name__ not in _READING:
        refuse_change()
    if isinstance(owner, str | tuple | list | dict | set):
        function = getattr(concrete(owner), function.__name__)
    elif module != "math" and function not in _ON_CONSTANTS:
        refuse(f"{function.__name__} cannot be called here", "Write a comprehension, or a function of your own")
    return function(*concrete(given), **concrete(named))


def exported(value: Any) -> Any:
    """A value for code that is not plain."""
    if isinstance(value, Either) and isinstance(value := as_it_is(present(value)), Either):
        instead = "Give one type on every path; for a condition, write bool(...)"
        refuse("the type of this value depends on the state", instead)
    if isinstance(value, Items):
        value = fixed(value)
    parts = None if is_concrete(value) else parts_of(value)
    return value if parts is None else with_parts(value, [*map(exported, parts)])
