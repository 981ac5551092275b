"""Substitutes for the names that a design imports from tidegauge, and for `Annotated` and `Literal` of `typing`."""

from __future__ import annotations

import inspect
import sys
from collections.abc import Callable, Collection
from copy import deepcopy
from functools import partial
from string import ascii_uppercase
from types import SimpleNamespace
from typing import Any, ClassVar, Final, NoReturn, get_args, get_origin

from tidegauge.model.runtime import coroutines, truncation
from tidegauge.model.runtime.domains import FixedName, List, Record, Scalar, make_names, read_domain
from tidegauge.model.runtime.messages import MessageKind, MessageSet, Network
from tidegauge.model.runtime.values import BoundedList, Fields, SortedDict

USE_TYPES: Final = "Declare the state as a Struct, and compute with Python's own operators"


class FalseGuard(Exception):
    """Ends a step that is not enabled. Its argument is the position of the false argument of `require`, or a reason."""


class Declaration(SimpleNamespace):
    """The arguments of `protocol(...)`."""

    initial: Any = None
    mechanisms: Any = None
    domains = None
    invariants: Any = ()
    witnesses: Any = ()


def _require(*conditions: object) -> None:
    for position, condition in enumerate(conditions):
        if not condition:
            raise FalseGuard(position)


def _reset(struct: Fields, *names: str) -> None:
    for name in names:
        field = struct.__record__.fields[name]
        lowest = field.make_default()
        if vars(type(struct)).get(name, field) not in (field, lowest):
            raise ValueError(f"reset would give `{name}` its lowest value, and not its default. Assign it")
        setattr(struct, name, lowest)


def _mark(function: Any = None, **options: Any) -> Any:
    """Stand in for a decorator. The function stays callable, and gets options such as `fair` as attributes."""
    if not callable(function):
        return partial(_mark, **options)
    vars(function).update(options)
    return function


def _read_annotations(cls: type) -> dict[str, Any]:
    frame = sys._getframe(2)  # the one with the `class` statement
    return inspect.get_annotations(cls, globals=frame.f_globals, locals=frame.f_locals, eval_str=True)


class _Struct(Fields):
    __payload__: ClassVar[Collection[str]]

    def __init_subclass__(cls, written: str = "", payload: Collection[str] = ()) -> None:
        # A field may be assigned a domain, as in `net: Net = Net().lossy()`, which overrides its annotation.
        fields = {}
        for name, hint in _read_annotations(cls).items():
            assigned = vars(cls).get(name)
            fields[name] = read_domain(assigned if isinstance(assigned, Scalar | Record | List) else hint)
        cls.__record__ = Record(cls, fields)
        cls.__payload__ = payload


class _Messages:
    __record__: ClassVar[Any] = None

    def __init_subclass__(cls) -> None:
        cls.__record__ = _Messages(**_read_annotations(cls))

    def __new__(cls, /, **kinds: Any) -> Any:
        return cls.__record__ or Network({name: MessageKind(read_domain(struct)) for name, struct in kinds.items()})


class _IndividualType(type):
    """Makes the `class` statement of a subclass of `Individual` produce a domain: A to Z, and then N27, N28, …"""

    def __new__(cls, name: str, bases: tuple[type, ...], body: dict[str, Any], count: int = 0) -> Any:
        if not bases:
            return super().__new__(cls, name, bases, body)
        if count < 1:
            raise ValueError(f"{name} needs a count of at least 1")
        return make_names(name, [*ascii_uppercase[:count], *(f"N{number + 1}" for number in range(26, count))])


class Annotated:
    """Gives the domain itself, since a loop over an alias from `typing` would not visit the domain's values."""

    def __class_getitem__(cls, arguments: tuple[Any, ...]) -> Any:
        base, scalar, *_label = arguments
        if get_origin(base) in (list, BoundedList):
            return List(read_domain(*get_args(base)), capacity=scalar.highest)
        return scalar


class Literal:
    """Gives the domain itself, like `Annotated`."""

    def __class_getitem__(cls, names: Any) -> Any:
        return make_names("Literal", dict.fromkeys(names)) if isinstance(names, tuple) else FixedName([names])


class _NotNone:
    def __class_getitem__(cls, annotation: Any) -> Any:
        return annotation


def _make_range(low: int, high: int, label: str = "") -> Scalar:  # noqa: ARG001  # only traces show labels
    if high < low:
        raise ValueError(f"Range({low}, {high}) is empty. Choose larger bounds")
    return Scalar(numbers=range(low, high + 1))


def _refuse_call(name: str, /, *_arguments: Any, **_keywords: Any) -> NoReturn:
    raise NotImplementedError(f"{name} works only in the checker. {USE_TYPES}")


class Library(SimpleNamespace):
    """Stands in for a module of tidegauge. A name that it lacks fails only when called, since lemmas may use any."""

    def __getattr__(self, name: str) -> Callable[..., NoReturn]:
        if name.startswith("_"):
            raise AttributeError(name)
        return partial(_refuse_call, name)


_DECORATORS: Final = "action always_reachable invariant lemma progress reachable recovered restates situation terminal"
_KAFKA_NAMES: Final = {name: getattr(truncation, name) for name in truncation.__all__}
SUBSTITUTES: Final = {
    **dict.fromkeys(_DECORATORS.split(), _mark),
    **_KAFKA_NAMES,
    "Actor": _Struct,
    "BoundedList": BoundedList,
    "Enum": make_names,
    "FullDict": SortedDict,
    "Individual": _IndividualType("Individual", (), {}),
    "Messages": _Messages,
    "MessageSet": MessageSet,
    "NotNone": _NotNone,
    "Range": _make_range,
    "Struct": _Struct,
    "Time": object(),
    "copy_of": deepcopy,
    "disk": coroutines.disk,
    "handler": coroutines.handler,
    "pause": coroutines.pause,
    "epoch_cache": Library(**_KAFKA_NAMES),
    "implies": lambda premise, conclusion: not premise or conclusion,
    "protocol": lambda name, **arguments: Declaration(name=name, **arguments),
    "record": SimpleNamespace,
    "require": _require,
    "reset": _reset,
}
#: What `import *` gives, as in `tidegauge.model.plain`.
STAR_NAMES: Final = """
    UNDEFINED Actor Bool BoundedList Cut Dict Enum Epoch EpochEnd Feature FullDict Individual Map MessageSet Messages
    NotNone Offset Option Protocol Range Record Replica Scalarset Sequence Set Struct Time action copy_of disk
    end_offset_for handler invariant latest lemma parameter pause protocol reachable record recovered require reset
    truncate_log
"""
