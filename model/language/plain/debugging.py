"""Lets a model keep its `print` and `breakpoint()` lines, which do nothing while it is staged.

Their arguments are still evaluated, so the formulas mean what the file means in Python: `print(log[0])` is a model
error where the log is empty. An argument with an effect gets a warning, since removing the line changes the design.
"""

from __future__ import annotations

from typing import Any

from tidegauge.model.errors import SourceLocation
from tidegauge.model.internal.seen import Caution, warn
from tidegauge.model.language.plain.paths import fail_if, fingerprint_effects
from tidegauge.model.language.plain.values import Either, in_each_case, is_none, is_number, split_none
from tidegauge.model.language.scalars import Member
from tidegauge.model.language.staging.source_location import here


def ignore_call(*_arguments: Any, **_keywords: Any) -> None:
    """Stand in for `print` or `breakpoint`, and warn once for each file."""
    if location := here():
        text = "print and breakpoint() do nothing here. They take effect in `tidegauge replay --python` and in Run."
        warn([Caution(SourceLocation(location.file, 0), text)])


def is_for_debugging(function: object) -> bool:
    return function is print or function is ignore_call  # `compiling` makes the latter a plain file's `breakpoint`


def check_printed(effects_before: object, _arguments: object, has_walrus: bool) -> None:
    """Stand in for a call whose arguments have just been evaluated, and warn if they had an effect."""
    has_effect = has_walrus or fingerprint_effects() != effects_before
    if has_effect and (location := here()):
        text = (
            "an argument of this call has an effect, so removing it changes the design. Give the effect its own line."
        )
        warn([Caution(location, text)])
    ignore_call()


@in_each_case
def check_format(format_spec: str, value: Any, _parts_of_spec: object) -> None:
    """Record a model error where Python would reject the format, as in `f"{x:>3}"` for None or a list."""
    error = "formats a value that does not take this format", "Convert it to text first, as in {x!s:>3}"
    fail_if(is_none(value), *error)
    _, content = split_none(value)
    if isinstance(content, Either):
        check_format(format_spec, content, None)
        return
    # Whether a format fits depends only on the value's type.
    if isinstance(content, Member):
        content = ""
    elif is_number(content):
        content = 0
    try:
        format(content, format_spec)
    except (TypeError, ValueError):
        fail_if(True, *error)
