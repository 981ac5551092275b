"""Lets a model declare its state with Python's type annotations, which editors and type checkers understand.

The checker needs a finite set of values, called a domain, for every variable. `domain_of` translates an annotation to
its domain, and `tidegauge.model.plain` exports the classes that users write:

>>> class Node(Individual, count=2): ...
>>> class Server(Struct):
...     vote: Node | None
...     term: Annotated[int, Range(0, 3)]
>>> domain_of(Server) == Record(vote=Option(Scalarset("Node", 2)), term=Range(0, 3))
True
"""

from __future__ import annotations

import inspect
import sys
import typing
from collections.abc import Collection, Iterator
from types import NoneType, UnionType
from typing import TYPE_CHECKING, Annotated, Any, ClassVar, Final, TypeVar, dataclass_transform, get_args, get_origin

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language.domains import Bool, Enum, Map, Option, Range, Record, Scalar, Scalarset, Sequence, Set

_T = TypeVar("_T")
_V = TypeVar("_V")
_DOMAINS: Final = (Scalar, Map, Record, Sequence, Set)
_SUGGESTED_ANNOTATIONS: Final = {
    int: "Annotated[int, Range(0, 3)]",
    list: "Annotated[BoundedList[Entry], Range(0, 3)]",
    str: 'Annotated[str, Enum("Phase", ("idle", "busy"))]',
}


class _IndividualMeta(type):
    """Makes the `class` statement of a subclass of `Individual` produce a `Scalarset` in place of a class."""

    def __new__(cls, name: str, bases: tuple[type, ...], body: dict[str, Any], count: Any = None) -> Any:
        # `Individual` itself has no bases. Annotations hide under keys such as `__annotations__`, and count as fields.
        if bases and (count is None or any(key[0] != "_" or "annotat" in key for key in body)):
            raise ModelError(
                f"{name} needs a count, and has no fields", instead=f"Write class {name}(Individual, count=3)"
            )
        return Scalarset(name, count) if bases else super().__new__(cls, name, bases, body)

    if TYPE_CHECKING:

        def __iter__(cls: type[_T]) -> Iterator[_T]: ...


class Individual(metaclass=_IndividualMeta):
    """`class Node(Individual, count=3): ...` declares three interchangeable nodes, as a `Scalarset` does."""

    if TYPE_CHECKING:

        def __init_subclass__(cls, count: int) -> None: ...


class FullDict(dict[_T, _V]):
    """A dict that always has every key. A `dict` starts empty."""


class BoundedList(list[_T]):
    """`Annotated[BoundedList[Entry], Range(0, 3)]` holds up to three entries."""

    if TYPE_CHECKING:

        @property
        def is_full(self) -> bool: ...

        def truncate(self, length: int, /) -> None: ...


@dataclass_transform(kw_only_default=True)
class Struct:
    """A record whose fields are its annotations. `written` is its form in traces, such as `"{id}(e{epoch})"`. As a kind
    of message, it has the fields named in `payload` outside its key."""

    __record__: ClassVar[Record]
    __payload__: ClassVar[Collection[str]]
    __kinds__: ClassVar[list[Any]]  # `Messages` adds the kind that it makes of the class

    def __init_subclass__(cls, written: str = "", payload: Collection[str] = ()) -> None:
        if cls.__bases__ != (Struct,):
            raise ModelError(f"{cls.__name__} has another base than Struct", instead="Make that class a field")
        caller = sys._getframe(1)
        fields = {}
        hints = inspect.get_annotations(cls, globals=caller.f_globals, locals=caller.f_locals, eval_str=True)
        for name, hint in hints.items():
            try:
                # A field may be assigned a domain, which overrides its annotation. `Bool()` lets an unassigned field
                # pass.
                if not isinstance(vars(cls).get(name, Bool()), _DOMAINS):
                    raise ModelError("a field has no default", instead="Assign it in the function initial")
                fields[name] = domain_of(vars(cls).get(name, hint))
            except ModelError as error:
                raise ModelError(f"{cls.__name__}.{name}: {error.what}", instead=error.instead) from None
        for name in (field_name for field_name in payload if field_name not in fields):
            raise ModelError(f"{cls.__name__} has no field {name!r}", instead=nearest(name, fields))
        cls.__record__ = Record(**fields).written(written)
        cls.__payload__ = payload
        cls.__kinds__ = []

    if not TYPE_CHECKING:

        def __new__(cls, /, **fields: object) -> dict[str, object]:
            return fields


def is_struct(value: object) -> bool:
    return isinstance(value, type) and "__record__" in vars(value)


def as_domain(value: Any) -> Any:
    """Convert a type, and leave anything else as it is."""
    return domain_of(value) if value is bool or is_struct(value) or get_origin(value) else value


def domain_of(hint: Any) -> Any:
    """Translate a type annotation to a domain. Raise `ModelError` for a type that has no finite domain."""
    if isinstance(hint, _DOMAINS):
        return hint
    if hint is bool or is_struct(hint):
        return Bool() if hint is bool else hint.__record__
    origin = get_origin(hint)
    arguments = get_args(hint)
    base = arguments[0] if arguments else hint
    match arguments[1:] if origin is Annotated else arguments:
        case [Range() as numbers, *label] if base is int and all(isinstance(text, str) for text in label):
            return Range(numbers.low, numbers.high, *label[-1:])  # `typing` takes ranges with other labels for equal
        case [Range(low=0, high=capacity)] if get_origin(base) in (list, BoundedList):
            return Sequence(domain_of(*get_args(base)), capacity)
        case [Enum() as names] if base is str:  # not a `Literal`, whose order `typing` ignores
            return names
        case [str(name)] if origin is typing.Literal:  # a fixed sender or receiver
            return name
        case [first_type, second_type] if origin in (typing.Union, UnionType) and NoneType in (first_type, second_type):
            return Option(domain_of(second_type if first_type is NoneType else first_type))
        case [element] if origin is set:
            return Set(domain_of(element))
        case [key, value] if origin is FullDict:
            return Map(domain_of(key), domain_of(value))
        case [key, value] if origin is dict:
            if not isinstance(value_domain := domain_of(value), Range | Enum | Scalarset):
                raise ModelError("a dict that may lack keys holds only numbers and names", instead="Write FullDict")
            return Map(domain_of(key), Option(value_domain), _is_sparse=True)
    python_type = (get_origin(base) or base) if origin is Annotated else origin or hint
    python_type = {BoundedList: list, typing.Literal: str}.get(python_type, python_type)
    suggestion = _SUGGESTED_ANNOTATIONS.get(
        python_type, f"bool, set[X], dict[K, V], FullDict[K, V], X | None, a Struct or {_SUGGESTED_ANNOTATIONS[int]}"
    )
    raise ModelError(f"{inspect.formatannotation(hint)} has no finite domain", instead=f"Write {suggestion}")
