"""Finds out which Python functions an action or a property runs, so that `tidegauge show` can print them.

The checker builds a protocol by running its Python functions on symbolic values, which is called staging. This module
stages one action or property again under `sys.settrace`, and records the calls.
"""

from __future__ import annotations

import gc
import sys
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cache, lru_cache
from types import CodeType, FrameType
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.staging.draft import drafts
from tidegauge.model.language.staging.source_location import is_client_file

_LRU_CACHE_TYPE: Final = type(lru_cache(len))

FunctionKey: TypeAlias = tuple[str, int, str]


class CallContext(NamedTuple):
    """What one call could see: the protocol's selected rules (`mechanisms`), its variables, and the local names.

    The printer uses this to leave out branches that the protocol never takes.
    """

    mechanisms: Mapping[str, Any]
    variables: Any
    names: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class CalledFunction:
    """A function that ran, with the globals of its module and the contexts of its calls."""

    code: CodeType
    module: dict[str, Any]
    contexts: list[CallContext] = field(default_factory=list)


def function_key(code: CodeType) -> FunctionKey:
    """Identify a function by file, line and name. Code objects will not do, since equal code in two files compares
    equal.
    """
    return code.co_filename, code.co_firstlineno, code.co_name


def runs_custom_code(stage: Callable[[], object] | None) -> bool:
    """Return whether staging calls a function that is no part of tidegauge."""
    if not stage:
        return False
    # Only the files matter here, so no contexts are recorded. `is_ours` says that a file belongs to tidegauge.
    files = {file for file, _, _ in trace_calls(stage, lambda _: False)}
    files.discard("<string>")  # This is generated code, such as the methods of a dataclass.
    return not all(SourceLocation(file, 0).is_ours for file in files)


def trace_calls(
    stage: Callable[[], object], wants_contexts: Callable[[str], bool]
) -> dict[FunctionKey, CalledFunction]:
    """Run `stage`, and return the functions that it calls, in the order of their first calls.

    The modelling language and the standard library are left out. Contexts are recorded only for the files that
    `wants_contexts` accepts.
    """
    functions: dict[FunctionKey, CalledFunction] = {}
    is_protocol_file = cache(is_client_file)
    wants_contexts = cache(wants_contexts)

    def observe(frame: FrameType, _event: str, _: object) -> None:
        """Record one call. Returning None tells Python not to trace the lines inside it."""
        if is_protocol_file((code := frame.f_code).co_filename):
            if (key := function_key(code)) not in functions:
                functions[key] = CalledFunction(code, frame.f_globals)
                _clear_helper_caches(frame)
            # `drafts` is the stack of symbolic states that are being staged.
            if drafts and code.co_name != "<genexpr>" and wants_contexts(code.co_filename):
                functions[key].contexts.append(
                    CallContext(drafts[-1].mechanisms, drafts[-1]._variables, dict(frame.f_locals))
                )

    previous_tracer = sys.gettrace()
    was_collecting = gc.isenabled()
    gc.disable()  # The collector's callbacks and finalisers would look like calls of the protocol.
    sys.settrace(observe)  # Unlike a profiler, this tracer sees nothing but calls.
    try:
        stage()
    finally:
        sys.settrace(previous_tracer)
        if was_collecting:
            gc.enable()
    return functions


def _clear_helper_caches(frame: FrameType) -> None:
    """Empty the caches of the user's helpers that a function names, or they would not run a second time."""
    for name in frame.f_code.co_names:
        helper: Any = frame.f_globals.get(name)
        if isinstance(helper, _LRU_CACHE_TYPE) and not helper.__module__.startswith("tidegauge."):
            helper.cache_clear()
