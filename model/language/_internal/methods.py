"""Functions and methods that must be called. To Python, `votes.count == 2` is always false, and `if quiet` true."""

from __future__ import annotations

import inspect
import sys
from collections.abc import Callable
from functools import partial, update_wrapper
from types import FrameType, FunctionType, MethodType
from typing import Any, TypeVar, cast

from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.draft import drafts
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._syntax.sites import compares_with_none, is_stored, mentions, selects, tests_presence

_Function = TypeVar("_Function", bound=Callable[..., Any])


class _Bound(partial[Any]):
    """A `partial` adds no Python frame to a call."""

    def _refuse(self, _other: object = None) -> Any:
        raise ModelError(f"{self!r} is used without being called", where=here(), instead=f"Write {self.__name__}(...)")

    def __eq__(self, other: object) -> Any:
        frame, is_method = sys._getframe(1), type(self) is _Bound
        is_another_method = is_method and type(other) is _Bound and self.func != other.func
        is_slip = is_another_method or not (other is None or callable(other))
        if other is None and compares_with_none(frame, self.__name__, is_method=is_method):
            is_slip = not (is_method and is_stored(frame, self))
        return self._refuse() if is_slip and self._is_strict(frame) else self.func == other

    def __bool__(self) -> bool:
        frame = sys._getframe(1)
        return not self._is_strict(frame) or tests_presence(frame, self) or selects(frame) or bool(self._refuse())

    def _is_strict(self, _frame: FrameType) -> bool:
        return bool(drafts)

    __lt__ = __le__ = __gt__ = __ge__ = _refuse
    __hash__ = object.__hash__

    def __getattr__(self, name: str) -> Any:
        return getattr(self.func, name) if name != "__wrapped__" else self.func

    def __repr__(self) -> str:
        return f"the {type(self.func).__name__} {self.__name__}"


class _Named(_Bound):
    def _is_strict(self, frame: FrameType) -> bool:
        """Under another name, a function that needs arguments was passed on purpose. `idle = quiet` may be a slip."""
        return bool(drafts) and (mentions(frame, self.__name__) or not inspect.signature(self.func).parameters)

    def __reduce__(self) -> Any:
        return self.__qualname__

    def __get__(self, value: object, owner: object = None) -> Any:
        return self if value is None else MethodType(self, value)


def strict(function: _Function) -> _Function:
    """Comparing or testing the marked function raises `ModelError` while a function is staged."""
    return cast(_Function, update_wrapper(_Named(function), function))


class _Method:
    def __init__(self, function: FunctionType) -> None:
        self._function = function

    def __get__(self, value: object, owner: object = None) -> Any:
        return self._function if value is None else _Bound(MethodType(self._function, value))


class StrictMethods:
    """Comparing or testing a public method of a subclass raises `ModelError`."""

    __slots__ = ()

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        for name, member in list(vars(cls).items()):
            if isinstance(member, FunctionType) and not name.startswith("_"):
                setattr(cls, name, _Method(member))
