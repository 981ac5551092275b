"""Decides what happens when a model that is written in plain Python calls a function.

A model is turned into formulas by running it once on symbolic values, which stand for all states. For that, its source
is rewritten to run both branches of an `if`, and each `f(x)` becomes `call(f, x)`. An arbitrary function could misread
a symbolic argument, or have a side effect in a branch that is not taken. So `len(log)` goes to a replacement that
returns a symbolic number, and `append` on an ordinary Python list is refused with an error.

`call` passes functions that are written in Python to `_call_python`, and classes and built-ins to `_call_built_in`.

Tidegauge's own functions are not rewritten, and do not know the values that rewritten code makes. For example,
`None if up else 2` gives the object `Either(up, None, 2)`. `call_language` converts that in one of three ways:

    for a container's method   `to_language_value` gives one formula, with the reserved integer `none` where `up` holds
    for a message's field      `convert_for_storing` does the same, and checks it against the field's declared type
    for any other function     `export_value` gives 2, and records a model error where `up` holds
"""

from __future__ import annotations

import itertools
from functools import cache, partial
from inspect import isgeneratorfunction
from types import BuiltinFunctionType, FunctionType, MethodType
from typing import Any, Final

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.messages.message_values import KindValue
from tidegauge.model.language.plain.access import Method, refuse_change
from tidegauge.model.language.plain.debugging import ignore_call, is_for_debugging
from tidegauge.model.language.plain.files import PLAIN, VALUE_CLASSES, is_rewritten
from tidegauge.model.language.plain.functions import BUILT_IN
from tidegauge.model.language.plain.items import MAX_ITEMS, Item, Items, fixed, start_iteration
from tidegauge.model.language.plain.operators import truth
from tidegauge.model.language.plain.paths import fold_condition, refuse, require_condition
from tidegauge.model.language.plain.values import (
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
from tidegauge.model.language.staging.draft import drafts, require
from tidegauge.model.language.values.composites import record
from tidegauge.model.language.values.containers import MapValue
from tidegauge.model.language.values.methods import StrictMethods
from tidegauge.model.language.values.sizeless import current_path_condition
from tidegauge.model.language.values.typed import is_struct

#: These rearrange items without looking at them, so the items may be symbolic.
_COMBINATORIC_FUNCTIONS: Final = (itertools.combinations, itertools.permutations, itertools.product)
_CONSTANT_ONLY_BUILT_INS: Final = (divmod, float, pow, round, str)
_ADVICE_BY_BUILT_IN: Final = {
    **dict.fromkeys(("format", "repr", "vars"), SEE_VALUES),
    "getattr": "Write the field's name after a dot. Give a helper the field itself, as in helper(state.net.vote)",
}

#: A rewritten function begins by creating a `Flow`, which pops this list. An entry tells it that its caller is
#: rewritten too, so that its result needs no `export_value`.
pending_plain_calls: list[object] = []
_is_tidegauge_file = cache(lambda file: SourceLocation(file, 0).is_ours)


def call(function: Any, /, *args: Any, **kwargs: Any) -> Any:
    if isinstance(function, Either):
        # Call each alternative under its condition, and merge the results. Calling None is a model error.
        return in_each_case(lambda alternative: call(alternative, *args, **kwargs))(unwrap_optional(function))
    if is_for_debugging(function):  # under another name; `rewriting` handles a direct call
        ignore_call()
        return None
    # A `Method` is this package's replacement for a method such as `append`, and takes the arguments as they are.
    takes_any_arguments = isinstance(function, Method) or function is partial
    if takes_any_arguments:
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
            # The callee has already popped the entry, unless the call failed first, as with wrong arguments.
            pending_plain_calls.clear()
    # `require` adds to the action's guard. `truth` is the symbolic version of `bool`.
    if function is require and not kwargs:
        for condition in [*map(truth, args)]:
            require_condition(condition)
        return None
    if _only_holds_arguments(function):
        return function(*args, **kwargs)
    # A user's function that is not rewritten cannot make its side effects conditional. So it must not be called under
    # an `if` that depends on the state.
    is_from_user_file = "__syntax__" in function.__globals__  # the loader sets this global
    is_safe_user_function = is_from_user_file and fold_condition(current_path_condition()) is True
    if not (_is_tidegauge_file(function.__code__.co_filename) or is_safe_user_function):
        refuse(f"{function.__name__} is not plain Python", f"Define it in a file that imports from {PLAIN}")
    # The language's quantifiers see a dict as it is stored: with every key, and none for those that are absent.
    if function.__module__ == all_of.__module__ and any(isinstance(argument, MapValue) for argument in args):
        refuse(f"{function.__name__} does not know which keys a dict has", "Write `if`, min, max, any or all")
    return call_language(function, *args, **kwargs)


def _only_holds_arguments(function: Any) -> bool:
    """Return whether this is `record(...)` or a named tuple's `_replace`, whose arguments need no conversion."""
    # `record` is a partial, which `call` has unwrapped by now.
    is_record = function is vars(record)["__wrapped__"]
    # All named tuples share the code of `_replace`, so `Item` serves only as a sample.
    return is_record or function.__code__ is Item._replace.__code__


def _convert_message_fields(messages: KindValue, fields: dict[str, Any]) -> dict[str, Any]:
    """Convert the keywords of a call such as `state.net.vote.send(term=1)`, each as a part of the message's record."""
    return {
        name: convert_for_storing(value, messages._kind.record.fields.get(name), is_part=True)
        for name, value in fields.items()
    }


def _convert_whole_message(messages: KindValue, argument: Any) -> Any:
    """Convert the argument of `state.net.vote.send(Vote(…))`, which is a dict of fields. Leave any other as it is."""
    _is_none, content = split_none(argument)
    return convert_for_storing(argument, messages._kind.record) if isinstance(content, dict) else argument


def call_language(function: Any, /, *args: Any, **kwargs: Any) -> Any:
    """Call a function that has not been rewritten, with its arguments converted to the language's own values."""
    owner = getattr(function, "__self__", None)
    if isinstance(owner, KindValue):
        kwargs = _convert_message_fields(owner, kwargs)
    is_container_method = isinstance(owner, StrictMethods)
    convert = to_language_value if is_container_method else export_value

    # For an argument such as `log_a if up else log_b`, the decorator calls `run` with each log, and merges the results.
    # It sees only positional arguments, so the keywords' values travel behind those.
    @in_each_case
    def run(*values: Any) -> Any:
        if isinstance(owner, KindValue) and args:
            values = (_convert_whole_message(owner, values[0]), *values[1:])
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
    if isinstance(owner, list | dict | set) and function.__name__ != "copy":
        refuse_change()
    if module != "math" and function not in _CONSTANT_ONLY_BUILT_INS:
        instead = _ADVICE_BY_BUILT_IN.get(function.__name__, "Write a list comprehension, or loop over range(len(...))")
        refuse(f"{function.__name__} cannot be called here", instead)
    # What remains works only on constants. `concrete` refuses an argument that depends on the state.
    return function(*(concrete(args, SEE_VALUES) if function is str else concrete(args)), **concrete(kwargs))


def export_value(value: Any) -> Any:
    """Convert a value for code that has not been rewritten, which knows neither `Either` nor `Items`."""
    # `log_a if up else log_b` can be merged into one read-only log. `1 if up else (2, 3)` stays an `Either`.
    if isinstance(value, Either) and isinstance(value := collapse_for_reading(unwrap_optional(value)), Either):
        instead = "Give one type on every path; for a condition, write bool(...)"
        refuse("the type of this value depends on the state", instead)
    if isinstance(value, Items):
        value = fixed(value)  # a lazy collection, such as a generator, becomes a real list
    # Convert the parts of a tuple, a list, a dict or a dataclass, and rebuild it.
    parts = None if is_concrete(value) else parts_of(value)
    return value if parts is None else with_parts(value, [*map(export_value, parts)])
