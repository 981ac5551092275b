"""Loads a design into the CPython runtime and takes its steps, with errors that name the user's lines."""

from __future__ import annotations

import ast
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path
from types import TracebackType
from typing import Any

from tidegauge.checker.spec.lowered_bounds import list_readings, without_readings
from tidegauge.checker.spec.user_protocol import EXTRA_PER_PAIR, FILE_KIND
from tidegauge.model.errors import ModelError, SourceLocation, TidegaugeError, UsageError, nearest
from tidegauge.model.language.calls.roles import WAITING_CALLS
from tidegauge.model.runtime.actions import Action
from tidegauge.model.runtime.design import Design
from tidegauge.model.runtime.language import FalseGuard
from tidegauge.model.runtime.loader import Loader
from tidegauge.model.runtime.waiting import WaitingActions
from tidegauge.model.user_code import parsed


class Refused(TidegaugeError):
    """The step is not enabled, and the state is as it was. `where` is the line of the false `require`, if any."""


def load_design(path: Path, name: str, bounds: Mapping[str, Any], **overrides: Any) -> Design:
    """Execute the file at these bounds, with `overrides` in place of those built-ins."""
    settings = without_readings(bounds)
    extra_per_pair = settings.pop(EXTRA_PER_PAIR, 0)
    loader = Loader(partial(parsed, kind=replace(FILE_KIND, _readings=list_readings(bounds))), settings, overrides)
    try:
        design = Design(loader, path, name, extra_per_pair)
    except TidegaugeError:
        raise
    except Exception as error:
        raise convert_error(error, path) from error
    for bound in settings:
        if bound not in (*loader.parameters, WAITING_CALLS):
            raise UsageError(f"{path} has no bound {bound!r}", instead=nearest(bound, loader.parameters))
    return design


def find_action(design: Design, name: str) -> Action:
    if name not in design.actions:
        raise UsageError(f"there is no action {name!r}", instead=nearest(name, design.actions))
    return design.actions[name]


def take_step(design: Design, action: Action, arguments: Mapping[str, Any], state: Any) -> None:
    """Raise `UsageError` for wrong arguments and `Refused` for a false guard. The design's own exceptions pass."""
    converted = convert_arguments(action, arguments)
    with report_refusal(describe_step(action, arguments)):
        design.take_step(action, converted, state)


def convert_arguments(action: Action, arguments: Mapping[str, Any]) -> dict[str, Any]:
    try:
        return action.convert_arguments(arguments)
    except (TypeError, ValueError) as error:
        raise UsageError(f"{describe_step(action, arguments)}: {error}") from None


@contextmanager
def report_refusal(step: str) -> Iterator[None]:
    try:
        yield
    except FalseGuard as guard:
        raise Refused(f"{step} is refused: {_describe_guard(guard)}", where=_locate_error(guard)) from None


def make_waiting_actions(design: Design, bounds: Mapping[str, Any]) -> WaitingActions:
    return WaitingActions(design, bounds.get(WAITING_CALLS, 1) + bounds.get(EXTRA_PER_PAIR, 0))


def describe_step(action: Action, arguments: Mapping[str, Any]) -> str:
    return f"{action.name}({', '.join(f'{name}={value}' for name, value in arguments.items())})"


def convert_error(error: Exception, path: Path) -> ModelError:
    problem = f"{type(error).__name__}: {error}".removesuffix(": ")
    return ModelError(problem, where=_locate_error(error) or SourceLocation(str(path), 0))


def _locate_error(error: Exception) -> SourceLocation | None:
    entry = _find_design_entry(error)
    return entry and SourceLocation(entry.tb_frame.f_code.co_filename, entry.tb_lineno)


def _find_design_entry(error: Exception) -> TracebackType | None:
    """Return the innermost entry of the traceback that is in one of the design's files."""
    innermost = None
    entry = error.__traceback__
    while entry:
        if "__design__" in entry.tb_frame.f_globals:
            innermost = entry
        entry = entry.tb_next
    return innermost


def _describe_guard(guard: FalseGuard) -> str:
    """Quote the false argument of `require`, or the whole call if `*` hides which argument that is."""
    entry = _find_design_entry(guard)
    if entry is None:
        return str(guard)
    span = list(entry.tb_frame.f_code.co_positions())[entry.tb_lasti // 2]  # an instruction has two bytes
    call = entry.tb_frame.f_globals["__design__"].get(span)
    if call is None:
        return "a condition is false"
    (position,) = guard.args
    is_unpacked = position >= len(call.args) or any(isinstance(argument, ast.Starred) for argument in call.args)
    return f"`{ast.unparse(call if is_unpacked else call.args[position])}` is false"
