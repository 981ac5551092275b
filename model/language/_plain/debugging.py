"""Lets a model keep its `print` and `breakpoint()` lines, which do nothing while it is staged.

Their arguments are still evaluated, so the formulas mean what the file means in Python: `print(log[0])` is a model
error where the log is empty. An argument with an effect is refused, since removing the line would change the design.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from tidegauge.model._internal.seen import Caution, warn
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language._internal.draft import Impossible
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._plain.paths import fingerprint_effects, refuse


def ignore_call(*_arguments: Any, **_keywords: Any) -> None:
    """Stand in for `print` or `breakpoint`, and warn once for each file."""
    if location := here():
        text = "print and breakpoint() do nothing here. They take effect in `tidegauge replay --python` and in Run."
        warn([Caution(SourceLocation(location.file, 0), text)])


def is_for_debugging(function: object) -> bool:
    return function is print or function is ignore_call  # `compiling` makes the latter a plain file's `breakpoint`


def check_printed(evaluate_arguments: Callable[[], object]) -> None:
    effects_before = fingerprint_effects()
    try:
        evaluate_arguments()
        has_effect = fingerprint_effects() != effects_before
    except Impossible:  # from a `require` that is always false
        has_effect = True
    if has_effect:
        problem = "an argument of print or breakpoint changes the state or calls require"
        refuse(problem, "Assign it to a local name in a line of its own, and print that name")
    ignore_call()
