"""Calls a model's presentation callbacks (`describe`, `draws` and `draws_state`), and contains their errors.

These callbacks turn snapshots (states as plain Python values) into sentences and pictures for a trace. A bug in one
must not cost the verdict or the trace. So `answer` turns any failure into a `ModelError` with the author's line, and
its callers, such as `show`, fall back on a default. `want_callable` and `rehearse` find the errors that would occur in
every state, as soon as the protocol is built.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Iterable, Mapping
from types import SimpleNamespace
from typing import Any, Final, TypeVar

from tidegauge.model.errors import ModelError
from tidegauge.model.language.drawing import Lane
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.staging.source_location import definition, raised_at

Answer = TypeVar("Answer")

NOTHING: Final[Mapping[str, Any]] = {}


def answer(
    role: str,
    function: Callable[..., Any],
    form: Callable[[Any], Answer],
    snapshots: tuple[SimpleNamespace, ...],
    parameters: Mapping[str, Any] = NOTHING,
) -> Answer:
    """Call a callback, and pass its result through the validator `form`. `role` names the callback in errors.

    Raise `ModelError` for any failure, with the original exception as its cause.
    """
    try:
        return form(function(*snapshots, **parameters))
    except (Exception, SystemExit) as error:  # `exit()` must not end a check as if all were well
        # `raised_at` finds the author's line in the traceback. Without one, the error is usually a validator's.
        problem = (
            f"{role} raised {type(error).__name__}: {error}" if raised_at(error.__traceback__) else f"{role} {error}"
        )
        location = raised_at(error.__traceback__) or definition(function)
        raise ModelError(problem, where=location) from error


def want_callable(role: str, function: Callable[..., Any], snapshots: Iterable[str], names: Iterable[str] = ()) -> None:
    """Raise `ModelError` unless the function takes these snapshots in order, and parameters of these names."""
    try:
        signature = inspect.signature(function)
    except ValueError:  # of something that is not written in Python
        return
    try:
        signature.bind(*snapshots, **dict.fromkeys(names))
    except TypeError as error:
        expected = ", ".join((*snapshots, *names))
        problem = f"{role} takes {signature}, which does not fit: {error}"
        raise ModelError(problem, where=definition(function), instead=f"Let it take ({expected})") from error


def rehearse(asking: Callable[[], object]) -> None:
    """Make a trial call, and ignore failures that may be due to the trial's state.

    Raise `ModelError` only for a Python name, or a field of a snapshot, that does not exist.
    """
    try:
        asking()
    except ModelError as error:
        # The cause gets no variable. Its traceback refers to this frame, so that cycle would keep all callers' locals.
        # An `AttributeError` has the object that lacks the attribute as its `obj`.
        if isinstance(error.__cause__, NameError) or isinstance(getattr(error.__cause__, "obj", None), SimpleNamespace):
            raise


def remark(slip: ModelError) -> str:
    """Format an error to stand beside the default text: `election.py:15: describe of vote raised KeyError: 'D'`."""
    return f"{slip.where.portable}: {slip.what}" if slip.where else slip.what


# Validators of a callback's result, to pass to `answer` as `form`


def anything(said: object) -> object:
    return said


def text(said: object) -> str:
    if not isinstance(said, str):
        raise TypeError(f"gives {said!r}, which is not a string")
    return said


def lanes(drawn: Any) -> tuple[Lane, ...]:
    return _require_list_of(drawn, lambda element: isinstance(element, Lane), "lanes")


def steps_drawn(drawn: Any) -> tuple[Drawn, ...]:
    return _require_list_of(drawn, _is_drawable, "messages and notes between participants named by strings")


def _require_list_of(returned: Any, is_valid: Callable[[Any], bool], description: str) -> tuple[Any, ...]:
    elements = tuple(returned) if hasattr(returned, "__iter__") else (None,)
    if not all(is_valid(element) for element in elements):
        raise TypeError(f"gives {returned!r}, which is not a list of {description}")
    return elements


def _is_drawable(element: object) -> bool:
    match element:
        case Message(sender, receiver, label):
            return all(isinstance(part, str) for part in (sender, receiver, label))
        case Note(tuple(over), label):
            return all(isinstance(part, str) for part in (*over, label))
        case _:
            return False
