"""Lets a model declare its state with Python's type annotations, which editors and type checkers understand.

The checker needs a finite set of values, called a domain, for every variable. `domain_of` translates an annotation to
its domain, and `tidegauge.model.plain` exports the classes that users write:

>>> class Node(Individual, count=2): ...
>>> class Server(Struct):
...     vote: Node | None
...     term: Annotated[int, Range(0, 3)]
>>> domain_of(Server) == Record(vote=Option(Scalarset("Node", 2)), term=Range(0, 3))
True

A `Struct` can also declare a kind of network message. Take `class Vote(Struct, payload=["term"])`, with the fields
`sender` and `term`. The fields outside the payload are its key, and the network holds one message for each key: here
one vote for each sender, with whatever term. The class `Messages`, in `messages.py`, builds that table.
"""

from __future__ import annotations

import ast
import inspect
import re
import sys
import typing
from collections.abc import Callable, Collection, Iterator
from types import EllipsisType, FrameType, NoneType, UnionType
from typing import (
    TYPE_CHECKING,
    Annotated,
    Any,
    ClassVar,
    Final,
    Generic,
    TypeVar,
    dataclass_transform,
    get_args,
    get_origin,
)

from tidegauge.model.errors import ModelError, SourceLocation, nearest
from tidegauge.model.internal.switches import UNSTAGED
from tidegauge.model.language.domains import Bool, Enum, Map, Option, Range, Record, Scalar, Scalarset, Sequence, Set

_T = TypeVar("_T")
_V = TypeVar("_V")
_DOMAINS: Final = (Scalar, Map, Record, Sequence, Set)
_ASSIGN_INITIALLY: Final = "Assign the value in a function, and pass that as protocol(initial=…)"


class _DictFlag(Enum):
    """How a `dict[K, bool]` stores its values. An absent key is stored as none, for which a Boolean has no third code.

    Stored traces and a user's `describe` get real Booleans, since the string "False" would count as true.
    """

    def to_json(self, code: int) -> bool:
        return bool(code)

    def code_of(self, value: object) -> int:
        return super().code_of(str(value))


DICT_FLAG: Final = _DictFlag("DictFlag", ("False", "True"))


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
    """The type of a dict that always has every key, as in `FullDict[Node, bool]`. An ordinary `dict` starts empty."""


class BoundedList(list[_T]):
    """`Annotated[BoundedList[Entry], Range(0, 3)]` holds up to three entries."""

    if TYPE_CHECKING:

        @property
        def is_full(self) -> bool: ...

        def truncate(self, length: int, /) -> None: ...


class NotNone(Generic[_T]):
    """A field `receiver: NotNone[Node]` holds a `Node`, but a type checker lets you give it a `Node | None`.

    No type checker knows that `require(x is not None)` rules out `None`, so this leaves that test to tidegauge.
    """

    if TYPE_CHECKING:

        def __get__(self, instance: object, owner: object) -> _T: ...

        def __set__(self, instance: object, value: _T | None) -> None: ...


class MessageSet(Generic[_T]):
    """The messages of one kind, as a field of a subclass of `Messages`. Keywords name the fields of a message."""

    if TYPE_CHECKING:  # `KindValue` implements these methods

        def __iter__(self) -> Iterator[_T]:
            """Only a generator inside `any` or `all` may loop over the messages."""

        def send(self, message: _T | EllipsisType = ..., /, **fields: object) -> None:
            """Add a message, which is given whole or field by field."""

        def broadcast(self, receivers: Collection[object] | EllipsisType = ..., /, **fields: object) -> None:
            """Send to each member of a set: by default to every `receiver`, even the sender."""

        def discard(self, message: _T | EllipsisType = ..., /, **fields: object) -> None:
            """Remove the message that the action was given, or the messages with these fields."""

        def any(self, holds: Callable[[_T], object] | EllipsisType = ..., /, **fields: object) -> bool:
            """Return whether some message with these fields satisfies `holds`."""

        def all(self, holds: Callable[[_T], object], /, **fields: object) -> bool:
            """Return whether every message with these fields satisfies `holds`."""

        def count(self, holds: Callable[[_T], object] | EllipsisType = ..., /, **fields: object) -> int:
            """Return how many messages with these fields satisfy `holds`."""


