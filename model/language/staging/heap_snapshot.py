"""Detects whether a piece of a user's code changes the Python objects that it can reach, with some exceptions.

The body of a `when` block runs once for all states, and the body of a loop of unknown length runs once for all
iterations. That is sound only if the body has no side effect in Python, such as `seen.append(node)`. So `when` and
`symbolic/loops` take a `HeapSnapshot` before the body, and refuse the code if the snapshot differs afterwards. A
snapshot lists objects in breadth-first order, and two lists are compared by identity.

A snapshot does not look inside modules, imported classes, the objects of tidegauge and of `logging`, or a function's
cache. So it misses a change such as `some_module.seen.append(node)`. It also misses a change to data that an object
does not store as Python objects, such as an iterator's position.
"""

from __future__ import annotations

import gc
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cache
from operator import is_
from types import CodeType, FrameType, FunctionType, ModuleType
from typing import Any, Final

_TIDEGAUGE_PREFIX: Final = "tidegauge."
_CACHED_FUNCTION_TYPE: Final = type(cache(len))
# Separates the referents of two objects, so that a referent that moves from one to the next is noticed.
_END_OF_REFERENTS: Final = object()


def make_root_reader(frame: FrameType) -> Callable[[], list[object]]:
    """Return a function that lists what a frame can see: its locals as of now, its closure and its globals.

    For a generator expression, this leaves out its own iterator (`.0`) and the variables that later clauses assign.
    """
    code = frame.f_code
    initial_locals = [value for name, value in frame.f_locals.items() if name != ".0"]
    return lambda: [
        *initial_locals,
        *map(frame.f_locals.get, code.co_freevars),
        *_list_used_globals(code, frame.f_globals),
    ]


class HeapSnapshot:
    """The Python objects that are reachable from some roots at the time of its creation."""

    def __init__(self, roots: Callable[[], Iterable[object]]) -> None:
        self._roots = roots
        self._before = _list_reachable(roots())

    def has_changed(self) -> bool:
        before = self._before
        after = _list_reachable(self._roots())
        return len(before) != len(after) or not all(map(is_, before, after))

    def has_iterator(self) -> bool:
        """Return whether an iterator is reachable. `has_changed` cannot tell whether an iterator has advanced."""
        return any(hasattr(kind, "__next__") for kind in set(map(type, self._before)))

    def cached_functions(self) -> list[Any]:
        return [value for value in self._before if type(value) is _CACHED_FUNCTION_TYPE]


def _list_reachable(roots: Iterable[object]) -> list[object]:
    objects = list(roots)
    seen_ids = set()
    for value in objects:  # the list grows during the loop
        if id(value) not in seen_ids:
            seen_ids.add(id(value))
            objects += (*_list_referents(value), _END_OF_REFERENTS)
    return objects


def _list_referents(value: Any) -> Iterable[object]:
    """List the objects that a value refers to. Modules, imported classes and tidegauge's objects are not entered."""
    if isinstance(value, FunctionType):
        attributes = (value.__closure__, value.__defaults__, value.__kwdefaults__, *vars(value).values())
        return (*attributes, *_list_used_globals(value.__code__, value.__globals__))
    if isinstance(value, type) and getattr(sys.modules.get(value.__module__), value.__name__, None) is not value:
        return (*vars(value).values(), *value.__bases__)  # custom code is never in sys.modules
    if isinstance(value, type | ModuleType) or type(value).__module__.startswith(_TIDEGAUGE_PREFIX):
        return ()
    if type(value).__module__ == "logging":  # what is logged changes no result
        return ()
    if hasattr(value, "cache_info"):  # filling a cache changes no result
        return (value.__wrapped__,)
    if isinstance(value, dict | bytearray):  # the collector skips strings as keys, and bytes
        return (*value, *gc.get_referents(value))
    return gc.get_referents(value)


def _list_used_globals(code: CodeType, namespace: Mapping[str, Any]) -> Iterator[object]:
    """Yield the globals that a user's code, or any function nested in it, mentions."""
    if not namespace.get("__name__", "").startswith(_TIDEGAUGE_PREFIX):
        yield from map(namespace.get, code.co_names)
        for nested_code in (constant for constant in code.co_consts if isinstance(constant, CodeType)):
            yield from _list_used_globals(nested_code, namespace)
