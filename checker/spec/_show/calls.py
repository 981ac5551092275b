"""The functions that an action or property runs, found by staging it again and watching the calls."""

from __future__ import annotations

import gc
import sys
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cache, lru_cache
from types import CodeType, FrameType
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language._internal.draft import drafts
from tidegauge.model.language._internal.source_location import is_the_authors

_CACHED: Final = type(lru_cache(len))

Key: TypeAlias = tuple[str, int, str]


class Context(NamedTuple):
    """One call: the protocol's mechanisms and variables at that time, and the values of the function's names."""

    mechanisms: Mapping[str, Any]
    variables: Any
    names: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Called:
    code: CodeType
    module: dict[str, Any]
    contexts: list[Context] = field(default_factory=list)


def key_of(code: CodeType) -> Key:
    """Code objects will not do: equal code in two files compares equal."""
    return code.co_filename, code.co_firstlineno, code.co_name


def runs_custom_code(stage: Callable[[], object] | None) -> bool:
    """Whether it calls a function of the user's. Generated code, such as a dataclass's, is in the file `<string>`."""
    if not stage:
        return False
    files = {file for file, _, _ in calls(stage, lambda _: False)}
    files.discard("<string>")  # This is generated code, such as the methods of a dataclass.
    return not all(SourceLocation(file, 0).is_ours for file in files)


def calls(stage: Callable[[], object], wants_contexts: Callable[[str], bool]) -> dict[Key, Called]:
    """In the order of their first calls, without the language and the standard library."""
    called: dict[Key, Called] = {}
    is_wanted = cache(is_the_authors)
    wants_contexts = cache(wants_contexts)

    def observe(frame: FrameType, _event: str, _: object) -> None:
        if is_wanted((code := frame.f_code).co_filename):
            if (key := key_of(code)) not in called:
                called[key] = Called(code, frame.f_globals)
                _forget_results(frame)
            if drafts and code.co_name != "<genexpr>" and wants_contexts(code.co_filename):
                called[key].contexts.append(Context(drafts[-1].mechanisms, drafts[-1]._variables, dict(frame.f_locals)))

    observer = sys.gettrace()
    was_collecting = gc.isenabled()
    gc.disable()  # its callbacks and finalisers would look like calls of the protocol
    sys.settrace(observe)  # unlike a profiler, it sees nothing but calls
    try:
        stage()
    finally:
        sys.settrace(observer)
        if was_collecting:
            gc.enable()
    return called


def _forget_results(frame: FrameType) -> None:
    """Empty the caches of the user's helpers that a function names, or they would not run a second time."""
    for name in frame.f_code.co_names:
        helper: Any = frame.f_globals.get(name)
        if isinstance(helper, _CACHED) and not helper.__module__.startswith("tidegauge."):
            helper.cache_clear()
