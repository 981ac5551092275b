"""Decides what happens when a model that is written in plain Python calls a function.

A model is turned into formulas by running it once on symbolic values, which stand for all states. For that, its source
is rewritten to run both branches of an `if`, and each `f(x)` becomes `call(f, x)`. An arbitrary function could misread
a symbolic argument, or have a side effect in a branch that is not taken. So `len(log)` goes to a replacement that
returns a symbolic number, and `append` on an ordinary Python list is refused with an error.

`call` passes functions that are written in Python to `_call_python`, and classes and built-ins to `_call_built_in`.

Rewritten code has two special kinds of value. An `Either` is one of two Python objects, as from `f if state.up else g`.
`Items` is a collection whose members depend on the state. The modelling language's own functions are not rewritten and
know neither, so `call_language` and `export_value` convert their arguments.
"""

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
from tidegauge.model.language._internal.sizeless import current_path_condition
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._internal.typed import is_struct
from tidegauge.model.language._plain.access import Method, refuse_change
from tidegauge.model.language._plain.files import PLAIN, VALUE_CLASSES, is_rewritten
from tidegauge.model.language._plain.functions import BUILT_IN
from tidegauge.model.language._plain.items import MAX_ITEMS, Item, Items, fixed, start_iteration
from tidegauge.model.language._plain.operators import truth
from tidegauge.model.language._plain.paths import fold_condition, refuse, require_condition
from tidegauge.model.language._plain.values import (
    SEE_VALUES,
    Either,
    collapse_for_reading,
    concrete,
    convert_for_storing,
    in_each_case,
    is_concrete,
    parts_of,
    split_none,
    to_language_value,
    unwrap_optional,
    with_parts,
)
from tidegauge.model.language.quantifiers import all_of

#: These rearrange items without looking at them, so the items may be symbolic.
_COMBINATORIC_FUNCTIONS: Final = (itertools.combinations, itertools.permutations, itertools.product)
_CONSTANT_ONLY_BUILT_INS: Final = (divmod, float, pow, round, str)
_ADVICE_BY_BUILT_IN: Final = {
    **dict.fromkeys(("breakpoint", "format", "repr", "vars"), SEE_VALUES),
    "getattr": "Write the field's name after a dot. Give a helper the field itself, as in helper(state.net.vote)",
}

#: Tells the rewritten function that is about to run that its caller is rewritten too, so that its result needs no
#: `export_value`.
pending_plain_calls: list[object] = []
_is_tidegauge_file = cache(lambda file: SourceLocation(file, 0).is_ours)


def call(function: Any, /, *args: Any, **kwargs: Any) -> Any:
    if isinstance(function, Either):
        # Call each alternative under its condition, and merge the results. Calling None is a model error.
        return in_each_case(lambda alternative: call(alternative, *args, **kwargs))(unwrap_optional(function))
    if function is print and (location := here()):
        warn([Caution(location, f"print runs while the model is staged, and not in each state. {SEE_VALUES}.")])
    # A `Method` is this package's replacement for a method such as `append`, and takes the arguments as they are.
    if isinstance(function, Method) or any(function is harmless for harmless in (print, partial)):
        return function(*args, **kwargs)
    if isinstance(function, partial):  # the language's own functions and methods are partials too
        return call(function.func, *function.args, *args, **(function.keywords | kwargs))
    if isinstance(function, FunctionType | MethodType):
        return _call_python(function, args, kwargs)
    if not isinstance(function, type | BuiltinFunctionType):
        refuse(f"{getattr(function, '__name__', 'this')} cannot be called here", "Call a function without a decorator")
    return _call_built_in(function, args, kwargs)


def _call_python(function: Any, args: tuple[Any, ...], kwargs: dict[str, Any]) -> Any:
    """Call a rewritten function as it is, and one of tidegauge's with converted arguments. Refuse most others."""
    if is_rewritten(function):
        pending_plain_calls.append(function)
        try:
            result = function(*args, **kwargs)
            # A generator's body runs only on demand. Start it, so that its `yield` is refused now.
            return next(result) if isgeneratorfunction(function) else result
        finally:
            pending_plain_calls.clear()
    # `require` adds to the action's guard. `truth` is the symbolic version of `bool`.
    if function is require and not kwargs:
        for condition in [*map(truth, args)]:
            require_condition(condition)
        return None
    # `record(...)` and `_replace` only hold their arguments, so these need no conversion.
    if function is vars(record)["__wrapped__"] or function.__code__ is Item._replace.__code__:  # of any named tuple
        return function(*args, **kwargs)
    # A user's function that is not rewritten cannot make its side effects conditional. So it may run only if the
    # conditions of the enclosing `if`s (the path condition) are always true. The loader puts `__syntax__` into the
    # globals of each user's file.
    is_safe_user_function = "__syntax__" in function.__globals__ and fold_condition(current_path_condition()) is True
    if not (_is_tidegauge_file(function.__code__.co_filename) or is_safe_user_function):
        refuse(f"{function.__name__} is not plain Python", f"Define it in a file that imports from {PLAIN}")
    # The language's quantifiers see a dict as it is stored: with every key, and none for those that are absent.
    if function.__module__ == all_of.__module__ and any(isinstance(argument, MapValue) for argument in args):
        refuse(f"{function.__name__} does not know which keys a dict has", "Write `if`, min, max, any or all")
    return call_language(function, *args, **kwargs)