@dataclass_transform(kw_only_default=True)
class Struct:
    """A record whose fields are its annotations. `written` is its form in traces, such as `"{id}(e{epoch})"`. As a kind
    of message, it has the fields named in `payload` outside its key."""

    __record__: ClassVar[Record]  # the domain that the class declares
    __payload__: ClassVar[Collection[str]]
    __field_defaults__: ClassVar[dict[str, object]]
    __default_location__: ClassVar[SourceLocation | None]  # of the last default
    # If a network uses this class, `Messages` puts its table's description here, so that `m: Vote` can be a parameter.
    __kinds__: ClassVar[list[Any]]

    def __init_subclass__(cls, written: str = "", payload: Collection[str] = ()) -> None:
        is_actor = cls.__bases__ != (Struct,)
        if is_actor and cls.__bases__ != (Actor,):
            is_like_actor = any(issubclass(base, (Actor, Time)) for base in cls.__bases__)
            instead = (
                "Derive it from Actor itself, and repeat the fields" if is_like_actor else "Make that class a field"
            )
            raise ModelError(f"{cls.__name__} has another base than Struct", instead=instead)
        caller = sys._getframe(1)
        fields = {}
        cls.__field_defaults__ = {}
        hints = inspect.get_annotations(cls, globals=caller.f_globals, locals=caller.f_locals, eval_str=True)
        for name, hint in hints.items():
            try:
                # A field may be assigned a domain, which overrides its annotation.
                if name in vars(cls) and not isinstance(vars(cls)[name], _DOMAINS):
                    fields[name] = domain_of(hint)
                    cls.__field_defaults__[name] = _validate_default(vars(cls)[name], fields[name])
                    cls.__default_location__ = _locate_field(name, caller)
                else:
                    fields[name] = domain_of(vars(cls).get(name, hint))
            except ModelError as error:
                raise ModelError(
                    f"{cls.__name__}.{name}: {error.what}",
                    where=error.where or _locate_field(name, caller),
                    instead=error.instead,
                ) from None
        for name in (field_name for field_name in payload if field_name not in fields):
            raise ModelError(f"{cls.__name__} has no field {name!r}", instead=nearest(name, fields))
        cls.__record__ = Record(**fields).written(written)
        object.__setattr__(cls.__record__, "_class_name", cls.__name__)
        object.__setattr__(cls.__record__, "_is_actor", is_actor)
        cls.__payload__ = payload
        cls.__kinds__ = []

    if not TYPE_CHECKING:

        def __new__(cls, /, **fields: object) -> dict[str, object]:
            # The class has no instances. `Server(vote=None, term=0)` gives a dict, the language's form of a new record.
            return fields


class Actor(Struct):
    """A struct whose variables belong to one party of a machine, such as a client or an object store.

    It is a field of `State`, or the value of a `FullDict` there. `@action(by=…)` names the class for each of its steps.
    """


class Time(Struct):
    """`@action(by=Time)` is the passing of time, which may change the new variables of every party in one step."""


def _locate_field(name: str, caller: FrameType) -> SourceLocation | None:
    """Return the line of a field of the class that the caller is defining, if tidegauge has loaded that file."""
    for node in ast.walk(caller.f_globals.get("__syntax__", ast.Pass())):
        if isinstance(node, ast.ClassDef) and node.lineno == caller.f_lineno:
            for field in node.body:
                if isinstance(field, ast.AnnAssign) and ast.unparse(field.target) == name:
                    return SourceLocation(caller.f_code.co_filename, field.lineno)
    return None


def _validate_default(value: Any, domain: object) -> object:
    if not isinstance(domain, Scalar):
        raise ModelError("only a Boolean, a number or a name can have a default", instead=_ASSIGN_INITIALLY)
    try:
        if not UNSTAGED.get():  # the bounds may be unknown then, and staging tests the assignment
            domain.code_of(value)
    except ValueError as error:
        raise ModelError(f"the default {error}", instead="Give a value of the field's type") from None
    return value


def _has_literal(hint: object) -> bool:
    """Return whether a type contains a `Literal` of several values."""
    arguments = get_args(hint)
    return len(arguments) > 1 if get_origin(hint) is typing.Literal else any(map(_has_literal, arguments))


_SUGGESTED_ANNOTATIONS: Final = {
    int: "Annotated[int, Range(0, 3)]",
    list: "Annotated[BoundedList[Entry], Range(0, 3)]",
    str: 'Annotated[str, Enum("Phase", ("idle", "busy"))]',
    MessageSet: "this field in a class Net(Messages), and give the state a field net: Net",
}


def is_struct(value: object) -> bool:
    return isinstance(value, type) and "__record__" in vars(value)


def as_domain(value: Any) -> Any:
    """Convert a type, and leave anything else as it is."""
    value = _unwrap_alias(value)
    return domain_of(value) if value is bool or is_struct(value) or get_origin(value) else value


