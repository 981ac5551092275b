"""The Python objects that staged code can reach, and so can keep from one turn of a loop, or a block, to the next."""

from __future__ import annotations

import gc
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cache
from operator import is_
from types import CodeType, FrameType, FunctionType, ModuleType
from typing import Any, Final

_OURS: Final = "tidegauge."
_CACHED: Final = type(cache(len))
_END: Final = object()  # of the parts of one object, so that a part that moves to the next one is noticed


def seen_by(frame: FrameType) -> Callable[[], list[object]]:
    """The variables of a generator expression, without its own iterator and those that its later clauses assign."""
    code = frame.f_code
    earlier = [value for name, value in frame.f_locals.items() if name != ".0"]
    return lambda: [*earlier, *map(frame.f_locals.get, code.co_freevars), *_globals(code, frame.f_globals)]


class Memory:
    """The Python objects that a turn can reach, as they are before it."""

    def __init__(self, roots: Callable[[], Iterable[object]]) -> None:
        self._roots = roots
        self._before = _reachable(roots())

    def has_changed(self) -> bool:
        before = self._before
        after = _reachable(self._roots())
        return len(before) != len(after) or not all(map(is_, before, after))

    def has_iterator(self) -> bool:
        """An iterator does not show whether it has moved."""
        return any(hasattr(kind, "__next__") for kind in set(map(type, self._before)))

    def cached_functions(self) -> list[Any]:
        return [each for each in self._before if type(each) is _CACHED]


def _reachable(roots: Iterable[object]) -> list[object]:
    found = list(roots)
    seen = set()
    for value in found:  # which grows
        if id(value) not in seen:
            seen.add(id(value))
            found += (*_parts(value), _END)
    return found


def _parts(value: Any) -> Iterable[object]:
    if isinstance(value, FunctionType):
        held = (value.__closure__, value.__defaults__, value.__kwdefaults__, *vars(value).values())
        return (*held, *_globals(value.__code__, value.__globals__))
    if isinstance(value, type) and getattr(sys.modules.get(value.__module__), value.__name__, None) is not value:
        return (*vars(value).values(), *value.__bases__)  # custom code is never in sys.modules
    if isinstance(value, type | ModuleType) or type(value).__module__.startswith(_OURS):
        return ()
    if type(value).__module__ == "logging":  # what is logged changes no result
        return ()
    if hasattr(value, "cache_info"):  # filling a cache changes no result
        return (value.__wrapped__,)
    if isinstance(value, dict | bytearray):  # the collector skips strings as keys, and bytes
        return (*value, *gc.get_referents(value))
    return gc.get_referents(value)


def _globals(code: CodeType, namespace: Mapping[str, Any]) -> Iterator[object]:
    """Those that custom code names."""
    if not namespace.get("__name__", "").startswith(_OURS):
        yield from map(namespace.get, code.co_names)
        for inner in (each for each in code.co_consts if isinstance(each, CodeType)):
            yield from _globals(inner, namespace)