def call_language(function: Any, /, *args: Any, **kwargs: Any) -> Any:
    """Call a function that has not been rewritten, with its arguments converted to the language's own values."""
    owner = getattr(function, "__self__", None)
    # A `KindValue` is one kind of message, as in `state.net.vote.send(term=1)`. Convert each keyword to the declared
    # type of the message's field.
    if isinstance(owner, KindValue):
        kwargs = {
            name: convert_for_storing(argument, owner._kind.record.fields.get(name), is_part=True)
            for name, argument in kwargs.items()
        }
    # The methods of the state's containers (`StrictMethods`) need the language's `none` in place of None.
    convert = to_language_value if isinstance(owner, StrictMethods) else export_value

    # For an `Either` argument, the decorator calls `run` with each alternative, and merges the results.
    @in_each_case
    def run(*values: Any) -> Any:
        # A whole message, as in `send(Vote(…))`, arrives as a dict of fields. `split_none(x)[1]` is the value of x
        # where it is not None.
        if isinstance(owner, KindValue) and args and isinstance(split_none(values[0])[1], dict):
            values = (convert_for_storing(values[0], owner._kind.record), *values[1:])
        converted = [*map(convert, values)]
        # Overwriting an assignment that nobody has read normally counts as a mistake. Tell the record of the running
        # action, `drafts[-1]`, that the callee may do so.
        drafts[-1].allow_overwriting()
        return function(*converted[: len(args)], **dict(zip(kwargs, converted[len(args) :], strict=True)))

    return run(*args, *kwargs.values())


def _call_built_in(function: Any, args: tuple[Any, ...], kwargs: dict[str, Any]) -> Any:
    owner = getattr(function, "__self__", None)
    module = function.__module__ or ""
    # Use the symbolic replacement, if there is one. A `key` function must pass through `call` too.
    if function in BUILT_IN:
        if kwargs.get("key") is not None:
            kwargs["key"] = partial(call, kwargs["key"])
        return BUILT_IN[function](*args, **kwargs)
    # Classes that only hold their arguments are safe with symbolic ones.
    is_named_tuple = hasattr(function, "_fields") and issubclass(function, tuple)
    if function in VALUE_CLASSES or is_named_tuple or is_struct(function):
        return function(*args, **kwargs)
    if module.startswith("tidegauge."):
        return call_language(function, *args, **kwargs)
    if function in _COMBINATORIC_FUNCTIONS:
        # `fixed` refuses a collection whose length depends on the state. One tuple beyond the limit is enough to show
        # that there are too many.
        tuples = function(*(argument if type(argument) is int else fixed(argument) for argument in args), **kwargs)
        return Items("iterator", start_iteration([*itertools.islice(tuples, MAX_ITEMS + 1)]))
    # A change to a Python container would happen whichever branch is taken.
    if isinstance(owner, list | dict | set) and function.__name__ not in ("copy", "count", "index"):
        refuse_change()
    if module != "math" and function not in _CONSTANT_ONLY_BUILT_INS:
        instead = _ADVICE_BY_BUILT_IN.get(function.__name__, "Write a list comprehension, or loop over range(len(...))")
        refuse(f"{function.__name__} cannot be called here", instead)
    # What remains works only on constants. `concrete` refuses an argument that depends on the state.
    return function(*(concrete(args, SEE_VALUES) if function is str else concrete(args)), **concrete(kwargs))


def export_value(value: Any) -> Any:
    """Convert a value for code that has not been rewritten, which knows neither `Either` nor `Items`."""
    # An `Either` of containers can often be merged into one container.
    if isinstance(value, Either) and isinstance(value := collapse_for_reading(unwrap_optional(value)), Either):
        instead = "Give one type on every path; for a condition, write bool(...)"
        refuse("the type of this value depends on the state", instead)
    if isinstance(value, Items):
        value = fixed(value)
    # Convert the parts of a tuple, a list, a dict or a dataclass, and rebuild it.
    parts = None if is_concrete(value) else parts_of(value)
    return value if parts is None else with_parts(value, [*map(export_value, parts)])
