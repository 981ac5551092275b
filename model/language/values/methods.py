"""Catches a model that uses a function or method of the language without calling it.

To Python, `votes.count == 2` is always false and `if quiet:` is always true, so a forgotten `()` would silently change
the model. The language marks its functions with `@strict`, and its containers derive from `StrictMethods`. Both wrap
the callable in an object that reacts when it is compared or tested:

    votes.count == 2            raises, as does any `<` or `>`
    votes.count == acks.count   warns, since two different methods are compared where their results were likely meant
    votes.count == "two"        warns, as does `if quiet:`
    combine == all_of           passes, since a model may well ask which function it was given
"""

from __future__ import annotations

import sys
from collections.abc import Callable
from functools import partial, update_wrapper
from types import FunctionType, MethodType
from typing import Any, TypeVar, cast

from tidegauge.model.errors import ModelError
from tidegauge.model.language.scalars import Nothing, Scalarlike
from tidegauge.model.language.staging.draft import drafts, note_ambiguity
from tidegauge.model.language.staging.source_location import here, is_client_file

_Function = TypeVar("_Function", bound=Callable[..., Any])


class _StrictCallable(partial[Any]):
    """The wrapper of a method, and the base of a function's. As a `partial`, it adds no Python frame to a call."""

    def _refuse(self, _other: object = None) -> Any:
        raise ModelError(f"{self!r} is used without being called", where=here(), instead=f"Write {self.__name__}(...)")

    def __eq__(self, other: object) -> Any:
        # `drafts` is not empty while a model's function runs on symbolic values.
        # `Scalarlike` is a symbolic scalar, and `Nothing` is the type of `none`.
        if drafts and isinstance(other, int | float | Scalarlike | Nothing | StrictMethods):
            self._refuse()
        is_same = self.func == (other.func if isinstance(other, _StrictCallable) else other)
        # The types are compared exactly, because a function has the subclass `_StrictFunction`.
        both_are_methods = type(self) is _StrictCallable and type(other) is _StrictCallable
        if not is_same and (not callable(other) or both_are_methods):
            self._warn("compared")
        return is_same

    def __bool__(self) -> bool:
        self._warn("tested")
        return True

    def _warn(self, use: str) -> None:
        """Warn of a comparison or a test, unless the language itself or the standard library has made it."""
        # Two frames up is the code that used `==` or `if`.
        if is_client_file(sys._getframe(2).f_code.co_filename):
            note_ambiguity(
                f"{self!r} is {use} without being called. Write {self.__name__}(...), or, to ask about the function "
                "itself, use `is` or callable()."
            )

    __lt__ = __le__ = __gt__ = __ge__ = _refuse

    def __hash__(self) -> int:
        return hash(self.func)

    def __getattr__(self, name: str) -> Any:
        # Pass for the wrapped callable. `inspect` follows `__wrapped__` to find its signature and source.
        return getattr(self.func, name) if name != "__wrapped__" else self.func

    def __repr__(self) -> str:
        return f"the {type(self.func).__name__} {self.__name__}"


class _StrictFunction(_StrictCallable):
    """A wrapper that, like a function, is pickled by name and becomes a method when it is put in a class."""

    def __reduce__(self) -> Any:
        return self.__qualname__

    def __get__(self, value: object, owner: object = None) -> Any:
        return self if value is None else MethodType(self, value)


def strict(function: _Function) -> _Function:
    """Decorate a function so that a model gets an error for comparing it with a value, and a warning for testing it."""
    return cast(_Function, update_wrapper(_StrictFunction(function), function))


class _StrictMethod:
    """A descriptor that wraps a method each time it is looked up on an instance."""

    def __init__(self, function: FunctionType) -> None:
        self._function = function

    def __get__(self, instance: object, owner: object = None) -> Any:
        return self._function if instance is None else _StrictCallable(MethodType(self._function, instance))


class StrictMethods:
    """The public methods of a subclass are like `strict` functions."""

    __slots__ = ()

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        for name, member in list(vars(cls).items()):
            if isinstance(member, FunctionType) and not name.startswith("_"):
                setattr(cls, name, _StrictMethod(member))