def _unwrap_alias(hint: Any) -> Any:
    """Return the type that a statement such as `type Term = …` names. Python has that statement from 3.12 on."""
    aliases = []  # an alias may name itself
    while type(hint) is getattr(typing, "TypeAliasType", None) and hint not in aliases:
        aliases.append(hint)
        hint = hint.__value__
    return hint


def make_sparse_map(key: Scalar, value: Scalar) -> Map:
    """Return the domain of a dict that may lack keys."""
    return Map(key, Option(DICT_FLAG if isinstance(value, Bool) else value), _is_sparse=True)


def is_dict_of_flags(domain: Map) -> bool:
    return domain._is_sparse and domain.value == Option(DICT_FLAG)


def domain_of(hint: Any) -> Any:
    """Translate a type annotation to a domain. Raise `ModelError` for a type that has no finite domain."""
    hint = _unwrap_alias(hint)
    if isinstance(hint, _DOMAINS):
        return hint
    if getattr(hint, "__field_defaults__", None):
        problem = "only the state's own class can have defaults"
        raise ModelError(problem, where=hint.__default_location__, instead=_ASSIGN_INITIALLY)
    if hint is bool or is_struct(hint):
        return Bool() if hint is bool else hint.__record__
    origin = get_origin(hint)
    arguments = get_args(hint)
    base = _unwrap_alias(arguments[0]) if arguments else hint
    # `typing` caches such types, and takes `Literal["a", "b"] | None` for `Literal["b", "a"] | None`.
    if origin not in (typing.Literal, set, dict, FullDict) and _has_literal(hint):
        instead = f"In place of the Literal, write {_SUGGESTED_ANNOTATIONS[str]}"
        raise ModelError("Python may reorder the names of a Literal inside this type", instead=instead)
    match arguments[1:] if origin is Annotated else arguments:
        case [Range() as numbers, *label] if base is int and all(isinstance(text, str) for text in label):
            # `Annotated[int, Range(0, 2), "m{}"]`, whose optional label makes traces show m0, m1 and m2. A label inside
            # the `Range` is ignored: `typing` caches annotations, and may return an equal range with another label.
            return Range(numbers.low, numbers.high, *label[-1:])
        case [Range(low=0, high=capacity)] if get_origin(base) in (list, BoundedList):
            # `Annotated[BoundedList[Entry], Range(0, 3)]`
            return Sequence(domain_of(*get_args(base)), capacity)
        case [Enum() as names] if base is str:
            # `Annotated[str, Enum("Phase", ("idle", "busy"))]`
            return names
        case [str(name)] if origin is typing.Literal:
            # `receiver: Literal["Controller"]` in a message. It needs no storage, so `Messages` takes the bare name.
            return name
        case [_, _, *_] if origin is typing.Literal and all(type(name) is str for name in arguments):
            # `Literal["idle", "busy"]` becomes the enumeration `Idle_Busy`.
            return Enum(re.sub(r"\W", "_", "_".join(arguments).title()), arguments)
        case [first_type, second_type] if origin in (typing.Union, UnionType) and NoneType in (first_type, second_type):
            return Option(domain_of(second_type if first_type is NoneType else first_type))
        case [value] if origin is NotNone:
            return domain_of(value)
        case [element] if origin is set:
            if is_struct(element) or get_origin(element) is tuple:
                instead = "For pairs (a, b), write FullDict[A, set[B]], with pairs[a].add(b) and `b in pairs[a]`"
                raise ModelError("a set cannot hold a tuple or a Struct", instead=instead)
            return Set(domain_of(element))
        case [key, value] if origin is FullDict:
            return Map(domain_of(key), domain_of(value))
        case [key, value] if origin is dict:
            if not isinstance(value_domain := domain_of(value), Bool | Range | Enum | Scalarset):
                problem = "a dict that may lack keys holds only Booleans, numbers and names"
                raise ModelError(problem, instead="Write FullDict")
            return make_sparse_map(domain_of(key), value_domain)
    python_type = (get_origin(base) or base) if origin is Annotated else origin or hint
    python_type = {BoundedList: list, typing.Literal: str}.get(python_type, python_type)
    suggestion = _SUGGESTED_ANNOTATIONS.get(
        python_type, f"bool, set[X], dict[K, V], FullDict[K, V], X | None, a Struct or {_SUGGESTED_ANNOTATIONS[int]}"
    )
    raise ModelError(f"{inspect.formatannotation(hint)} has no finite domain", instead=f"Write {suggestion}")
