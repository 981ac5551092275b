"""Guarded calls of the functions that describe a protocol: those given as `describe`, `draws` and `draws_state`.

They only read the state. So an error in one of them is reported as its author's, with the line, and costs neither a
verdict nor a trace: the caller uses the default instead. Errors that occur in every state are found while the protocol
is staged.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Iterable, Mapping
from types import SimpleNamespace
from typing import Any, Final, TypeVar

from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.source_location import definition, raised_at
from tidegauge.model.language.drawing import Lane
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note

Answer = TypeVar("Answer")

NOTHING: Final[Mapping[str, Any]] = {}


def answer(
    role: str,
    function: Callable[..., Any],
    form: Callable[[Any], Answer],
    snapshots: tuple[SimpleNamespace, ...],
    parameters: Mapping[str, Any] = NOTHING,
) -> Answer:
    """The function's result, in the form it must have. Raises `ModelError`, with the line, for any failure; the error's
    cause is the exception that was raised."""
    try:
        return form(function(*snapshots, **parameters))
    except (Exception, SystemExit) as error:  # `exit()` must not end a check as if all were well
        what = f"{role} raised {type(error).__name__}: {error}" if raised_at(error.__traceback__) else f"{role} {error}"
        where = raised_at(error.__traceback__) or definition(function)
        raise ModelError(what, where=where) from error


def want_callable(role: str, function: Callable[..., Any], snapshots: Iterable[str], names: Iterable[str] = ()) -> None:
    """Raise `ModelError` unless the function takes these snapshots in order, and parameters of these names."""
    try:
        signature = inspect.signature(function)
    except ValueError:  # of something that is not written in Python
        return
    try:
        signature.bind(*snapshots, **dict.fromkeys(names))
    except TypeError as error:
        given = ", ".join((*snapshots, *names))
        what = f"{role} takes {signature}, which does not fit: {error}"
        raise ModelError(what, where=definition(function), instead=f"Let it take ({given})") from error


def rehearse(asking: Callable[[], object]) -> None:
    """Try a call on a state that may have little to describe. Raises `ModelError` only for what is wrong in every
    state: the name of a variable, or of a field of a snapshot, that does not exist."""
    try:
        asking()
    except ModelError as slip:
        cause = slip.__cause__
        if isinstance(cause, NameError) or isinstance(getattr(cause, "obj", None), SimpleNamespace):
            raise


def remark(slip: ModelError) -> str:
    """The error, as shown beside the default text: `election.py:15: describe of vote raised KeyError: 'D'`."""
    return f"{slip.where.portable}: {slip.what}" if slip.where else slip.what


# The forms of results


def anything(said: object) -> object:
    return said


def text(said: object) -> str:
    if not isinstance(said, str):
        raise TypeError(f"gives {said!r}, which is not a string")
    return said


def lanes(drawn: Any) -> tuple[Lane, ...]:
    return _all_of(drawn, lambda one: isinstance(one, Lane), "lanes")


def steps_drawn(drawn: Any) -> tuple[Drawn, ...]:
    return _all_of(drawn, _is_drawable, "messages and notes between participants named by strings")


def _all_of(drawn: Any, fits: Callable[[Any], bool], wanted: str) -> tuple[Any, ...]:
    listed = tuple(drawn) if hasattr(drawn, "__iter__") else (None,)
    if not all(fits(one) for one in listed):
        raise TypeError(f"gives {drawn!r}, which is not a list of {wanted}")
    return listed


def _is_drawable(one: object) -> bool:
    match one:
        case Message(sender, receiver, said):
            return all(isinstance(part, str) for part in (sender, receiver, said))
        case Note(tuple(over), said):
            return all(isinstance(part, str) for part in (*over, said))
        case _:
            return False
